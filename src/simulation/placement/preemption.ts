/**
 * Preemption: which groups of lower priority give up their memory for another group. They need time to go offline;
 * meanwhile their memory is *promised*: reserved for the group that waits for them, and not available to others.
 */
import { hasActiveResources, neededMb, usedMb, waitsForMemory, withBlockedDependents } from '../questions/groups';
import { avoidedNodes } from '../questions/networks';
import { availableMb, freeMb, isUp, lowerPriorityMb, reservedMb, uncommittedMb } from '../questions/nodes';
import { alwaysFailsOn } from '../questions/obstacles';
import { lacksStorage } from '../questions/storage';
import { preemptionBounds } from '../rules';
import type { Engine } from '../state/engine';
import type { GroupRun, NodeRun, ResourceRun } from '../state/records';
import { placeGroup, type Placement, type PlacementRequest } from './placement';
import { bestNodeOf } from './policies';

const noGroups: readonly GroupRun[] = [];

/** Groups to preempt on a node, their highest priority, and their memory. */
interface Preemption {
  readonly node: NodeRun;
  readonly preempted: readonly GroupRun[];
  readonly highest: number;
  readonly lostMb: number;
}

/** A placement and the groups that it preempts. */
interface PlacementWithPreempted extends Placement {
  readonly preempted: readonly GroupRun[];
}

/**
 * Checks whether the group can be preempted on the node: it is there, or it comes from a node that is gone and has not
 * begun to start.
 */
function canBePreempted(group: GroupRun, node: NodeRun): boolean {
  const { queued, move, live, owner } = group;
  if (queued || live || reservedMb(group, node) === 0) return false;
  return !move || (move.target === node && !(owner && isUp(owner)));
}

/** Sorts by lowest priority, then by most memory. */
function inOrderOfPreemption(node: NodeRun): (left: GroupRun, right: GroupRun) => number {
  return (left, right) =>
    left.part.priority - right.part.priority ||
    reservedMb(right, node) - reservedMb(left, node) ||
    left.part.position - right.part.position;
}

/** Returns the groups of a node that can be preempted; sorted again only after a change. */
function preemptableGroups(node: NodeRun): readonly GroupRun[] {
  if (node.preemptable?.revision !== node.revision) {
    const groups = [...node.groups, ...node.incoming]
      .filter((group) => canBePreempted(group, node))
      .sort(inOrderOfPreemption(node));
    node.preemptable = { revision: node.revision, groups };
  }
  return node.preemptable.groups;
}

/** Checks whether the group can preempt others; not while it lacks more than memory. */
export function mayPreempt(engine: Engine, group: GroupRun): boolean {
  const isHighEnough = engine.cluster.profile.preemption && group.part.priority >= preemptionBounds.from;
  return isHighEnough && !lacksStorage(engine, group);
}

export function hasBrokenResource({ resources }: GroupRun): boolean {
  return resources.some(({ isKnownBroken }) => isKnownBroken);
}

/** Checks whether each virtual machine of the group is known to be broken on the node, or needs a resource that is. */
function areMachinesBrokenOn(group: GroupRun, node: NodeRun): boolean {
  if (!hasBrokenResource(group)) return false;
  const broken = group.resources.filter((resource) => resource.isKnownBroken && alwaysFailsOn(resource, node));
  const failing = withBlockedDependents(group.resources, broken);
  return group.machines.every((machine) => failing.has(machine));
}

/**
 * Returns the groups to preempt for an amount of memory in MB, lowest priority first, then the largest; undefined if
 * that is not enough. Groups that need not leave are left out (rule `preempt-lowest-first`).
 */
export function groupsToPreempt(group: GroupRun, node: NodeRun, needed: number): readonly GroupRun[] | undefined {
  const bound = Math.min(group.part.priority, preemptionBounds.neverFrom);
  let missing = needed - availableMb(group, node);
  // Most nodes are excluded without visiting their groups.
  if (missing > lowerPriorityMb(node, bound)) return undefined;
  if (missing > 0 && areMachinesBrokenOn(group, node)) return undefined;
  const taken: GroupRun[] = [];
  for (const one of preemptableGroups(node)) {
    if (missing <= 0 || one.part.priority >= bound) break;
    taken.push(one);
    missing -= reservedMb(one, node);
  }
  if (missing > 0) return undefined;
  return taken.reverse().filter((one) => {
    const spare = missing + reservedMb(one, node) <= 0;
    if (spare) missing += reservedMb(one, node);
    return !spare;
  });
}

/** Returns the cost of a preemption: the highest priority, number and memory of the groups. */
function preemptionOn(node: NodeRun, preempted: readonly GroupRun[]): Preemption {
  let highest = -Infinity;
  let lostMb = 0;
  for (const one of preempted) {
    highest = Math.max(highest, one.part.priority);
    lostMb += reservedMb(one, node);
  }
  return { node, preempted, highest, lostMb };
}

function byCost(left: Preemption, right: Preemption): number {
  return left.highest - right.highest || left.preempted.length - right.preempted.length || left.lostMb - right.lostMb;
}

