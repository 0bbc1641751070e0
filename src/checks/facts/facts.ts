/** The list of all kinds of facts, in the order in which they are computed. */

import { copyFacts } from './copies';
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
  { ...zoningFacts, ...loadFacts, ...copyFacts },
];

/** Names of all kinds of facts. Other tables refer to a kind by its index here. */
export const factNames: readonly string[] = factTables.flatMap((table) => Object.keys(table));

/** The facts of one kind, by key. */
export interface FactTableRow {
  get(key: string): readonly unknown[] | undefined;
}

const none: readonly never[] = [];

/** Creates the functions that look up facts in `rows`, which are in the order of `factNames`. */
export function factsIn(rows: readonly FactTableRow[]): Facts {
  const lookups = factNames.map((name, index) => [name, (key: string) => rows[index]?.get(key) ?? none]);
  return Object.fromEntries(lookups) as Facts;
}
