/** Switches an element on again in the run of a plan, starts its nodes, and resumes them. */
import { writeName } from '../../language/tokens';
import type { Cluster } from '../../model/cluster';
import type { ClusterNode, GuestCluster } from '../../model/elements';
import { membersOf } from '../../model/guest-clusters';
import { arraysOf } from '../../model/mirrors';
import { failsWith } from '../../model/needs/failures';
import { storagesOf } from '../../model/replicas';
import type { TimedAction } from '../../run/input';
import type { ClusterState } from '../../run/state';
import { replicaSubject } from '../../run/subjects';
import type { TraceEvent } from '../../run/trace';
import { interventionAction } from '../recovery/steps';
import { targetsStoppedAfterMoves } from './domain';
import { leavingNodes, type Measures } from './measures';
import { actionAt, eventsSince, roundUp, second_ms, type PlanRun } from './plan-run';
import type { DrainedHost, HostUpdate } from './step';
import { divideStarts, startInOrder } from './stop-and-start';
import { nodesIn } from './work-element';

/** Checks whether a storage of a host has an outdated copy of a disk. */
function hasOutdatedCopy(cluster: Cluster, state: ClusterState, host: ClusterNode): boolean {
  return cluster.disks.all.some((disk) =>
    storagesOf(cluster, disk).some(
      ({ name, values }) =>
        (values.nodes?.some(({ key }) => key === host.key) ?? true) &&
        state.get('replica', replicaSubject(disk.name, name).name, 'state') === 'outdated',
    ),
  );
}

export function groupsStoppedBy(events: readonly TraceEvent[]): readonly string[] {
  return events
    .flatMap(({ changes }) => changes)
    .filter(({ subject, before }) => subject.kind === 'group' && before === 'online')
    .map(({ subject }) => subject.name);
}

export function areOnline(state: ClusterState, groups: readonly string[]): boolean {
  return groups.every((group) => state.get('group', group, 'state') === 'online');
}

/** Checks whether a failback would interrupt a member of a guest cluster whose witness does not vote. */
export function risksGuestQuorum(
  cluster: Cluster,
  guests: readonly GuestCluster[],
  { moves }: Pick<HostUpdate, 'moves'>,
  events: readonly TraceEvent[],
): boolean {
  const interrupted = new Set(moves.filter(({ mode }) => mode !== 'live').map(({ machine }) => machine));
  const ofWitnesses = events.filter(
    ({ subject, to }) => subject.kind === 'witness' && (to === 'failed' || to === 'online'),
  );
  return guests.some(
    (guest) =>
      membersOf(cluster, guest).some(({ name }) => interrupted.has(name)) &&
      ofWitnesses.findLast(({ subject }) => subject.cluster === guest.name)?.to === 'failed',
  );
}

function bootTimeOf(hosts: readonly ClusterNode[]): number {
  return roundUp(Math.max(0, ...hosts.map(({ values }) => values.boot_time)));
}

/** The time of a node includes its boot. It is off for a minimum time, however short its updates are. */
export function timeOff(measures: Measures, work_ms: number): number {
  const boot_ms = measures.element.kind === 'node' ? bootTimeOf(leavingNodes(measures)) : 0;
  return Math.max(roundUp(work_ms) - boot_ms, 2 * second_ms);
}

/** When the nodes have booted, and the actions that start them, which are yet to be performed. */
interface Boot {
  readonly booted_ms: number;
  readonly starts: readonly TimedAction[];
}

/** Switches the equipment on, and waits until it works. The nodes of a site or rack boot with it. */
export function switchOn(cluster: Cluster, run: PlanRun, measures: Measures, started_ms: number): Boot {
  const nextAction_ms = (): number => Math.max(started_ms, run.nextAction_ms);
  for (const { text, fault } of measures.equipment.toReversed()) {
    const devices = fault ? failsWith(cluster, fault).devices : [];
    run.perform([actionAt(nextAction_ms(), `start ${text}`)]);
    run.wait(() => devices.every(({ kind, name }) => run.state.get(kind, name, 'state') !== 'down'));
  }
  const booting = measures.equipment.flatMap((element) => nodesIn(cluster, element));
  const off = leavingNodes(measures).filter((host) => !booting.includes(host));
  const time_ms = measures.equipment.length > 0 ? nextAction_ms() : started_ms;
  return {
    starts: off.map(({ name }) => actionAt(time_ms, `start node ${writeName(name)}`)),
    booted_ms: Math.max(started_ms + bootTimeOf(booting), time_ms + bootTimeOf(off)),
  };
}

