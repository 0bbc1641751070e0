/**
 * Failover: after the failure of a resource or a node, a group moves to another node that can take it. The failover
 * threshold limits failovers after the failure of a resource; only a threshold of 0 forbids the others, too.
 */
import { formatDuration } from '../../model/duration';
import type { Wording } from '../../run/event-log';
import type { PlacementTrigger } from '../../run/placements';
import { beyondThreshold, recordPlacement, rejectionOf, whyNoOtherNode, type Placement } from '../placement/placement';
import { describePreemption, placeOrPreempt } from '../placement/preemption';
import { updateReservation } from '../placement/reservations';
import { hasReachedFailoverThreshold, startsByItself } from '../questions/groups';
import { withNode } from '../questions/nodes';
import { whyNoPartner } from '../questions/replicas';
import type { RuleId } from '../rules';
import type { Engine } from '../state/engine';
import type { GroupRun, NodeRun } from '../state/records';
import { beginMove } from './ownership';
import { preemptGroups } from './waiting';

const nodeLossRule: RuleId = 'node-loss-not-counted';

function staysText(group: GroupRun, why: string): string {
  const owner = group.owner ? ` on ${group.owner.subject.name}` : '';
  return `Role ${group.subject.name} stays${owner}: ${why}`;
}

/**
 * Records that a group stays on its node. If the node is gone, this is checked after each event, and only reported when
 * the reason changes; otherwise it is reported once at an instant, whichever resource has failed.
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
function stayAtThreshold(engine: Engine, group: GroupRun, trigger: PlacementTrigger, cause: number): Failover {
  const count = group.part.failoverThreshold;
  const period = formatDuration(group.part.failoverPeriod);
  const text = staysText(group, thresholdText(count, period));
  const rule = trigger === 'node failure' ? nodeLossRule : undefined;
  const placement = { ...beyondThreshold(engine, group, trigger), rule };
  return { moves: false, thresholdReached: true, placement, event: recordStay(engine, group, placement, cause, text) };
}

/** Leaves a group offline until it is ordered online, if it does not start automatically. */
export function applyNoAutoStart(engine: Engine, group: GroupRun): void {
  if (startsByItself(engine, group)) return;
  for (const resource of group.resources) resource.wanted = false;
  updateReservation(group);
}

const failsOverTo: Wording = ({ subject, node }) => `Role ${subject.name} fails over to ${node ?? ''}`;

const failsOverUnstarted: Wording = ({ subject, node }) =>
  `Role ${subject.name} fails over to ${node ?? ''} but is not started: its priority is no_auto_start`;

function failoverText(
  engine: Engine,
  group: GroupRun,
  target: NodeRun,
  preempted: readonly GroupRun[],
): string | Wording {
  if (!startsByItself(engine, group) && !group.resources.some(({ wanted }) => wanted)) return failsOverUnstarted;
  if (preempted.length === 0) return failsOverTo;
  return `Role ${group.subject.name} fails over to ${target.subject.name}${describePreemption(preempted)}`;
}

/**
 * Moves a group to another node after a failure, if its failover threshold allows it and a node can take it. Returns
 * the result, with the event that gives the reason.
 */
export function failOver(engine: Engine, group: GroupRun, trigger: PlacementTrigger, cause: number): Failover {
  if (group.owner && trigger === 'resource failure') markTried(group, group.owner);
  const hasLostNode = trigger === 'node failure';
  const isAtThreshold = !(hasLostNode && group.startsWithCluster) && hasReachedFailoverThreshold(engine, group);
  if (isAtThreshold && (!hasLostNode || group.part.failoverThreshold === 0))
    return stayAtThreshold(engine, group, trigger, cause);
  const placement = placeOrPreempt(engine, group, { trigger });
  const { target, preempted } = placement;
  if (!target) {
    const text = staysText(group, whyNoPartner(engine, group) ?? whyNoOtherNode(placement));
    const all = engine.nodeList.map((node) => rejectionOf(group, placement, node));
    const rule = all.includes('not_possible_owner') ? ('possible-owners-only' as const) : placement.rule;
    const event = recordStay(engine, group, { ...placement, rule }, cause, text);
    return { moves: false, thresholdReached: false, placement, event };
  }
  group.lastStay = undefined;
  // After a node failure this is decided already, and an administrator may have ordered the group online since.
  if (!hasLostNode) applyNoAutoStart(engine, group);
  const event = recordPlacement(engine, group, isAtThreshold ? { ...placement, rule: nodeLossRule } : placement, {
    cause,
    text: failoverText(engine, group, target, preempted),
  });
  preemptGroups(engine, preempted, group, event);
  // Back on a node where it has failed, the group goes in a circle: further retries are futile (restart-policy.ts).
  if (group.failedOnAsOf === engine.outsideChanges && group.failedOn.includes(target)) group.returnsToFailed = true;
  markTried(group, target);
  beginMove(engine, group, target, event, hasLostNode ? 'placement' : 'failure');
  return { moves: true, thresholdReached: false, placement, event };
}

/** Remembers that the group has tried a node in this chain of attempts. */
export function markTried(group: GroupRun, node: NodeRun): void {
  group.tried = withNode(group.tried, node);
}
