/** Makes a test of each random design of a family. It holds the design against all laws that the table lists for it. */
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { anyActions } from '../analysis/any-scenario';
import { hasFixedCases, propertyRuns } from '../support/property-runs';
import { families, type Family } from './families';
import { comparisonsOf, violationsAmong, type Comparison, type Law } from './law';
import { Sample } from './sample';
import { laws } from './table';

const wantedLaw = process.env['HACLUSTER_LAW'];

function isWanted({ name }: Law): boolean {
  return wantedLaw?.split(',').includes(name) ?? true;
}

if (!laws.some(([law]) => isWanted(law))) throw new Error(`HACLUSTER_LAW names no law of the table: ${wantedLaw}`);

/** One number stands for all choices, so that a counterexample stays short. */
const anySeed = fc.noShrink(fc.noBias(fc.nat()));

function choicesOf(seed: number): readonly number[] {
  return fc.sample(fc.noBias(fc.nat(9999)), { seed, numRuns: 80 });
}

interface Row {
  readonly law: Law;
  /** The law gets the first so many designs of the family. */
  readonly designs: number;
}

function rowsOf(family: Family): readonly Row[] {
  return laws
    .filter(([law]) => isWanted(law))
    .flatMap(([law, { [family]: designs }]) => (designs === undefined ? [] : { law, designs: propertyRuns(designs) }));
}

/** An exception is a violation too, so that it names its law and hides no other. */
async function tryLaw(law: Law, sample: Sample): Promise<readonly Comparison[]> {
  try {
    return await comparisonsOf(law, sample);
  } catch (error) {
    return [error instanceof Error ? error.stack : String(error)];
  }
}

/** What the designs of a family have shown so far. */
interface Seen {
  readonly compared: Set<Law>;
  readonly broken: Set<Law>;
}

/** Throws for a violation, with the smallest design that is found. */
async function checkDesign(family: Family, position: number, all: readonly Law[], seen: Seen): Promise<void> {
  let broken: readonly Law[] | undefined;
  const property = fc.asyncProperty(families[family], anySeed, anyActions, async (text, seed, actionsFor) => {
    const sample = new Sample(text, choicesOf(seed), actionsFor);
    const violations = new Map<Law, string>();
    // A smaller design has to break the same laws, and the others would only take time.
    for (const law of broken ?? all) {
      const comparisons = await tryLaw(law, sample);
      const found = violationsAmong(comparisons);
      if (comparisons.length > 0) seen.compared.add(law);
      if (found.length > 0) violations.set(law, [`${law.name}:`, ...found.slice(0, 5)].join('\n  '));
    }
    if (violations.size < (broken?.length ?? 1)) return;
    broken ??= [...violations.keys()];
    for (const law of broken) seen.broken.add(law);
    throw new Error([...violations.values()].join('\n'));
  });
  await fc.assert(property, { path: String(position), numRuns: 1 });
}

export function checkFamily(family: Family): void {
  const rows = rowsOf(family);
  const seen: Seen = { compared: new Set(), broken: new Set() };
  const positions = Array.from({ length: Math.max(0, ...rows.map(({ designs }) => designs)) }, (_, at) => at);

  it.each(positions)(`design %i of the family ${family} obeys its laws`, async (position) => {
    // One failure of a law is enough, because each takes time to shrink.
    const applying = rows.flatMap(({ law, designs }) => (position < designs && !seen.broken.has(law) ? law : []));
    await checkDesign(family, position, applying, seen);
  });

  // A law that skips designs would also pass if it skipped all.
  it.runIf(hasFixedCases)('each law has compared something', () => {
    expect(rows.filter(({ law }) => !seen.compared.has(law)).map(({ law }) => law.name)).toEqual([]);
  });
}
