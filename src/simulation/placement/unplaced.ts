/** Why a placement has found no node for a group. */
import { areSameCauses } from '../../run/causes';
import { rejectionTexts } from '../../run/rejections';
import type { Rejection } from '../../run/trace';
import { placementReasons, type PlacementReason, type Reason } from '../../run/waits';
import { neededMb } from '../questions/groups';
import { availableMb, isUp } from '../questions/nodes';
import { reachesSource, whyNoPartner, whyNotPrimary } from '../questions/replicas';
import type { Engine } from '../state/engine';
import type { GroupRun, NodeRun } from '../state/records';
import { rejectionOf, type Placement } from './placement';
import { refusalCauses, type NodeRefusal } from './refusals';

/** Why a node cannot take a role, to follow the name of the node. */
export function describeRejection(reason: Rejection): string {
  if (reason === 'already_tried') return 'it is already the owner';
  return reason === 'threshold' ? 'the role has reached its failover threshold' : `it ${rejectionTexts[reason][0]}`;
}

/** Only the failover threshold keeps a group from a node that is not rejected, unless the group would fail there. */
function whyNotTaken(group: GroupRun, node: NodeRun): 'already_tried' | 'memory' | 'threshold' {
  if (group.failedOn.includes(node)) return 'already_tried';
  return neededMb(group) > availableMb(group, node) ? 'memory' : 'threshold';
}

/** Checks whether the replicas of a group let it fail over to a node by itself. */
function isFailoverPartner(engine: Engine, group: GroupRun, node: NodeRun): boolean {
  return (
    node !== group.owner &&
    whyNotPrimary(engine, group, node) === undefined &&
    group.part.disks.every((disk) => reachesSource(engine, node, disk))
  );
}

const noMemory: Reason = { why: 'memory' };

/** Returns why a placement that was just made has found no node. What keeps a failover partner out says more than other replicas. */
export function whyUnplaced(engine: Engine, group: GroupRun, placement: Placement): Reason {
  const { length: fullNodes } = placement.lackingMemory;
  if (fullNodes > 0 && fullNodes === engine.nodeList.filter(isUp).length) return noMemory;
  const refusals: NodeRefusal[] = [];
  const { owners } = group.part;
  let [closest, detail]: [PlacementReason, string | undefined] = ['down', undefined];
  let ofPartner: string | undefined;
  for (const node of engine.nodeList) {
    const rejection = rejectionOf(group, placement, node);
    if (rejection === 'down' || rejection === 'ranked_lower') continue;
    const mayOwn = owners.keys.has(node.node.key);
    const ofReplica = mayOwn && rejection === 'not_possible_owner' ? whyNotPrimary(engine, group, node) : undefined;
    const own = rejection ?? whyNotTaken(group, node);
    const why = !mayOwn ? 'not_possible_owner' : ofReplica === undefined ? own : 'no_replica';
    refusals.push({ node, why });
    if (placementReasons.indexOf(why) < placementReasons.indexOf(closest)) [closest, detail] = [why, ofReplica];
    if (group.part.hasReplicas && isFailoverPartner(engine, group, node))
      ofPartner ??= `${node.subject.name} has all data, but ${describeRejection(mayOwn ? own : 'not_possible_owner')}`;
  }
  if (fullNodes > 0) return { why: 'memory', causes: refusalCauses(engine, group, refusals) };
  return {
    why: closest,
    detail: detail && (ofPartner ?? whyNoPartner(engine, group) ?? detail),
    causes: closest === 'threshold' || closest === 'isolated' ? undefined : refusalCauses(engine, group, refusals),
  };
}

/** Notes why a group has no node. One that was preempted keeps that reason while it finds no memory. */
export function setUnplaced(engine: Engine, group: GroupRun, reason: Reason): void {
  const { unplaced, queued } = group;
  const staysPreempted = reason.why === 'memory' && queued && unplaced?.why === 'preempted';
  const isNew = (!staysPreempted && unplaced?.why !== reason.why) || !areSameCauses(unplaced.causes, reason.causes);
  group.unplaced = staysPreempted ? { ...unplaced, causes: reason.causes } : reason;
  if (isNew) engine.changedSubjects.push(group.subject);
}
