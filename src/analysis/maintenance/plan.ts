/**
 * Plans the maintenance of all hosts as one run, with the load balancer: each host is drained, updated and resumed before the
 * next follows. Everything that a plan says is read from that run. There is a run from each start that `verify` tries, and
 * the plan is the worst of them.
 */
import type { Cluster } from '../../model/cluster';
import type { ClusterNode, Group } from '../../model/elements';
import { allGroups, membersOf } from '../../model/guest-clusters';
import { availabilityGroupOf, hasAvailabilityGroup } from '../../model/replicas';
import { machinesWithoutHost } from '../../model/unclustered';
import { hasLiveMigration } from '../../model/workgroup';
import { applicationsOffByDesign, memberOutagesIn } from '../../run/applications';
import type { TimedAction } from '../../run/input';
import { joinedLengths } from '../../run/joined-outages';
import { totalDuration } from '../../run/outages';
import { endState, type ClusterState } from '../../run/state';
import type { Run } from '../../run/trace';
import { distinct, sumBy, unique } from '../../util/arrays';
import { mapProgress } from '../../util/slices';
import type { Loss } from '../failures/losses';
import { FailureSimulator, stateAtStart } from '../failures/simulator';
import { placementSnapshot, type PlacementSnapshot } from '../placement/snapshot';
import type { Progress, Work } from '../progress';
import { driveRiskOf, type DriveRisk } from './drive-failure';
import {
  guestsOf,
  interruptsMachine,
  performGuestSteps,
  prepareGuests,
  relieves,
  withWitnessSteps,
  type ClusterOfGuests,
  type GuestStep,
  type GuestSteps,
} from './guest-steps';
import {
  breakdownsIn,
  interruptionsIn,
  waitingFor,
  type Breakdown,
  type InterruptionReason,
  type OutagePeriod,
  type PlannedOutage,
} from './interruptions';
import { subjectsDownLonger } from './longer-outages';
import { missingMb, proposeMoves } from './memory-moves';
import { missedRtosIn, type MissedRto } from './missed-targets';
import { compareStarts, type OtherStart } from './other-start';
import { PlanRun, roundUp, second_ms } from './plan-run';
import { savePeriodsIn, saveTimeBetween, type SaveTime } from './save-time';
import { SecondFailures, isUnacceptable, type StepRisks } from './second-failure';
import {
  bringHostBack,
  machineNames,
  movesOf,
  takeHostDown,
  tryRefusedDrain,
  type DrainedHost,
  type HostUpdate,
  type RefusedDrain,
} from './update-host';

export interface MaintenanceRequest {
  /** Names of the hosts in their order; undefined: the suggested order. */
  readonly order: readonly string[] | undefined;
  /** Installing updates and restarting one host, ms. */
  readonly update_ms: number;
  /** Whether to make live moves before a drain that lacks memory. A plain drain, as in Cluster-Aware Updating, makes none. */
  readonly moveFirst?: boolean;
}

/** The memory that a drain does not find. */
interface MemoryShortage {
  /** The groups that no node has the memory for, and their virtual machines. */
  readonly groups: readonly string[];
  readonly machines: readonly string[];
  /** What the other nodes lack together; 0 if their free memory is only in the wrong places. */
  readonly missingMb: number;
  /** Whether live moves before the drain free the memory; undefined if they were not tried. */
  readonly movesHelp?: boolean;
}

interface PlannedUpdate extends HostUpdate {
  readonly shortage: MemoryShortage | undefined;
  readonly guestSteps: GuestSteps;
}

export interface MaintenanceStep extends PlannedUpdate, StepRisks {
  readonly driveRisk: DriveRisk | undefined;
  /** What is saved and restored until the host is off, and after it is resumed. */
  readonly savingInDrain: SaveTime | undefined;
  readonly savingInReturn: SaveTime | undefined;
}

