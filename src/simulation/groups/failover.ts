/**
 * Failover: a group that has failed moves to another node (`failOver`). One whose node is gone is stranded (`terminateGroup`) until
 * `placeStrandedGroups` finds it a node, which it also does for all groups when the cluster forms again.
 */
import { sayDuration } from '../../model/duration';
import type { Wording } from '../../run/event-log';
import type { Trigger } from '../../run/placements';
import { beyondThreshold, place, recordPlacement, rejectionOf } from '../placement/placement';
import type { Placement } from '../placement/placement';
import { placeOrPreempt, sayPreempted } from '../placement/preemption';
import { drawbackOf } from '../placement/preferences';
import {
  hasNoActiveDependents,
  hasReachedFailoverThreshold,
  inPlacementOrder,
  isActive,
  neededMb,
  startsByItself,
} from '../questions/groups';
import { availableMb, isUp, takesGroups, withNode } from '../questions/nodes';
import { canOwnAndAccess } from '../questions/obstacles';
import { lacksPool } from '../questions/storage';
import { keepFailed, terminate } from '../resources/resource';
import { isNever, timings } from '../rules';
import { record } from '../state/engine';
import type { Engine } from '../state/engine';
import { cancel, schedule } from '../state/planning';
import { noNodes } from '../state/records';
import type { GroupRun, NodeRun, ResourceRun } from '../state/records';
import { noteFailover } from './futile-retries';
import { cancelLiveMigration } from './live-migration';
import { beginMove, endMove, markStranded } from './ownership';
import { applyNoAutoStart, preemptGroups, queueGroup, restartOnOwner } from './waiting';

function staysText(group: GroupRun, why: string): string {
  const owner = group.owner ? ` on ${group.owner.subject.name}` : '';
  return `Group ${group.subject.name} stays${owner}: ${why}`;
}

/**
 * Records that a group stays. If its node is gone, this is asked again after each event, and reported only when the
 * answer changes; otherwise it is reported once at an instant, whichever resource has failed.
 */
function recordStay(engine: Engine, group: GroupRun, placement: Placement, cause: number, text: string): number {
  const { lastStay, stranded } = group;
  if (lastStay?.text === text && ((stranded && lastStay.stranded) || lastStay.time_ms === engine.now))
    return lastStay.event;
  const event = recordPlacement(engine, group, placement, { cause, text });
  group.lastStay = { text, event, stranded, time_ms: engine.now };
  return event;
}

/** The result of an attempt to move a group after a failure. */
export interface Failover {
  readonly moves: boolean;
  /** The event of the decision. */
  readonly event: number;
  readonly placement: Placement;
  readonly thresholdReached: boolean;
}

function thresholdText(count: number, period: string): string {
  if (count === 0) return 'its failover threshold is 0';
  return count === 1
    ? `it has reached its failover threshold (1 failover within ${period})`
    : `it has reached its failover threshold (${count} failovers within ${period})`;
}

/** Reports that a group stays because it has reached its failover threshold. */
function stayAtThreshold(engine: Engine, group: GroupRun, trigger: Trigger, cause: number): Failover {
  const count = group.part.failoverThreshold;
  const period = sayDuration(group.part.failoverPeriod);
  const text = staysText(group, thresholdText(count, period));
  const rule = trigger === 'node failure' ? ('crash-counts' as const) : undefined;
  const placement = { ...beyondThreshold(engine, group, trigger), rule };
  return { moves: false, thresholdReached: true, placement, event: recordStay(engine, group, placement, cause, text) };
}

const failsOverTo: Wording = ({ subject, node }) => `Group ${subject.name} fails over to ${node ?? ''}`;

const failsOverUnstarted: Wording = ({ subject, node }) =>
  `Group ${subject.name} fails over to ${node ?? ''} but is not started: its priority is no_auto_start`;

function failoverText(
  engine: Engine,
  group: GroupRun,
  target: NodeRun,
  preempted: readonly GroupRun[],
): string | Wording {
  if (!startsByItself(engine, group) && !group.resources.some(({ wanted }) => wanted)) return failsOverUnstarted;
  if (preempted.length === 0) return failsOverTo;
  return `Group ${group.subject.name} fails over to ${target.subject.name}${sayPreempted(preempted)}`;
}

/**
 * Moves a group to another node after a failure, if its failover threshold allows it and a node can take it. Returns
 * the result, with the event that gives the reason.
 */
