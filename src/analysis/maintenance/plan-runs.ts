/** Simulates a plan from each start that `verify` tries, without second failures. */
import type { Cluster } from '../../model/cluster';
import { membersOf } from '../../model/guest-clusters';
import { dataLossIn } from '../../run/data-loss';
import { eventOf, type Run } from '../../run/trace';
import { distinct, largestFirstBy, sumBy, unique } from '../../util/arrays';
import { mapProgress } from '../../util/slices';
import { FailureSimulator, stateAtStart } from '../failures/simulator';
import type { Progress, Work } from '../progress';
import { bringBackSafely } from './bring-back';
import { takeDownWithMeasures } from './choose-measures';
import {
  guestsOf,
  interruptsMachine,
  performGuestSteps,
  prepareGuests,
  relieves,
  withWitnessSteps,
  type ClusterOfGuests,
  type GuestStep,
} from './guest-steps';
import { hostsInOrder } from './host-order';
import { breakdownsIn, interruptionsIn, type PlannedOutage } from './interruptions';
import { subjectsDownLonger } from './longer-outages';
import { machineNames, movesOf } from './moves';
import { blockingNames, failingNames, preventsPlan } from './obstacles';
import { takeDownWithDrain, type Attempt } from './plain-drain';
import type { Maintenance, MaintenanceRequest, MaintenanceRun, MaintenanceRuns, PlannedUpdate } from './plan';
import { actionsSince, PlanRun, roundUp, second_ms, settledRun } from './plan-run';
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

