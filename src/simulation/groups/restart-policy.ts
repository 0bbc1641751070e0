/**
 * The restart policy of a failed resource: restarts on its node, then a failover of its group, then retries. A series is
 * one round of restarts, up to the restart threshold.
 *
 * Windows retries indefinitely, but a run has to end. Each retry is therefore planned with a `Repetition`, which says
 * when it is futile: it can only fail like an earlier one. The functions at the end keep the notes for that; they are
 * valid until something outside the group changes (`outsideChanges` of the engine).
 */
import { formatDuration } from '../../model/duration';
import { couldEverHost, placeGroup, recordPlacement } from '../placement/placement';
import { describePreemption, groupsToPreempt, mayFit, mayPreempt } from '../placement/preemption';
import { claimedMb, hasReachedFailoverThreshold, isActive } from '../questions/groups';
import { availableMb, isOnExcludedNode, isUp, withNode } from '../questions/nodes';
import { canOwnAndAccess, alwaysFailsOn } from '../questions/obstacles';
import { leaveFailed, reserveMemoryAgain, terminate, tryAgain } from '../resources/resource';
import { isNever } from '../rules';
import type { Engine, Failure } from '../state/engine';
import { cancel, type Repetition, type Task, type TaskRank } from '../state/planning';
import { noNodes, type GroupRun, type NodeRun, type ResourceRun } from '../state/records';
import { failOver, markTried, type Failover } from './failover';
import { cancelLiveMigration } from './live-migration';
import { preemptGroups, queueGroup } from './waiting';

function retryRank({ group, part }: ResourceRun): TaskRank {
  return { class: 'timer', group: group.part.position, resource: part.position };
}

/**
 * Removes restarts before a time, in ms, in place, because there may be tens of thousands. Returns whether there were
 * any.
 */
function forgetBefore(restarts: number[], time_ms: number): boolean {
  let count = 0;
  while ((restarts[count] ?? time_ms) < time_ms) count += 1;
  if (count > 0) restarts.splice(0, count);
  return count > 0;
}

/**
 * Plans to restart a failed resource on its node, if its threshold allows it. Returns whether it does. `isRepeated`: nothing
 * outside the group has changed since its last failure.
 */
function restartInPlace(engine: Engine, resource: ResourceRun, cause: number, isRepeated: boolean): boolean {
  const { group, part } = resource;
  const { restart_threshold, restart_period, restart_delay } = part.resource.values;
  const { restarts } = resource;
  const wasRestarted = restarts.length > 0;
  // Restarts that leave the period as fast as new ones come never reach the threshold. A wait for a repair does not count.
  const hasOutlastedPeriod = forgetBefore(restarts, engine.now - restart_period) && isRepeated;
  if (restarts.length >= restart_threshold) return false;
  // Endless restarts need some time, or the run would never leave this instant.
  const shortest = Math.max(restart_delay, 1);
  const isNeverReached = restart_threshold * shortest > restart_period;
  const repetition =
    hasOutlastedPeriod || (isNeverReached && wasRestarted) ? endlessRestart(engine, resource) : undefined;
  restarts.push(engine.now);
  resource.halted = 'restarts';
  reserveMemoryAgain(group);
  const rank = retryRank(resource);
  const again = (): void => {
    tryAgain(engine, resource, cause);
  };
  resource.retry = engine.queue.add(engine.now + (repetition ? shortest : restart_delay), rank, again, repetition);
  return true;
}

/** Retries a resource that had failed on a paused node: at the planned time, or now if that is over. */
export function resumeRetry(engine: Engine, resource: ResourceRun, { time_ms, run, repetition }: Task): void {
  if (resource.state !== 'failed' || !resource.halted) return;
  resource.retry = engine.queue.add(Math.max(time_ms, engine.now), retryRank(resource), run, repetition);
}

/** Tries a failed resource again, with all its restarts and on all nodes. */
function beginSeries(engine: Engine, resource: ResourceRun, cause: number): void {
  resource.restarts.length = 0;
  resource.group.tried = noNodes;
  // A retry without a failover does not show whether the next failover preempts again.
  resource.group.hasPreempted &&= hasReachedFailoverThreshold(engine, resource.group);
  tryAgain(engine, resource, cause);
}

/** Retries the resources whose groups could not fail over while nodes were out of contact. */
export function retryAfterLostContact(engine: Engine, cause: number): void {
  for (const resource of engine.failedWithoutContact) {
    const { state, halted, group } = resource;
    if (state === 'failed' && halted === 'given_up' && !group.move && group.owner && isUp(group.owner))
      beginSeries(engine, resource, cause);
  }
  engine.failedWithoutContact.clear();
}

