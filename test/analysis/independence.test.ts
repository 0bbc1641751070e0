import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { setsOf } from '../../src/analysis/combinations';
import { faultAction, faultsOf } from '../../src/analysis/failures/faults';
import type { Fault } from '../../src/analysis/failures/faults';
import { independenceIn } from '../../src/analysis/independence';
import { benchOf, runOf } from '../../src/analysis/outcome';
import { ownersIn, standingOf } from '../../src/analysis/room';
import type { Cluster } from '../../src/model/cluster';
import { endState } from '../../src/run/state';
import { isInService } from '../../src/run/subjects';
import { clusterOf } from '../support/design';
import { propertyRuns } from '../support/property-runs';
import { clusterText, clusters } from './random-cluster';

/** The virtual machines that are not in service after a set of faults. */
function downAfter(cluster: Cluster, faults: readonly Fault[]): readonly string[] {
  const actions = faults.map((fault) => faultAction(fault, 0));
  const state = endState(runOf(benchOf(cluster), actions));
  const names = cluster.virtualMachines.all.map(({ name }) => name);
  return names.filter((name) => !isInService(cluster, state, { kind: 'virtual_machine', name }));
}

/** Notes the effect of every fault, and returns the sets of two and three that need no run. */
function sureSets(cluster: Cluster): readonly (readonly Fault[])[] {
  const bench = benchOf(cluster);
  const atRest = runOf(bench, []);
  const independence = independenceIn(standingOf(cluster, ownersIn(atRest.initial)), atRest);
  const faults = faultsOf(cluster, ['node', 'disk', 'storage', 'network', 'witness']);
  for (const fault of faults) independence.note([fault], independence.effectOf(runOf(bench, [faultAction(fault, 0)])));
  return [...setsOf(faults, 2), ...setsOf(faultsOf(cluster, ['node']), 3)].filter(independence.isSure);
}

describe('sets of faults that need no run', () => {
  it('take down what their faults take down alone', () => {
    let sure = 0;
    fc.assert(
      fc.property(clusters, (design) => {
        const cluster = clusterOf(clusterText(design));
        for (const set of sureSets(cluster)) {
          sure += 1;
          const alone = new Set(set.flatMap((fault) => downAfter(cluster, [fault])));
          const more = downAfter(cluster, set).filter((name) => !alone.has(name));
          expect([set.map(({ name }) => name), more]).toEqual([set.map(({ name }) => name), []]);
        }
      }),
      { numRuns: propertyRuns(10) },
    );
    expect(sure).toBeGreaterThan(0);
  });
});
