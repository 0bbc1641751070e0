/** The rule `language/ambiguous-size`, explained in docs/rules/language/ambiguous-size.md. */

import type { Item, NumberValue } from '../../../language/tree';
import type { DeclarationRule } from '../../rule';

/** Terabytes and odd eighths of a gigabyte are usual with three decimals: 1.920TB, 1.125GB. */
export const quantityWithSeparator = /\b[1-9]\d{0,2}\.(?![16]25GB|[38]75GB)\d{3}(?:[KMG]B|Mbps|ms|[smhd])\b/i;

/** Finds sizes, times and speeds whose point probably separates thousands, which makes them a thousand times too small. */
export const ambiguousSize: DeclarationRule = {
  code: 'language/ambiguous-size',
  severity: 'warning',
  runsOnPartialDesign: true,
  check: ({ declaration }) => {
    // The text can have another spelling of the unit than the tree.
    if (!/\d\.\d{3}(?![\d.])/.test(declaration.text)) return [];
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
