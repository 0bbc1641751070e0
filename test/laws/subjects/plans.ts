/** A plan is safe, and says what its run shows. That it is the cheapest is in analysis/maintenance/cheapest-properties.test.ts. */
import { faultAction, possibleFaults } from '../../../src/analysis/failures/faults';
import { findService, servicesOf, type Service } from '../../../src/analysis/failures/services';
import type { Maintenance, MaintenanceStep } from '../../../src/analysis/maintenance/plan';
import { simulateMaintenance } from '../../../src/analysis/maintenance/plan-runs';
import { planMaintenance } from '../../../src/analysis/maintenance/planner';
import { workElementsOf, workKinds } from '../../../src/analysis/maintenance/work-element';
import { maintenanceScenario } from '../../../src/interchange/export/maintenance';
import type { Cluster } from '../../../src/model/cluster';
import { maintenanceSettingsOf } from '../../../src/model/maintenance';
import { describeObstacles } from '../../../src/presentation/maintenance/sentences';
import { memberOutagesIn } from '../../../src/run/applications';
import { dataLossIn } from '../../../src/run/data-loss';
import { inputOfScenario, type TimedAction } from '../../../src/run/input';
import { eventOf, type Outage, type Run } from '../../../src/run/trace';
import { simulate } from '../../../src/simulation/simulate';
import { present, sumBy } from '../../../src/util/arrays';
import { memoize } from '../../../src/util/memoize';
import { runToEnd } from '../../../src/util/slices';
import { clusterOf } from '../../support/design';
import { viewsOfPlan } from '../../support/plan-steps';
import { holds, none, same, within, type Comparison } from '../law';
import type { Sample } from '../sample';

const startsPower = new Set(workKinds.filter((kind) => kind !== 'cluster').map((kind) => `start ${kind}`));

/** The plans for one element of each kind, or nodes would be most of the cases. */
const elementPlansOf = memoize((sample: Sample): readonly Maintenance[] =>
  workKinds.flatMap((kind, position) => {
    const alike = workElementsOf(sample.cluster).filter((element) => element.kind === kind);
    return present(sample.pick(alike, position)).map(({ text }) =>
      runToEnd(planMaintenance(sample.cluster, { of: [text], order: undefined, update_ms: 4 * 3_600_000 })),
    );
  }),
);

function plansOf(sample: Sample): readonly Maintenance[] {
  return [sample.maintenance(), ...elementPlansOf(sample)];
}

function runOf(cluster: Cluster, actions: readonly TimedAction[]): Run {
  return simulate(cluster, { scenario: '', actions, expectations: [], until_ms: undefined });
}

function runsAtRest(sample: Sample): boolean {
  const { isClusterRunning, down } = sample.simulator().atRest;
  return isClusterRunning && down.length === 0;
}

function nameOf({ isPatchNight, steps }: Maintenance): string {
  return isPatchNight ? 'the patch night' : steps.map(({ measures }) => measures.element.text).join();
}

function namesOf(outages: readonly Outage[]): readonly string[] {
  return outages.map(({ subject }) => subject.name);
}

/** Returns the outages that last from before the work on an element ends until its nodes could serve again. */
function outagesOfWork(run: Run, { start_ms }: Maintenance, step: MaintenanceStep): readonly Outage[] {
  const end_ms = start_ms + step.started_ms;
  const booted_ms = start_ms + step.booted_ms;
  return run.outages.filter(({ from_ms, to_ms }) => from_ms < end_ms && (to_ms ?? Infinity) >= booted_ms);
}

/** When a node is resumed, the cluster itself decides which roles fail back. */
function refusedOrders({ events }: Run, { actions }: Maintenance): readonly string[] {
  const orders = new Set(actions.filter(({ phrase }) => phrase.form !== 'resume node').map(({ text }) => text));
  return events
    .filter(({ code, cause }) => code === 'refused' && orders.has(eventOf(events, cause ?? 0)?.text ?? ''))
    .map(({ text }) => text);
}

