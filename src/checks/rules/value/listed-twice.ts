/** The rule `value/listed-twice`, explained in docs/rules/value/listed-twice.md. */

import type { Ref } from '../../../model/values';
import { ofEach } from '../../../util/arrays';
import { removeFromList } from '../../edits/text';
import { ValueSelection } from '../../queries/constraints';
import { attributeAt } from '../../queries/syntax';
import type { DeclarationRule, Found } from '../../rule';

const lists = new ValueSelection(({ type }) => type === 'references');

/** Finds names that a list repeats. Usually another element was meant. */
export const listedTwice: DeclarationRule = {
  code: 'value/listed-twice',
  severity: 'warning',
  about: lists.about,
  oncePerPlace: true,
  runsOnPartialDesign: true,
  check: (bound) =>
    lists.find(bound, ({ value }) => {
      const seen = new Set<string>();
      return ofEach(value as readonly Ref[], (ref) => {
        if (seen.has(ref.key)) return repeated(ref);
        seen.add(ref.key);
        return [];
      });
    }),
};

function repeated({ name, place }: Ref): readonly Found[] {
  const { declaration, span } = place;
  const attribute = attributeAt(declaration.blocks, span.start)?.attribute;
  if (attribute?.value?.kind !== 'list') return [];
  const entry = attribute.value.items.find((item) => item.span.start === span.start);
  const edit = entry && removeFromList(declaration, attribute.value, entry);
  return [
    {
      message: `${name} is listed twice in ${attribute.name.text}.`,
      detail: 'Replace it with the element that you meant, or remove it.',
      place,
      fixes: edit ? [{ title: `Remove the second ${name}`, preferred: false, edits: [edit] }] : [],
    },
  ];
}
