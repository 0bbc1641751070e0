/**
 * Finds the new nodes that are worth comparing. The cores and drives for each number of nodes are calculated. The
 * candidates are then simulated, the smallest purchase first, so each that passes has the least memory for its number.
 */
import { sizeUnits } from '../../language/schema/units';
import type { Cluster } from '../../model/cluster';
import { serverMemoryGb } from '../../model/memory';
import { distinct, sumBy } from '../../util/arrays';
import { mapProgress } from '../../util/slices';
import { servicesOf } from '../failures/services';
import type { Progress } from '../progress';
import { findDecidingMachine, type DecidingMachine } from './decisive';
import { hostsNeeded, lacksMemory, limitingFactorOf, type HostsNeeded } from './hosts-needed';
import { fewestCores, LowerBounds, newNodesRequest, perCoreOf } from './new-nodes';
import { NodeCounts } from './node-counts';
import {
  byFewestCores,
  comparePurchases,
  criteria,
  isAsGood,
  isNoWorse,
  keepsAll,
  purchaseFor,
  purchaseOf,
  type Purchase,
} from './purchase';
import { processorSupply } from './resources';
import { sizingRequest, type SizingChoices } from './sizing';
import { afterWorstLoss, toleranceOf, withRecoveredKinds, type Tolerance } from './tolerance';
import { isLoadKnown } from './uncounted';

const maxAlternatives = 5;

/** An alternative has no more nodes than a pool can have, or else at most `factor` times the fewest possible. */
const mostNodes = { count: 16, factor: 1.5 } as const;

/** Nodes that are enough as far as that can be calculated. Memory of each in bytes. */
interface Candidate {
  readonly memory: number;
  readonly cores: number;
  readonly purchase: Purchase;
}

function candidatesFor(cluster: Cluster, choices: SizingChoices, tolerance: Tolerance): readonly Candidate[] {
  const bounds = new LowerBounds(cluster, choices);
  const memories = serverMemoryGb.map((gb) => gb * sizeUnits.GB);
  const sizes = memories.map((memory) => ({ memory, minLeft: bounds.nodesForMemory(memory) }));
  const largest = newNodesRequest(cluster, choices, Math.max(...memories), Math.max(...bounds.cores));
  const nodes = new NodeCounts(cluster, { ...largest, ...tolerance });
  const recovered = withRecoveredKinds(cluster, tolerance);
  return nodes.candidates().flatMap((count) => {
    const built = nodes.build(count);
    const cores = fewestCores({ ...nodes.requirements, built, totals: nodes.totals });
    if (cores === undefined || nodes.calculatedShortage(count)) return [];
    const left = afterWorstLoss(built, recovered).nodes.length;
    return sizes
      .filter(({ minLeft }) => minLeft <= left)
      .map(({ memory }) => ({ memory, cores, purchase: purchaseFor(count, memory, cores) }));
  });
}

/** Checks whether the answer for one size makes it needless to simulate a candidate. */
function rulesOut(answer: HostsNeeded, isAccepted: boolean, { memory, purchase }: Candidate): boolean {
  const { count, node, shortage } = answer;
  // Larger nodes do not help against quorum or rules.
  const isByDesign =
    limitingFactorOf(answer) === 'design' && (shortage?.kind === 'failure' || shortage?.kind === 'targets');
  if (count === undefined) return isByDesign || memory === node.memory;
  if (purchase.nodes > Math.max(mostNodes.count, mostNodes.factor * count)) return true;
  if (purchase.nodes < count) return isByDesign && memory >= node.memory;
  // More and smaller nodes may keep what an answer gives up.
  return !isAccepted && memory >= node.memory && isAsGood(purchaseOf(answer), purchase);
}

/** Returns how far a purchase is from the best of some answers, summed over all criteria. */
function excessOver(found: readonly HostsNeeded[]): (purchase: Purchase) => number {
  const purchases = found.flatMap((answer) => purchaseOf(answer) ?? []);
  return (purchase) => sumBy(criteria, (name) => purchase[name] / Math.min(...purchases.map((other) => other[name])));
}

/** `certain` has the alternatives so far, at the start and after each. No later one replaces them. */
interface AlternativesProgress extends Progress {
  readonly certain?: readonly HostsNeeded[];
}

/** Returns the answer for the size of a candidate; undefined if the candidate is known to be too small. */
type Verifier = (candidate: Candidate) => Generator<Progress, HostsNeeded | undefined, undefined>;

