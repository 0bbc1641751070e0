/** The sentence that answers "what do I need?", and the verdict around it. Command line, page, report, side bar and import all use these. */
import { unsizedPools } from '../../analysis/capacity/drives';
import { nodesByLocation, nodeSizeOf, type NodeSize } from '../../analysis/capacity/equal-nodes';
import { limitingDevices, type HostsNeeded } from '../../analysis/capacity/hosts-needed';
import { buysNodeHardware, buysStorage, type PurchaseOption } from '../../analysis/capacity/options';
import { comesBeforePurchase } from '../../analysis/capacity/priority';
import {
  explainSizing,
  sizeCluster,
  sizingRequest,
  type Sizing,
  type SizingChoices,
  smallestPurchase,
  isEnoughOnlyAsPlaced,
} from '../../analysis/capacity/sizing';
import { tooSmallDisks } from '../../analysis/capacity/storage';
import { isTested, spreadKinds } from '../../analysis/capacity/tolerance';
import { isLoadKnown, isStorageSized, storageGaps, uncountedIn } from '../../analysis/capacity/uncounted';
import { isEnoughToday, hasNothingToSize, verdictForSizing } from '../../analysis/capacity/verdict';
import { possibleFaults } from '../../analysis/failures/faults';
import type { Progress } from '../../analysis/progress';
import { capacityQuestions } from '../../analysis/questions/capacity';
import { withoutMemory } from '../../analysis/changes/node-outcomes';
import type { AskedQuestion } from '../../analysis/verdict/evidence';
import { verdictForNothing } from '../../analysis/verdict/verdict';
import type { Cluster } from '../../model/cluster';
import { formatMemory } from '../../model/memory';
import type { PageVerdictView } from '../../protocol/interchange';
import type { QuestionView } from '../../protocol/questions';
import { distinct, present, sumBy } from '../../util/arrays';
import { capitalised, countOf, formatCount, formatList, formatSome, paragraph } from '../../util/text';
import { questionViews } from '../questions/view';
import { verdictView, type VerdictWords, type StatedVerdict } from '../stated-verdict';
import { describeApplicationLosses } from '../tolerance/design-verdict';
import { describeLeftOutStorage } from './assumptions';
import { describeUnsizedPools, formatDriveCounts, formatReplacedDrives } from './drives';
import { formatMissed, formatStillMissed } from './missed-targets';
import { formatAdditions, addedToNodes, missingMemoryMb } from './node-changes';
import { describeCorrections, remarksOf, drawbacksOf } from './remarks';
import { areSitesAlike, buyingSites, formatToBuy } from './resources';
import {
  formatInAll,
  describeFailure,
  describeUnknownLoad,
  formatNodeSize,
  formatSurvives,
  describeTooFew,
} from './sentences';

/** The nodes of more sites or racks do not fit into a headline. */
const maxListed = 6;

/** Returns `2 in each site` or `3 in East and 2 in West`; undefined unless the nodes are in several sites or racks. */
function formatSpread({ built }: HostsNeeded): string | undefined {
  const [kind] = spreadKinds(built);
  if (!kind) return undefined;
  const locations = nodesByLocation(built, kind);
  const counts = distinct(locations.map(({ count }) => count));
  const isComplete = locations.reduce((sum, { count }) => sum + count, 0) === built.nodes.all.length;
  if (counts.length === 1 && isComplete)
    return `${counts[0]} in each ${locations.length === 2 ? kind : `of ${locations.length} ${kind}s`}`;
  return locations.length === 2 && isComplete
    ? formatList(locations.map(({ name, count }) => `${count} in ${name}`))
    : `spread over ${locations.length} ${kind}s${isComplete && locations.length <= maxListed ? ` as ${locations.map(({ count }) => count).join(' + ')}` : ''}`;
}

/** Returns the number of nodes in each site, if all sites get the same nodes and storage. */
function nodesInEachSite({ built, totals }: HostsNeeded): number | undefined {
  const [sites, locations] = [buyingSites(totals), nodesByLocation(built, 'site')];
  const each = built.nodes.all.length / sites.length;
  const isEven = sites.every(({ site }) => locations.some(({ name, count }) => name === site && count === each));
  return isEven && areSitesAlike(sites) ? each : undefined;
}

