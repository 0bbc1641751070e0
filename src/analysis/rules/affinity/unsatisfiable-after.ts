/** The part of the rule `affinity/unsatisfiable` that needs simulations of node failures. */

import { analysisFinding } from '../../../checks/codes';
import { antiAffinityClassesOf, classKeysOf } from '../../../checks/edits/anti-affinity';
import { affinityPhrases } from '../../../checks/queries/affinity';
import { writtenValueOf } from '../../../checks/queries/syntax';
import { placeableGroups, classNamePlace } from '../../../checks/rules/affinity/unsatisfiable';
import type { Finding } from '../../../language/declaration';
import type { Cluster } from '../../../model/cluster';
import type { Group } from '../../../model/elements';
import { statesTolerance } from '../../../model/must-survive';
import { shouldRun } from '../../../model/owners';
import { unique } from '../../../util/arrays';
import { describeCondition } from '../../failures/wording';
import { severityOfOutage, type ToleranceFailures } from '../tolerance';
import { strictRuleFixes, strictRulesOf } from './strict-rules';

type Conflicts = ToleranceFailures['conflicts'];

export function unsatisfiableAfter(cluster: Cluster, { conflicts }: ToleranceFailures): readonly Finding[] {
  return conflicts.length === 0 ? [] : [...ofStrictRules(cluster, conflicts), ...ofEnforcedClasses(cluster, conflicts)];
}

/** Reports each rule once. */
function ofStrictRules(cluster: Cluster, conflicts: Conflicts): readonly Finding[] {
  const all = conflicts.flatMap(({ counterexample, keptApart }) =>
    keptApart.flatMap((group) => strictRulesOf(cluster, [group]).map((rule) => ({ counterexample, group, rule }))),
  );
  return unique(all, ({ rule }) => rule).map(({ counterexample, group, rule }) => {
    const where = affinityPhrases[rule.values.kind ?? 'different_node'];
    return analysisFinding('affinity/unsatisfiable', {
      severity: severityOfOutage(cluster, counterexample),
      message: `${describeCondition(counterexample)}, ${group.name} stays offline: affinity rule ${rule.name} keeps its roles ${where}.`,
      detail: 'The cluster does not break such a rule, even if a role has no other place.',
      place: writtenValueOf(rule, 'kind'),
      fixes: strictRuleFixes(cluster, rule),
    });
  });
}

/**
 * Finds groups that stay offline after node failures, although the cluster has enough nodes for their anti-affinity class: the remaining
 * nodes are paused, are not possible owners, or run another group of the class. Each group is reported once.
 */
function ofEnforcedClasses(cluster: Cluster, conflicts: Conflicts): readonly Finding[] {
  const isCounted = createOversizedClassTest(cluster);
  const reported = new Set<Group>();
  return conflicts.flatMap(({ counterexample, keptApart }) => {
    const groups = keptApart
      .filter((group) => strictRulesOf(cluster, [group]).length === 0)
      .filter((group) => !reported.has(group) && !classKeysOf(group).some(isCounted));
    return groups.map((group) => {
      reported.add(group);
      const message = `${describeCondition(counterexample)}, ${group.name} stays offline: its enforced anti-affinity class leaves it no node.`;
      const detail = 'Every remaining node that could own it already runs a role of that class.';
      return analysisFinding('affinity/unsatisfiable', {
        severity: severityOfOutage(cluster, counterexample),
        message,
        detail,
        place: classNamePlace(group, antiAffinityClassesOf(group)[0] ?? ''),
      });
    });
  });
}

/**
 * Returns a function that checks whether a class has more groups than nodes. The ordinary rule reports that without a
 * simulation. It only warns about node failures, which is not enough if the design states that it tolerates them.
 */
function createOversizedClassTest(cluster: Cluster): (name: string) => boolean {
  const members = new Map<string, string[]>();
  for (const group of cluster.groups.all.filter((one) => shouldRun(one))) {
    for (const name of classKeysOf(group)) members.set(name, [...(members.get(name) ?? []), group.key]);
  }
  return (name) => {
    const keys = members.get(name) ?? [];
    const { isNever, placeableCount } = placeableGroups(cluster, keys);
    return statesTolerance(cluster) ? isNever : keys.length > placeableCount;
  };
}