/** All times but those of `actions` count from `start_ms`. */
export interface Maintenance {
  /** When the plan begins in its run: one of the starts of `FailureSimulator`. */
  readonly start_ms: number;
  /** Whether that is after the cluster has moved roles by itself. */
  readonly isAfterSettling: boolean;
  /** Undefined if the design has only one start. */
  readonly otherStart: OtherStart | undefined;
  /** Whether the run keeps quorum and pools, no drain is refused, and no service has to wait for a host or stays down. */
  readonly isPossible: boolean;
  /**
   * The source of the order: the request, the replicas of availability groups, the number of high-priority groups, or the
   * file if the hosts do not differ in these.
   */
  readonly orderedBy: 'request' | 'replicas' | 'priority' | 'file';
  readonly steps: readonly MaintenanceStep[];
  /** Each application that should serve, with the total length of its outages and that of each joined one; Infinity if it stays down. */
  readonly applications: readonly {
    readonly name: string;
    readonly ms: number;
    readonly lengths_ms: readonly number[];
  }[];
  readonly interrupted: readonly PlannedOutage[];
  /** These do not make a plan impossible: an announced outage may be longer than the RTO. */
  readonly missedRtos: readonly MissedRto[];
  readonly breakdowns: readonly Breakdown[];
  /** These hosts stay up with their roles, and have no step. */
  readonly refusedDrains: readonly RefusedDrain[];
  /** The clusters whose steps would make an outage longer. */
  readonly leftOutGuests: readonly ClusterOfGuests[];
  /** Services that are down even without any maintenance. */
  readonly downAtRest: readonly Loss[];
  /** Groups that are on another host or member at the end than at the start. */
  readonly displaced: readonly { readonly group: string; readonly host: string }[];
  /** Whether the load balancer has moved virtual machines. */
  readonly isBalanced: boolean;
  /** Whether the run had too many events to be simulated to its end. */
  readonly isCutOff: boolean;
  /** With these, `simulate` repeats the run. */
  readonly actions: readonly TimedAction[];
}

/** The part of a plan that says why it is impossible. */
export interface PlanObstacles extends Pick<
  Maintenance,
  'isPossible' | 'downAtRest' | 'breakdowns' | 'refusedDrains' | 'interrupted' | 'isCutOff'
> {
  readonly steps: readonly HostUpdate[];
}

/** Outages for these reasons are not just the time that a move takes. */
const graveReasons: readonly InterruptionReason[] = ['quorum', 'storage', 'stuck', 'preempted'];

/** Checks whether an interruption makes a plan impossible. */
export function preventsPlan({ why, waitsForHost, staysDown, isSpareController }: PlannedOutage): boolean {
  if (isSpareController) return false;
  return waitsForHost || staysDown !== undefined || graveReasons.includes(why);
}

/** Names the services that make a plan impossible because no drain moves them. */
function blockingNames(updates: readonly HostUpdate[], interrupted: readonly PlannedOutage[]): readonly string[] {
  const spare = interrupted.filter(({ isSpareController }) => isSpareController).map(({ service }) => service.name);
  return updates.flatMap(({ stuck, stuckRoles }) => [...stuck.filter((name) => !spare.includes(name)), ...stuckRoles]);
}

/** Names all services that make a plan impossible. */
export function failingNames({ interrupted, updates }: MaintenanceRun): readonly string[] {
  return distinct([
    ...interrupted.filter(preventsPlan).map(({ service }) => service.name),
    ...blockingNames(updates, interrupted),
  ]);
}

/** Returns why a plan has an outage: what a drain cannot move, and what is down for another reason. Each service has one entry. */
export function outageCauses(plan: Maintenance): Readonly<Record<'unmoved' | 'down', readonly Loss[]>> {
  const { steps, breakdowns, downAtRest, interrupted } = plan;
  // The plan itself stops roles only for a drain that lacks memory.
  const outages = interrupted.filter((outage) => preventsPlan(outage) && outage.cause?.exactWhy !== 'stopped');
  const ofBreakdowns = outages.filter(({ why }) => breakdowns.some(({ kind }) => kind === why));
  const causesOf = (some: readonly PlannedOutage[]): readonly Loss[] => some.flatMap(({ cause }) => cause ?? []);
  const refusals = new Set(steps.flatMap((step) => step.refusals));
  const all = unique(
    [...downAtRest, ...causesOf(ofBreakdowns), ...refusals, ...causesOf(outages)],
    ({ service }) => service,
  );
  return { unmoved: all.filter((loss) => refusals.has(loss)), down: all.filter((loss) => !refusals.has(loss)) };
}

