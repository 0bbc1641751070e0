/** The recovery plan after some faults. */
import { type Fault, possibleFaults } from '../../src/analysis/failures/faults';
import { FailureSimulator } from '../../src/analysis/failures/simulator';
import { RecoveryPlan } from '../../src/analysis/recovery/plan/plan';
import { SimulatedRecovery } from '../../src/analysis/recovery/simulated';
import { timedRecovery } from '../../src/analysis/recovery/timed-runs';
import type { Cluster } from '../../src/model/cluster';
import { faultKinds } from '../../src/model/kinds';
import { runToEnd } from '../../src/util/slices';

/** `faults`: such as `site Main`. */
export function faultsNamed(cluster: Cluster, faults: readonly string[]): readonly Fault[] {
  return possibleFaults(cluster, faultKinds).filter(({ kind, name }) => faults.includes(`${kind} ${name}`));
}

export function planAfter(cluster: Cluster, faults: readonly string[]): RecoveryPlan {
  const simulator = new FailureSimulator(cluster);
  const outcome = simulator.failAt(faultsNamed(cluster, faults), 0);
  return new RecoveryPlan(new SimulatedRecovery(simulator, outcome, runToEnd(timedRecovery(simulator, outcome, 0))));
}
