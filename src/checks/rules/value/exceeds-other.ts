/** The rule `value/exceeds-other`, explained in docs/rules/value/exceeds-other.md. */

import type { Fix } from '../../../language/declaration';
import { setAttribute } from '../../edits/text';
import { unitFactor, changeUnit, setValue, writtenNumber } from '../../edits/value-fixes';
import { ValueSelection, type ConstrainedValue } from '../../queries/constraints';
import { blockStating } from '../../queries/elements';
import { exceedsLimit, fitsElement, isPlausible, swappedAttributes } from '../../queries/quantities';
import { writtenValueOf, type Written } from '../../queries/syntax';
import type { DeclarationRule, Found } from '../../rule';

const limited = new ValueSelection(({ atMost }) => atMost !== undefined);

/** Finds values above the attribute that limits them in the schema. */
export const valueExceedsOther: DeclarationRule = {
  code: 'value/exceeds-other',
  severity: 'error',
  about: limited.about,
  oncePerPlace: true,
  runsOnPartialDesign: true,
  check: (bound) => limited.find(bound, excess),
};

/** A number as it is written. */
interface Stated {
  readonly attribute: string;
  readonly source: Written;
  readonly text: string;
  readonly value: number;
}

function stated(context: ConstrainedValue, attribute: string): Stated | undefined {
  const source = blockStating(context, context.element, attribute);
  const written = source && writtenNumber(source, attribute);
  return written && { attribute, source, text: written.text, value: Number(context.element.values[attribute]) };
}

function excess(quantity: ConstrainedValue): readonly Found[] {
  const { element, attribute, schema } = quantity;
  if (attribute === undefined || !schema.atMost || !exceedsLimit(element.values, attribute, schema)) return [];
  const swapped = swappedAttributes(element);
  // A swapped minimum and maximum both conflict with the value between them, but are one mistake.
  const [own, limit] = (swapped ?? [attribute, schema.atMost.attribute])
    .flatMap((name) => stated(quantity, name) ?? [])
    .sort((first, second) => second.value - first.value);
  if (!own || !limit) return [];
  if (!swapped && !(isPlausible(element, own.attribute) && isPlausible(element, limit.attribute))) return [];
  const fits = (changed: Stated, value: number): boolean => fitsElement(element, { [changed.attribute]: value });
  const equalize = (changed: Stated, other: Stated): readonly Fix[] =>
    fits(changed, other.value) ? [setValue(changed.source, changed.attribute, other.text)] : [];
  const isFarOff = own.value > limit.value * unitFactor;
  const swaps = swapped && own.source === limit.source ? [swap(own, limit)] : [];
  // Most sizes are in GB, so one in another unit is the suspect.
  const suspect = /MB$/i.test(limit.text) ? limit : own;
  const units =
    isFarOff && schema.type === 'size'
      ? changeUnit(suspect.source, suspect.attribute, (value) => fits(suspect, value))
      : [];
  // A value in `defaults` is reported there once, and not for each block that it conflicts with.
  const [blamed, other] = own.source === element && limit.source !== element ? [limit, own] : [own, limit];
  const { isRefused = false } = schema.atMost;
  const where = isRefused || own.source !== limit.source ? ` in ${element.name}` : '';
  return [
    {
      severity: isRefused ? 'error' : 'warning',
      message: `${own.attribute} (${own.text}) is above ${limit.attribute} (${limit.text})${where}.`,
      detail: schema.atMost.reason,
      place: writtenValueOf(blamed.source, blamed.attribute),
      related: [{ place: writtenValueOf(other.source, other.attribute), message: `${other.attribute} is set here.` }],
      fixes: [...units, ...swaps, ...(isFarOff ? [] : [...equalize(limit, own), ...equalize(own, limit)])],
    },
  ];
}

function swap(first: Stated, second: Stated): Fix {
  return {
    title: `Swap ${first.attribute} and ${second.attribute}`,
    preferred: false,
    edits: [
      setAttribute(first.source, first.attribute, second.text),
      setAttribute(second.source, second.attribute, first.text),
    ],
  };
}
