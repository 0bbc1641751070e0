import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { cutSets } from '../../src/analysis/availability/cut-sets';
import { setsOf, somePart } from '../../src/analysis/combinations';
import { faultAction, faultsOf } from '../../src/analysis/failures/faults';
import type { Fault } from '../../src/analysis/failures/faults';
import type { FaultKind } from '../../src/analysis/failures/fault-kinds';
import { benchOf, runOf } from '../../src/analysis/outcome';
import type { Cluster } from '../../src/model/cluster';
import { finished } from '../../src/model/slices';
import { endState } from '../../src/run/state';
import { isInService } from '../../src/run/subjects';
import type { Subject } from '../../src/run/trace';
import { clusterOf } from '../support/design';
import { propertyRuns } from '../support/property-runs';
import { clusterText, clusters } from './random-cluster';

const kinds: readonly FaultKind[] = ['node', 'disk', 'storage', 'network', 'witness'];

function namesOf(faults: readonly Fault[]): string {
  return faults.map(({ kind, name }) => `${kind} ${name}`).join(', ');
}

/** Simulates every set of up to two faults, and returns those after which the subject is not in service, without those that contain another. */
function simulatedCutSets(cluster: Cluster, of: Subject): readonly string[] {
  const bench = benchOf(cluster);
  const faults = faultsOf(cluster, kinds);
  const found = new Set<string>();
  for (const set of [[], ...setsOf(faults, 1), ...setsOf(faults, 2)]) {
    if (somePart(set, (part) => found.has(namesOf(part)))) continue;
    const run = runOf(
      bench,
      set.map((fault) => faultAction(fault, 0)),
    );
    if (!isInService(cluster, endState(run), of)) found.add(namesOf(set));
  }
  return [...found];
}

describe('minimal cut sets', () => {
  it('are those that simulating every set finds', () => {
    fc.assert(
      fc.property(clusters, (design) => {
        const cluster = clusterOf(clusterText(design));
        const [machine] = cluster.virtualMachines.all;
        const of: Subject = { kind: 'virtual_machine', name: machine?.name ?? '' };
        const { sets } = finished(cutSets(cluster, { of, order: 2, kinds }));
        expect(sets.map(namesOf)).toEqual(simulatedCutSets(cluster, of));
      }),
      { numRuns: propertyRuns(10) },
    );
  });
});
