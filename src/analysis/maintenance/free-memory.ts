/** Frees the memory of what a plan has stopped. A failback or the load balancer may have given it to other roles meanwhile. */
import type { Cluster } from '../../model/cluster';
import type { Group } from '../../model/elements';
import { machineMb } from '../../model/memory';
import { groupBy, sumBy } from '../../util/arrays';
import { freeMemoryIn, groupMemoryMb } from '../placement/snapshot';
import { interventionAction } from '../recovery/steps';
import type { StopTarget } from './measures';
import { runsMachines, tryMove } from './moves';
import { ownerOf, type PlanRun } from './plan-run';
import type { StoppedTogether } from './step';

/** A role and the name of a node. */
export type RoleOnNode = readonly [Group, string];

function memoryOf(target: StopTarget): number {
  return target.kind === 'group' ? groupMemoryMb(target) : machineMb(target);
}

/** Returns the names of the nodes that lack the memory for what was stopped on them. */
function nodesShortOfMemory(cluster: Cluster, run: PlanRun, { targets, owners }: StoppedTogether): readonly string[] {
  const byNode = groupBy(targets, (target) =>
    target.kind === 'group' ? owners.get(target)?.toLowerCase() : target.values.host?.key,
  );
  return freeMemoryIn(cluster, run.state)
    .filter(({ node, mb }) => mb < sumBy(byNode.get(node.key) ?? [], memoryOf))
    .map(({ node }) => node.name);
}

/** Returns the running roles that have left their nodes, with these nodes; none if what was stopped has its memory anyway. */
export function rolesToMoveBack(cluster: Cluster, run: PlanRun, stopped: StoppedTogether): readonly RoleOnNode[] {
  const short = nodesShortOfMemory(cluster, run, stopped);
  if (short.length === 0) return [];
  const isOnShortNode = ([group]: RoleOnNode): boolean => short.includes(ownerOf(run.state, group));
  // A role on another node comes last: it can only block one that has to leave.
  return [...stopped.owners]
    .filter(([group, owner]) => ownerOf(run.state, group) !== owner && runsMachines(run, group))
    .toSorted((left, right) => Number(isOnShortNode(right)) - Number(isOnShortNode(left)));
}

/** Everything fitted before the work, so roles move back live to where they were, until each node has the memory. */
export function restorePlacementFor(cluster: Cluster, run: PlanRun, stopped: StoppedTogether): void {
  const moved = new Set<Group>();
  for (;;) {
    const next = rolesToMoveBack(cluster, run, stopped).find(
      ([group, owner]) => !moved.has(group) && run.mayMove(group, owner, 'live'),
    );
    if (!next) return;
    const [group, owner] = next;
    moved.add(group);
    tryMove(run, group, ['live'], cluster.nodes.get(owner.toLowerCase()));
    // The free memory can let another role fail back.
    run.wait(() => !run.areGroupsChanging());
  }
}

/** More live moves than these for one start are not a plan that someone would follow. */
const maxMovesForStart = 8;

/** Frees memory for the roles that were told to start, and still wait for a node. */
export function freeMemoryForWaiting(run: PlanRun): void {
  for (let left = maxMovesForStart; left > 0; left -= 1) {
    const move = run.moveForMemory(left);
    if (!move) return;
    run.perform([interventionAction(move, run.nextAction_ms)]);
    run.wait(() => !run.areGroupsChanging());
  }
}
