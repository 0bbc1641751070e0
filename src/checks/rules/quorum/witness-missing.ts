/** The rule `quorum/witness-missing`, explained in docs/rules/quorum/witness-missing.md. */

import { blockHeaderOf } from '../../../language/declaration';
import { witnessKinds } from '../../../model/quorum';
import { quorumsIn } from '../../queries/quorum';
import type { DeclarationRule } from '../../rule';
import { hasSyntaxErrors, isUnreadable } from '../../queries/syntax';
import { mayMissWitness } from '../../queries/unparsed';
import { useFreeDisk, useShare } from './witness-fixes';

const kinds = { disk: 'a disk', share: 'a file share', account: 'a cloud account' } as const;

/** Finds quorum models with a witness for which no witness is declared. */
export const witnessMissing: DeclarationRule = {
  code: 'quorum/witness-missing',
  severity: 'error',
  about: ['cluster', 'guest_cluster'],
  check: (bound, design) =>
    quorumsIn(bound, design.cluster).flatMap((scope) => {
      const { quorum, model, element } = scope;
      const kind = witnessKinds[model];
      if (!quorum || kind === undefined || quorum.values.witness) return [];
      if (hasSyntaxErrors(bound.declaration) || isUnreadable(quorum, 'witness')) return [];
      return {
        message: `${element.name} has no witness, but ${model} requires ${kinds[kind]}.`,
        detail: `Without it, the cluster ${model === 'disk_only' ? 'cannot start' : 'survives fewer node failures'}.`,
        place: blockHeaderOf(quorum),
        fixes: mayMissWitness(design, bound)
          ? []
          : [
              ...(kind === 'disk' ? useFreeDisk(design, scope) : []),
              ...(model === 'disk_only' ? [] : [useShare(scope)]),
            ],
      };
    }),
};
