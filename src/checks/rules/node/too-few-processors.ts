/** The rule `node/too-few-processors`, explained in docs/rules/node/too-few-processors.md. */

import { hasFewerProcessorsThanCores } from '../../../model/processors';
import { present } from '../../../util/arrays';
import { attributeIn, removeKeepingComments } from '../../edits/text';
import { elementsIn } from '../../queries/elements';
import { writtenValueOf } from '../../queries/syntax';
import type { DeclarationRule } from '../../rule';

/** Finds nodes with fewer logical processors than cores. The number is usually that of the sockets. */
export const tooFewProcessors: DeclarationRule = {
  code: 'node/too-few-processors',
  severity: 'warning',
  about: ['cores='],
  check: (bound) =>
    elementsIn(bound, 'node')
      .filter(({ values }) => hasFewerProcessorsThanCores(values))
      .map((node) => ({
        message: `${node.name} has fewer logical processors (${node.values.processors}) than cores (${node.values.cores}).`,
        detail: 'processors counts logical processors, not sockets: correct it or remove it.',
        place: writtenValueOf(node, 'processors'),
        fixes: present(attributeIn(node.block, 'processors')).map(({ span }) => ({
          title: 'Remove processors',
          preferred: false,
          edits: [removeKeepingComments(node.declaration, span)],
        })),
      })),
};
