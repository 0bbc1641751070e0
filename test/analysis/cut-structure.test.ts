import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { structureFunctionOf } from '../../src/analysis/cut-structure';
import type { StructureFunction } from '../../src/analysis/cut-structure';
import { isAvailable, stopperOf } from '../../src/analysis/cut-subject';
import { faultAction, faultsOf } from '../../src/analysis/failures/faults';
import type { Fault } from '../../src/analysis/failures/faults';
import { benchOf, runOf, stateAtRest } from '../../src/analysis/outcome';
import { ownersIn, standingOf } from '../../src/analysis/room';
import type { Cluster } from '../../src/model/cluster';
import { endState } from '../../src/run/state';
import type { Subject } from '../../src/run/trace';
import { clusterOf } from '../support/design';
import { propertyRuns } from '../support/property-runs';
import { clusterText, clusters } from './random-cluster';

const kinds = ['node', 'disk', 'storage', 'network', 'witness'] as const;

/** Sets of faults by their positions, for any number of faults. */
const picks = fc.array(fc.array(fc.nat(), { minLength: 1, maxLength: 5 }), { minLength: 10, maxLength: 10 });

interface Asked {
  readonly of: Subject;
  readonly structure: StructureFunction;
}

/** The groups that are available at the start of a run and have a structure function. */
function askedIn(cluster: Cluster): readonly Asked[] {
  const atRest = runOf(benchOf(cluster), []);
  const standing = standingOf(cluster, ownersIn(stateAtRest(atRest)));
  return cluster.groups.all.flatMap((group) => {
    const of: Subject = { kind: 'group', name: group.name };
    if (!isAvailable(cluster, endState(atRest), of)) return [];
    const structure = structureFunctionOf(standing, atRest, group, stopperOf(cluster, of));
    return structure ? [{ of, structure }] : [];
  });
}

describe('structure function', () => {
  it('agrees with the simulation wherever it decides, and for a whole class at once', () => {
    const decided = { true: 0, false: 0 };
    fc.assert(
      fc.property(clusters, picks, (design, picked) => {
        const cluster = clusterOf(clusterText(design));
        const faults = faultsOf(cluster, kinds);
        const setOf = (positions: readonly number[]): readonly Fault[] => [
          ...new Set(positions.flatMap((position) => faults[position % faults.length] ?? [])),
        ];
        for (const { of, structure } of askedIn(cluster)) {
          const answers = new Map<string, boolean | undefined>();
          for (const set of picked.map(setOf)) {
            const survives = structure.survives(set);
            const pattern = set.map(structure.classOf).toSorted().join('\n');
            expect([set, survives]).toEqual([set, answers.has(pattern) ? answers.get(pattern) : survives]);
            answers.set(pattern, survives);
            if (survives === undefined) continue;
            const actions = set.map((fault) => faultAction(fault, 0));
            const state = endState(runOf(benchOf(cluster), actions));
            expect([of.name, set, isAvailable(cluster, state, of)]).toEqual([of.name, set, survives]);
            decided[`${survives}`] += 1;
          }
        }
      }),
      { numRuns: propertyRuns(20) },
    );
    expect(Math.min(decided.true, decided.false)).toBeGreaterThan(0);
  });
});
