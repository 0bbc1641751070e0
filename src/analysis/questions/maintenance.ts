/** The open questions of a maintenance plan that is possible. */
import type { Cluster } from '../../model/cluster';
import { distinct } from '../../util/arrays';
import { mapProgress } from '../../util/slices';
import { FailureSimulator } from '../failures/simulator';
import { waitingFor } from '../maintenance/interruptions';
import { missedRtosIn } from '../maintenance/missed-targets';
import {
  type Maintenance,
  type MaintenanceRequest,
  type MaintenanceRun,
  simulateMaintenance,
} from '../maintenance/plan';
import { SecondFailures, isUnacceptable } from '../maintenance/second-failure';
import { cautiousCluster } from './cautious-cluster';
import { openQuestions } from './open-questions';
import type { Consequence, OpenQuestion } from './question';
import type { Trial, Work } from './trials';

/** Which second failures raise a question. */
type Risks = 'all' | 'unacceptable';

/** Tries second failures on a variant, in the steps in which the plan survives them. */
function* furtherRisk(
  plan: Maintenance,
  simulator: FailureSimulator,
  { run, updates, breakdowns }: MaintenanceRun,
  risks: Risks,
): Work<Consequence | undefined> {
  const secondFailures = new SecondFailures(simulator, run);
  for (const [done, update] of updates.entries()) {
    if (plan.steps.some(({ host, risk }) => host === update.host && risk)) continue;
    const work = secondFailures.risksOf(update, waitingFor(update, simulator.cluster, run, updates, breakdowns));
    const { risk } = yield* mapProgress(work, () => ({ done, total: updates.length }));
    if (risk && (risks === 'all' || isUnacceptable(simulator.cluster, risk)))
      return { kind: 'secondFailure', host: update.host, risk };
  }
  return undefined;
}

function* questionsAbout(
  risks: Risks,
  cluster: Cluster,
  request: MaintenanceRequest,
  plan: Maintenance,
): Work<readonly OpenQuestion[]> {
  if (!plan.isPossible) return [];
  const trial: Trial = function* (open) {
    const cautious = cautiousCluster(cluster, open);
    const simulator = new FailureSimulator(cautious);
    const variant = yield* simulateMaintenance(cautious, request, simulator);
    const { isPossible, run, interrupted } = variant;
    if (!isPossible) return { kind: 'maintenance' };
    const missed = missedRtosIn(cautious, run, simulator.atRest.run).find(
      ({ name }) => !plan.missedRtos.some((today) => today.name === name),
    );
    if (missed) return { kind: 'maintenance', missed };
    const today = new Set(plan.interrupted.map(({ service }) => service.position));
    const further = interrupted.map(({ service }) => service).filter(({ position }) => !today.has(position));
    // Other owners change who is moved, and so who is interrupted.
    const isComparable = !open.some(({ owners }) => owners);
    if (isComparable && further.length > 0) return { kind: 'interrupted', services: distinct(further) };
    return yield* furtherRisk(plan, simulator, variant, risks);
  };
  // One node is updated, and a second one fails.
  const covers = { kinds: ['node'], failures: 2 } as const;
  return yield* openQuestions(cluster, { trials: [trial], covers, judgesTimes: true, isOneRun: true });
}

/** Checks whether only a second failure depends on a question, and the plan would be good with that risk too. */
export function isAboutAcceptedRisk(cluster: Cluster, question: OpenQuestion): boolean {
  if (question.kind !== 'guess' || question.consequence.kind !== 'secondFailure') return false;
  return !isUnacceptable(cluster, question.consequence.risk);
}

export function* maintenanceQuestions(
  cluster: Cluster,
  request: MaintenanceRequest,
  plan: Maintenance,
): Work<readonly OpenQuestion[]> {
  const questions = yield* questionsAbout('all', cluster, request, plan);
  if (questions.length === 0 || !questions.every((question) => isAboutAcceptedRisk(cluster, question)))
    return questions;
  // The search stops at the first consequence of a guess, which can hide a graver one.
  const graver = yield* questionsAbout('unacceptable', cluster, request, plan);
  return graver.length > 0 ? graver : questions;
}
