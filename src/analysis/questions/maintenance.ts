/** The open questions of a maintenance plan that is possible. */
import type { Cluster } from '../../model/cluster';
import { machinesWithoutHost } from '../../model/unclustered';
import { subjectKey } from '../../run/trace';
import { distinct } from '../../util/arrays';
import { FailureSimulator } from '../failures/simulator';
import { missedRtosIn } from '../maintenance/missed-targets';
import { isGoodPlan } from '../maintenance/obstacles';
import type { Maintenance, MaintenanceRequest, MaintenanceRun } from '../maintenance/plan';
import { simulateMaintenance } from '../maintenance/plan-runs';
import { risksIn } from '../maintenance/risks';
import { isUnacceptable } from '../maintenance/second-failure';
import { cautiousCluster } from './cautious-cluster';
import { openQuestions } from './open-questions';
import type { Consequence, OpenQuestion } from './question';
import type { Trial } from './trials';
import type { Work } from '../progress';

/** Second failures take most of the time of a plan, so they are only tried again if one can change its mark. */
function dependsOnSecondFailures(cluster: Cluster, plan: Maintenance): boolean {
  const mayLoseData = cluster.disks.all.some(({ replica }) => replica?.isAutomatic);
  return isGoodPlan(cluster, plan) && (cluster.tolerates > 1 || mayLoseData);
}

function* findUnacceptableRisk(simulator: FailureSimulator, simulated: MaintenanceRun): Work<Consequence | undefined> {
  const { updates } = simulated;
  const risks = yield* risksIn(simulator, simulated, (done) => ({ done, total: updates.length }));
  for (const [index, { host }] of updates.entries()) {
    const risk = risks[index]?.risk;
    if (risk && isUnacceptable(simulator.cluster, risk)) return { kind: 'secondFailure', host, risk };
  }
  return undefined;
}

export function* maintenanceQuestions(
  cluster: Cluster,
  request: MaintenanceRequest,
  plan: Maintenance,
): Work<readonly OpenQuestion[]> {
  if (!plan.isPossible) return [];
  const triesSecondFailures = dependsOnSecondFailures(cluster, plan);
  const { downLonger = [], missedRtos = [] } = plan.otherStart ?? {};
  const knownMisses = new Set([...plan.missedRtos, ...missedRtos].map(({ name }) => name));
  // The plan already says that virtual machines without a host stop with their node.
  const announced = new Set(
    [
      ...plan.interrupted.map(({ service }) => service),
      ...downLonger.map(({ member }) => member),
      ...machinesWithoutHost(cluster),
    ].map(subjectKey),
  );
  const trial: Trial = function* (open) {
    const cautious = cautiousCluster(cluster, open);
    const simulator = new FailureSimulator(cautious);
    const runs = yield* simulateMaintenance(cautious, { ...request, mayEndEarly: true }, simulator);
    if (runs.some(({ isPossible }) => !isPossible)) return { kind: 'maintenance' };
    const missed = runs
      .flatMap(({ run }) => missedRtosIn(cautious, run, simulator.atRest.run))
      .find(({ name }) => !knownMisses.has(name));
    if (missed && !plan.interrupted.some(({ isRequested }) => isRequested)) return { kind: 'maintenance', missed };
    const further = runs
      .flatMap(({ interrupted }) => interrupted)
      .map(({ service }) => service)
      .filter((service) => !announced.has(subjectKey(service)));
    // Other owners change who is moved, and so who is interrupted.
    const isComparable = !open.some(({ owners }) => owners);
    if (isComparable && further.length > 0) return { kind: 'interrupted', services: distinct(further) };
    for (const simulated of triesSecondFailures ? runs : []) {
      const risk = yield* findUnacceptableRisk(simulator, simulated);
      if (risk) return risk;
    }
    return undefined;
  };
  const kinds = distinct([
    'node',
    ...plan.steps.flatMap(({ measures }) => measures.element.fault?.kind ?? []),
  ] as const);
  const covers = { kinds, failures: triesSecondFailures ? 2 : 1 };
  return yield* openQuestions(cluster, { trials: [trial], covers, judgesTimes: true, isOneRun: true });
}
