import type { Cluster } from '../../model/cluster';
import type { ClusterNode, Disk, Group, Resource, Volume } from '../../model/elements';
import { possibleOwners, reaches } from '../../model/owners';
import { witnessDisk } from '../../model/quorum';
import type { Checked } from '../rule';

/** The role of a disk in the cluster. */
export type Home =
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
export function diskHomeOf(cluster: Cluster, disk: Disk): Home {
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
export function groupOfDisk(design: Checked, disk: Disk): Group | undefined {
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
  const storage = cluster.storages.get(disk.values.storage?.key);
  return owners.filter((node) => reaches(node, storage));
}

/** Returns the name of a volume for messages: its path or, if it has none, its GUID. */
export function nameOfVolume({ path, values }: Volume): string {
  if (path !== undefined && path.text !== '') return path.text;
  return values.guid === undefined ? 'a volume' : `volume ${values.guid}`;
}
