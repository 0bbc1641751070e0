/**
 * Computes the start of a design, which is the same for all its runs: first the host cluster, then each guest cluster.
 * The start of a cluster is tried on an engine that is then discarded.
 */
import type { Cluster } from '../../model/cluster';
import type { ClusterNode, GuestCluster, VirtualMachine } from '../../model/elements';
import { guestModel } from '../../model/guest-clusters';
import { countVotes, majorityOf, quorumSetup } from '../../model/quorum';
import { CurrentState } from '../../run/current-state';
import { guestViewOf } from '../../run/recorder';
import { emptyState, type MutableClusterState, type Properties } from '../../run/state';
import type { ValueSource } from '../../run/subject-table';
import { subjectOf } from '../../run/trace';
import { runToEnd } from '../../util/slices';
import { countWithVerb } from '../../util/text';
import { consequences } from '../consequences';
import { guestClusterState } from '../guests/guest-cluster';
import { doSomeHostsLackPaths, isForwarded, pathsLostWithHosts } from '../guests/host-faults';
import { hasWitnessVote, mayBeMember, voters } from '../questions/quorum';
import { isAccessible, isDiskWorking } from '../questions/storage';
import type { Engine } from '../state/engine';
import type { Load, NodeRun } from '../state/records';
import { assignUngroupedDisks } from '../storage/disks';
import { poolLossesAtStart } from '../storage/pools';
import type { GroupPart } from '../structure/groups';
import { structureInSlices, structureOf, type Structure } from '../structure/structure';
import { buildEngine, createShared } from './create-engine';
import { propertiesAtStart, writeGroups, writeInitialState, type Start, type StartVotes } from './initial-state';
import { allOffline, groupsInSlice, startGroups } from './prepare-groups';
import { watchersByName, type Watchers } from './watchers';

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

/** Creates a temporary engine: every group is on its declared owner and nothing is online yet. */
function offlineEngine(cluster: Cluster, owned: Start['owned'], state: MutableClusterState): Engine {
  const structure = structureOf(cluster);
  return buildEngine(cluster, createShared(new CurrentState(state, structure.subjectNumbers), consequences), {
    groupStart: ({ owner }) => ({ owner: structure.nodes[owner], states: allOffline, stranded: false }),
    owned,
    loads: loadsOf(structure),
    serves: () => false,
  });
}

