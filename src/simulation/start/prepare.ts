/**
 * Computes the start of a cluster, once for all runs: what runs where, and what cannot run. It tries the start on an
 * engine that is then discarded.
 */
import type { Cluster } from '../../model/cluster';
import { countVotes, neededOf, quorumSetup } from '../../model/quorum';
import { Present } from '../../run/state';
import type { MutableClusterState } from '../../run/state';
import { subjectOf } from '../../run/trace';
import type { ResourceState } from '../../run/trace';
import { consequences } from '../consequences';
import { place, rejectionOf } from '../placement/placement';
import { nodeListOf } from '../placement/preferences';
import { updateReservation } from '../placement/reservations';
import { hasProvidersOnline, staysOffline } from '../questions/groups';
import { isUp, uncommittedMb } from '../questions/nodes';
import { obstacleOf } from '../questions/obstacles';
import type { Obstacle } from '../questions/obstacles';
import { hasWitnessVote, mayBeMember, voters } from '../questions/quorum';
import { canUse, isAccessible, isDiskWorking, missingFile } from '../questions/storage';
import type { Engine } from '../state/engine';
import type { GroupRun, Load, NodeRun, ResourceRun } from '../state/records';
import { assignUngroupedDisks } from '../storage/disks';
import { poolLossesAtStart } from '../storage/pools';
import type { GroupPart, ResourcePart } from '../structure/groups';
import { structureInSlices, structureOf } from '../structure/structure';
import type { Structure } from '../structure/structure';
import { buildEngine, createShared } from './create-engine';
import { writeInitialState } from './initial-state';
import type { GroupStart, Start, StartProblem, StartVotes } from './initial-state';

const allOffline: readonly ResourceState[] = [];

const none: ReadonlySet<string> = new Set();

/** Adds the memory that a group needs on its node when all groups run. */
function reserveAtStart(load: Load, { startsWithMb, priority }: GroupPart): void {
  if (startsWithMb === 0) return;
  load.committedMb += startsWithMb;
  load.byPriority.set(priority, (load.byPriority.get(priority) ?? 0) + startsWithMb);
}

/** Returns the groups of each node, in the order of the file, by the key of the node. */
function ownedBy({ nodes, groups }: Structure, ownerOf: (group: GroupPart) => number): Start['owned'] {
  const owned = nodes.map((): GroupPart[] => []);
  for (const group of groups.values()) owned[ownerOf(group)]?.push(group);
  return new Map(nodes.map(({ key }, position) => [key, owned[position] ?? []]));
}

function loadsOf({ nodes, groups }: Structure): ReadonlyMap<string, Load> {
  const loads = nodes.map((): Load => ({ committedMb: 0, usedMb: 0, byPriority: new Map() }));
  for (const group of groups.values()) {
    const load = loads[group.owner];
    if (load) reserveAtStart(load, group);
  }
  return new Map(
    nodes.map(({ key }, position) => [key, loads[position] ?? { committedMb: 0, usedMb: 0, byPriority: new Map() }]),
  );
}

/** Creates a run in which every group is on its declared owner and nothing is online yet. */
function offlineEngine(cluster: Cluster, owned: Start['owned'], state: MutableClusterState): Engine {
  const structure = structureOf(cluster);
  return buildEngine(cluster, createShared(new Present(state, structure.subjectNumbers), consequences), {
    groupStart: ({ owner }) => ({ owner: structure.nodes[owner], states: allOffline, stranded: false }),
    owned,
    loads: loadsOf(structure),
    serves: () => false,
  });
}

/** Groups that are started in one slice of some milliseconds. */
const groupsInSlice = 200;

/**
 * Places groups without a declared owner: on the first preferred owner that can take them, else by the placement
 * policy.
 */
function placeGroupsWithoutOwner(engine: Engine): readonly GroupRun[] {
  const rest: GroupRun[] = [];
  for (const part of engine.structure.groups.values()) {
    if (part.owner < 0) rest.push(engine.groups.of(part));
  }
  for (const group of rest) {
    const nodes = nodeListOf(engine, group);
    const placement = place(engine, group, { trigger: 'start' });
    const { target, conflict } = placement;
    group.hasAffinityConflict = conflict && !target;
    // With sites, the policy may select another node.
    const isPreferred = (node: NodeRun): boolean =>
      group.part.preferred.includes(node.position) && rejectionOf(group, placement, node) === undefined;
    group.owner = target ? (nodes.find(isPreferred) ?? target) : nodes[0];
    group.owner?.groups.add(group);
    updateReservation(group);
  }
  return rest;
}

