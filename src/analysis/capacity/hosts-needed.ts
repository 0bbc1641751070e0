/**
 * How many equal nodes a design needs for its memory, processors and pools, and how small they can be. Each answer is a cluster that has
 * been verified, placed by the cluster itself.
 */
import type { Cluster } from '../../model/cluster';
import { bytesPerMb, machineMb, mbPerGb, nodeMb } from '../../model/memory';
import { isPool, poolsOf, whyResiliencyUnsupported } from '../../model/pools';
import { hasTies } from '../../model/ties';
import { servicesOf } from '../failures/services';
import { pack } from '../placement/packing';
import { enforcedClasses, groupMemoryMb } from '../placement/snapshot';
import type { Progress } from '../progress';
import { equalNodes, type EqualNodes, type NodeSize } from './equal-nodes';
import { createLimitFinder, type CapacityLimit } from './limit';
import { resourceShortages, type ResourceShortage } from './resources';
import { findBoundary, type SearchBoundary } from './search';
import { demandTotalsOf, withGrownMemory, type DemandTotals } from './totals';

/** The size of the nodes to count, and the requirements that they must meet. */
export interface SizingRequest {
  readonly node: NodeSize;
  /** Nodes that may fail at once. */
  readonly failures: number;
  /** Per cent by which memory, processors and disk space of all virtual machines grow. */
  readonly growth: number;
}

/** Why a number of nodes is not enough. */
export type NodeShortage = { readonly count: number } & (
  | { readonly kind: 'memory'; readonly haveMb: number; readonly needsMb: number }
  | ResourceShortage
  /** `reason` is the end of a sentence. */
  | { readonly kind: 'volume'; readonly disk: string; readonly resiliency: string; readonly reason: string }
  /** The design names more nodes as possible owners, or for virtual machines outside the cluster. */
  | { readonly kind: 'named' }
  /** `couldBePacked`: the remaining nodes could hold all virtual machines if these were placed otherwise. */
  | { readonly kind: 'failure'; readonly limit: CapacityLimit; readonly couldBePacked: boolean }
);

export interface HostsNeeded extends SizingRequest {
  /** The demand after growth. */
  readonly totals: DemandTotals;
  /** Memory of each node that is left for virtual machines, MB. */
  readonly usableMb: number;
  /** Undefined if no number is enough. */
  readonly count: number | undefined;
  /** The cluster with `count` nodes or, if no number is enough, with as many as the design has. */
  readonly built: Cluster;
  /**
   * Why one node fewer is not enough or, without a `count`, why the largest cluster is not. Undefined if one node fewer
   * would leave none.
   */
  readonly shortage: NodeShortage | undefined;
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
  if (!isFree || groups.all.some(hasTies) || virtualMachines.all.some(({ group }) => group === '')) return false;
  const classesOf = enforcedClasses(cluster);
  const places = Array.from({ length: count }, (_, index) => index);
  const items = groups.all.map((group) => ({ needsMb: groupMemoryMb(group), classes: classesOf(group), places }));
  const nodes = places.map(() => ({ freeMb: usableMb, classes: new Set<string>() }));
  return pack(items, nodes).fits === true;
}

/** Only a declared resiliency can be unsupported: the default follows from the number of servers. */
function volumeShortage(cluster: Cluster): NodeShortage | undefined {
  const count = cluster.nodes.all.length;
  for (const pool of poolsOf(cluster, cluster.nodes.all)) {
    for (const { disk, resiliency } of pool.volumes) {
      const reason = disk.values.resiliency && whyResiliencyUnsupported(resiliency, pool);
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
  readonly limitOf: (count: number, node: NodeSize) => Generator<Progress, CapacityLimit | undefined, undefined>;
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
  const totals = demandTotalsOf(cluster, growth);
  const maxCount = maxNodes(cluster);
  const largest = build(maxCount, node);
  const usableMb = Math.max(0, Math.min(...largest.nodes.all.map(nodeMb)));
  const anyUsableMb = Math.max(0, ...largest.nodes.all.map(nodeMb));
  const needsMb = protectedMb(largest);
  const obviousShortage = (count: number): NodeShortage | undefined => {
    const haveMb = (count - failures) * anyUsableMb;
    if (haveMb < needsMb) return { kind: 'memory', count, haveMb, needsMb };
    if (count < minCount) return { kind: 'named', count };
    const built = build(count, node);
    const [lacking] = resourceShortages(built, totals, failures);
    return volumeShortage(built) ?? (lacking && { ...lacking, count });
  };
  const allCounts = Array.from({ length: maxCount - failures }, (_, index) => failures + 1 + index);
  const counts = allCounts.filter((count) => !obviousShortage(count));
  const search = (known: number): ReturnType<typeof findBoundary<Progress, CapacityLimit>> =>
    findBoundary({ known, last: 0, guess: 0 }, (index) => limitOf(counts[index] ?? 0, node));

  let found: Omit<SearchBoundary<CapacityLimit>, 'next'> = counts.length === 0
    ? { value: 0, failure: undefined }
    : yield* search(counts.length);
  // More nodes do not always place the groups better, so the search can miss that the current number is enough.
  const present = counts.indexOf(cluster.nodes.all.length);
  if (present >= 0 && present < found.value - 1 && !(yield* limitOf(cluster.nodes.all.length, node)))
    found = present === 0 ? { value: 0, failure: undefined } : yield* search(present);

  const count = counts[found.value];
  // A nested volume only allows two nodes, so what two nodes lack is the reason.
  const largestAllowed = (): number => allCounts.findLast((one) => !volumeShortage(build(one, node))) ?? maxCount;
  const fewer = count === undefined ? (counts.at(-1) ?? largestAllowed()) : count - 1;
  const shortageOf = (limit: CapacityLimit | undefined): NodeShortage | undefined => {
    if (!limit) return undefined;
    const isPackable = limit.why === 'memory' && couldBePacked(largest, fewer - failures, usableMb);
    return { kind: 'failure', count: fewer, limit, couldBePacked: isPackable };
  };
  const shortage = fewer > failures ? (obviousShortage(fewer) ?? shortageOf(found.failure)) : undefined;
  const built = build(count ?? cluster.nodes.all.length, node);
  return { node, failures, growth, totals, usableMb, count, built, shortage };
}

/**
 * The factor that decides the number of nodes. `design`: quorum, the resiliency of a volume, possible owners or
 * affinity.
 */
export type LimitingFactor = 'memory' | 'processors' | 'storage' | 'design';

/** Returns what one node fewer would lack; undefined if no smaller cluster tolerates the failures at all. */
export function limitingFactorOf({ shortage }: HostsNeeded): LimitingFactor | undefined {
  if (!shortage) return undefined;
  const reason = shortage.kind === 'failure' ? shortage.limit.why : shortage.kind;
  if (reason === 'memory' || reason === 'processors') return reason;
  if (reason === 'too_few_processors') return 'processors';
  return reason === 'pool' ? 'storage' : 'design';
}

/** Checks whether fewer nodes would have enough memory, but lose quorum. */
export function isLimitedByQuorum({ count, shortage }: HostsNeeded): boolean {
  return count !== undefined && shortage?.kind === 'failure' && shortage.limit.why === 'quorum';
}

/** Resolution of the search for the least memory, as a share of a node's memory. The steps are whole GB. */
const memoryResolution = 1 / 64;

/**
 * Finds the least memory per node, in MB, with which the same number of nodes still survives. Undefined if no number is
 * enough.
 */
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
