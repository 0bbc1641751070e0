/** Where the groups are at one point in time, how much memory is free, and whether groups that have lost their node fit on the others. */
import { enforcedClasses } from '../../model/affinity';
import type { Cluster } from '../../model/cluster';
import type { ClusterNode, Group, VirtualMachine } from '../../model/elements';
import { machineMb, nodeMb } from '../../model/memory';
import { storageKeysOf } from '../../model/needs/storage';
import { startingMachines } from '../../model/owners';
import { devicesOf, freeDevices, hasTies } from '../../model/ties';
import { unclusteredMachines, unclusteredMb } from '../../model/unclustered';
import type { ClusterState } from '../../run/state';
import { elementsFailedBy, type Fault } from '../failures/faults';
import { whyUnprotected } from '../failures/services';
import { pack, type PackingItem, type Packing, type Bin } from './packing';
import { createReach, type Reach } from './reach';

/** A node with the groups of virtual machines that it owns. */
export interface NodeLoad {
  readonly node: ClusterNode;
  /** Groups that should run, in the order of the file. */
  readonly groups: readonly Group[];
  /** Memory left beside them and the virtual machines outside the cluster, MB; negative if they do not all fit. */
  readonly freeMb: number;
}

/** The nodes of a cluster in their order, with their load. */
export interface PlacementSnapshot {
  readonly cluster: Cluster;
  readonly nodes: readonly NodeLoad[];
  readonly reachOf: (group: Group) => Reach;
}

/** Returns the memory that a group needs where it runs, MB. */
export function groupMemoryMb(group: Group): number {
  return startingMachines(group).reduce((sum, machine) => sum + machineMb(machine), 0);
}

/** Returns the key of the node that owns a group. */
export function ownerIn(state: ClusterState, { name }: Group): string | undefined {
  const owner = state.get('group', name, 'owner');
  return typeof owner === 'string' ? owner.toLowerCase() : undefined;
}

/** Returns the placement in a state of a run. A group counts on its owner even while it waits there for memory. */
export function placementSnapshot(cluster: Cluster, state: ClusterState): PlacementSnapshot {
  const owned = new Map(cluster.nodes.all.map(({ key }): [string, Group[]] => [key, []]));
  for (const group of cluster.groups.all)
    if (startingMachines(group).length > 0) owned.get(ownerIn(state, group) ?? '')?.push(group);
  const outsideMb = unclusteredMb(cluster);
  const nodes = cluster.nodes.all.map((node) => {
    const groups = owned.get(node.key) ?? [];
    return {
      node,
      groups,
      freeMb: groups.reduce((mb, group) => mb - groupMemoryMb(group), nodeMb(node) - outsideMb(node)),
    };
  });
  return { cluster, nodes, reachOf: createReach(cluster, (group) => ownerIn(state, group)) };
}

/** Checks whether a virtual machine is online, not paused without its storage, and reached by clients. One outside any group has no resource. */
export function isMachineRunning(state: ClusterState, name: string): boolean {
  const machine = state.get('virtual_machine', name, 'state');
  const resource = state.get('resource', name, 'state');
  return (
    machine !== 'stopped' && machine !== 'cut_off' && (resource === null ? machine !== null : resource === 'online')
  );
}

/** Returns the key of the node that a virtual machine is on. */
export function machineHostKey(state: ClusterState, machine: VirtualMachine): string | undefined {
  const host = state.get('resource', machine.name, 'on') ?? machine.values.host?.name;
  return typeof host === 'string' ? host.toLowerCase() : undefined;
}

/** The memory of a node that no running virtual machine takes, MB. */
export interface FreeMemory {
  readonly node: ClusterNode;
  readonly mb: number;
}

/** Returns the free memory of each node that is up. */
export function freeMemoryIn(cluster: Cluster, state: ClusterState): readonly FreeMemory[] {
  const taken = new Map<string, number>();
  for (const machine of cluster.virtualMachines.all) {
    const host = isMachineRunning(state, machine.name) ? machineHostKey(state, machine) : undefined;
    if (host !== undefined) taken.set(host, (taken.get(host) ?? 0) + machineMb(machine));
  }
  return cluster.nodes.all
    .filter(({ name }) => state.get('node', name, 'state') === 'up')
    .map((node) => ({ node, mb: Math.max(0, nodeMb(node) - (taken.get(node.key) ?? 0)) }));
}

