/** Files on the shares of the design's own virtual machines and roles: shares that do not exist, and needs that form a circle. */
import { analysisFinding } from './codes';
import type { Cluster } from '../model/cluster';
import type { Group, Resource, VirtualMachine } from '../model/elements';
import { findGroup, guestOf, membersOf } from '../model/guest-clusters';
import { filePathsOf, providersBehind, providersOfPath, type StorageProvider } from '../model/needs/storage';
import { unqualifiedName } from '../model/share-names';
import type { PathValue } from '../model/values';
import { groupBy, unique } from '../util/arrays';
import { formatList } from '../util/text';
import type { Finding } from '../language/declaration';

/** A path of a resource that leads to a share of a virtual machine or role. */
interface ShareUse {
  readonly resource: Resource;
  readonly path: PathValue;
  readonly host: Group | VirtualMachine;
}

function shareUses(cluster: Cluster): readonly ShareUse[] {
  const local = cluster.virtualMachines.all.filter(({ group }) => group === '');
  return [...cluster.resources.all.filter(({ isImplied }) => !isImplied), ...local].flatMap((resource) =>
    filePathsOf(cluster, resource)
      .filter(({ text }) => text.startsWith('\\\\'))
      .flatMap((path) =>
        providersOfPath(cluster, path.text, resource.group).flatMap((host) =>
          host.kind === 'group' || host.kind === 'virtual_machine' ? { resource, path, host } : [],
        ),
      ),
  );
}

/** Returns the providers that a host needs. A role of a guest cluster also needs its members, if each of them needs that role. */
function neededToStart(cluster: Cluster, host: ShareUse['host']): ReadonlySet<StorageProvider> {
  const guest = host.kind === 'group' ? guestOf(cluster, host) : undefined;
  const members = guest ? membersOf(cluster, guest) : [];
  const areInCircle = members.every((member) => providersBehind(cluster, member).has(host));
  return new Set([...providersBehind(cluster, host), ...(areInCircle && members.length > 0 ? [host, ...members] : [])]);
}

/** One finding for each circle, at its first path. */
function circles(cluster: Cluster, uses: readonly ShareUse[]): readonly Finding[] {
  const reported = new Set<unknown>();
  const behind = new Map(
    [...groupBy(uses, ({ host }) => host).keys()].map((host) => [host, neededToStart(cluster, host)]),
  );
  return uses.flatMap(({ resource, path, host }) => {
    const user = [resource, findGroup(cluster, resource.group)].find((element) =>
      [...(behind.get(host) ?? [])].some((other) => other === element),
    );
    if (!user || reported.has(host)) return [];
    for (const [other, needs] of behind) if (needs.has(host) && behind.get(host)?.has(other)) reported.add(other);
    const what = user === host ? 'its own file share' : `a file share of ${host.name}, which needs ${user.name}`;
    const message = `${user.name} can never start again once stopped: it has files on ${what}.`;
    const detail = 'Move the files to other storage.';
    return analysisFinding('storage/share-cycle', { message, detail, place: path.place });
  });
}

/** A role that declares no share at all says nothing about their names. */
function unknownShares(uses: readonly ShareUse[]): readonly Finding[] {
  const shareOf = ({ path }: ShareUse): string => path.text.split('\\')[3] ?? '';
  return unique(uses, (use) => [use.host.key, shareOf(use).toLowerCase()]).flatMap((use) => {
    const { host, path } = use;
    const shares = host.kind === 'group' ? host.resources.filter(({ kind }) => kind === 'file_share') : [];
    const names = shares.map(unqualifiedName);
    if (names.length === 0 || names.some((name) => name.toLowerCase() === shareOf(use).toLowerCase())) return [];
    const message = `Role ${host.name} has no file share ${shareOf(use)}, only ${formatList(names)}.`;
    const detail = 'Correct the path, or add the share.';
    return analysisFinding('storage/unknown-share', { message, detail, place: path.place });
  });
}

/** Reports paths to shares of the design that lead nowhere, or back to their own resource. */
export function shareNeeds(cluster: Cluster): readonly Finding[] {
  const uses = shareUses(cluster);
  return [...circles(cluster, uses), ...unknownShares(uses)];
}
