/**
 * Failover: after the failure of a resource or a node, a group moves to another node that can take it. The failover
 * threshold limits failovers after the failure of a resource; only a threshold of 0 forbids the others, too.
 */
import { formatDuration } from '../../model/duration';
import type { Wording } from '../../run/event-log';
import type { PlacementTrigger } from '../../run/placements';
import type { Reason } from '../../run/waits';
import {
  beyondThreshold,
  decisiveTie,
  recordPlacement,
  rejectionOf,
  whyNoOtherNode,
  type Placement,
} from '../placement/placement';
import { describePreemption, placeOrPreempt } from '../placement/preemption';
import { updateReservation } from '../placement/reservations';
import { setUnplaced, whyUnplaced } from '../placement/unplaced';
import { hasReachedFailoverThreshold, startsByItself } from '../questions/groups';
import { withNode } from '../questions/nodes';
import { needsForcedFailover, whyNoPartner } from '../questions/replicas';
import type { RuleId } from '../rules';
import type { Engine } from '../state/engine';
import type { GroupRun, NodeRun, StayReason } from '../state/records';
import { beginMove } from './ownership';
import { preemptGroups } from './waiting';

const nodeLossRule: RuleId = 'node-loss-not-counted';

/** The result of an attempt to move a group after a failure. */
export interface Failover {
  /** Why the group stays; undefined if it moves. */
  readonly reason: Reason | undefined;
  /** The event of the decision. */
  readonly event: number;
  readonly placement: Placement;
  readonly thresholdReached: boolean;
}

/**
 * Lets a group stay on its node; `text` says why. If the node is gone, this is checked after each event, and only
 * reported when `why` changes; otherwise it is reported once at an instant, whichever resource has failed.
 */
function stay(
  engine: Engine,
  group: GroupRun,
  placement: Placement,
  cause: number,
  why: StayReason,
  text: string,
): Failover {
  const { subject, owner, lastStay, stranded } = group;
  const reason = whyUnplaced(engine, group, placement);
  setUnplaced(engine, group, reason);
  const thresholdReached = why === 'threshold';
  const isSame = lastStay?.why === why && lastStay.owner === owner;
  if (isSame && ((stranded && lastStay.stranded) || lastStay.time_ms === engine.now))
    return { reason, thresholdReached, placement, event: lastStay.event };
  const where = owner ? ` on ${owner.subject.name}` : '';
  const event = recordPlacement(engine, group, placement, {
    cause,
    text: `Role ${subject.name} stays${where}: ${text}`,
  });
  group.lastStay = { owner, why, event, stranded, time_ms: engine.now };
  return { reason, thresholdReached, placement, event };
}

function thresholdText({ part: { failoverThreshold, failoverPeriod } }: GroupRun): string {
  if (failoverThreshold === 0) return 'its failover threshold is 0';
  const count = `${failoverThreshold} failover${failoverThreshold === 1 ? '' : 's'}`;
  return `it has reached its failover threshold (${count} within ${formatDuration(failoverPeriod)})`;
}

function stayWithoutNode(engine: Engine, group: GroupRun, placement: Placement, cause: number): Failover {
  const isOfOwners = engine.nodeList.some((node) => rejectionOf(group, placement, node) === 'not_possible_owner');
  const named = isOfOwners ? ({ ...placement, rule: 'possible-owners-only' } as const) : placement;
  const noPartner = whyNoPartner(engine, group);
  if (noPartner === undefined)
    return stay(engine, group, named, cause, decisiveTie(placement) ?? 'no_node', whyNoOtherNode(placement));
  return stay(
    engine,
    group,
    named,
    cause,
    needsForcedFailover(engine, group) ? 'forced_quorum' : 'no_replica',
    noPartner,
  );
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
  if (isAtThreshold && (!hasLostNode || group.part.failoverThreshold === 0)) {
    const placement = { ...beyondThreshold(engine, group, trigger), rule: hasLostNode ? nodeLossRule : undefined };
    return stay(engine, group, placement, cause, 'threshold', thresholdText(group));
  }
  const placement = placeOrPreempt(engine, group, { trigger });
  const { target, preempted } = placement;
  if (!target) return stayWithoutNode(engine, group, placement, cause);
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
  return { reason: undefined, thresholdReached: false, placement, event };
}

/** Remembers that the group has tried a node in this chain of attempts. */
export function markTried(group: GroupRun, node: NodeRun): void {
  group.tried = withNode(group.tried, node);
}
