/** The disks that groups need. */
import type { Cluster } from '../../model/cluster';
import { isConfiguration, isDiskResource, isVirtualMachine, type Disk, type Group } from '../../model/elements';
import { disksOfMachine } from '../../model/owners';
import { resolveInGroup } from '../../model/paths';
import { sharedDisksOf, shareOfPath } from '../../model/shares';
import type { ResourcePart } from '../../simulation/structure/groups';
import { structureOf } from '../../simulation/structure/structure';
import { ofEach } from '../../util/arrays';

function diskOfPath(cluster: Cluster, path: string | undefined, group: Group): string | undefined {
  const found = path === undefined ? undefined : resolveInGroup(cluster, path, group.key);
  if (found?.kind === 'volume') return found.disk.key;
  return path === undefined || found?.kind !== 'share' ? undefined : shareOfPath(cluster, path)?.key;
}

const known = new WeakMap<Cluster, Map<Group, ReadonlySet<string>>>();

/**
 * Returns the keys of the disks that a group needs: those it has resources for, and those with files of its virtual
 * machines or scale-out shares.
 */
export function disksOfGroup(cluster: Cluster, group: Group): ReadonlySet<string> {
  const ofCluster = known.get(cluster) ?? new Map<Group, ReadonlySet<string>>();
  known.set(cluster, ofCluster);
  const disks = ofCluster.get(group) ?? findDisks(cluster, group);
  ofCluster.set(group, disks);
  return disks;
}

function findDisks(cluster: Cluster, group: Group): ReadonlySet<string> {
  const keys = ofEach(group.resources, (resource): readonly (string | undefined)[] => {
    if (isDiskResource(resource)) return [resource.disk.key];
    if (isConfiguration(resource)) return [diskOfPath(cluster, resource.values.path?.text, group)];
    if (!isVirtualMachine(resource)) return [];
    return [...disksOfMachine(cluster, resource).map(({ key }) => key), ...sharedDisksOf(cluster, resource)];
  });
  const scaleOut = structureOf(cluster).infrastructure.scaleOutRoles.find(({ part }) => part.group === group);
  return new Set([...keys.filter((key) => key !== undefined), ...(scaleOut?.volumes ?? [])]);
}

/** Returns the disks that groups have files on although they are in no group and not shared. It matters which node has them. */
export function ungroupedDisksInUse(cluster: Cluster): readonly Disk[] {
  const unowned = cluster.disks.all.filter(
    ({ key, values }) => !values.shared_volume && !cluster.diskResources.get(key),
  );
  if (unowned.length === 0) return unowned;
  const { groups } = structureOf(cluster);
  const isOnOwnDisk = (part: ResourcePart): boolean =>
    isDiskResource(part.resource) || part.soleDeclaredDisk(cluster) !== undefined;
  // Resolving paths takes long, and most groups are known to have all files on a disk of their own.
  const others = cluster.groups.all.filter(({ key }) => groups.get(key)?.parts.every(isOnOwnDisk) !== true);
  const used = new Set(others.flatMap((group) => [...disksOfGroup(cluster, group)]));
  return unowned.filter(({ key }) => used.has(key));
}

/** Returns the disks of groups that have files of other groups on them. */
export function disksWithForeignFiles(cluster: Cluster): readonly Disk[] {
  if (cluster.diskResources.all.length === 0) return [];
  const keys = cluster.groups.all.flatMap((group) =>
    [...disksOfGroup(cluster, group)].filter(
      (key) => (cluster.diskResources.get(key)?.group ?? group.key) !== group.key,
    ),
  );
  return [...new Set(keys)].map((key) => cluster.disks.get(key)).filter((disk) => disk !== undefined);
}
