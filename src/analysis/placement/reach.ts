/** The nodes on which a group can run, whatever memory they have free. */
import type { Cluster } from '../../model/cluster';
import type { ClusterNode, Group } from '../../model/elements';
import { nodesThatCanTake, startingMachines } from '../../model/owners';
import { hasTies, tieOf } from '../../model/ties';
import { createMissingSwitchFinder } from '../../model/virtual-switches';
import type { FilePlace } from '../../simulation/structure/dependencies';
import { structureOf } from '../../simulation/structure/structure';
import { ofEach } from '../../util/arrays';

/** Where a group can run. Lists of the same nodes are the same object, so that results can be kept for each list. */
export interface Reach {
  /** Possible owners with enough processors, a path to its disks, and its virtual switches, TPM certificates and devices: the cluster may select these. */
  readonly nodes: readonly ClusterNode[];
  /** Those of them on which it also finds its files. */
  readonly withFiles: readonly ClusterNode[];
}

/** Returns a function that finds the reach of a group, once for each. `ownerOf` returns the key of the node that it starts on. */
export function createReach(cluster: Cluster, ownerOf: (group: Group) => string | undefined): (group: Group) => Reach {
  const known = new Map<Group, Reach>();
  const unpluggedFrom = createMissingSwitchFinder(cluster, cluster.nodes.all);
  const lists = new Map<string, readonly ClusterNode[]>();
  const shared = (nodes: readonly ClusterNode[]): readonly ClusterNode[] => {
    if (nodes.length === cluster.nodes.all.length) return cluster.nodes.all;
    const key = nodes.map(({ id }) => id).join(' ');
    const list = lists.get(key) ?? nodes;
    lists.set(key, list);
    return list;
  };
  const find = (group: Group): Reach => {
    const unplugged = unpluggedFrom(group);
    const isTied = hasTies(group) && tieOf(cluster, startingMachines(group)) !== undefined;
    const all = nodesThatCanTake(cluster, group);
    const able = isTied ? all.filter(({ key }) => key === ownerOf(group)) : all;
    const nodes = shared(unplugged.size === 0 ? able : able.filter(({ key }) => !unplugged.has(key)));
    return { nodes, withFiles: shared(nodesWithFiles(cluster, group, ownerOf(group) ?? '', nodes)) };
  };
  return (group) => {
    const reach = known.get(group) ?? find(group);
    known.set(group, reach);
    return reach;
  };
}

/**
 * Checks whether a node can reach a file location. `home` is the key of the node that has the files that are not
 * clustered.
 */
function isFound(cluster: Cluster, place: FilePlace, { key }: ClusterNode, position: number, home: string): boolean {
  if (place.kind === 'drive') return place.nodes.includes(key) && (home === key || !place.nodes.includes(home));
  if (place.kind === 'missing') return false;
  if (place.kind === 'undeclared') return home === key;
  if (place.kind === 'volume' && (place.onlyOn?.includes(key) === false || place.hidden?.includes(key))) return false;
  const { disk } = place;
  if (cluster.disks.get(disk.key)?.values.clustered === false && !disk.isShare) return home === key;
  return disk.isCsv || !disk.reachedBy || disk.reachedBy[position] === 1;
}

/** Checks whether every node can reach a file location. That is so for most files, and saves a test for each node. */
function isEverywhere(cluster: Cluster, place: FilePlace): boolean {
  if (place.kind === 'unnamed') return place.disk.isCsv;
  if (place.kind !== 'volume' || place.onlyOn || place.hidden) return false;
  const { key, isCsv, reachedBy } = place.disk;
  return cluster.disks.get(key)?.values.clustered === true && (isCsv || !reachedBy?.includes(0));
}

/**
 * Returns the nodes from which a group can reach all files of its virtual machines, regardless of memory. `start` is
 * the key of the node that it starts on: files that are not clustered are there, unless the design names another owner.
 */
function nodesWithFiles(
  cluster: Cluster,
  group: Group,
  start: string,
  nodes: readonly ClusterNode[],
): readonly ClusterNode[] {
  const structure = structureOf(cluster);
  const parts = structure.groups.get(group.key)?.parts.filter(({ startsOnline }) => startsOnline) ?? [];
  const places = ofEach(parts, (part) => part.files(cluster)).filter((place) => !isEverywhere(cluster, place));
  if (places.length === 0) return nodes;
  const home = cluster.nodes.get(group.values.owner?.key)?.key ?? start;
  const without = structure.nodes.filter(
    (node, position) => !places.every((place) => isFound(cluster, place, node, position, home)),
  );
  return without.length === 0 ? nodes : nodes.filter((node) => !without.includes(node));
}
