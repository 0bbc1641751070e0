import fc from 'fast-check';
import { beforeAll, expect, it } from 'vitest';
import type { Cluster } from '../../src/model/cluster';
import type { Outage, Run } from '../../src/run/trace';
import { isTemporary } from '../../src/run/waits';
import { simulate } from '../../src/simulation/simulate';
import { clusterOf } from '../support/design';
import { propertyRuns } from '../support/property-runs';
import { inputOf } from './support';

/** A run, with the text of its design and its actions. */
export interface RandomRun {
  readonly cluster: Cluster;
  readonly run: Run;
  readonly text: string;
  readonly lines: readonly string[];
}

/** Returns the outages without a reason from their first moment on, and those that never end although their reason would. */
export function unexplainedOutages({ outages, bounded }: Run): readonly Outage[] {
  return outages.filter(({ from_ms, to_ms, waits }) => {
    const last = waits.at(-1);
    return !last || waits[0]?.from_ms !== from_ms || (to_ms === null && !bounded && isTemporary(last.why));
  });
}

/** Even 10,000 runs end within this time, ms. */
const longest = 86_400_000;

/**
 * Declares a test for each property, by its name. All are checked on the same random runs, because simulating takes most of the time. After
 * the first failure only that property is checked, to find the smallest design and actions for which it fails.
 */
export function itHoldsInEveryRun(
  designs: fc.Arbitrary<string>,
  actions: fc.Arbitrary<readonly string[]>,
  usual: number,
  own: Readonly<Record<string, (random: RandomRun) => void>>,
): void {
  const properties: typeof own = {
    ...own,
    'every outage has a reason': ({ run }) => expect(unexplainedOutages(run)).toEqual([]),
  };
  let failed: string | undefined;
  let failure: Error | undefined;
  const checkAll = (text: string, lines: readonly string[]): void => {
    const cluster = clusterOf(text);
    const random = { cluster, run: simulate(cluster, inputOf(lines)), text, lines };
    for (const [name, check] of Object.entries(properties)) {
      if (failed !== undefined && failed !== name) continue;
      try {
        check(random);
      } catch (error) {
        failed = name;
        throw error;
      }
    }
  };
  beforeAll(() => {
    try {
      fc.assert(fc.property(designs, actions, checkAll), { numRuns: propertyRuns(usual) });
    } catch (error) {
      failure = error as Error;
    }
  }, longest);
  it.each(Object.keys(properties))('%s', (name) => {
    if (failure && (failed ?? name) === name) throw failure;
  });
}
