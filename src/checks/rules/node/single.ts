/** The rule `node/single`, explained in docs/rules/node/single.md. */

import { blockHeaderOf } from '../../../language/declaration';
import { elementsIn } from '../../queries/elements';
import type { DeclarationRule } from '../../rule';
import { mayMissSome } from '../../queries/unparsed';

/** Finds clusters with a single node. They protect against no failure. */
export const singleNode: DeclarationRule = {
  code: 'node/single',
  severity: 'warning',
  about: ['node'],
  check: (bound, design) =>
    elementsIn(bound, 'node').flatMap((node) => {
      if (design.cluster.nodes.all.length !== 1 || mayMissSome(design, 'node')) return [];
      return {
        message: `${node.name} is the only node: if it fails, every role is down.`,
        detail: 'Add a second node.',
        place: blockHeaderOf(node),
      };
    }),
};
