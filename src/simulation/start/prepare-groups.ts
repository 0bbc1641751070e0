/**
 * Finds out which groups run at the start, and why the others do not, on an engine that is discarded afterwards. Nearly
 * all groups of a large design have no obstacle and simply count as online; only the others are started resource by
 * resource.
 */
import { startingMachines } from '../../model/owners';
import { missingDevice } from '../../model/ties';
import type { ResourceState } from '../../run/trace';
import { placeGroup, rejectionOf } from '../placement/placement';
import { nodeListOf } from '../placement/policies';
import { updateReservation } from '../placement/reservations';
import { hasProvidersOnline, inPlacementOrder, neededMb, staysOffline } from '../questions/groups';
import { availableMb, isUp, uncommittedMb } from '../questions/nodes';
import { obstacleOf, type Obstacle } from '../questions/obstacles';
import { canUse, missingFile } from '../questions/storage';
import type { Engine } from '../state/engine';
import type { GroupRun, NodeRun, ResourceRun } from '../state/records';
import { isSatisfied } from '../structure/dependencies';
import type { GroupPart, ResourcePart } from '../structure/groups';
import type { GroupStart, Start, StartProblem } from './initial-state';

/** The states of resources that are all offline: a missing state counts as that. */
export const allOffline: readonly ResourceState[] = [];

/** Groups that are started in one slice of some milliseconds. */
export const groupsInSlice = 200;

/** The start of the groups of a cluster. */
interface GroupsAtStart extends Pick<Start, 'groupStart' | 'stranded' | 'problems'> {
  /** The positions of the owners that were selected for groups without a running one; -1 if there is no node. */
  readonly selectedOwners: ReadonlyMap<GroupPart, number>;
}

/**
 * Gives each group an owner and starts it, in slices. On entry everything is offline, and the memory of each group is
 * reserved on its declared owner but not used yet. Afterwards, the nodes have their loads.
 */
export function* startGroups(engine: Engine): Generator<undefined, GroupsAtStart> {
  const placed = [...placeGroupsWithoutOwner(engine), ...placeGroupsOfDownNodes(engine)];
  const unobstructed: GroupPart[] = [];
  const checked: GroupRun[] = [];
  for (const part of engine.running ? engine.structure.groups.values() : []) {
    if (part.position % groupsInSlice === groupsInSlice - 1) yield;
    const owner = engine.nodeList[part.owner];
    if (owner && isUnobstructed(engine, part, owner)) unobstructed.push(part);
    else checked.push(engine.groups.of(part));
  }
  const problems = startByPriority(engine, checked);
  for (const { owner, startsWithMb } of unobstructed) {
    const node = engine.nodeList[owner];
    if (node) node.usedMb += startsWithMb;
  }
  const selectedOwners = new Map(placed.map(({ part, owner }) => [part, owner?.position ?? -1]));
  return { ...groupStarts(engine, [...placed, ...checked]), problems, selectedOwners };
}

/**
 * Places groups without a declared owner: on the first preferred owner that can take them, else by the placement
 * policy.
 */
function placeGroupsWithoutOwner(engine: Engine): readonly GroupRun[] {
  const groups: GroupRun[] = [];
  for (const part of engine.structure.groups.values()) {
    if (part.owner < 0) groups.push(engine.groups.of(part));
  }
  for (const group of groups) {
    const nodes = nodeListOf(engine, group);
    const placement = placeGroup(engine, group, { trigger: 'start' });
    const { target, affinityConflict } = placement;
    group.hasAffinityConflict = affinityConflict && !target;
    // The policy ranks sites above preferred owners, but at the start a preferred owner comes first.
    const isPreferred = (node: NodeRun): boolean =>
      group.part.preferred.includes(node.position) && rejectionOf(group, placement, node) === undefined;
    const hasDevices = ({ node }: NodeRun): boolean =>
      missingDevice(node, startingMachines(group.part.group)) === undefined;
    const mayOwn = (node: NodeRun): boolean => group.part.mayOwn[node.position] === 1 && hasDevices(node);
    if (target) group.owner = nodes.find(isPreferred) ?? target;
    else group.owner = nodes.find(mayOwn) ?? nodes.find(hasDevices) ?? nodes[0];
    group.owner?.groups.add(group);
    updateReservation(group);
  }
  return groups;
}

/** The groups of a node that is down have failed over before the run. Returns those that have found a node. */
function placeGroupsOfDownNodes(engine: Engine): readonly GroupRun[] {
  const down = engine.running ? engine.nodeList.filter((node) => !isUp(node)) : [];
  const groups = down
    .flatMap((node) => [...node.groups])
    .filter(({ part, resources }) => part.owner >= 0 && resources.some(({ wanted }) => wanted));
  const placed: GroupRun[] = [];
  for (const group of inPlacementOrder(engine, groups)) {
    const { target } = placeGroup(engine, group, { trigger: 'node failure' });
    // Before 2012, the policy also selects a node without enough memory.
    if (!target || neededMb(group) > availableMb(group, target)) continue;
    if (group.part.parts.some((part) => missingFile(engine, part, target) !== undefined)) continue;
    group.owner?.groups.delete(group);
    group.owner = target;
    target.groups.add(group);
    updateReservation(group);
    placed.push(group);
  }
  return placed;
}

/**
 * Checks whether the design allows the resource to be online on the node, and resources can start in the order of the
 * file.
 */
function canStartDirectly(engine: Engine, part: ResourcePart, owner: NodeRun): boolean {
  if (!part.startsOnline) return part.dependents.length === 0;
  if (part.staysOfflineOn(owner.node) || part.addressProblem !== undefined) return false;
  for (const provider of part.providers) if (provider >= part.position) return false;
  if (part.disk && !canUse(engine, owner, part.disk)) return false;
  return missingFile(engine, part, owner) === undefined;
}