export function failOver(engine: Engine, group: GroupRun, trigger: Trigger, cause: number): Failover {
  if (group.owner && trigger === 'resource failure') markTried(group, group.owner);
  const startsWithCluster = trigger === 'node failure' && group.startsWithCluster;
  if (!startsWithCluster && hasReachedFailoverThreshold(engine, group))
    return stayAtThreshold(engine, group, trigger, cause);
  const placement = placeOrPreempt(engine, group, { trigger });
  const { target, preempted } = placement;
  if (!target) {
    const text = staysText(group, 'no other node can host it');
    const all = engine.nodeList.map((node) => rejectionOf(group, placement, node));
    const rule = all.includes('not_possible_owner') ? ('possible-owners-only' as const) : undefined;
    const event = recordStay(engine, group, { ...placement, rule }, cause, text);
    return { moves: false, thresholdReached: false, placement, event };
  }
  group.lastStay = undefined;
  // After a node failure this is decided already, and an administrator may have ordered the group online since.
  if (trigger !== 'node failure') applyNoAutoStart(engine, group);
  const event = recordPlacement(engine, group, placement, {
    cause,
    text: failoverText(engine, group, target, preempted),
  });
  preemptGroups(engine, preempted, group, event);
  noteFailover(engine, group, target);
  markTried(group, target);
  beginMove(engine, group, target, event, startsWithCluster ? 'placement' : 'failure');
  return { moves: true, thresholdReached: false, placement, event };
}

/**
 * Handles a group whose node is gone and that no other node can take: from 2012 on it waits, in earlier versions it
 * fails.
 */
function queueOrFail(engine: Engine, group: GroupRun, { event, placement, thresholdReached }: Failover): void {
  if (!group.resources.some(({ wanted }) => wanted)) return;
  if (engine.cluster.profile.queuesGroups && !thresholdReached) {
    queueGroup(engine, group, event, placement.conflict);
    return;
  }
  for (const resource of group.resources) {
    if (!resource.wanted || resource.state === 'failed' || resource.part.providers.length > 0) continue;
    keepFailed(
      engine,
      resource,
      event,
      `${resource.subject.name} fails: its group ${thresholdReached ? 'has reached its failover threshold' : 'has no node to run on'}`,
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
  if (!startsWithCluster || !owner) return undefined;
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
    subject: group.subject,
    cause,
    text: `Group ${group.subject.name} waits up to ${sayDuration(left)} for ${node.subject.name}`,
  });
  group.cause = event;
  cancel(group.nextPlacement);
  group.nextPlacement = schedule(engine, left, { class: 'timer', group: group.part.position }, () => {
    group.nextPlacement = undefined;
    if (group.stranded && group.ownerWaitStart === engine.formedAt) engine.consequences.waitEnded(engine);
  });
  return true;
}

/**
 * Plans to place a group again that has reached its failover threshold: at its first retry at which an earlier
 * failover no longer counts.
 */
function placeAgainLater(engine: Engine, group: GroupRun, cause: number): void {
  const { failoverPeriod, failoverThreshold } = group.part;
  const counted = group.failovers.at(-failoverThreshold);
  const root = group.resources.find(({ wanted, part }) => wanted && part.providers.length === 0);
  const period = root?.part.resource.values.retry_period_on_failure ?? timings.never;
  const isPlanned = group.nextPlacement !== undefined && !group.nextPlacement.cancelled;
  if (isPlanned || failoverThreshold === 0 || counted === undefined || isNever(period)) return;
  group.cause = cause;
  const left = Math.max(0, counted + failoverPeriod - engine.now);
  const delay = (Math.floor(left / period) + 1) * period;
  group.nextPlacement = schedule(engine, delay, { class: 'timer', group: group.part.position }, () => {
    group.nextPlacement = undefined;
    if (group.stranded) engine.consequences.waitEnded(engine);
  });
}

/** Starts the group on a preferred owner after the cluster has formed again. This is not a failover. */
function startOnPreferred(engine: Engine, group: GroupRun, home: NodeRun, cause: number): void {
  const text = `Group ${group.subject.name} starts on ${home.subject.name}, a more preferred owner`;
  const placement = place(engine, group, { trigger: 'start', named: home });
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
    if (group.startsWithCluster && lacksPool(engine, group)) continue;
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
    if (group.owner?.member) continue;
    const failover = failOver(engine, group, 'node failure', cause);
    if (failover.moves) cancel(group.nextPlacement);
    else queueOrFail(engine, group, failover);
    if (failover.thresholdReached) placeAgainLater(engine, group, failover.event);
  }
}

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
  const ending = ready ?? resources.filter(isActive).reverse();
  for (const resource of ending) terminate(engine, resource, cause, stopsWithNode);
  return ending.length < active;
}

/** Remembers that the group has tried a node in this chain of attempts. */
export function markTried(group: GroupRun, node: NodeRun): void {
  group.tried = withNode(group.tried, node);
}
