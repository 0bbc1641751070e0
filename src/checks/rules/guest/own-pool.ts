/** The rule `guest/own-pool`, explained in docs/rules/guest/own-pool.md. */

import { blockHeaderOf } from '../../../language/declaration';
import { elementsIn } from '../../queries/elements';
import type { DeclarationRule } from '../../rule';

/** Finds pools of Storage Spaces Direct that are inside a guest cluster. */
export const guestOwnPool: DeclarationRule = {
  code: 'guest/own-pool',
  severity: 'warning',
  about: ['storage'],
  check: (declaration) =>
    elementsIn(declaration, 'storage')
      .filter(({ isInGuests }) => isInGuests)
      .map((pool) => ({
        message: `Pool ${pool.name} is inside a guest cluster, and is not simulated: its volumes count as available whichever members fail.`,
        detail:
          'To test it, describe the guest cluster in a design of its own, with its members as nodes. If the pool belongs to the nodes, put a vhd on one of its volumes.',
        place: blockHeaderOf(pool),
      })),
};
