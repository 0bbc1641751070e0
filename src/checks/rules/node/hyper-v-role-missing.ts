/** The rule `node/hyper-v-role-missing`, explained in docs/rules/node/hyper-v-role-missing.md. */

import { blockHeaderOf } from '../../../language/declaration';
import { lacksInstalled } from '../../../model/installed';
import { elementsIn } from '../../queries/elements';
import { anyKey } from '../../facts/fact';
import { addInstalled } from '../../queries/nodes';
import type { DeclarationRule } from '../../rule';

const role = 'hyper_v';

/** Finds nodes without Hyper-V that are possible owners of virtual machines. */
export const hyperVRoleMissing: DeclarationRule = {
  code: 'node/hyper-v-role-missing',
  severity: 'error',
  about: ['node'],
  check: (bound, { facts }) =>
    elementsIn(bound, 'node')
      .filter((node) => lacksInstalled(node, 'features', role))
      .flatMap((node) => {
        const machine = facts.mayHost(anyKey)[0] ?? facts.mayHost(node.key)[0];
        if (machine === undefined) return [];
        return {
          message: `Node ${node.name} does not have the Hyper-V role: if ${machine} fails over to it, it cannot start.`,
          place: blockHeaderOf(node),
          fixes: [
            {
              title: `Add ${role} to the features of ${node.name}`,
              preferred: true,
              edits: [addInstalled(node, 'features', [role])],
            },
          ],
        };
      }),
};