/** Returns `142 TB of storage` or `7.5 TB in each site`; undefined if the design states no sizes. */
function formatStorage({ built, totals }: HostsNeeded, isForEachSite: boolean): string | undefined {
  if (totals.toBuy === 0) return undefined;
  const isPartial = uncountedIn(built, totals).some(({ missing }) => storageGaps.has(missing));
  const sites = buyingSites(totals);
  const amounts = sites.map(({ site, toBuy }) => `${formatToBuy(toBuy)} in ${site}`);
  const inAll = sites.length === 2 ? formatList(amounts) : `${formatToBuy(totals.toBuy)} of storage`;
  const amount = sites[0] && isForEachSite ? `${formatToBuy(sites[0].toBuy)} in each site` : inAll;
  return `${isPartial ? 'at least ' : ''}${amount}`;
}

/** Returns `you need 6 nodes of 768 GB and 64 cores, and 142 TB of storage`; only the number of nodes if they differ, or if a load is unknown. */
export function formatNeed(needed: HostsNeeded): string {
  const { count, node, built, withoutWitness } = needed;
  const drives = count === undefined ? undefined : formatDriveCounts(built);
  const size = isLoadKnown(built) && hasOnly(built, node) ? formatNodeSize(node, drives) : undefined;
  if (count === undefined) {
    const lacksDevice = needed.shortage?.kind === 'failure' && needed.shortage.limit.why === 'no_device';
    const devices = lacksDevice ? limitingDevices(needed) : [];
    return `no number of ${size ? `nodes of ${size}` : 'these nodes'} is enough${devices.length > 0 ? ` without more devices (${formatList(devices)})` : ''}`;
  }
  const nodes = `${formatCount(count, 'node')}${withoutWitness ? ' and a witness' : ''}`;
  const spread = formatSpread(needed);
  if (size === undefined) {
    const space = isStorageSized(built) && formatStorage(needed, false);
    return `you need ${space ? `${space}, and ` : ''}${nodes}${drives ? ` with ${drives} in each node` : ''}${spread ? `: ${spread}` : ''}`;
  }
  const each = nodesInEachSite(needed);
  const storage = formatStorage(needed, each !== undefined);
  if (each !== undefined && storage)
    return `you need ${formatCount(each, 'node')} and ${storage}, with ${size} in each node${withoutWitness ? ', and a witness' : ''}`;
  const parts = [
    withoutWitness ? `${nodes}, with ${size} in each node` : `${nodes} of ${size}`,
    spread,
    storage && `and ${storage}`,
  ];
  return `you need ${parts.filter(Boolean).join(', ')}`;
}

function formatEnough(today: HostsNeeded, reservation: string): string {
  const { built, node } = today;
  const count = built.nodes.all.length;
  const size =
    isLoadKnown(built) && hasOnly(built, node) ? ` of ${formatNodeSize(node, formatDriveCounts(built))}` : '';
  const nodes = count === 1 ? `your node${size} is` : `your ${count} nodes${size} are`;
  const drives = size === '' && formatDriveCounts(built);
  const storage = isStorageSized(built) && formatStorage(today, nodesInEachSite(today) !== undefined);
  const enough = `${nodes} enough${isLoadKnown(built) ? '' : ' in number'}${drives ? ` with ${drives} in each` : ''}`;
  if (reservation) return `${enough}, but ${reservation}`;
  return storage ? `${enough}, and the data needs ${storage}` : enough;
}

/** Checks whether the headline says that the nodes of the design are enough. */
function saysEnough({ options: [option] }: Sizing): boolean {
  if (option?.kind !== 'nothing' && option?.kind !== 'other_owners') return false;
  return formatAdditions(option) === '' && isTested(option.answer.built, option.answer);
}

/** Returns the headline, without a full stop: the smallest purchase, or that the nodes are enough. */
export function describeNeed(cluster: Cluster, sizing: Sizing): string {
  const [option] = sizing.options;
  const answer = smallestPurchase(sizing);
  const { growth } = answer;
  const additions = option ? formatAdditions(option) : '';
  if (additions && growth > 0) return `For ${growth}% growth, add ${additions}`;
  if (option && additions)
    return addedToNodes(option).length > 0 ? `Add ${additions}` : `To keep ${answer.freeSpace}% free, add ${additions}`;
  const obstacle = option?.kind === 'other_owners' ? 'the roles need other owners' : formatAway(cluster);
  const reservation = [obstacle, formatStillMissed(sizing.missedTargets)].filter(Boolean).join(', and ');
  const need = saysEnough(sizing) ? formatEnough(answer, reservation) : formatNeed(answer);
  return growth > 0 ? `With ${growth}% growth, ${need}` : capitalised(need);
}

