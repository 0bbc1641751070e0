import { expect, it } from 'vitest';
import { mixedDesign } from '../../../bench/generate';
import { sharedRunLimits } from '../../../src/analysis/failures/shared-runs';
import { FailureSimulator } from '../../../src/analysis/failures/simulator';
import type { Cluster } from '../../../src/model/cluster';
import type { Run } from '../../../src/run/trace';
import { clusterOf } from '../../support/design';
import { faultsNamed } from '../../support/plan';

function runAfter(cluster: Cluster, faults = ['node HV1'], time_ms = 0): Run {
  return new FailureSimulator(cluster).failAt(faultsNamed(cluster, faults), time_ms).run;
}

it.each([
  [8, ['node HV1'], 0, true],
  [8, ['node HV1', 'node HV2'], 0, false],
  [8, ['node HV1'], sharedRunLimits.designs - 1, true],
  [8, ['node HV1'], sharedRunLimits.designs, false],
  [sharedRunLimits.services, ['network Heartbeat'], 0, false],
])(
  'with %i virtual machines, the run of %j is still shared after %i other designs: %s',
  (machines, faults, others, isShared) => {
    const cluster = clusterOf(mixedDesign(4, machines));
    const first = runAfter(cluster, faults);
    for (let count = 0; count < others; count += 1) runAfter({ ...cluster });
    expect(runAfter(cluster, faults) === first).toBe(isShared);
  },
);

it('a design only keeps its first runs', () => {
  const cluster = clusterOf(mixedDesign(2, 1));
  const runAt = (time_ms: number): Run => runAfter(cluster, ['network Heartbeat'], time_ms);
  const runs = Array.from({ length: 300 }, (_, time_ms) => runAt(time_ms));
  expect([1, 299].map((time_ms) => runAt(time_ms) === runs[time_ms])).toEqual([true, false]);
});
