/** Adds to a plan what a second failure would do in each of its steps. */
import { mapProgress } from '../../util/slices';
import type { FailureSimulator } from '../failures/simulator';
import type { Progress, Work } from '../progress';
import { waitingFor } from './interruptions';
import type { Maintenance, MaintenanceRun, MaintenanceRuns, MaintenanceStep } from './plan';
import { isUnacceptable, SecondFailures, type SecondFailureRisk, type StepRisks } from './second-failure';

/** Returns the risks of each step of a run. `progressOf` gets the number of steps that are done. */
export function* risksIn(
  simulator: FailureSimulator,
  { run, updates, breakdowns }: MaintenanceRun,
  progressOf: (done: number) => Progress,
): Work<readonly StepRisks[]> {
  const secondFailures = new SecondFailures(simulator, run);
  const found: StepRisks[] = [];
  for (const update of updates) {
    const progress = progressOf(found.length);
    yield progress;
    const work = secondFailures.risksOf(update, waitingFor(update, simulator.cluster, run, updates, breakdowns));
    found.push(yield* mapProgress(work, () => progress));
  }
  return found;
}

/** The cluster can be in either start, so a step has the risk of the other one if that is graver. */
function withRisks(
  { cluster }: FailureSimulator,
  step: MaintenanceStep,
  own?: StepRisks,
  other?: StepRisks,
): MaintenanceStep {
  const gravityOf = (risk?: SecondFailureRisk): number =>
    Number(risk !== undefined) + Number(isUnacceptable(cluster, risk));
  const until_ms = other?.repairRisk ? step.to_ms : step.resumed_ms;
  const graver = (phase: keyof StepRisks): SecondFailureRisk | undefined => {
    const ofOther = other?.[phase];
    return ofOther && gravityOf(ofOther) > gravityOf(own?.[phase]) ? { ...ofOther, until_ms } : own?.[phase];
  };
  return { ...step, risk: graver('risk'), repairRisk: graver('repairRisk') };
}

/** `runs`: that of the plan, and perhaps that from the other start. The progress continues that of their simulation. */
export function* withSecondFailures(
  simulator: FailureSimulator,
  plan: Maintenance,
  runs: MaintenanceRuns,
): Work<Maintenance> {
  const [shown, other] = runs;
  const count = plan.steps.length;
  const total = 2 * runs.length * count;
  const own = yield* risksIn(simulator, shown, (done) => ({ done: total / 2 + done, total }));
  const ofOther = other ? yield* risksIn(simulator, other, (done) => ({ done: total / 2 + count + done, total })) : [];
  const onlyInOther = plan.steps.filter((_, index) => ofOther[index]?.risk && !own[index]?.risk);
  return {
    ...plan,
    hasSecondFailures: true,
    steps: plan.steps.map((step, index) => withRisks(simulator, step, own[index], ofOther[index])),
    otherStart: plan.otherStart && { ...plan.otherStart, hostsWithoutReserve: onlyInOther.map(({ host }) => host) },
  };
}
