/** Converts the values of attributes to JSON. */

import { attributeSchema, blockSchema } from '../../language/schema/schema';
import type { AttributeSchema } from '../../language/schema/types';
import { writeDuration, writeSpeed } from '../../language/schema/units';
import { bytesPerMb } from '../../model/memory';
import type { Dependency, PathValue, Ref, WitnessValue } from '../../model/values';

/** A value in JSON. Undefined fields are left out. */
export type JsonData =
  string | number | boolean | null | readonly JsonData[] | { readonly [name: string]: JsonData | undefined };

export type JsonFields = Readonly<Record<string, JsonData | undefined>>;

/** A value as the model has it (`src/model/values.ts`). */
type Value =
  | string
  | number
  | boolean
  | Ref
  | PathValue
  | WitnessValue
  | Dependency
  | readonly (string | Ref)[]
  | ReadonlyMap<string, readonly string[]>;

/** Names joined by `and` and `or`, with parentheses around expressions inside others. */
export function dependencyText(expression: Dependency): string {
  if (expression.kind === 'resource') return expression.ref.name;
  const parts = expression.operands.map((operand) => {
    const text = dependencyText(operand);
    return operand.kind === 'resource' || operand.kind === expression.kind ? text : `(${text})`;
  });
  return parts.join(` ${expression.kind} `);
}

function nameOf(value: string | Ref): string {
  return typeof value === 'string' ? value : value.name;
}

function isList(value: Value): value is readonly (string | Ref)[] {
  return Array.isArray(value);
}

function dataOf({ type }: AttributeSchema, value: Value): JsonData {
  if (typeof value === 'number') {
    if (type === 'size') return value / bytesPerMb;
    if (type === 'speed') return writeSpeed(value);
    return type === 'duration' ? writeDuration(value) : value;
  }
  if (typeof value !== 'object') return value;
  if (value instanceof Map) return Object.fromEntries<JsonData>(value);
  if (isList(value)) return value.map(nameOf);
  if ('text' in value) return value.text;
  if ('operands' in value || 'ref' in value) return dependencyText(value);
  return 'name' in value ? value.name : null;
}

/** The attributes of an element by name, with defaults: sizes in MB, durations as in the language. Attributes without a value are left out. */
export function attributesToJson({ kind, values }: { readonly kind: string; readonly values: object }): JsonFields {
  const schema = blockSchema(kind);
  const entries = Object.entries(values) as [string, Value | undefined][];
  return Object.fromEntries(
    entries.flatMap(([name, value]) => {
      const attribute = schema && attributeSchema(schema, name);
      const isEmpty = value === undefined || (value instanceof Map && value.size === 0);
      return isEmpty || !attribute ? [] : [[name, dataOf(attribute, value)]];
    }),
  );
}
