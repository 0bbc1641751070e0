/**
 * SQL Server availability groups. The replica on the owner of the group is the primary; where the group may go is
 * decided by `whyNotPrimary` (questions/replicas.ts).
 */
import { present } from '../../util/arrays';
import { inContact } from '../questions/networks';
import { isUp, takesGroups } from '../questions/nodes';
import { needsForcedFailover, replicaOn, riskOfFailover, type DataRisk } from '../questions/replicas';
import { record, type Engine } from '../state/engine';
import type { ReplicaRun } from '../state/infrastructure';
import type { GroupRun, NodeRun } from '../state/records';
import { lossDetails, promote, reviewSecondary } from '../storage/replication';
import { mayMove, moveGroup, type MoveOrder } from './moves';
import { restartOnOwner, stopWaiting } from './waiting';

/** Makes the replica on the owner of each availability group its primary, and reviews the others. */
export function reviewAvailabilityGroups(engine: Engine, cause: number): void {
  for (const set of engine.infrastructure.availabilityGroups.values()) {
    const group = engine.groups.of(set.group);
    const { owner } = group;
    const primary = replicaOn(engine, group, owner);
    if (!owner || !primary) continue;
    const last = primary.state === 'primary' ? cause : promote(engine, set, primary, cause);
    const primaryNodes = isUp(owner) && !set.needsForcedFailover ? [owner] : [];
    for (const replica of set.replicas) {
      const node = engine.nodes.get(replica.key);
      const hasContact = node !== undefined && isUp(node) && inContact(engine, owner, node);
      const secondaryNodes = () => present(node);
      if (replica !== primary)
        reviewSecondary(engine, set, replica, { primaryNodes, secondaryNodes, hasContact }, last);
    }
  }
}

/** Notes which replicas are down as the cluster stops. Only the others are known to be as it has recorded them. */
export function noteQuorumLoss({ infrastructure, nodes }: Engine): void {
  const isRunning = (node: NodeRun | undefined): boolean => node !== undefined && isUp(node);
  for (const set of infrastructure.availabilityGroups.values())
    set.unconfirmed = set.replicas.filter(({ key }) => !isRunning(nodes.get(key)));
}

/** Returns why a forced failover of the group to a replica may lose data; undefined if it loses none. */
export function riskOfGroupFailover(engine: Engine, group: GroupRun, next: ReplicaRun): DataRisk | undefined {
  const set = engine.infrastructure.availabilityGroups.get(group.part);
  return riskOfFailover(replicaOn(engine, group, group.owner), next, set?.needsForcedFailover ? set.unconfirmed : []);
}

function forcedMoveTo(target: NodeRun): MoveOrder {
  return { target, mode: 'quick', failoverMode: 'forced' };
}

/** Checks whether a forced failover of the group to a node would be carried out. After forced quorum, that can be its primary. */
export function mayForceGroupFailover(engine: Engine, group: GroupRun, target: NodeRun): boolean {
  if (!replicaOn(engine, group, target)) return false;
  if (target !== group.owner) return mayMove(engine, group, forcedMoveTo(target));
  return engine.running && needsForcedFailover(engine, group) && takesGroups(target);
}

/** Makes the replica on a node the primary on order of an administrator, even if it lacks data. */
export function forceGroupFailover(engine: Engine, group: GroupRun, target: NodeRun, cause: number): void {
  const set = engine.infrastructure.availabilityGroups.get(group.part);
  const next = replicaOn(engine, group, target);
  if (!set || !next || !mayForceGroupFailover(engine, group, target)) {
    moveGroup(engine, group, forcedMoveTo(target), cause);
    return;
  }
  const mayLoseData = riskOfGroupFailover(engine, group, next) !== undefined;
  const stays = target === group.owner;
  const event = record(engine, {
    kind: 'group',
    code: 'forced_failover',
    subject: group.subject,
    node: next.name,
    cause,
    text: `${set.subject.name} is forced to fail over to ${next.name}: ${mayLoseData ? 'data may be' : 'no data is'} lost`,
    details: lossDetails(engine, set, next, mayLoseData),
    sets: stays ? stopWaiting(group) : [],
  });
  set.needsForcedFailover = false;
  if (stays) {
    restartOnOwner(engine, group, event);
    engine.infrastructure.replicasChanged = event;
  } else moveGroup(engine, group, forcedMoveTo(target), event);
}
