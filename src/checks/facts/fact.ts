/**
 * Defines facts. A fact is something that one declaration states about other elements, such as "this group uses disk
 * X". Facts are collected in an index, so that a rule can look them up without reading the whole design.
 */

import type { BoundDeclaration } from '../../model/bind/declaration';
import type { SchemaWord } from '../../model/bind/written-words';
import type { Checked } from './types';

/** Returns the facts that one declaration states about others, by key. */
type FactSource<T> = (bound: BoundDeclaration, design: Checked) => readonly (readonly [string, T])[];

/** One kind of fact. */
export interface Fact<T> {
  /** Declarations without any of these blocks and attributes are skipped, as for rules. */
  readonly about?: readonly SchemaWord[];
  readonly collect: FactSource<T>;
}

/** The kinds of facts that are computed in one step, by name. */
export type FactTable<Facts> = { readonly [F in keyof Facts]?: Fact<Facts[F]> };

/** The key of facts that do not belong to a single name. */
export const anyKey = '';

/** Returns the values as facts under `anyKey`. */
export function underAnyKey<T>(values: readonly T[]): readonly (readonly [string, T])[] {
  return values.length === 0 ? noFacts : values.map((value) => [anyKey, value]);
}

/** The shared empty result of declarations without facts. */
export const noFacts: readonly never[] = [];
