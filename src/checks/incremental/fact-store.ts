/** Stores the facts of a design, and updates them for changed declarations. */

import type { BoundDeclaration } from '../../model/bind/declaration';
import { indexInList, isSameList } from '../../util/arrays';
import { noFacts } from '../facts/fact';
import { factNames, factsIn, factTables, type FactTableRow } from '../facts/facts';
import type { Facts, Checked } from '../facts/types';
import type { NamedFact } from '../rule-index';
import type { OnCellChanged } from './changes';
import type { ReadRecorder } from './dependencies';

/** The facts of one declaration: pairs of key and value. */
export type CollectedFacts = readonly (readonly [string, unknown])[];

/**
 * The facts of one kind. Facts with the same key are in the order of their declarations. The caller must remember the
 * facts of each declaration, to pass them to `replace`.
 */
interface FactStore {
  get(key: string): readonly unknown[];
  /** Appends the facts of a declaration for the first time, after all others in the store. Readers are not notified. */
  append(bound: BoundDeclaration, facts: CollectedFacts): void;
  /** Replaces the facts of a declaration. */
  replace(bound: BoundDeclaration, before: CollectedFacts, facts: CollectedFacts): void;
  /** Returns the keys whose facts have changed since the last call. */
  takeChangedKeys(): readonly string[];
}

/** Creates a store. `positionOf` returns the position of a declaration in the design. */
function createFactStore(positionOf: PositionOf): FactStore {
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
      return row ? factValuesOf(row) : allTrue(counts.get(key) ?? 0);
    },
    append: (bound, facts) => {
      for (const [key, value] of facts) {
        if (value === true) {
          counts.set(key, (counts.get(key) ?? 0) + 1);
          continue;
        }
        const row = rows.get(key);
        if (row) appendTo(row, bound, value);
        else rows.set(key, createFactRow(key, bound, value, false));
      }
    },
    replace: (bound, before, facts) => {
      if (isSame(before, facts)) return;
      for (const [key, value] of before) {
        if (value === true) count(key, -1);
        else remove(key, bound);
      }
      for (const [key, value] of facts) {
        if (value === true) count(key, 1);
        else insert(key, bound, value);
      }
    },
    takeChangedKeys: () => {
      const changedKeys: string[] = [];
      for (const [key, before] of countsBefore) if (before !== (counts.get(key) ?? 0)) changedKeys.push(key);
      for (const row of changed) {
        row.isListed = false;
        if (takeHasChanged(row)) changedKeys.push(row.key);
        if (row.facts.length === 0) rows.delete(row.key);
      }
      countsBefore.clear();
      changed = [];
      return changedKeys;
    },
  };
}

function isSame(old: CollectedFacts, facts: CollectedFacts): boolean {
  return (
    old.length === facts.length && old.every(([key, value], at) => facts[at]?.[0] === key && facts[at][1] === value)
  );
}

const rowsOfTrue: (readonly true[])[] = [[]];

/** Returns an array with this number of `true` values. Cached by length, because most callers only need the length. */
function allTrue(length: number): readonly true[] {
  return (rowsOfTrue[length] ??= Array.from({ length }, () => true as const));
}

/** The facts of one declaration: one list for each kind of fact that applies to it, in the same order. */
export type DeclarationFacts = readonly CollectedFacts[];

/** The facts of all declarations, kept between versions of a design. */
interface FactIndex {
  /** Looks up facts, and records each read. */
  readonly facts: Facts;
  /**
   * Adds the facts of a declaration while a new index is filled, in the order of the declarations. Readers are not
   * notified.
   */
  append(kinds: readonly NamedFact[], bound: BoundDeclaration, design: Checked): DeclarationFacts;
  /** Computes the facts of a declaration again and replaces its earlier ones (`before`). */
  update(
    kinds: readonly NamedFact[],
    bound: BoundDeclaration,
    before: DeclarationFacts,
    design: Checked,
  ): DeclarationFacts;
  /** Removes the facts of a declaration. Call it before the declaration leaves the design. */
  forget(kinds: readonly NamedFact[], bound: BoundDeclaration, before: DeclarationFacts): void;
  /**
   * Reports the facts of a step that have changed since the last call. Call it after all facts of the step are written:
   * until then, the facts of replaced declarations are missing.
   */
  reportChanges(step: number, onChanged: OnCellChanged): void;
}

/** For each step, the indexes of its facts in `factNames`. */
const factIndexesByStep: readonly (readonly number[])[] = factTables.map((table) =>
  Object.keys(table).map((name) => factNames.indexOf(name)),
);

/** Creates an empty index. */
export function createFactIndex(positions: DeclarationPositions, tracker: ReadRecorder): FactIndex {
  const stores = factNames.map(() => createFactStore((bound) => positions.of(bound)));
  const read = factNames.map((name, place) => recordingLookup(stores[place], tracker.tableRecorder(name)));
  const replace = (place: number, bound: BoundDeclaration, before: CollectedFacts, facts: CollectedFacts): void => {
    stores[place]?.replace(bound, before, facts);
  };
  return {
    facts: factsIn(read),
    append: (kinds, bound, design) =>
      kinds.map(({ place, fact }) => {
        const facts = computeFacts(fact, bound, design);
        stores[place]?.append(bound, facts);
        return facts;
      }),
    update: (kinds, bound, before, design) =>
      kinds.map(({ place, fact }, index) => {
        const facts = computeFacts(fact, bound, design);
        replace(place, bound, before[index] ?? noFacts, facts);
        return facts;
      }),
    forget: (kinds, bound, before) => {
      kinds.forEach(({ place }, index) => {
        replace(place, bound, before[index] ?? noFacts, noFacts);
      });
    },
    reportChanges: (step, onChanged) => {
      for (const place of factIndexesByStep[step] ?? []) {
        for (const key of stores[place]?.takeChangedKeys() ?? []) onChanged(factNames[place] ?? '', key);
      }
    },
  };
}