const ifClusterPlaces = 'if the cluster places the roles itself';

/** Says that the nodes have no size; undefined if they have one. */
function describeUnsized(cluster: Cluster): string | undefined {
  const why = describeUnknownLoad(cluster);
  return why && `The size of the nodes is not calculated: ${why}.`;
}

function hasOnly({ nodes }: Cluster, size: NodeSize): boolean {
  const said = formatNodeSize(size);
  return nodes.all.every(({ values }) => formatNodeSize({ ...values, memory: values.memory ?? 0 }) === said);
}

/** `plan`: the nodes of the design are new ones that an import is about to write. */
type OwnVerb = 'have' | 'plan';

/** Returns `HV-02 is paused`; empty if all nodes are up. */
function formatAway({ nodes }: Cluster): string {
  return formatList(
    nodes.all.flatMap(({ name, values }) => (values.state === 'up' ? [] : `${name} is ${values.state}`)),
  );
}

/** Returns `You have 4 nodes`, with their size if it is not that of the answer. */
function describeOwnNodes(cluster: Cluster, needed: HostsNeeded, verb: OwnVerb): string {
  const { node, withoutWitness } = needed;
  const nodes = cluster.nodes.all;
  const own = nodeSizeOf(cluster);
  const size = hasOnly(cluster, node) ? '' : ` of ${hasOnly(cluster, own) ? formatNodeSize(own) : 'different sizes'}`;
  const drives = formatReplacedDrives(cluster, needed.built);
  const away = formatAway(cluster);
  return `You ${verb} ${formatCount(nodes.length, 'node')}${size}${formatInAll(needed)}${drives ? ` with ${drives} in each` : ''}${withoutWitness ? ' without a witness' : ''}${away ? `, of which ${away}` : ''}`;
}

const lacking = { processors: 'too few processors', pool: 'too little space in the pool' } as const;

function formatLacking({ shortages }: Sizing): string {
  return formatList(distinct(shortages.map(({ kind }) => lacking[kind])));
}

/** Says in one sentence how the design does with its own nodes. */
function describeOwn(cluster: Cluster, sizing: Sizing, verb: OwnVerb): string {
  const { limit, shortages } = sizing;
  const answer = smallestPurchase(sizing);
  const have = describeOwnNodes(cluster, answer, verb);
  if (limit) return `${have}, and ${describeFailure(limit)}.`;
  if (shortages.length > 0) return `${have}, with ${formatLacking(sizing)}.`;
  return `${have}, and ${answer.growth > 0 ? 'without growth ' : ''}the design ${formatSurvives(cluster, answer)}.`;
}

/** Says that fewer nodes or drives would do; undefined if not, or only with a drawback. */
function describeMinimum(cluster: Cluster, needed: HostsNeeded): string | undefined {
  const { built, count = Infinity, withoutWitness } = needed;
  const drives = formatReplacedDrives(cluster, built) && formatDriveCounts(built);
  if ((count >= cluster.nodes.all.length && drives === undefined) || drawbacksOf(needed).length > 0) return undefined;
  const spread = formatSpread(needed);
  const fewer = `${formatCount(built.nodes.all.length, 'node')}${spread ? ` (${spread})` : ''}${drives ? ` with ${drives} in each` : ''}`;
  return `The minimum is ${fewer}${withoutWitness ? ' and a witness' : ''}.`;
}

/** Says what a change of today's nodes achieves, and how the design does without it. */
function describeGain(cluster: Cluster, sizing: Sizing, { kind, answer }: PurchaseOption): string {
  const { limit, shortages } = sizing;
  const then = `Then ${cluster.name} ${formatSurvives(cluster, answer)}`;
  const away = formatAway(cluster);
  const today = away ? `Today ${away}, and` : 'Today';
  if (limit)
    return `${then}. ${kind === 'other_owners' && !away ? 'With today’s owners,' : today} ${describeFailure(limit)}.`;
  if (shortages.length > 0) return `${then}. ${today} it has ${formatLacking(sizing)}.`;
  if (isEnoughOnlyAsPlaced(cluster, sizing))
    return `${then}. It does so with today’s owners too, but not ${ifClusterPlaces}.`;
  return isTested(cluster, answer) ? `${then}, as it does today.` : `${then}.`;
}

