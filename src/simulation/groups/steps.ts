/**
 * The next steps of a group on its owner: resources stop and start in the order of their dependencies, after other
 * groups and a few virtual machines at a time. Then the new state of the group is reported.
 */
import { formatDuration } from '../../model/duration';
import { isInOrder } from '../../run/columns';
import { noWord } from '../../run/current-state';
import type { Wording } from '../../run/event-log';
import { propertyIndex } from '../../run/state';
import { formatList, formatState } from '../../util/text';
import {
  canStartNow,
  derivedState,
  hasActiveResources,
  hasNoActiveDependents,
  hasStartWaiting,
  inFileOrder,
  isDueToStart,
  latestEventOf,
  latestFailure,
  mayStopAlone,
  staysOffline,
} from '../questions/groups';
import { isOnExcludedNode, isUp } from '../questions/nodes';
import { awaitsReplica } from '../questions/replicas';
import { startOffline, startOnline, terminate } from '../resources/resource';
import { endStorageWait } from '../resources/storage-loss';
import { ruleDetails, timings } from '../rules';
import { record, type Engine } from '../state/engine';
import { cancel, schedule } from '../state/planning';
import { noNodes, type GroupRun, type NodeRun, type ResourceRun } from '../state/records';
import { canCompleteMove, completeMove, notifyPreemptingGroups } from './ownership';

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
 * Returns whether a resource can start now. A node starts at most `startsAtOnce` virtual machines at a time
 * (*Understanding Hyper-V Virtual Machine Failover Policies*). From 2012 on, if more are due than can start, a task is
 * planned that selects them in the order of placement.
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
 * Lets a group that is about to start wait until others are online (`starts_after`), unless one of its resources runs
 * or the wait is over (rule `start-order-timeout`). Returns whether it waits.
 */
function waitForGroups(engine: Engine, group: GroupRun): boolean {
  if (group.part.startsAfter.length === 0 || hasActiveResources(group)) return false;
  if (group.startOrderTimeout) return engine.groupsAwaitingOthers.has(group);
  const missing = missingPredecessors(engine, group);
  if (missing.length === 0 || !group.resources.some(canStartNow)) return false;
  const names = formatList(missing.map(({ subject }) => subject.name));
  const event = record(engine, {
    kind: 'group',
    code: 'waits_for_roles',
    subject: group.subject,
    node: group.owner?.subject.name,
    cause: group.cause,
    text: `Role ${group.subject.name} starts when ${names} ${missing.length === 1 ? 'is' : 'are'} online`,
    details: ruleDetails['start-order-timeout'],
  });
  group.cause = event;
  engine.groupsAwaitingOthers.add(group);
  group.startOrderTimeout = schedule(
    engine,
    timings.groupOrderWait,
    { class: 'timer', group: group.part.position },
    () => {
      engine.groupsAwaitingOthers.delete(group);
      engine.affectedGroups.add(group);
      if (!group.resources.some(isDueToStart)) return;
      const still = formatList(missingPredecessors(engine, group).map(({ subject }) => subject.name));
      group.cause = record(engine, {
        kind: 'group',
        code: 'wait_ended',
        subject: group.subject,
        node: group.owner?.subject.name,
        cause: event,
        text: `Role ${group.subject.name} starts without ${still}: it has waited for ${formatDuration(timings.groupOrderWait)}`,
        details: ruleDetails['start-order-timeout'],
      });
    },
  );
  return true;
}

