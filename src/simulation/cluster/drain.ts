/** Nodes are drained, paused and resumed. */
import type { Reason } from '../../run/waits';
import { formatList } from '../../util/text';
import { cancelIncomingMoves, cancelQueuedMigrations } from '../groups/live-migration';
import { mayMove, moveGroup, whyNotMoved, type MoveOrder } from '../groups/moves';
import { inPlacementOrder, isActive, isPending } from '../questions/groups';
import { isUp, takesGroups } from '../questions/nodes';
import { whyPoolRefusesDrain } from '../questions/pools';
import { liveFromPriority, type RuleId } from '../rules';
import { record, type Engine } from '../state/engine';
import { noteMembershipChange } from '../state/planning';
import type { Drain, GroupRun, NodeRun } from '../state/records';
import { drainVolumes } from '../storage/disks';
import { setMaintenanceMode } from '../storage/pool-drives';
import { endDrain, refuseOnNode, setNodeState } from './node-changes';
import { drainWitness } from './witness';

const drainRule: RuleId = 'drain-order';

/** Pauses the node and moves its groups to other nodes: running virtual machines live, unless their priority is low. */
export function drainNode(engine: Engine, node: NodeRun, cause: number): void {
  const poolObstacle = whyPoolRefusesDrain(engine, node);
  if (!engine.cluster.profile.drains) {
    refuseOnNode(
      engine,
      node,
      cause,
      'cannot be drained: this requires Windows Server 2012 or later; pause the node and move its roles',
    );
  } else if (!isUp(node) || node.stopping) refuseOnNode(engine, node, cause, 'cannot be drained: it is not up');
  else if (node.drain) refuseOnNode(engine, node, cause, 'is already being drained');
  else if (poolObstacle !== undefined) refuseOnNode(engine, node, cause, `cannot be drained: ${poolObstacle}`);
  else {
    if (!node.paused) node.drainedGroups = [];
    node.paused = true;
    node.isPausedWithVolumes = false;
    beginDrain(engine, node, cause, `${node.subject.name} is paused and drained: its roles move to other nodes`);
  }
}

/** Marks a node as being drained: `continueDrains` moves its groups. A node that only shuts down keeps its volumes until it stops. */
export function beginDrain(engine: Engine, node: NodeRun, cause: number, text: string): void {
  engine.outsideChanges += 1;
  const state = node.paused ? 'paused' : 'up';
  const details = { drain: 'in progress', rule: drainRule } as const;
  const event = setNodeState(engine, node, state, cause, text, { code: 'draining', details });
  node.drain = { cause: event, stuck: new Map() };
  engine.drainingNodes.add(node);
  cancelIncomingMoves(engine, node, event);
  if (!node.paused) return;
  drainVolumes(engine, node, event);
  drainWitness(engine, node, event);
}

/** Virtual machines of low priority do not move live when a node is drained or resumed. */
function modeOf({ part }: GroupRun): 'quick' | undefined {
  return part.priority < liveFromPriority ? 'quick' : undefined;
}

/** Checks whether the group can be moved now: it is not on its way, and nothing in it is pending. */
function isAtRest(group: GroupRun): boolean {
  return !group.move && !group.live && !group.queued && !group.resources.some(isPending);
}

function drainOrder(group: GroupRun, { subject }: NodeRun): MoveOrder {
  const why = `Role ${group.subject.name} moves to another node: ${subject.name} is being drained`;
  return { target: undefined, mode: modeOf(group), text: why, mayQueue: true, isOfDrain: true };
}

/** Returns why a drain leaves a group on its owner; undefined if it could move now. */
export function whyNotDrained(engine: Engine, group: GroupRun): Reason | undefined {
  return group.owner?.paused ? whyNotMoved(engine, group, drainOrder(group, group.owner)) : undefined;
}

/** Moves a group to another node. If none can take it, it is tried again when memory becomes free. */
function drainGroup(engine: Engine, group: GroupRun, node: NodeRun, { stuck }: Drain, cause: number): void {
  moveGroup(engine, group, drainOrder(group, node), cause);
  if (group.move ?? group.live) {
    stuck.delete(group);
    node.drainedGroups = [...node.drainedGroups.filter((other) => other !== group), group];
  } else stuck.set(group, cause);
}

/** Returns the groups that are still on a drained node because no other node could take them. */
export function groupsStuckInDrains({ drainingNodes }: Engine): readonly GroupRun[] {
  if (drainingNodes.size === 0) return [];
  return [...drainingNodes].flatMap(({ drain }) => [...(drain?.stuck.keys() ?? [])]);
}

/** Moves a group that is stuck on a drained node, if another node can take it now. A second refusal is not reported. */
export function retryDrain(engine: Engine, group: GroupRun, cause: number): void {
  const { owner } = group;
  if (!owner?.drain?.stuck.has(group)) return;
  if (isAtRest(group) && mayMove(engine, group, drainOrder(group, owner))) {
    drainGroup(engine, group, owner, owner.drain, cause);
  } else owner.drain.stuck.set(group, cause);
  // The drain continues, or ends.
  engine.affectedGroups.add(group);
}

/** Checks whether a group that waits for another node has left this one. */
function hasGone({ queued, resources }: GroupRun): boolean {
  return queued && !resources.some(isActive);
}

