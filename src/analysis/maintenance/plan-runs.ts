/** Simulates a plan from each start that `verify` tries, without second failures. */
import type { Cluster } from '../../model/cluster';
import { eventOf, type Run } from '../../run/trace';
import { distinct, largestFirstBy, sumBy, unique } from '../../util/arrays';
import { mapProgress } from '../../util/slices';
import { lostApplications } from '../failures/outcome';
import { FailureSimulator, stateAtStart } from '../failures/simulator';
import type { Progress, Work } from '../progress';
import { guestsOf, relieves } from './guest-steps';
import { hostsInOrder } from './host-order';
import type { Search } from './improvements';
import { breakdownsIn, interruptionsIn, type PlannedOutage } from './interruptions';
import { isForMemory, type MeasureKind } from './measures';
import type { ClusterOfGuests } from './member-relief';
import { failingNames, hasOutage } from './obstacles';
import { applicationsOffDuring } from './outcome';
import type { Maintenance, MaintenanceRequest, MaintenanceRun, MaintenanceRuns, PlannedUpdate } from './plan';
import { PlanRun, second_ms, settledRun } from './plan-run';
import { searchMeasures } from './search';
import { shortageOf } from './shortage';
import type { HostUpdate, RefusedDrain } from './step';
import { tryRefusedDrain } from './take-down';
import { elementOfNode, findWorkElements, nodesIn, type WorkElement } from './work-element';

/** Live migration needs the domain. A controller that does not fit on its owner first has to start elsewhere. */
function runUntilDomain({ cluster, atRest }: FailureSimulator, { of, start_ms }: RequestFromStart): PlanRun {
  const { events } = atRest.run;
  const run = of && events.length > 0 ? settledRun(cluster, start_ms) : new PlanRun(cluster, start_ms);
  const isLate = events.some(({ code, time_ms }) => code === 'domain_lost' && time_ms === 0);
  const available = events.find(({ code, time_ms }) => code === 'domain_available' && time_ms > 0);
  if (isLate && available) run.runUntil(available.time_ms);
  return run;
}

/** Checks whether the drain of a host has left a clustered role behind, which makes a plan impossible. */
function hasFailedDrain({ virtualMachines }: Cluster, { stuck, stuckRoles }: HostUpdate): boolean {
  const isClustered = (name: string): boolean => Boolean(virtualMachines.get(name.toLowerCase())?.group);
  return stuckRoles.length > 0 || stuck.some(isClustered);
}

interface RunRequest extends MaintenanceRequest {
  /** Set if nobody reads the run of an impossible plan. It may then end at a failed drain. */
  readonly mayEndEarly?: boolean;
}

interface RequestFromStart extends RunRequest {
  readonly start_ms: number;
}

/** The elements of a plan in their order. An administrator follows one order, whichever start the cluster is in. */
function elementsInOrder(
  { cluster, atRest }: FailureSimulator,
  { of, order }: MaintenanceRequest,
): Pick<Maintenance, 'orderedBy'> & { readonly elements: readonly WorkElement[] } {
  if (of) {
    const named = unique(
      of.flatMap((text) => findWorkElements(cluster, text)),
      ({ text }) => text,
    );
    return { orderedBy: 'request', elements: named };
  }
  const { hosts, orderedBy } = hostsInOrder(cluster, order, stateAtStart(atRest.run));
  return { orderedBy, elements: hosts.map(elementOfNode) };
}

/** A plan whose action the cluster refuses cannot be carried out, whatever its run shows afterwards. */
function firstRefusedAction({ events }: Run, updates: readonly HostUpdate[]): readonly RefusedDrain[] {
  const refusal = events.find(
    ({ code, cause }) => code === 'refused' && eventOf(events, cause ?? 0)?.kind === 'action',
  );
  const step = refusal && updates.findLast(({ from_ms }) => from_ms <= refusal.time_ms);
  return step ? [{ host: step.host, text: refusal.text }] : [];
}

/** The patch night only drains. */
function measureKindsOf({ of, moveFirst }: MaintenanceRequest): ReadonlySet<MeasureKind> {
  if (of) return new Set(['prevention', 'manual_moves', 'memory_moves']);
  return new Set(moveFirst ? ['memory_moves'] : []);
}

function plannedUpdateOf({ best, tried: [first = best] }: Search): PlannedUpdate {
  const { update, work } = best;
  const isStillShort = update.lackingMemory.length > 0 || update.measures.stops.some(isForMemory);
  return { ...update, shortage: isStillShort ? shortageOf(work.before().snapshot, first.update) : undefined };
}

