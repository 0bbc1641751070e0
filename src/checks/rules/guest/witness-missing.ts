/** The rule `guest/witness-missing`, explained in docs/rules/guest/witness-missing.md. */

import type { Cluster } from '../../../model/cluster';
import type { GuestCluster } from '../../../model/elements';
import { guestAndNlbClustersIn } from '../../queries/guests';
import { modelPlace, guestSplitOf, type GuestSplit } from '../../queries/quorum';
import { hasSyntaxErrors, isUnreadable } from '../../queries/syntax';
import type { DeclarationRule, Found } from '../../rule';
import { useShare } from '../quorum/witness-fixes';

/** Finds guest clusters without a witness that lose their majority when one host fails. */
export const guestWitnessMissing: DeclarationRule = {
  code: 'guest/witness-missing',
  severity: 'warning',
  about: ['guest_cluster'],
  check: (declaration, { cluster }) =>
    hasSyntaxErrors(declaration.declaration)
      ? []
      : guestAndNlbClustersIn(declaration).flatMap((team) =>
          team.kind === 'guest_cluster' ? withoutWitness(cluster, team) : [],
        ),
};

function withoutWitness(cluster: Cluster, guest: GuestCluster): readonly Found[] {
  const { quorum } = guest;
  if (quorum && (isUnreadable(quorum, 'model') || isUnreadable(quorum, 'witness'))) return [];
  const split = guestSplitOf(cluster, guest);
  if (!split) return [];
  const { scope } = split;
  return [
    {
      message: `${guest.name} has ${scope.nodes} nodes and no witness: ${effectOf(split)}.`,
      detail: 'Add a witness.',
      place: modelPlace(scope),
      fixes: [useShare(scope)],
    },
  ];
}

/** With dynamic quorum, one node of an even number has no vote. The cluster survives the loss of that node. */
function effectOf({ scope, host }: GuestSplit): string {
  if (host) return `it ${scope.isStatic ? 'stops' : 'may stop'} if ${host.name} fails, where half of them start`;
  return `it stops if the host of ${scope.isStatic ? 'one node' : 'the node with the vote'} fails`;
}