export function* aPlanSaysWhatItsScenarioShows(sample: Sample): Iterable<Comparison> {
  const { cluster, text } = sample;
  for (const plan of plansOf(sample)) {
    const written = clusterOf(`${text}\n${maintenanceScenario(cluster, plan)}`);
    const [scenario] = present(written.scenarios.get('maintenance'));
    if (!scenario) throw new Error('The scenario was not read.');
    const run = simulate(written, inputOfScenario(scenario));
    const lengthOf = (outages: readonly Outage[]): number =>
      Math.round(sumBy(outages, ({ from_ms, to_ms }) => (to_ms ?? Infinity) - from_ms));
    // A virtual machine is interrupted until its workloads serve.
    const outagesOf = (service: Service): readonly Outage[] =>
      service.machine
        ? memberOutagesIn(cluster, run)(service.machine)
        : run.outages.filter(({ subject }) => findService(cluster, subject) === service);
    for (const service of servicesOf(cluster)) {
      const said = plan.interrupted.filter((outage) => outage.service === service);
      const said_ms = Math.round(sumBy(said, ({ ms, staysDown }) => (staysDown ? Infinity : ms)));
      yield same(`the outage of ${service.name} in ${nameOf(plan)}`, said_ms, lengthOf(outagesOf(service)));
    }
    for (const { name, ms } of plan.applications) {
      const own = run.outages.filter(({ subject }) => subject.kind === 'application' && subject.name === name);
      yield same(`the outage of ${name} in ${nameOf(plan)}`, Math.round(ms), lengthOf(own));
    }
    const isExplained = describeObstacles(plan).length + plan.dataAtRisk.length > 0;
    yield same(`whether ${nameOf(plan)} names an obstacle`, isExplained, !plan.isPossible);
  }
}

/** Only clients that have yet to find a new address, and a domain controller beside another, wait for the work. */
export function* aPlanThatPassesLosesNothing(sample: Sample): Iterable<Comparison> {
  const { cluster } = sample;
  for (const plan of plansOf(sample).filter(({ isPossible }) => isPossible)) {
    const run = runOf(cluster, plan.actions);
    const served = run.outages.filter(({ subject }) => findService(cluster, subject));
    yield none(`refused in ${nameOf(plan)}`, refusedOrders(run, plan));
    yield none(`lost data in ${nameOf(plan)}`, dataLossIn(run));
    yield none(`down after ${nameOf(plan)}`, namesOf(served.filter(({ to_ms }) => to_ms === null)));
    const count = (form: string): number => plan.actions.filter(({ phrase }) => phrase.form === form).length;
    yield same(`the votes that ${nameOf(plan)} gives`, count('give vote'), count('take vote'));
    for (const step of plan.steps.filter(({ measures }) => measures.element.kind !== 'cluster')) {
      const off = outagesOfWork(run, plan, step).filter((outage) => served.includes(outage));
      const waiting = namesOf(off.filter(({ waits }) => !waits.some(({ why }) => why === 'reconnect')));
      const controllers = cluster.settings?.values.domain_controllers?.map(({ name }) => name) ?? [];
      yield within(`off in ${nameOf(plan)}`, waiting, plan.lacksDomain ? [] : controllers);
    }
  }
}

/** A role that only clients cannot reach has not stopped, so nothing in it can be damaged. */
export function* safetyOfWork(cluster: Cluster, plan: Maintenance): Iterable<Comparison> {
  const run = runOf(cluster, plan.actions);
  yield none(`refused in ${nameOf(plan)}`, refusedOrders(run, plan));
  yield none(`lost data in ${nameOf(plan)}`, dataLossIn(run));
  for (const step of plan.steps) {
    const crashed = outagesOfWork(run, plan, step).filter(
      ({ subject, from_ms, reason }) =>
        (findService(cluster, subject)?.group ?? findService(cluster, subject)?.machine) &&
        from_ms >= plan.start_ms + step.drained_ms &&
        reason !== 'cut_off',
    );
    yield none(`not stopped before the work on ${step.host}`, namesOf(crashed));
  }
}