/** Before Windows Server 2012, resuming a node has no failback. */
function resumeActions(
  { profile }: Cluster,
  measures: Measures,
  time_ms: number,
  failsBack: boolean,
): readonly TimedAction[] {
  const option = failsBack ? 'failback' : 'no_failback';
  if (measures.stopsCluster || (!measures.kinds.has('manual_moves') && !profile.drains)) return [];
  return leavingNodes(measures).map(({ name }) =>
    actionAt(time_ms, `resume node ${writeName(name)}${profile.drains ? ` ${option}` : ''}`),
  );
}

/** After a restart, an array waits for the other one. If that stays off, the one with the newest data is told to serve alone. */
function forceWaitingArrays(cluster: Cluster, run: PlanRun): void {
  const isAnyWaiting = (): boolean =>
    arraysOf(cluster).some(({ name }) => run.state.get('array', name, 'state') === 'waiting');
  if (!isAnyWaiting()) return;
  run.wait(() => !isAnyWaiting());
  const orders = run.interventions().filter((order) => order.kind === 'force array' && !order.mayLoseData);
  for (const order of orders) run.perform([interventionAction(order, run.nextAction_ms)]);
}

export function haveJoined({ nodes }: Cluster, { state }: PlanRun, measures: Measures): boolean {
  const hosts = measures.stopsCluster ? nodes.all : leavingNodes(measures);
  return hosts.every(({ name, values }) => values.state === 'down' || state.get('node', name, 'state') !== 'down');
}

type Resumption = Pick<HostUpdate, 'resumed_ms' | 'noFailback'>;

/** Starts the nodes, and resumes them when they have joined and `isReady`. */
function resumeWhen(
  cluster: Cluster,
  run: PlanRun,
  { measures, stopped }: DrainedHost,
  boot: Boot,
  isReady: () => boolean,
): Resumption {
  if (boot.starts.length > 0) run.perform(boot.starts);
  const { withNodes } = divideStarts(cluster, stopped);
  if (withNodes.length > 0 && boot.booted_ms > run.now_ms) run.runUntil(boot.booted_ms);
  startInOrder(cluster, run, measures, withNodes);
  if (measures.stopsCluster)
    run.perform([actionAt(Math.max(boot.booted_ms + second_ms, run.nextAction_ms), 'start cluster')]);
  run.wait(() => haveJoined(cluster, run, measures));
  forceWaitingArrays(cluster, run);
  run.wait(() => haveJoined(cluster, run, measures) && isReady());
  const resumed_ms = Math.max(boot.booted_ms, run.nextAction_ms);
  const failsBack = measures.usesFailback && targetsStoppedAfterMoves(cluster, measures).length === 0;
  const resumes = resumeActions(cluster, measures, resumed_ms, failsBack);
  if (resumes.length > 0) run.perform(resumes);
  return { resumed_ms, noFailback: undefined };
}

/**
 * A host stays paused until its failback is safe for guest clusters and replicas. Without moves by hand it does not wait for
 * replicas, nor while a role is off that may need it: it is resumed without failback instead.
 */
export function startAndResume(cluster: Cluster, run: PlanRun, departure: DrainedHost, boot: Boot): Resumption {
  const { from_ms, measures } = departure;
  const guests = measures.guests?.clusters.filter((guest) => guest.kind === 'guest_cluster') ?? [];
  const resumeAtOnce = (noFailback?: HostUpdate['noFailback']): Resumption => {
    run.perform([...boot.starts, ...resumeActions(cluster, measures, boot.booted_ms, !noFailback)]);
    return { resumed_ms: boot.booted_ms, noFailback };
  };
  const isSafe = (): boolean =>
    guests.length === 0 || !risksGuestQuorum(cluster, guests, departure, eventsSince(run, from_ms));
  const isOutdated = (): boolean => leavingNodes(measures).some((host) => hasOutdatedCopy(cluster, run.state, host));
  if (measures.kinds.has('manual_moves')) return resumeWhen(cluster, run, departure, boot, () => !isOutdated());
  if (isOutdated()) return resumeAtOnce('outdated_copy');
  if (!cluster.profile.drains || isSafe()) return resumeAtOnce();
  const ofHosts = eventsSince(run, from_ms).filter(({ subject }) => subject.cluster === undefined);
  if (!areOnline(run.state, groupsStoppedBy(ofHosts))) return resumeAtOnce('guest_witness');
  return resumeWhen(cluster, run, departure, boot, isSafe);
}
