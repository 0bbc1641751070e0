import type { BoundDeclaration } from '../../model/bind/declaration';
import { appendTo, createFactRow, insertInto, removeFrom, takeTouched, valuesOf } from './fact-row';
import type { FactRow, PositionOf } from './fact-row';

/** The facts of one declaration: pairs of key and value. */
export type CollectedFacts = readonly (readonly [string, unknown])[];

/**
 * The facts of one kind. Facts with the same key are in the order of their declarations. The caller must remember the
 * facts of each declaration, to pass them to `replace`.
 */
export interface FactStore {
  get(key: string): readonly unknown[];
  /** Appends the facts of a declaration for the first time, after all others in the store. Readers are not notified. */
  append(bound: BoundDeclaration, said: CollectedFacts): void;
  /** Replaces the facts of a declaration. */
  replace(bound: BoundDeclaration, before: CollectedFacts, said: CollectedFacts): void;
  /** Returns the keys whose facts have changed since the last call. */
  takeTouched(): readonly string[];
}

/** Creates a store. `positionOf` returns the position of a declaration in the design. */
export function createFactStore(positionOf: PositionOf): FactStore {
  const rows = new Map<string, FactRow>();
  /** Facts with the value `true` are only counted, because thousands of declarations can state the same fact. */
  const counts = new Map<string, number>();
  const countsBefore = new Map<string, number>();
  let changed: FactRow[] = [];

  const count = (key: string, by: number): void => {
    const known = counts.get(key) ?? 0;
    if (!countsBefore.has(key)) countsBefore.set(key, known);
    if (known + by === 0) counts.delete(key);
    else counts.set(key, known + by);
  };
  const list = (row: FactRow): void => {
    if (!row.isListed) changed.push(row);
    row.isListed = true;
  };
  const insert = (key: string, bound: BoundDeclaration, value: unknown): void => {
    let row = rows.get(key);
    if (row) insertInto(row, bound, value, positionOf);
    else rows.set(key, (row = createFactRow(key, bound, value, true)));
    list(row);
  };
  const remove = (key: string, bound: BoundDeclaration): void => {
    const row = rows.get(key);
    if (!row) return;
    removeFrom(row, bound, positionOf);
    list(row);
  };
  return {
    get: (key) => {
      const row = rows.get(key);
      return row ? valuesOf(row) : allTrue(counts.get(key) ?? 0);
    },
    append: (bound, said) => {
      for (const [key, value] of said) {
        if (value === true) {
          counts.set(key, (counts.get(key) ?? 0) + 1);
          continue;
        }
        const row = rows.get(key);
        if (row) appendTo(row, bound, value);
        else rows.set(key, createFactRow(key, bound, value, false));
      }
    },
    replace: (bound, before, said) => {
      if (isSame(before, said)) return;
      for (const [key, value] of before) {
        if (value === true) count(key, -1);
        else remove(key, bound);
      }
      for (const [key, value] of said) {
        if (value === true) count(key, 1);
        else insert(key, bound, value);
      }
    },
    takeTouched: () => {
      const touched: string[] = [];
      for (const [key, before] of countsBefore) if (before !== (counts.get(key) ?? 0)) touched.push(key);
      for (const row of changed) {
        row.isListed = false;
        if (takeTouched(row)) touched.push(row.key);
        if (row.said.length === 0) rows.delete(row.key);
      }
      countsBefore.clear();
      changed = [];
      return touched;
    },
  };
}

function isSame(old: CollectedFacts, said: CollectedFacts): boolean {
  return old.length === said.length && old.every(([key, value], at) => said[at]?.[0] === key && said[at][1] === value);
}

const rowsOfTrue: (readonly true[])[] = [[]];

/** Returns an array with this number of `true` values. Cached by length, because most callers only need the length. */
function allTrue(length: number): readonly true[] {
  return (rowsOfTrue[length] ??= Array.from({ length }, () => true as const));
}
