/** The rule `replica/vote-missing`, explained in docs/rules/replica/vote-missing.md. */

import { blockHeaderOf } from '../../../language/declaration';
import { ofEach, present } from '../../../util/arrays';
import { setValueOf } from '../../edits/value-fixes';
import { groupsIn } from '../../queries/elements';
import { failoverReplicasOf } from '../../queries/failover-replicas';
import { writtenValueOf } from '../../queries/syntax';
import type { DeclarationRule } from '../../rule';

/** Finds nodes without a vote that have the primary replica, or take it over automatically. */
export const replicaVoteMissing: DeclarationRule = {
  code: 'replica/vote-missing',
  severity: 'warning',
  about: ['availability_group'],
  oncePerPlace: true,
  check: (bound, { cluster }) =>
    ofEach(groupsIn(bound), (group) => {
      const { primary, partners } = failoverReplicasOf(group);
      return [...present(primary), ...partners].flatMap((replica) => {
        const node = cluster.nodes.get(replica.key);
        if (node?.values.node_weight !== 0) return [];
        const purpose = replica === primary ? 'the primary replica' : 'an automatic failover partner';
        return {
          message: `${node.name} has no quorum vote, although it is ${purpose} of ${group.name}.`,
          detail: 'Give these nodes a vote, and take it from those in a recovery site.',
          place: writtenValueOf(node, 'node_weight'),
          related: [{ place: blockHeaderOf(replica), message: 'Its replica is here.' }],
          fixes: [setValueOf(node, 'node_weight', '1')],
        };
      });
    }),
};