/**
 * Checks whether a possible plan needs no caution. A role without virtual machines cannot move without an interruption.
 * A volume that one failed drive would stop has a single copy of its newest data.
 */
export function isGoodPlan(cluster: Cluster, { interrupted, missedRtos, steps }: Maintenance): boolean {
  if (machinesWithoutHost(cluster).length > 0) return false;
  const isRisky = ({ risk, repairRisk, driveRisk }: MaintenanceStep): boolean =>
    driveRisk !== undefined || isUnacceptable(cluster, risk) || isUnacceptable(cluster, repairRisk);
  return missedRtos.length === 0 && interrupted.every(({ why }) => why === 'moved') && !steps.some(isRisky);
}

/** Returns how long no second node may fail, ms. */
export function timeWithoutReserve({ steps }: Maintenance): number {
  return steps.reduce((sum, { risk, from_ms }) => sum + (risk ? risk.until_ms - from_ms : 0), 0);
}

/** Microsoft's order for availability groups (Upgrade availability group replicas). Hosts without a replica come first. */
const replicaRanks = { asynchronous: 1, synchronous: 2, primary: 3 } as const;

/** Returns the highest rank that a host has in any of these availability groups. */
function replicaRankOf(groups: readonly Group[], start: ClusterState, host: ClusterNode): number {
  const ranks = groups.map((group) => {
    if (start.get('group', group.name, 'owner') === host.name) return replicaRanks.primary;
    const replica = availabilityGroupOf(group)?.replicas.find(({ key }) => key === host.key);
    return replica ? replicaRanks[replica.values.mode] : 0;
  });
  return Math.max(0, ...ranks);
}

function hostsInOrder(
  { groups, nodes }: Cluster,
  order: MaintenanceRequest['order'],
  start: ClusterState,
): Pick<Maintenance, 'orderedBy'> & { readonly hosts: readonly ClusterNode[] } {
  if (order) return { orderedBy: 'request', hosts: order.flatMap((name) => nodes.get(name.toLowerCase()) ?? []) };
  const important = new Map<unknown, number>();
  for (const { name, values } of groups.all) {
    const owner = start.get('group', name, 'owner');
    if (values.priority === 'high') important.set(owner, (important.get(owner) ?? 0) + 1);
  }
  const countOn = ({ name }: ClusterNode): number => important.get(name) ?? 0;
  const databases = groups.all.filter(hasAvailabilityGroup);
  const rankOf = (host: ClusterNode): number => replicaRankOf(databases, start, host);
  const hosts = nodes.all
    .filter(({ values }) => values.state === 'up')
    .toSorted((one, other) => rankOf(one) - rankOf(other) || countOn(one) - countOn(other));
  const differIn = (valueOf: typeof rankOf): boolean => new Set(hosts.map(valueOf)).size > 1;
  return { orderedBy: differIn(rankOf) ? 'replicas' : differIn(countOn) ? 'priority' : 'file', hosts };
}

/** Trying a step again repeats the whole run so far, so it is only done up to this length. */
const maxRepeatedEvents = 20_000;

/** How often a step is tried with live moves before its drain. Each attempt also moves what the last one left without memory. */
const maxAttempts = 3;

/** A run in which a host is off. */
interface Attempt {
  readonly run: PlanRun;
  readonly drained: DrainedHost;
  readonly shortage?: MemoryShortage;
}

