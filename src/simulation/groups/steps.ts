/** The steps of a group: resources stop and start in order, after other groups and a few virtual machines at a time, and the group moves to another node. */
import { sayDuration } from '../../model/duration';
import { listOf, sayState } from '../../model/words';
import { isInOrder } from '../../run/columns';
import type { Wording } from '../../run/event-log';
import { at, unsaid } from '../../run/state';
import { updateReservation } from '../placement/memory';
import { groupsStillLeaving } from '../placement/preemption';
import {
  derivedState,
  hasActiveResources,
  hasNoActiveDependents,
  hasProvidersOnline,
  hasStartWaiting,
  isActive,
  isDueToStart,
  latestEventOf,
  latestFailure,
  mayStopAlone,
  staysOffline,
} from '../questions/groups';
import { hasLostSomeContact, haveLostContact, isOnExcludedNode, isUp } from '../questions/nodes';
import { endStorageWait } from '../resources/health';
import { reserveMemoryAgain, startOffline, startOnline, terminate } from '../resources/resource';
import { ruleDetails, timings } from '../rules';
import { record } from '../state/engine';
import type { Engine } from '../state/engine';
import { cancel, schedule } from '../state/planning';
import { noNodes } from '../state/records';
import type { GroupRun, Move, MoveReason, NodeRun, ResourceRun } from '../state/records';
import { recordDiskOwner } from '../storage/disks';

/** Starts the next virtual machines on nodes where others have finished starting, in the order of placement. */
export function startNextMachines(engine: Engine): void {
  for (let node = engine.nodesReadyForStarts.shift(); node; node = engine.nodesReadyForStarts.shift()) {
    const event = node.startFinished;
    node.startFinished = undefined;
    let free = (engine.cluster.profile.startsAtOnce ?? Infinity) - node.machinesStarting;
    while (free > 0) {
      const group = node.waitingStarts.takeFirst();
      if (!group) break;
      if (!hasStartWaiting(group, node)) continue;
      free -= 1;
      group.mayStartAfter = event ?? latestEventOf(group, group.cause ?? 0);
      engine.affectedGroups.add(group);
    }
  }
}

/**
 * Checks whether a virtual machine can start now. A node starts at most `startsAtOnce` at a time (*Understanding
 * Hyper-V Virtual Machine Failover Policies*); from 2012 on, the order of placement decides among those that could
 * start at this instant.
 */
function requestStart(engine: Engine, resource: ResourceRun, node: NodeRun): boolean {
  const { startsAtOnce, priorities } = engine.cluster.profile;
  if (!resource.part.machine || startsAtOnce === undefined) return true;
  const free = startsAtOnce - node.machinesStarting;
  if (free <= 0) return false;
  if (!priorities || resource.group.mayStartAfter !== undefined || node.machinesToStart <= free) return true;
  if (!node.startsPlanned) {
    node.startsPlanned = true;
    schedule(engine, 0, { class: 'timer' }, () => {
      node.startsPlanned = false;
      engine.nodesReadyForStarts.push(node);
    });
  }
  return false;
}

/** Returns the groups that must be online before this one starts, and are not. */
function missingPredecessors(engine: Engine, { part }: GroupRun): readonly GroupRun[] {
  return part.startsAfter
    .map((key) => engine.groups.get(key))
    .filter((group) => group !== undefined)
    .filter(({ resources, owner }) => derivedState(resources, owner?.node) !== 'online');
}

/**
 * Checks whether a group that is about to start has to wait until others are online (`starts_after`). Once one of its resources runs, or the
 * wait is over, it does not (rule `start-order-timeout`).
 */
function waitForGroups(engine: Engine, group: GroupRun): boolean {
  if (group.part.startsAfter.length === 0 || hasActiveResources(group)) return false;
  if (group.startOrderTimeout) return engine.groupsAwaitingOthers.has(group);
  const missing = missingPredecessors(engine, group);
  if (missing.length === 0 || !group.resources.some((one) => isDueToStart(one) && hasProvidersOnline(one)))
    return false;
  const names = listOf(missing.map(({ subject }) => subject.name));
  const event = record(engine, {
    kind: 'group',
    subject: group.subject,
    node: group.owner?.subject.name,
    cause: group.cause,
    text: `Group ${group.subject.name} starts when ${names} ${missing.length === 1 ? 'is' : 'are'} online`,
    details: ruleDetails['start-order-timeout'],
  });
  group.cause = event;
  engine.groupsAwaitingOthers.add(group);
  group.startOrderTimeout = schedule(
    engine,
    timings.groupOrderWait,
    { class: 'timer', group: group.part.order },
    () => {
      engine.groupsAwaitingOthers.delete(group);
      engine.affectedGroups.add(group);
      if (!group.resources.some(isDueToStart)) return;
      const still = listOf(missingPredecessors(engine, group).map(({ subject }) => subject.name));
      group.cause = record(engine, {
        kind: 'group',
        subject: group.subject,
        node: group.owner?.subject.name,
        cause: event,
        text: `Group ${group.subject.name} starts without ${still}: it has waited for ${sayDuration(timings.groupOrderWait)}`,
        details: ruleDetails['start-order-timeout'],
      });
    },
  );
  return true;
}

