/** The rule `group/priority-order`, explained in docs/rules/group/priority-order.md. */

import type { Cluster } from '../../../model/cluster';
import type { Group } from '../../../model/elements';
import { tierOf, type TierHolder } from '../../../model/tiers';
import { ofEach, present } from '../../../util/arrays';
import { setValueOf } from '../../edits/value-fixes';
import { elementsIn, groupsIn } from '../../queries/elements';
import { writtenValueOf } from '../../queries/syntax';
import type { DeclarationRule, Found } from '../../rule';
import { stopWaiting } from './start-order';

/** Finds roles that others need, or that have the strictest targets, but that start after less important ones. */
export const priorityOrder: DeclarationRule = {
  code: 'group/priority-order',
  severity: 'hint',
  about: ['starts_after=', 'priority=', 'domain_controllers='],
  oncePerPlace: true,
  check: (bound, { cluster }) => [
    ...ofEach(groupsIn(bound), (group) => [...providersBelow(cluster, group), ...belowItsTier(cluster, group)]),
    ...ofEach(elementsIn(bound, 'cluster'), () => lateControllers(cluster)),
  ],
};

/** `group/waits-for-offline` reports a role that does not start by itself. */
const rising: readonly Group['values']['priority'][] = ['low', 'medium', 'high'];

function raise(role: Group, priority: string, message: string): Found {
  return { message, place: writtenValueOf(role, 'priority'), fixes: [setValueOf(role, 'priority', priority)] };
}

function providersBelow(cluster: Cluster, { name, values }: Group): readonly Found[] {
  return ofEach(values.starts_after ?? [], (ref) => {
    const provider = cluster.groups.get(ref.key);
    const rank = provider ? rising.indexOf(provider.values.priority) : -1;
    if (!provider || rank < 0 || rank >= rising.indexOf(values.priority)) return [];
    const message = `${provider.name} has a lower priority than ${name}, which starts after it.`;
    const related = [{ place: ref.place, message: `${name} waits for it here.` }];
    return [{ ...raise(provider, values.priority, message), related }];
  });
}

/** Checks whether the tier of an element allows the shortest downtime of several. */
export function hasStrictestTier(cluster: Cluster, holder: TierHolder): boolean {
  const own = tierOf(cluster, holder)?.values.rto;
  if (own === undefined) return false;
  const others = cluster.tiers.all.map(({ values }) => values.rto ?? own);
  return others.every((rto) => rto >= own) && others.some((rto) => rto > own);
}

function belowItsTier(cluster: Cluster, role: Group): readonly Found[] {
  const { priority, tier } = role.values;
  if (!tier || !isLast(role) || !hasStrictestTier(cluster, role)) return [];
  return [raise(role, 'high', `${role.name} has the strictest tier, ${tier.name}, but the priority ${priority}.`)];
}

function isLast({ values }: Group): boolean {
  return values.priority === 'low' || values.priority === 'no_auto_start';
}

function lateControllers(cluster: Cluster): readonly Found[] {
  const roles = (cluster.settings?.values.domain_controllers ?? [])
    .filter(({ key }) => !cluster.servers.get(key))
    .flatMap(({ key }) => present(cluster.groups.get(cluster.virtualMachines.get(key)?.group)));
  return roles.flatMap((role) => [
    ...(isLast(role)
      ? [raise(role, 'high', `${role.name} is a domain controller, but has the priority ${role.values.priority}.`)]
      : []),
    ...(role.values.starts_after ?? [])
      .filter(({ key }) => !roles.some((other) => other.key === key) && cluster.groups.get(key))
      .map((ref) => ({
        message: `${role.name} is a domain controller, but starts after ${ref.name}.`,
        detail: `If ${ref.name} needs the domain, reverse the order.`,
        place: ref.place,
        fixes: stopWaiting(role, ref),
      })),
  ]);
}
