/** Stores the facts of a design, and updates them for changed declarations. */

import type { BoundDeclaration } from '../../model/bind/declaration';
import { indexInList } from '../../util/arrays';
import { nothing } from '../facts/fact';
import { factNames, factsIn, factTables, type FactTableRow } from '../facts/facts';
import type { Facts, Checked } from '../facts/types';
import type { NamedFact } from '../rule-index';
import type { Touch } from './changes';
import type { Notes } from './dependencies';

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

/** The facts of one declaration, for each kind that applies to it, in that order. */
export type Statement = readonly CollectedFacts[];

/** The facts of all declarations, kept between versions of a design. */
export interface FactBook {
  /** Returns facts and records who has read them. */
  readonly facts: Facts;
  /**
   * Adds the facts of a declaration when they are requested for the first time. No later declaration may have facts yet. Readers are not
   * notified, because this is for new books.
   */
  begin(asked: readonly NamedFact[], bound: BoundDeclaration, design: Checked): Statement;
  /** Computes the facts of a declaration again and replaces its earlier ones (`before`). */
  write(asked: readonly NamedFact[], bound: BoundDeclaration, before: Statement, design: Checked): Statement;
  /** Removes the facts of a declaration. Call it before the declaration leaves the design. */
  forget(asked: readonly NamedFact[], bound: BoundDeclaration, before: Statement): void;
  /**
   * Notifies the readers of facts of a step that have changed since the last call. Call it after all facts of the step are written: until then,
   * the facts of replaced declarations are missing.
   */
  tellTouched(step: number, touch: Touch): void;
}

/** For each step, the indexes of its facts in `factNames`. */
const placesByStep: readonly (readonly number[])[] = factTables.map((table) =>
  Object.keys(table).map((name) => factNames.indexOf(name)),
);

/** Creates an empty book. */
export function createFactBook(positions: Positions, cells: Notes): FactBook {
  const stores = factNames.map(() => createFactStore((bound) => positions.of(bound)));
  const read = factNames.map((name, place) => readIn(stores[place], cells.readerOf(name)));
  const replace = (place: number, bound: BoundDeclaration, before: CollectedFacts, said: CollectedFacts): void => {
    stores[place]?.replace(bound, before, said);
  };
  return {
    facts: factsIn(read),
    begin: (asked, bound, design) =>
      asked.map(({ place, fact }) => {
        const said = computeFacts(fact, bound, design);
        stores[place]?.append(bound, said);
        return said;
      }),
    write: (asked, bound, before, design) =>
      asked.map(({ place, fact }, index) => {
        const said = computeFacts(fact, bound, design);
        replace(place, bound, before[index] ?? nothing, said);
        return said;
      }),
    forget: (asked, bound, before) => {
      asked.forEach(({ place }, index) => {
        replace(place, bound, before[index] ?? nothing, nothing);
      });
    },
    tellTouched: (step, touch) => {
      for (const place of placesByStep[step] ?? []) {
        for (const key of stores[place]?.takeTouched() ?? []) touch(factNames[place] ?? '', key);
      }
    },
  };
}

/** Computes the facts of a declaration. Most have none; these share one empty list to save memory. */
function computeFacts(fact: NamedFact['fact'], bound: BoundDeclaration, design: Checked): CollectedFacts {
  const said = fact.collect(bound, design);
  return said.length > 0 ? said : nothing;
}

/** Returns a lookup that records which keys are read. */
function readIn(store: FactStore | undefined, note: (key: string) => void): FactTableRow {
  return {
    get: (key) => {
      note(key);
      return store?.get(key);
    },
  };
}

/** The facts under one key, in the order of their declarations. A store contains tens of thousands of rows, so they are plain data. */
export interface FactRow {
  readonly key: string;
  readonly owners: BoundDeclaration[];
  said: unknown[];
  /** Whether a reader has received the array `said`. It must then be copied before a change. */
  isRead: boolean;
  /** Whether the row was created since the last call of `takeTouched`. */
  isNew: boolean;
  /** Changes since the last call of `takeTouched`; undefined if there are none. */
  changes: Changes | undefined;
  /** Whether the store has marked this row as changed. */
  isListed: boolean;
}

