/**
 * Compute resiliency, from 2016 on: what happens to a node that misses its heartbeats. It is *isolated*: its virtual
 * machines stay on it, unmonitored, until it rejoins or their resiliency period ends. If that happens too often, it is
 * *quarantined*: it may not rejoin for a while, and its groups move away.
 */
import { clusterBlocks } from '../../language/schema/cluster';
import { formatDuration } from '../../model/duration';
import type { PropertyUpdate } from '../../run/recorder';
import { countOf, countWithVerb, formatList } from '../../util/text';
import { beginLiveMigration, cancelLiveMigration, cancelQueuedMigrations, canMoveLive } from '../groups/live-migration';
import { terminateGroup } from '../groups/stranded';
import { machineOf, pauseMachine } from '../machines/virtual-machine';
import { placeGroup, recordPlacement } from '../placement/placement';
import { inFileOrder, inPlacementOrder, isActive, latestEventOf } from '../questions/groups';
import { inContact } from '../questions/networks';
import { isBooting, quarantineThreshold } from '../questions/nodes';
import { obstacleBesidesMemory } from '../questions/obstacles';
import type { Tally } from '../questions/quorum';
import { isOnBlockStorage, lostSharedDisk, lostUndeclaredNeed } from '../questions/storage';
import { leaveFailed, reserveMemoryAgain, turnOffWithoutStorage } from '../resources/resource';
import { nodesPerQuarantinedNode, type RuleId } from '../rules';
import { record, type Engine } from '../state/engine';
import { afterGroups, cancel, noteMembershipChange, schedule } from '../state/planning';
import type { GroupRun, NodeRun } from '../state/records';
import { endDrain, goDown, setNodeState, setStopping, stopWithoutQuorum } from './node-changes';

const { resiliency_default_period, resiliency_level } = clusterBlocks.cluster.attributes;

/**
 * Returns how long the cluster leaves a group on a node that missed its heartbeats, in ms; 0 if the group fails over
 * at once. The cluster cannot tell a power loss from a network failure, and `isolate_on_special_heartbeat` only waits
 * for nodes that announce their isolation (*Virtual Machine Compute Resiliency in Windows Server 2016*).
 */
function resiliencyPeriod({ cluster }: Engine, group: GroupRun): number {
  if (!cluster.profile.computeResiliency) return 0;
  const values = cluster.settings?.values;
  if ((values?.resiliency_level ?? resiliency_level.default) !== 'always_isolate') return 0;
  const byCluster = values?.resiliency_default_period ?? resiliency_default_period.default;
  return group.part.group.values.resiliency_period ?? byCluster;
}

/**
 * Returns the groups with a running virtual machine that the cluster leaves on their node when it misses its
 * heartbeats, in the order of the file.
 */
export function resilientGroups(engine: Engine, node: NodeRun): readonly GroupRun[] {
  const isResilient = (group: GroupRun): boolean =>
    !group.move && group.machines.some(({ state }) => state === 'online') && resiliencyPeriod(engine, group) > 0;
  return [...node.groups].filter(isResilient).toSorted(inFileOrder);
}

function statusSettings(groups: readonly GroupRun[], value: 'unmonitored' | null): readonly PropertyUpdate[] {
  const subjects = groups.flatMap((group) => [group.subject, ...group.machines.map(({ subject }) => subject)]);
  return subjects.map((subject) => ({ subject, property: 'status', value }));
}

/** Returns the names of the groups: the first three if there are many. */
function namesOf(groups: readonly GroupRun[]): string {
  const names = groups.map(({ subject }) => subject.name);
  if (names.length < 5) return formatList(names);
  return formatList([...names.slice(0, 3), countOf(names.length - 3, 'other role')]);
}

/**
 * Ends the resiliency period of groups whose node has not returned: they fail over like the groups of any failed node,
 * by priority.
 */
function endResiliencyPeriod(engine: Engine, node: NodeRun, groups: readonly GroupRun[], cause: number): void {
  const event = record(engine, {
    kind: 'node',
    code: 'resiliency_ended',
    subject: node.subject,
    node: node.subject.name,
    cause,
    text: `The resiliency period of ${namesOf(groups)} on ${node.subject.name} ends`,
    sets: statusSettings(groups, null),
  });
  for (const group of groups) {
    group.unmonitored = undefined;
    terminateGroup(engine, group, event);
  }
  // Other hosts may have failed at the same instant: all groups are placed together, by priority.
  schedule(engine, 0, afterGroups(engine), () => {
    engine.consequences.waitEnded(engine);
  });
}