/** Returns a run in which live moves have given a drain the memory that it lacked; undefined if none is found. */
function withMemoryMoves(
  before: PlacementSnapshot,
  repeat: () => PlanRun,
  host: ClusterNode,
  plain: DrainedHost,
): Attempt | undefined {
  let groups = plain.lackingMemory;
  for (let attempt = 0; attempt < maxAttempts; attempt += 1) {
    const moves = proposeMoves(before, host, groups);
    if (!moves) break;
    const run = repeat();
    const drained = takeHostDown(before.cluster, run, host, [], moves);
    if (drained.memoryMoves.length < moves.length) break;
    if (drained.lackingMemory.length === 0) {
      const isBetter = drained.preempted.length === 0 && drained.stuck.every((name) => plain.stuck.includes(name));
      return isBetter && drained.stuck.length < plain.stuck.length ? { run, drained } : undefined;
    }
    groups = [...new Set([...groups, ...drained.lackingMemory])];
  }
  return undefined;
}

/**
 * Takes a host down. If the drain lacks memory, the step is tried again with live moves before it, which are kept on request.
 * Otherwise, if the cluster stops other groups for virtual machines that it had to save, it is tried with those groups stopped
 * first, so that the virtual machines move live. Returns the run that is continued.
 */
function takeDownGently(cluster: Cluster, run: PlanRun, host: ClusterNode, moveFirst: boolean): Attempt {
  const [earlier, { now_ms }] = [[...run.actions], run];
  const repeat = (): PlanRun => {
    const again = new PlanRun(cluster, run.start_ms);
    if (earlier.length > 0) again.perform(earlier);
    if (now_ms > 0) again.runUntil(now_ms);
    return again;
  };
  const before = placementSnapshot(cluster, run.state);
  const plain = takeHostDown(cluster, run, host, []);
  const mayRepeat = run.events.length <= maxRepeatedEvents;
  const shortage = shortageOf(before, host, plain);
  const triesMoves = shortage?.missingMb === 0 && mayRepeat && cluster.profile.drains && hasLiveMigration(cluster);
  const moved = triesMoves ? withMemoryMoves(before, repeat, host, plain) : undefined;
  if (moved && moveFirst) return moved;
  const kept = {
    run,
    drained: plain,
    ...(shortage && { shortage: { ...shortage, ...(triesMoves && { movesHelp: moved !== undefined }) } }),
  };
  // Preempted groups that find another host are stopped for a short time only.
  const waiting = plain.preempted.filter(({ name }) => run.state.get('group', name, 'status') === 'queued');
  if (waiting.length === 0 || waiting.length < plain.preempted.length || !mayRepeat) return kept;
  const again = repeat();
  const prepared = takeHostDown(cluster, again, host, waiting);
  return prepared.stuck.length < plain.stuck.length ? { ...kept, run: again, drained: prepared } : kept;
}

function shortageOf(
  before: PlacementSnapshot,
  host: ClusterNode,
  { stuck, lackingMemory }: DrainedHost,
): MemoryShortage | undefined {
  if (lackingMemory.length === 0) return undefined;
  const isStuck = (group: Group): boolean => machineNames([group]).some((name) => stuck.includes(name));
  const staying = before.cluster.groups.all.filter((group) => isStuck(group) && !lackingMemory.includes(group));
  return {
    groups: lackingMemory.map(({ name }) => name),
    machines: machineNames(lackingMemory),
    missingMb: missingMb(before, host, staying),
  };
}

function displacedIn(cluster: Cluster, start: ClusterState, run: Run): Maintenance['displaced'] {
  const end = endState(run);
  return allGroups(cluster).flatMap(({ name: group }) => {
    const host = end.get('group', group, 'owner');
    return typeof host === 'string' && host !== start.get('group', group, 'owner') ? [{ group, host }] : [];
  });
}

/** The run of a plan from one start, before any second failure is tried. Its times are those of `run`. */
export interface MaintenanceRun extends Pick<
  Maintenance,
  | 'start_ms'
  | 'isAfterSettling'
  | 'isPossible'
  | 'orderedBy'
  | 'interrupted'
  | 'breakdowns'
  | 'refusedDrains'
  | 'leftOutGuests'
> {
  readonly run: Run;
  readonly updates: readonly PlannedUpdate[];
}

/** The runs from all starts, the worst first. */
export type MaintenanceRuns = readonly [MaintenanceRun, ...MaintenanceRun[]];

