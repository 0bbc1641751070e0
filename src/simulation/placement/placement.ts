/** Selects the node for a group, and notes why each other node was not selected. */
import type { Wording } from '../../run/event-log';
import type { PlacementRecord, Trigger } from '../../run/placements';
import type { Setting } from '../../run/recorder';
import { at, unsaid } from '../../run/state';
import type { Rejection } from '../../run/trace';
import { neededMb } from '../questions/groups';
import { exclusionOf, haveLostContact, isUp, reservedMb, takesGroups, uncommittedMb } from '../questions/nodes';
import { restoresOn } from '../questions/obstacles';
import { hasPath, restrictedShares } from '../questions/storage';
import { ruleDetails } from '../rules';
import type { RuleId } from '../rules';
import type { Engine } from '../state/engine';
import type { GroupRun, NodeRun } from '../state/records';
import {
  avoidedNodes,
  chooseByPolicy,
  isAntiAffinityEnforced,
  nodesByAffinityRules,
  nodesOfRivals,
} from './preferences';

/** Begins a decision: notes which nodes have changed since the last one, and which take groups. Returns its number. */
function beginDecision(engine: Engine): number {
  const { placementHistory, nodeList } = engine;
  const decision = placementHistory.begin();
  let haveExclusionsChanged = false;
  for (const node of nodeList) {
    const exclusion = exclusionOf(node);
    const freeMb = uncommittedMb(node);
    if (node.lastUncommittedMb === freeMb && node.lastExclusion === exclusion && decision > 1) continue;
    if (node.lastExclusion !== exclusion) haveExclusionsChanged = true;
    node.lastExclusion = exclusion;
    node.lastUncommittedMb = freeMb;
    placementHistory.add(node.position, exclusion, freeMb);
  }
  if (haveExclusionsChanged)
    engine.availableNodes = nodeList.filter(({ lastExclusion }) => lastExclusion === undefined);
  return decision;
}

/** What was considered and decided. */
export interface Placement {
  readonly record: PlacementRecord;
  readonly target: NodeRun | undefined;
  readonly rule: RuleId | undefined;
  /** Nodes that could take the group if they had enough memory. */
  readonly lackingMemory: readonly NodeRun[];
  /** Whether a node is only excluded by a group of the same anti-affinity class. */
  readonly conflict: boolean;
}

export interface PlacementRequest {
  readonly trigger: Trigger;
  /** Nodes that are not considered; by default those tried in this chain of attempts. */
  readonly tried?: readonly NodeRun[];
  /** Only this node is considered: a move to a named node, or a failback. */
  readonly named?: NodeRun;
  /**
   * Whether the machines of the group can continue on a node: from 2012 on such nodes come before all others (rule
   * `live-first`).
   */
  readonly suits?: (node: NodeRun) => boolean;
}

function reachesDisks(engine: Engine, { part }: GroupRun, node: NodeRun): boolean {
  for (const disk of part.disks) if (!hasPath(engine, node, disk)) return false;
  return true;
}

/** Returns why a node cannot take this group in particular; undefined if it can. */
function rejectionFor(
  engine: Engine,
  group: GroupRun,
  node: NodeRun,
  tried: readonly NodeRun[],
): Rejection | undefined {
  const { owner } = group;
  // The node does not answer, even before the membership is decided.
  if (owner && isUp(owner) && haveLostContact(engine, owner, node)) return 'isolated';
  if (!reachesDisks(engine, group, node)) return 'no_path';
  return tried.includes(node) ? 'already_tried' : undefined;
}

/** A value for a node, by its position. */
interface ForNode<T> {
  readonly node: number;
  readonly value: T;
}

/** The nodes that take groups, sorted by what excludes them. Empty lists are one shared array. */
interface Review {
  readonly free: readonly NodeRun[];
  readonly lackingMemory: readonly NodeRun[];
  /** They could take the group, except for a group of the same anti-affinity class. */
  readonly withRival: readonly NodeRun[];
  /** Nodes that cannot take this group, with the reason. */
  readonly rejected: readonly ForNode<Rejection>[];
  /** Memory in MB that the group itself has reserved on nodes. */
  readonly reserved: readonly ForNode<number>[];
}

const none: readonly never[] = [];

function noPathAt(node: number): ForNode<Rejection> {
  return { node, value: 'no_path' };
}

