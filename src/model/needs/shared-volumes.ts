/** Cluster Shared Volumes in `depends_on`. They are not resources of a role, so they order no start: a resource only needs them. */
import { ofEach } from '../../util/arrays';
import type { Cluster } from '../cluster';
import type { Disk, Resource } from '../elements';
import type { Dependency, Ref } from '../values';

const none: readonly never[] = [];

/** Returns the Cluster Shared Volume that a name in a dependency stands for. A resource of that name comes first. */
export function sharedVolumeNamed(cluster: Cluster, { key }: Ref): Disk | undefined {
  const { disks, resources } = cluster.host ?? cluster;
  const disk = disks.get(key);
  return disk?.values.shared_volume && !resources.get(key) ? disk : undefined;
}

/** Returns the Cluster Shared Volumes that a dependency names. */
export function sharedVolumesIn(cluster: Cluster, dependency: Dependency | undefined): readonly Disk[] {
  if (!dependency) return none;
  if (dependency.kind !== 'resource') return ofEach(dependency.operands, (one) => sharedVolumesIn(cluster, one));
  const disk = sharedVolumeNamed(cluster, dependency.ref);
  return disk ? [disk] : none;
}

/** Returns the dependency of a resource as the cluster has it: without Cluster Shared Volumes. */
export function enforcedDependencyOf(cluster: Cluster, { values }: Resource): Dependency | undefined {
  const without = (dependency: Dependency): readonly Dependency[] => {
    if (dependency.kind === 'resource') return sharedVolumeNamed(cluster, dependency.ref) ? none : [dependency];
    const operands = dependency.operands.flatMap(without);
    return operands.length < 2 ? operands : [{ ...dependency, operands }];
  };
  const { depends_on: written } = values;
  return written && sharedVolumesIn(cluster, written).length > 0 ? without(written)[0] : written;
}
