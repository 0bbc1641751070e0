/** The open questions of a maintenance plan that is possible. */
import type { Cluster } from '../../model/cluster';
import { FailureSimulator } from '../failures/simulator';
import { missedRtosIn } from '../maintenance/missed-targets';
import { type Maintenance, type MaintenanceRequest, simulateMaintenance } from '../maintenance/plan';
import { cautiousCluster } from './cautious-cluster';
import { openGuesses } from './guesses';
import type { OpenQuestion } from './question';
import { needsSubnetInTime, subnetQuestions } from './subnets';
import { decisiveGuesses, type Work } from './trials';

/** Tries the guesses about memory, which decide whether a drain finds a node for every role, and those about clients. */
export function* maintenanceQuestions(
  cluster: Cluster,
  request: MaintenanceRequest,
  plan: Maintenance,
): Work<readonly OpenQuestion[]> {
  if (!plan.isPossible) return [];
  const all = openGuesses(cluster).filter(
    ({ guess }) => guess.about === 'memory' || guess.attribute === 'reconnect_time',
  );
  const decisive = yield* decisiveGuesses(all, function* (open) {
    const cautious = cautiousCluster(cluster, open);
    const simulator = new FailureSimulator(cautious);
    const { isPossible, run } = yield* simulateMaintenance(cautious, request, simulator);
    if (!isPossible) return { kind: 'maintenance' };
    const missed = missedRtosIn(cautious, run, simulator.atRest.run).find(
      ({ name }) => !plan.missedRtos.some((today) => today.name === name),
    );
    return missed && { kind: 'maintenance', missed };
  });
  return [...subnetQuestions(cluster, (role) => needsSubnetInTime(cluster, role)), ...decisive];
}
