/** Queries about anti-affinity classes and affinity rules. */

import type { AffinityRule, Group } from '../../model/elements';
import { classKeysOf } from '../edits/anti-affinity';
import type { Checked } from '../facts/types';

export type AffinityKind = NonNullable<AffinityRule['values']['kind']>;

/** The placement that each kind of affinity rule asks for, as a phrase for messages. */
export const affinityPhrases: Readonly<Record<AffinityKind, string>> = {
  same_node: 'on the same node',
  different_node: 'on different nodes',
  same_fault_domain: 'in the same fault domain',
  different_fault_domain: 'in different fault domains',
};

/** Checks whether an anti-affinity class or an affinity rule keeps two groups on different nodes while there is a choice. */
export function areKeptApart({ cluster, facts }: Checked, one: Group, other: Group): boolean {
  const classes = classKeysOf(one);
  if (classKeysOf(other).some((name) => classes.includes(name))) return true;
  const rules = facts.affinityRules(one.key);
  if (rules.length === 0) return false;
  return facts
    .affinityRules(other.key)
    .some(
      (key) => rules.includes(key) && cluster.affinityRules.get(key)?.values.kind?.startsWith('different') === true,
    );
}
