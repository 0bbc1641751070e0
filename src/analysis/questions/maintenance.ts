/** The open questions of a maintenance plan that is possible. */
import type { Cluster } from '../../model/cluster';
import { type Maintenance, type MaintenanceRequest, simulateMaintenance } from '../maintenance/plan';
import { cautiousCluster } from './cautious-cluster';
import { openGuesses } from './guesses';
import type { GuessQuestion } from './question';
import { decisiveGuesses, type Work } from './trials';

/** Tries the guesses about memory, which decide whether a drain finds a node for every role. */
export function* maintenanceQuestions(
  cluster: Cluster,
  request: MaintenanceRequest,
  plan: Maintenance,
): Work<readonly GuessQuestion[]> {
  if (!plan.isPossible) return [];
  const all = openGuesses(cluster).filter(({ guess }) => guess.about === 'memory');
  return yield* decisiveGuesses(all, function* (open) {
    const { isPossible } = yield* simulateMaintenance(cautiousCluster(cluster, open), request);
    return isPossible ? undefined : { kind: 'maintenance' };
  });
}
