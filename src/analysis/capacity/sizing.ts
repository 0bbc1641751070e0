/** Compares the nodes that a design needs with those that it has, and proposes nodes for an inventory. */
import { sizeUnits } from '../../language/schema/units';
import type { Cluster } from '../../model/cluster';
import { bytesPerMb, machineMb, recommendedReserve, serverMemoryGb } from '../../model/memory';
import { processorRatio } from '../../model/processors';
import { initiallyRunningMachines } from '../failures/services';
import type { Progress } from '../progress';
import { nodeSizeOf, withOneMoreNode, type NodeSize } from './equal-nodes';
import { hostsNeeded, type HostsNeeded, type SizingRequest } from './hosts-needed';
import { createLimitFinder, type CapacityLimit } from './limit';
import { resourceShortages, type ResourceShortage } from './resources';
import { demandTotalsOf } from './totals';

/** The user's choices for the sizing. Memory in bytes, growth in per cent. */
export interface SizingChoices {
  readonly failures?: number | undefined;
  readonly memory?: number | undefined;
  readonly reserve?: number | undefined;
  readonly processors?: number | undefined;
  readonly growth?: number | undefined;
}

/** Completes the choices with the largest node of the design, and with its `tolerates`, but at least one failure. */
export function sizingRequest(cluster: Cluster, choices: SizingChoices = {}): SizingRequest {
  const own = nodeSizeOf(cluster);
  const { memory = own.memory, processors = own.processors, growth = 0 } = choices;
  // A reserve that follows the recommendation grows with the node.
  const { reserve = own.reserve === recommendedReserve(own.memory) ? recommendedReserve(memory) : own.reserve } =
    choices;
  return {
    node: { memory, reserve, processors },
    failures: choices.failures ?? Math.max(1, cluster.tolerates),
    growth,
  };
}

/** The nodes that are needed, and what the design lacks with its own nodes and without growth. */
export interface Sizing {
  readonly needed: HostsNeeded;
  /** The loss of nodes that the design does not survive. */
  readonly limit: CapacityLimit | undefined;
  readonly shortages: readonly ResourceShortage[];
  /**
   * A number of nodes that is enough as the roles are placed now, but not if the cluster places them: that of the
   * design, or one more. Undefined if there is none.
   */
  readonly countAsPlaced: number | undefined;
}

function* findCountAsPlaced(
  cluster: Cluster,
  { count = Infinity, shortage, node, growth, failures, totals }: HostsNeeded,
  isEnough: boolean,
): Generator<Progress, number | undefined, undefined> {
  const own = nodeSizeOf(cluster);
  const isOwnSize = own.memory === node.memory && own.reserve === node.reserve && own.processors === node.processors;
  const fewer = cluster.nodes.all.length + (isEnough ? 0 : 1);
  if (!isOwnSize || growth > 0 || shortage?.kind !== 'failure' || fewer >= count) return undefined;
  if (isEnough) return fewer;
  const larger = withOneMoreNode(cluster, node);
  if (resourceShortages(larger, totals, failures).length > 0) return undefined;
  return (yield* createLimitFinder(failures)(larger)) ? undefined : fewer;
}

/** Finds the nodes that a design needs, and verifies those that it has. */
export function* sizeCluster(
  cluster: Cluster,
  request = sizingRequest(cluster),
): Generator<Progress, Sizing, undefined> {
  const limit = yield* createLimitFinder(request.failures)(cluster);
  const shortages = resourceShortages(cluster, demandTotalsOf(cluster), request.failures);
  const needed = yield* hostsNeeded(cluster, request);
  const countAsPlaced = yield* findCountAsPlaced(cluster, needed, !limit && shortages.length === 0);
  return { needed, limit, shortages, countAsPlaced };
}

/**
 * Counts the nodes again with the reserve that an import gives to new nodes. Undefined unless the user has chosen their memory but not their
 * reserve, and more of them are needed then.
 */
export function* withRecommendedReserve(
  cluster: Cluster,
  { node, failures, growth, count }: HostsNeeded,
  choices: SizingChoices,
): Generator<Progress, HostsNeeded | undefined, undefined> {
  const reserve = recommendedReserve(node.memory);
  if (choices.memory === undefined || choices.reserve !== undefined) return undefined;
  if (count === undefined || node.reserve >= reserve) return undefined;
  const needed = yield* hostsNeeded(cluster, { node: { ...node, reserve }, failures, growth });
  return (needed.count ?? Infinity) > count ? needed : undefined;
}

/** Logical processors that servers are sold with. */
const serverProcessors = [16, 24, 32, 48, 64, 96, 128, 192, 256, 384, 512, 768, 1024, 2048] as const;

/**
 * Returns how many nodes of a size are proposed at most before the next larger size is. Our own choice: few small
 * nodes, otherwise 16, the limit of a pool.
 */
function maxProposed(gb: number): number {
  if (gb < 768) return 4;
  return gb < 2048 ? 16 : 64;
}

/**
 * Returns a usual amount of server memory that holds the largest virtual machine twice and does not need too many
 * nodes.
 */
function usualMemory(cluster: Cluster, failures: number): number {
  const sizesMb = initiallyRunningMachines(cluster).map(machineMb);
  const totalMb = sizesMb.reduce((sum, mb) => sum + mb, 0);
  const largestMb = sizesMb.reduce((max, mb) => Math.max(max, mb), 0);
  const suitable = serverMemoryGb.find((gb) => {
    const usableMb = (gb * sizeUnits.GB - recommendedReserve(gb * sizeUnits.GB)) / bytesPerMb;
    return usableMb >= 2 * largestMb && Math.ceil(totalMb / usableMb) + failures <= maxProposed(gb);
  });
  return (suitable ?? Math.max(...serverMemoryGb)) * sizeUnits.GB;
}

/** New nodes for a design. */
export interface ProposedNodes extends NodeSize {
  readonly count: number;
  readonly processors: number;
}

/**
 * Proposes new nodes, with usual sizes for what is not chosen; undefined if no number is enough. The design needs at least one node of any
 * size, whose networks and storage the new ones get.
 */
export function* proposeNodes(
  cluster: Cluster,
  choices: SizingChoices = {},
): Generator<Progress, ProposedNodes | undefined, undefined> {
  const { failures, growth } = sizingRequest(cluster, choices);
  const { memory = usualMemory(cluster, failures), reserve = recommendedReserve(memory), processors } = choices;
  const { count, totals } = yield* hostsNeeded(cluster, { node: { memory, reserve, processors }, failures, growth });
  if (count === undefined) return undefined;
  const minProcessors = requiredProcessors(cluster, totals, count - failures);
  return {
    count,
    memory,
    reserve,
    processors: processors ?? serverProcessors.find((one) => one >= minProcessors) ?? minProcessors,
  };
}

/** Returns the logical processors that each of the remaining nodes needs. */
export function requiredProcessors(cluster: Cluster, totals: HostsNeeded['totals'], remaining: number): number {
  return Math.max(totals.maxProcessors, Math.ceil(totals.processors / processorRatio(cluster) / remaining));
}
