/** Questions about nodes: is it up, does it take groups, is it in contact with the others. */
import type { Rejection } from '../../run/trace';
import type { Engine } from '../state/engine';
import type { GroupRun, MachineRun, NodeRun } from '../state/records';

/** Checks whether the cluster service of the node runs. */
export function isUp(node: NodeRun): boolean {
  return node.powered && node.service === 'running';
}

/** Checks whether the node has power again and its cluster service has yet to start. */
export function isBooting({ bootEnd }: NodeRun): boolean {
  return bootEnd !== undefined && !bootEnd.cancelled;
}

/** Returns why a node takes no groups at all now; undefined if it does. */
export function exclusionOf(node: NodeRun): Rejection | undefined {
  if (node.excludedAs) return node.excludedAs;
  if (!isUp(node) || !node.member || node.stopping || node.shuttingDown) return 'down';
  return node.paused ? 'paused' : undefined;
}

/** Checks whether a node takes groups now. */
export function takesGroups(node: NodeRun): boolean {
  return exclusionOf(node) === undefined;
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
 * neither has been removed yet. Votes are counted and groups placed after that: overlapping losses are one.
 */
export function hasPendingMembershipChange(engine: Engine): boolean {
  if (engine.lostContacts.size > 0) return true;
  for (const node of engine.nodeList) if (node.member && !isUp(node)) return true;
  return false;
}

/** Checks whether all remaining members are paused: no node notices what happens meanwhile, and they may resume. */
export function isClusterPaused(engine: Engine): boolean {
  return membersUp(engine).length === 0 && engine.nodeList.some(({ member, frozen }) => member && frozen);
}

/** Returns the key of a pair of nodes, in either order. */
export function pairKey(left: NodeRun, right: NodeRun): string {
  const [low, high] = left.node.id < right.node.id ? [left, right] : [right, left];
  return `${String(low.node.id)} ${String(high.node.id)}`;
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
