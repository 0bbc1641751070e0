/** Alternatives for new nodes: for the sizes that servers are ordered with, how many are needed, and which of these answers are worth comparing. */
import { sizeUnits } from '../../language/schema/units';
import type { Cluster } from '../../model/cluster';
import { bytesPerMb, machineMb, serverMemoryGb } from '../../model/memory';
import { coresOf, logicalProcessorsOf } from '../../model/processors';
import { initiallyRunningMachines, servicesOf } from '../failures/services';
import type { Progress } from '../progress';
import { hostsNeeded, limitingFactorOf, type HostsNeeded, type SizingRequest } from './hosts-needed';
import { protectedMb } from './node-counts';
import { sharedProcessors, sizingRequest, usualMemory, type SizingChoices } from './sizing';
import { demandTotalsOf, type DemandTotals } from './totals';
import { isLoadKnown } from './uncounted';

/** Cores of a node. Our own choice: two processors of 8 to 64 cores. */
const usualCores = [16, 24, 32, 48, 64, 96, 128] as const;

/** Logical processors for each core of a new node. */
const threads = 2;

/** Smaller nodes are only proposed if this many could be enough. It is the limit of a pool. */
const maxUsualNodes = 16;

/** If so few nodes are not enough, this many of the largest sizes are tried anyway. */
const minSizes = 3;

const maxAlternatives = 5;

/** What an alternative takes. Less is better in each. Memory in bytes. */
interface Purchase {
  readonly nodes: number;
  readonly licensedCores: number;
  readonly memory: number;
}

export const minLicensedCores = 16;

/** Windows Server is licensed for every core, in packs of two, and for at least 16 in a server. */
export function licensedCores(cores: number): number {
  return Math.max(minLicensedCores, cores + (cores % 2));
}

function purchaseFor(nodes: number, memory: number, cores: number): Purchase {
  return { nodes, licensedCores: nodes * licensedCores(cores), memory: nodes * memory };
}

/** Undefined if no number of nodes is enough. Nodes without a number of cores count with the smallest license. */
export function purchaseOf({ count, node }: HostsNeeded): Purchase | undefined {
  return count === undefined ? undefined : purchaseFor(count, node.memory, coresOf(node) ?? 0);
}

const criteria = ['licensedCores', 'nodes', 'memory'] as const;

function isAsGood(one: Purchase | undefined, other: Purchase): boolean {
  return one !== undefined && criteria.every((criterion) => one[criterion] <= other[criterion]);
}

/** Sorts by the cores to license, then by nodes and memory. Sizes of which no number is enough come last. */
export function byFewestCores(one: HostsNeeded, other: HostsNeeded): number {
  const [first, second] = [purchaseOf(one), purchaseOf(other)];
  if (!first || !second) return Number(!first) - Number(!second);
  return criteria.map((criterion) => first[criterion] - second[criterion]).find((gap) => gap !== 0) ?? 0;
}

/**
 * Selects the answers that neither another one nor a `rival` beats in everything. Of too many, it keeps the best by each
 * criterion, and those that are closest to the best by all.
 */
export function bestAlternatives(
  found: readonly HostsNeeded[],
  rivals: readonly HostsNeeded[] = [],
): readonly HostsNeeded[] {
  const unbeaten: { readonly needed: HostsNeeded; readonly purchase: Purchase }[] = [];
  // An answer that gives something up must not displace one that keeps it.
  const keeping = found.filter(({ count, givenUp }) => count !== undefined && givenUp.length === 0);
  for (const needed of (keeping.length > 0 ? keeping : found).toSorted(byFewestCores)) {
    const purchase = purchaseOf(needed);
    const others = [...unbeaten.map((one) => one.purchase), ...rivals.map(purchaseOf)];
    if (purchase && !others.some((other) => isAsGood(other, purchase))) unbeaten.push({ needed, purchase });
  }
  const least = (criterion: keyof Purchase): number => Math.min(...unbeaten.map(({ purchase }) => purchase[criterion]));
  const excess = (purchase: Purchase): number =>
    criteria.reduce((sum, criterion) => sum + purchase[criterion] / least(criterion), 0);
  const closest = unbeaten.toSorted((one, other) => excess(one.purchase) - excess(other.purchase));
  const winners = criteria.flatMap((name) => closest.find(({ purchase }) => purchase[name] === least(name)) ?? []);
  const kept = [...new Set([...winners, ...closest])].slice(0, maxAlternatives);
  return unbeaten.filter((one) => kept.includes(one)).map(({ needed }) => needed);
}

/** Returns the virtual processors that are planned for each core. */
export function perCoreOf({ node, ratio }: SizingRequest): number {
  return Number(((ratio * (logicalProcessorsOf(node) ?? threads)) / (coresOf(node) ?? 1)).toPrecision(12));
}

function requestFor(cluster: Cluster, choices: SizingChoices, memory: number, cores: number): SizingRequest {
  return sizingRequest(cluster, { ...choices, memory, cores, processors: cores * threads, isNew: true });
}

/** Returns the usual numbers of cores that can run the largest virtual machine, the smallest first. */
function coresToTry({ maxProcessors }: DemandTotals): readonly [number, ...number[]] {
  const least = Math.ceil(maxProcessors / threads);
  const [first = 32 * Math.ceil(least / 32), ...others] = usualCores.filter((cores) => cores >= least);
  return [first, ...others];
}

