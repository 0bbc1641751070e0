/** The rows of the table of failure tolerance, as the server has them after its job. */
import { FailureSimulator } from '../../src/analysis/failures/simulator';
import {
  failureEffects,
  receiveOutcome,
  type EffectsRequest,
  type TableOutcome,
} from '../../src/analysis/tolerance/effects';
import type { Cluster } from '../../src/model/cluster';

export function tableOutcomes(cluster: Cluster, request: EffectsRequest): readonly TableOutcome[] {
  const steps = [...failureEffects(new FailureSimulator(cluster), request)];
  return steps.flatMap(({ found }) => (found ? receiveOutcome(cluster, structuredClone(found)) : []));
}