/** Live migration needs the domain. A controller that does not fit on its owner first has to start elsewhere. */
function runUntilDomain({ cluster, atRest }: FailureSimulator, start_ms: number): PlanRun {
  const { events } = atRest.run;
  const run = new PlanRun(cluster, start_ms);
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
  return { ...update, to_ms, returned_ms: hasRepair ? update.returned_ms : to_ms };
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

/** Updates one host after another in one run. `guests` are prepared for what the updates in `plain` have interrupted. */
function* updateHosts(
  cluster: Cluster,
  { order, update_ms, moveFirst = false, mayEndEarly, start_ms }: RequestFromStart,
  simulator: FailureSimulator,
  guests: readonly ClusterOfGuests[] = [],
  plain: readonly HostUpdate[] = [],
): Generator<Progress, MaintenanceRun, undefined> {
  // An administrator follows one order, whichever start the cluster is in.
  const { hosts, orderedBy } = hostsInOrder(cluster, order, stateAtStart(simulator.atRest.run));
  const total = 2 * hosts.length;
  const guestClusters = guests.filter((guest) => guest.kind !== 'nlb_cluster');

  const updates: PlannedUpdate[] = [];
  const refusedDrains: RefusedDrain[] = [];
  let running = runUntilDomain(simulator, start_ms);
  for (const host of hosts) {
    yield { done: Math.max(updates.length, plain.length), total };
    const refused = tryRefusedDrain(running, host);
    if (refused) {
      refusedDrains.push(refused);
      continue;
    }
    const from_ms = running.nextAction_ms;
    const firstEvent = running.events.length;
    const prepared = prepareGuests(cluster, running, host, guests, plain);
    const ahead = machineNames(prepared.before.flatMap((step) => (step.action === 'move_member' ? step.group : [])));
    const movesAhead = movesOf(cluster, running.state, running.events.slice(firstEvent), host, ahead);
    const { run: continued, drained, shortage } = takeDownGently(cluster, running, host, moveFirst);
    running = continued;
    const departure = { ...drained, from_ms, moves: [...movesAhead, ...drained.moves] };
    const update = bringHostBack(cluster, running, host, departure, update_ms, guestClusters);
    const guestSteps = withWitnessSteps(cluster, running, prepared, update);
    updates.push(withGuestsBack(running, { ...update, shortage, guestSteps }));
    if (mayEndEarly && hasFailedDrain(cluster, update)) break;
  }
  const run = running.finish();
  const breakdowns = breakdownsIn(cluster, run, updates);
  const interrupted = interruptionsIn(cluster, run, updates, breakdowns);
  const hasObstacle =
    breakdowns.length + refusedDrains.length + simulator.atRest.lost.length > 0 ||
    run.bounded ||
    interrupted.some(preventsPlan);
  const isPossible = !hasObstacle && blockingNames(updates, interrupted).length === 0;
  const isAfterSettling = start_ms === simulator.starts[1];
  return {
    start_ms,
    isAfterSettling,
    isPossible,
    orderedBy,
    interrupted,
    breakdowns,
    refusedDrains,
    leftOutGuests: [],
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
  const plain = yield* updateHosts(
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
    const prepared = yield* updateHosts(cluster, { ...request, mayEndEarly }, simulator, guests, plain.updates);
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

/** Orders by the first figure that differs, the largest first. */
function worstFirstBy<T>(figuresOf: (item: T) => readonly number[]): (left: T, right: T) => number {
  return (left, right) => {
    const ofLeft = figuresOf(left);
    const differences = figuresOf(right).map((figure, index) => figure - (ofLeft[index] ?? 0));
    return differences.find((difference) => difference !== 0) ?? 0;
  };
}

function countServices(outages: readonly PlannedOutage[]): number {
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
  return worstFirstBy(harmOf)(settled, asWritten) < 0 ? [settled, asWritten] : [asWritten, settled];
}

/** Plans the maintenance of hosts. For each start, the progress counts each host twice: for its step, and for second failures during it. */
export function* planMaintenance(
  cluster: Cluster,
  request: MaintenanceRequest,
  simulator = new FailureSimulator(cluster),
): Generator<Progress, Maintenance, undefined> {
  return yield* planOfMaintenanceRuns(simulator, yield* simulateMaintenance(cluster, request, simulator));
}

/** What needs caution in a possible plan, the gravest first. */
function cautionsOf(cluster: Cluster, plan: Maintenance): readonly number[] {
  const { missedRtos, interrupted, steps } = plan;
  const withoutReserve = steps.filter(({ risk }) => risk);
  return [Number(!isGoodPlan(cluster, plan)), missedRtos.length, countServices(interrupted), withoutReserve.length];
}

/** Returns the worst plan of some runs. Second failures only decide between possible plans. */
export function* planOfMaintenanceRuns(simulator: FailureSimulator, runs: MaintenanceRuns): Work<Maintenance> {
  const complete = (simulated: MaintenanceRun, index: number): Work<Maintenance> =>
    mapProgress(planOfRun(simulator, simulated), ({ done, total }) => ({
      done: ((runs.length + index) * total) / 2 + done,
      total: runs.length * total,
    }));
  const [first, second] = runs;
  const firstPlan = yield* complete(first, 0);
  if (!second) return countedFromStart(firstPlan);
  const secondPlan = first.isPossible ? yield* complete(second, 1) : undefined;
  const ofFirst = { run: first.run, updates: firstPlan.steps };
  const ofSecond = { run: second.run, updates: secondPlan?.steps ?? second.updates };
  const byCautions = worstFirstBy((plan: Maintenance) => cautionsOf(simulator.cluster, plan));
  if (secondPlan && byCautions(secondPlan, firstPlan) < 0)
    return { ...countedFromStart(secondPlan), otherStart: compareStarts(simulator, ofSecond, ofFirst) };
  return { ...countedFromStart(firstPlan), otherStart: compareStarts(simulator, ofFirst, ofSecond) };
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
    interrupted: plan.interrupted.map((outage) => ({ ...outage, periods: outage.periods.map(shifted) })),
    breakdowns: plan.breakdowns.map(shifted),
  };
}

/** Completes the run of a plan with its second failures. The times are still those of the run. */
function* planOfRun(
  simulator: FailureSimulator,
  { run, updates, ...found }: MaintenanceRun,
): Generator<Progress, Maintenance, undefined> {
  const { cluster } = simulator;
  const hostCount = updates.length + found.refusedDrains.length;
  const secondFailures = new SecondFailures(simulator, run);
  const saves = savePeriodsIn(cluster, run);
  const steps: MaintenanceStep[] = [];
  for (const update of updates) {
    const work = secondFailures.risksOf(update, waitingFor(update, cluster, run, updates, found.breakdowns));
    const progress = { done: steps.length, total: 2 * hostCount };
    yield progress;
    const risks = yield* mapProgress(work, () => progress);
    steps.push({
      ...update,
      ...risks,
      driveRisk: driveRiskOf(cluster, run, update),
      savingInDrain: saveTimeBetween(saves, update.from_ms, update.drained_ms),
      savingInReturn: saveTimeBetween(saves, update.booted_ms, update.returned_ms),
    });
  }

  const outagesOf = memberOutagesIn(cluster, run);
  const downAtRest = simulator.atRest.lost;
  return {
    ...found,
    otherStart: undefined,
    steps,
    applications: cluster.applications.all
      .filter(({ name }) => !applicationsOffByDesign(cluster).has(name))
      .map((application) => ({
        name: application.name,
        ms: totalDuration(outagesOf(application)),
        lengths_ms: joinedLengths(outagesOf(application)),
      })),
    missedRtos: missedRtosIn(cluster, run, simulator.atRest.run),
    downAtRest,
    displaced: displacedIn(cluster, simulator.stateBefore(found), run).filter(
      ({ group }) => !downAtRest.some(({ service }) => service.group?.name === group),
    ),
    isBalanced: run.events.some(({ code, time_ms }) => code === 'load_balancing' && time_ms >= found.start_ms),
    isCutOff: run.bounded,
    actions: run.input.actions,
  };
}
