/** The order in which roles start at one instant. Before 2012 it decides who gets the memory, because placement reserves none. */
import type { Cluster } from '../../model/cluster';
import type { Group } from '../../model/elements';
import { runningMb } from '../../model/memory';
import { machinesOf } from '../../model/owners';
import { memoize } from '../../util/memoize';

const positionsBySize = memoize(({ groups }: Cluster): ReadonlyMap<Group, number> => {
  const sorted = groups.all.toSorted((left, right) => runningMb(machinesOf(left)) - runningMb(machinesOf(right)));
  return new Map(sorted.map((role, position) => [role, position]));
});

export function startPosition(cluster: Cluster, role: Group, inFile: number): number {
  if (!cluster.movesSmallestFirst || cluster.profile.priorities) return inFile;
  return positionsBySize(cluster).get(role) ?? inFile;
}
