/** Compares sizes, durations and speeds with their plausible ranges and with each other. */

import { attributeSchema, blocks } from '../../language/schema/schema';
import type { AttributeSchema, Constraints } from '../../language/schema/types';
import type { AnyElement } from './constraints';

export function isInPlausibleRange(value: unknown, { plausible }: Constraints = {}): boolean {
  if (typeof value !== 'number' || value === 0 || !plausible) return true;
  return value >= (plausible.min ?? 0) && value <= (plausible.max ?? Infinity);
}

/** Checks whether a value is plausible for an attribute; by default, its own. */
export function isPlausible({ kind, values }: AnyElement, attribute: string, value = values[attribute]): boolean {
  return isInPlausibleRange(value, attributeSchema(blocks[kind], attribute));
}

/** Checks whether a value is above the attribute that limits it. */
export function exceedsLimit(values: AnyElement['values'], attribute: string, { atMost }: Constraints): boolean {
  const value = values[attribute];
  const limit = atMost && values[atMost.attribute];
  return (
    typeof value === 'number' && typeof limit === 'number' && limit > 0 && value > limit * (1 + (atMost?.margin ?? 0))
  );
}

/** Checks whether changed values would be plausible, and no value of the element above its limit. */
export function fitsElement(element: AnyElement, changes: AnyElement['values']): boolean {
  const values = { ...element.values, ...changes };
  return (
    Object.entries(changes).every(([attribute, value]) => isPlausible(element, attribute, value)) &&
    !attributesOf(element).some(([attribute, schema]) => exceedsLimit(values, attribute, schema))
  );
}

/** Returns two attributes whose values are in the wrong order, and would be right if they were swapped. */
export function swappedAttributes(element: AnyElement): readonly [string, string] | undefined {
  const { values } = element;
  const involved = attributesOf(element).flatMap(([attribute, schema]) => {
    if (!schema.atMost?.isOftenSwapped || !exceedsLimit(values, attribute, schema)) return [];
    const pair = [attribute, schema.atMost.attribute];
    // An implausible size more likely has the wrong unit.
    return schema.type === 'size' && !pair.every((name) => isPlausible(element, name)) ? [] : pair;
  });
  return involved
    .flatMap((first, index) => involved.slice(index + 1).map((second) => [first, second] as const))
    .find(([first, second]) => fitsElement(element, { [first]: values[second], [second]: values[first] }));
}

function attributesOf({ kind }: AnyElement): readonly (readonly [string, AttributeSchema])[] {
  return Object.entries<AttributeSchema>(blocks[kind].attributes);
}
