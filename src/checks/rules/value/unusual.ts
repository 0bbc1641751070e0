/** The rule `value/unusual`, explained in docs/rules/value/unusual.md. */

import { durationUnits, writeDuration } from '../../../language/schema/units';
import type { Backup } from '../../../model/elements';
import { ofEach } from '../../../util/arrays';
import { setAttribute } from '../../edits/text';
import { changeUnit, setValue, writtenNumber } from '../../edits/value-fixes';
import { placeOfValue, ValueSelection, type AnyElement, type ConstrainedValue } from '../../queries/constraints';
import { blockStating } from '../../queries/elements';
import { isInPlausibleRange } from '../../queries/quantities';
import { isUnreadable, writtenValueOf } from '../../queries/syntax';
import type { DeclarationRule, Found } from '../../rule';

const quantities = new ValueSelection(({ usual }) => usual !== undefined);

/** Finds values that can be right, but are more often a slip. */
export const unusualValue: DeclarationRule = {
  code: 'value/unusual',
  severity: 'hint',
  about: [...quantities.about, 'backup', 'tier', 'cross_subnet_threshold=', 'cross_site_threshold='],
  oncePerPlace: true,
  runsOnPartialDesign: true,
  check: (bound) => [
    ...ofEach(bound.parts.backups, againstItsName),
    ...quantities.find(bound, unusual),
    ...ofEach(bound.declared, ({ element }) => inReverseOrder(element)),
  ],
};

function unusual(quantity: ConstrainedValue): readonly Found[] {
  const { element, attribute, schema, value } = quantity;
  const isUsual = (other: unknown): boolean => isInPlausibleRange(other, schema.usual && { plausible: schema.usual });
  // `value/implausible` reports what is further off.
  if (attribute === undefined || isUsual(value) || !isInPlausibleRange(value, schema)) return [];
  const source = blockStating(quantity, element, attribute);
  const written = source && writtenNumber(source, attribute);
  if (!written) return [];
  const isLow = Number(value) < (schema.usual?.min ?? 0);
  const isPercentage = schema.type === 'number';
  const percent = Number((written.value * 100).toPrecision(12));
  return [
    {
      message: `${attribute} = ${written.text} is unusually ${isLow ? 'low' : 'high'}. ${isPercentage ? 'It is in per cent' : 'Check the unit'}.`,
      detail: 'Verdicts and figures use the value as written.',
      place: placeOfValue(quantity),
      fixes: isPercentage
        ? percent <= 90
          ? [setValue(source, attribute, `${percent}`)]
          : []
        : changeUnit(source, attribute, isUsual),
    },
  ];
}

/** The second attribute of each pair is for the worse case, so it usually allows at least as much as the first. */
const risingPairs = [
  ['rto', 'disaster_rto'],
  ['rpo', 'disaster_rpo'],
  ['same_subnet_threshold', 'cross_subnet_threshold'],
  ['same_subnet_threshold', 'cross_site_threshold'],
] as const;

function inReverseOrder(element: AnyElement): readonly Found[] {
  return risingPairs.flatMap(([lower, higher]) => {
    const [low, high] = [writtenNumber(element, lower), writtenNumber(element, higher)];
    if (!low || !high || !(Number(element.values[lower]) > Number(element.values[higher]))) return [];
    const edits = [setAttribute(element, lower, high.text), setAttribute(element, higher, low.text)];
    return {
      message: `${higher} = ${high.text} is stricter than ${lower} = ${low.text}. Usually it is the other way around.`,
      place: writtenValueOf(element, higher),
      related: [{ place: writtenValueOf(element, lower), message: `${lower} is set here.` }],
      fixes: [{ title: `Swap ${lower} and ${higher}`, preferred: false, edits }],
    };
  });
}

const { h, d } = durationUnits;

const periodsInNames = [
  { word: 'hourly', ms: h },
  { word: 'daily', ms: d },
  { word: 'nightly', ms: d },
  { word: 'weekly', ms: 7 * d },
  { word: 'monthly', ms: 30 * d },
] as const;

/** Allows for names such as `Biweekly` and `TwiceDaily`. */
function againstItsName(backup: Backup): readonly Found[] {
  const { key, name, values } = backup;
  const [period, second] = periodsInNames.filter(({ word }) => key.includes(word));
  if (!period || second || isUnreadable(backup, 'interval')) return [];
  if (values.interval >= period.ms / 4 && values.interval <= period.ms * 4) return [];
  return [
    {
      message: `${name} runs every ${writeDuration(values.interval)}, although its name says ${period.word}.`,
      detail: 'In a duration, m means minutes. Write a month as 30d.',
      place: writtenValueOf(backup, 'interval'),
      fixes: [setValue(backup, 'interval', writeDuration(period.ms))],
    },
  ];
}