/** Returns the clusters whose steps were tried, and cost more than they save. */
function leftOutGuestsOf(cluster: Cluster, { best, tried }: Search): readonly ClusterOfGuests[] {
  const proposed = tried.flatMap(({ update }) => update.guestSteps.before);
  return guestsOf(cluster).filter(
    (guest) => !best.choice.guests?.clusters.includes(guest) && proposed.some((step) => relieves(cluster, step, guest)),
  );
}

type Performed = Pick<MaintenanceRun, 'run' | 'updates' | 'refusedDrains' | 'leftOutGuests' | 'orderedBy'>;

/** Takes one element after another out of service in one run. That is the first half of the progress. */
function* performSteps(
  simulator: FailureSimulator,
  request: RequestFromStart,
): Generator<Progress, Performed, undefined> {
  const { cluster } = simulator;
  const { elements, orderedBy } = elementsInOrder(simulator, request);
  const kinds = measureKindsOf(request);
  const updates: PlannedUpdate[] = [];
  const refusedDrains: RefusedDrain[] = [];
  const leftOut: ClusterOfGuests[] = [];
  let running = runUntilDomain(simulator, request);
  for (const [index, element] of elements.entries()) {
    yield { done: updates.length, total: 2 * elements.length };
    const [host] = nodesIn(cluster, element);
    const refused = host && !kinds.has('manual_moves') ? tryRefusedDrain(running, host) : undefined;
    if (refused) {
      refusedDrains.push(refused);
      continue;
    }
    const laterNodes = elements.slice(index + 1).flatMap((later) => nodesIn(cluster, later));
    const search = searchMeasures(running, { simulator, element, kinds, work_ms: request.update_ms, laterNodes });
    running = search.best.run;
    updates.push(plannedUpdateOf(search));
    leftOut.push(...leftOutGuestsOf(cluster, search));
    if (request.mayEndEarly && hasFailedDrain(cluster, search.best.update)) break;
  }
  const run = running.finish();
  if (request.of) refusedDrains.push(...firstRefusedAction(run, updates));
  return { run, updates, refusedDrains, leftOutGuests: distinct(leftOut), orderedBy };
}

function* simulateFromStart(simulator: FailureSimulator, request: RequestFromStart): Work<MaintenanceRun> {
  const { cluster } = simulator;
  const performed = yield* performSteps(simulator, request);
  const { run, updates } = performed;
  const outcome = simulator.evaluate(run, []);
  const breakdowns = breakdownsIn(cluster, run, updates);
  const unrequested = updates.filter(({ measures }) => measures.element.kind !== 'cluster');
  const applications = [
    ...unrequested.flatMap((update) => applicationsOffDuring(cluster, run, update)),
    ...lostApplications(outcome),
  ];
  const found = {
    ...performed,
    isPatchNight: request.of === undefined,
    start_ms: request.start_ms,
    isAfterSettling: request.start_ms === simulator.starts[1],
    interrupted: interruptionsIn(cluster, run, updates, breakdowns),
    breakdowns,
    applicationsOff: distinct(applications.map(({ name }) => name)),
    dataAtRisk: outcome.dataAtRisk,
  };
  return { ...found, isPossible: !hasOutage(found, simulator.atRest) };
}

export function countServices(outages: readonly PlannedOutage[]): number {
  return new Set(outages.map(({ service }) => service)).size;
}

/** What a run does to services, the gravest first. */
function harmOf(simulated: MaintenanceRun): readonly number[] {
  const { isPossible, interrupted, refusedDrains, breakdowns, updates } = simulated;
  return [
    Number(!isPossible),
    countServices(interrupted.filter(({ staysDown }) => staysDown)),
    refusedDrains.length,
    breakdowns.length,
    failingNames(simulated).length,
    countServices(interrupted),
    Math.round(sumBy(interrupted, ({ ms }) => ms) / second_ms),
    sumBy(updates, ({ memoryMoves }) => memoryMoves.length),
  ];
}

/** Simulates a plan from each start. Of equal runs, the one from the placement as written comes first. */
export function* simulateMaintenance(
  cluster: Cluster,
  request: RunRequest,
  simulator = new FailureSimulator(cluster),
): Work<MaintenanceRuns> {
  const { starts } = simulator;
  const fromStart = (start_ms: number, index: number): Work<MaintenanceRun> =>
    mapProgress(simulateFromStart(simulator, { ...request, start_ms }), ({ done, total }) => ({
      done: (index * total) / 2 + done,
      total: starts.length * total,
    }));
  const [written_ms, settled_ms] = starts;
  const asWritten = yield* fromStart(written_ms, 0);
  if (settled_ms === undefined || (request.mayEndEarly && !asWritten.isPossible)) return [asWritten];
  const settled = yield* fromStart(settled_ms, 1);
  return largestFirstBy(harmOf)(settled, asWritten) < 0 ? [settled, asWritten] : [asWritten, settled];
}