/** Computes the facts of a declaration. Most have none; these share one empty list to save memory. */
function computeFacts(fact: NamedFact['fact'], bound: BoundDeclaration, design: Checked): CollectedFacts {
  const facts = fact.collect(bound, design);
  return facts.length > 0 ? facts : noFacts;
}

/** Returns a lookup that records which keys are read. */
function recordingLookup(store: FactStore | undefined, recordRead: (key: string) => void): FactTableRow {
  return {
    get: (key) => {
      recordRead(key);
      return store?.get(key);
    },
  };
}

/** The facts under one key, in the order of their declarations. A store contains tens of thousands of rows, so they are plain data. */
interface FactRow {
  readonly key: string;
  readonly owners: BoundDeclaration[];
  facts: unknown[];
  /** Whether a reader has received the array `facts`. It must then be copied before a change. */
  isRead: boolean;
  /** Whether the row was created since the last call of `takeChangedKeys`. */
  isNew: boolean;
  /** Changes since the last call of `takeChangedKeys`; undefined if there are none. */
  changes: Changes | undefined;
  /** Whether the store has marked this row as changed. */
  isListed: boolean;
}

interface Changes {
  readonly removed: FactRange[];
  readonly added: FactRange[];
}

/** Consecutive facts that were added or removed. */
interface FactRange {
  readonly place: number;
  readonly values: unknown[];
}

/** Returns the position of a declaration in the design. It has to be known for all declarations with entries in a row. */
type PositionOf = (bound: BoundDeclaration) => number;

/** Creates a row with its first fact. `isNew`: whether readers are notified. */
function createFactRow(key: string, bound: BoundDeclaration, value: unknown, isNew: boolean): FactRow {
  return { key, owners: [bound], facts: [value], isRead: false, isNew, changes: undefined, isListed: false };
}

/** Returns the facts in order. */
function factValuesOf(row: FactRow): readonly unknown[] {
  row.isRead = true;
  return row.facts;
}

/** Returns the facts as an array that can be changed. */
function writableFacts(row: FactRow): unknown[] {
  if (row.isRead) row.facts = row.facts.slice();
  row.isRead = false;
  return row.facts;
}

/** Removes the facts of a declaration. Call it before the declaration leaves the design. */
function removeFrom(row: FactRow, bound: BoundDeclaration, positionOf: PositionOf): void {
  const { owners } = row;
  const place = firstIndexFrom(owners, positionOf(bound), positionOf);
  let count = 0;
  while (owners[place + count] === bound) count += 1;
  if (count === 0) return;
  owners.splice(place, count);
  const values = writableFacts(row).splice(place, count);
  changesOf(row)?.removed.push({ place, values });
}

/** Inserts a fact of a declaration at its position. */
function insertInto(row: FactRow, bound: BoundDeclaration, value: unknown, positionOf: PositionOf): void {
  const { owners } = row;
  const facts = writableFacts(row);
  const place = owners.at(-1) === bound ? owners.length : firstIndexFrom(owners, positionOf(bound) + 1, positionOf);
  if (place === owners.length) {
    owners.push(bound);
    facts.push(value);
  } else {
    owners.splice(place, 0, bound);
    facts.splice(place, 0, value);
  }
  const added = changesOf(row)?.added;
  const last = added?.at(-1);
  if (last && last.place + last.values.length === place) last.values.push(value);
  else added?.push({ place, values: [value] });
}

/** Appends the facts of a declaration that comes after all others in the row, without notifying readers. */
function appendTo(row: FactRow, bound: BoundDeclaration, value: unknown): void {
  row.owners.push(bound);
  writableFacts(row).push(value);
}

/** Returns the list of changes; undefined for a new row, which needs none. */
function changesOf(row: FactRow): Changes | undefined {
  return row.isNew ? undefined : (row.changes ??= { removed: [], added: [] });
}

/** Returns whether the facts have changed since the last call, and resets that state. */
function takeHasChanged(row: FactRow): boolean {
  const { changes, isNew } = row;
  row.changes = undefined;
  row.isNew = false;
  if (!changes) return isNew;
  const [before] = changes.removed;
  const [after] = changes.added;
  const isOne = changes.removed.length === 1 && changes.added.length === 1 && before && after;
  const isSame = isOne && before.place === after.place && isSameList(before.values, after.values);
  return changes.removed.length + changes.added.length > 0 && !isSame;
}

/** Returns the index of the first declaration at or after a position. */
function firstIndexFrom(owners: readonly BoundDeclaration[], position: number, positionOf: PositionOf): number {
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

/** Positions of declarations in a design. */
interface DeclarationPositions {
  of(bound: BoundDeclaration): number;
  /** Updates the positions after a change. `all`: the declarations of the design. */
  update(all: readonly BoundDeclaration[]): void;
}

/** Creates the positions of an empty design. */
export function createPositions(): DeclarationPositions {
  let row: readonly BoundDeclaration[] = [];
  return {
    of: (bound) => indexInList(row, bound) ?? 0,
    update: (all) => {
      row = all;
    },
  };
}
