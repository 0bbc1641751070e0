import type { BoundDeclaration } from '../../model/bind/declaration';
import type { NamedFact } from '../asked';
import { factNames, factsIn } from '../facts/answers';
import type { FactTableRow } from '../facts/answers';
import { factTables } from '../facts/facts';
import { nothing } from '../facts/said';
import type { Facts } from '../facts/facts';
import type { Checked } from '../rule';
import type { Notes } from './cells';
import { createFactStore } from './fact-store';
import type { FactStore, CollectedFacts } from './fact-store';
import type { Positions } from './positions';
import type { Touch } from './touched';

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
