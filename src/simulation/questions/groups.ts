/**
 * Questions about one group and its resources. First the group: its place in the order of placement, its state, its
 * policies and its memory. Then its dependencies: which resources can start or have to stop, given the others.
 */
import type { Cluster } from '../../model/cluster';
import type { ClusterNode } from '../../model/elements';
import { isInOrder } from '../../run/columns';
import type { GroupState } from '../../run/trace';
import { priorities, timings } from '../rules';
import type { Engine } from '../state/engine';
import type { GroupRun, NodeRun, ResourceRun } from '../state/records';
import { isAny, isSatisfied } from '../structure/dependencies';

/**
 * Returns the time in ms until the failback window of the group opens; 0 if it is open or not set (*Group Common
 * Properties*).
 */
export function untilFailbackWindow(group: GroupRun, now: number): number {
  const { failback_window_start: start, failback_window_end: end } = group.part.group.values;
  if (start === undefined || end === undefined || start === end) return 0;
  const time = now % timings.day;
  const opens = start * timings.hour;
  const closes = end * timings.hour;
  const open = start < end ? time >= opens && time < closes : time >= opens || time < closes;
  return open ? 0 : (opens - time + timings.day) % timings.day;
}

/** Negative if the left group is placed before the right one; 0 only for the same group. */
export type PlacementOrder = (left: GroupRun, right: GroupRun) => number;

export function inFileOrder({ part: left }: GroupRun, { part: right }: GroupRun): number {
  return left.position - right.position;
}

function byPriority({ part: left }: GroupRun, { part: right }: GroupRun): number {
  return right.priority - left.priority || right.memoryMb - left.memoryMb || left.position - right.position;
}

function smallestFirst({ part: left }: GroupRun, { part: right }: GroupRun): number {
  return left.memoryMb - right.memoryMb || left.position - right.position;
}

function byPriorityThenSmallest(left: GroupRun, right: GroupRun): number {
  return right.part.priority - left.part.priority || smallestFirst(left, right);
}

/**
 * Returns the order in which groups are placed: from 2012 on by priority, then memory, then the file; before by the
 * file alone.
 */
export function placementOrder({ profile, movesSmallestFirst }: Cluster): PlacementOrder {
  if (movesSmallestFirst) return profile.priorities ? byPriorityThenSmallest : smallestFirst;
  return profile.priorities ? byPriority : inFileOrder;
}

/** Returns groups in the order of placement. */
export function inPlacementOrder(engine: Engine, groups: Iterable<GroupRun>): readonly GroupRun[] {
  return sortForPlacement(engine, [...groups]);
}

/** Sorts groups in the order of placement; returns the same array if it is sorted already. */
export function sortForPlacement({ cluster }: Engine, groups: readonly GroupRun[]): readonly GroupRun[] {
  const order = placementOrder(cluster);
  return isInOrder(groups, order) ? groups : groups.toSorted(order);
}

/**
 * Returns the state of a group on its owner from the states of its resources, in this order of precedence
 * (CLUSTER_GROUP_STATE, Microsoft). A resource that the owner cannot run does not make the group partially online.
 */
export function derivedState(
  resources: readonly Pick<ResourceRun, 'state' | 'part'>[],
  owner: ClusterNode | undefined,
): GroupState {
  let pending = false;
  let online = false;
  let partial = false;
  for (const { state, part } of resources) {
    if (state === 'failed') return 'failed';
    if (state === 'online') online = true;
    else if (state !== 'offline') pending = true;
    else if (!owner || !part.staysOfflineOn(owner)) partial = true;
  }
  if (pending) return 'pending';
  if (!online) return 'offline';
  return partial ? 'partial_online' : 'online';
}

/** Returns the node where the group is, or will be after its current move. */
export function destinationOf({ live, move, owner }: GroupRun): NodeRun | undefined {
  return live?.target ?? move?.target ?? owner;
}

/** Returns the latest event about a resource of the group, or `event` if that is later. */
export function latestEventOf({ resources }: GroupRun, event: number): number {
  let last = event;
  for (const { lastEvent } of resources) if (lastEvent !== null && lastEvent > last) last = lastEvent;
  return last;
}

/** Returns the latest event of a failed resource of the group; 0 if there is none. */
export function latestFailure({ resources }: GroupRun): number {
  return resources.reduce(
    (last, { state, lastEvent }) => (state === 'failed' ? Math.max(last, lastEvent ?? 0) : last),
    0,
  );
}

/**
 * Checks whether the cluster starts the group automatically after a failure; groups with the priority `no_auto_start`
 * need an order.
 */
export function startsByItself({ cluster }: Engine, { part }: GroupRun): boolean {
  return !cluster.profile.priorities || part.priority !== priorities.no_auto_start;
}

