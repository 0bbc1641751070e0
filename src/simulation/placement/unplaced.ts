/** Why a placement has found no node for a group. */
import { placementReasons, type PlacementReason, type Reason } from '../../run/waits';
import { neededMb } from '../questions/groups';
import { availableMb } from '../questions/nodes';
import { whyNoPartner, whyNotPrimary } from '../questions/replicas';
import type { Engine } from '../state/engine';
import type { GroupRun, NodeRun } from '../state/records';
import { rejectionOf, type Placement } from './placement';

/** Only the failover threshold keeps a group from a node that is not rejected, unless the group would fail there. */
function whyNotTaken(group: GroupRun, node: NodeRun): PlacementReason {
  if (group.failedOn.includes(node)) return 'already_tried';
  return neededMb(group) > availableMb(group, node) ? 'memory' : 'threshold';
}

const noMemory: Reason = { why: 'memory' };

/** Returns why a placement that was just made has found no node. */
export function whyUnplaced(engine: Engine, group: GroupRun, placement: Placement): Reason {
  if (placement.lackingMemory.length > 0) return noMemory;
  const { owners } = group.part;
  let [closest, detail]: [PlacementReason, string | undefined] = ['down', undefined];
  for (const node of engine.nodeList) {
    const rejection = rejectionOf(group, placement, node);
    if (rejection === 'down' || rejection === 'ranked_lower') continue;
    const mayOwn = owners.keys.has(node.node.key);
    const ofReplica = mayOwn && rejection === 'not_possible_owner' ? whyNotPrimary(engine, group, node) : undefined;
    const own = rejection ?? whyNotTaken(group, node);
    const why = !mayOwn ? 'not_possible_owner' : ofReplica === undefined ? own : 'no_replica';
    if (placementReasons.indexOf(why) < placementReasons.indexOf(closest)) [closest, detail] = [why, ofReplica];
  }
  return { why: closest, detail: detail && (whyNoPartner(engine, group) ?? detail) };
}

/** Notes why a group has no node. One that was preempted keeps that reason while it finds no memory. */
export function setUnplaced(engine: Engine, group: GroupRun, reason: Reason): void {
  if (reason.why === 'memory' && group.queued && group.unplaced?.why === 'preempted') return;
  const isNew = group.unplaced?.why !== reason.why;
  group.unplaced = reason;
  if (isNew) engine.changedSubjects.push(group.subject);
}
