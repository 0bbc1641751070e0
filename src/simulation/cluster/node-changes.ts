/**
 * The basic changes of a node, which the other files of this folder share: it goes down, stops its heartbeats, leaves
 * the membership or joins it.
 */
import { formatDuration } from '../../model/duration';
import type { EventCode } from '../../run/event-codes';
import type { PropertyUpdate } from '../../run/recorder';
import type { TraceDetails, NodeState } from '../../run/trace';
import { cancelIncomingMoves } from '../groups/live-migration';
import { terminateGroup } from '../groups/stranded';
import { stopLocalMachine } from '../machines/unclustered';
import { isActive } from '../questions/groups';
import { membersUp, pairKey, quarantineThreshold } from '../questions/nodes';
import { ruleDetails, timings } from '../rules';
import { record, recordRefusal, type Engine } from '../state/engine';
import { cancel, noteContactChange, schedule } from '../state/planning';
import type { GroupRun, NodeRun } from '../state/records';

function recordedState(engine: Engine, node: NodeRun): string {
  const state = engine.recorder.state.get('node', node.subject.name, 'state');
  return typeof state === 'string' ? state : 'down';
}

/** Details and settings that belong to an event of a node. */
interface NodeNote {
  readonly code?: EventCode;
  readonly details?: TraceDetails;
  readonly sets?: readonly PropertyUpdate[];
}

/** Records a new state of a node; returns the event. */
export function setNodeState(
  engine: Engine,
  node: NodeRun,
  to: NodeState,
  cause: number | null,
  text: string,
  { code = 'state_changed', details, sets = [] }: NodeNote = {},
): number {
  const from = recordedState(engine, node);
  const id = record(engine, {
    kind: 'node',
    code,
    subject: node.subject,
    ...(from === to ? {} : { from, to }),
    node: node.subject.name,
    cause,
    text,
    ...(details ? { details } : {}),
    sets: [
      { subject: node.subject, property: 'state', value: to },
      { subject: node.subject, property: 'present', value: node.member },
      ...sets,
    ],
  });
  node.lastEvent = id;
  engine.consequences.nodeStateChanged(engine, node, id, to);
  return id;
}

/** Records why an action on a node has no effect. */
export function refuseOnNode(engine: Engine, node: NodeRun, cause: number, why: string): void {
  const { subject } = node;
  recordRefusal(engine, { kind: 'node', subject, node: subject.name, cause, text: `${subject.name} ${why}` });
}

/** Sets whether the node is being stopped in order. */
export function setStopping(engine: Engine, node: NodeRun, leaving: boolean): void {
  node.stopping = leaving;
  if (leaving) engine.stoppingNodes.add(node);
  else engine.stoppingNodes.delete(node);
}

/** Removes the node from the membership, without an event of its own. It misses later changes of the configuration. */
export function dropMember(engine: Engine, node: NodeRun): void {
  forgetContacts(engine, node);
  node.member = false;
  if (engine.running && membersUp(engine).length > 0) node.hasLatestConfiguration = false;
}

/** Remembers that the node has left the cluster without being stopped. Only departures within the last hour count. */
function countDeparture(engine: Engine, node: NodeRun): void {
  if (!engine.cluster.profile.computeResiliency) return;
  const since = engine.now - timings.hour;
  node.departures = [...node.departures.filter((time) => time >= since), engine.now];
}

/** Forgets departures until one more is needed for a quarantine. */
function forgetOldDepartures(engine: Engine, node: NodeRun): void {
  const spare = node.departures.length - (quarantineThreshold(engine) - 1);
  if (spare > 0) node.departures = node.departures.slice(spare);
}

/** Removes the node from the membership and records it; votes and groups follow later. Returns the event. */
export function removeMember(
  engine: Engine,
  node: NodeRun,
  cause: number | null,
  text: string,
  details?: TraceDetails,
): number {
  dropMember(engine, node);
  countDeparture(engine, node);
  const id = record(engine, {
    kind: 'membership',
    code: 'removed',
    subject: node.subject,
    node: node.subject.name,
    cause,
    text,
    ...(details ? { details } : {}),
    sets: [{ subject: node.subject, property: 'present', value: false }],
  });
  node.lastEvent = id;
  engine.outsideChanges += 1;
  for (const group of node.incoming) engine.affectedGroups.add(group);
  return id;
}

/**
 * Ends what still runs on a quarantined node: at the end of its quarantine if it does not join, or when the cluster
 * stops.
 */
export function terminateRunningGroups(engine: Engine, node: NodeRun, cause: number): void {
  for (const group of [...node.groups]) if (group.resources.some(isActive)) terminateGroup(engine, group, cause);
}

/**
 * Checks whether nothing of the group runs on its node any more, and it only waits until the next node has enough
 * memory.
 */
