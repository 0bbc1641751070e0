/** The rule `language/not-inherited`, explained in docs/rules/language/not-inherited.md. */

import type { Declaration, Fix } from '../../../language/declaration';
import { mayContain } from '../../../language/schema/schema';
import type { Block } from '../../../language/tree';
import type { BoundDeclaration } from '../../../model/bind/declaration';
import { blocksIn } from '../../../model/bind/element';
import { removeStatement } from '../../edits/text';
import type { DeclarationRule, Found } from '../../rule';

/** Finds blocks in `defaults` that have no effect. */
export const notInherited: DeclarationRule = {
  code: 'language/not-inherited',
  severity: 'warning',
  about: ['defaults'],
  runsOnPartialDesign: true,
  check: (bound) =>
    bound.declaration.blocks
      .filter(({ keyword }) => keyword.text === 'defaults')
      .flatMap((defaults) => blocksIn(defaults))
      .flatMap((block) => repeatedBlock(bound, block) ?? nestedBlocks(bound, block))
      // Skips blocks that already have a finding.
      .filter(({ place }) => !bound.findings.some((other) => other.place.span.start === place.span.start)),
};

/** Only the first block of a kind in the `defaults` of a file is used. */
function repeatedBlock({ declaration, defaults }: BoundDeclaration, block: Block): Found | undefined {
  const kind = block.keyword.text;
  const first = defaults.blocks.get(kind);
  if (!first || first.block === block || !mayContain('defaults', kind)) return undefined;
  return {
    message: `This second ${kind} block in defaults has no effect: move its contents into the first.`,
    place: { declaration, span: block.header },
    related: [
      {
        place: { declaration: first.declaration, span: first.block.header },
        message: `The first ${kind} block is here.`,
      },
    ],
    fixes: [removal(declaration, block)],
  };
}

/** Only attributes and the adapters of nodes are inherited. */
function nestedBlocks({ declaration }: BoundDeclaration, outer: Block): readonly Found[] {
  return blocksIn(outer)
    .filter((inner) => isIgnored(inner, outer))
    .map((inner) => ({
      message: `This ${inner.keyword.text} block is not inherited from defaults: write it in each ${outer.keyword.text}.`,
      place: { declaration, span: inner.header },
      fixes: [removal(declaration, inner)],
    }));
}

function removal(declaration: Declaration, { keyword, span }: Block): Fix {
  return { title: `Remove the ${keyword.text} block`, preferred: false, edits: [removeStatement(declaration, span)] };
}

function isIgnored({ keyword: { text } }: Block, outer: Block): boolean {
  return text !== 'adapter' && mayContain('defaults', outer.keyword.text) && mayContain(outer.keyword.text, text);
}
