/** The rule `value/implausible`, explained in docs/rules/value/implausible.md. */

import {
  daysInMonth,
  quantityWithSeparator,
  writeDuration,
  writeSize,
  writeSpeed,
} from '../../../language/schema/units';
import { changeUnit, setValue, writtenNumber } from '../../edits/value-fixes';
import { placeOfValue, ValueSelection, type ConstrainedValue } from '../../queries/constraints';
import { blockStating } from '../../queries/elements';
import { isInPlausibleRange, swappedAttributes } from '../../queries/quantities';
import type { DeclarationRule, Found } from '../../rule';

const quantities = new ValueSelection(({ plausible }) => plausible !== undefined);

/** Finds values outside the plausible range in the schema. */
export const implausibleValue = {
  code: 'value/implausible',
  severity: 'warning',
  about: quantities.about,
  oncePerPlace: true,
  runsOnPartialDesign: true,
  check: (bound) => quantities.find(bound, implausible),
} satisfies DeclarationRule;

function implausible(quantity: ConstrainedValue): readonly Found[] {
  const { element, attribute, schema, value } = quantity;
  if (attribute === undefined || isInPlausibleRange(value, schema)) return [];
  const source = blockStating(quantity, element, attribute);
  const written = source && writtenNumber(source, attribute);
  // Other rules report a thousands separator, and swapped values.
  if (!written || quantityWithSeparator.test(written.text) || swappedAttributes(element)?.includes(attribute))
    return [];
  const { min = 0, max = 0, severity = 'warning' } = schema.plausible ?? {};
  const write = schema.type === 'size' ? writeSize : schema.type === 'speed' ? writeSpeed : writeDuration;
  const isLow = Number(value) < min;
  const meansMonths = attribute === 'mtbf' && written.unit?.toLowerCase() === 'm';
  return [
    {
      message: `${attribute} = ${written.text} is unusually ${isLow ? 'low' : 'high'}. Check the unit${meansMonths ? ': m means minutes' : ''}.`,
      detail: `Expected ${isLow ? `at least ${write(min)}` : `at most ${write(max)}`}. Verdicts and figures use the value as written.`,
      severity,
      place: placeOfValue(quantity),
      fixes: meansMonths
        ? [setValue(source, attribute, `${Math.ceil(written.value * daysInMonth)}d`)]
        : changeUnit(source, attribute, (other) => isInPlausibleRange(other, schema)),
    },
  ];
}