/** Ends a drain and reports its result. */
function completeDrain(engine: Engine, node: NodeRun, { cause, stuck }: Drain): void {
  const left = [...stuck.keys()].filter(({ owner }) => owner === node).map(({ subject }) => subject.name);
  endDrain(engine, node);
  const event = record(engine, {
    kind: 'node',
    code: left.length === 0 ? 'drained' : 'drain_failed',
    subject: node.subject,
    node: node.subject.name,
    cause: Math.max(cause, engine.retryWaitingAfter ?? 0, ...stuck.values()),
    text:
      left.length === 0
        ? `${node.subject.name} is drained`
        : `Draining ${node.subject.name} failed: ${formatList(left)} cannot be moved`,
    details: { drain: left.length === 0 ? 'completed' : 'failed' },
  });
  if (node.paused) setMaintenanceMode(engine, node, true, event);
  const shutdown = engine.shutdowns.get(node);
  if (shutdown) shutdown.cause = event;
}

/** Continues to drain nodes: groups at rest leave, and the drain ends when no group is on its way any more. */
export function continueDrains(engine: Engine): void {
  if (engine.drainingNodes.size === 0) return;
  for (const node of engine.drainingNodes) {
    const { drain } = node;
    if (!drain) continue;
    const canLeave = (group: GroupRun): boolean => isAtRest(group) && !drain.stuck.has(group);
    for (const group of inPlacementOrder(engine, [...node.groups].filter(canLeave))) {
      if (canLeave(group)) drainGroup(engine, group, node, drain, drain.cause);
    }
    const isDone = [...node.groups].every((group) => hasGone(group) || drain.stuck.has(group));
    // Groups that found no place are tried once more if memory has become free at this instant.
    const isTriedAgain = drain.stuck.size > 0 && engine.retryWaitingAfter !== undefined;
    if (isDone && !isTriedAgain) completeDrain(engine, node, drain);
  }
}

/** Brings groups back to resumed nodes from which a drain has moved them away, as soon as both are ready. */
export function continueReturns(engine: Engine): void {
  if (engine.returningGroups.size === 0) return;
  for (const [group, { node, cause }] of engine.returningGroups) {
    const isObsolete = node.paused || (group.owner === node && !group.move && !group.live);
    if (!isObsolete && (!takesGroups(node) || !isAtRest(group))) continue;
    engine.returningGroups.delete(group);
    if (isObsolete) continue;
    const why = `Role ${group.subject.name} returns to ${node.subject.name}, which was drained and has been resumed`;
    const order: MoveOrder = { ...drainOrder(group, node), target: node, text: why, isFailback: true };
    // An automatic failback at the same instant reports why it is not possible.
    const isReported = group.failbackPlanned?.time_ms === engine.now && !mayMove(engine, group, order);
    if (!isReported) moveGroup(engine, group, order, cause);
  }
}

/** Ends a drain: groups that have not begun to leave stay, those on their way continue. */
function cancelDrain(engine: Engine, node: NodeRun, cause: number): void {
  if (!node.drain) return;
  endDrain(engine, node);
  cancelQueuedMigrations(engine, node, cause);
}

/** Pauses the node: it takes no more groups, and keeps its own groups and its vote. */
export function pauseNode(engine: Engine, node: NodeRun, cause: number): void {
  if (!isUp(node) || node.paused) {
    refuseOnNode(engine, node, cause, node.paused ? 'is already paused' : 'is not up');
    return;
  }
  node.paused = true;
  node.isPausedWithVolumes = true;
  node.drainedGroups = [];
  const rule: RuleId = 'paused-keeps-vote';
  const text = `${node.subject.name} is paused and accepts no further roles`;
  cancelIncomingMoves(engine, node, setNodeState(engine, node, 'paused', cause, text, { details: { rule } }));
}

/** The values of `Resume-ClusterNode -Failback`: the groups that the drain has moved return, those that allow failback, or none. */
type ResumeFailback = 'immediate' | 'policy' | 'none';

/** Resumes the node: it takes groups again. */
export function resumeNode(engine: Engine, node: NodeRun, failback: ResumeFailback, cause: number): void {
  if (!node.paused || node.shuttingDown) {
    refuseOnNode(engine, node, cause, node.paused ? 'is shutting down' : 'is not paused');
    return;
  }
  node.paused = false;
  if (failback === 'immediate')
    for (const group of node.drainedGroups) engine.returningGroups.set(group, { node, cause });
  node.joinsWithoutFailback = failback === 'none' && !isUp(node);
  if (!isUp(node)) {
    const text = `${node.subject.name} accepts roles again when it rejoins the cluster`;
    record(engine, { kind: 'node', code: 'postponed', subject: node.subject, node: node.subject.name, cause, text });
    setMaintenanceMode(engine, node, false, cause);
    return;
  }
  engine.outsideChanges += 1;
  cancelDrain(engine, node, cause);
  const rule: RuleId = 'resume-by-policy';
  const event = setNodeState(engine, node, 'up', cause, `${node.subject.name} resumes and accepts roles again`, {
    details: { rule },
  });
  setMaintenanceMode(engine, node, false, event);
  engine.retryWaitingAfter = event;
  noteMembershipChange(engine, event);
  if (failback !== 'none') engine.consequences.nodeAvailable(engine, node, event);
}