const noClasses = (): readonly string[] => [];

/** A group that needs a node. */
interface UnplacedGroup extends PackingItem {
  readonly group: Group;
}

/** Groups that need a node, and the nodes that are up, as a packing problem. */
export interface PlacementProblem {
  readonly unplaced: readonly UnplacedGroup[];
  readonly places: readonly Bin[];
}

/** The restrictions that a placement problem takes into account. */
interface Constraints {
  /** Enforced anti-affinity. */
  readonly affinity: boolean;
  /** Where groups find their files. */
  readonly files: boolean;
  /** Groups that need a node although theirs has not failed. */
  readonly waiting?: ReadonlySet<Group>;
}

/** Returns the problem of placing the protected groups of failed nodes on the others, whose groups stay. Assumes quorum. */
export function placementProblem(
  { cluster, nodes, reachOf }: PlacementSnapshot,
  faults: readonly Fault[],
  { affinity, files, waiting = new Set() }: Constraints,
): PlacementProblem {
  const failed = elementsFailedBy(cluster, faults).nodes;
  const left = nodes.filter(({ node }) => node.values.state === 'up' && !failed.has(node.key));
  const positions = new Map(left.map(({ node }, position) => [node, position]));
  const lists = new Map<readonly ClusterNode[], readonly number[]>();
  const placesOf = (able: readonly ClusterNode[]): readonly number[] => {
    const places = lists.get(able) ?? able.flatMap((node) => positions.get(node) ?? []);
    lists.set(able, places);
    return places;
  };
  const classesOf = affinity ? enforcedClasses(cluster) : noClasses;
  const moving = nodes
    .flatMap(({ node, groups }) => (failed.has(node.key) ? groups : []))
    .filter((group) => whyUnprotected(cluster, group) === undefined);
  const unplaced = [...new Set([...moving, ...waiting])].map((group) => ({
    group,
    needsMb: groupMemoryMb(group),
    places: placesOf(reachOf(group)[files ? 'withFiles' : 'nodes']),
    classes: classesOf(group),
    ...(hasTies(group) && { devices: devicesOf(startingMachines(group)) }),
  }));
  const devicesLeft = (node: ClusterNode, groups: readonly Group[]): readonly string[] =>
    freeDevices(node, [
      ...unclusteredMachines(cluster).filter(({ values }) => values.host?.key === node.key),
      ...groups.filter((group) => !waiting.has(group)).flatMap((group) => startingMachines(group)),
    ]);
  const places = left.map(({ node, groups, freeMb }) => ({
    freeDevices: node.values.devices ? devicesLeft(node, groups) : [],
    freeMb: groups.reduce((mb, group) => (waiting.has(group) ? mb + groupMemoryMb(group) : mb), freeMb),
    classes: new Set(classesOf === noClasses ? [] : groups.filter((group) => !waiting.has(group)).flatMap(classesOf)),
  }));
  return { unplaced, places };
}

/**
 * Checks whether any placement runs all groups after some faults; undefined if the search gave up. `waiting`: groups that do not run even
 * before the faults.
 */
export function placementExists(
  snapshot: PlacementSnapshot,
  faults: readonly Fault[],
  waiting: ReadonlySet<Group>,
): Packing<UnplacedGroup>['fits'] {
  const { cluster, nodes } = snapshot;
  const { disks } = elementsFailedBy(cluster, faults);
  const lacksDisk = (group: Group): boolean => [...storageKeysOf(cluster, group)].some((key) => disks.has(key));
  if (disks.size > 0 && nodes.some(({ groups }) => groups.some(lacksDisk))) return false;
  const { unplaced, places } = placementProblem(snapshot, faults, { affinity: true, files: true, waiting });
  return pack(unplaced, places).fits;
}
