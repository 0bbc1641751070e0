/** Finds the roles that seem to back each other up. */

import type { Group } from '../../model/elements';
import { distinct, present } from '../../util/arrays';
import { classKeysOf } from '../edits/anti-affinity';
import type { Checked } from '../facts/types';
import { ruleThresholds } from '../phrases';
import { nameFamilyOf } from './owners';

/** Returns the running roles that share an anti-affinity class with a role and differ from it only by a number in their names, itself included. */
export function redundantRolesOf({ cluster, facts }: Checked, role: Group): readonly Group[] {
  const family = nameFamilyOf(role.key);
  const keys = classKeysOf(role).flatMap((name) => {
    const members = facts.runningInClass(name);
    return family !== undefined && members.length <= ruleThresholds.machinesOfferedEach ? members : [];
  });
  return distinct(keys)
    .filter((key) => nameFamilyOf(key) === family)
    .flatMap((key) => present(cluster.groups.get(key)));
}
