/** Alternatives for new nodes: for the sizes that servers are ordered with, how many are needed, and which of these answers are worth comparing. */
import { sizeUnits } from '../../language/schema/units';
import type { Cluster } from '../../model/cluster';
import { bytesPerMb, machineMb, serverMemoryGb } from '../../model/memory';
import { coresOf, logicalProcessorsOf } from '../../model/processors';
import { sumBy } from '../../util/arrays';
import { mapProgress } from '../../util/slices';
import { initiallyRunningMachines, servicesOf } from '../failures/services';
import type { Progress } from '../progress';
import { hostsNeeded, lacksMemoryUpTo, limitingFactorOf, type HostsNeeded, type SizingRequest } from './hosts-needed';
import { NodeCounts, protectedMb } from './node-counts';
import { sharedProcessors, sizingRequest, usualMemory, type SizingChoices } from './sizing';
import { locationsWithNodes, spreadKinds, toleranceOf, withRecoveredKinds } from './tolerance';
import { demandTotalsOf, withGrownMemory, type DemandTotals } from './totals';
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

function comparePurchases(one: Purchase, other: Purchase): number {
  return criteria.map((criterion) => one[criterion] - other[criterion]).find((gap) => gap !== 0) ?? 0;
}

/** Sorts by the cores to license, then by nodes and memory. Sizes of which no number is enough come last. */
export function byFewestCores(one: HostsNeeded, other: HostsNeeded): number {
  const [first, second] = [purchaseOf(one), purchaseOf(other)];
  return first && second ? comparePurchases(first, second) : Number(!first) - Number(!second);
}

/** Checks whether an answer has enough nodes, and gives up no recovery and no target. */
export function keepsAll({ count, givenUp, lostTargets }: HostsNeeded): boolean {
  return count !== undefined && givenUp.length + lostTargets.length === 0;
}

/** Returns the answers that neither another one nor a `rival` beats in everything. */
function unbeatenAmong(found: readonly HostsNeeded[], rivals: readonly HostsNeeded[] = []) {
  const unbeaten: { readonly needed: HostsNeeded; readonly purchase: Purchase }[] = [];
  for (const needed of found.toSorted(byFewestCores)) {
    const purchase = purchaseOf(needed);
    const others = [...unbeaten.map((one) => one.purchase), ...rivals.map(purchaseOf)];
    if (purchase && !others.some((other) => isAsGood(other, purchase))) unbeaten.push({ needed, purchase });
  }
  return unbeaten;
}

/** Selects the unbeaten answers. Of too many, it keeps the best by each criterion, and those that are closest to the best by all. */
export function bestAlternatives(
  found: readonly HostsNeeded[],
  rivals: readonly HostsNeeded[] = [],
): readonly HostsNeeded[] {
  // An answer that gives something up must not displace one that keeps it.
  const unbeaten = unbeatenAmong(found.some(keepsAll) ? found.filter(keepsAll) : found, rivals);
  const least = (criterion: keyof Purchase): number => Math.min(...unbeaten.map(({ purchase }) => purchase[criterion]));
  const excess = (purchase: Purchase): number =>
    criteria.reduce((sum, criterion) => sum + purchase[criterion] / least(criterion), 0);
  const closest = unbeaten.toSorted((one, other) => excess(one.purchase) - excess(other.purchase));
  const winners = criteria.flatMap((name) => closest.find(({ purchase }) => purchase[name] === least(name)) ?? []);
  const kept = [...new Set([...winners, ...closest])].slice(0, maxAlternatives);
  return unbeaten.filter((one) => kept.includes(one)).map(({ needed }) => needed);
}

/**
 * Returns the answers that `bestAlternatives` will select whatever the remaining sizes need. `remaining` has the lower
 * bounds for each size of memory, which yields at most two answers.
 */
