import { antiAffinityClassesOf } from '../model/affinity';
import type { Cluster } from '../model/cluster';
import type { ClusterNode, Group } from '../model/elements';
import { machineMb, nodeMb } from '../model/memory';
import { possibleOwners } from '../model/owners';
import { nodesThatCanTake, startingMachines } from '../model/start';
import { unpluggedFinder } from '../model/switches';
import type { ClusterState } from '../run/state';
import { disksOfGroup } from './disks';
import type { Fault } from './fault';
import { nodesWithFiles } from './files';
import { pack } from './packing';
import type { Item, Packing, Place } from './packing';
import { struckBy } from './struck';

/** A node with what runs on it when a run starts. */
export interface Host {
  readonly node: ClusterNode;
  /** Groups that should run, in the order of the file. */
  readonly groups: readonly Group[];
  /** Memory left beside them and the virtual machines outside any group, MB. */
  readonly freeMb: number;
}

/** The nodes of a cluster in their order, as a run finds them. */
export interface Standing {
  readonly cluster: Cluster;
  readonly hosts: readonly Host[];
  /** Nodes that may own a group, and those of them that have a path to its disks and its virtual switches; computed on demand. */
  readonly reachOf: (group: Group) => Reach;
  /** Those of them on which the group also has its files. */
  readonly withFiles: (group: Group) => readonly ClusterNode[];
}

interface Reach {
  readonly owners: readonly ClusterNode[];
  readonly nodes: readonly ClusterNode[];
  /** Memory it needs, MB. */
  readonly needsMb: number;
}

/** A group that looks for a node. */
export interface Homeless extends Item {
  readonly group: Group;
}

/** Memory a group needs where it runs, MB. */
export function groupMb(group: Group): number {
  return startingMachines(group).reduce((sum, machine) => sum + machineMb(machine), 0);
}

/** Lists of the same nodes are the same object, so that results can be kept for each list. */
function createReach(cluster: Cluster): (group: Group) => Reach {
  const known = new Map<Group, Reach>();
  const unpluggedFrom = unpluggedFinder(cluster, cluster.nodes.all);
  const lists = new Map<string, readonly ClusterNode[]>();
  const shared = (nodes: readonly ClusterNode[]): readonly ClusterNode[] => {
    if (nodes.length === cluster.nodes.all.length) return cluster.nodes.all;
    const key = nodes.map(({ id }) => id).join(' ');
    const list = lists.get(key) ?? nodes;
    lists.set(key, list);
    return list;
  };
  return (group) => {
    const reach = known.get(group);
    if (reach) return reach;
    const unplugged = unpluggedFrom(group);
    const able = nodesThatCanTake(cluster, group);
    const nodes = unplugged.size === 0 ? able : able.filter(({ key }) => !unplugged.has(key));
    const found = { owners: shared(possibleOwners(cluster, group)), nodes: shared(nodes), needsMb: groupMb(group) };
    known.set(group, found);
    return found;
  };
}

/** Nodes that can take a group and have its files; computed once for each. */
function createWithFiles(
  cluster: Cluster,
  reachOf: Standing['reachOf'],
  ownerOf: (group: Group) => string | undefined,
): Standing['withFiles'] {
  const known = new Map<Group, readonly ClusterNode[]>();
  return (group) => {
    const nodes = known.get(group) ?? nodesWithFiles(cluster, group, ownerOf(group) ?? '', reachOf(group).nodes);
    known.set(group, nodes);
    return nodes;
  };
}

/** Where everything is when a run starts. `ownerOf` gives the node a group is on by its key. */
export function standingOf(cluster: Cluster, ownerOf: (group: Group) => string | undefined): Standing {
  const groups = new Map<string, Group[]>();
  for (const group of cluster.groups.all) {
    const owner = startingMachines(group).length > 0 ? ownerOf(group) : undefined;
    if (owner === undefined) continue;
    const own = groups.get(owner) ?? [];
    own.push(group);
    groups.set(owner, own);
  }
  const locals = cluster.virtualMachines.all.filter(({ group, values }) => group === '' && values.state === 'running');
  const hosts = cluster.nodes.all.map((node) => {
    const own = groups.get(node.key) ?? [];
    const here = locals.filter(({ values }) => values.host?.key === node.key);
    const taken = [...own.map(groupMb), ...here.map(machineMb)].reduce((sum, mb) => sum + mb, 0);
    return { node, groups: own, freeMb: nodeMb(node) - taken };
  });
  const reachOf = createReach(cluster);
  return { cluster, hosts, reachOf, withFiles: createWithFiles(cluster, reachOf, ownerOf) };
}

/** Owners as the state of a run has them. */
export function ownersIn(state: ClusterState): (group: Group) => string | undefined {
  return ({ name }) => {
    const owner = state.get('group', name, 'owner');
    return typeof owner === 'string' ? owner.toLowerCase() : undefined;
  };
}

