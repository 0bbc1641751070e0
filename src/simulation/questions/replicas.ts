/** Questions about replicas: which copy may become the primary, and whether the copies of a disk work. */
import type { Engine } from '../state/engine';
import { mayLackData, type ReplicaRun, type ReplicaSet, type ReplicatedDiskRun } from '../state/infrastructure';
import type { GroupRun, NodeRun } from '../state/records';
import { replicaVolumeKey } from '../structure/infrastructure';
import type { DiskPart } from '../structure/structure';
import { isCutOffFromStorage } from './mirrors';
import { isFailedMember, isUp } from './nodes';
import { keepsQuorum } from './quorum';
import { hasPathTo, lacksSource, storageState } from './storage';

/**
 * How an availability group changes its primary: by a decision of the cluster, or on order of an administrator, who
 * may accept the loss of data (*Failover and failover modes*).
 */
export type FailoverMode = 'automatic' | 'planned' | 'forced';

/** Returns the replica of the availability group of a group on a node. */
export function replicaOn(engine: Engine, { part }: GroupRun, node: NodeRun | undefined): ReplicaRun | undefined {
  return engine.infrastructure.availabilityGroups.get(part)?.replicas.find(({ key }) => key === node?.node.key);
}

/**
 * Checks whether a group is an availability group that stays offline, even on its primary, until it is forced to fail
 * over (*Perform a forced manual failover of an availability group*).
 */
export function needsForcedFailover({ infrastructure }: Engine, { part }: GroupRun): boolean {
  return part.hasReplicas && infrastructure.availabilityGroups.get(part)?.needsForcedFailover === true;
}

const afterForcedQuorum = 'after forced quorum it needs a forced failover';

/** Why a replica may lack data. `unconfirmed`: its node was down when quorum was lost, so its recorded state proves nothing. */
export type DataRisk = 'asynchronous' | 'outdated' | 'unconfirmed';

/** Returns why a forced failover from one replica to another may lose data; undefined if it loses none. */
export function riskOfFailover(
  primary: ReplicaRun | undefined,
  next: ReplicaRun,
  unconfirmed: readonly ReplicaRun[] = [],
): DataRisk | undefined {
  if (next === primary) return undefined;
  if (!mayLackData(primary, next)) return unconfirmed.includes(next) ? 'unconfirmed' : undefined;
  return next.state === 'outdated' ? 'outdated' : 'asynchronous';
}

/** Returns why the destination of a disk does not take over by itself; undefined if it does. */
export function whyNotAutomatic({ destination: { name, state, settings } }: ReplicatedDiskRun): string | undefined {
  if (state === 'outdated') return `the replica on ${name} is outdated`;
  if (settings.isAutomatic) return undefined;
  return `the replica on ${name} ${settings.isSynchronous ? 'only fails over manually' : 'is asynchronous'}`;
}

/** Returns why the cluster does not reverse a disk of the group for a node that only has a path to its replica. */
function whyNotReversed(engine: Engine, { part }: GroupRun, node: NodeRun): string | undefined {
  for (const disk of part.disks) {
    const destination = engine.infrastructure.replicatedDisks.get(disk.key)?.destination;
    if (!destination || destination.settings.isAutomatic || engine.faults.withoutSource.has(disk.key)) continue;
    if (!reachesSource(engine, node, disk) && reachesCopy(engine, node, disk, destination))
      return `the replica on ${destination.name} ${destination.settings.isSynchronous ? 'only fails over manually' : 'is asynchronous'}`;
  }
  return undefined;
}

/** Returns why the replicas of a group do not let it fail over to a node; undefined if they do, or if it has none. */
export function whyNotPrimary(
  engine: Engine,
  group: GroupRun,
  node: NodeRun,
  mode: FailoverMode = 'automatic',
): string | undefined {
  if (!group.part.hasReplicas) return undefined;
  if (mode !== 'forced' && needsForcedFailover(engine, group)) return afterForcedQuorum;
  if (node === group.owner) return undefined;
  if (!group.part.availabilityGroup) return mode === 'automatic' ? whyNotReversed(engine, group, node) : undefined;
  const [primary, next] = [replicaOn(engine, group, group.owner), replicaOn(engine, group, node)];
  if (!next) return `${node.subject.name} has no replica`;
  if (mode === 'forced' || !primary || next.isSynchronized) return undefined;
  for (const replica of [primary, next]) {
    const { name, settings } = replica;
    if (mode === 'planned' && !settings.isSynchronous)
      return `the replica on ${name} is asynchronous, so it needs 'switch over'`;
    if (mode === 'planned' || (settings.isSynchronous && settings.isAutomatic)) continue;
    const who = replica === primary ? 'the primary' : `the replica on ${name}`;
    return `${who} ${settings.isSynchronous ? 'only fails over manually' : 'is asynchronous'}`;
  }
  return next.state === 'outdated' ? `the replica on ${next.name} is outdated` : undefined;
}