function certainAlternatives(
  found: readonly HostsNeeded[],
  remaining: readonly (readonly Purchase[])[],
): readonly HostsNeeded[] {
  const unbeaten = unbeatenAmong(found.filter(keepsAll));
  const purchases = unbeaten.map(({ purchase }) => purchase);
  const open = remaining.map((bounds) => bounds.filter((bound) => !purchases.some((one) => isAsGood(one, bound))));
  const allFit = unbeaten.length + sumBy(open, ({ length }) => Math.min(length, 2)) <= maxAlternatives;
  const isCertain = (purchase: Purchase): boolean => {
    const others = [...purchases.filter((one) => one !== purchase), ...open.flat()];
    return allFit
      ? !others.some((other) => isAsGood(other, purchase))
      : criteria.some((criterion) => others.every((other) => purchase[criterion] < other[criterion]));
  };
  return unbeaten.filter(({ purchase }) => isCertain(purchase)).map(({ needed }) => needed);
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

/** Gives the nodes of an answer with the `most` cores the fewest that cost no further node. */
function* withFewestCores(
  cluster: Cluster,
  choices: SizingChoices,
  most: HostsNeeded,
): Generator<Progress, HostsNeeded, undefined> {
  const cores = coresToTry(most.totals).find((one) => one * threads >= sharedProcessors(most));
  if (cores === undefined || cores === most.node.cores) return most;
  return yield* hostsNeeded(cluster, requestFor(cluster, choices, most.node.memory, cores));
}

/** Finds the fewest new nodes with this memory, in bytes. Unless the cores are chosen, they get the fewest that cost no further node. */
export function* newNodesNeeded(
  cluster: Cluster,
  choices: SizingChoices,
  memory: number,
): Generator<Progress, HostsNeeded, undefined> {
  const cores = choices.cores ?? Math.max(...coresToTry(demandTotalsOf(cluster, sizingRequest(cluster, choices))));
  const needed = yield* hostsNeeded(cluster, requestFor(cluster, choices, memory, cores));
  return choices.cores === undefined ? yield* withFewestCores(cluster, choices, needed) : needed;
}

/** `done` and `total` count the sizes of memory. `certain`, at the start and after each size, has the answers that will stay among the best. */
interface AlternativesProgress extends Progress {
  readonly certain?: readonly HostsNeeded[];
}

/** What the loss of a site or rack demands of an answer that gives nothing up. */
interface Spread {
  /** The number of sites or racks of which any one may be lost; Infinity if none may. */
  readonly locations: number;
  /** The numbers of nodes that can be divided among them, in ascending order. */
  readonly counts: readonly number[];
}

const noSpread: Spread = { locations: Infinity, counts: [] };

function* spreadOf(cluster: Cluster, choices: SizingChoices): Generator<Progress, Spread, undefined> {
  const request = sizingRequest(cluster, choices);
  const tolerance = yield* toleranceOf(cluster, request);
  const { kinds } = withRecoveredKinds(cluster, tolerance);
  const atRisk = spreadKinds(cluster).filter((kind) => kinds.includes(kind));
  if (atRisk.length === 0) return noSpread;
  return {
    locations: Math.min(...atRisk.map((kind) => locationsWithNodes(cluster, kind).length)),
    counts: new NodeCounts(cluster, { ...request, ...tolerance }).candidates(),
  };
}

/** Calculates what no simulation can undercut, so that sizes without a chance are not simulated. */
export class LowerBounds {
  readonly #totals: DemandTotals;
  readonly #protectedMb: number;
  readonly #largestMb: number;

  constructor(
    private readonly cluster: Cluster,
    private readonly choices: SizingChoices,
    private readonly spread = noSpread,
  ) {
    const request = sizingRequest(cluster, choices);
    const grown = withGrownMemory(cluster, request.growth);
    this.#totals = demandTotalsOf(cluster, request);
    this.#protectedMb = protectedMb(grown);
    this.#largestMb = initiallyRunningMachines(grown).reduce((max, machine) => Math.max(max, machineMb(machine)), 0);
  }

  get cores(): readonly [number, ...number[]] {
    return coresToTry(this.#totals);
  }

  /** Infinity if the largest virtual machine does not fit. */
  nodes(memory: number, cores = Math.max(...this.cores), { locations, counts } = this.spread): number {
    const { node, failures, ratio } = requestFor(this.cluster, this.choices, memory, cores);
    const usableMb = (memory - node.reserve) / bytesPerMb;
    if (usableMb < Math.max(1, this.#largestMb)) return Infinity;
    const forMemory = Math.ceil(this.#protectedMb / usableMb);
    const forProcessors = Math.ceil(this.#totals.processors / (cores * threads * ratio));
    const inLostLocation = Math.ceil(forMemory / (locations - 1));
    const least = Math.max(Math.max(1, forMemory, forProcessors) + failures, forMemory + inLostLocation);
    return counts.find((count) => count >= least) ?? least;
  }

  /** Returns the least that nodes of this memory take with each usual number of cores, the fewest cores to license first. */
  purchases(memory: number): readonly Purchase[] {
    return this.cores.map((cores) => purchaseFor(this.nodes(memory, cores), memory, cores)).sort(comparePurchases);
  }

  /** Checks whether nodes of this size could be better in some way than all that were found. */
  hasChance(found: readonly HostsNeeded[], memory: number, cores: number): boolean {
    const beats = (one: HostsNeeded, spread?: Spread): boolean =>
      isAsGood(purchaseOf(one), purchaseFor(this.nodes(memory, cores, spread), memory, cores));
    // More and smaller nodes may keep what an answer gives up, and larger ones may give it up too.
    return !found.some((one) => (keepsAll(one) ? beats(one) : one.node.memory <= memory && beats(one, noSpread)));
  }

  /** Returns the most nodes of this memory that could be better in some way than all that were found; Infinity if any number could. */
  mostWithChance(found: readonly HostsNeeded[], memory: number): number {
    const rivals = found.filter(keepsAll).map(purchaseOf);
    if (rivals.length === 0) return Infinity;
    const mostWith = (cores: number): number => {
      const least = this.nodes(memory, cores);
      let count = least;
      while (!rivals.some((rival) => isAsGood(rival, purchaseFor(count, memory, cores)))) count += 1;
      return count > least ? count - 1 : 0;
    };
    return Math.max(...this.cores.map(mostWith));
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
    const keepsAsMuch =
      other.givenUp.length <= best.givenUp.length && other.lostTargets.length <= best.lostTargets.length;
    if (isAsGood(purchaseOf(other), purchase) && keepsAsMuch) best = other;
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
  const bounds = new LowerBounds(cluster, open, yield* spreadOf(cluster, open));
  const fitting = serverMemoryGb.map((gb) => gb * sizeUnits.GB).filter((memory) => bounds.nodes(memory) < Infinity);
  const fewest = bounds.nodes(fitting.at(-1) ?? 0);
  const sizes = fitting.filter(
    (memory, index) => bounds.nodes(memory) <= Math.max(maxUsualNodes, fewest) || index >= fitting.length - minSizes,
  );
  // The most promising sizes come first, because their answers rule out most others.
  const queue = sizes
    .map((memory) => ({ memory, purchases: bounds.purchases(memory) }))
    .sort(({ purchases: [one] }, { purchases: [other] }) => (one && other ? comparePurchases(one, other) : 0));
  const found: HostsNeeded[] = [];
  let maxMemory = Infinity;
  yield { done: 0, total: queue.length, certain: [] };
  for (const [done, { memory }] of queue.entries()) {
    if (memory > maxMemory || !bounds.cores.some((cores) => bounds.hasChance(found, memory, cores))) continue;
    const progress = { done, total: queue.length };
    const request = requestFor(cluster, open, memory, Math.max(...bounds.cores));
    const maxCount = bounds.mostWithChance(found, memory);
    if (yield* mapProgress(lacksMemoryUpTo(cluster, request, maxCount), () => progress)) continue;
    const most = yield* mapProgress(hostsNeeded(cluster, request), () => progress);
    const needed = yield* mapProgress(withFewestCores(cluster, open, most), () => progress);
    found.push(needed);
    const cores = bounds.cores.findLast((one) => one < (coresOf(needed.node) ?? 0));
    if (needed.count !== undefined && cores !== undefined && bounds.hasChance(found, memory, cores))
      found.push(yield* mapProgress(newNodesNeeded(cluster, { ...open, cores }, memory), () => progress));
    // Larger nodes do not help against quorum, rules or the size of a pool.
    const factor = limitingFactorOf(keepsAll(most) ? most : needed);
    if (factor !== 'memory' && factor !== 'processors') maxMemory = memory;
    const remaining = queue.slice(done + 1).flatMap((one) => (one.memory < maxMemory ? [one.purchases] : []));
    yield { ...progress, done: done + 1, certain: certainAlternatives(found, remaining) };
  }
  return found;
}
