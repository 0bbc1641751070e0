import type { Cluster } from '../../model/cluster';
import { isDiskResource, isVirtualMachine } from '../../model/elements';
import type { Disk, Group, Storage } from '../../model/elements';
import { reaches } from '../../model/owners';
import { shareOfPath } from '../../model/shares';
import { diskHomeOf } from './disks';
import { filesOf } from './files';
import type { Checked } from '../rule';

/** A group, and its disks on one storage. */
export interface DisksOfGroup {
  readonly group: Group;
  readonly disks: readonly Disk[];
}

/**
 * Checks whether some nodes have no path to a storage. A list with an undeclared name is already reported, and may be complete once this is
 * fixed.
 */
export function isPartial(cluster: Cluster, storage: Storage): boolean {
  const listed = storage.values.nodes;
  const isWhole = listed?.every((ref) => cluster.nodes.get(ref.key)) ?? false;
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
    for (const { path, resolution, role } of filesOf(design, resource)) {
      if (resolution.kind === 'share') disks.add(shareOfPath(cluster, path.text));
      if (resolution.kind !== 'volume') continue;
      const home = diskHomeOf(cluster, resolution.disk);
      const isElsewhere = role === 'parent' && home.kind === 'group' && home.group !== group;
      if (!isElsewhere) disks.add(resolution.disk);
    }
  }
  return new Set([...disks].filter((disk) => disk !== undefined).filter((disk) => disk.values.clustered));
}