/**
 * Leaves the virtual machines of a node that missed its heartbeats on it, unmonitored, until the resiliency period is
 * over: the other nodes cannot tell whether it has lost power or only its networks.
 */
export function keepUnmonitored(engine: Engine, node: NodeRun, groups: readonly GroupRun[], cause: number): void {
  for (const period of new Set(groups.map((group) => resiliencyPeriod(engine, group)))) {
    const together = groups.filter((group) => resiliencyPeriod(engine, group) === period);
    const isOne = together.length === 1;
    const event = record(engine, {
      kind: 'node',
      code: 'unmonitored',
      subject: node.subject,
      node: node.subject.name,
      cause,
      text: `${namesOf(together)} ${isOne ? 'is' : 'are'} unmonitored: ${isOne ? 'it fails' : 'they fail'} over in ${formatDuration(period)} unless ${node.subject.name} rejoins the cluster`,
      details: { resiliency_period_ms: period },
      sets: statusSettings(together, 'unmonitored'),
    });
    const end = schedule(engine, period, { class: 'timer' }, () => {
      endResiliencyPeriod(engine, node, together, event);
    });
    for (const group of together) {
      group.unmonitored = end;
      group.cause = event;
    }
  }
}

const blockStorageRule: RuleId = 'isolated-block-storage';

function pauseOnBlockStorage(engine: Engine, group: GroupRun, cause: number): void {
  const why = `${group.owner?.subject.name ?? 'its node'} is isolated and the virtual machine is not on a file share`;
  for (const machine of group.machines) {
    if (machine.state !== 'online' || !isOnBlockStorage(engine, machine)) continue;
    pauseMachine(engine, machine, true, { cause, why, details: { rule: blockStorageRule } }, turnOffWithoutStorage);
  }
}

/** Resumes the virtual machines of a group whose storage is available; others stay paused until it is. */
function resumeMachines(engine: Engine, group: GroupRun, cause: number): void {
  const why = `${group.owner?.subject.name ?? 'its node'} can access its storage again`;
  for (const machine of group.machines) {
    if (
      machine.state === 'online' &&
      lostSharedDisk(engine, machine) === undefined &&
      !lostUndeclaredNeed(engine, machine)
    )
      pauseMachine(engine, machine, false, { cause, why }, turnOffWithoutStorage);
  }
}

/** Isolates a node: its resilient groups keep running, the others end. Returns the event. */
function isolate(engine: Engine, node: NodeRun, kept: readonly GroupRun[], tally: Tally, cause: number): number {
  const others = [...node.groups].filter((group) => !kept.includes(group));
  node.excludedAs = 'isolated';
  setStopping(engine, node, false);
  endDrain(engine, node);
  const why = node.hasServiceCrashed
    ? 'its cluster service has crashed'
    : `its partition has ${tally.present} of ${tally.votes} votes`;
  const text = `${node.subject.name} is isolated: ${why}`;
  const id = setNodeState(engine, node, 'isolated', cause, text, { details: { ...tally } });
  for (const group of [...node.incoming]) if (group.live) cancelLiveMigration(engine, group, id);
  for (const group of kept) {
    if (group.live) cancelLiveMigration(engine, group, id);
    for (const resource of group.resources) cancel(resource.retry);
  }
  keepUnmonitored(engine, node, kept, id);
  for (const group of kept) pauseOnBlockStorage(engine, group, group.cause ?? id);
  for (const group of others.toSorted(inFileOrder)) terminateGroup(engine, group, id);
  const longest = Math.max(...kept.map((group) => resiliencyPeriod(engine, group)));
  node.isolationEnd = schedule(engine, longest, afterGroups(engine), () => {
    const end = node.hasServiceCrashed ? 'is down' : 'stops its cluster service';
    stopWithoutQuorum(engine, node, id, `${node.subject.name} was isolated for too long and ${end}`);
  });
  return id;
}

/**
 * Handles a running node that has lost its membership because it cannot communicate with the remaining side. From
 * 2016 on a node with virtual machines is isolated and keeps them for a while; any other stops its cluster service.
 * Returns the last event.
 */
