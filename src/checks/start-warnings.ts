/** The warnings that can keep a role from starting in Windows, although the simulation starts it. */

import type { Finding } from '../language/declaration';
import type { Cluster } from '../model/cluster';
import { memoize } from '../util/memoize';
import { allGroupsIn, machinesIn } from './queries/elements';
import { checksFor } from './rule-index';
import { checkDeclaration, designWithFacts } from './run-rules';
import { shownSimulationFindings } from './suppressions';

const codes: ReadonlySet<string> = new Set([
  'network/address-outside-subnet',
  'network/address-unusable',
  'network/role-mismatch',
  'storage/file-attached-twice',
  'value/duplicate',
  'value/exceeds-other',
  'value/malformed',
  'vm/settings-conflict',
]);

function findWarnings(cluster: Cluster): readonly Finding[] {
  const design = { documents: [], bound: cluster.bound, cluster };
  const checked = designWithFacts(design);
  const found = cluster.bound.flatMap((bound) => {
    if (allGroupsIn(bound).length === 0 && machinesIn(bound).length === 0) return [];
    const rules = checksFor(bound).rules.filter(({ code }) => codes.has(code));
    return [...(checkDeclaration(rules, bound, checked)?.values() ?? [])].flat();
  });
  return shownSimulationFindings(design, found).filter(
    ({ severity }) => severity === 'warning' || severity === 'error',
  );
}

/** Returns those about roles and virtual machines that the design does not hide. They are found once. */
export const startWarnings = memoize(findWarnings);
