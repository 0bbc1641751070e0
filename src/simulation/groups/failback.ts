/** Failback: groups return to a more preferred owner, now or when their failback window opens. */
import type { Network } from '../../model/elements';
import { destinationOf, neededMb, untilFailbackWindow } from '../questions/groups';
import { hasNetwork } from '../questions/networks';
import { availableMb, isUp, takesGroups } from '../questions/nodes';
import { canOwnAndAccess } from '../questions/obstacles';
import { fileSharesOf } from '../questions/storage';
import type { Engine } from '../state/engine';
import { cancel } from '../state/planning';
import type { GroupRun, NodeRun, ResourceRun } from '../state/records';
import { structureOf, type DiskPart } from '../structure/structure';
import { mayMove, moveGroup, type MoveOrder } from './moves';

/** Returns the position of a node among the preferred owners of the group; after all of them if it is not one. */
function rankIn(group: GroupRun, node: NodeRun | undefined): number {
  const preferred = group.part.group.values.preferred_owners ?? [];
  const position = preferred.findIndex(({ key }) => key === node?.node.key);
  return position < 0 ? preferred.length : position;
}

/** Returns the available nodes that are preferred to the owner, in order of preference. */
function betterOwners(engine: Engine, group: GroupRun): readonly NodeRun[] {
  const preferred = group.part.group.values.preferred_owners ?? [];
  const above = preferred.slice(0, rankIn(group, destinationOf(group)));
  const nodes = above.map(({ key }) => engine.nodes.get(key)).filter((node) => node !== undefined);
  return nodes.filter(takesGroups);
}

function failbackOrder(group: GroupRun, target: NodeRun): MoveOrder {
  const why = `Role ${group.subject.name} fails back to ${target.subject.name}, a more preferred owner`;
  return { target, mode: undefined, text: why, mayQueue: true, isFailback: true };
}

/**
 * Moves a group back to the first of these nodes that can take it, or notes that none can. That is reported for the
 * first node, and once each time it becomes available.
 */
function failBack(engine: Engine, group: GroupRun, better: readonly NodeRun[], cause: number): void {
  const target = better.find((node) => mayMove(engine, group, failbackOrder(group, node)));
  const [first] = better;
  if (!first || (!target && engine.blockedFailbacks.has(group))) return;
  const to = target ?? first;
  // It may have returned after a better node for which the failback was planned and which is down again.
  const because = Math.max(cause, to.lastEvent ?? 0);
  moveGroup(engine, group, failbackOrder(group, to), because);
  if (group.live) group.live.failbackDueAfter = because;
  const unavailable = target ? better.slice(0, better.indexOf(target)) : better;
  if (unavailable.length > 0) engine.blockedFailbacks.set(group, unavailable);
  else engine.blockedFailbacks.delete(group);
}

/** Carries out a due failback, if there still is a more preferred node and the group is at rest. */
export function failBackIfDue(engine: Engine, group: GroupRun): void {
  const cause = group.failbackDueAfter;
  const better = betterOwners(engine, group);
  if (cause === undefined || group.queued) return;
  if (better.length === 0) {
    group.failbackDueAfter = undefined;
    return;
  }
  const restarts = group.resources.some(({ state, halted }) => state === 'failed' && halted === 'restarts');
  const moves = group.move !== undefined || group.live !== undefined;
  const isOwnerGone = group.owner !== undefined && !isUp(group.owner);
  if (group.state === 'pending' || restarts || moves || isOwnerGone) return;
  group.failbackDueAfter = undefined;
  if (untilFailbackWindow(group, engine.now) > 0) planFailback(engine, group, cause);
  else failBack(engine, group, better, cause);
}

