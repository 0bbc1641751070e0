/** Stops roles and virtual machines for the work, and starts them afterwards. A guest is shut down, not saved. */
import { writeName } from '../../language/tokens';
import { enforcedClasses } from '../../model/affinity';
import type { Cluster } from '../../model/cluster';
import type { Group, VirtualMachine } from '../../model/elements';
import { allGroups } from '../../model/guest-clusters';
import { ownProviders } from '../../model/needs/storage';
import { machinesOf, possibleOwners, shouldStart } from '../../model/owners';
import type { ClusterState } from '../../run/state';
import { distinct } from '../../util/arrays';
import { freeMemoryForWaiting, restorePlacementFor, rolesToMoveBack, type RoleOnNode } from './free-memory';
import type { Measures, Stop, StopTarget } from './measures';
import { isMachineOnline, ownerOf, perform, waitForGroups, type PlanRun } from './plan-run';
import type { GroupMove, StoppedTogether } from './step';
import { controllerTargets, inStopOrder } from './stop-order';

function groupsAmong(targets: readonly StopTarget[]): readonly Group[] {
  return targets.filter((target) => target.kind === 'group');
}

function machinesIn(targets: readonly StopTarget[]): readonly VirtualMachine[] {
  return targets.flatMap((target) => (target.kind === 'group' ? machinesOf(target) : target));
}

function stateOfMachine(state: ClusterState, { name }: VirtualMachine): unknown {
  return state.get('virtual_machine', name, 'state');
}

/** With `shutdown_action = failed`, the cluster would start a guest again that shuts down. Its role is taken offline instead. */
function canShutDown(state: ClusterState, machine: VirtualMachine): boolean {
  if (machine.group === '') return stateOfMachine(state, machine) !== 'stopped';
  return isMachineOnline(state, machine.name) && machine.values.shutdown_action !== 'failed';
}

/** Starting a whole role would also start the resources in it that are meant to be off. */
export function startActionsOf(cluster: Cluster, target: StopTarget): readonly string[] {
  if (target.kind !== 'group') return [`start virtual_machine ${writeName(target.name)}`];
  const running = target.resources.filter((resource) => shouldStart(cluster, resource));
  if (running.length === target.resources.length) return [`online group ${writeName(target.name)}`];
  return running.map(({ name }) => `online resource ${writeName(name)}`);
}

export function stopTogether(run: PlanRun, targets: readonly StopTarget[]): void {
  const { state } = run;
  const guests = machinesIn(targets).filter((machine) => canShutDown(state, machine));
  const groups = groupsAmong(targets);
  perform(
    run,
    guests.map(({ name }) => `stop virtual_machine ${writeName(name)}`),
  );
  waitForGroups(run, groups);
  run.wait(() => guests.every((machine) => !run.isLocalMachineActive(machine)));
  perform(
    run,
    groups.filter((group) => run.mayTakeOffline(group)).map(({ name }) => `offline group ${writeName(name)}`),
  );
  waitForGroups(run, groups);
}

export function stopInOrder(cluster: Cluster, run: PlanRun, stops: readonly Stop[]): readonly StoppedTogether[] {
  if (stops.length === 0) return [];
  const targets = stops.map(({ target }) => target);
  const owners = new Map(allGroups(cluster).map((group) => [group, ownerOf(run.state, group)]));
  return inStopOrder(cluster, targets).map((together) => {
    stopTogether(run, together);
    return { owners, targets: together };
  });
}

/** Roles fit where they ran before. While they were offline, a drain or the start of the cluster may have moved them. */
function returnToOwners(run: PlanRun, owners: readonly RoleOnNode[]): void {
  const moved = owners.filter(([group, owner]) => ownerOf(run.state, group) !== owner && run.mayMove(group, owner));
  perform(
    run,
    moved.map(([group, owner]) => `move group ${writeName(group.name)} to ${writeName(owner)}`),
  );
  if (moved.length > 0) run.wait(() => !run.areGroupsChanging());
}

