/** Moves roles with the least interruption. A saved state cannot be restored on other processors, so such a move is a restart. */
import type { Cluster } from '../../model/cluster';
import type { ClusterNode, Group } from '../../model/elements';
import { allGroups } from '../../model/guest-clusters';
import { ownProviders } from '../../model/needs/storage';
import { machinesOf } from '../../model/owners';
import { canContinueOn } from '../../model/processors';
import { nameInSlot } from '../../run/input';
import { sumBy } from '../../util/arrays';
import { freeMemoryIn, groupMemoryMb, ownerIn } from '../placement/snapshot';
import type { Measures, MemoryMove } from './measures';
import { performGuestSteps, relieveMembers, startsAfter } from './member-relief';
import { runsMachines, tryMove } from './moves';
import { perform, type PlanRun } from './plan-run';
import type { HostUpdate } from './step';
import { startActionsOf, stopTogether, waitForStart } from './stop-and-start';

/** Without a target, the cluster selects one. */
export function needsRestartToMove({ nodes }: Cluster, run: PlanRun, group: Group, target?: ClusterNode): boolean {
  const to = run.targetOfMove(group, target?.name);
  const from = nodes.get(ownerIn(run.state, group));
  return (
    from !== undefined && to !== undefined && runsMachines(run, group) && !canContinueOn(machinesOf(group), from, to)
  );
}

/** Checks whether other roles or virtual machines have their files on a share of this role. */
function servesFiles(cluster: Cluster, group: Group): boolean {
  const own = new Set<unknown>([group, ...machinesOf(group)]);
  const users = [...allGroups(cluster), ...cluster.virtualMachines.all].filter((user) => !own.has(user));
  return users.some((user) => ownProviders(cluster, user).some((provider) => own.has(provider)));
}

function countNlbHosts({ nlbClusters }: Cluster, { state }: PlanRun): number {
  return sumBy(nlbClusters.all, ({ name }) => Number(state.get('nlb_cluster', name, 'present')));
}

/** The next role to restart may be the only other one with the same service. `nlbHosts`: how many served before. */
function waitUntilServing(cluster: Cluster, run: PlanRun, group: Group, nlbHosts: number): void {
  const workloads = machinesOf(group).flatMap((machine) => machine.workloads);
  waitForStart(run, [group]);
  run.wait(() => workloads.every(({ name }) => run.state.get('workload', name, 'state') !== 'starting'));
  run.wait(() => countNlbHosts(cluster, run) >= nlbHosts);
}

function restartOn(cluster: Cluster, run: PlanRun, group: Group, to: ClusterNode): boolean {
  const presentBefore = countNlbHosts(cluster, run);
  stopTogether(run, [group]);
  const hasMoved = tryMove(run, group, ['quick'], to);
  perform(run, startActionsOf(cluster, group));
  waitUntilServing(cluster, run, group, presentBefore);
  return hasMoved;
}

/** Moves a role by a quick migration, or else shuts it down, moves it and starts it. No role is restarted under the files of others. */
export function tryOfflineMove(
  cluster: Cluster,
  run: PlanRun,
  { guests }: Measures,
  group: Group,
  target?: ClusterNode,
): boolean {
  const needsRestart = needsRestartToMove(cluster, run, group, target);
  const to = run.targetOfMove(group, target?.name);
  if (!to || (needsRestart && servesFiles(cluster, group))) return false;
  const relief = relieveMembers(cluster, run, guests, machinesOf(group));
  const hasMoved = needsRestart ? restartOn(cluster, run, group, to) : tryMove(run, group, ['quick'], target);
  performGuestSteps(run, startsAfter(relief));
  return hasMoved;
}

export function tryAnyMove(
  cluster: Cluster,
  run: PlanRun,
  measures: Measures,
  group: Group,
  target?: ClusterNode,
): boolean {
  return tryMove(run, group, ['live'], target) || tryOfflineMove(cluster, run, measures, group, target);
}

/**
 * Performs planned moves one after the other, unless the load balancer has made them needless or impossible.
 * Returns those that were made.
 */
export function performMoves(
  cluster: Cluster,
  run: PlanRun,
  measures: Measures,
  moves: readonly MemoryMove[],
): readonly MemoryMove[] {
  return moves.filter(({ group, from, to }) => {
    const freeMb = freeMemoryIn(cluster, run.state).find(({ node }) => node === to)?.mb ?? 0;
    if (ownerIn(run.state, group) !== from.key || freeMb < groupMemoryMb(group)) return false;
    const restarts = measures.kinds.has('manual_moves') && needsRestartToMove(cluster, run, group, to);
    return restarts ? tryOfflineMove(cluster, run, measures, group, to) : tryMove(run, group, ['live'], to);
  });
}

/** Returns the names of the roles that a step shuts down only to move them. */
export function restartedRoles({ actions, measures }: HostUpdate): ReadonlySet<string> {
  const stopped = new Set(measures.stops.map(({ target }) => target.name));
  const offline = actions.filter(({ phrase }) => phrase.form === 'offline group');
  return new Set(offline.map(({ phrase }) => nameInSlot(phrase, 'GROUP')).filter((name) => !stopped.has(name)));
}