/** Starts groups that waited for others, once these are online. */
export function startDependentGroups(engine: Engine): void {
  for (const group of engine.groupsAwaitingOthers) {
    if (missingPredecessors(engine, group).length > 0) continue;
    cancel(group.startOrderTimeout);
    group.startOrderTimeout = undefined;
    engine.groupsAwaitingOthers.delete(group);
    const events = group.part.startsAfter.map((key) => engine.groups.get(key)?.cause ?? 0);
    group.cause = Math.max(group.cause ?? 0, ...events);
    engine.affectedGroups.add(group);
  }
}

const cannotRunHere: Wording = ({ subject, node = '' }) =>
  `${subject.name} stays offline: ${node} cannot own it or a resource it depends on`;

/** Takes resources offline, dependents first: all of them, or those that should not be online. */
function stopResources(engine: Engine, { resources }: GroupRun, everything: boolean): void {
  for (let order = resources.length - 1; order >= 0; order -= 1) {
    const resource = resources[order];
    if (!resource || (resource.wanted && !everything)) continue;
    const running = resource.state === 'online' || resource.state === 'online_pending';
    if (running && (everything ? hasNoActiveDependents(resource) : mayStopAlone(resource)))
      startOffline(engine, resource);
  }
}

/** Checks whether a group still holds memory on the node that was promised to another. */
function stillUsesMemory(group: GroupRun, node: NodeRun): boolean {
  if (group.owner !== node || !hasActiveResources(group)) return false;
  return group.queued || group.move !== undefined || !group.resources.some(({ wanted }) => wanted);
}

/** Checks whether the groups preempted by a move have left its target. */
function haveLeft({ preempts, target }: Move): boolean {
  for (const other of preempts) if (stillUsesMemory(other, target)) return false;
  return true;
}

/**
 * Takes the next steps of a group that moves: everything goes offline, dependents first, then the target takes over.
 * Returns whether it has.
 */
export function advanceMove(engine: Engine, group: GroupRun): boolean {
  const { move } = group;
  if (!move) return false;
  stopResources(engine, group, true);
  if (hasActiveResources(group)) return false;
  const { target } = move;
  const { owner } = group;
  const isUnsure = owner && isUp(owner) ? haveLostContact(engine, owner, target) : hasLostSomeContact(engine, target);
  if (!isUp(target) || isUnsure || !haveLeft(move)) return false;
  completeMove(engine, group, move);
  return true;
}

/** Takes the next steps of a group at rest: resources go offline, dependents first, or come online, providers first. */
export function advanceResources(engine: Engine, group: GroupRun): void {
  if (group.move || isOnExcludedNode(group)) return;
  stopResources(engine, group, group.stopsWithNode || group.queued);
  notifyPreemptingGroups(engine, group);
  if (!group.owner || !isUp(group.owner) || group.queued || group.stranded || group.stopsWithNode || group.live) return;
  if (waitForGroups(engine, group)) return;
  for (const resource of group.resources) {
    // It failed on the node that the group has left.
    if (resource.state === 'failed' && staysOffline(resource))
      terminate(engine, resource, group.cause ?? 0, cannotRunHere);
    endStorageWait(engine, resource, group.cause ?? 0);
    if (!isDueToStart(resource) || !hasProvidersOnline(resource)) continue;
    if (requestStart(engine, resource, group.owner)) startOnline(engine, resource, group.mayStartAfter);
    else group.owner.waitingStarts.add(group);
  }
  group.mayStartAfter = undefined;
}

/** Gives the group, which is offline, to the target of its move. A group that waited for memory on its own node has it now. */
function completeMove(engine: Engine, group: GroupRun, { target, cause, preempts, reason }: Move): void {
  notifyPreemptingGroups(engine, group);
  let last = latestEventOf(group, cause);
  for (const other of preempts) last = latestEventOf(other, last);
  endMove(group);
  group.stopsWithNode = false;
  if (target !== group.owner) {
    if (reason === 'failure') group.failovers = group.failovers.concat(engine.now);
    setOwner(engine, group, target, last);
    return;
  }
  group.stranded = false;
  group.cause = last;
  forgetAttempts(group);
}

/** Notifies the groups that preempt this one, once it holds no more memory. */
function notifyPreemptingGroups(engine: Engine, group: GroupRun): void {
  const { preemptingGroups, affectedGroups } = engine;
  if (preemptingGroups.size === 0 || hasActiveResources(group)) return;
  for (const other of preemptingGroups) {
    const { move } = other;
    if (!move || move.preempts.length === 0) preemptingGroups.delete(other);
    else if (move.target === group.owner && move.preempts.includes(group)) affectedGroups.add(other);
  }
}

