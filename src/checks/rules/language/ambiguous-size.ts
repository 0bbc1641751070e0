/** The rule `language/ambiguous-size`, explained in docs/rules/language/ambiguous-size.md. */

import type { Place } from '../../../language/declaration';
import { attributeSchema, blockSchema } from '../../../language/schema/schema';
import type { AttributeSchema } from '../../../language/schema/types';
import { daysInMonth, durationUnits, quantityWithSeparator } from '../../../language/schema/units';
import type { Block, NumberValue } from '../../../language/tree';
import type { BoundDeclaration } from '../../../model/bind/declaration';
import { replaceValue } from '../../edits/value-fixes';
import { isInPlausibleRange } from '../../queries/quantities';
import type { DeclarationRule, Found } from '../../rule';

const mayBeAmbiguous = /\d(?:\.\d{3}|\s*M\b)/;

/** Finds figures that are probably read far too small: a point that separates thousands, or an `M` that means months. */
export const ambiguousSize = {
  code: 'language/ambiguous-size',
  severity: 'warning',
  runsOnPartialDesign: true,
  check: ({ declaration, findings }: BoundDeclaration): readonly Found[] => {
    if (!mayBeAmbiguous.test(declaration.text)) return [];
    const errors = findings.filter(({ code }) => code !== 'language/out-of-range');
    const reported = new Set(errors.map(({ place }) => place.span.start));
    return declaration.blocks.flatMap(numbersIn).flatMap(({ number, schema }) => {
      if (reported.has(number.span.start)) return [];
      const place = { declaration, span: number.span };
      if (quantityWithSeparator.test(number.text)) return withThousands(number, place);
      return mayMeanMonths(number, schema) ? withMonths(number, place) : [];
    });
  },
} satisfies DeclarationRule;

function withThousands({ text, value, unit = '' }: NumberValue, place: Place): Found {
  const meant = text.replace('.', '');
  return {
    message: `${text} is about ${Math.round(value)} ${unit}, because '.' begins the decimals. Did you mean ${meant}?`,
    place,
    fixes: [replaceValue(place, meant)],
  };
}

/** `value/implausible` reports a time that cannot be meant in minutes. */
function mayMeanMonths({ value, unit }: NumberValue, schema: AttributeSchema | undefined): boolean {
  if (unit !== 'M' || value <= 0 || schema?.type !== 'duration') return false;
  const limits = [schema.max, schema.plausible?.max, schema.usual?.max];
  const allowsMonth = limits.every((max = Infinity) => max >= daysInMonth * durationUnits.d);
  return allowsMonth && isInPlausibleRange(value * durationUnits.m, schema);
}

function withMonths({ text, value }: NumberValue, place: Place): Found {
  const minutes = `${value}m`;
  const days = `${Math.ceil(value * daysInMonth)}d`;
  return {
    message: `${text} is read as minutes, but can mean months. Write ${minutes} or ${days}.`,
    place,
    fixes: [replaceValue(place, minutes), replaceValue(place, days)],
  };
}

interface WrittenNumber {
  readonly number: NumberValue;
  readonly schema: AttributeSchema | undefined;
}

function numbersIn({ keyword, items }: Block): readonly WrittenNumber[] {
  const block = blockSchema(keyword.text);
  return items.flatMap((item) => {
    if (item.kind === 'block') return numbersIn(item);
    if (item.kind !== 'attribute' || item.value?.kind !== 'number') return [];
    return [{ number: item.value, schema: block && attributeSchema(block, item.name.text) }];
  });
}
