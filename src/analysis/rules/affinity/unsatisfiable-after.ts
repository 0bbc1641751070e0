/** The part of the rule `affinity/unsatisfiable` that needs simulations of node failures. */

import { analysisFinding } from '../../../checks/codes';
import { antiAffinityClassesOf, classKeysOf } from '../../../checks/edits/anti-affinity';
import { placeableGroups, classNamePlace } from '../../../checks/rules/affinity/unsatisfiable';
import type { Finding } from '../../../language/declaration';
import type { Cluster } from '../../../model/cluster';
import type { Group } from '../../../model/elements';
import { shouldRun } from '../../../model/owners';
import { describeCondition } from '../../failures/wording';
import type { ToleranceFailures } from '../tolerance';

/**
 * Finds groups that stay offline after node failures, although the cluster has enough nodes for their anti-affinity class: the remaining
 * nodes are paused, are not possible owners, or run another group of the class. Each group is reported once.
 */
export function unsatisfiableAfter(cluster: Cluster, { conflicts }: ToleranceFailures): readonly Finding[] {
  if (conflicts.length === 0) return [];
  const isCounted = createOversizedClassTest(cluster);
  const reported = new Set<Group>();
  return conflicts.flatMap(({ counterexample, keptApart }) => {
    const groups = keptApart.filter((group) => !reported.has(group) && !classKeysOf(group).some(isCounted));
    return groups.map((group) => {
      reported.add(group);
      const message = `${describeCondition(counterexample)}, ${group.name} stays offline: its enforced anti-affinity class leaves it no node.`;
      const detail = 'Every remaining node that could own it already runs a role of that class.';
      return analysisFinding('affinity/unsatisfiable', {
        message,
        detail,
        place: classNamePlace(group, antiAffinityClassesOf(group)[0] ?? ''),
      });
    });
  });
}

/**
 * Returns a function that checks whether a class has more groups than nodes. The ordinary rule reports that without a
 * simulation.
 */
function createOversizedClassTest(cluster: Cluster): (name: string) => boolean {
  const members = new Map<string, string[]>();
  for (const group of cluster.groups.all.filter((one) => shouldRun(one))) {
    for (const name of classKeysOf(group)) members.set(name, [...(members.get(name) ?? []), group.key]);
  }
  return (name) => {
    const keys = members.get(name) ?? [];
    return keys.length > placeableGroups(cluster, keys).placeableCount;
  };
}
