/**
 * The free memory of each node, for hints, hovers and completion. It is calculated from the design, without a
 * simulation.
 */

import { whyUnprotected } from '../../analysis/failures/services';
import { stateViewOf } from '../../diagram/state-view';
import { changedBetween, groupBy } from '../../util/arrays';
import type { Cluster } from '../../model/cluster';
import type { Group, VirtualMachine } from '../../model/elements';
import { machineMb, nodeMb, formatMemory } from '../../model/memory';
import { isPlacedByLoad, machinesOf, nodesThatCanTake, shouldRun, startingMachines } from '../../model/owners';
import { tieOf } from '../../model/ties';

/**
 * The memory of the nodes in one version of a design, in MB, with the groups and virtual machines that were counted.
 */
interface MemoryUse {
  readonly groups: readonly Group[];
  readonly machines: readonly VirtualMachine[];
  readonly free: ReadonlyMap<string, number>;
  /** By node key: the part of the used memory that belongs to groups, which move when the node fails. */
  readonly moving: ReadonlyMap<string, number>;
}

/**
 * Cache. The collection of nodes stays the same object until a node changes, so the next version only counts the
 * differences.
 */
const known = new WeakMap<Cluster['nodes'], MemoryUse>();

function memoryOf(machines: readonly VirtualMachine[]): number {
  return machines
    .filter(({ values }) => values.state === 'running')
    .reduce((sum, machine) => sum + machineMb(machine), 0);
}

/** Returns the memory of nodes without any virtual machines. */
function emptyNodes({ nodes }: Cluster): MemoryUse {
  const free = nodes.all.map((node) => [node.key, nodeMb(node)] as const);
  return { groups: [], machines: [], free: new Map(free), moving: new Map() };
}

function bookedIn(cluster: Cluster, before: MemoryUse): MemoryUse {
  const groups = cluster.groups.all;
  const machines = cluster.virtualMachines.all;
  const free = new Map(before.free);
  const moving = new Map(before.moving);
  const give = (key: string | undefined, mb: number): void => {
    const left = key === undefined ? undefined : free.get(key);
    if (key !== undefined && left !== undefined) free.set(key, left + mb);
  };
  const stateView = stateViewOf(cluster, undefined);
  const count = (sign: number, some: readonly Group[], others: readonly VirtualMachine[]): void => {
    for (const group of some) {
      if (!shouldRun(group)) continue;
      const owner = stateView.ownerOf(group)?.toLowerCase();
      const mb = memoryOf(machinesOf(group));
      give(owner, sign * mb);
      if (owner !== undefined) moving.set(owner, (moving.get(owner) ?? 0) - sign * mb);
    }
    for (const machine of others) {
      if (machine.group === '') give(machine.values.host?.key, sign * memoryOf([machine]));
    }
  };
  const changedGroups = changedBetween(before.groups, groups);
  const changedMachines = changedBetween(before.machines, machines);
  count(1, changedGroups.old, changedMachines.old);
  count(-1, changedGroups.fresh, changedMachines.fresh);
  return { groups, machines, free, moving };
}

/**
 * Returns the free memory of each node in MB at the start of a run, by node key: its memory without the reserve and
 * without running virtual machines, in its groups and outside groups. Negative if they do not fit.
 */
export function freeMemoryOfNodes(cluster: Cluster): ReadonlyMap<string, number> {
  return book(cluster).free;
}

function book(cluster: Cluster): MemoryUse {
  const booked = bookedIn(cluster, known.get(cluster.nodes) ?? emptyNodes(cluster));
  known.set(cluster.nodes, booked);
  return booked;
}

/** Checks whether the design says on which node each virtual machine starts. Otherwise free memory is only an estimate. */
export function hasKnownPlacement(cluster: Cluster): boolean {
  return !cluster.groups.all.some((group) => isPlacedByLoad(cluster, group) && machinesOf(group).length > 0);
}

/** The effect of a node failure on memory, in MB. */
export interface MemoryAfterFailure {
  /** Its roles that cannot fail over, and its virtual machines that are not clustered. */
  readonly down: readonly (Group | VirtualMachine)[];
  /** Memory that the virtual machines in its other roles need on other nodes. */
  readonly needed: number;
  /** Total free memory of the other nodes that are up, before the failure. */
  readonly free: number;
}

/**
 * Returns the effect of the failure of each node, by node key. It only shows whether the total free memory is
 * sufficient; a simulation shows whether each group finds a node. Empty if there is only one node, if the memory of
 * a node is not declared, or if only a simulation knows where the virtual machines start.
 */
export function memoryAfterFailures(cluster: Cluster): ReadonlyMap<string, MemoryAfterFailure> {
  const nodes = cluster.nodes.all.filter(({ values }) => values.state === 'up');
  if (nodes.length < 2 || nodes.some(({ values }) => values.memory === undefined)) return new Map();
  if (!hasKnownPlacement(cluster)) return new Map();
  const { free, moving } = book(cluster);
  const total = nodes.reduce((sum, { key }) => sum + (free.get(key) ?? 0), 0);
  const stateView = stateViewOf(cluster, undefined);
  const tied = groupBy(
    cluster.groups.all.filter((group) => shouldRun(group) && !canFailOver(cluster, group)),
    (group) => stateView.ownerOf(group)?.toLowerCase(),
  );
  const unclustered = groupBy(
    cluster.virtualMachines.all.filter(({ group, values }) => group === '' && values.state === 'running'),
    ({ values }) => values.host?.key,
  );
  return new Map(
    nodes.map(({ key }) => {
      const groups = tied.get(key) ?? [];
      const needed = (moving.get(key) ?? 0) - memoryOf(groups.flatMap(machinesOf));
      return [key, { down: [...groups, ...(unclustered.get(key) ?? [])], needed, free: total - (free.get(key) ?? 0) }];
    }),
  );
}

function canFailOver(cluster: Cluster, group: Group): boolean {
  if (whyUnprotected(cluster, group) ?? tieOf(cluster, startingMachines(group))) return false;
  return nodesThatCanTake(cluster, group).length > 1;
}

/** Formats free memory: `12 GB free`, or by how much it is exceeded. */
export function describeFreeMemory(mb: number): string {
  return mb < 0 ? `${formatMemory(-mb)} short` : `${formatMemory(mb)} free`;
}