/** Returns why no running node can take over an availability group by itself; undefined if replicas are not the reason. */
export function whyNoPartner(engine: Engine, group: GroupRun, mode?: FailoverMode): string | undefined {
  if (needsForcedFailover(engine, group)) return afterForcedQuorum;
  const others = engine.nodeList.filter((node) => node !== group.owner && isUp(node) && replicaOn(engine, group, node));
  const reasons = others.map((node) => whyNotPrimary(engine, group, node, mode));
  return reasons.length === 0 || reasons.includes(undefined) ? undefined : [...new Set(reasons)].join(', and ');
}

/** Checks whether one of the two copies of a disk works, whoever can access it. */
export function isCopyWorking(engine: Engine, { disk }: ReplicatedDiskRun, { key }: ReplicaRun): boolean {
  const volume = key === disk.storage?.key ? disk.key : replicaVolumeKey(disk.key);
  return storageState(engine, key) === 'online' && !engine.faults.volumes.has(volume);
}

/** Checks whether a node has a path to one of the two copies of a disk. */
export function reachesCopy(engine: Engine, node: NodeRun, disk: DiskPart, { key }: ReplicaRun): boolean {
  return hasPathTo(engine, node, key === disk.storage?.key ? disk.storage : disk.replica);
}

/** Returns the running nodes that can use one of the two copies of a disk. */
export function nodesOfCopy(engine: Engine, set: ReplicatedDiskRun, copy: ReplicaRun): readonly NodeRun[] {
  if (!isCopyWorking(engine, set, copy)) return [];
  const storage = engine.cluster.storages.get(copy.key);
  return engine.nodeList.filter(
    (node) => isUp(node) && reachesCopy(engine, node, set.disk, copy) && !isCutOffFromStorage(engine, node, storage),
  );
}

/** Checks whether a node can own a disk that is in no group: one with a replica belongs to a node of its source. */
export function reachesSource(engine: Engine, node: NodeRun, disk: DiskPart): boolean {
  const set = disk.replica && engine.infrastructure.replicatedDisks.get(disk.key);
  return !set || reachesCopy(engine, node, disk, set.source);
}

/** Checks whether a group has to wait for a replicated disk: that has no source, or its direction is being reversed for the group. */
export function awaitsReplica(engine: Engine, group: GroupRun): boolean {
  const { owner, part } = group;
  if (lacksSource(engine, group)) return true;
  if (!part.hasReplicas || !owner) return false;
  const { replicatedDisks } = engine.infrastructure;
  return part.disks.some((disk) => replicatedDisks.get(disk.key)?.takeover && !reachesSource(engine, owner, disk));
}

/** Checks whether writes wait: a synchronous replica is out of contact, and only a primary with quorum continues without it. */
export function holdsWrites(engine: Engine, { replicas }: ReplicaSet, primaryNodes: () => readonly NodeRun[]): boolean {
  const primary = replicas.find(({ state }) => state === 'primary');
  const isAwaited = (replica: ReplicaRun): boolean =>
    replica !== primary && replica.contactLost_ms !== undefined && !mayLackData(primary, replica);
  const nodes = replicas.some(isAwaited) ? primaryNodes() : [];
  return nodes.length > 0 && !nodes.some((node) => keepsQuorum(engine, node));
}

/** Checks whether I/O can be waiting for other nodes: redirected I/O, or the writes to a replica. */
export function mayWaitForNodes({ lostContacts, nodeList, infrastructure }: Engine): boolean {
  if (lostContacts.size > 0) return true;
  const hasReplicas = infrastructure.replicatedDisks.size + infrastructure.availabilityGroups.size > 0;
  return hasReplicas && nodeList.some(isFailedMember);
}