/** This also holds if the plan is red. It says nothing about a design that does not run. */
export function* theWorkOnAnElementDamagesNothing(sample: Sample): Iterable<Comparison> {
  if (!runsAtRest(sample)) return;
  for (const plan of elementPlansOf(sample)) yield* safetyOfWork(sample.cluster, plan);
}

function downAfter(cluster: Cluster, actions: readonly TimedAction[]): readonly string[] {
  const { outages } = runOf(cluster, actions);
  return namesOf(outages.filter(({ subject, to_ms }) => to_ms === null && findService(cluster, subject)));
}

function asPowerLoss(action: TimedAction): TimedAction {
  const { phrase } = action;
  const verb = phrase.verb === 'shutdown' ? 'fail' : 'repair';
  return { ...action, phrase: { ...phrase, verb, form: phrase.form.replace(phrase.verb, verb) } };
}

/**
 * Some designs run, but can never start again. So a plan is held against turning its element off and on without any measure,
 * and against cutting its power, which saves no guest.
 */
export function* whatReturnsWithoutAPlanReturnsWithIt(sample: Sample): Iterable<Comparison> {
  const { cluster } = sample;
  if (!runsAtRest(sample)) return;
  for (const plan of elementPlansOf(sample)) {
    const switched = plan.actions.filter(({ phrase }) => phrase.verb === 'shutdown' || startsPower.has(phrase.form));
    const down = downAfter(cluster, plan.actions);
    const downAnyway = [switched, switched.map(asPowerLoss)].flatMap((actions) =>
      down.length > 0 ? downAfter(cluster, actions) : [],
    );
    yield within(`down after ${nameOf(plan)}`, down, downAnyway);
  }
}

export function* aStepWithAReserveSurvivesASecondNode(sample: Sample): Iterable<Comparison> {
  const { cluster } = sample;
  for (const plan of plansOf(sample).filter(({ isPossible }) => isPossible)) {
    const { steps, actions, start_ms } = plan;
    const stopped = new Set([...plan.stopped, ...servicesOf(cluster).filter(({ unprotected }) => unprotected)]);
    for (const { measures, drained_ms, started_ms } of steps.filter(
      (step) => !step.risk && !step.measures.stopsCluster,
    )) {
      const others = possibleFaults(cluster, ['node']).filter(
        ({ key }) => !measures.nodes.some(({ node }) => node.key === key),
      );
      for (const fault of others) {
        for (const at_ms of [start_ms + drained_ms + 1000, start_ms + started_ms - 1000]) {
          const { outages } = runOf(cluster, [
            ...actions.filter(({ time_ms }) => time_ms < at_ms),
            faultAction(fault, at_ms),
          ]);
          const down = outages.flatMap(({ subject, to_ms }) =>
            to_ms === null ? (findService(cluster, subject) ?? []) : [],
          );
          const lost = down.filter((service) => !stopped.has(service)).map(({ name }) => name);
          yield none(`down if ${fault.name} fails during the work on ${measures.element.text}`, lost);
        }
      }
    }
  }
}

export function* aPatchNightThatMayEndEarlyHasTheSameResult(sample: Sample): Iterable<Comparison> {
  const request = { ...maintenanceSettingsOf(sample.cluster), mayEndEarly: true };
  const [{ isPossible }] = runToEnd(simulateMaintenance(sample.cluster, request));
  yield same('whether it is possible', isPossible, sample.maintenance().isPossible);
}

/** The words of the steps are its subject. */
export function* allViewsOfAPlanHaveTheSameSteps(sample: Sample): Iterable<Comparison> {
  for (const plan of plansOf(sample)) {
    const { page, ...others } = viewsOfPlan(sample.cluster, plan);
    for (const [view, lines] of Object.entries(others)) yield same(`the ${view} of ${nameOf(plan)}`, lines, page);
    yield holds(
      `no step of ${nameOf(plan)} lacks a name`,
      !page.some((line) => / {2}| [.,](?: |$)|undefined/.test(line)),
    );
  }
}