/** Says how the design compares with the answer. If it has these nodes, or none, the sentence is about the answer. */
function describeOutcome(cluster: Cluster, sizing: Sizing, verb: OwnVerb): string {
  const [option] = sizing.options;
  const answer = smallestPurchase(sizing);
  const { count, node, built, withoutWitness } = answer;
  const have = cluster.nodes.all.length;
  const unsized = describeUnsized(cluster);
  if (option && (option.kind === 'other_owners' || formatAdditions(option) !== ''))
    return paragraph(describeGain(cluster, sizing, option), unsized);
  const withThem =
    unsized ?? `With ${count === 1 ? 'it' : 'them'}, the design ${formatSurvives(have > 0 ? cluster : built, answer)}.`;
  if (saysEnough(sizing) && isEnoughToday(sizing)) return paragraph(withThem, describeMinimum(cluster, sizing.needed));
  const changesNothing = !withoutWitness && formatReplacedDrives(cluster, built) === undefined;
  const isAsDesigned = count === have && hasOnly(cluster, node) && changesNothing && isEnoughToday(sizing);
  if (have > 0 && !isAsDesigned) return paragraph(unsized, describeOwn(cluster, sizing, verb));
  return count === undefined ? 'Choose another size.' : withThem;
}

/** Returns what is needed as the headline, and how the design compares as the sentence. */
export function describeSizing(cluster: Cluster, sizing: Sizing, verb: OwnVerb = 'have'): VerdictWords {
  if (hasNothingToSize(cluster, sizing))
    return { headline: 'Nothing to size yet', sentence: 'The design has no roles yet.' };
  const { missedTargets } = sizing;
  const answer = smallestPurchase(sizing);
  const [ofApplications] = describeApplicationLosses({ ...sizing, faults: possibleFaults(cluster, answer.kinds) });
  const missed = formatMissed(missedTargets.filter(({ metBy }) => metBy === 'hardware'));
  const stillMissed = formatStillMissed(missedTargets);
  return {
    headline: describeNeed(cluster, sizing),
    sentence: paragraph(
      !(missed && isEnoughToday(sizing)) && describeOutcome(cluster, sizing, verb),
      missed && `${answer.growth > 0 ? 'Already today' : 'Today'}, ${missed}.`,
      stillMissed && !saysEnough(sizing) && `Apart from this, ${stillMissed}.`,
      ofApplications && `But ${ofApplications}.`,
      describeUnsizedPools(answer),
      describeLeftOutStorage(cluster),
    ),
    saidDoubts: ['not_tested'],
  };
}

export function sizingVerdict(
  cluster: Cluster,
  sizing: Sizing,
  questions: readonly AskedQuestion[] = [],
  verb?: OwnVerb,
): StatedVerdict {
  return { ...verdictForSizing(cluster, sizing, questions), ...describeSizing(cluster, sizing, verb) };
}

/** Checks whether the first answer is a priority, which makes the whole purchase unnecessary. */
export function isPriorityFirst({ priority, options: [option] }: Sizing): boolean {
  if (!priority || !option) return false;
  return comesBeforePurchase(priority) && buysNodeHardware(option) && !buysStorage(option);
}

/** For a page that offers the priority. If that comes first, the purchase moves to the sentence. */
export function verdictWithPriority(
  cluster: Cluster,
  sizing: Sizing,
  questions: readonly AskedQuestion[],
): StatedVerdict {
  const verdict = sizingVerdict(cluster, sizing, questions);
  if (!isPriorityFirst(sizing)) return verdict;
  const purchase = describeNeed(cluster, sizing).replace(/^./, (letter) => letter.toLowerCase());
  const sentence = paragraph(`Without it, ${purchase}.`, verdict.sentence);
  return { ...verdict, headline: 'A higher priority would make your nodes enough', sentence };
}