/** Counts the failovers of the group within its period and since the cluster formed. */
export function recentFailovers({ now, formedAt = 0 }: Engine, { part, failovers }: GroupRun): number {
  const since = Math.max(now - part.failoverPeriod, formedAt);
  return failovers.length - 1 - failovers.findLastIndex((time) => time < since);
}

export function hasReachedFailoverThreshold(engine: Engine, group: GroupRun): boolean {
  return recentFailovers(engine, group) >= group.part.failoverThreshold;
}

/** Checks whether a resource of the group is online or pending. */
export function hasActiveResources({ resources }: GroupRun): boolean {
  for (const resource of resources) if (isActive(resource)) return true;
  return false;
}

/** Checks whether the group has a virtual machine that waits to start on the node. */
export function hasStartWaiting({ owner, queued, move, machines }: GroupRun, node: NodeRun): boolean {
  return owner === node && !queued && !move && machines.some(canStartNow);
}

/** Checks whether the resource is due to start, and its dependencies allow that. */
export function canStartNow(resource: ResourceRun): boolean {
  return isDueToStart(resource) && hasProvidersOnline(resource);
}

/** Checks whether the resource is online or pending: it uses memory and paths of its node. */
export function isActive({ state }: Pick<ResourceRun, 'state'>): boolean {
  return state !== 'offline' && state !== 'failed';
}

/** Checks whether the resource should stay online on its node: if it ends there, that is a failure. */
export function isToRunHere({ wanted, group: { move, queued, stopsWithNode } }: ResourceRun): boolean {
  return wanted && !move && !queued && !stopsWithNode;
}

/** Checks whether a virtual machine is being restored: until that is done its saved state is still on disk. */
export function isBeingRestored({ part, state, saved }: ResourceRun): boolean {
  return saved && state === 'online_pending' && part.machine !== undefined;
}

type Test = (resource: ResourceRun) => boolean;

/** Returns the memory in MB that a group needs on its node, for virtual machines that should be online. */
export function neededMb({ reservation }: GroupRun): number {
  return reservation.neededMb;
}

/** Returns the memory in MB that a group uses or will soon use: `neededMb` without resources that stay failed. */
export function claimedMb({ reservation }: GroupRun): number {
  return reservation.neededMb - reservation.idleMb;
}

/** Returns the memory in MB that its virtual machines use now. */
export function usedMb({ machines }: GroupRun): number {
  let sum = 0;
  for (const machine of machines) if (isActive(machine)) sum += machine.part.memoryMb;
  return sum;
}

/** Checks whether a virtual machine waits for memory beside others of its group. */
export function waitsForMemory({ lacksMemory, wanted, state, halted }: ResourceRun): boolean {
  return lacksMemory && wanted && state === 'failed' && halted !== false;
}

function inGroup({ resources }: GroupRun, positions: readonly number[]): readonly ResourceRun[] {
  return positions.map((position) => resources[position]).filter((one) => one !== undefined);
}

/** Returns the resources that `resource` depends on, in the order of the file. */
function providersOf({ group, part }: ResourceRun): readonly ResourceRun[] {
  return inGroup(group, part.providers);
}

/** Returns the resources that depend on `resource`, in the order of the file. */
function dependentsOf({ group, part }: ResourceRun): readonly ResourceRun[] {
  return inGroup(group, part.dependents);
}

/** Checks whether the resource is online, and so available to its dependents. */
export function isOnline({ state }: ResourceRun): boolean {
  return state === 'online';
}

export function isPending({ state }: ResourceRun): boolean {
  return state === 'online_pending' || state === 'offline_pending';
}

/** Checks whether the dependencies allow a start: the expression is true, and no provider is pending. */
export function hasProvidersOnline({ group: { resources }, part }: ResourceRun): boolean {
  const isSupported = !part.needs || isSatisfied(part.needs, resources, isOnline);
  return isSupported && !isAny(resources, part.providers, isPending);
}

/**
 * Checks whether the group runs without the resource on its current owner, which is not a possible owner of the
 * resource.
 */
export function staysOffline({ part, group }: ResourceRun): boolean {
  return group.owner !== undefined && part.staysOfflineOn(group.owner.node);
}

/** Checks whether the resource should be online and can be tried now. */
export function isDueToStart(resource: ResourceRun): boolean {
  const { wanted, state, halted, awaitsStorage } = resource;
  return (
    wanted && !awaitsStorage && (state === 'offline' || (state === 'failed' && !halted)) && !staysOffline(resource)
  );
}

/**
 * Checks whether the resource is online on the owner of its group, or will come online there without an order. Called
 * only for resources that others need without depending on them.
 */
