/** Undoes the measures of a step in reverse order, and waits until everything is back. */
import { writeName } from '../../language/tokens';
import type { Cluster } from '../../model/cluster';
import type { ClusterNode, Group } from '../../model/elements';
import { hasAvailabilityGroup } from '../../model/replicas';
import type { ClusterState } from '../../run/state';
import type { TraceEvent } from '../../run/trace';
import { lacksDomainAt, targetsStoppedAfterMoves } from './domain';
import { rolesToMoveBack } from './free-memory';
import { withWitnessSteps } from './guest-steps';
import { leavingNodes, type Measures } from './measures';
import { performWithRelief } from './member-relief';
import { hasLeft, machineNames, movesOf, preemptedIn, tryMove } from './moves';
import { performMoves, tryAnyMove } from './role-moves';
import { actionsSince, eventsSince, isMachineOnline, ownerOf, perform, roundUp, type PlanRun } from './plan-run';
import { restoreQuorum, readySwitchbacks, switchOver } from './quorum-and-replicas';
import type { DrainedHost, GroupMove, HostUpdate } from './step';
import { divideStarts, startInOrder, stopTogether } from './stop-and-start';
import { areOnline, groupsStoppedBy, haveJoined, startAndResume, switchOn, timeOff } from './switch-on';

/** Returns the time from the first stop of a virtual machine until it is online again, or until the last event. */
function firstOutage(events: readonly TraceEvent[], machine: string): number {
  const own = events.filter(({ kind, subject }) => kind === 'resource' && subject.name === machine);
  const from_ms = own.find(({ from }) => from === 'online')?.time_ms ?? 0;
  const end = own.find(({ to, time_ms }) => to === 'online' && time_ms > from_ms) ?? events.at(-1);
  return (end?.time_ms ?? from_ms) - from_ms;
}

/** Checks whether an event is about a repair or about replication, and not about a role. */
function isAboutCopies({ kind, subject }: TraceEvent): boolean {
  return ['storage', 'array', 'replica'].includes(subject.kind) || (kind === 'storage' && subject.kind === 'disk');
}

/** Returns the time of the last event about a role, if a repair has lasted longer. */
function timeBeforeRepair({ events }: PlanRun, resumed_ms: number, to_ms: number): number {
  const lastMove = events.findLast((event) => !isAboutCopies(event));
  return events.at(-1) === lastMove ? to_ms : Math.max(resumed_ms, roundUp(lastMove?.time_ms ?? 0));
}

/** Waits until the roles that these events have stopped are back. One that has failed only returns after its retry period. */
function waitForStopped(run: PlanRun, events: readonly TraceEvent[]): void {
  const stopped = groupsStoppedBy(events);
  run.waitForRetries(() => areOnline(run.state, stopped));
  run.wait();
}

function hasFailedElsewhere(state: ClusterState, group: Group, home: ClusterNode): boolean {
  return hasLeft(state, group, [home]) && state.get('group', group.name, 'state') === 'failed';
}

/**
 * Moves groups back that have failed on another host, where they would wait for their retry period.
 * A group that a retry has brought back gets its step too, because that depends on the minute in which the host returns.
 */
function moveFailedBack(run: PlanRun, failed: readonly (readonly [Group, ClusterNode])[]): readonly GroupMove[] {
  for (const [group, home] of failed)
    if (hasFailedElsewhere(run.state, group, home)) tryMove(run, group, ['quick'], home);
  return failed
    .filter(([group, home]) => ownerOf(run.state, group) === home.name)
    .map(([group, home]) => ({ group: group.name, to: home.name }));
}

/** Returns the groups that return by hand. If the plan only drains, these are only those that have left by hand. */
function groupsToMoveBack({ homes, movedFirst, memoryMoves, measures }: DrainedHost): readonly Group[] {
  const all = [...homes.keys()];
  if (!measures.kinds.has('manual_moves'))
    return all.filter(({ name }) => movedFirst.some(({ group }) => group === name));
  return all.filter((group) => !hasAvailabilityGroup(group) && !memoryMoves.some((move) => move.group === group));
}

