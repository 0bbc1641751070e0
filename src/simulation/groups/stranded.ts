/**
 * Groups that lose their node. A group is stranded while it has no running owner: its node has left the cluster
 * (`terminateGroup`), or the cluster has just formed again. `placeStrandedGroups` starts it on its owner, lets it wait
 * for a preferred owner, or fails it over. If the owner is stopped in order, or the target of a move is lost, the group
 * looks for another node at once.
 */
import { formatDuration } from '../../model/duration';
import type { Wording } from '../../run/event-log';
import { placeGroup, recordPlacement } from '../placement/placement';
import { describePreemption, placeOrPreempt } from '../placement/preemption';
import { hasNoActiveDependents, inPlacementOrder, isActive, neededMb } from '../questions/groups';
import { drawbackOf } from '../questions/networks';
import { availableMb, exclusionOf, isUp, takesGroups } from '../questions/nodes';
import { canOwnAndAccess, suitsProcessors } from '../questions/obstacles';
import { needsForcedFailover } from '../questions/replicas';
import { lacksPool } from '../questions/storage';
import { leaveFailed, keepFailed, terminate } from '../resources/resource';
import { record, type Engine } from '../state/engine';
import { cancel, noteMembershipChange, schedule } from '../state/planning';
import { noNodes, type GroupRun, type NodeRun, type ResourceRun } from '../state/records';
import { applyNoAutoStart, failOver } from './failover';
import { cancelLiveMigration } from './live-migration';
import { beginMove, endMove, forgetAttempts, markStranded } from './ownership';
import { retryLater } from './restart-policy';
import { preemptGroups, queueGroup, restartOnOwner, stopWithNode } from './waiting';

const stopsWithNode: Wording = ({ subject, node }) => `${subject.name} stops on ${node ?? 'its node'}`;

/** Ends everything of the group that runs on its node, dependents first, and marks it as stranded. */
export function terminateGroup(engine: Engine, group: GroupRun, cause: number): void {
  if (group.live) cancelLiveMigration(engine, group, cause);
  if (group.move) endMove(group);
  group.stopsWithNode = false;
  markStranded(engine, group);
  group.startsWithCluster = false;
  // A new chain of attempts begins.
  group.tried = noNodes;
  group.cause = cause;
  engine.affectedGroups.add(group);
  for (const resource of group.resources) cancel(resource.retry);
  // A waiting group has gone offline in order, and starts once there is enough memory.
  if (!group.queued) applyNoAutoStart(engine, group);
  while (terminateReady(engine, group, cause));
}

/**
 * Ends the resources that no active resource depends on, or all of them if there are none. Returns false if nothing is
 * active any more.
 */
function terminateReady(engine: Engine, { resources }: GroupRun, cause: number): boolean {
  let active = 0;
  let ready: ResourceRun[] | undefined;
  for (let position = resources.length - 1; position >= 0; position -= 1) {
    const resource = resources[position];
    if (!resource || !isActive(resource)) continue;
    active += 1;
    if (!hasNoActiveDependents(resource)) continue;
    if (ready) ready.push(resource);
    else ready = [resource];
  }
  if (active === 0) return false;
  const toTerminate = ready ?? resources.filter(isActive).reverse();
  for (const resource of toTerminate) terminate(engine, resource, cause, stopsWithNode);
  return toTerminate.length < active;
}

/** Fails over a group whose node is gone. If no other node can take it, it waits from 2012 on, and fails before. */
function failOverOrQueue(engine: Engine, group: GroupRun, cause: number): void {
  const { event, placement, thresholdReached, reason } = failOver(engine, group, 'node failure', cause);
  if (!reason) {
    cancel(group.nextPlacement);
    return;
  }
  if (!group.resources.some(({ wanted }) => wanted)) return;
  if (engine.cluster.profile.queuesGroups && !thresholdReached) {
    queueGroup(engine, group, event, reason, placement.affinityConflict);
    return;
  }
  for (const resource of group.resources) {
    if (!resource.wanted || resource.state === 'failed' || resource.part.providers.length > 0) continue;
    keepFailed(
      engine,
      resource,
      event,
      `${resource.subject.name} fails: its role ${thresholdReached ? 'has reached its failover threshold' : 'has no node to run on'}`,
    );
  }
}

