/** The definition of a fact: what one declaration states about others, collected in an index for the rules. */

import type { BoundDeclaration } from '../../model/bind/declaration';
import type { SchemaWord } from '../../model/bind/written-words';
import type { Checked } from './types';

/** Returns the facts that one declaration states about others, by key. */
export type FactSource<T> = (bound: BoundDeclaration, design: Checked) => readonly (readonly [string, T])[];

/** One kind of fact. */
export interface Fact<T> {
  /** Declarations without any of these blocks and attributes are skipped, as for rules. */
  readonly about?: readonly SchemaWord[];
  readonly collect: FactSource<T>;
}

/** One step of the computation, with a row for each kind of fact. */
export type FactTable<Facts> = { readonly [F in keyof Facts]?: Fact<Facts[F]> };

/** The key of facts that do not belong to a single name. */
export const anyKey = '';

/** Stores values under `anyKey`. */
export function all<T>(values: readonly T[]): readonly (readonly [string, T])[] {
  return values.length === 0 ? nothing : values.map((value) => [anyKey, value]);
}

/** The result for declarations without facts. */
export const nothing: readonly never[] = [];