const nothing: readonly string[] = [];

const noClasses = (): readonly string[] => nothing;

/** Anti-affinity classes of groups that must not meet on a node: none unless that is enforced. */
export function enforcedClasses(cluster: Cluster): (group: Group) => readonly string[] {
  const isEnforced = cluster.settings?.values.cluster_enforced_anti_affinity === true;
  return isEnforced ? antiAffinityClassesOf(cluster) : noClasses;
}

interface Look {
  /** Enforced anti-affinity is looked at. */
  readonly affinity: boolean;
  /** So is where groups find their files. */
  readonly files?: boolean;
}

/** Positions of nodes among those that are left; one list for one list of nodes. */
function createPlaces(positions: ReadonlyMap<string, number>): (nodes: readonly ClusterNode[]) => readonly number[] {
  const lists = new Map<readonly ClusterNode[], readonly number[]>();
  return (nodes) => {
    const places =
      lists.get(nodes) ?? nodes.map(({ key }) => positions.get(key)).filter((place) => place !== undefined);
    lists.set(nodes, places);
    return places;
  };
}

/** Groups that look for a node after some faults, and what is left for them. */
export interface Search {
  readonly homeless: readonly Homeless[];
  readonly places: readonly Place[];
  /** Groups whose disks have failed: they cannot run on any node. */
  readonly diskless: readonly Homeless[];
}

/**
 * All groups whose nodes have failed, and the remaining nodes, whose groups stay there. Assumes that the cluster has quorum.
 */
export function searchAfter(standing: Standing, faults: readonly Fault[], look: Look = { affinity: true }): Search {
  const { cluster, hosts, reachOf, withFiles } = standing;
  const struck = struckBy(cluster, faults);
  const left = hosts.filter(({ node }) => node.values.state === 'up' && !struck.nodes.has(node.key));
  const placesOf = createPlaces(new Map(left.map(({ node }, position) => [node.key, position])));
  const classesOf = look.affinity ? enforcedClasses(cluster) : noClasses;
  const homeless = hosts
    .filter(({ node }) => struck.nodes.has(node.key))
    .flatMap(({ groups }) => groups)
    .filter((group) => reachOf(group).owners.length > 1)
    .map((group) => ({
      group,
      needsMb: reachOf(group).needsMb,
      places: placesOf(look.files ? withFiles(group) : reachOf(group).nodes),
      classes: classesOf(group),
    }));
  const classesOn = ({ groups }: Host): ReadonlySet<string> =>
    new Set(classesOf === noClasses ? nothing : groups.flatMap(classesOf));
  const places = left.map((host) => ({ freeMb: host.freeMb, classes: classesOn(host) }));
  return { homeless, places, diskless: diskless(standing, struck.disks) };
}

/** Groups that wait for a node while none has failed, and the nodes that are up, with what else runs on them; `files` as in {@link Look}. */
export function searchFor(standing: Standing, waiting: readonly Group[], files = false): Search {
  const { cluster, hosts, reachOf, withFiles } = standing;
  const up = hosts.filter(({ node }) => node.values.state === 'up');
  const placesOf = createPlaces(new Map(up.map(({ node }, position) => [node.key, position])));
  const classesOf = enforcedClasses(cluster);
  const places = up.map(({ groups, freeMb }) => {
    const given = groups.filter((group) => waiting.includes(group)).reduce((sum, one) => sum + reachOf(one).needsMb, 0);
    const others = groups.filter((group) => !waiting.includes(group));
    return { freeMb: freeMb + given, classes: new Set(others.flatMap(classesOf)) };
  });
  const homeless = waiting.map((group) => ({
    group,
    needsMb: reachOf(group).needsMb,
    places: placesOf(files ? withFiles(group) : reachOf(group).nodes),
    classes: classesOf(group),
  }));
  return { homeless, places, diskless: [] };
}

/** Whether all groups that look for a node find one. */
export function placementAfter(standing: Standing, faults: readonly Fault[]): Packing<Homeless> {
  const search = searchAfter(standing, faults, { affinity: true, files: true });
  if (search.diskless.length > 0) return { fits: false, left: search.diskless };
  return pack(search.homeless, search.places);
}

/** Groups whose disks have failed: they cannot run on any node. */
function diskless({ cluster, hosts, reachOf }: Standing, disks: ReadonlySet<string>): readonly Homeless[] {
  if (disks.size === 0) return [];
  return hosts
    .flatMap(({ groups }) => groups)
    .filter((group) => reachOf(group).owners.length > 1)
    .filter((group) => [...disksOfGroup(cluster, group)].some((key) => disks.has(key)))
    .map((group) => ({ group, needsMb: groupMb(group), places: [], classes: [] }));
}