interface StartedGroups {
  readonly problems: readonly StartProblem[];
  readonly checked: readonly GroupRun[];
}

/** Starts everything; returns what cannot run, and the groups that were checked one by one. */
function* startGroups(engine: Engine): Generator<undefined, StartedGroups> {
  const checked: GroupRun[] = [];
  const plain: GroupPart[] = [];
  for (const part of engine.structure.groups.values()) {
    if (part.position % groupsInSlice === groupsInSlice - 1) yield;
    const owner = engine.nodeList[part.owner];
    if (owner && isUnobstructed(engine, part, owner)) plain.push(part);
    else checked.push(engine.groups.of(part));
  }
  const problems = startByPriority(engine, checked);
  for (const { owner, startsWithMb } of plain) {
    const node = engine.nodeList[owner];
    if (node) node.usedMb += startsWithMb;
  }
  return { problems, checked };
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

/** Counts the votes at the start. If no node is up, all nodes count: the cluster last ran with all of them. */
function countAtStart(engine: Engine, members: readonly NodeRun[]): StartVotes {
  const { cluster } = engine;
  const keys = members.map(({ node }) => node.key);
  const hasWitness = hasWitnessVote(engine, members);
  const counting = keys.length > 0 ? keys : [...engine.nodes.keys()];
  const counted = countVotes(cluster, quorumSetup(cluster), counting, hasWitness);
  const total = [...counted.nodes.values()].reduce((sum, votes) => sum + votes, counted.witness);
  const held = keys.reduce((sum, key) => sum + (counted.nodes.get(key) ?? 0), 0);
  const present = held + (hasWitness ? counted.witness : 0);
  return { counted, tally: { votes: total, present, needed: neededOf(total) }, hasWitness: hasWitness };
}

/**
 * Marks the nodes that have power and cannot be members: without quorum, or without access to a disk witness that has
 * the only vote.
 */
function markWaitingNodes(engine: Engine, up: readonly NodeRun[], members: readonly NodeRun[]): Start['waiting'] {
  const waiting = engine.running ? up.filter((node) => !members.includes(node)) : up;
  for (const node of waiting) {
    node.service = 'waiting';
    node.member = false;
  }
  return new Set(waiting.map(({ position }) => position));
}

/** Returns events that say why the cluster does not run at the start, or which nodes with power are not members. */
function membershipEvents(engine: Engine, { tally }: StartVotes, waiting: Start['waiting']): Start['initialEvents'] {
  if (waiting.size === 0) return [];
  const { cluster, nodeList } = engine;
  if (!engine.running) {
    const text = `The cluster is not running: ${tally.present} of ${tally.votes} votes are present, but ${tally.needed} are needed`;
    return [{ kind: 'quorum', subject: subjectOf('cluster', cluster.name), text }];
  }
  const disk = quorumSetup(cluster).witness ?? '';
  return nodeList
    .filter(({ position }) => waiting.has(position))
    .map(({ subject }) => {
      return {
        kind: 'node',
        subject,
        text: `${subject.name} is not a cluster member: it cannot access disk witness ${disk}, which has the only vote`,
      };
    });
}

/**
 * Returns the keys of unavailable disks: those in no group that no node can access, and all in a pool without quorum.
 */
function unavailableDisksOf(engine: Engine): readonly string[] {
  const { ungroupedDisks, cluster, structure, faults } = engine;
  const ungrouped = ungroupedDisks.filter(({ part }) => !isAccessible(engine, part)).map(({ key }) => key);
  if (faults.pools.size + faults.volumes.size === 0) return ungrouped;
  const lost = cluster.disks.all.filter(({ key }) => !isDiskWorking(engine, structure.disks.of(key)));
  return [...new Set([...ungrouped, ...lost.map(({ key }) => key)])];
}

/**
 * Computes the start of a cluster, in slices, and writes the state of the cluster itself. Groups without any obstacle
 * are not checked one by one: that is nearly all of a large design. A guest cluster passes the paths that its members
 * lack, and what the pools of its host cannot provide.
 */
export function* computeStart(
  cluster: Cluster,
  state: MutableClusterState,
  lostPaths: Start['lostPaths'] = none,
  host?: Pick<Start, 'lostPools' | 'lostVolumes'>,
): Generator<undefined, Start> {
  const structure = yield* structureInSlices(cluster);
  const declared = ownedBy(structure, ({ owner }) => owner);
  const engine = offlineEngine(cluster, declared, state);
  for (const path of lostPaths) engine.faults.paths.add(path);
  if (structure.groups.size >= groupsInSlice) yield;
  const up = voters(engine);
  const members = up.filter((node) => mayBeMember(engine, node));
  const count = countAtStart(engine, members);
  engine.running = members.length > 0 && count.tally.present >= count.tally.needed;
  const waiting = markWaitingNodes(engine, up, members);
  const losses = host || !engine.running ? [] : poolLossesAtStart(engine);
  const { lostPools, lostVolumes } = host ?? {
    lostPools: new Set(losses.flatMap(({ pool }) => pool ?? [])),
    lostVolumes: new Set(losses.flatMap(({ volumes }) => volumes)),
  };
  for (const pool of lostPools) engine.faults.pools.add(pool);
  for (const disk of lostVolumes) engine.faults.volumes.add(disk);
  assignUngroupedDisks(engine);
  const rest = placeGroupsWithoutOwner(engine);
  const { problems, checked } = engine.running ? yield* startGroups(engine) : { problems: [], checked: [] };
  writeInitialState(engine, count, state);
  const owners = new Map(rest.map(({ part, owner }) => [part, owner?.position ?? -1]));
  return {
    running: engine.running,
    waiting,
    initialEvents: [...membershipEvents(engine, count, waiting), ...losses.map(({ event }) => event)],
    ...groupStarts(engine, [...rest, ...checked]),
    owned: rest.length === 0 ? declared : ownedBy(structure, (part) => owners.get(part) ?? part.owner),
    loads: new Map(
      engine.nodeList.map(({ node, committedMb, usedMb, byPriority }) => [
        node.key,
        { committedMb, usedMb, byPriority },
      ]),
    ),
    localsUp: new Set(engine.localMachines.filter(({ active }) => active).map(({ run }) => run.machine.key)),
    diskOwners: engine.ungroupedDisks.map(({ owner }) => owner?.node),
    unavailableDisks: engine.running ? unavailableDisksOf(engine) : [],
    lostPaths,
    // Only the host cluster keeps its pools: they may have quorum again when the run of a guest cluster is created.
    lostPools: host ? none : lostPools,
    lostVolumes: host ? none : lostVolumes,
    problems,
  };
}

/**
 * Checks whether the design allows the resource to be online on the node, and resources can start in the order of the
 * file.
 */
function canStartDirectly(engine: Engine, part: ResourcePart, owner: NodeRun): boolean {
  if (!part.startsOnline) return part.dependents.length === 0;
  if (part.offlineOn.has(owner.node.key)) return false;
  for (const provider of part.providers) if (provider >= part.position) return false;
  if (part.disk && !canUse(engine, owner, part.disk)) return false;
  return missingFile(engine, part, owner) === undefined;
}

/**
 * Checks whether everything of the group can be online on its owner without simulating its start: all groups of the
 * node have enough memory, and there is no other obstacle.
 */
function isUnobstructed(engine: Engine, group: GroupPart, owner: NodeRun): boolean {
  if (!isUp(owner) || uncommittedMb(owner) < 0 || group.mayOwn[owner.position] !== 1) return false;
  for (const part of group.parts) if (!canStartDirectly(engine, part, owner)) return false;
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
    // Resources that need it without depending on it cannot come online either.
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
]);

/** Starts the group on its owner; returns the problem if not all of it can run. */
function startGroup(engine: Engine, group: GroupRun): StartProblem | undefined {
  const { owner, resources, part } = group;
  const where = owner?.subject.name ?? 'any node';
  const wanted = resources.filter((resource) => resource.wanted);
  if (wanted.length === 0) return undefined;
  const waits = engine.cluster.profile.queuesGroups;
  const about = { group: part.position, key: part.group.key, conflict: false };
  if (!owner || !isUp(owner)) {
    const roots = wanted.filter(({ part: own }) => own.providers.length === 0).map(({ part: own }) => own.position);
    const text = `${group.subject.name} cannot run on ${where}, which is down`;
    return { ...about, failed: waits ? [] : roots, text };
  }
  if (group.hasAffinityConflict) {
    const text = `${group.subject.name} cannot start on ${where}, where a group of its anti-affinity class runs`;
    return { ...about, failed: [], conflict: true, text };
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
