/**
 * Quarantine, from 2016 on: a node that has left the cluster too often may not rejoin for a while, and its groups move
 * away.
 */
import { clusterBlocks } from '../../language/schema/cluster';
import { sayDuration } from '../../model/duration';
import { terminateGroup } from '../groups/failover';
import { beginLiveMigration, canMoveLive, cancelQueuedMigrations } from '../groups/live-migration';
import { place, recordPlacement } from '../placement/placement';
import { inPlacementOrder, isActive, latestEventOf } from '../questions/groups';
import { inContact } from '../questions/networks';
import { isBooting, quarantineThreshold } from '../questions/nodes';
import { hostObstacle } from '../questions/obstacles';
import { quarantineShare } from '../rules';
import type { RuleId } from '../rules';
import type { Engine } from '../state/engine';
import { cancel, noteMembershipChange, schedule } from '../state/planning';
import type { GroupRun, NodeRun } from '../state/records';
import { setNodeState } from './node-changes';

const quarantineRule: RuleId = 'quarantine-after-isolation';

function quarantineDuration({ cluster }: Engine): number {
  return cluster.settings?.values.quarantine_duration ?? clusterBlocks.cluster.attributes.quarantine_duration.default;
}

/** Checks whether another node may be quarantined: a quarter of the nodes at once, or one of two or three. */
function isBelowQuarantineLimit({ nodeList }: Engine): boolean {
  const quarantined = nodeList.filter((node) => node.quarantineEnd !== undefined).length;
  return quarantined < Math.max(1, Math.floor(nodeList.length / quarantineShare));
}

/**
 * Checks whether the node has left the cluster too often within an hour to join it again, and not longer ago than a
 * quarantine lasts (rule `quarantine-after-isolation`).
 */
export function isDueForQuarantine(engine: Engine, node: NodeRun): boolean {
  const last = node.departures.at(-1);
  const isRecent = last !== undefined && last + quarantineDuration(engine) > engine.now;
  return isRecent && node.departures.length >= quarantineThreshold(engine) && isBelowQuarantineLimit(engine);
}

/** Quarantines the node: it cannot join until its time is over. Returns the event. */
export function quarantine(engine: Engine, node: NodeRun, cause: number): number {
  const duration = quarantineDuration(engine);
  const { name } = node.subject;
  const count = node.departures.length;
  cancel(node.isolationEnd);
  node.departures = [];
  node.excludedAs = 'quarantined';
  const text = `${name} is quarantined for ${sayDuration(duration)}: it left the cluster ${count === 1 ? 'once' : `${count} times`} within an hour without being stopped`;
  const id = setNodeState(engine, node, 'quarantined', cause, text, {
    details: { isolations: count, rule: quarantineRule },
  });
  node.quarantineEnd = schedule(engine, duration, { class: 'timer' }, () => {
    const over = setNodeState(engine, node, 'down', id, `The quarantine of ${name} ends`);
    clearQuarantine(node);
    if (node.powered && !isBooting(node)) engine.consequences.quarantineEnded(engine, node, over);
  });
  return id;
}

/** Ends the quarantine of a node: its time is over, or an administrator has started the node. */
export function clearQuarantine(node: NodeRun): void {
  cancel(node.quarantineEnd);
  node.quarantineEnd = undefined;
  node.excludedAs = undefined;
}

/** Ends a quarantine before its time, on order of an administrator. */
export function endQuarantine(engine: Engine, node: NodeRun, cause: number): void {
  if (node.excludedAs === 'quarantined')
    setNodeState(engine, node, 'down', cause, `${node.subject.name} is no longer quarantined`);
  clearQuarantine(node);
  cancelQueuedMigrations(engine, node, cause);
}

/** Keeps a node from joining while its quarantine lasts, also if it was down meanwhile. Returns whether it does. */
export function keepInQuarantine(engine: Engine, node: NodeRun, cause: number): boolean {
  if (!node.quarantineEnd) return false;
  if (node.excludedAs === 'quarantined') return true;
  node.excludedAs = 'quarantined';
  node.service = 'waiting';
  setNodeState(engine, node, 'quarantined', cause, `${node.subject.name} is available again but still quarantined`);
  return true;
}

/**
 * Moves a group away from a quarantined node: live if possible, otherwise it fails over. If no node can take it, its
 * virtual machines keep running.
 */
function moveOffQuarantined(engine: Engine, group: GroupRun, node: NodeRun, cause: number): void {
  const suits = (other: NodeRun): boolean =>
    inContact(engine, node, other) && hostObstacle(engine, group, node, other) === undefined;
  const placement = canMoveLive(engine, group) ? place(engine, group, { trigger: 'best possible', suits }) : undefined;
  const target = placement?.target;
  if (placement && target && suits(target)) {
    const text = `Group ${group.subject.name} moves to another node: ${node.subject.name} is quarantined`;
    beginLiveMigration(engine, group, target, recordPlacement(engine, group, placement, { cause, text }));
    return;
  }
  const runs = group.machines.some(({ state }) => state === 'online');
  if (runs && engine.running && !place(engine, group, { trigger: 'best possible' }).target) return;
  terminateGroup(engine, group, cause);
  noteMembershipChange(engine, cause);
}

/** Moves away the virtual machines that kept running unmonitored on a node that is quarantined now. */
export function evacuate(engine: Engine, node: NodeRun, cause: number): void {
  for (const group of inPlacementOrder(engine, node.groups))
    moveOffQuarantined(engine, group, node, group.cause ?? cause);
  engine.evacuatingNodes.add(node);
  noteMembershipChange(engine, cause);
}

/**
 * Checks whether the group still has to leave a quarantined node: it runs there, or it has failed there and should run.
 */
function isToLeave({ resources, stranded, queued, move }: GroupRun): boolean {
  const hasFailed =
    !stranded && !queued && !move && resources.some(({ wanted, state }) => wanted && state === 'failed');
  return hasFailed || resources.some(isActive);
}

/** Moves groups away from quarantined nodes in another way if their live migration was canceled. */
export function continueEvacuations(engine: Engine): void {
  for (const node of engine.evacuatingNodes) {
    const left = [...node.groups].filter(isToLeave);
    if (node.excludedAs !== 'quarantined' || left.length === 0) engine.evacuatingNodes.delete(node);
    else
      for (const group of left)
        if (!group.live) moveOffQuarantined(engine, group, node, latestEventOf(group, group.cause ?? 0));
  }
}
