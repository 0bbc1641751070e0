/** The rule `node/update-missing`, explained in docs/rules/node/update-missing.md. */

import { blockHeaderOf } from '../../../language/declaration';
import type { Version } from '../../../language/schema/version';
import { lacksInstalled } from '../../../model/installed';
import { elementsIn } from '../../queries/elements';
import { addInstalled } from '../../queries/nodes';
import type { DeclarationRule } from '../../rule';

/** Finds Windows Server 2008 nodes with the beta version of Hyper-V. Only nodes with a list of updates are checked. */
export const updateMissing: DeclarationRule = {
  code: 'node/update-missing',
  severity: 'warning',
  about: ['node'],
  check: (bound, { cluster }) =>
    elementsIn(bound, 'node')
      .filter(
        (node) => cluster.version === releaseUpdate.version && lacksInstalled(node, 'updates', releaseUpdate.name),
      )
      .map((node) => ({
        message: `Node ${node.name} does not have ${releaseUpdate.name}, the update with the released version of Hyper-V.`,
        detail: 'Virtual machines of other nodes may not start on it.',
        place: blockHeaderOf(node),
        fixes: [
          {
            title: `Add ${releaseUpdate.name} to the updates of ${node.name}`,
            preferred: true,
            edits: [addInstalled(node, 'updates', [releaseUpdate.name])],
          },
        ],
      })),
};

/** The update that replaces the beta version of Hyper-V in Windows Server 2008 by the final one. */
export const releaseUpdate: { readonly version: Version; readonly name: string } = {
  version: '2008',
  name: 'KB950050',
};