/** Counts the votes at the start. If no node is up, all nodes count: the cluster last ran with all of them. */
function countAtStart(engine: Engine, members: readonly NodeRun[]): StartVotes {
  const { cluster } = engine;
  const keys = members.map(({ node }) => node.key);
  const hasWitness = hasWitnessVote(engine, members);
  const counting = keys.length > 0 ? keys : [...engine.nodes.keys()];
  const counted = countVotes(cluster, quorumSetup(cluster), counting, hasWitness);
  const total = [...counted.nodes.values()].reduce((sum, votes) => sum + votes, counted.witness);
  const ofNodes = keys.reduce((sum, key) => sum + (counted.nodes.get(key) ?? 0), 0);
  const present = ofNodes + (hasWitness ? counted.witness : 0);
  return { counted, tally: { votes: total, present, needed: majorityOf(total) }, hasWitness };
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
    const text = `The cluster is not running: ${tally.present} of ${tally.votes} votes are present, but ${countWithVerb(tally.needed)} needed`;
    return [{ kind: 'quorum', code: 'votes_counted', subject: subjectOf('cluster', cluster.name), text }];
  }
  const disk = quorumSetup(cluster).witness ?? '';
  return nodeList
    .filter(({ position }) => waiting.has(position))
    .map(({ subject }) => {
      return {
        kind: 'node',
        code: 'no_quorum',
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

/** Decides which nodes are members, and whether they have quorum. */
function startMembership(engine: Engine): { readonly votes: StartVotes; readonly waiting: Start['waiting'] } {
  const up = voters(engine);
  const members = up.filter((node) => mayBeMember(engine, node));
  const votes = countAtStart(engine, members);
  engine.running = members.length > 0 && votes.tally.present >= votes.tally.needed;
  return { votes, waiting: markWaitingNodes(engine, up, members) };
}

/** What a guest cluster lacks because its hosts do. */
type HostLosses = Pick<Start, 'lostPaths' | 'lostPools' | 'lostVolumes'>;

/** Computes the start of a cluster in slices, and writes the state of the cluster itself. `ofHosts`: only for a guest. */
function* computeStart(
  cluster: Cluster,
  state: MutableClusterState,
  ofHosts?: HostLosses,
): Generator<undefined, Start> {
  const structure = yield* structureInSlices(cluster);
  const declared = ownedBy(structure, ({ owner }) => owner);
  const engine = offlineEngine(cluster, declared, state);
  const lostPaths = ofHosts?.lostPaths ?? none;
  for (const path of lostPaths) engine.faults.paths.add(path);
  if (structure.groups.size >= groupsInSlice) yield;

  const { votes, waiting } = startMembership(engine);

  // Only the start of the host cluster stores lost pools. A guest cluster is created later in a run, when they may be
  // back, and reads the faults of the host cluster then: here they only go into its temporary engine.
  const losses = ofHosts || !engine.running ? [] : poolLossesAtStart(engine);
  const lostPools = new Set(losses.flatMap(({ pool }) => pool ?? []));
  const lostVolumes = new Set(losses.flatMap(({ volumes }) => volumes));
  for (const pool of ofHosts?.lostPools ?? lostPools) engine.faults.pools.add(pool);
  for (const disk of ofHosts?.lostVolumes ?? lostVolumes) engine.faults.volumes.add(disk);
  assignUngroupedDisks(engine);

  const { selectedOwners, ...groups } = yield* startGroups(engine);
  writeInitialState(engine, votes, state);
  return {
    running: engine.running,
    waiting,
    initialEvents: [...membershipEvents(engine, votes, waiting), ...losses.map(({ event }) => event)],
    ...groups,
    owned: selectedOwners.size === 0 ? declared : ownedBy(structure, (part) => selectedOwners.get(part) ?? part.owner),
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
    lostPools,
    lostVolumes,
  };
}

/** The start of a guest cluster; `model` describes it as a cluster of its own. */
export interface GuestStart {
  readonly guest: GuestCluster;
  readonly model: Cluster;
  readonly start: Start;
  readonly someHostsLackPaths: boolean;
}

/** The start of a design: the host cluster, the guest clusters in its virtual machines, and their state. */
export interface DesignStart {
  readonly initial: MutableClusterState;
  readonly host: Start;
  readonly guests: readonly GuestStart[];
  readonly watchers: ReadonlyMap<string, Watchers>;
}

/** Computes the start of a guest cluster from that of its virtual machines, and adds its state to `initial`. */
function computeGuestStart(
  host: Cluster,
  guest: GuestCluster,
  initial: MutableClusterState,
  { lostPools, lostVolumes }: Start,
): GuestStart {
  const runs = ({ name }: VirtualMachine): boolean => initial.get('virtual_machine', name, 'state') === 'serving';
  const hostNodeOf = ({ group, values }: VirtualMachine): ClusterNode | undefined =>
    host.nodes.get(group ? String(initial.get('group', group, 'owner')).toLowerCase() : values.host?.key);
  const model = guestModel(host, guest, runs, hostNodeOf);
  const state = guestViewOf(guest.name, initial);
  const lost = pathsLostWithHosts(host, guest, (member, disk) => {
    const machine = host.virtualMachines.get(member);
    const on = machine && hostNodeOf(machine);
    const position = structureOf(host).nodes.findIndex(({ key }) => key === on?.key);
    return isForwarded(disk) || disk.reachedBy?.[position] !== 0;
  });
  const start = runToEnd(computeStart(model, state, { lostPaths: lost, lostPools, lostVolumes }));
  writeGroups(structureOf(model), start, state);
  initial.set(subjectOf('guest_cluster', guest.name), 'state', guestClusterState(guest, initial));
  return { guest, model, start, someHostsLackPaths: doSomeHostsLackPaths(host, guest) };
}

/** Guest clusters whose start is computed in one slice of some milliseconds. */
const guestsInSlice = 16;

/** Computes the start of a design, in slices. */
export function* computeDesignStart(cluster: Cluster): Generator<undefined, DesignStart> {
  // `initial` asks `properties` for what was not written to it. That answers for the thousands of groups of the host
  // cluster, which are not read before their start is computed; the few groups of a guest cluster are written.
  let properties: ValueSource<Properties> | undefined = undefined;
  const initial = emptyState((kind, key) => properties?.(kind, key));
  const host = yield* computeStart(cluster, initial);
  properties = propertiesAtStart(structureOf(cluster), host);
  const guests: GuestStart[] = [];
  for (const [count, guest] of cluster.guestClusters.all.entries()) {
    guests.push(computeGuestStart(cluster, guest, initial, host));
    if (count % guestsInSlice === guestsInSlice - 1) yield;
  }
  return { initial, host, guests, watchers: watchersByName(cluster) };
}