/** Returns the node that a group waits for when the cluster forms: its most preferred owner, else its last owner. */
function awaitedOwner(engine: Engine, { part, owner }: GroupRun): NodeRun | undefined {
  const [first] = part.group.values.preferred_owners ?? [];
  return first === undefined ? owner : engine.nodes.get(first.key);
}

/**
 * Returns the node on which a group starts after the cluster has formed again, if that is not its last owner: the
 * first more preferred owner that can take it.
 */
function preferredStart(engine: Engine, group: GroupRun): NodeRun | undefined {
  const { startsWithCluster, owner, part } = group;
  // The primary of an availability group is its most preferred owner.
  if (!startsWithCluster || !owner || part.availabilityGroup) return undefined;
  for (const position of part.preferred) {
    const node = engine.nodeList[position];
    if (node === owner) return undefined;
    const isFit = node && takesGroups(node) && canOwnAndAccess(engine, group, node) && !drawbackOf(engine, group, node);
    if (isFit && neededMb(group) <= availableMb(group, node)) return node;
  }
  return undefined;
}

/**
 * Lets a group wait for its preferred owner after the cluster has formed, and reports that once. Returns whether it
 * still waits.
 */
function waitForOwner(engine: Engine, group: GroupRun, cause: number): boolean {
  if (engine.formedAt === undefined || !group.startsWithCluster) return false;
  const left = engine.formedAt + engine.cluster.profile.groupWaitDelay - engine.now;
  if (left <= 0) return false;
  const node = awaitedOwner(engine, group);
  if (!node || isUp(node) || !group.resources.some(({ wanted }) => wanted)) return false;
  if (group.ownerWaitStart === engine.formedAt)
    return group.nextPlacement !== undefined && !group.nextPlacement.cancelled;
  group.ownerWaitStart = engine.formedAt;
  const event = record(engine, {
    kind: 'group',
    code: 'waits_for_owner',
    subject: group.subject,
    cause,
    text: `Role ${group.subject.name} waits up to ${formatDuration(left)} for ${node.subject.name}`,
  });
  group.cause = event;
  cancel(group.nextPlacement);
  group.nextPlacement = schedule(engine, left, { class: 'timer', group: group.part.position }, () => {
    group.nextPlacement = undefined;
    if (group.stranded && group.ownerWaitStart === engine.formedAt) engine.consequences.waitEnded(engine);
  });
  return true;
}

/** Starts the group on a preferred owner after the cluster has formed again. This is not a failover. */
function startOnPreferred(engine: Engine, group: GroupRun, home: NodeRun, cause: number): void {
  const text = `Role ${group.subject.name} starts on ${home.subject.name}, a more preferred owner`;
  const placement = placeGroup(engine, group, { trigger: 'start', named: home });
  cancel(group.nextPlacement);
  beginMove(engine, group, home, recordPlacement(engine, group, placement, { cause, text }));
}

/**
 * Places groups whose owner has left the membership: they fail over, wait or fail. Groups whose owner is back come
 * online there again. Without `event`, the cause is the last event of each group.
 */