/** Moves back what no failback has returned. Only what was interrupted to leave is interrupted again. Returns the moves that undo those for memory. */
function moveBack(cluster: Cluster, run: PlanRun, departure: DrainedHost): HostUpdate['movesBack'] {
  const { memoryMoves, moves, homes } = departure;
  const movedLive = new Set(moves.filter(({ mode }) => mode === 'live').map(({ machine }) => machine));
  for (const group of groupsToMoveBack(departure)) {
    const home = homes.get(group);
    const hasMovedLive = machineNames([group]).some((name) => movedLive.has(name));
    if (!home || !hasLeft(run.state, group, [home])) continue;
    if (hasMovedLive) tryMove(run, group, ['live'], home);
    else tryAnyMove(cluster, run, departure.measures, group, home);
  }
  return performMoves(
    cluster,
    run,
    departure.measures,
    memoryMoves.map(({ group, from, to }) => ({ group, from: to, to: from })).reverse(),
  );
}

/**
 * Starts what was stopped after the moves, unless a moved role has its memory, and waits for the domain. Returns what is yet to
 * start, and what has moved to start.
 */
function restoreDomain(cluster: Cluster, run: PlanRun, { measures, stopped }: DrainedHost) {
  const { withCluster } = divideStarts(cluster, stopped);
  const last = targetsStoppedAfterMoves(cluster, measures);
  const first = withCluster.filter(({ targets }) => targets.some((target) => last.includes(target)));
  if (first.some((together) => rolesToMoveBack(cluster, run, together).length > 0))
    return { laterStarts: withCluster, moves: [] };
  const moves = startInOrder(cluster, run, measures, first);
  if (last.length > 0) run.wait(() => !lacksDomainAt(run.events, run.now_ms));
  return { laterStarts: withCluster.filter((together) => !first.includes(together)), moves };
}

/** A role moves with its disk. If it was stopped to get there, it is stopped to get back, because a saved state may not be restored. */
function switchBackAfterStarts(cluster: Cluster, run: PlanRun, { measures, stopped }: DrainedHost): void {
  const ready = readySwitchbacks(run, measures.switchovers);
  const roles = ready.map(({ of, name }) => of === 'disk' && cluster.diskResources.get(name.toLowerCase())?.group);
  const moving = stopped
    .map(({ owners, targets }) => ({
      owners,
      targets: targets.filter(({ kind, key }) => kind === 'group' && roles.includes(key)),
    }))
    .filter(({ targets }) => targets.length > 0);
  for (const { targets } of moving) stopTogether(run, targets);
  switchOver(run, ready);
  startInOrder(cluster, run, measures, moving);
}

/** A node that the design has as paused is only resumed to take its roles back. */
function pauseAgain(run: PlanRun, measures: Measures): void {
  const resumed = leavingNodes(measures).filter(
    ({ name, values }) => values.state === 'paused' && run.state.get('node', name, 'state') === 'up',
  );
  perform(
    run,
    resumed.map(({ name }) => `pause node ${writeName(name)}`),
  );
}

/** What has become of the roles that no drain has moved, when the element is about to return. */
function fateOfStuck(cluster: Cluster, run: PlanRun, departure: DrainedHost) {
  const { from_ms, stuck, stuckRoles, homes, measures } = departure;
  const { state } = run;
  const hosts = leavingNodes(measures);
  const leaving = movesOf(cluster, state, eventsSince(run, from_ms), hosts, stuck);
  const rolesAtShutdown = stuckRoles
    .flatMap((role) => cluster.groups.get(role.toLowerCase()) ?? [])
    .filter((role) => ['online', 'pending'].includes(String(state.get('group', role.name, 'state'))))
    .filter((role) => hasLeft(state, role, hosts))
    .map((role) => ({ group: role.name, to: ownerOf(state, role) }));
  return {
    leaving,
    starting: leaving.filter(({ machine }) => !isMachineOnline(state, machine)),
    rolesAtShutdown,
    off: [
      ...stuck.filter((name) => !leaving.some(({ machine }) => machine === name)),
      ...stuckRoles.filter((name) => !rolesAtShutdown.some(({ group }) => group === name)),
    ],
    failed: [...homes].filter(
      ([group, home]) =>
        hasFailedElsewhere(state, group, home) && machineNames([group]).some((name) => stuck.includes(name)),
    ),
  };
}

