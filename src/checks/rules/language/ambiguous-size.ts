/** The rule `language/ambiguous-size`, explained in docs/rules/language/ambiguous-size.md. */

import { quantityWithSeparator } from '../../../language/schema/units';
import type { Item, NumberValue } from '../../../language/tree';
import type { DeclarationRule } from '../../rule';

/** Finds sizes, times and speeds whose point probably separates thousands, which makes them a thousand times too small. */
export const ambiguousSize: DeclarationRule = {
  code: 'language/ambiguous-size',
  severity: 'warning',
  runsOnPartialDesign: true,
  check: ({ declaration }) => {
    if (!quantityWithSeparator.test(declaration.text)) return [];
    return numbersIn(declaration.blocks)
      .filter(({ text, isAmbiguous }) => !isAmbiguous && quantityWithSeparator.test(text))
      .map(({ text, span, value, unit = '' }) => {
        const place = { declaration, span };
        const newText = text.replace('.', '');
        return {
          message: `${text} is about ${Math.round(value)} ${unit}, because '.' begins the decimals. Did you mean ${newText}?`,
          place,
          fixes: [{ title: `Change to ${newText}`, preferred: false, edits: [{ place, newText }] }],
        };
      });
  },
};

function numbersIn(items: readonly Item[]): readonly NumberValue[] {
  return items.flatMap((item) => {
    if (item.kind === 'block') return numbersIn(item.items);
    return item.kind === 'attribute' && item.value?.kind === 'number' ? [item.value] : [];
  });
}