/** Adds an entry to a list; creates the list if there is none. */
function withEntry<T>(row: T[] | undefined, entry: T): T[] {
  if (!row) return [entry];
  row.push(entry);
  return row;
}

/**
 * Reviews every node as it is at this decision: first whether it takes groups, then this group, then memory, then
 * affinity. Usually nothing excludes any node: that is checked first, and no list is created. `verdictOn` in
 * run/placements.ts computes the other reasons when they are read, in the same order.
 */
function review(engine: Engine, group: GroupRun, rivals: ReadonlySet<NodeRun>, tried: readonly NodeRun[]): Review {
  const { mayOwn, mayTake } = group.part;
  const { availableNodes } = engine;
  const { owner, target } = group.reservation;
  const hasNoFaults = engine.faults.paths.size === 0 && engine.lostContacts.size === 0;
  const isUsual = hasNoFaults && rivals.size === 0;
  const looksAtMemory = engine.cluster.profile.placement === 'ranked';
  const needed = looksAtMemory ? neededMb(group) : 0;
  let free: NodeRun[] | undefined;
  let short: NodeRun[] | undefined;
  let apart: NodeRun[] | undefined;
  let barred: ForNode<Rejection>[] | undefined;
  let booked: ForNode<number>[] | undefined;
  for (let index = 0; index < availableNodes.length; index += 1) {
    const node = availableNodes[index];
    if (!node) continue;
    const { position, lastUncommittedMb } = node;
    const hasMemory = !looksAtMemory || needed <= lastUncommittedMb;
    if (isUsual && hasMemory && mayTake[position] === 1 && node !== owner && node !== target && !tried.includes(node)) {
      free?.push(node);
      continue;
    }
    if (mayOwn[position] !== 1) {
      free ??= availableNodes.slice(0, index);
      continue;
    }
    const rejection = rejectionFor(engine, group, node, tried);
    const own = looksAtMemory && rejection === undefined ? reservedMb(group, node) : 0;
    const lacksMemory = looksAtMemory && needed > lastUncommittedMb + own;
    const isRival = rivals.size > 0 && rivals.has(node);
    if (own > 0) booked = withEntry(booked, { node: position, value: own });
    if (rejection === undefined && !lacksMemory && !isRival) {
      free?.push(node);
      continue;
    }
    free ??= availableNodes.slice(0, index);
    if (rejection !== undefined) barred = withEntry(barred, { node: position, value: rejection });
    else if (!lacksMemory) apart = withEntry(apart, node);
    else if (!isRival || !isAntiAffinityEnforced(engine)) short = withEntry(short, node);
  }
  return {
    free: free ?? availableNodes,
    lackingMemory: short ?? none,
    withRival: apart ?? none,
    rejected: barred ?? none,
    reserved: booked ?? none,
  };
}

/** Returns the suitable nodes, or all of them if none is. */
function suitable(nodes: readonly NodeRun[], suits: (node: NodeRun) => boolean): readonly NodeRun[] {
  const best = nodes.filter(suits);
  return best.length > 0 ? best : nodes;
}

/** Removes nodes that cannot access the file shares of the group's virtual machines. */
function reachingShares(engine: Engine, group: GroupRun, seen: Review): Review {
  const shares = restrictedShares(engine, group);
  if (shares.length === 0) return seen;
  const isReached = (node: NodeRun): boolean => shares.every((share) => hasPath(engine, node, share));
  const cutOff = [...seen.free, ...seen.lackingMemory, ...seen.withRival].filter((node) => !isReached(node));
  if (cutOff.length === 0) return seen;
  return {
    free: seen.free.filter(isReached),
    lackingMemory: seen.lackingMemory.filter(isReached),
    withRival: seen.withRival.filter(isReached),
    rejected: [...seen.rejected, ...cutOff.map(({ position }) => noPathAt(position))],
    reserved: seen.reserved,
  };
}

const noRivals: ReadonlySet<NodeRun> = new Set();

/**
 * Selects the node for a group, and notes why each other node was not selected; the group is not changed. First nodes
 * that cannot take it are excluded, then the policy of the version decides. Nodes with a rival, a group of the same
 * anti-affinity class, are only selected if there are no others, and never if anti-affinity is enforced.
 */