/** Performs the steps for guests when a host is back, and extends its update by their time. */
function withGuestsBack(run: PlanRun, update: PlannedUpdate): PlannedUpdate {
  if (update.guestSteps.after.length === 0) return update;
  performGuestSteps(run, update.guestSteps.after);
  const to_ms = Math.max(update.to_ms, roundUp(run.now_ms));
  const hasRepair = update.returned_ms < update.to_ms;
  return {
    ...update,
    actions: actionsSince(run, update.from_ms),
    to_ms,
    returned_ms: hasRepair ? update.returned_ms : to_ms,
  };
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

/** Takes one element after another out of service in one run. `guests` are prepared for what the steps in `plain` have interrupted. */
function* performSteps(
  cluster: Cluster,
  request: RequestFromStart,
  simulator: FailureSimulator,
  guests: readonly ClusterOfGuests[] = [],
  plain: readonly HostUpdate[] = [],
): Generator<Progress, MaintenanceRun, undefined> {
  const { update_ms, moveFirst = false, mayEndEarly, start_ms } = request;
  const isPatchNight = request.of === undefined;
  const { elements, orderedBy } = elementsInOrder(simulator, request);
  const total = 2 * elements.length;
  const guestClusters = guests.filter((guest) => guest.kind !== 'nlb_cluster');

  const updates: PlannedUpdate[] = [];
  const refusedDrains: RefusedDrain[] = [];
  let running = runUntilDomain(simulator, request);
  for (const element of elements) {
    yield { done: Math.max(updates.length, plain.length), total };
    const hosts = nodesIn(cluster, element);
    const patched = isPatchNight ? cluster.nodes.get(element.fault?.key) : undefined;
    const refused = patched && tryRefusedDrain(running, patched);
    if (refused) {
      refusedDrains.push(refused);
      continue;
    }
    const from_ms = running.nextAction_ms;
    const firstEvent = running.events.length;
    const prepared = prepareGuests(cluster, running, element, guests, plain);
    const ahead = machineNames(prepared.before.flatMap((step) => (step.action === 'move_member' ? step.group : [])));
    const movesAhead = movesOf(cluster, running.state, running.events.slice(firstEvent), hosts, ahead);
    const {
      run: continued,
      drained,
      shortage,
    }: Attempt = patched
      ? takeDownWithDrain(cluster, running, patched, moveFirst)
      : takeDownWithMeasures(cluster, running, element, update_ms);
    const departure = { ...drained, from_ms, moves: [...movesAhead, ...drained.moves] };
    const { run: returned, update } = bringBackSafely(cluster, continued, departure, update_ms, guestClusters);
    running = returned;
    const guestSteps = withWitnessSteps(cluster, running, prepared, update);
    updates.push(withGuestsBack(running, { ...update, shortage, guestSteps }));
    if (mayEndEarly && hasFailedDrain(cluster, update)) break;
  }
  const run = running.finish();
  if (!isPatchNight) refusedDrains.push(...firstRefusedAction(run, updates));
  const breakdowns = breakdownsIn(cluster, run, updates);
  const interrupted = interruptionsIn(cluster, run, updates, breakdowns);
  const dataAtRisk = distinct(dataLossIn(run).map(({ subject }) => subject.name));
  const hasObstacle =
    breakdowns.length + refusedDrains.length + simulator.atRest.lost.length > 0 ||
    run.bounded ||
    dataAtRisk.length > 0 ||
    interrupted.some(preventsPlan);
  const isPossible = !hasObstacle && blockingNames(updates, interrupted).length === 0;
  const isAfterSettling = start_ms === simulator.starts[1];
  return {
    isPatchNight,
    start_ms,
    isAfterSettling,
    isPossible,
    orderedBy,
    interrupted,
    breakdowns,
    refusedDrains,
    leftOutGuests: [],
    dataAtRisk,
    run,
    updates,
  };
}

/**
 * Simulates a plan from one start, which is the first half of its progress. If it interrupts members of guest clusters or NLB clusters, it is
 * simulated again with steps for these clusters. The steps are only kept if they make no outage longer.
 */
function* simulateFromStart(
  cluster: Cluster,
  request: RequestFromStart,
  simulator: FailureSimulator,
): Generator<Progress, MaintenanceRun, undefined> {
  const allGuests = guestsOf(cluster);
  // The steps for guests are derived from the whole run without them.
  const plain = yield* performSteps(
    cluster,
    allGuests.length > 0 ? { ...request, mayEndEarly: false } : request,
    simulator,
  );
  const mayEndEarly = request.mayEndEarly === true && !plain.isPossible;
  let guests = allGuests.filter((guest) =>
    membersOf(cluster, guest).some((member) => plain.updates.some((update) => interruptsMachine(update, member))),
  );
  const proposed: GuestStep[] = [];
  const leftOutBeside = (kept: readonly ClusterOfGuests[]): readonly ClusterOfGuests[] =>
    allGuests.filter((guest) => !kept.includes(guest) && proposed.some((step) => relieves(cluster, step, guest)));
  while (guests.length > 0) {
    const prepared = yield* performSteps(cluster, { ...request, mayEndEarly }, simulator, guests, plain.updates);
    if (mayEndEarly && prepared.updates.some((update) => hasFailedDrain(cluster, update))) break;
    proposed.push(...prepared.updates.flatMap(({ guestSteps }) => guestSteps.before));
    const longer = subjectsDownLonger(prepared.run, plain.run);
    if (longer.length === 0 && (prepared.isPossible || !plain.isPossible))
      return { ...prepared, leftOutGuests: leftOutBeside(guests) };
    const unharmed = guests.filter(({ name }) => !longer.some((subject) => (subject.cluster ?? subject.name) === name));
    if (unharmed.length === guests.length) break;
    guests = unharmed;
  }
  return { ...plain, leftOutGuests: leftOutBeside([]) };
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
    mapProgress(simulateFromStart(cluster, { ...request, start_ms }, simulator), ({ done, total }) => ({
      done: (index * total) / 2 + done,
      total: starts.length * total,
    }));
  const [written_ms, settled_ms] = starts;
  const asWritten = yield* fromStart(written_ms, 0);
  if (settled_ms === undefined || (request.mayEndEarly && !asWritten.isPossible)) return [asWritten];
  const settled = yield* fromStart(settled_ms, 1);
  return largestFirstBy(harmOf)(settled, asWritten) < 0 ? [settled, asWritten] : [asWritten, settled];
}