export function isOrComesOnline(resource: ResourceRun): boolean {
  const { resources, move, queued, stopsWithNode } = resource.group;
  const found = new Set(resources.filter(({ state }) => state === 'online' || state === 'online_pending'));
  const isFound = (one: ResourceRun): boolean => found.has(one);
  const comes = (one: ResourceRun): boolean =>
    !isFound(one) && isDueToStart(one) && (!one.part.needs || isSatisfied(one.part.needs, resources, isFound));
  if (move || queued || stopsWithNode) return isFound(resource);
  for (let next = resources.find(comes); next && !isFound(resource); next = resources.find(comes)) found.add(next);
  return isFound(resource);
}

/** Checks whether no active resource depends on it, so that it can go offline. */
export function hasNoActiveDependents({ group: { resources }, part }: ResourceRun): boolean {
  return !isAny(resources, part.dependents, isActive);
}

/**
 * Checks whether it can go offline while others of its group stay online: no resource that stays depends on it alone.
 */
export function mayStopAlone({ group: { resources }, part }: ResourceRun): boolean {
  const isLeft = (one: ResourceRun): boolean => isActive(one) && one.part !== part;
  return part.dependents.every((position) => {
    const dependent = resources[position];
    if (!dependent || !isActive(dependent)) return true;
    return dependent.wanted && (!dependent.part.needs || isSatisfied(dependent.part.needs, resources, isLeft));
  });
}

const noResources: readonly ResourceRun[] = [];

/**
 * Returns the active resources that cannot continue without `fallen`: those whose dependency expression is false,
 * then those that depend on them; dependents first. `counts` selects which of the others are available.
 */
export function dependentsThatStop(fallen: ResourceRun, counts: Test): readonly ResourceRun[] {
  if (fallen.part.dependents.length === 0) return noResources;
  const gone = new Set([fallen.part.resource.key]);
  const isLeft = (one: ResourceRun): boolean => counts(one) && !gone.has(one.part.resource.key);
  const found: ResourceRun[] = [];
  const queue = [fallen];
  for (let next = queue.shift(); next; next = queue.shift()) {
    for (const dependent of dependentsOf(next)) {
      const { needs, resource } = dependent.part;
      if (!isActive(dependent) || !needs || gone.has(resource.key)) continue;
      if (isSatisfied(needs, dependent.group.resources, isLeft)) continue;
      gone.add(resource.key);
      found.push(dependent);
      queue.push(dependent);
    }
  }
  return found.reverse();
}

const noResourceSet: ReadonlySet<ResourceRun> = new Set();

/** Returns the failed resources of a group without restarts left, and those that cannot come online without them. */
export function givenUpResources({ resources, hasGivenUpResources }: GroupRun): ReadonlySet<ResourceRun> {
  if (!hasGivenUpResources) return noResourceSet;
  const givenUp = resources.filter(({ state, halted }) => state === 'failed' && halted === 'given_up');
  return withBlockedDependents(resources, givenUp);
}

/** Returns some of the resources of a group, and those that cannot come online without them. */
export function withBlockedDependents(
  resources: readonly ResourceRun[],
  missing: readonly ResourceRun[],
): ReadonlySet<ResourceRun> {
  const gone = new Set(missing);
  const isLeft = (one: ResourceRun): boolean => !gone.has(one);
  const queue = [...gone];
  for (let next = queue.shift(); next; next = queue.shift()) {
    for (const dependent of dependentsOf(next)) {
      const { needs } = dependent.part;
      if (isActive(dependent) || gone.has(dependent) || !needs || isSatisfied(needs, resources, isLeft)) continue;
      gone.add(dependent);
      queue.push(dependent);
    }
  }
  return gone;
}

/** Returns all resources that this one depends on, directly or not. */
export function allProvidersOf(resource: ResourceRun): readonly ResourceRun[] {
  const found = new Set<ResourceRun>();
  const queue = [resource];
  for (let next = queue.shift(); next; next = queue.shift()) {
    for (const provider of providersOf(next)) {
      if (found.has(provider)) continue;
      found.add(provider);
      queue.push(provider);
    }
  }
  return [...found];
}

/** Returns the latest event of the providers and the group: the reason for a start. */
export function causeOfStart({ group, part }: ResourceRun): number | null {
  return latest(group, part.providers);
}

/** Returns the latest event of the dependents and the group: the reason for a stop. */
export function causeOfStop({ group, part }: ResourceRun): number | null {
  return latest(group, part.dependents);
}

/** Returns the latest event of the group and of its resources at these positions. */
function latest({ cause, resources }: GroupRun, positions: readonly number[]): number | null {
  let last = cause;
  for (const position of positions) {
    const event = resources[position]?.lastEvent ?? null;
    if (event !== null && (last === null || event > last)) last = event;
  }
  return last;
}