const isDeclared = (): boolean => true;

/**
 * Checks whether everything of the group can be online on its owner without simulating its start: all groups of the
 * node have enough memory, and there is no other obstacle.
 */
function isUnobstructed(engine: Engine, group: GroupPart, owner: NodeRun): boolean {
  if (group.hasTies || !isUp(owner) || uncommittedMb(owner) < 0 || group.mayOwn[owner.position] !== 1) return false;
  for (const part of group.parts) {
    if (!canStartDirectly(engine, part, owner)) return false;
    if (part.needs && !isSatisfied(part.needs, group.parts, isDeclared)) return false;
  }
  return true;
}

interface Blocked {
  readonly resource: ResourceRun;
  readonly obstacle: Obstacle;
}

/** Takes virtual machines offline that need a resource which cannot run, without depending on it. */
function stopMachinesWithoutFiles(engine: Engine, group: GroupRun, owner: NodeRun): readonly Blocked[] {
  const blocked: Blocked[] = [];
  for (const resource of group.machines) {
    const text = resource.state === 'online' ? missingFile(engine, resource.part, owner) : undefined;
    if (text === undefined) continue;
    resource.state = 'offline';
    blocked.push({ resource, obstacle: { reason: 'file', text } });
  }
  if (blocked.length > 0) updateReservation(group);
  return blocked;
}

/** Brings everything of the group online that can be; returns the others and their obstacles. */
function startResources(engine: Engine, group: GroupRun, owner: NodeRun): readonly Blocked[] {
  const blocked: Blocked[] = [];
  const open = new Set(group.resources.filter((resource) => resource.wanted && !staysOffline(resource)));
  for (let next = [...open].find(hasProvidersOnline); next; next = [...open].find(hasProvidersOnline)) {
    open.delete(next);
    const obstacle = obstacleOf(engine, next, owner);
    if (obstacle) blocked.push({ resource: next, obstacle });
    else next.state = 'online';
    // `missingFile` takes a disk or configuration that is not wanted as absent, so virtual machines that need it
    // without depending on it cannot come online either.
    if (obstacle && !next.part.machine) next.wanted = false;
    updateReservation(group);
  }
  return blocked.length === 0 ? blocked : [...blocked, ...stopMachinesWithoutFiles(engine, group, owner)];
}

/** Obstacles that may not exist on another node: from 2012 on the group waits for one. */
const obstaclesOfOneNode: ReadonlySet<Obstacle['reason']> = new Set<Obstacle['reason']>([
  'memory',
  'no_path',
  'not_possible_owner',
  'too_few_processors',
  'no_device',
]);

/** Starts the group on its owner. Returns the problem if not all of it can run; without `failed` resources, it waits. */
function startGroup(engine: Engine, group: GroupRun): StartProblem | undefined {
  const { owner, resources, part } = group;
  const where = owner?.subject.name ?? 'any node';
  const wanted = resources.filter((resource) => resource.wanted);
  if (wanted.length === 0) return undefined;
  const waits = engine.cluster.profile.queuesGroups;
  const about = { group: part.position, key: part.group.key, affinityConflict: false };
  if (!owner || !isUp(owner)) {
    const roots = wanted.filter(({ part: own }) => own.providers.length === 0).map(({ part: own }) => own.position);
    const text = `${group.subject.name} cannot run on ${where}, which is down`;
    return { ...about, failed: waits ? [] : roots, text };
  }
  if (group.hasAffinityConflict) {
    const text = `${group.subject.name} cannot start on ${where}, which anti-affinity excludes`;
    return { ...about, failed: [], affinityConflict: true, text };
  }
  const blocked = startResources(engine, group, owner);
  const first = blocked[0];
  if (!first) return undefined;
  const text = `${first.resource.subject.name} cannot start on ${where}: ${first.obstacle.text}`;
  if (waits && obstaclesOfOneNode.has(first.obstacle.reason)) {
    for (const resource of resources) resource.state = 'offline';
    updateReservation(group);
    return { ...about, failed: [], text };
  }
  return { ...about, failed: blocked.map(({ resource }) => resource.part.position), text };
}

/**
 * Starts groups by priority from 2012 on, so that those of lower priority lack memory; reported in the order of the
 * file.
 */
function startByPriority(engine: Engine, groups: readonly GroupRun[]): readonly StartProblem[] {
  const { profile } = engine.cluster;
  const order = profile.priorities
    ? groups.toSorted((left, right) => right.part.priority - left.part.priority)
    : groups;
  return order
    .map((group) => startGroup(engine, group))
    .filter((one) => one !== undefined)
    .toSorted((left, right) => left.group - right.group);
}

function startOf({ owner, resources }: GroupRun): GroupStart {
  return { owner: owner?.node, states: resources.map(({ state }) => state), stranded: !owner || !isUp(owner) };
}

/** Returns the start of each group: as found if it was checked, otherwise online. */
function groupStarts(engine: Engine, checked: Iterable<GroupRun>): Pick<Start, 'groupStart' | 'stranded'> {
  const { structure, nodeList, running } = engine;
  const up = nodeList.map(isUp);
  const found = new Map<GroupPart, GroupStart>();
  for (const group of checked) found.set(group.part, startOf(group));
  const isStranded = (part: GroupPart): boolean => found.get(part)?.stranded ?? up[part.owner] !== true;
  return {
    groupStart: (part) => {
      const known = found.get(part);
      if (known) return known;
      const states = running ? part.parts.map((one) => (one.startsOnline ? 'online' : 'offline')) : allOffline;
      return { owner: structure.nodes[part.owner], states, stranded: isStranded(part) };
    },
    stranded: [...structure.groups.values()].filter(isStranded),
  };
}