function hasLeft({ move, resources }: GroupRun): boolean {
  return move !== undefined && !resources.some(isActive);
}

/** Ends the drain of a node: it is empty, or the drain was stopped. */
export function endDrain(engine: Engine, node: NodeRun): void {
  node.drain = undefined;
  engine.drainingNodes.delete(node);
}

/**
 * Takes down the node, because its power or its cluster service is gone, and ends what runs there. Returns the event.
 */
export function goDown(engine: Engine, node: NodeRun, cause: number, text: string, note?: NodeNote): number {
  setStopping(engine, node, false);
  node.excludedAs = undefined;
  cancel(node.isolationEnd);
  endDrain(engine, node);
  const groups = [...node.groups];
  const id = setNodeState(engine, node, 'down', cause, text, note);
  for (const group of groups) if (!hasLeft(group)) terminateGroup(engine, group, id);
  cancelIncomingMoves(engine, node, id);
  if (!node.powered) {
    for (const local of engine.localMachines) if (local.host === node) stopLocalMachine(engine, local, id);
  }
  return id;
}

/** Like `goDown`, for a cluster service that stops for lack of quorum: it starts again later (rule `service-restart`). */
export function stopWithoutQuorum(engine: Engine, node: NodeRun, cause: number, text: string, note?: NodeNote): number {
  clearServiceRestart(node);
  if (node.service === 'waiting') node.restartsAt = engine.now + timings.serviceRestart;
  return goDown(engine, node, cause, text, { ...note, code: 'no_quorum' });
}

/** Plans the restart of the cluster service, which is all that keeps the node from joining or forming the cluster. */
export function planServiceRestart(engine: Engine, node: NodeRun, cause: number): void {
  if (node.serviceRestart) return;
  const { subject } = node;
  const delay = node.restartsAt - engine.now;
  const text = `${subject.name} starts its cluster service again in ${formatDuration(delay)}`;
  const details = ruleDetails['service-restart'];
  const event = record(engine, { kind: 'node', code: 'no_quorum', subject, node: subject.name, cause, text, details });
  node.serviceRestart = schedule(engine, delay, { class: 'membership' }, () => {
    node.serviceRestart = undefined;
    engine.outsideChanges += 1;
    noteContactChange(engine, event);
  });
}

/** Ends the wait for the restart: an administrator has started or stopped the service, or the node is off. */
export function clearServiceRestart(node: NodeRun): void {
  cancel(node.serviceRestart);
  node.serviceRestart = undefined;
  node.restartsAt = 0;
}

/** Makes the node a running member again. Returns the event. */
export function addToMembership(engine: Engine, node: NodeRun, cause: number): number {
  cancel(node.isolationEnd);
  node.excludedAs = undefined;
  forgetOldDepartures(engine, node);
  node.service = 'running';
  node.member = true;
  node.hasLatestConfiguration = true;
  node.silentSince = undefined;
  const id = setNodeState(
    engine,
    node,
    node.paused ? 'paused' : 'up',
    cause,
    `${node.subject.name} rejoins the cluster`,
  );
  engine.consequences.memberAdded(engine, node, id);
  return id;
}

/** Removes a lost contact: groups that waited for its outcome take their next steps. */
export function endLostContact(engine: Engine, key: string): void {
  const contact = engine.lostContacts.get(key);
  if (!contact) return;
  engine.lostContacts.delete(key);
  for (const node of contact.nodes) for (const group of node.incoming) engine.affectedGroups.add(group);
}

/**
 * Returns since when no remaining member can communicate with a failed node, in ms: it may have lost its networks
 * before, or only reached nodes that failed with it.
 */
function unreachableSince(engine: Engine, node: NodeRun, failedAt: number): number {
  const contacts = membersUp(engine).map((other) => engine.lostContacts.get(pairKey(node, other)));
  if (contacts.length === 0) return failedAt;
  return Math.max(...contacts.map((contact) => (!contact || contact.detected ? failedAt : contact.since)));
}

/**
 * Stops the heartbeats of a member, and updates since when the others have missed each failed member: its removal from
 * the membership is timed from then.
 */
export function stopHeartbeats(engine: Engine, failed: NodeRun, cause: number): void {
  failed.silentSince = engine.now;
  for (const node of engine.nodeList)
    if (node.silentSince !== undefined) node.silentSince = unreachableSince(engine, node, node.silentSince);
  noteContactChange(engine, cause);
}

/** Forgets all lost contacts with a node that has left the membership. */
function forgetContacts(engine: Engine, node: NodeRun): void {
  node.silentSince = undefined;
  for (const [key, { nodes }] of engine.lostContacts) if (nodes.includes(node)) endLostContact(engine, key);
}
