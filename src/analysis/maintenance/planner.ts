/** Makes a plan: simulates it from each start, takes the worst, and tries second failures during it. */
import type { Cluster } from '../../model/cluster';
import { allGroups } from '../../model/guest-clusters';
import { applicationsOffByDesign, memberOutagesIn } from '../../run/applications';
import { joinedLengths, joinOutages } from '../../run/joined-outages';
import { totalDuration } from '../../run/outages';
import { endState, type ClusterState } from '../../run/state';
import type { Run } from '../../run/trace';
import { distinct, largestFirstBy, present } from '../../util/arrays';
import type { Service } from '../failures/services';
import { FailureSimulator } from '../failures/simulator';
import { leftOpen, untestedAmong } from '../failures/untested';
import type { Progress, Work } from '../progress';
import { driveRiskOf } from './drive-failure';
import type { OutagePeriod } from './interruptions';
import { missedRtosIn } from './missed-targets';
import { isGoodPlan } from './obstacles';
import { compareStarts } from './other-start';
import { lacksDomainDuring } from './outcome';
import type { Maintenance, MaintenanceRequest, MaintenanceRun, MaintenanceRuns, MaintenanceStep } from './plan';
import { countServices, simulateMaintenance } from './plan-runs';
import { withSecondFailures } from './risks';
import { savePeriodsIn, saveTimeBetween } from './save-time';
import type { StepRisks } from './second-failure';
import type { HostUpdate } from './step';
import { effectWithoutPlan } from './without-plan';

function displacedIn(cluster: Cluster, start: ClusterState, run: Run): Maintenance['displaced'] {
  const end = endState(run);
  return allGroups(cluster).flatMap(({ name: group }) => {
    const host = end.get('group', group, 'owner');
    return typeof host === 'string' && host !== start.get('group', group, 'owner') ? [{ group, host }] : [];
  });
}

/** Plans the work. For each start, the progress counts each element twice: for its step, and for second failures during it. */
export function* planMaintenance(
  cluster: Cluster,
  request: MaintenanceRequest,
  simulator = new FailureSimulator(cluster),
): Generator<Progress, Maintenance, undefined> {
  return yield* draftPlan(simulator, yield* simulateMaintenance(cluster, request, simulator)).complete();
}

/** What needs caution in a possible plan, the gravest first. */
function cautionsOf(cluster: Cluster, plan: Maintenance): readonly number[] {
  return [Number(!isGoodPlan(cluster, plan)), plan.missedRtos.length, countServices(plan.interrupted)];
}

/** A plan whose steps and times are final. Its second failures take most of the time. */
export interface PlanDraft {
  readonly plan: Maintenance;
  /** Tries the second failures. */
  complete(): Work<Maintenance>;
}

/** Returns the worst plan of some runs. */
export function draftPlan(simulator: FailureSimulator, runs: MaintenanceRuns): PlanDraft {
  const [first, second] = runs;
  const ofFirst = planOfRun(simulator, first);
  const ofSecond = second && first.isPossible ? planOfRun(simulator, second) : undefined;
  const byCautions = largestFirstBy((plan: Maintenance) => cautionsOf(simulator.cluster, plan));
  const isSecondWorse = second && ofSecond && byCautions(ofSecond, ofFirst) < 0;
  const [shown, other] = isSecondWorse ? [second, first] : [first, second];
  const plan = {
    ...(isSecondWorse ? ofSecond : ofFirst),
    otherStart: other && compareStarts(simulator, shown, other),
  };
  const tried: MaintenanceRuns = other && first.isPossible ? [shown, other] : [shown];
  return {
    plan: countedFromStart(plan),
    *complete() {
      return countedFromStart(yield* withSecondFailures(simulator, plan, tried));
    },
  };
}