/** Plans the next series of attempts after the retry period of the resource. */
function planRetry(engine: Engine, resource: ResourceRun, cause: number): void {
  const period = resource.part.retryPeriod;
  if (isNever(period)) return;
  const retry = (): void => {
    resource.retries += 1;
    beginSeries(engine, resource, cause);
  };
  resource.retry = engine.queue.add(
    engine.now + period,
    retryRank(resource),
    retry,
    noteFailedSeries(engine, resource),
  );
}

/** Leaves the resource failed, and retries it after its retry period. */
export function retryLater(engine: Engine, resource: ResourceRun, cause: number): void {
  const { owner } = resource.group;
  if (owner && alwaysFailsOn(resource, owner)) resource.isKnownBroken = true;
  leaveFailed(engine, resource, cause);
  planRetry(engine, resource, cause);
}

/**
 * Checks whether a failed group has to wait: it can no longer use the nodes on which it has failed, and another node
 * only lacks memory or has a group of its anti-affinity class.
 */
function mustWaitForNode(engine: Engine, group: GroupRun, { placement, thresholdReached }: Failover): boolean {
  if (!engine.cluster.profile.queuesGroups || thresholdReached || group.resources.some(isActive)) return false;
  const canReturn = group.failedOn.some((node) => canOwnAndAccess(engine, group, node));
  return !canReturn && (placement.lackingMemory.length > 0 || placement.affinityConflict);
}

/**
 * Preempts groups of lower priority on the same node for a virtual machine that found no memory beside others of its
 * group, unless the whole group can move. Returns whether there will be enough memory.
 */
function preemptOnOwner(engine: Engine, { group, part }: ResourceRun, cause: number): boolean {
  const { owner } = group;
  if (!owner) return false;
  // Groups are being preempted already.
  if (claimedMb(group) <= availableMb(group, owner)) return true;
  const preempted = mayPreempt(engine, group) ? groupsToPreempt(group, owner, claimedMb(group)) : undefined;
  if (!preempted) return false;
  markTried(group, owner);
  const placement = placeGroup(engine, group, { trigger: 'resource failure' });
  const mayFailOver =
    part.resource.values.restart_action === 'restart_and_fail_over' && !hasReachedFailoverThreshold(engine, group);
  if (placement.target && mayFailOver) return false;
  const decision = { ...placement.decision, chosen: owner.position, rankedBy: 'no_failover' as const };
  const text = `Role ${group.subject.name} stays on ${owner.subject.name}${describePreemption(preempted)}`;
  const staying = { ...placement, decision, target: owner, rule: 'preempt-lowest-first' } as const;
  preemptGroups(engine, preempted, group, recordPlacement(engine, group, staying, { cause, text }));
  return true;
}

/**
 * Handles a resource without restarts left: its group fails over if the resource requires it and another node can
 * take it. Otherwise the group waits, or the resource stays failed.
 */
function failOverOrRetry(engine: Engine, resource: ResourceRun, cause: number): void {
  const { group, part } = resource;
  if (part.resource.values.restart_action !== 'restart_and_fail_over') {
    retryLater(engine, resource, cause);
    return;
  }
  const failover = failOver(engine, group, 'resource failure', cause);
  const { target } = failover.placement;
  if (target) noteIgnoredNodes(engine, group, target);
  if (!failover.reason) return;
  if (failover.placement.decision.rejected.some(({ value }) => value === 'isolated'))
    engine.failedWithoutContact.add(resource);
  if (mustWaitForNode(engine, group, failover))
    queueGroup(engine, group, failover.event, failover.reason, failover.placement.affinityConflict);
  else retryLater(engine, resource, failover.event);
}

/**
 * Handles a failure by the restart policy: restart in place, then failover, then wait. A live migration of the group is
 * canceled.
 */
function applyRestartPolicy(engine: Engine, { resource, cause }: Failure): void {
  const { group, part } = resource;
  if (group.live) cancelLiveMigration(engine, group, cause);
  if (!resource.wanted && resource.state === 'failed') {
    terminate(
      engine,
      resource,
      cause,
      `${resource.subject.name} is offline: it failed while it was being taken offline`,
    );
    return;
  }
  if (resource.state !== 'failed' || group.move || group.stopsWithNode || isOnExcludedNode(group)) return;
  cancel(resource.retry);
  if (part.resource.values.restart_action === 'none') {
    leaveFailed(engine, resource, cause);
    return;
  }
  const isRepeated = group.failedOnAsOf === engine.outsideChanges;
  noteFailure(engine, resource);
  if (restartInPlace(engine, resource, cause, isRepeated)) return;
  if (!resource.lacksMemory || !engine.cluster.profile.queuesGroups) {
    failOverOrRetry(engine, resource, cause);
    return;
  }
  engine.groupsLackingMemory.add(group);
  if (preemptOnOwner(engine, resource, cause)) planRetry(engine, resource, cause);
  else failOverOrRetry(engine, resource, cause);
}

