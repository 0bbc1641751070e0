/** The rule `node/feature-missing`, explained in docs/rules/node/feature-missing.md. */

import { blockHeaderOf } from '../../../language/declaration';
import { lacksInstalled } from '../../../model/installed';
import { elementsIn } from '../../queries/elements';
import { addInstalled } from '../../queries/nodes';
import type { DeclarationRule } from '../../rule';

const feature = 'failover_clustering';

/** Finds nodes without the Failover Clustering feature. They cannot join the cluster. */
export const featureMissing: DeclarationRule = {
  code: 'node/feature-missing',
  severity: 'error',
  about: ['node'],
  check: (declaration) =>
    elementsIn(declaration, 'node')
      .filter((node) => lacksInstalled(node, 'features', feature))
      .map((node) => ({
        message: `Node ${node.name} does not have the Failover Clustering feature: it cannot join the cluster.`,
        place: blockHeaderOf(node),
        fixes: [
          {
            title: `Add ${feature} to the features of ${node.name}`,
            preferred: true,
            edits: [addInstalled(node, 'features', [feature])],
          },
        ],
      })),
};
