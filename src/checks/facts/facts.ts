import type { FactTable } from './fact';
import { groupFacts, machineFacts } from './groups';
import { nameFacts } from './names';
import { affinityFacts, capacityFacts, loadFacts, nodeFacts } from './placement';
import { fileFacts, storageFacts, zoningFacts } from './storage';
import type { FactTypes, Facts } from './types';

/** Facts are computed in three steps. Each step can use the facts of earlier ones. */
export const factTables: readonly FactTable<FactTypes>[] = [
  fileFacts,
  { ...nameFacts, ...nodeFacts, ...storageFacts, ...groupFacts, ...machineFacts, ...capacityFacts, ...affinityFacts },
  { ...zoningFacts, ...loadFacts },
];

/** Names of all kinds of facts. Other tables refer to a kind by its index here. */
export const factNames: readonly string[] = factTables.flatMap((table) => Object.keys(table));

/** The facts of one kind, by key. */
export interface FactTableRow {
  get(key: string): readonly unknown[] | undefined;
}

const none: readonly never[] = [];

/** An object with a lookup function for each kind of fact. Implements `Facts`. */
class Answers {
  constructor(readonly rows: readonly FactTableRow[]) {}
}

for (const [place, name] of factNames.entries()) {
  Object.defineProperty(Answers.prototype, name, {
    value(this: Answers, key: string): readonly unknown[] {
      return this.rows[place]?.get(key) ?? none;
    },
  });
}

/**
 * Creates functions that look up facts in `rows`, which are in the order of `factNames`. All instances share these functions, so that the
 * JavaScript engine can keep the compiled code of the rules.
 */
export function factsIn(rows: readonly FactTableRow[]): Facts {
  // The object has the functions that `Facts` requires, but TypeScript cannot derive this from the names.
  return new Answers(rows) as unknown as Facts;
}
