/** A fact that the language has no word for, and that cannot change any answer. */

import type { Declaration } from '../../../language/declaration';
import { mayContain } from '../../../language/schema/schema';
import type { Attribute, Block, Item } from '../../../language/tree';
import { isUnusedFact } from '../../../model/bind/unused-facts';
import { ofEach } from '../../../util/arrays';
import { asComment } from '../../intended/comment';
import type { DeclarationRule, Found } from '../../rule';

export const unusedFact: DeclarationRule = {
  code: 'language/unused-fact',
  severity: 'hint',
  runsOnPartialDesign: true,
  check: ({ declaration }) => unusedFactsIn(declaration, declaration.blocks, undefined),
};

function unusedFactsIn(declaration: Declaration, items: readonly Item[], parent: string | undefined): readonly Found[] {
  return ofEach(items, (item) => {
    if (item.kind === 'block' && mayContain(parent, item.keyword.text))
      return unusedFactsIn(declaration, item.items, item.keyword.text);
    if (item.kind !== 'block' && item.kind !== 'attribute') return [];
    // language/not-inherited reports the attributes of these blocks.
    if (item.kind === 'attribute' && (parent === 'defaults' || parent === 'include')) return [];
    return isUnusedFact(item, parent) ? [hintAt(declaration, item)] : [];
  });
}

function hintAt(declaration: Declaration, item: Attribute | Block): Found {
  const word = item.kind === 'block' ? item.keyword : item.name;
  // A comment around it would also settle an open question about where its text ends.
  const hasError = declaration.problems.some(({ span }) => span.start < item.span.end && item.span.start < span.end);
  return {
    message: `'${word.text}' is not used here, and changes no result.`,
    place: { declaration, span: item.span },
    faded: true,
    fixes: asComment(declaration, item, !hasError),
  };
}
