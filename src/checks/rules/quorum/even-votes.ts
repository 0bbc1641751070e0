/** The rule `quorum/even-votes`, explained in docs/rules/quorum/even-votes.md. */

import { witnessKinds } from '../../../model/quorum';
import { modelPlace, quorumsIn, type QuorumScope } from '../../queries/quorum';
import { mayMissSome } from '../../queries/unparsed';
import type { DeclarationRule } from '../../rule';
import { quorumAdviceOf } from './advice';

/** Finds clusters with an even number of fixed votes. If the cluster is split in half, no part has a majority. */
export const evenVotes: DeclarationRule = {
  code: 'quorum/even-votes',
  severity: 'warning',
  about: ['cluster', 'guest_cluster'],
  check: (bound, design) =>
    quorumsIn(bound, design.cluster)
      .filter((scope) => isEven(scope) && !quorumAdviceOf(scope) && !mayMissSome(design, 'node'))
      .map((scope) => {
        const votes = votesOf(scope);
        return {
          message: `${scope.element.name} has ${votes} votes, an even number: a partition with ${votes / 2} on each side stops all nodes.`,
          place: modelPlace(scope),
        };
      }),
};

function votesOf({ model, voters, quorum }: QuorumScope): number {
  return voters + (witnessKinds[model] !== undefined && quorum?.values.witness ? 1 : 0);
}

/** A single vote cannot be split. A missing witness is reported by another rule. */
function isEven(scope: QuorumScope): boolean {
  if (witnessKinds[scope.model] !== undefined && !scope.quorum?.values.witness) return false;
  return scope.isStatic && scope.model !== 'disk_only' && scope.nodes > 1 && votesOf(scope) % 2 === 0;
}
