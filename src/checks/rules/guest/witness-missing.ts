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
      message: `${guest.name} has ${scope.nodes} nodes and no witness: ${effectOf(split, guest)}. Add a witness.`,
      place: modelPlace(scope),
      fixes: [useShare(scope)],
    },
  ];
}

/** With dynamic quorum, one node of an even number has no vote. The cluster survives the loss of that node. */
function effectOf({ scope, host }: GuestSplit, { name }: GuestCluster): string {
  if (host) {
    const majority = scope.isStatic ? 'have no majority' : 'may have no majority';
    return `half of them start on ${host.name}, and if it fails, the others ${majority} and ${name} stops`;
  }
  const which = scope.isStatic ? 'of one of them' : 'of the node that has the vote';
  return `if the host ${which} fails, ${name} stops, although the other node is up`;
}
