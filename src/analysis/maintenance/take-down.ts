/** Takes an element out of service in the run of a plan: prepare the guests, keep quorum, stop, switch over, move, shut down. */
import { writeName } from '../../language/tokens';
import type { Cluster } from '../../model/cluster';
import { isOtherRole, type ClusterNode, type Group } from '../../model/elements';
import { machinesOf } from '../../model/owners';
import { hasAvailabilityGroup } from '../../model/replicas';
import { hasLiveMigration } from '../../model/workgroup';
import { candidatesOf } from '../../run/placements';
import type { ClusterState } from '../../run/state';
import type { TraceEvent } from '../../run/trace';
import { liveFromPriority, priorities } from '../../simulation/rules';
import { largestFirstBy } from '../../util/arrays';
import { lossFor, type Loss } from '../failures/losses';
import { findService } from '../failures/services';
import { groupMemoryMb } from '../placement/snapshot';
import { targetsStoppedAfterMoves } from './domain';
import { prepareGuests } from './guest-steps';
import { leavingNodes, type Measures, type Stop } from './measures';
import { isOn, machineNames, movesOf, preemptedIn, runsMachines, tryMove } from './moves';
import { needsRestartToMove, performMoves, tryAnyMove, tryOfflineMove } from './role-moves';
import { isGroupOnline, isMachineOnline, ownerOf, perform, roundUp, waitForGroups, type PlanRun } from './plan-run';
import { keepQuorum, switchOver } from './quorum-and-replicas';
import type { DrainedHost, GroupMove, RefusedDrain } from './step';
import { stopInOrder } from './stop-and-start';

/** Checks whether a node was refused for a group because of its memory. */
function isRejectedForMemory(events: readonly TraceEvent[], { name }: Group): boolean {
  return events.some(
    (event) =>
      event.kind === 'placement' &&
      event.subject.name === name &&
      candidatesOf(event).some(({ rejected_by }) => rejected_by === 'memory'),
  );
}

function refusalsOf(cluster: Cluster, run: PlanRun, group: Group): readonly Loss[] {
  const reason = run.whyLeftBehind(group);
  if (!reason) return [];
  return [group, ...machinesOf(group)]
    .flatMap((element) => findService(cluster, element) ?? [])
    .map((service) => lossFor(service, reason));
}

/** Fails availability groups over one after the other, as SQL Server does it. Returns those that have a new primary. */
function failOverDatabases(run: PlanRun, groups: readonly Group[]): readonly Group[] {
  return groups.filter(hasAvailabilityGroup).filter((group) => {
    const before = ownerOf(run.state, group);
    perform(run, [`move group ${writeName(group.name)}`]);
    waitForGroups(run, [group]);
    return ownerOf(run.state, group) !== before;
  });
}

/** Returns the online groups with a replicated disk. After a move to the other site, they are offline until the replica has taken over. */
function replicatedGroups(
  { disks, diskResources }: Cluster,
  state: ClusterState,
  groups: readonly Group[],
): readonly Group[] {
  const keys = new Set(disks.all.filter(({ replica }) => replica).map(({ key }) => diskResources.get(key)?.group));
  return groups.filter(({ key, name }) => keys.has(key) && state.get('group', name, 'state') === 'online');
}

/** Orders the drain of a host only if its pool refuses that, so that the run shows the refusal. */
export function tryRefusedDrain(run: PlanRun, host: ClusterNode): RefusedDrain | undefined {
  if (!run.poolRefusesDrain(host)) return undefined;
  perform(run, [`drain node ${writeName(host.name)}`]);
  return { host: host.name, text: run.events.findLast(({ code }) => code === 'refused')?.text ?? '' };
}

function groupsOn({ groups }: Cluster, { state }: PlanRun, hosts: readonly ClusterNode[]): readonly Group[] {
  return groups.all.filter((group) => isOn(state, group, hosts));
}