/** Finds the best candidate by each criterion, and then those that are closest to the best by all. */
function* selectAmong(
  candidates: readonly Candidate[],
  verify: Verifier,
  isAcceptable: (answer: HostsNeeded) => boolean,
): Generator<AlternativesProgress, readonly HostsNeeded[], undefined> {
  const found: HostsNeeded[] = [];
  const progress = (): Progress => ({ done: found.length, total: maxAlternatives });
  let open = candidates;

  function* addBest(costOf: (purchase: Purchase) => number, below = Infinity): Generator<AlternativesProgress, void> {
    const queue = open
      .filter(({ purchase }) => costOf(purchase) < below)
      .sort(({ purchase: left }, { purchase: right }) => costOf(left) - costOf(right) || comparePurchases(left, right));
    for (const candidate of queue) {
      if (!open.includes(candidate)) continue;
      const answer = yield* mapProgress(verify(candidate), progress);
      const passes = answer?.count === candidate.purchase.nodes && isAcceptable(answer);
      open = open.filter((other) => other !== candidate && !(answer && rulesOut(answer, isAcceptable(answer), other)));
      if (!passes) continue;
      open = open.filter(({ purchase }) => !isAsGood(candidate.purchase, purchase));
      found.push(answer);
      yield { ...progress(), certain: [...found] };
      return;
    }
  }

  yield { ...progress(), certain: [] };
  // The fewest nodes come first, because they limit the nodes of the others.
  for (const name of distinct(['nodes', ...criteria] as const)) {
    const best = Math.min(...found.map((answer) => purchaseOf(answer)?.[name] ?? Infinity));
    yield* addBest((purchase) => purchase[name], best);
  }
  const excessOf = excessOver(found);
  for (let row = found.length; row < maxAlternatives; row += 1) yield* addBest(excessOf);
  return found.sort(byFewestCores);
}

/** New nodes of a usual size. */
export interface UsualNodes extends HostsNeeded {
  readonly decidedBy?: DecidingMachine;
}

/** Marks the first answer whose memory one virtual machine decides. */
function* withDecidingMachine(
  cluster: Cluster,
  choices: SizingChoices,
  answers: readonly HostsNeeded[],
): Generator<Progress, readonly UsualNodes[], undefined> {
  for (const answer of answers) {
    const { memory, cores } = answer.node;
    const smallerGb = serverMemoryGb.findLast((gb) => gb * sizeUnits.GB < memory);
    if (smallerGb === undefined || cores === undefined) continue;
    const { node } = newNodesRequest(cluster, choices, smallerGb * sizeUnits.GB, cores);
    const decidedBy = yield* findDecidingMachine(cluster, answer, node);
    if (decidedBy) return answers.map((other) => (other === answer ? { ...answer, decidedBy } : other));
  }
  return answers;
}

/** Checks whether other nodes are better than an answer in nothing. A stricter limit for processors counts as better. */
export function isNoBetter(other: HostsNeeded, answer: HostsNeeded): boolean {
  const processors = processorSupply(answer.built, { ...answer, perCore: perCoreOf(other) })?.virtual ?? -1;
  return processors >= answer.totals.processors && isNoWorse(answer, other);
}

/**
 * Returns usual sizes of which none beats another in everything, the fewest cores to license first. They only give up a
 * recovery or a target if all sizes do. The size in `choices` does not matter.
 */
export function* findAlternatives(
  cluster: Cluster,
  choices: SizingChoices,
): Generator<AlternativesProgress, readonly UsualNodes[], undefined> {
  if (servicesOf(cluster).length === 0 || !isLoadKnown(cluster)) return [];
  const tolerance = yield* toleranceOf(cluster, sizingRequest(cluster, choices));
  const answers: HostsNeeded[] = [];

  function* answerFor({ memory, cores }: Candidate): ReturnType<Verifier> {
    const known = answers.find(({ node }) => node.memory === memory && node.cores === cores);
    if (known) return known;
    const answer = yield* hostsNeeded(cluster, newNodesRequest(cluster, choices, memory, cores));
    answers.push(answer);
    return answer;
  }

  function* search(required: Tolerance, isAcceptable: (answer: HostsNeeded) => boolean) {
    const verify: Verifier = function* (candidate) {
      const { memory, cores, purchase } = candidate;
      const requirements = { ...newNodesRequest(cluster, choices, memory, cores), ...required };
      return (yield* lacksMemory(cluster, requirements, purchase.nodes)) ? undefined : yield* answerFor(candidate);
    };
    return yield* selectAmong(candidatesFor(cluster, choices, required), verify, isAcceptable);
  }

  const keepingAll = yield* search(tolerance, keepsAll);
  const found = keepingAll.length > 0 ? keepingAll : yield* search({ ...tolerance, kept: [] }, () => true);
  return yield* mapProgress(withDecidingMachine(cluster, choices, found), () => ({
    done: found.length,
    total: maxAlternatives,
  }));
}