export function place(
  engine: Engine,
  group: GroupRun,
  { trigger, named, suits, tried = group.tried }: PlacementRequest,
): Placement {
  const { part } = group;
  const decision = beginDecision(engine);
  const enforced = isAntiAffinityEnforced(engine);
  const avoidsRivals = part.antiAffinityClasses.length > 0 && (enforced || !named);
  const rivals = avoidsRivals ? nodesOfRivals(engine, group) : noRivals;
  // Which nodes can take the group?
  const seen = review(engine, group, rivals, tried);
  const { free, lackingMemory, withRival, rejected, reserved } = named ? seen : reachingShares(engine, group, seen);
  const acceptsRivals = !enforced && free.length === 0;
  const open = acceptsRivals ? withRival : free;
  // Each of these steps keeps the better nodes, unless none would be left.
  const isRanked = engine.cluster.profile.placement === 'ranked';
  const restores = isRanked ? restoresOn(group) : undefined;
  const restoring = restores ? suitable(open, restores) : open;
  const suited = suits && isRanked ? suitable(restoring, suits) : restoring;
  const avoided = avoidedNodes(engine, group, suited);
  const withoutDrawbacks = avoided.size === 0 ? suited : suited.filter((node) => !avoided.has(node));
  const best =
    part.affinityRules.length === 0 || named ? withoutDrawbacks : nodesByAffinityRules(engine, group, withoutDrawbacks);
  const drawbacks =
    named || avoided.size === 0
      ? none
      : [...avoided].map(([node, { rejection }]) => ({ node: node.position, value: rejection }));
  // The policy selects one of the remaining nodes.
  const choice = named
    ? { target: open.find((node) => node === named), rule: undefined }
    : chooseByPolicy(engine, group, trigger, best);
  const record: PlacementRecord = {
    history: engine.placementHistory,
    decision,
    trigger,
    chosen: choice.target?.position ?? -1,
    owners: part.owners,
    barred: drawbacks.length === 0 ? rejected : [...rejected, ...drawbacks],
    apart: acceptsRivals || withRival.length === 0 ? none : withRival.map(({ position }) => position),
    neededMb: isRanked ? neededMb(group) : undefined,
    booked: reserved,
    others: 'ranked_lower',
  };
  // The event names the assumption of the first step that removed a node.
  const byRules = best.length < withoutDrawbacks.length ? 'affinity-rules' : choice.rule;
  const canContinue = suited.length < restoring.length || restoring.length < open.length;
  const byHosts = avoided.values().next().value?.rule ?? byRules;
  const rule = canContinue && !named ? 'live-first' : byHosts;
  return { record, target: choice.target, rule, lackingMemory, conflict: enforced && withRival.length > 0 };
}

/**
 * Checks whether the node is a possible owner of the group and can access its disks and the file shares of its virtual
 * machines.
 */
export function canOwnAndAccess(engine: Engine, group: GroupRun, node: NodeRun): boolean {
  if (group.part.mayOwn[node.position] !== 1 || !reachesDisks(engine, group, node)) return false;
  return restrictedShares(engine, group).every((share) => hasPath(engine, node, share));
}

/** Checks whether a node could take the group, regardless of memory and earlier attempts. */
export function couldEverHost(engine: Engine, group: GroupRun, node: NodeRun): boolean {
  if (!takesGroups(node) || !canOwnAndAccess(engine, group, node)) return false;
  return !isAntiAffinityEnforced(engine) || !nodesOfRivals(engine, group).has(node);
}

/** Returns a decision that is not carried out, because the group has reached its failover threshold. */
export function beyondThreshold(engine: Engine, group: GroupRun, trigger: Trigger): Placement {
  const tried = place(engine, group, { trigger });
  const record: PlacementRecord = { ...tried.record, chosen: -1, others: 'threshold' };
  return { record, target: undefined, rule: undefined, lackingMemory: [], conflict: false };
}

/** Records a decision with every node that was considered. */
export function recordPlacement(
  engine: Engine,
  group: GroupRun,
  placement: Placement,
  event: {
    readonly cause: number | null;
    readonly text: string | Wording;
    readonly sets?: readonly Setting[];
  },
): number {
  const { rule, target } = placement;
  const { recorder, now } = engine;
  const node = target?.word ?? unsaid;
  const id = recorder.add(now, 'placement', group.part.subjectNumber, unsaid, unsaid, node, event.cause, event.text);
  recorder.addDetails(rule && ruleDetails[rule], placement.record);
  for (const { subject, property, value } of event.sets ?? [])
    recorder.set(recorder.subjectNumberOf(subject), at[property], recorder.wordOf(value));
  return id;
}
