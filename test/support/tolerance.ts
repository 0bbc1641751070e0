/** The rows of the table of failure tolerance, as the server has them after its job. */
import { FailureSimulator } from '../../src/analysis/failures/simulator';
import {
  failureEffects,
  planEffects,
  receiveOutcome,
  type EffectsRequest,
  type TableOutcome,
} from '../../src/analysis/tolerance/effects';
import type { Cluster } from '../../src/model/cluster';
import { faultKinds } from '../../src/model/kinds';
import { toleranceTable } from '../../src/presentation/tolerance/table';
import type { ToleranceTable } from '../../src/protocol/tolerance';

export function tableOutcomes(cluster: Cluster, request: EffectsRequest): readonly TableOutcome[] {
  const steps = [...failureEffects(new FailureSimulator(cluster), request)];
  return steps.flatMap(({ found }) => (found ? receiveOutcome(cluster, structuredClone(found)) : []));
}

const singleFaults = { failures: 1, kinds: faultKinds };

/** Returns the finished table of all single faults. */
export function singleFaultTable(cluster: Cluster, found = tableOutcomes(cluster, singleFaults)): ToleranceTable {
  const plan = planEffects(cluster, singleFaults);
  const results = {
    cluster,
    failures: 1,
    kinds: [],
    plan,
    found,
    done: plan.total,
    words: '',
    isAccepted: () => false,
  };
  return toleranceTable(1, { ...results, downtimes: 'too many combinations', state: 'done' }).table;
}