function shortTitle(cluster: Cluster, sizing: Sizing): string {
  const [option] = sizing.options;
  const grown = sizing.needed.growth > 0 ? ' with growth' : '';
  if (isEnoughOnlyAsPlaced(cluster, sizing)) return 'Enough only with today’s owners';
  if (isPriorityFirst(sizing)) return 'Enough nodes, needs a priority';
  if (!option) return `No number of these nodes is enough${grown}`;
  const { kind, answer } = option;
  const count = answer.built.nodes.all.length;
  const nodes = `${formatCount(count, 'node')}${answer.withoutWitness ? ' and a witness' : ''}`;
  if (kind === 'more_memory') return `Needs ${formatMemory(sumBy(option.nodes, missingMemoryMb))} more memory${grown}`;
  if (kind === 'further_nodes') return `Needs ${nodes}${grown}, has ${cluster.nodes.all.length}`;
  if (kind === 'equal_nodes') return `Needs other nodes${grown}`;
  const drives = answer.addedDrives.length > 0 && formatDriveCounts(answer.built);
  if (drives) return `Needs ${drives} in each node${grown}`;
  if (answer.withoutWitness) return 'Needs a witness';
  if (kind === 'other_owners') return 'Enough nodes, needs other owners';
  if (!isEnoughToday(sizing)) return 'Not enough as it is now';
  if (!isLoadKnown(cluster)) return `Needs ${nodes}, size not calculated`;
  if (unsizedPools(answer.built, answer.totals).length > 0) return 'Enough nodes, drives not stated';
  if (tooSmallDisks(answer.built, answer.totals).length > 0) return `Enough nodes, too little storage${grown}`;
  if (describeLeftOutStorage(cluster)) return 'Enough nodes, storage not fully counted';
  if (answer.lostTargets.length > 0) return `${nodes} would miss a target${grown}`;
  if (sizing.missedTargets.length > 0) return 'Enough nodes, a target is missed';
  if (!isTested(cluster, answer)) return `Needs ${nodes}${grown}, not fully tested`;
  return `${nodes} ${count === 1 ? 'is' : 'are'} enough${grown}`;
}

export type CapacitySummary = StatedVerdict & { readonly questions?: readonly QuestionView[] };

/** Returns the verdict on the capacity of a design with a headline of a few words, for the side bar. */
export function* capacitySummary(cluster: Cluster): Generator<Progress, CapacitySummary, undefined> {
  if (cluster.nodes.all.length === 0)
    return { ...verdictForNothing([cluster]), headline: 'No nodes yet', sentence: 'Add a node.' };
  const sizing = yield* sizeCluster(cluster);
  if (hasNothingToSize(cluster, sizing)) return sizingVerdict(cluster, sizing);
  const questions = questionViews(cluster, yield* capacityQuestions(cluster, smallestPurchase(sizing)));
  const verdict = sizingVerdict(cluster, sizing, questions);
  return {
    ...verdict,
    headline: shortTitle(cluster, sizing),
    questions,
    sentence: paragraph(`${verdict.headline}.`, verdict.sentence, describeCorrections(smallestPurchase(sizing))),
  };
}

/** Says what a design lacks for a verdict; undefined if nothing. */
function incompleteVerdict(cluster: Cluster): PageVerdictView | undefined {
  const incomplete = withoutMemory(cluster);
  if (cluster.nodes.all.length === 0)
    return { state: 'pending', title: 'Choose the nodes', detail: 'Enter the number of nodes and their memory.' };
  if (incomplete.length === 0) return undefined;
  return {
    state: 'pending',
    title: `The memory of ${incomplete.length > 2 ? countOf(incomplete.length, 'element') : formatList(incomplete)} is missing`,
    detail: `Add it to the design to see what fits: ${formatSome(incomplete)}.`,
  };
}

/** The nodes of an import: the hosts of its files, or new ones whose number the user has chosen or left open. */
type ReviewedNodes = 'kept' | 'chosen' | 'proposed';

/** Returns the verdict of `capacity`, or says what is missing for it. `reasons`: what decides the number of new nodes. */
export function* reviewVerdict(
  cluster: Cluster,
  choices: SizingChoices,
  nodes: ReviewedNodes,
): Generator<Progress, { readonly verdict: PageVerdictView; readonly reasons: readonly string[] }, undefined> {
  const incomplete = incompleteVerdict(cluster);
  if (incomplete) return { verdict: incomplete, reasons: [] };
  if (nodes === 'kept') {
    const sizing = yield* sizeCluster(cluster, sizingRequest(cluster, choices));
    const reasons = present(describeCorrections(smallestPurchase(sizing)));
    return { verdict: verdictView(sizingVerdict(cluster, sizing)), reasons };
  }
  // The nodes are not chosen yet, so the headline says how many are needed.
  const sizing = { ...(yield* explainSizing(cluster, choices)), options: [] };
  const verdict = sizingVerdict(cluster, sizing, [], 'plan');
  const reasons = remarksOf(sizing);
  if (sizing.needed.count !== undefined) return { verdict: verdictView(verdict), reasons };
  const why = describeTooFew(sizing.needed);
  const standIn = `Until you choose other nodes, the design gets ${cluster.nodes.all.length} of these.`;
  return {
    verdict: verdictView(nodes === 'proposed' ? { ...verdict, sentence: standIn } : verdict),
    reasons: reasons.length === 0 && why ? [why] : reasons,
  };
}