/** Starts groups that waited for others, once these are online. */
export function startDependentGroups(engine: Engine): void {
  if (engine.groupsAwaitingOthers.size === 0) return;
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

/** Starts groups that waited for a replicated disk, once they can use it. */
export function startGroupsWithSources(engine: Engine, cause: number): void {
  const { groupsAwaitingReplicas } = engine.infrastructure;
  for (const group of groupsAwaitingReplicas) {
    if (awaitsReplica(engine, group)) continue;
    groupsAwaitingReplicas.delete(group);
    group.cause = cause;
    engine.affectedGroups.add(group);
  }
}

const cannotRunHere: Wording = ({ subject, node = '' }) =>
  `${subject.name} stays offline: ${node} cannot own it or a resource it depends on`;

/** Takes resources offline, dependents first: all of them, or those that should not be online. */
function stopResources(engine: Engine, { resources }: GroupRun, everything: boolean): void {
  for (let position = resources.length - 1; position >= 0; position -= 1) {
    const resource = resources[position];
    if (!resource || (resource.wanted && !everything)) continue;
    const running = resource.state === 'online' || resource.state === 'online_pending';
    if (running && (everything ? hasNoActiveDependents(resource) : mayStopAlone(resource)))
      startOffline(engine, resource);
  }
}

/**
 * Takes the next steps of a move: everything goes offline, dependents first, then the target takes over. Returns
 * whether it has.
 */
export function advanceMove(engine: Engine, group: GroupRun): boolean {
  const { move } = group;
  if (!move) return false;
  stopResources(engine, group, true);
  if (!canCompleteMove(engine, group, move)) return false;
  completeMove(engine, group, move);
  return true;
}

/**
 * Takes the next steps of a group that does not move: resources go offline, dependents first, or come online, providers
 * first.
 */
export function advanceResources(engine: Engine, group: GroupRun): void {
  if (group.move || isOnExcludedNode(group)) return;
  stopResources(engine, group, group.stopsWithNode || group.queued);
  notifyPreemptingGroups(engine, group);
  if (!group.owner || !isUp(group.owner) || group.queued || group.stranded || group.stopsWithNode || group.live) return;
  if (awaitsReplica(engine, group)) {
    engine.infrastructure.groupsAwaitingReplicas.add(group);
    return;
  }
  if (waitForGroups(engine, group)) return;
  for (const resource of group.resources) {
    // It failed on the node that the group has left.
    if (resource.state === 'failed' && staysOffline(resource))
      terminate(engine, resource, group.cause ?? 0, cannotRunHere);
    endStorageWait(engine, resource, group.cause ?? 0);
    if (!canStartNow(resource)) continue;
    if (requestStart(engine, resource, group.owner)) startOnline(engine, resource, group.mayStartAfter);
    else group.owner.waitingStarts.add(group);
  }
  group.mayStartAfter = undefined;
}

const groupIs: Wording = ({ subject, to, node }) =>
  `Role ${subject.name} is ${formatState(to ?? '')}${node === undefined ? '' : ` on ${node}`}`;

/** Reports the new state of a group, if it has changed. */
function reportState(engine: Engine, group: GroupRun): void {
  const to = derivedState(group.resources, group.owner?.node);
  if (to === group.state) return;
  const cause = to === 'failed' ? latestFailure(group) : latestEventOf(group, group.cause ?? 0);
  group.state = to;
  const { recorder, now } = engine;
  const { subjectNumber } = group.part;
  const after = recorder.wordOf(to);
  const node = group.owner?.word ?? noWord;
  const before = recorder.wordAt(subjectNumber, propertyIndex.state);
  recorder.add(now, 'group', 'state_changed', subjectNumber, before, after, node, cause, groupIs);
  recorder.set(subjectNumber, propertyIndex.state, after);
}

function isFullyOnline({ resources }: GroupRun): boolean {
  for (const { wanted, state } of resources) if (wanted && state !== 'online') return false;
  return true;
}

/**
 * Reports the new states of groups after all their steps, so that intermediate states of this instant are left out.
 * Returns the groups that were affected.
 */
export function reportGroupStates(engine: Engine): readonly GroupRun[] {
  const all = engine.affectedGroups.takeUnreported();
  const touched = isInOrder(all, inFileOrder) ? all : all.toSorted(inFileOrder);
  for (const group of touched) {
    reportState(engine, group);
    if (!isFullyOnline(group)) continue;
    group.tried = noNodes;
    if (!group.queued && !group.stranded && !group.stopsWithNode) group.unplaced = undefined;
    group.startOrderTimeout = undefined;
  }
  return touched;
}