export function placeStrandedGroups(engine: Engine, event?: number): void {
  for (const group of engine.strandedGroups) if (!group.stranded) engine.strandedGroups.delete(group);
  for (const group of inPlacementOrder(engine, engine.strandedGroups)) {
    if (!group.stranded || group.move || group.queued || group.unmonitored) continue;
    const cause = event ?? group.cause;
    if (cause === null) continue;
    // It is placed when the pool is back (`membershipChanged`).
    if (group.startsWithCluster && lacksPool(engine, group)) continue;
    if (needsForcedFailover(engine, group)) {
      failOverOrQueue(engine, group, cause);
      continue;
    }
    if (waitForOwner(engine, group, cause)) continue;
    const home = preferredStart(engine, group);
    if (home) {
      startOnPreferred(engine, group, home, cause);
      continue;
    }
    if (group.owner && isUp(group.owner)) {
      restartOnOwner(engine, group, cause);
      continue;
    }
    if (group.owner?.member || engine.witnessArbitration) continue;
    failOverOrQueue(engine, group, cause);
  }
}

/** Moves the groups of a node whose cluster service is being stopped; those that no node can take go offline. */
export function moveGroupsOffStoppingNode(engine: Engine, node: NodeRun, cause: number): void {
  for (const group of inPlacementOrder(engine, node.groups)) {
    if (group.move) continue;
    if (group.live) cancelLiveMigration(engine, group, cause);
    if (group.queued) {
      engine.retryWaitingAfter = cause;
      continue;
    }
    group.tried = noNodes;
    const suits = (other: NodeRun): boolean => suitsProcessors(group, node, other);
    const { preempted, ...placement } = placeOrPreempt(engine, group, { trigger: 'node failure', suits });
    if (!placement.target) {
      stopWithNode(engine, group, placement, cause);
      continue;
    }
    const text = `Role ${group.subject.name} moves to ${placement.target.subject.name}${describePreemption(preempted)}: its node is being stopped`;
    const event = recordPlacement(engine, group, placement, { cause, text });
    preemptGroups(engine, preempted, group, event);
    beginMove(engine, group, placement.target, event);
  }
}

/**
 * Redirects a group whose target has left the membership, was paused or is being stopped. While a failed target is
 * still a member, the group waits for it.
 */
export function redirectMove(engine: Engine, group: GroupRun): void {
  if (!group.move) return;
  const { target, reason } = group.move;
  if (target.member && !target.paused && !target.stopping && !target.shuttingDown) return;
  endMove(group);
  if (group.owner && !isUp(group.owner)) {
    markStranded(engine, group);
    noteMembershipChange(engine, target.lastEvent ?? group.cause ?? 0);
    return;
  }
  group.tried = group.tried.filter((node) => node !== target);
  const placement = placeOrPreempt(engine, group, { trigger: 'best possible' });
  const { preempted } = placement;
  const goes = placement.target ? `moves to ${placement.target.subject.name}${describePreemption(preempted)}` : 'stays';
  const why = target.stopping || target.shuttingDown ? 'being stopped' : (exclusionOf(target) ?? 'down');
  const text = `Role ${group.subject.name} ${goes}: ${target.subject.name} is ${why}`;
  const cause = target.lastEvent ?? group.cause ?? 0;
  const event = recordPlacement(engine, group, placement, { cause, text });
  group.cause = event;
  preemptGroups(engine, preempted, group, event);
  const next = placement.target;
  // It stays on its owner: resources that failed on the way are started from scratch.
  if (next && next === group.owner) {
    group.stranded = false;
    forgetAttempts(group);
  } else if (next) beginMove(engine, group, next, event, reason);
  else if (group.owner?.stopping) stopWithNode(engine, group, placement, event);
  else if (group.owner && isUp(group.owner) && placement.lackingMemory.includes(group.owner))
    queueGroup(engine, group, event, { why: 'memory' });
  else retryFailed(engine, group, event);
}

/** Retries failed resources whose group was to fail over and stays. */
function retryFailed(engine: Engine, { resources }: GroupRun, cause: number): void {
  for (const resource of resources) {
    if (!resource.wanted || resource.state !== 'failed') continue;
    if (resource.part.resource.values.restart_action === 'none') leaveFailed(engine, resource, cause);
    else retryLater(engine, resource, cause);
  }
}
