/** How many equal nodes a design needs, and how small they can be. Each answer is a cluster that has been verified, placed by the cluster itself. */
import type { Cluster } from '../../model/cluster';
import { bytesPerMb, machineMb, mbPerGb } from '../../model/memory';
import { isPool, poolsOf, unsuitable } from '../../model/pools';
import { runningMachines, servicesOf } from '../failures/services';
import { pack } from '../placement/packing';
import { enforcedClasses, groupMb } from '../placement/snapshot';
import type { Progress } from '../progress';
import { equalNodes, type EqualNodes } from './equal-nodes';
import { createLimitFinder, type Limit } from './limit';
import { findBoundary } from './search';

/** Why a number of nodes is not enough. */
export type Shortage = { readonly count: number } & (
  | { readonly kind: 'memory'; readonly haveMb: number; readonly needsMb: number }
  /** `reason` is the end of a sentence. */
  | { readonly kind: 'volume'; readonly disk: string; readonly resiliency: string; readonly reason: string }
  /** The design names more nodes as possible owners, or as hosts of virtual machines outside the cluster. */
  | { readonly kind: 'named' }
  /** `couldBePacked`: the remaining nodes could hold all virtual machines if these were placed otherwise. */
  | { readonly kind: 'failure'; readonly limit: Limit; readonly couldBePacked: boolean }
);

export interface HostsNeeded {
  readonly failures: number;
  /** Memory of each node, and what is left of it for virtual machines, MB. */
  readonly hostMb: number;
  readonly usableMb: number;
  /** Undefined if no number is enough. */
  readonly count: number | undefined;
  /** Why one node fewer is not enough, or else the largest cluster; undefined if one node fewer would leave none. */
  readonly shortage: Shortage | undefined;
}

/** Returns the memory that all running virtual machines take on their nodes, MB. */
export function memoryInUse(cluster: Cluster): number {
  return runningMachines(cluster).reduce((sum, machine) => sum + machineMb(machine), 0);
}

/** Returns the memory of the virtual machines that have to run whichever nodes fail, MB. */
function protectedMb(cluster: Cluster): number {
  return servicesOf(cluster).reduce((sum, { machine, unprotected }) => {
    return machine && !unprotected ? sum + machineMb(machine) : sum;
  }, 0);
}

function couldBePacked(cluster: Cluster, count: number, usableMb: number): boolean {
  const { groups, virtualMachines } = cluster;
  const isFree = groups.all.every(({ resources }) => resources.every(({ values }) => !values.possible_owners));
  if (!isFree || virtualMachines.all.some(({ group }) => group === '')) return false;
  const classesOf = enforcedClasses(cluster);
  const places = Array.from({ length: count }, (_, index) => index);
  const items = groups.all.map((group) => ({ needsMb: groupMb(group), classes: classesOf(group), places }));
  const nodes = places.map(() => ({ freeMb: usableMb, classes: new Set<string>() }));
  return pack(items, nodes).fits === true;
}

/** Only a declared resiliency counts: else it follows from the number of servers. */
function volumeShortage(cluster: Cluster): Shortage | undefined {
  const count = cluster.nodes.all.length;
  for (const pool of poolsOf(cluster, cluster.nodes.all)) {
    for (const { disk, resiliency } of pool.volumes) {
      const reason = disk.values.resiliency && unsuitable(resiliency, pool);
      if (reason) return { kind: 'volume', count, disk: disk.name, resiliency, reason };
    }
  }
  return undefined;
}

function maxNodes({ profile, storages, nodes }: Cluster): number {
  const ofPools = storages.all.some(isPool) ? profile.maximumPoolServers : undefined;
  return Math.max(nodes.all.length, ofPools ?? profile.maximumNodes);
}

function usableMbOf({ reserve }: EqualNodes, hostMb: number): number {
  return Math.max(0, Math.floor(hostMb - reserve / bytesPerMb));
}

/** Finds the fewest nodes with `hostMb` that survive the loss of any `failures` of them. */
export function* hostsNeeded(
  cluster: Cluster,
  hostMb: number,
  failures: number,
): Generator<Progress, HostsNeeded, undefined> {
  const equal = equalNodes(cluster, failures);
  const build = (count: number): Cluster => equal.build(count, hostMb * bytesPerMb);
  const usableMb = usableMbOf(equal, hostMb);
  const needsMb = protectedMb(cluster);
  const findLimit = createLimitFinder(failures);
  const obviousShortage = (count: number): Shortage | undefined => {
    const haveMb = (count - failures) * usableMb;
    if (haveMb < needsMb) return { kind: 'memory', count, haveMb, needsMb };
    return count < equal.minCount ? { kind: 'named', count } : volumeShortage(build(count));
  };
  const most = maxNodes(cluster);
  const counts = Array.from({ length: most - failures }, (_, index) => failures + 1 + index).filter(
    (count) => !obviousShortage(count),
  );
  const search = (known: number): ReturnType<typeof findBoundary<Progress, Limit>> =>
    findBoundary({ known, last: 0, guess: 0 }, (index) => findLimit(build(counts[index] ?? 0)));

  let found = counts.length === 0 ? { value: 0, failure: undefined } : yield* search(counts.length);
  // More nodes do not always place the groups better, so the search can miss that the current number is enough.
  const present = counts.indexOf(cluster.nodes.all.length);
  if (present >= 0 && present < found.value - 1 && !(yield* findLimit(build(cluster.nodes.all.length))))
    found = present === 0 ? { value: 0, failure: undefined } : yield* search(present);

  const count = counts[found.value];
  const fewer = count === undefined ? (counts.at(-1) ?? most) : count - 1;
  const shortageOf = (limit: Limit | undefined): Shortage | undefined => {
    if (!limit) return undefined;
    const isPackable = limit.why === 'memory' && couldBePacked(cluster, fewer - failures, usableMb);
    return { kind: 'failure', count: fewer, limit, couldBePacked: isPackable };
  };
  const shortage = fewer > failures ? (obviousShortage(fewer) ?? shortageOf(found.failure)) : undefined;
  return { failures, hostMb, usableMb, count, shortage };
}

/** Checks whether fewer nodes would have enough memory, but lose quorum. */
export function isForQuorum({ count, shortage }: HostsNeeded): boolean {
  return count !== undefined && shortage?.kind === 'failure' && shortage.limit.why === 'quorum';
}

/** The least memory is searched in steps of whole GB that are at most this share of a node. */
const memoryResolution = 1 / 64;

/** Finds the least memory in MB with which as many nodes still survive. Undefined if no number is enough. */
export function* smallestHostMb(
  cluster: Cluster,
  { count, failures, hostMb, usableMb }: HostsNeeded,
): Generator<Progress, number | undefined, undefined> {
  if (count === undefined) return undefined;
  const stepMb = Math.max(mbPerGb, 2 ** Math.floor(Math.log2(hostMb * memoryResolution)));
  const known = Math.ceil(hostMb / stepMb);
  const last = Math.floor((protectedMb(cluster) / (count - failures) + hostMb - usableMb) / stepMb) + 1;
  if (last >= known || memoryInUse(cluster) === 0) return hostMb;
  const equal = equalNodes(cluster, failures);
  const findLimit = createLimitFinder(failures);
  const { value } = yield* findBoundary({ known, last }, (steps) =>
    findLimit(equal.build(count, steps * stepMb * bytesPerMb)),
  );
  return Math.min(hostMb, value * stepMb);
}