/** Plans the failback for now, or for when the failback window opens. */
function planFailback(engine: Engine, group: GroupRun, cause: number): void {
  cancel(group.failbackPlanned);
  const rank = { class: 'timer', group: group.part.position } as const;
  const begin = (): void => {
    group.failbackPlanned = undefined;
    group.failbackDueAfter = cause;
    failBackIfDue(engine, group);
  };
  // This alone does not keep a run going once the group is back in another way.
  const settled = (): boolean => betterOwners(engine, group).length === 0;
  group.failbackPlanned = engine.queue.add(engine.now + untilFailbackWindow(group, engine.now), rank, begin, {
    text: undefined,
    settled,
  });
}

type GroupFilter = (group: GroupRun) => boolean;

/** Lets groups fail back that prefer this node, which is available again: now, or when their failback window opens. */
export function failBackTo(engine: Engine, node: NodeRun, cause: number, concerns: GroupFilter = () => true): void {
  for (const key of structureOf(engine.cluster).failsBackTo.get(node.node.key) ?? []) {
    const group = engine.groups.get(key);
    if (!group || !concerns(group)) continue;
    // It is not known yet where a waiting group will find enough memory.
    if (group.queued) group.failbackDueAfter = cause;
    if (group.queued || rankIn(group, node) >= rankIn(group, destinationOf(group))) continue;
    engine.blockedFailbacks.delete(group);
    // If a better node is available, the group fails back to that one when its window opens.
    const waitsForBetter = group.failbackPlanned !== undefined && betterOwners(engine, group)[0] !== node;
    if (!waitsForBetter) planFailback(engine, group, cause);
  }
}

/**
 * Lets groups fail back to a node that has its path to a storage again: for groups with a disk or file share there it
 * is available only now (*Group Common Properties*).
 */
export function failBackOverPath(engine: Engine, nodeKey: string, storage: string, cause: number): void {
  const node = engine.nodes.get(nodeKey);
  if (!node || !takesGroups(node)) return;
  const isThere = (disk: DiskPart): boolean => disk.storage?.key === storage || disk.replica?.key === storage;
  failBackTo(
    engine,
    node,
    cause,
    (group) => group.part.disks.some(isThere) || fileSharesOf(engine, group).some(isThere),
  );
}

/** Lets groups with an IP address or a virtual machine on a network fail back to a node that has it again. */
export function failBackOverNetwork(engine: Engine, node: NodeRun, network: Network, cause: number): void {
  if (!takesGroups(node) || !hasNetwork(engine, node, network)) return;
  const { hasAdapters, clientNetworks } = engine.structure.infrastructure;
  const isForClients = hasAdapters && (clientNetworks[node.position]?.includes(network) ?? false);
  const isOnIt = ({ part }: ResourceRun): boolean =>
    isForClients || part.network === network || part.networks(engine.cluster).some((some) => some.includes(network));
  failBackTo(engine, node, cause, ({ resources }) => resources.some(isOnIt));
}

/** Checks the cheap and frequent obstacles first: hundreds of groups may wait for the same node. */
function isBlocked(engine: Engine, group: GroupRun, node: NodeRun): boolean {
  return neededMb(group) > availableMb(group, node) || !canOwnAndAccess(engine, group, node);
}

/**
 * Lets groups fail back that could not before, now or when their window opens, after memory or a path has become
 * available (*Group Common Properties*). Groups that still cannot are not reported again.
 */
export function retryBlockedFailbacks(engine: Engine, cause: number): void {
  if (engine.blockedFailbacks.size === 0) return;
  const canTake = (group: GroupRun, node: NodeRun): boolean => mayMove(engine, group, failbackOrder(group, node));
  for (const [group, nodes] of engine.blockedFailbacks) {
    if (nodes.every((node) => isBlocked(engine, group, node))) continue;
    if (group.queued || group.failbackPlanned || group.failbackDueAfter !== undefined) continue;
    const better = betterOwners(engine, group);
    if (better.length === 0) engine.blockedFailbacks.delete(group);
    else if (group.move || group.live || better.some((node) => canTake(group, node)))
      planFailback(engine, group, cause);
  }
}
