/** The rule `language/not-inherited`, explained in docs/rules/language/not-inherited.md. */

import { mayContain } from '../../../language/schema/schema';
import type { Block } from '../../../language/tree';
import { blocksIn } from '../../../model/bind/element';
import { removeStatement } from '../../edits/text';
import type { DeclarationRule } from '../../rule';

/** Finds nested blocks in `defaults` that have no effect. Only attributes and the adapters of nodes are inherited. */
export const notInherited: DeclarationRule = {
  code: 'language/not-inherited',
  severity: 'warning',
  about: ['defaults'],
  inParts: true,
  check: ({ declaration, findings }) =>
    declaration.blocks
      .filter(({ keyword }) => keyword.text === 'defaults')
      .flatMap((defaults) => blocksIn(defaults))
      .flatMap((outer) =>
        blocksIn(outer)
          .filter((inner) => isIgnored(inner, outer))
          .map((inner) => ({ inner, outer })),
      )
      .filter(({ inner }) => !findings.some(({ place }) => place.span.start === inner.header.start))
      .map(({ inner, outer }) => ({
        message: `This ${inner.keyword.text} block is not inherited from defaults, so it has no effect. Write it in each ${outer.keyword.text}.`,
        place: { declaration, span: inner.header },
        fixes: [
          {
            title: `Remove the ${inner.keyword.text} block`,
            preferred: false,
            edits: [removeStatement(declaration, inner.span)],
          },
        ],
      })),
};

function isIgnored({ keyword: { text } }: Block, outer: Block): boolean {
  return text !== 'adapter' && mayContain('defaults', outer.keyword.text) && mayContain(outer.keyword.text, text);
}