/** Converts the times of a run to those of its plan. The outage of a role that starts late stays at the beginning. */
function countedFromStart(plan: Maintenance): Maintenance {
  const { start_ms } = plan;
  const shifted = <Period extends OutagePeriod>(period: Period): Period =>
    period.from_ms < start_ms
      ? period
      : { ...period, from_ms: period.from_ms - start_ms, to_ms: period.to_ms - start_ms };
  const shiftedRisk = (risk: StepRisks['risk']): StepRisks['risk'] =>
    risk && { ...risk, until_ms: risk.until_ms - start_ms };
  return {
    ...plan,
    steps: plan.steps.map((step) => ({
      ...shifted(step),
      drained_ms: step.drained_ms - start_ms,
      started_ms: step.started_ms - start_ms,
      booted_ms: step.booted_ms - start_ms,
      resumed_ms: step.resumed_ms - start_ms,
      returned_ms: step.returned_ms - start_ms,
      risk: shiftedRisk(step.risk),
      repairRisk: shiftedRisk(step.repairRisk),
    })),
    applications: plan.applications.map((application) => ({
      ...application,
      outages: application.outages.map(shifted),
    })),
    interrupted: plan.interrupted.map((outage) => ({ ...outage, periods: outage.periods.map(shifted) })),
    breakdowns: plan.breakdowns.map(shifted),
  };
}

/** What a plan stops is off anyway, so it does not matter whether the design describes it. */
function untestedIn(
  cluster: Cluster,
  updates: readonly HostUpdate[],
  stopped: readonly Service[],
): Maintenance['untested'] {
  return updates.flatMap(({ measures }) =>
    present(leftOpen(untestedAmong(cluster, present(measures.element.fault)), stopped).untested),
  );
}

function isWitnessOff({ events }: Run, { started_ms, measures }: HostUpdate): boolean {
  const last = events.findLast(
    ({ subject, to, time_ms }) => subject.kind === 'witness' && !subject.cluster && to && time_ms < started_ms,
  );
  return last?.to === 'failed' && !measures.removesWitness && !measures.stopsCluster;
}

/** The times are still those of the run. */
function planOfRun(simulator: FailureSimulator, { run, updates, ...found }: MaintenanceRun): Maintenance {
  const { cluster } = simulator;
  const saves = savePeriodsIn(cluster, run);
  const steps = updates.map((update): MaintenanceStep => ({
    ...update,
    risk: undefined,
    repairRisk: undefined,
    isWitnessOff: isWitnessOff(run, update),
    driveRisk: driveRiskOf(cluster, run, update),
    savingInDrain: saveTimeBetween(saves, update.from_ms, update.drained_ms),
    savingInReturn: saveTimeBetween(saves, update.booted_ms, update.returned_ms),
  }));
  const outagesOf = memberOutagesIn(cluster, run);
  const downAtRest = simulator.atRest.lost;
  // An RTO does not hold for the stop that was asked for.
  const isWholeCluster = updates.every(({ measures }) => measures.element.kind === 'cluster');
  const stopped = distinct(found.interrupted.filter(({ waitsForHost }) => waitsForHost).map(({ service }) => service));
  return {
    ...found,
    hasSecondFailures: false,
    otherStart: undefined,
    steps,
    applications: cluster.applications.all
      .filter(({ name }) => !applicationsOffByDesign(cluster).has(name))
      .map((application) => ({
        name: application.name,
        ms: totalDuration(outagesOf(application)),
        lengths_ms: joinedLengths(outagesOf(application)),
        outages: joinOutages(outagesOf(application)).map(({ from_ms, to_ms }) => ({ from_ms, to_ms })),
      })),
    stopped,
    withoutPlan: found.isPatchNight ? undefined : effectWithoutPlan(simulator, { ...found, run, updates }, stopped),
    untested: found.isPatchNight ? [] : untestedIn(cluster, updates, stopped),
    missedRtos: isWholeCluster ? [] : missedRtosIn(cluster, run, simulator.atRest.run),
    downAtRest,
    displaced: displacedIn(cluster, simulator.stateBefore(found), run).filter(
      ({ group }) => !downAtRest.some(({ service }) => service.group?.name === group),
    ),
    lacksDomain: updates.some((update) => lacksDomainDuring(cluster, run, update)),
    isBalanced: run.events.some(({ code, time_ms }) => code === 'load_balancing' && time_ms >= found.start_ms),
    isCutOff: run.bounded,
    actions: run.input.actions,
  };
}