/** Begins a move: resources go offline in order, preempted groups leave, then the target takes over. */
export function beginMove(
  engine: Engine,
  group: GroupRun,
  target: NodeRun,
  cause: number,
  reason: MoveReason = 'placement',
): void {
  const preempts = groupsStillLeaving(engine, group, target);
  setIncoming(group, target);
  group.move = { target, cause, preempts, reason };
  if (preempts.length > 0) engine.preemptingGroups.add(group);
  const { committedMb } = group.reservation;
  updateReservation(group);
  // If nothing of it runs any more, other groups may find enough memory.
  if (group.reservation.committedMb < committedMb && group.owner && isUp(group.owner))
    engine.retryWaitingAfter ??= cause;
  group.cause = cause;
  engine.affectedGroups.add(group);
}

/** Ends a move, finished or canceled. */
export function endMove(group: GroupRun): void {
  setIncoming(group, undefined);
  group.move = undefined;
  updateReservation(group);
}

/** Counts a live migration of the node that starts (1) or ends (-1). */
export function countMigration(node: NodeRun, change: 1 | -1): void {
  node.migrations += change;
  node.migrationsRevision += 1;
}

/** Sets the node that a group moves to; undefined if it no longer moves. */
export function setIncoming(group: GroupRun, target: NodeRun | undefined): void {
  group.move?.target.incoming.delete(group);
  group.live?.target.incoming.delete(group);
  target?.incoming.add(group);
}

/** Clears restarts and failures, which do not follow a group to another node. */
export function forgetAttempts(group: GroupRun): void {
  for (const resource of group.resources) {
    if (resource.restarts.length > 0) resource.restarts.length = 0;
    resource.retries = 0;
    cancel(resource.retry);
    resource.halted = false;
  }
  reserveMemoryAgain(group);
}

const isOwnedBy: Wording = ({ subject, node }) => `Group ${subject.name} is now owned by ${node ?? ''}`;

/** Gives the group and its disks to another node; resources keep running during a live migration. Returns the event. */
export function setOwner(engine: Engine, group: GroupRun, owner: NodeRun, cause: number): number {
  const previous = group.owner;
  previous?.groups.delete(group);
  owner.groups.add(group);
  group.owner = owner;
  updateReservation(group);
  group.stranded = false;
  forgetAttempts(group);
  const { recorder, now } = engine;
  const { subjectNumber } = group.part;
  const id = recorder.add(now, 'group', subjectNumber, unsaid, unsaid, owner.word, cause, isOwnedBy);
  recorder.addDetails({ previous_owner: previous?.subject.name ?? null, owner: owner.subject.name }, undefined);
  recorder.set(subjectNumber, at.owner, owner.word);
  for (const resource of group.resources) {
    if (isActive(resource)) recorder.set(resource.part.subjectNumber, at.on, owner.word);
  }
  for (const resource of group.resources) {
    const disk = resource.part.disk?.subjectNumber;
    if (disk !== undefined) recordDiskOwner(engine, disk, owner, id);
    if (resource.part.neededBy.length > 0) engine.changedProviders.push(resource);
  }
  group.cause = id;
  engine.affectedGroups.add(group);
  if (previous) engine.retryWaitingAfter = id;
  return id;
}

const groupIs: Wording = ({ subject, to, node }) =>
  `Group ${subject.name} is ${sayState(to ?? '')}${node === undefined ? '' : ` on ${node}`}`;

/** Reports the new state of a group, if it has changed. */
function reportState(engine: Engine, group: GroupRun): void {
  const to = derivedState(group.resources, group.owner?.node);
  if (to === group.state) return;
  const cause = to === 'failed' ? latestFailure(group) : latestEventOf(group, group.cause ?? 0);
  group.state = to;
  const { recorder, now } = engine;
  const { subjectNumber } = group.part;
  const after = recorder.wordOf(to);
  const node = group.owner?.word ?? unsaid;
  recorder.add(now, 'group', subjectNumber, recorder.wordAt(subjectNumber, at.state), after, node, cause, groupIs);
  recorder.set(subjectNumber, at.state, after);
}

function byFile({ part: left }: GroupRun, { part: right }: GroupRun): number {
  return left.order - right.order;
}

function isFullyOnline({ resources }: GroupRun): boolean {
  for (const { wanted, state } of resources) if (wanted && state !== 'online') return false;
  return true;
}

/**
 * Reports the new states of groups after all their steps, so that intermediate states of this instant are left out. Returns the groups
 * that were affected.
 */
export function reportGroupStates(engine: Engine): readonly GroupRun[] {
  const all = engine.affectedGroups.takeUnreported();
  const touched = isInOrder(all, byFile) ? all : all.toSorted(byFile);
  for (const group of touched) {
    reportState(engine, group);
    if (!isFullyOnline(group)) continue;
    group.tried = noNodes;
    group.startOrderTimeout = undefined;
  }
  return touched;
}