interface Changes {
  readonly gone: Run[];
  readonly come: Run[];
}

/** Consecutive facts that were added or removed. */
interface Run {
  readonly place: number;
  readonly values: unknown[];
}

/** Returns the position of a declaration in the design. It has to be known for all declarations with entries in a row. */
export type PositionOf = (bound: BoundDeclaration) => number;

/** Creates a row with its first fact. `isNew`: whether readers are notified. */
export function createFactRow(key: string, bound: BoundDeclaration, value: unknown, isNew: boolean): FactRow {
  return { key, owners: [bound], said: [value], isRead: false, isNew, changes: undefined, isListed: false };
}

/** Returns the facts in order. */
export function valuesOf(row: FactRow): readonly unknown[] {
  row.isRead = true;
  return row.said;
}

/** Returns the facts as an array that can be changed. */
function ownSaid(row: FactRow): unknown[] {
  if (row.isRead) row.said = row.said.slice();
  row.isRead = false;
  return row.said;
}

/** Removes the facts of a declaration. Call it before the declaration leaves the design. */
export function removeFrom(row: FactRow, bound: BoundDeclaration, positionOf: PositionOf): void {
  const { owners } = row;
  const place = placeFrom(owners, positionOf(bound), positionOf);
  let count = 0;
  while (owners[place + count] === bound) count += 1;
  if (count === 0) return;
  owners.splice(place, count);
  const values = ownSaid(row).splice(place, count);
  changesOf(row)?.gone.push({ place, values });
}

/** Inserts a fact of a declaration at its position. */
export function insertInto(row: FactRow, bound: BoundDeclaration, value: unknown, positionOf: PositionOf): void {
  const { owners } = row;
  const said = ownSaid(row);
  const place = owners.at(-1) === bound ? owners.length : placeFrom(owners, positionOf(bound) + 1, positionOf);
  if (place === owners.length) {
    owners.push(bound);
    said.push(value);
  } else {
    owners.splice(place, 0, bound);
    said.splice(place, 0, value);
  }
  const come = changesOf(row)?.come;
  const last = come?.at(-1);
  if (last && last.place + last.values.length === place) last.values.push(value);
  else come?.push({ place, values: [value] });
}

/** Appends the facts of a declaration that comes after all others in the row, without notifying readers. */
export function appendTo(row: FactRow, bound: BoundDeclaration, value: unknown): void {
  row.owners.push(bound);
  ownSaid(row).push(value);
}

/** Returns the list of changes; undefined for a new row, which needs none. */
function changesOf(row: FactRow): Changes | undefined {
  return row.isNew ? undefined : (row.changes ??= { gone: [], come: [] });
}

/** Checks whether the facts have changed since the last call. */
export function takeTouched(row: FactRow): boolean {
  const { changes, isNew } = row;
  row.changes = undefined;
  row.isNew = false;
  if (!changes) return isNew;
  const [before] = changes.gone;
  const [after] = changes.come;
  const isOne = changes.gone.length === 1 && changes.come.length === 1 && before && after;
  const isSame = isOne && before.place === after.place && isEqual(before.values, after.values);
  return changes.gone.length + changes.come.length > 0 && !isSame;
}

/** Returns the index of the first declaration at or after a position. */
function placeFrom(owners: readonly BoundDeclaration[], position: number, positionOf: PositionOf): number {
  const last = owners.at(-1);
  if (!last || positionOf(last) < position) return owners.length;
  let low = 0;
  let high = owners.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    const owner = owners[middle];
    if (owner && positionOf(owner) < position) low = middle + 1;
    else high = middle;
  }
  return low;
}

function isEqual(one: readonly unknown[], other: readonly unknown[]): boolean {
  return one.length === other.length && one.every((value, index) => value === other[index]);
}

/** Positions of declarations in a design. */
export interface Positions {
  of(bound: BoundDeclaration): number;
  /** Updates the positions after a change. `all`: the declarations of the design. */
  update(all: readonly BoundDeclaration[]): void;
}

/** Starts with a design without declarations. */
export function createPositions(): Positions {
  let row: readonly BoundDeclaration[] = [];
  return {
    of: (bound) => indexInList(row, bound) ?? 0,
    update: (all) => {
      row = all;
    },
  };
}
