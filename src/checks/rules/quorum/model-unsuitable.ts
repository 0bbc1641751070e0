/** The rule `quorum/model-unsuitable`, explained in docs/rules/quorum/model-unsuitable.md. */

import type { Fix } from '../../../language/declaration';
import { setQuorum } from '../../edits/quorum';
import { anyKey } from '../../facts/fact';
import type { Checked } from '../../facts/types';
import { modelPlace, quorumsIn, guestSplitOf, type QuorumScope } from '../../queries/quorum';
import { mayMissSome, mayMissWitness } from '../../queries/unparsed';
import type { DeclarationRule } from '../../rule';
import { quorumAdviceOf, type Advice } from './advice';
import { useFreeDisk, useShare, useWritten } from './witness-fixes';

/** Finds quorum models that survive fewer failures than another one, with this number of nodes and sites. */
export const modelUnsuitable: DeclarationRule = {
  code: 'quorum/model-unsuitable',
  severity: 'warning',
  about: ['cluster', 'guest_cluster'],
  check: (bound, design) => {
    const quorums = quorumsIn(bound, design.cluster);
    if (quorums.length === 0 || mayMissSome(design, 'node')) return [];
    return quorums.flatMap((scope) => {
      const advice = quorumAdviceOf(scope);
      if (!advice || isGuestWithoutWitness(design, scope) || isWitnessUnread(design, scope)) return [];
      const fixes = mayMissWitness(design, bound) ? [] : fixesFor(design, scope, advice);
      return { message: advice.message, detail: advice.detail, place: modelPlace(scope), fixes };
    });
  },
};

/** The advice depends on the kind of the witness, which is not known while the witness has an error. */
function isWitnessUnread({ cluster, facts }: Checked, { quorum }: QuorumScope): boolean {
  const witness = quorum?.values.witness;
  if (!witness) return facts.unreadWitnesses(anyKey).length > 0;
  return !witness.quoted && !cluster.disks.get(witness.key);
}

/** Reported by guest/witness-missing. */
function isGuestWithoutWitness({ cluster }: Checked, { element }: QuorumScope): boolean {
  return element.kind === 'guest_cluster' && guestSplitOf(cluster, element) !== undefined;
}

/** Returns the fixes. None is preferred: other votes can change which site keeps quorum. */
function fixesFor(design: Checked, scope: QuorumScope, { witness }: Advice): readonly Fix[] {
  if (witness === undefined) {
    const edits = setQuorum(scope, 'node_majority', undefined);
    return [{ title: 'Remove the witness and use node_majority', preferred: false, edits }];
  }
  const written = scope.model === 'node_majority' ? useWritten(design, scope) : [];
  if (written.length > 0) return written;
  return [...(witness === 'disk' ? useFreeDisk(design, scope) : []), useShare(scope)];
}