/** Handles the failures of resources by their restart policies. */
export function handleFailures(engine: Engine): void {
  const { failures } = engine;
  if (failures.length === 0) return;
  for (const failure of failures.splice(0)) applyRestartPolicy(engine, failure);
}

/**
 * Notes that a series has failed on the owner, and returns when the next one is futile: a series had failed on this
 * node before, nothing has changed since, and no other node will be tried.
 */
function noteFailedSeries(engine: Engine, resource: ResourceRun): Repetition {
  const { outsideChanges } = engine;
  const { owner, part } = resource.group;
  const mayFailOverLater = hasReachedFailoverThreshold(engine, resource.group) && !isNever(part.failoverPeriod);
  const hasFailedHereBefore = owner !== undefined && resource.seriesFailedOn.includes(owner);
  if (owner) resource.seriesFailedOn = withNode(resource.seriesFailedOn, owner);
  resource.failedSeries += 1;
  const period = formatDuration(resource.part.retryPeriod);
  return {
    text: `${resource.subject.name} is restarted every ${period}`,
    blockedFor_ms: mayFailOverLater ? part.failoverPeriod + resource.part.retryPeriod : 0,
    settled: () =>
      hasFailedHereBefore &&
      !resource.group.hasPreempted &&
      engine.outsideChanges === outsideChanges &&
      (hasFailedForTooLong(resource) || !hasUntriedNode(engine, resource)),
  };
}

/** Checks whether the group may still fail over to a node where it has not failed yet. */
function hasUntriedNode(engine: Engine, { group, part }: ResourceRun): boolean {
  if (part.resource.values.restart_action !== 'restart_and_fail_over' || group.returnsToFailed) return false;
  if (group.part.failoverThreshold === 0) return false;
  return engine.nodeList.some(
    (node) =>
      node !== group.owner &&
      !group.failedOn.includes(node) &&
      couldEverHost(engine, group, node) &&
      mayFit(engine, group, node),
  );
}

/**
 * Checks whether the resource has failed for more than two failover periods. If a node is untried after that, it is
 * full whenever the group needs it.
 */
function hasFailedForTooLong({ group, part, failedSeries }: ResourceRun): boolean {
  const seriesInPeriod = Math.ceil(group.part.failoverPeriod / part.retryPeriod);
  return failedSeries > 2 * (seriesInPeriod + 1);
}

/**
 * Notes that the group has failed on its owner, after forgetting outdated notes. A lack of memory does not count:
 * memory may become free at any time.
 */
function noteFailure(engine: Engine, { group, lacksMemory }: ResourceRun): void {
  if (group.failedOnAsOf !== engine.outsideChanges) {
    group.failedOnAsOf = engine.outsideChanges;
    group.failedOn = noNodes;
    group.returnsToFailed = false;
    for (const resource of group.resources) {
      resource.seriesFailedOn = noNodes;
      resource.failedSeries = 0;
    }
  }
  if (group.owner && !lacksMemory) group.failedOn = withNode(group.failedOn, group.owner);
}

/**
 * Counts the other nodes with enough memory as failed, if the group fails over to a node where a series has failed. The
 * placement has preferred that node to them and would do so again; as untried nodes they would keep the run going.
 */
function noteIgnoredNodes(engine: Engine, group: GroupRun, target: NodeRun): void {
  if (!group.resources.some(({ seriesFailedOn }) => seriesFailedOn.includes(target))) return;
  for (const node of engine.nodeList)
    if (node !== target && mayFit(engine, group, node)) group.failedOn = withNode(group.failedOn, node);
}

/**
 * Returns when restarts that never reach their threshold are futile: until something changes. Undefined if the last
 * restart brought the resource online.
 */
function endlessRestart(engine: Engine, { wasOnline, subject }: ResourceRun): Repetition | undefined {
  const { outsideChanges } = engine;
  if (wasOnline) return undefined;
  return { text: `${subject.name} is restarted repeatedly`, settled: () => engine.outsideChanges === outsideChanges };
}
