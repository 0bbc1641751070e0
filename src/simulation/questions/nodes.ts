/** Questions about nodes: is it up, does it take groups, has it lost contact, how much memory is free. */
import { clusterBlocks } from '../../language/schema/cluster';
import { machineMb } from '../../model/memory';
import type { StorageProvider } from '../../model/needs/storage';
import type { Rejection } from '../../run/trace';
import type { Engine } from '../state/engine';
import type { GroupRun, MachineRun, NodeRun } from '../state/records';

/** Checks whether the cluster service of the node runs. */
export function isUp(node: NodeRun): boolean {
  return node.powered && node.service === 'running';
}

/** Checks whether the node is a member that is down, and the others have not removed it yet. */
export function isFailedMember(node: NodeRun): boolean {
  return node.member && !isUp(node);
}

/** Checks whether the cluster service of the node waits to join or form the cluster, and may. */
export function waitsToJoin({ powered, service, excludedAs, hasServiceCrashed }: NodeRun): boolean {
  return powered && service === 'waiting' && excludedAs !== 'quarantined' && !hasServiceCrashed;
}

/** Checks whether the cluster service of the node has stopped for lack of quorum, and has yet to start again. */
export function isServiceRestarting({ now }: Engine, { restartsAt }: NodeRun): boolean {
  return restartsAt > now;
}

/** Returns the nodes that follow one in a list, then those up to and including it. */
export function nodesAfter(nodes: readonly NodeRun[], node: NodeRun | undefined): readonly NodeRun[] {
  const next = node ? nodes.indexOf(node) + 1 : 0;
  return [...nodes.slice(next), ...nodes.slice(0, next)];
}

/** Returns the nodes and one more, each once. */
export function withNode(nodes: readonly NodeRun[], node: NodeRun): readonly NodeRun[] {
  if (nodes.length === 0) return [node];
  return nodes.includes(node) ? nodes : [...nodes, node];
}

/** Checks whether the node has power again and its cluster service has yet to start. */
export function isBooting({ bootEnd }: NodeRun): boolean {
  return bootEnd !== undefined && !bootEnd.cancelled;
}

/** Returns why a node takes no groups at all now; undefined if it does. */
export function exclusionOf(node: NodeRun): Rejection | undefined {
  if (node.excludedAs !== undefined) return node.excludedAs;
  if (!isUp(node) || !node.member || node.stopping || node.shuttingDown) return 'down';
  return node.paused ? 'paused' : undefined;
}

/** Checks whether a node takes groups now. */
export function takesGroups(node: NodeRun): boolean {
  return exclusionOf(node) === undefined;
}

/** Returns how often a node can leave the cluster within an hour before it is quarantined. */
export function quarantineThreshold({ cluster }: Engine): number {
  return cluster.settings?.values.quarantine_threshold ?? clusterBlocks.cluster.attributes.quarantine_threshold.default;
}

/** Checks whether the group is on an isolated or quarantined node: the cluster cannot start or stop anything there. */
export function isOnExcludedNode({ owner }: GroupRun): boolean {
  return owner?.excludedAs !== undefined;
}

/** Returns the members that run. */
export function membersUp(engine: Engine): readonly NodeRun[] {
  return engine.nodeList.filter((node) => node.member && isUp(node));
}

/**
 * Checks whether a change of membership is pending: a member has failed, or two members cannot communicate, and
 * neither has been removed yet. Votes are adjusted after that: overlapping losses are one.
 */
export function hasPendingMembershipChange(engine: Engine): boolean {
  if (engine.lostContacts.size > 0) return true;
  for (const node of engine.nodeList) if (isFailedMember(node)) return true;
  return false;
}

/** Checks whether all remaining members are paused: no node notices what happens meanwhile, and they may resume. */
export function areAllMembersFrozen(engine: Engine): boolean {
  return membersUp(engine).length === 0 && engine.nodeList.some(({ member, frozen }) => member && frozen);
}

/** Returns the key of a pair of nodes, in either order. */
export function pairKey(left: NodeRun, right: NodeRun): string {
  const [low, high] = left.node.id < right.node.id ? [left, right] : [right, left];
  return `${low.node.id} ${high.node.id}`;
}

/** Checks whether two running members cannot communicate, detected or not. */
export function haveLostContact({ lostContacts }: Engine, left: NodeRun, right: NodeRun): boolean {
  return lostContacts.size > 0 && lostContacts.has(pairKey(left, right));
}

/** Checks whether a running member cannot communicate with any other, and has not been removed yet. */
export function hasLostAllContact(engine: Engine, node: NodeRun): boolean {
  if (engine.lostContacts.size === 0) return false;
  const others = membersUp(engine).filter((other) => other !== node);
  return others.length > 1 && others.every((other) => haveLostContact(engine, node, other));
}

/** Checks whether a running member cannot communicate with another, and it is not decided yet which of them stays. */
export function hasLostSomeContact(engine: Engine, node: NodeRun): boolean {
  if (engine.lostContacts.size === 0) return false;
  return [...engine.lostContacts.values()].some(({ nodes }) => nodes.includes(node));
}

/** Returns the node that a virtual machine is on, clustered or not; undefined if there is none. */
export function hostOf(engine: Engine, machine: MachineRun): NodeRun | undefined {
  const group = engine.resources.get(machine.machine.key)?.group;
  return group ? group.owner : engine.localMachines.find(({ run }) => run === machine)?.host;
}

/** Returns the memory in MB that virtual machines outside any group use on the node. */
function localMb({ localMachines }: NodeRun): number {
  if (localMachines.length === 0) return 0;
  let sum = 0;
  for (const { active, run } of localMachines) if (active) sum += machineMb(run.machine);
  return sum;
}

/** Returns the memory in MB that is free on a node beside the virtual machines that run, start or stop there. */
export function freeMb(node: NodeRun): number {
  return node.capacityMb - localMb(node) - node.usedMb;
}

/** Returns the memory in MB that will be free on a node when every group on it or on its way there runs. */
export function uncommittedMb(node: NodeRun): number {
  return node.capacityMb - localMb(node) - node.committedMb;
}

/**
 * Returns the memory in MB that groups of lower priority have reserved on the node: the most that preemption can free.
 */
export function lowerPriorityMb({ byPriority }: NodeRun, priority: number): number {
  let sum = 0;
  for (const [one, committedMb] of byPriority) if (one < priority) sum += committedMb;
  return sum;
}

/** Returns the memory in MB reserved for the group on a node. */
export function reservedMb({ reservation }: GroupRun, node: NodeRun): number {
  return (
    (reservation.owner === node ? reservation.committedMb : 0) +
    (reservation.target === node ? reservation.targetCommittedMb : 0)
  );
}

/** Returns `uncommittedMb` for one group: its own reservation counts as free. */
export function availableMb(group: GroupRun, node: NodeRun): number {
  return uncommittedMb(node) + reservedMb(group, node);
}

/** Returns the node that serves a share of the host cluster itself: on that node, or on a virtual machine or role. */
export function nodeOfShareHost(engine: Engine, provider: StorageProvider | undefined): NodeRun | undefined {
  if (engine.cluster.host) return undefined;
  if (provider?.kind === 'node') return engine.nodes.get(provider.key);
  if (provider?.kind === 'group') return engine.groups.get(provider.key)?.owner;
  const machine = provider?.kind === 'virtual_machine' ? engine.machines.get(provider.key) : undefined;
  return machine && hostOf(engine, machine);
}