/** A drain saves virtual machines of low priority, and leaves those behind that cannot move live. */
function moveAheadOfDrain(
  cluster: Cluster,
  run: PlanRun,
  groups: readonly Group[],
  measures: Measures,
): readonly Group[] {
  return groups.filter((group) => {
    if (!runsMachines(run, group)) return false;
    const isLow = priorities[group.values.priority] < liveFromPriority;
    if (isLow && tryMove(run, group, ['live'])) return true;
    const isLeftBehind = cluster.profile.drains && run.whyLeftBehind(group) !== undefined;
    return (isLeftBehind || needsRestartToMove(cluster, run, group)) && tryOfflineMove(cluster, run, measures, group);
  });
}

/** Moves the groups of a host to others. Returns those that were moved one by one. */
function drain(cluster: Cluster, run: PlanRun, host: ClusterNode, measures: Measures): readonly Group[] {
  const movesByHand = measures.kinds.has('manual_moves');
  const { drains } = cluster.profile;
  const own = groupsOn(cluster, run, [host]);
  const running = own.filter((group) => runsMachines(run, group));
  const replicated = replicatedGroups(cluster, run.state, own);
  if (movesByHand && run.poolRefusesDrain(host))
    return own.filter((group) => isOn(run.state, group, [host]) && tryAnyMove(cluster, run, measures, group));
  // Before Windows Server 2012, nodes cannot be drained, and a second live migration is refused.
  const movedLive =
    !drains && hasLiveMigration(cluster) ? running.filter((group) => tryMove(run, group, ['live'])) : [];
  const movedAhead = movesByHand ? moveAheadOfDrain(cluster, run, groupsOn(cluster, run, [host]), measures) : [];
  perform(run, [`${drains ? 'drain' : 'stop'} node ${writeName(host.name)}`]);
  run.wait(() => !run.isBeingEmptied(host));
  run.wait(() => replicated.every((group) => isGroupOnline(run.state, group)));
  waitForGroups(run, own);
  if (movesByHand) run.waitForDomain();
  return [...movedLive, ...movedAhead];
}

/** Pauses all nodes before anything moves, so that no role moves twice. */
function pauseNodes(run: PlanRun, measures: Measures): void {
  if (!measures.kinds.has('manual_moves') || measures.stopsCluster) return;
  const active = leavingNodes(measures).filter(({ name }) => run.state.get('node', name, 'state') === 'up');
  perform(
    run,
    active.map(({ name }) => `pause node ${writeName(name)}`),
  );
}

type Departure = Omit<
  DrainedHost,
  'host' | 'measures' | 'from_ms' | 'drained_ms' | 'preempted' | 'stoppedFirst' | 'guestSteps'
>;

function unclusteredOn({ virtualMachines }: Cluster, measures: Measures): readonly string[] {
  const keys = leavingNodes(measures).map(({ key }) => key);
  return virtualMachines.all
    .filter(({ group, values }) => group === '' && keys.includes(values.host?.key ?? '') && values.state === 'running')
    .filter((machine) => !measures.stops.some(({ target }) => target === machine))
    .map(({ name }) => name);
}

/** Moves running roles in the order of a drain. A virtual machine that cannot move live yet may fit after the last stops. */
function moveWhileDomainRuns(run: PlanRun, groups: readonly Group[]): readonly Group[] {
  const tryToMove = (group: Group): boolean =>
    runsMachines(run, group)
      ? tryMove(run, group, ['live'])
      : isOtherRole(group) && isGroupOnline(run.state, group) && tryMove(run, group, ['quick']);
  return groups
    .toSorted(largestFirstBy((group) => [priorities[group.values.priority], groupMemoryMb(group)]))
    .filter(tryToMove);
}

