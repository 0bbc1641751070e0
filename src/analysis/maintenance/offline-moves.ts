/** Moves roles that cannot move live. A saved state cannot be restored on other processors, so such a move is a restart. */
import type { Cluster } from '../../model/cluster';
import type { ClusterNode, Group } from '../../model/elements';
import { nameInSlot } from '../../run/input';
import { runsMachines, tryMove } from './moves';
import { perform, waitForGroups, type PlanRun } from './plan-run';
import type { HostUpdate } from './step';
import { startActionsOf, stopTogether } from './stop-and-start';

/** Without a target, the cluster selects one. */
export function needsRestartToMove(run: PlanRun, group: Group, target?: ClusterNode): boolean {
  const to = run.targetOfMove(group, target?.name);
  return to !== undefined && runsMachines(run, group) && !run.canRestoreOn(group, to);
}

/** Moves a role by a quick migration, or else shuts it down, moves it and starts it. */
export function tryOfflineMove(cluster: Cluster, run: PlanRun, group: Group, target?: ClusterNode): boolean {
  if (!needsRestartToMove(run, group, target)) return tryMove(run, group, ['quick'], target);
  const to = run.targetOfMove(group, target?.name);
  stopTogether(run, [group]);
  const hasMoved = tryMove(run, group, ['quick'], to);
  perform(run, startActionsOf(cluster, group));
  waitForGroups(run, [group]);
  return hasMoved;
}

export function tryAnyMove(cluster: Cluster, run: PlanRun, group: Group, target?: ClusterNode): boolean {
  return tryMove(run, group, ['live'], target) || tryOfflineMove(cluster, run, group, target);
}

/** Returns the names of the roles that a step shuts down only to move them. */
export function restartedRoles({ actions, measures }: HostUpdate): ReadonlySet<string> {
  const stopped = new Set(measures.stops.map(({ target }) => target.name));
  const offline = actions.filter(({ phrase }) => phrase.form === 'offline group');
  return new Set(offline.map(({ phrase }) => nameInSlot(phrase, 'GROUP')).filter((name) => !stopped.has(name)));
}
