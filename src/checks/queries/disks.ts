/** Queries about disks: their role in the cluster, their volumes, and the nodes that reach them. */

import { adaptersOf } from '../../model/cabling';
import type { Cluster } from '../../model/cluster';
import {
  isDiskResource,
  isVirtualMachine,
  type ClusterNode,
  type Disk,
  type Group,
  type Resource,
  type Storage,
  type Volume,
} from '../../model/elements';
import { pathNetworksOf } from '../../model/networks';
import { possibleOwners, reaches } from '../../model/owners';
import { driveKeysOf, hostVolumeOf, resolvePath, type Resolution } from '../../model/paths';
import { witnessDisk } from '../../model/quorum';
import { storagesOf } from '../../model/replicas';
import { hasKnownNetworks } from '../../model/single-paths';
import { rootOfGuid } from '../../util/volume-roots';
import type { DisksOfGroup, Checked } from '../facts/types';
import { ruleThresholds } from '../phrases';
import { filesOfResource } from './files';

/** The role of a disk in the cluster. */
export type DiskHome =
  /** Not managed by the cluster. */
  | { readonly kind: 'unclustered' }
  /** A Cluster Shared Volume: accessible on every node and not owned by a group. */
  | { readonly kind: 'shared' }
  /** The witness or a disk of a guest cluster, which groups of the host cluster cannot own. */
  | { readonly kind: 'reserved' }
  /** In Available Storage: clustered but not in a group. */
  | { readonly kind: 'available' }
  /** A file share: accessible on every connected node and not owned by a group. */
  | { readonly kind: 'share' }
  | { readonly kind: 'group'; readonly group: Group; readonly resource: Resource };

/** Returns how a disk belongs to the cluster. */
export function diskHomeOf(cluster: Cluster, disk: Disk): DiskHome {
  if (kindOfStorage(cluster, disk) === 'smb') return { kind: 'share' };
  if (!disk.values.clustered) return { kind: 'unclustered' };
  if (disk.values.shared_volume) return { kind: 'shared' };
  const resource = cluster.diskResources.get(disk.key);
  if (!resource) return { kind: isWitness(cluster, disk) ? 'reserved' : 'available' };
  const group = cluster.groups.get(resource.group);
  return group?.resources.includes(resource) === true ? { kind: 'group', group, resource } : { kind: 'reserved' };
}

/** Checks whether a disk is the witness of the host cluster. */
export function isWitness(cluster: Cluster, disk: Disk): boolean {
  return cluster.quorum !== undefined && witnessDisk(cluster.quorum)?.key === disk.key;
}

/**
 * Returns the keyword that adds a disk to a group: for the built-in resource type, or for that of a third-party
 * solution.
 */
export function diskResourceKeyword(cluster: Cluster, disk: Disk): 'physical_disk' | 'storage_class' {
  return kindOfStorage(cluster, disk) === 'third_party' ? 'storage_class' : 'physical_disk';
}

/**
 * Checks whether the built-in resource type supports the disk. Fixes that add a third-party resource are not preferred,
 * because only the user knows whether it supports the release.
 */
export function isBuiltIn(cluster: Cluster, disk: Disk): boolean {
  return diskResourceKeyword(cluster, disk) === 'physical_disk';
}

function kindOfStorage(cluster: Cluster, disk: Disk): string | undefined {
  return cluster.storages.get(disk.values.storage?.key)?.values.kind;
}

/**
 * Returns the groups that need a disk: those with a virtual hard disk or configuration on one of its volumes, and the
 * one with its resource. More than one group is an error. If the disk has two resources, only the one in a group with
 * files counts, because another rule reports duplicates.
 */
export function groupsOnDisk({ cluster, facts }: Checked, disk: Disk): readonly Group[] {
  const home = diskHomeOf(cluster, disk);
  if (home.kind !== 'group' && home.kind !== 'available') return [];
  const files = facts.filesOnDisk(disk.key);
  const user = files[0]?.group;
  const isOnly = user !== undefined && files.every(({ group }) => group === user);
  if (isOnly && facts.resourcesOfDisk(disk.key).some(({ group }) => group === user.key)) return [user];
  const owner = home.kind === 'group' ? [home.group] : [];
  return [...new Set([...owner, ...files.map(({ group }) => group)])];
}

/**
 * Returns the group with which a disk moves: that of its resource, or the one with files on it, which needs the
 * resource. Undefined if there is neither, or if no group can own the disk.
 */
export function groupMovingDisk(design: Checked, disk: Disk): Group | undefined {
  const home = diskHomeOf(design.cluster, disk);
  return home.kind === 'group' ? home.group : groupsOnDisk(design, disk)[0];
}

/**
 * Returns the nodes that can bring a disk online, in node order. They need a path to the disk and must be possible
 * owners of its group.
 */
export function nodesOfDisk(cluster: Cluster, disk: Disk): readonly ClusterNode[] {
  const home = diskHomeOf(cluster, disk);
  const owners = home.kind === 'group' ? possibleOwners(cluster, home.group) : cluster.nodes.all;
  const storages = storagesOf(cluster, disk);
  return owners.filter((node) => storages.length === 0 || storages.some((storage) => reaches(node, storage)));
}

/** Checks whether a volume needs a drive letter. Volumes that are mounted in a folder or only have a GUID need none. */
export function isLettered({ path }: Volume): boolean {
  return path !== undefined && /^[a-z]:$/i.test(path.text);
}