/** Switches replicas over, and empties the nodes. `lastStops` follow the moves that need the domain. Returns what has moved, and what has not. */
function emptyNodes(cluster: Cluster, run: PlanRun, measures: Measures, lastStops: readonly Stop[]): Departure {
  const { state } = run;
  const hosts = leavingNodes(measures);
  const firstEvent = run.events.length;
  const homes = new Map(hosts.flatMap((host) => groupsOn(cluster, run, [host]).map((group) => [group, host])));
  const own = groupsOn(cluster, run, hosts).filter((group) => !lastStops.some(({ target }) => target === group));
  const machines = machineNames(own).filter((name) => isMachineOnline(state, name));
  const roles = own.filter((group) => isOtherRole(group) && isGroupOnline(state, group));

  switchOver(run, measures.switchovers);
  const failovers = measures.kinds.has('prevention') ? [] : failOverDatabases(run, roles);
  const memoryMoves = performMoves(cluster, run, measures, measures.moves);
  const waiting = own.filter((group) => isOn(state, group, hosts));
  const movedWithDomain = lastStops.length > 0 ? moveWhileDomainRuns(run, waiting) : [];
  const stopped = stopInOrder(cluster, run, lastStops);
  const movedAhead = measures.stopsCluster ? [] : hosts.flatMap((host) => drain(cluster, run, host, measures));

  const moveOf = (group: Group): GroupMove => ({ group: group.name, to: ownerOf(state, group) });
  const events = run.events.slice(firstEvent);
  const moves = movesOf(cluster, state, events, hosts, machines).filter(({ machine }) =>
    isMachineOnline(state, machine),
  );
  const moved = new Set(moves.map(({ machine }) => machine));
  // A virtual machine can start on the host during its drain, if it found no memory elsewhere at the start of the run.
  const left = groupsOn(cluster, run, hosts);
  const startedMeanwhile = machineNames(left).filter(
    (name) => isMachineOnline(state, name) && !machines.includes(name),
  );
  const movedRoles = roles.filter((role) => isGroupOnline(state, role) && !isOn(state, role, hosts));
  const stuck = [
    ...machines.filter((name) => !moved.has(name)),
    ...startedMeanwhile,
    ...unclusteredOn(cluster, measures),
  ];
  const isStuck = (group: Group): boolean => machineNames([group]).some((name) => stuck.includes(name));
  return {
    homes,
    moves,
    memoryMoves,
    roleMoves: movedRoles.map(moveOf),
    failovers: failovers.map(moveOf),
    movedFirst: [...movedWithDomain, ...movedAhead].map(moveOf),
    stopped,
    stuck,
    lackingMemory: left.filter((group) => isStuck(group) && isRejectedForMemory(events, group)),
    leftBehind: left.filter((group) => run.whyLeftBehind(group) !== undefined),
    refusals: left.flatMap((group) => refusalsOf(cluster, run, group)),
    stuckRoles: roles.filter((role) => !movedRoles.includes(role)).map(({ name }) => name),
  };
}

/** Nodes are shut down one at a time, so that each hands its vote over. */
function switchOff({ name }: Cluster, run: PlanRun, measures: Measures): void {
  const isRunning = (): boolean => run.state.get('cluster', name, 'state') === 'running';
  if (measures.stopsCluster && isRunning()) {
    perform(run, ['stop cluster']);
    run.wait(() => !isRunning());
  }
  for (const host of leavingNodes(measures)) {
    perform(run, [`shutdown node ${writeName(host.name)}`]);
    run.wait(() => run.isPoweredOff(host));
  }
  for (const { text } of [...measures.handOvers, ...measures.equipment]) perform(run, [`shutdown ${text}`]);
}

export function takeDown(cluster: Cluster, run: PlanRun, measures: Measures): DrainedHost {
  const from_ms = run.nextAction_ms;
  const firstEvent = run.events.length;
  const { guestSteps, movesAhead } = prepareGuests(cluster, run, measures);
  // What is stopped can have the witness.
  keepQuorum(run, measures);
  const last = targetsStoppedAfterMoves(cluster, measures);
  const lastStops = measures.stops.filter(({ target }) => last.includes(target));
  const firstStops = measures.stops.filter((stop) => !lastStops.includes(stop));
  const stopped = stopInOrder(cluster, run, firstStops);
  pauseNodes(run, measures);
  const departure = emptyNodes(cluster, run, measures, lastStops);
  switchOff(cluster, run, measures);
  return {
    ...departure,
    moves: [...movesAhead, ...departure.moves],
    guestSteps,
    host: measures.element.name,
    measures,
    from_ms,
    drained_ms: roundUp(run.now_ms),
    preempted: preemptedIn(cluster, run.events.slice(firstEvent)),
    stopped: [...stopped, ...departure.stopped],
    stoppedFirst: measures.stops.flatMap(({ target }) =>
      target.kind === 'group' && !target.guestCluster ? target : [],
    ),
  };
}
