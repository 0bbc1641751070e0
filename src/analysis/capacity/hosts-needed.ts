/**
 * How many equal nodes a design needs for its memory, processors and pools, and how small they can be. Each answer is a cluster that has
 * been verified, placed by the cluster itself.
 */
import type { Cluster } from '../../model/cluster';
import { bytesPerMb, machineMb, mbPerGb, nodeMb } from '../../model/memory';
import { isPool, poolsOf, unsuitable } from '../../model/pools';
import { servicesOf } from '../failures/services';
import { pack } from '../placement/packing';
import { enforcedClasses, groupMb } from '../placement/snapshot';
import type { Progress } from '../progress';
import { equalNodes, type EqualNodes, type NodeSize } from './equal-nodes';
import { createLimitFinder, type Limit } from './limit';
import { resourceShortages, type ResourceShortage } from './resources';
import { findBoundary, type Boundary } from './search';
import { totalsOf, withGrownMemory, type Totals } from './totals';

/** The nodes that are counted, and what they have to provide. */
export interface SizingRequest {
  readonly node: NodeSize;
  /** Nodes that may fail at once. */
  readonly failures: number;
  /** Per cent by which memory, processors and disk space of all virtual machines grow. */
  readonly growth: number;
}

/** Why a number of nodes is not enough. */
export type Shortage = { readonly count: number } & (
  | { readonly kind: 'memory'; readonly haveMb: number; readonly needsMb: number }
  | ResourceShortage
  /** `reason` is the end of a sentence. */
  | { readonly kind: 'volume'; readonly disk: string; readonly resiliency: string; readonly reason: string }
  /** The design names more nodes as possible owners, or as hosts of virtual machines outside the cluster. */
  | { readonly kind: 'named' }
  /** `couldBePacked`: the remaining nodes could hold all virtual machines if these were placed otherwise. */
  | { readonly kind: 'failure'; readonly limit: Limit; readonly couldBePacked: boolean }
);

export interface HostsNeeded extends SizingRequest {
  /** The demand after growth. */
  readonly totals: Totals;
  /** Memory of each node that is left for virtual machines, MB. */
  readonly usableMb: number;
  /** Undefined if no number is enough. */
  readonly count: number | undefined;
  /** The design with that many nodes, or else with as many as it has. */
  readonly built: Cluster;
  /** Why one node fewer is not enough, or else the largest cluster; undefined if one node fewer would leave none. */
  readonly shortage: Shortage | undefined;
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

/** The clusters of equal nodes for one request, with their virtual machines after growth. */
interface Candidates extends EqualNodes {
  /** Verifies one of them. Returns undefined if it survives. */
  readonly limitOf: (count: number, node: NodeSize) => Generator<Progress, Limit | undefined, undefined>;
}

function createCandidates(cluster: Cluster, { failures, growth }: SizingRequest): Candidates {
  const grown = equalNodes(withGrownMemory(cluster, growth), failures);
  const today = growth === 0 ? undefined : equalNodes(cluster, failures);
  const findLimit = createLimitFinder(failures);
  return {
    ...grown,
    // Smaller virtual machines are placed differently, so the cluster is verified before its growth too.
    *limitOf(count, node) {
      return (yield* findLimit(grown.build(count, node))) ?? (today && (yield* findLimit(today.build(count, node))));
    },
  };
}

/** Finds the fewest nodes that survive the loss of any `failures` of them, and have enough processors and pool space. */
export function* hostsNeeded(cluster: Cluster, request: SizingRequest): Generator<Progress, HostsNeeded, undefined> {
  const { node, failures, growth } = request;
  const { build, minCount, limitOf } = createCandidates(cluster, request);
  const totals = totalsOf(cluster, growth);
  const most = maxNodes(cluster);
  const largest = build(most, node);
  const usableMb = Math.max(0, Math.min(...largest.nodes.all.map(nodeMb)));
  const anyUsableMb = Math.max(0, ...largest.nodes.all.map(nodeMb));
  const needsMb = protectedMb(largest);
  const obviousShortage = (count: number): Shortage | undefined => {
    const haveMb = (count - failures) * anyUsableMb;
    if (haveMb < needsMb) return { kind: 'memory', count, haveMb, needsMb };
    if (count < minCount) return { kind: 'named', count };
    const built = build(count, node);
    const [lacking] = resourceShortages(built, totals, failures);
    return volumeShortage(built) ?? (lacking && { ...lacking, count });
  };
  const counts = Array.from({ length: most - failures }, (_, index) => failures + 1 + index).filter(
    (count) => !obviousShortage(count),
  );
  const search = (known: number): ReturnType<typeof findBoundary<Progress, Limit>> =>
    findBoundary({ known, last: 0, guess: 0 }, (index) => limitOf(counts[index] ?? 0, node));

  let found: Omit<Boundary<Limit>, 'next'> = counts.length === 0
    ? { value: 0, failure: undefined }
    : yield* search(counts.length);
  // More nodes do not always place the groups better, so the search can miss that the current number is enough.
  const present = counts.indexOf(cluster.nodes.all.length);
  if (present >= 0 && present < found.value - 1 && !(yield* limitOf(cluster.nodes.all.length, node)))
    found = present === 0 ? { value: 0, failure: undefined } : yield* search(present);

  const count = counts[found.value];
  const fewer = count === undefined ? (counts.at(-1) ?? most) : count - 1;
  const shortageOf = (limit: Limit | undefined): Shortage | undefined => {
    if (!limit) return undefined;
    const isPackable = limit.why === 'memory' && couldBePacked(largest, fewer - failures, usableMb);
    return { kind: 'failure', count: fewer, limit, couldBePacked: isPackable };
  };
  const shortage = fewer > failures ? (obviousShortage(fewer) ?? shortageOf(found.failure)) : undefined;
  const built = build(count ?? cluster.nodes.all.length, node);
  return { node, failures, growth, totals, usableMb, count, built, shortage };
}

/** What decides the number of nodes. `design`: quorum, the resiliency of a volume, possible owners or affinity. */
export type Limiting = 'memory' | 'processors' | 'storage' | 'design';

/** Returns what one node fewer would lack; undefined if no smaller cluster tolerates the failures at all. */
export function limitingOf({ shortage }: HostsNeeded): Limiting | undefined {
  if (!shortage) return undefined;
  const reason = shortage.kind === 'failure' ? shortage.limit.why : shortage.kind;
  if (reason === 'memory' || reason === 'processors') return reason;
  if (reason === 'too_few_processors') return 'processors';
  return reason === 'pool' ? 'storage' : 'design';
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
  needed: HostsNeeded,
): Generator<Progress, number | undefined, undefined> {
  const { count, failures, node, usableMb, totals, built } = needed;
  if (count === undefined) return undefined;
  const hostMb = node.memory / bytesPerMb;
  const stepMb = Math.max(mbPerGb, 2 ** Math.floor(Math.log2(hostMb * memoryResolution)));
  const known = Math.ceil(hostMb / stepMb);
  const last = Math.floor((protectedMb(built) / (count - failures) + hostMb - usableMb) / stepMb) + 1;
  if (last >= known || totals.running === 0) return hostMb;
  const { limitOf } = createCandidates(cluster, needed);
  const { value } = yield* findBoundary({ known, last }, (steps) =>
    limitOf(count, { ...node, memory: steps * stepMb * bytesPerMb }),
  );
  return Math.min(hostMb, value * stepMb);
}
