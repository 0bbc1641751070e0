/**
 * Detects when retries are futile, so that a run can end. Windows retries a failed resource indefinitely; the run ends
 * once the next retry can only fail like an earlier one. A series is one round of restarts, up to the restart
 * threshold. What is noted here is valid until something outside the group changes (`outsideChanges` of the engine).
 */
import { sayDuration } from '../../model/duration';
import { couldEverHost } from '../placement/placement';
import { mayFit } from '../placement/preemption';
import { withNode } from '../questions/nodes';
import type { Engine } from '../state/engine';
import type { Repetition } from '../state/planning';
import { noNodes } from '../state/records';
import type { GroupRun, NodeRun, ResourceRun } from '../state/records';

/**
 * Notes that a series has failed on the owner, and returns when the next one is futile: a series had failed on this
 * node before, nothing has changed since, and no other node will be tried.
 */
export function noteFailedSeries(engine: Engine, resource: ResourceRun): Repetition {
  const { outsideChanges } = engine;
  const { owner } = resource.group;
  const hasFailedHereBefore = owner !== undefined && resource.seriesFailedOn.includes(owner);
  if (owner) resource.seriesFailedOn = withNode(resource.seriesFailedOn, owner);
  resource.failedSeries += 1;
  const period = sayDuration(resource.part.resource.values.retry_period_on_failure);
  return {
    text: `${resource.subject.name} is restarted every ${period}`,
    settled: () =>
      hasFailedHereBefore &&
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
  const seriesInPeriod = Math.ceil(group.part.failoverPeriod / part.resource.values.retry_period_on_failure);
  return failedSeries > 2 * (seriesInPeriod + 1);
}

/**
 * Notes that the group has failed on its owner, after forgetting outdated notes. A lack of memory does not count:
 * memory may become free at any time.
 */
export function noteFailure(engine: Engine, { group, lacksMemory }: ResourceRun): void {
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

/** Notes a failover to a node where the group has failed before: it goes in a circle. */
export function noteFailover(engine: Engine, group: GroupRun, target: NodeRun): void {
  if (group.failedOnAsOf === engine.outsideChanges && group.failedOn.includes(target)) group.returnsToFailed = true;
}

/**
 * Counts the other nodes with enough memory as failed, if the group fails over to a node where a series has failed: the
 * placement policy will ignore them the next time, too.
 */
export function noteIgnoredNodes(engine: Engine, group: GroupRun, target: NodeRun): void {
  if (!group.resources.some(({ seriesFailedOn }) => seriesFailedOn.includes(target))) return;
  for (const node of engine.nodeList)
    if (node !== target && mayFit(engine, group, node)) group.failedOn = withNode(group.failedOn, node);
}

/**
 * Returns when restarts that never reach their threshold are futile: until something changes. Undefined if the last
 * restart brought the resource online.
 */
export function endlessRestart(engine: Engine, { wasOnline, subject }: ResourceRun): Repetition | undefined {
  const { outsideChanges } = engine;
  if (wasOnline) return undefined;
  return { text: `${subject.name} is restarted repeatedly`, settled: () => engine.outsideChanges === outsideChanges };
}
