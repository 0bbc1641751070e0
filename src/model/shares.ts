/** SMB file shares: the disks that are shares, who serves the share in a path, and which disk holds its files. */

import { memoize } from '../util/memoize';
import type { Cluster } from './cluster';
import type { ClusterNode, Disk, Group, Server, Storage, VirtualMachine } from './elements';
import { findGroup } from './guest-clusters';
import { declaredVolumeOf, resolveInGroup, resolvePath } from './paths';

/** A computer or role of the design that serves file shares. */
export type ShareHost = Server | ClusterNode | VirtualMachine | Group;

/** Number of parts in a path `\\server\share`: two empty ones, the server and the share. */
const shareParts = 4;

/** Checks whether a disk is a file share that belongs to no group. All connected nodes can use it at the same time. */
export function isShare(cluster: Cluster, { key, values }: Disk): boolean {
  return cluster.storages.get(values.storage?.key)?.values.kind === 'smb' && !cluster.diskResources.get(key);
}

/** Checks whether the volume of a disk is `\\server\share`, which cannot be a Cluster Shared Volume. */
export function hasSharePath(cluster: Cluster, key: string): boolean {
  const volumes = cluster.disks.get(key)?.volumes ?? [];
  return volumes.some(({ path }) => path && shareOfPath(cluster, path.text));
}

/** Returns the declared file share that contains a path `\\server\share\…`. If several match, the longest one. */
export function shareOfPath(cluster: Cluster, path: string): Disk | undefined {
  const found = resolvePath(cluster, path);
  return found.kind === 'share' ? found.declared?.disk : undefined;
}

/**
 * Returns the disk on which a file takes space: that of its volume or declared share, or else that of the folder which a
 * file server of the design shares. `found`: the resolved path.
 */
export function diskOfPath(cluster: Cluster, path: string, found = resolvePath(cluster, path)): Disk | undefined {
  const declared = declaredVolumeOf(found);
  if (declared || found.kind !== 'share') return declared?.disk;
  const share = cluster.resources.get(found.share.toLowerCase());
  if (share?.kind !== 'file_share' || !share.values.path) return undefined;
  const role = findGroup(cluster, share.group);
  const names = role ? computerNamesOf(role) : [];
  if (!computerKeysIn(path).some((key) => names.includes(key))) return undefined;
  const onServer = [share.values.path.text.replace(/\\$/, ''), ...path.split('\\').slice(shareParts)].join('\\');
  return declaredVolumeOf(resolveInGroup(cluster, onServer, share.group))?.disk;
}

/** Returns the names under which clients find a role: its network names, addresses and file server. A scale-out file server also has that of the role. */
function computerNamesOf({ key, resources }: Group): readonly string[] {
  return resources.flatMap((one) => {
    if (one.kind === 'file_server') return one.values.scale_out ? [key, one.key] : [one.key];
    if (one.kind === 'ip_address') return one.values.address ?? [];
    return one.kind === 'network_name' ? [one.key, one.values.computer_name?.toLowerCase() ?? one.key] : [];
  });
}

/** Returns the roles of the cluster and its guest clusters by their computer names. */
const rolesByComputerName = memoize((cluster: Cluster): ReadonlyMap<string, Group> => {
  const isNamed = ({ resources }: Group): boolean =>
    resources.some(({ kind }) => kind === 'network_name' || kind === 'file_server' || kind === 'ip_address');
  const groups = [...cluster.groups.all, ...cluster.guestClusters.all.flatMap((guest) => guest.groups)].filter(isNamed);
  return new Map(groups.toReversed().flatMap((group) => computerNamesOf(group).map((name) => [name, group])));
});

/** Returns the keys that the computer in a path `\\server\share` can have: with its domain, and without. */
export function computerKeysIn(path: string): readonly [string, string] {
  const computer = (path.split('\\')[2] ?? '').toLowerCase();
  return [computer, computer.split('.')[0] ?? ''];
}

/**
 * Returns what the design declares for a path `\\server\share\…`: the share as a disk, or else a storage of kind smb
 * with the name of the computer; and the server, node, virtual machine or role of that name.
 */
export function providersOfShare(cluster: Cluster, path: string): readonly (Disk | Storage | ShareHost)[] {
  const [long, short] = computerKeysIn(path);
  const named = <T>(all: { get(key: string): T | undefined }): T | undefined => all.get(long) ?? all.get(short);
  const storage = named(cluster.storages);
  return [
    shareOfPath(cluster, path) ?? (storage?.values.kind === 'smb' ? storage : undefined),
    named(cluster.servers) ?? named(cluster.nodes),
    named(cluster.virtualMachines) ?? named(rolesByComputerName(cluster)),
  ].filter((provider) => provider !== undefined);
}