/** Finds the fewest new nodes with this memory, in bytes. Unless the cores are chosen, they get the fewest that cost no further node. */
export function* newNodesNeeded(
  cluster: Cluster,
  choices: SizingChoices,
  memory: number,
): Generator<Progress, HostsNeeded, undefined> {
  if (choices.cores !== undefined)
    return yield* hostsNeeded(cluster, requestFor(cluster, choices, memory, choices.cores));
  const options = coresToTry(demandTotalsOf(cluster, sizingRequest(cluster, choices)));
  const most = Math.max(...options);
  const largest = yield* hostsNeeded(cluster, requestFor(cluster, choices, memory, most));
  const cores = options.find((one) => one * threads >= sharedProcessors(largest)) ?? most;
  if (cores === most) return largest;
  return yield* hostsNeeded(cluster, requestFor(cluster, choices, memory, cores));
}

/** `done` and `total` count the sizes of memory. `found` is there at the start, and whenever it has grown. */
interface AlternativesProgress extends Progress {
  readonly found?: readonly HostsNeeded[];
}

/** Reports the same progress for every slice of some work. */
function* reporting<T>(work: Generator<Progress, T, undefined>, progress: Progress): Generator<Progress, T, undefined> {
  for (let next = work.next(); ; next = work.next()) {
    if (next.done) return next.value;
    yield progress;
  }
}

/** Calculates what no simulation can undercut, so that sizes without a chance are not simulated. */
class LowerBounds {
  readonly #totals: DemandTotals;
  readonly #protectedMb: number;
  readonly #largestMb: number;

  constructor(
    private readonly cluster: Cluster,
    private readonly choices: SizingChoices,
  ) {
    this.#totals = demandTotalsOf(cluster, sizingRequest(cluster, choices));
    this.#protectedMb = protectedMb(cluster);
    this.#largestMb = initiallyRunningMachines(cluster).reduce((max, machine) => Math.max(max, machineMb(machine)), 0);
  }

  get cores(): readonly [number, ...number[]] {
    return coresToTry(this.#totals);
  }

  /** Infinity if the largest virtual machine does not fit. */
  nodes(memory: number, cores = Math.max(...this.cores)): number {
    const { node, failures, ratio } = requestFor(this.cluster, this.choices, memory, cores);
    const usableMb = (memory - node.reserve) / bytesPerMb;
    if (usableMb < Math.max(1, this.#largestMb)) return Infinity;
    const needs = [this.#protectedMb / usableMb, this.#totals.processors / (cores * threads * ratio)];
    return Math.ceil(Math.max(1, ...needs)) + failures;
  }

  /** Checks whether nodes of this size could be better in some way than all that were found. */
  hasChance(found: readonly HostsNeeded[], memory: number, cores: number): boolean {
    const best = purchaseFor(this.nodes(memory, cores), memory, cores);
    return !found.some((one) => isAsGood(purchaseOf(one), best));
  }
}

/** Proposes new nodes of a usual size. No other usual size is enough with as few nodes, cores and memory in all. */
export function* proposeNodes(cluster: Cluster, choices: SizingChoices): Generator<Progress, HostsNeeded, undefined> {
  let best = yield* newNodesNeeded(cluster, choices, usualMemory(cluster, choices));
  const bounds = new LowerBounds(cluster, choices);
  for (const memory of serverMemoryGb.map((gb) => gb * sizeUnits.GB)) {
    const purchase = purchaseOf(best);
    if (!purchase || memory === best.node.memory) continue;
    const cores = choices.cores === undefined ? bounds.cores : [choices.cores];
    if (!cores.some((one) => isAsGood(purchaseFor(bounds.nodes(memory, one), memory, one), purchase))) continue;
    const other = yield* newNodesNeeded(cluster, choices, memory);
    if (isAsGood(purchaseOf(other), purchase) && other.givenUp.length <= best.givenUp.length) best = other;
  }
  return best;
}

/**
 * Counts the nodes for the usual sizes of memory, each with enough cores and with the next smaller number of cores.
 * `bestAlternatives` selects from the result. The size in `choices` does not matter.
 */
export function* findAlternatives(
  cluster: Cluster,
  choices: SizingChoices,
): Generator<AlternativesProgress, readonly HostsNeeded[], undefined> {
  if (servicesOf(cluster).length === 0 || !isLoadKnown(cluster)) return [];
  const open = { ...choices, memory: undefined, cores: undefined, processors: undefined };
  const bounds = new LowerBounds(cluster, open);
  const fitting = serverMemoryGb.map((gb) => gb * sizeUnits.GB).filter((memory) => bounds.nodes(memory) < Infinity);
  const fewest = bounds.nodes(fitting.at(-1) ?? 0);
  const sizes = fitting.filter(
    (memory, index) => bounds.nodes(memory) <= Math.max(maxUsualNodes, fewest) || index >= fitting.length - minSizes,
  );
  const found: HostsNeeded[] = [];
  yield { done: 0, total: sizes.length, found: [] };
  for (const [done, memory] of sizes.entries()) {
    if (!bounds.cores.some((cores) => bounds.hasChance(found, memory, cores))) continue;
    const progress = { done, total: sizes.length };
    const needed = yield* reporting(newNodesNeeded(cluster, open, memory), progress);
    found.push(needed);
    yield { ...progress, found: [...found] };
    const cores = bounds.cores.findLast((one) => one < (coresOf(needed.node) ?? 0));
    if (needed.count !== undefined && cores !== undefined && bounds.hasChance(found, memory, cores)) {
      found.push(yield* reporting(newNodesNeeded(cluster, { ...open, cores }, memory), progress));
      yield { ...progress, found: [...found] };
    }
    // Larger nodes do not help against quorum, rules or the size of a pool.
    const factor = limitingFactorOf(needed);
    if (factor !== 'memory' && factor !== 'processors') break;
  }
  return found;
}