/** Checks whether the node has enough memory for the group, or could have by preemption. */
export function mayFit(engine: Engine, group: GroupRun, node: NodeRun): boolean {
  const needed = neededMb(group);
  if (engine.cluster.profile.placement !== 'ranked') return needed <= freeMb(node);
  return (
    needed <= availableMb(group, node) ||
    (mayPreempt(engine, group) && groupsToPreempt(group, node, needed) !== undefined)
  );
}

function cheapest(engine: Engine, group: GroupRun, preemptions: readonly Preemption[]): Preemption | undefined {
  let equals: Preemption[] = [];
  for (const preemption of preemptions) {
    const difference = equals[0] ? byCost(preemption, equals[0]) : 0;
    if (difference < 0) equals = [];
    if (difference <= 0) equals.push(preemption);
  }
  const best = bestNodeOf(
    engine,
    group,
    equals.map(({ node }) => node),
  );
  return equals.find(({ node }) => node === best);
}

/**
 * Adds the preempted groups to a placement. Written out, because objects made by spreading are slow to read, and each
 * failover reads this.
 */
function withPreempted(
  { lackingMemory, affinityConflict }: Placement,
  { decision, target, rule }: Pick<Placement, 'decision' | 'target' | 'rule'>,
  preempted: readonly GroupRun[],
): PlacementWithPreempted {
  return { decision, target, rule, lackingMemory, affinityConflict, preempted };
}

/**
 * Selects the node for a group; if none has enough memory, one where groups of lower priority can be preempted. An
 * administrator's move never preempts others.
 */
export function placeOrPreempt(engine: Engine, group: GroupRun, request: PlacementRequest): PlacementWithPreempted {
  const placement = placeGroup(engine, group, request);
  if (placement.target || request.named || !mayPreempt(engine, group))
    return withPreempted(placement, placement, noGroups);
  const preemptions: Preemption[] = [];
  for (const node of placement.lackingMemory) {
    const preempted = groupsToPreempt(group, node, neededMb(group));
    if (preempted) preemptions.push(preemptionOn(node, preempted));
  }
  const avoided = avoidedNodes(
    engine,
    group,
    preemptions.map(({ node }) => node),
  );
  const preemption = cheapest(
    engine,
    group,
    preemptions.filter(({ node }) => !avoided.has(node)),
  );
  if (!preemption) return withPreempted(placement, placement, noGroups);
  const { node, preempted } = preemption;
  const decision = { ...placement.decision, chosen: node.position };
  return withPreempted(placement, { decision, target: node, rule: 'preempt-lowest-first' }, preempted);
}

/** Returns the end of a sentence that names the preempted groups; empty if there are none. */
export function describePreemption(preempted: readonly GroupRun[]): string {
  return preempted.length === 0 ? '' : ` and preempts ${preempted.map(({ subject }) => subject.name).join(', ')}`;
}

/** Checks whether memory on the node is promised to a group of higher priority that waits for preempted ones. */
export function isPromised(
  { preemptingGroups, groupsLackingMemory }: Engine,
  { part }: GroupRun,
  node: NodeRun,
): boolean {
  if (preemptingGroups.size + groupsLackingMemory.size === 0 || uncommittedMb(node) >= 0) return false;
  // More is reserved than the node has: some of it must first be freed by preempted groups.
  const comesFirst = (other: GroupRun): boolean => other.part.priority > part.priority;
  const comes = (other: GroupRun): boolean => other.move?.target === node && comesFirst(other);
  const stays = (other: GroupRun): boolean =>
    other.owner === node && comesFirst(other) && other.machines.some(keepsReservation);
  return [...preemptingGroups].some(comes) || [...groupsLackingMemory].some(stays);
}

/** Checks whether memory is reserved for a virtual machine that waits beside others. */
function keepsReservation(machine: ResourceRun): boolean {
  return waitsForMemory(machine) && machine.halted === 'restarts';
}

/** Returns the groups that were preempted on a node and still hold memory that this group needs there. */
export function groupsStillLeaving(engine: Engine, group: GroupRun, node: NodeRun): readonly GroupRun[] {
  if (engine.queuedGroups.size === 0) return noGroups;
  const leaving = [...engine.queuedGroups].filter(
    (other) => other.queued && other.owner === node && hasActiveResources(other),
  );
  const heldMb = leaving.reduce((sum, other) => sum + usedMb(other), 0);
  // Memory promised to others that wait for the same groups is not missing now.
  const freeForGroupMb = uncommittedMb(node) + reservedMb(group, node) + promisedToOthersMb(engine, group, node);
  return neededMb(group) > 0 && neededMb(group) + heldMb > freeForGroupMb ? leaving : noGroups;
}

/** Returns the memory in MB reserved on the node for other groups that wait for preempted ones. */
function promisedToOthersMb({ preemptingGroups }: Engine, group: GroupRun, node: NodeRun): number {
  let sum = 0;
  for (const other of preemptingGroups)
    if (other !== group && other.move?.target === node && other.move.preempts.length > 0)
      sum += reservedMb(other, node);
  return sum;
}
