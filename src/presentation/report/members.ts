/** Names sets of services in a report. Paper cannot be clicked, so a large set is named by what it is. */
import { formatServiceCount } from '../../analysis/failures/wording';
import type { Member } from '../../model/applications';
import type { Cluster } from '../../model/cluster';
import { dataOwnersOf } from '../../model/copies';
import type { Tier } from '../../model/elements';
import { tierOf } from '../../model/tiers';
import { groupBy } from '../../util/arrays';
import { formatCount, formatList } from '../../util/text';
import { maxNames } from './document';

/** Lists a few names, and only counts more: `A and B`, or `14 disks`. */
export function namesOrCount(elements: readonly { readonly name: string }[], noun: string, max = maxNames): string {
  return elements.length > max ? formatCount(elements.length, noun) : formatList(elements.map(({ name }) => name));
}

/** Returns `ERP and Shop`, `all 45 VMs`, or `the 13 VMs of Tier 1 and 6 VMs of Tier 2`. */
export function formatMembers(cluster: Cluster, members: readonly Member[], max = maxNames): string {
  if (members.length <= max) return formatList(members.map(({ name }) => name));
  const all = dataOwnersOf(cluster);
  const among = new Set(members);
  const owners = all.filter((owner) => among.has(owner));
  const others = [...groupBy(members, ({ kind }) => kind)].flatMap(([kind, some]) =>
    kind === 'virtual_machine' || kind === 'group' ? [] : namesOrCount(some, kind.replace('_', ' '), max),
  );
  const ofTier = ([tier, some]: readonly [Tier | undefined, typeof owners]): string => {
    if (some.length <= 2) return some.map(({ name }) => name).join(', ');
    const count = formatServiceCount(some, 'VM');
    const isWhole = all.every((owner) => among.has(owner) || tierOf(cluster, owner) !== tier);
    if (!tier) return cluster.tiers.all.length > 0 ? `${count} without a tier` : count;
    return `${isWhole ? 'the ' : ''}${count} of ${tier.name}`;
  };
  const ofOwners =
    owners.length === all.length && all.length > 2
      ? [`all ${formatServiceCount(all, 'VM')}`]
      : [...groupBy(owners, (owner) => tierOf(cluster, owner))].map(ofTier);
  return formatList([...others, ...ofOwners]);
}
