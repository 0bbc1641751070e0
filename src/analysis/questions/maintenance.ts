/** The open questions of a maintenance plan that is possible. */
import type { Cluster } from '../../model/cluster';
import { distinct } from '../../util/arrays';
import { FailureSimulator } from '../failures/simulator';
import { missedRtosIn } from '../maintenance/missed-targets';
import { type Maintenance, type MaintenanceRequest, simulateMaintenance } from '../maintenance/plan';
import { cautiousCluster } from './cautious-cluster';
import { openQuestions } from './open-questions';
import type { OpenQuestion } from './question';
import type { Trial, Work } from './trials';

export function* maintenanceQuestions(
  cluster: Cluster,
  request: MaintenanceRequest,
  plan: Maintenance,
): Work<readonly OpenQuestion[]> {
  if (!plan.isPossible) return [];
  const trial: Trial = function* (open) {
    const cautious = cautiousCluster(cluster, open);
    const simulator = new FailureSimulator(cautious);
    const { isPossible, run, interrupted } = yield* simulateMaintenance(cautious, request, simulator);
    if (!isPossible) return { kind: 'maintenance' };
    const missed = missedRtosIn(cautious, run, simulator.atRest.run).find(
      ({ name }) => !plan.missedRtos.some((today) => today.name === name),
    );
    if (missed) return { kind: 'maintenance', missed };
    const today = new Set(plan.interrupted.map(({ service }) => service.position));
    const further = interrupted.map(({ service }) => service).filter(({ position }) => !today.has(position));
    // Other owners change who is moved, and so who is interrupted.
    const isComparable = !open.some(({ owners }) => owners);
    return isComparable && further.length > 0 ? { kind: 'interrupted', services: distinct(further) } : undefined;
  };
  return yield* openQuestions(cluster, { trials: [trial], judgesTimes: true, isOneRun: true });
}
