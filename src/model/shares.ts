/** SMB file shares: the disks that are shares, who serves the share in a path, and which disk holds its files. */

import { present } from '../util/arrays';
import { memoize } from '../util/memoize';
import type { Cluster } from './cluster';
import { findComputer } from './collection';
import { fullNameOf, isSameComputer, matchComputer, namesWithDomain, shortNameOf } from './computer-names';
import type { ClusterNode, Disk, Group, Resource, Server, Storage, VirtualMachine } from './elements';
import { findGroup } from './guest-clusters';
import { declaredSpellingOf, declaredVolumeOf, resolveInGroup, resolvePath } from './paths';
import { unqualifiedName } from './share-names';

/** A computer or role of the design that serves file shares. */
export type ShareHost = Server | ClusterNode | VirtualMachine | Group;

/** An element whose name a path `\\server\share` can contain. */
export type PathElement = Storage | ShareHost | Resource;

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
  const share = fileShareOf(cluster, found.server, found.share);
  if (!share?.values.path) return undefined;
  const inShare = path.slice(`\\\\${found.server}\\${found.share}`.length);
  const onServer = share.values.path.text.replace(/\\$/, '') + inShare;
  return declaredVolumeOf(resolveInGroup(cluster, onServer, share.group))?.disk;
}

/** Returns the share of a file server of the design. */
export function fileShareOf(cluster: Cluster, server: string, share: string): FileShare | undefined {
  // A share is only found by its name alone if nothing else has that name.
  const named = cluster.resources.get(share.toLowerCase());
  const role = named?.kind === 'file_share' ? findGroup(cluster, named.group) : roleNamedLike(cluster, server);
  if (!role || !hasComputerName(role, server)) return undefined;
  return fileSharesOf(role).find((other) => unqualifiedName(other).toLowerCase() === share.toLowerCase());
}

type FileShare = Extract<Resource, { kind: 'file_share' }>;

export function fileSharesOf({ resources }: Group): readonly FileShare[] {
  return resources.filter((resource) => resource.kind === 'file_share');
}

/** Returns the role that serves a name, if it or a resource is named so. This reads no other role, so rules can use it. */
export function roleNamedLike(cluster: Cluster, server: string): Group | undefined {
  const roles = [
    findGroup(cluster, findComputer(cluster.resources, server)?.group),
    findComputer(cluster.groups, server),
  ];
  return roles.find((role) => role && hasComputerName(role, server));
}

export function hasComputerName(role: Group, server: string): boolean {
  return matchComputer(server, computerNamesOf(role)) !== undefined;
}

/** Returns the names under which clients find a resource. */
function namesOfResource(resource: Resource): readonly string[] {
  if (resource.kind === 'file_server') return [resource.key];
  if (resource.kind === 'ip_address') return present(resource.values.address);
  if (resource.kind !== 'network_name') return [];
  return [resource.key, resource.values.computer_name?.toLowerCase() ?? resource.key];
}

/** A scale-out file server also has the name of its role. */
function ownNamesOfRole({ key, resources }: Group): readonly string[] {
  return resources.some((resource) => resource.kind === 'file_server' && resource.values.scale_out) ? [key] : [];
}

/** Returns the names under which clients find a role: its network names, addresses and file server. */
function computerNamesOf(role: Group): readonly string[] {
  return [...ownNamesOfRole(role), ...role.resources.flatMap(namesOfResource)];
}

/** Returns the roles of the cluster and its guest clusters by their computer names. */
const rolesByComputerName = memoize((cluster: Cluster): ReadonlyMap<string, Group> => {
  const isNamed = ({ resources }: Group): boolean =>
    resources.some(({ kind }) => kind === 'network_name' || kind === 'file_server' || kind === 'ip_address');
  const groups = [...cluster.groups.all, ...cluster.guestClusters.all.flatMap((guest) => guest.groups)].filter(isNamed);
  return new Map(groups.toReversed().flatMap((group) => computerNamesOf(group).map((name) => [name, group])));
});

function roleOfComputer(cluster: Cluster, server: string): Group | undefined {
  const roles = rolesByComputerName(cluster);
  const key = server.toLowerCase();
  const withDomain = roleNamesWithDomain(cluster).get(key) ?? [];
  return roles.get(key) ?? roles.get(matchComputer(key, withDomain) ?? shortNameOf(key));
}

const roleNamesWithDomain = memoize((cluster: Cluster) => namesWithDomain(rolesByComputerName(cluster).keys()));

/** Returns the computer in a path `\\server\share`, with its domain if the path or the declared share has one. */
export function computerOfPath(cluster: Cluster, path: string): string {
  const written = path.split('\\')[2] ?? '';
  const declared = declaredSpellingOf(cluster, path).split('\\')[2] ?? '';
  return fullNameOf(written, [declared]);
}

function fileStorageNamed({ storages }: Cluster, computer: string): Storage | undefined {
  const storage = findComputer(storages, computer);
  return storage?.values.kind === 'smb' ? storage : undefined;
}

function hostsNamed(cluster: Cluster, computer: string): readonly ShareHost[] {
  return [
    findComputer(cluster.servers, computer) ?? findComputer(cluster.nodes, computer),
    findComputer(cluster.virtualMachines, computer) ?? roleOfComputer(cluster, computer),
  ].filter((host) => host !== undefined);
}

/**
 * Returns what the design declares for a path `\\server\share\…`: the share as a disk, or else a storage of kind smb
 * with the name of the computer; and the server, node, virtual machine or role of that name.
 */
export function providersOfShare(cluster: Cluster, path: string): readonly (Disk | Storage | ShareHost)[] {
  const computer = computerOfPath(cluster, path);
  const storage = shareOfPath(cluster, path) ?? fileStorageNamed(cluster, computer);
  return [...present(storage), ...hostsNamed(cluster, computer)];
}

/** Returns the elements that have the name of a computer. For a role, these are the resources that give it the name. */
export function computersNamed(cluster: Cluster, computer: string): readonly PathElement[] {
  const includesName = (names: readonly string[]): boolean => names.some((name) => isSameComputer(computer, name));
  const partsOf = (role: Group): readonly PathElement[] => [
    ...(includesName(ownNamesOfRole(role)) ? [role] : []),
    ...role.resources.filter((resource) => includesName(namesOfResource(resource))),
  ];
  const hosts = hostsNamed(cluster, computer).flatMap((host) => (host.kind === 'group' ? partsOf(host) : host));
  return [...hosts, ...present(fileStorageNamed(cluster, computer))];
}