/** A paused node takes and starts no role. One that the design has as paused is resumed for the start only. */
function startOnOwners(cluster: Cluster, run: PlanRun, { kinds }: Measures, together: StoppedTogether): void {
  const { targets } = together;
  const owners = groupsAmong(targets).map((group) => [group, together.owners.get(group) ?? ''] as const);
  const movingBack = kinds.has('manual_moves') ? rolesToMoveBack(cluster, run, together) : [];
  const nodes = distinct([...owners, ...movingBack].flatMap(([group, owner]) => [owner, ownerOf(run.state, group)]));
  const paused = nodes.filter((node) => run.state.get('node', node, 'state') === 'paused').map(writeName);
  perform(
    run,
    paused.map((node) => `resume node ${node}${cluster.profile.drains ? ' no_failback' : ''}`),
  );
  if (movingBack.length > 0) restorePlacementFor(cluster, run, together);
  returnToOwners(run, owners);
  const starts = targets.flatMap((target) => startActionsOf(cluster, target));
  perform(run, [...starts, ...paused.map((node) => `pause node ${node}`)]);
}

/**
 * Divides what was stopped into what starts as soon as the nodes have booted, and the rest. The former is not clustered, has only
 * local files, and does not have to wait for a domain controller. The nodes may need it as theirs.
 */
export function divideStarts(
  cluster: Cluster,
  stopped: readonly StoppedTogether[],
): Readonly<Record<'withNodes' | 'withCluster', readonly StoppedTogether[]>> {
  const isLocal = (target: StopTarget): boolean =>
    target.kind !== 'group' && ownProviders(cluster, target).length === 0;
  const controllers = controllerTargets(cluster);
  const lacksController = stopped.some(({ targets }) =>
    targets.some((target) => controllers.includes(target) && !isLocal(target)),
  );
  const isEarly = (target: StopTarget): boolean =>
    isLocal(target) && (controllers.includes(target) || !lacksController);
  const only = (isChosen: (target: StopTarget) => boolean): readonly StoppedTogether[] =>
    stopped
      .map(({ owners, targets }) => ({ owners, targets: targets.filter(isChosen) }))
      .filter(({ targets }) => targets.length > 0);
  return { withNodes: only(isEarly), withCluster: only((target) => !isEarly(target)) };
}

/** Waits until the roles are online, and their guests have booted. */
export function waitForStart(run: PlanRun, targets: readonly StopTarget[]): void {
  waitForGroups(run, groupsAmong(targets));
  run.wait(() => machinesIn(targets).every((machine) => stateOfMachine(run.state, machine) !== 'starting'));
}

/** Roles that ran on one node against their anti-affinity cannot start there together. The one with more possible owners follows. */
function withRivalsLast(cluster: Cluster, { owners, targets }: StoppedTogether): readonly StoppedTogether[] {
  const classesOf = enforcedClasses(cluster);
  const separated = groupsAmong(targets).filter((group) => classesOf(group).length > 0);
  const givesWayTo = (group: Group, rival: Group): boolean =>
    owners.get(group) === owners.get(rival) &&
    classesOf(group).some((name) => classesOf(rival).includes(name)) &&
    possibleOwners(cluster, group).length > possibleOwners(cluster, rival).length;
  const last: readonly StopTarget[] = separated.filter((group) => separated.some((rival) => givesWayTo(group, rival)));
  const first = targets.filter((target) => !last.includes(target));
  return [first, last].map((part) => ({ owners, targets: part }));
}

/** A virtual machine that is not clustered needs the cluster if it has files on a shared volume. */
function hasItsCluster(cluster: Cluster, run: PlanRun, target: StopTarget): boolean {
  if (target.kind === 'group') return run.isClusterOfGroupRunning(target);
  const usesVolume = ownProviders(cluster, target).some(
    (provider) => provider.kind === 'disk' && provider.values.shared_volume,
  );
  return !usesVolume || run.state.get('cluster', cluster.name, 'state') === 'running';
}

/** Starts what was stopped, in reverse order, and waits. Returns the groups that have had to move for that. */
export function startInOrder(
  cluster: Cluster,
  run: PlanRun,
  measures: Measures,
  stopped: readonly StoppedTogether[],
): readonly GroupMove[] {
  const { state } = run;
  const groups = stopped.flatMap(({ targets }) => groupsAmong(targets));
  const owners = groups.map((group) => ownerOf(state, group));
  const canStart = (target: StopTarget): boolean => hasItsCluster(cluster, run, target);
  for (const together of stopped.toReversed().flatMap((set) => withRivalsLast(cluster, set))) {
    run.wait(() => together.targets.every(canStart));
    const targets = together.targets.filter(canStart);
    if (targets.length === 0) continue;
    startOnOwners(cluster, run, measures, { ...together, targets });
    freeMemoryForWaiting(run);
    waitForStart(run, targets);
  }
  return groups
    .map((group) => ({ group: group.name, to: ownerOf(state, group) }))
    .filter(({ to }, index) => to !== '' && to !== owners[index]);
}