/** Returns the number of drive letters that a node has for clustered volumes. */
export function freeLetterCount(node: ClusterNode): number {
  return ruleThresholds.letters - ruleThresholds.lettersTaken - new Set(driveKeysOf(node)).size;
}

/** The volume that contains a mount point: on another disk, or a local drive of the nodes. */
export type MountHost =
  { readonly kind: 'disk'; readonly disk: Disk } | Extract<Resolution, { kind: 'local' | 'unknown' }>;

/**
 * Returns the volume with the folder in which a volume is mounted. Undefined for drive letters, volumes on the same disk, file shares, and
 * Cluster Shared Volumes, whose folder exists on every node.
 */
export function mountHostOf(cluster: Cluster, volume: Volume): MountHost | undefined {
  const path = volume.path?.text;
  if (path === undefined || !/^[a-z]:\\/i.test(path)) return undefined;
  const disk = cluster.disks.get(volume.disk);
  if (!disk || disk.values.shared_volume) return undefined;
  const host = hostVolumeOf(cluster, volume);
  if (host) {
    const other = cluster.disks.get(host.disk);
    return other && other !== disk ? { kind: 'disk', disk: other } : undefined;
  }
  const folder = resolvePath(cluster, path.slice(0, path.lastIndexOf('\\')));
  return folder.kind === 'local' || folder.kind === 'unknown' ? folder : undefined;
}

/** Checks whether only one of a mounted volume and the volume with its mount point is clustered. */
export function isMountHalfClustered(cluster: Cluster, volume: Volume): boolean {
  const host = mountHostOf(cluster, volume);
  const isClustered = cluster.disks.get(volume.disk)?.values.clustered;
  if (!host || host.kind === 'unknown' || isClustered === undefined) return false;
  return isClustered !== (host.kind === 'disk' && host.disk.values.clustered);
}

/**
 * Returns the beginning of paths on a volume: its letter or folder, or the GUID of the cluster. Undefined if it has
 * neither.
 */
function volumeRootOf({ path, values }: Volume): string | undefined {
  if (path) return path.text;
  return values.guid === undefined ? undefined : rootOfGuid(values.guid);
}

function rootsOn(disks: readonly (Disk | undefined)[]): readonly string[] {
  return disks.flatMap((disk) => disk?.volumes ?? []).flatMap((volume) => volumeRootOf(volume) ?? []);
}

/** Returns how paths of a group can begin: on volumes of its disks and on Cluster Shared Volumes. */
export function clusteredRoots(cluster: Cluster, group: Group): readonly string[] {
  const own = group.resources.filter(isDiskResource).map(({ disk }) => cluster.disks.get(disk.key));
  const shared = cluster.profile.sharedVolumes ? cluster.disks.all.filter(({ values }) => values.shared_volume) : [];
  return [...new Set(rootsOn([...own.filter((disk) => disk?.values.clustered === true), ...shared]))];
}

/** Removes the drive or the volume GUID from a path. */
export function withoutRoot(path: string): string {
  return path.replace(/^(?:[A-Za-z]:|\\\\\?\\[^\\]*)/, '');
}

/**
 * Checks whether some nodes have no path to a storage. A list with an undeclared name is already reported, and may be complete once this is
 * fixed.
 */
export function isPartlyConnected(cluster: Cluster, storage: Storage): boolean {
  const [nodes, networks] = [storage.values.nodes, pathNetworksOf(storage)];
  if (!nodes && networks.length === 0) return false;
  const isWhole =
    (nodes ?? []).every(({ key }) => cluster.nodes.get(key)) &&
    networks.every(({ key }) => cluster.networks.get(key)) &&
    (networks.length === 0 || adaptersOf(cluster).every((adapter) => hasKnownNetworks(cluster, adapter)));
  return isWhole && cluster.nodes.all.some((node) => !reaches(node, storage));
}

/** Returns the disks of a group on storages to which some nodes have no path, by key of the storage. */
export function disksByStorage(design: Checked, group: Group): readonly (readonly [string, DisksOfGroup])[] {
  const byStorage = new Map<string, Disk[]>();
  for (const disk of disksUsed(design, group)) {
    const key = disk.values.storage?.key;
    if (key === undefined || design.facts.partialStorages(key).length === 0) continue;
    byStorage.set(key, [...(byStorage.get(key) ?? []), disk]);
  }
  return [...byStorage].map(([key, disks]) => [key, { group, disks }]);
}

/** Returns the clustered disks that a group uses: as a resource, for files, or as a pass-through disk. */
function disksUsed(design: Checked, group: Group): ReadonlySet<Disk> {
  const { cluster } = design;
  const disks = new Set<Disk | undefined>();
  for (const resource of group.resources) {
    if (isDiskResource(resource)) disks.add(cluster.disks.get(resource.disk.key));
    if (isVirtualMachine(resource)) {
      for (const { disk } of resource.passthroughDisks) disks.add(cluster.disks.get(disk.key));
    }
    for (const { resolution, role } of filesOfResource(design, resource)) {
      if (resolution.kind === 'share') disks.add(resolution.declared?.disk);
      if (resolution.kind !== 'volume') continue;
      const home = diskHomeOf(cluster, resolution.disk);
      const isElsewhere = role === 'parent' && home.kind === 'group' && home.group !== group;
      if (!isElsewhere) disks.add(resolution.disk);
    }
  }
  return new Set([...disks].filter((disk) => disk !== undefined).filter((disk) => disk.values.clustered));
}