/** Starts an element after the work, and waits until the groups are back and all data is up to date. */
function undoMeasures(cluster: Cluster, run: PlanRun, departure: DrainedHost, work_ms: number): HostUpdate {
  const { stopped: _stopped, homes: _homes, ...drained } = departure;
  const { from_ms, drained_ms, measures } = drained;
  const started_ms = drained_ms + timeOff(measures, work_ms);
  run.runUntil(started_ms - 1);
  const { leaving, starting, rolesAtShutdown, off, failed } = fateOfStuck(cluster, run, departure);

  const boot = switchOn(cluster, run, measures, started_ms);
  const { resumed_ms, noFailback } = startAndResume(cluster, run, departure, boot);
  // Neither the roles nor the witness wait until a storage is repaired.
  run.wait(() => haveJoined(cluster, run, measures) && !run.areGroupsChanging());
  const { laterStarts, moves } = restoreDomain(cluster, run, departure);
  const movesBack = moveBack(cluster, run, departure);
  switchOver(run, readySwitchbacks(run, measures.switchovers));
  const offlineMoves = [...moves, ...moveFailedBack(run, failed), ...startInOrder(cluster, run, measures, laterStarts)];
  // A node can need a domain controller that has only just started.
  run.waitForRetries(() => haveJoined(cluster, run, measures));
  pauseAgain(run, measures);
  restoreQuorum(run, measures);
  const undone_ms = Math.max(resumed_ms, roundUp(run.now_ms));
  run.wait();
  switchBackAfterStarts(cluster, run, departure);
  run.waitForClients();
  waitForStopped(run, eventsSince(run, from_ms));

  const to_ms = Math.max(resumed_ms, roundUp(run.now_ms));
  const hasCaughtUp = eventsSince(run, undone_ms).some(isAboutCopies);
  const returned_ms = hasCaughtUp ? undone_ms : timeBeforeRepair(run, resumed_ms, to_ms);
  const events = eventsSince(run, from_ms);
  const atShutdown = leaving.map((move) =>
    starting.includes(move) ? { ...move, ms: firstOutage(events, move.machine) } : move,
  );
  return {
    ...drained,
    actions: actionsSince(run, from_ms),
    started_ms,
    booted_ms: boot.booted_ms,
    resumed_ms,
    returned_ms,
    to_ms,
    atShutdown,
    rolesAtShutdown,
    off,
    preempted: preemptedIn(cluster, events),
    noFailback,
    movesBack,
    offlineMoves,
  };
}

/** Undoes the measures, and ends with the steps for guests. */
export function bringBack(cluster: Cluster, run: PlanRun, departure: DrainedHost, work_ms: number): HostUpdate {
  const update = undoMeasures(cluster, run, departure, work_ms);
  const planned = withWitnessSteps(cluster, run, update);
  const after = planned.after.flatMap((step) => performWithRelief(cluster, run, update.measures.guests, step));
  const guestSteps = { ...planned, after };
  if (after.length === 0) return { ...update, guestSteps };
  const to_ms = Math.max(update.to_ms, roundUp(run.now_ms));
  const hasRepair = update.returned_ms < update.to_ms;
  return {
    ...update,
    guestSteps,
    actions: actionsSince(run, update.from_ms),
    to_ms,
    returned_ms: hasRepair ? update.returned_ms : to_ms,
  };
}