export function loseMembership(engine: Engine, node: NodeRun, tally: Tally, cause: number): number {
  if (node.stopping) {
    // It was being stopped, and still has groups.
    node.service = 'stopped';
    return goDown(engine, node, cause, `${node.subject.name} stops its cluster service`);
  }
  node.service = 'waiting';
  const kept = resilientGroups(engine, node);
  if (kept.length > 0) return isolate(engine, node, kept, tally, cause);
  const text = node.hasServiceCrashed
    ? `${node.subject.name} is down: its cluster service has crashed`
    : `${node.subject.name} stops its cluster service: its partition has ${tally.present} of ${tally.votes} votes, ${countWithVerb(tally.needed)} needed`;
  return stopWithoutQuorum(engine, node, cause, text, { details: { ...tally } });
}

/** Monitors the group again. Returns the event, or `cause` if the group was not reported as unmonitored. */
function monitorAgain(engine: Engine, group: GroupRun, cause: number): number {
  if (engine.recorder.state.get('group', group.subject.name, 'status') !== 'unmonitored') return cause;
  return record(engine, {
    kind: 'group',
    code: 'monitored',
    subject: group.subject,
    node: group.owner?.subject.name,
    cause,
    text: `${group.subject.name} is monitored again`,
    sets: statusSettings([group], null),
  });
}

/** Monitors the groups again that kept running unmonitored on the node, and restarts what has failed meanwhile. */
export function monitorGroupsAgain(engine: Engine, node: NodeRun, cause: number): void {
  for (const group of node.groups) {
    if (!group.unmonitored) continue;
    cancel(group.unmonitored);
    group.unmonitored = undefined;
    const id = monitorAgain(engine, group, cause);
    group.cause = id;
    resumeMachines(engine, group, id);
    for (const machine of group.machines) {
      for (const run of machineOf(engine, machine)?.workloads ?? [])
        if (run.failed) engine.failedWorkloads.push({ run, cause: id });
    }
    for (const resource of group.resources) {
      if (resource.part.resource.values.restart_action !== 'none') resource.halted = false;
      else if (resource.state === 'failed') leaveFailed(engine, resource, id);
    }
    reserveMemoryAgain(group);
    engine.affectedGroups.add(group);
  }
}

const quarantineRule: RuleId = 'quarantine-after-isolation';

function quarantineDuration({ cluster }: Engine): number {
  return cluster.settings?.values.quarantine_duration ?? clusterBlocks.cluster.attributes.quarantine_duration.default;
}

/** Checks whether another node may be quarantined: a quarter of the nodes at once, or one of two or three. */
function isBelowQuarantineLimit({ nodeList }: Engine): boolean {
  const quarantined = nodeList.filter((node) => node.quarantineEnd !== undefined).length;
  return quarantined < Math.max(1, Math.floor(nodeList.length / nodesPerQuarantinedNode));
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
  const text = `${name} is quarantined for ${formatDuration(duration)}: it left the cluster ${count === 1 ? 'once' : `${count} times`} within an hour without being stopped`;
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
  if (node.excludedAs === 'quarantined' && node.service === 'waiting') return true;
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
    inContact(engine, node, other) && obstacleBesidesMemory(engine, group, node, other) === undefined;
  const placement = canMoveLive(engine, group)
    ? placeGroup(engine, group, { trigger: 'best possible', suits })
    : undefined;
  const target = placement?.target;
  // `placeGroup` only prefers suitable nodes; it can still return another one.
  if (placement && target && suits(target)) {
    const text = `Role ${group.subject.name} moves to another node: ${node.subject.name} is quarantined`;
    beginLiveMigration(engine, group, target, recordPlacement(engine, group, placement, { cause, text }));
    return;
  }
  const runs = group.machines.some(({ state }) => state === 'online');
  if (runs && engine.running && !placeGroup(engine, group, { trigger: 'best possible' }).target) return;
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
  if (engine.evacuatingNodes.size === 0) return;
  for (const node of engine.evacuatingNodes) {
    const left = [...node.groups].filter(isToLeave);
    if (node.excludedAs !== 'quarantined' || left.length === 0) engine.evacuatingNodes.delete(node);
    else
      for (const group of left)
        if (!group.live) moveOffQuarantined(engine, group, node, latestEventOf(group, group.cause ?? 0));
  }
}
