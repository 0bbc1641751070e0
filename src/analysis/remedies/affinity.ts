/** Remedies for roles that anti-affinity leaves without a node. */
import { setAttribute } from '../../checks/edits/text';
import { affinityRulesOf, isStrictRule } from '../../model/affinity';
import { distinct, present } from '../../util/arrays';
import { nodesRejectedBy, type RemedyKind } from './context';
import { aloneAndTogether, type Remedy } from './remedy';

export const softerAffinity: RemedyKind = ({ cluster, affected }) => {
  const refused = affected.filter((role) => nodesRejectedBy(cluster, role, 'affinity').length > 0);
  if (refused.length === 0) return [];
  const rulesOf = affinityRulesOf(cluster);
  const softened = distinct(refused.flatMap(({ group }) => rulesOf(group.key)))
    .filter((rule) => isStrictRule(cluster, rule))
    .map((rule): Remedy => ({
      title: `Make ${rule.name} a soft rule`,
      cost: 'setting',
      price: 'The roles of a soft rule may run together when no other node is left.',
      edits: [setAttribute(rule, 'soft', 'true')],
    }));
  const unenforced = present(cluster.settings)
    .filter(({ values }) => values.cluster_enforced_anti_affinity)
    .map((settings): Remedy => ({
      title: 'Do not enforce anti-affinity',
      cost: 'setting',
      price: 'Roles that should stay apart may then run on one node.',
      edits: [setAttribute(settings, 'cluster_enforced_anti_affinity', 'false')],
    }));
  return aloneAndTogether('affinity', [...softened, ...unenforced]);
};
