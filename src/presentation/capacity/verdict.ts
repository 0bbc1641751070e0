/** The sentence that answers "what do I need?", and the verdict around it. Command line, page, report, side bar and import all use these. */
import { unsizedPools } from '../../analysis/capacity/drives';
import { nodesByLocation, nodeSizeOf, type NodeSize } from '../../analysis/capacity/equal-nodes';
import { limitingDevices, type HostsNeeded } from '../../analysis/capacity/hosts-needed';
import { hasTodaysHardware } from '../../analysis/capacity/node-counts';
import { keepsAll } from '../../analysis/capacity/purchase';
import {
  areNodesEnough,
  explainSizing,
  sizeCluster,
  sizingRequest,
  type Sizing,
  type SizingChoices,
} from '../../analysis/capacity/sizing';
import { tooSmallDisks } from '../../analysis/capacity/storage';
import { defaultNodes, smallestPurchase } from '../../analysis/capacity/todays-nodes';
import { isTested, spreadKinds } from '../../analysis/capacity/tolerance';
import { isLoadKnown, isStorageSized, storageGaps, uncountedIn } from '../../analysis/capacity/uncounted';
import { possibleFaults } from '../../analysis/failures/faults';
import { servicesOf } from '../../analysis/failures/services';
import type { Progress } from '../../analysis/progress';
import { capacityQuestions } from '../../analysis/questions/capacity';
import { withoutMemory } from '../../analysis/tolerance/compare';
import type { Cluster } from '../../model/cluster';
import { poolsWithReplicas } from '../../model/pool-space';
import type { PageVerdictView } from '../../protocol/interchange';
import type { QuestionView } from '../../protocol/questions';
import { distinct, present } from '../../util/arrays';
import { capitalised, countOf, formatCount, formatList, formatSome, paragraph } from '../../util/text';
import { questionViews } from '../questions/view';
import { describeIgnoredValues, describeApplicationLosses } from '../tolerance/design-verdict';
import { describeLeftOutStorage } from './assumptions';
import { describeUnsizedPools, formatDriveCounts, formatReplacedDrives } from './drives';
import { describeNodeChanges, formatNodes, formatUpgrade } from './node-changes';
import { describeCorrections, describeSmallDisks, remarksOf } from './remarks';
import { areSitesAlike, buyingSites, formatToBuy } from './resources';
import {
  formatInAll,
  describeFailure,
  describeUnknownLoad,
  formatNodeSize,
  formatSurvives,
  whyNotFewer,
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

/** Returns what an answer adds to the unequal nodes of a design. */
function formatAdditions(cluster: Cluster, needed: HostsNeeded): string {
  const { built, node, withoutWitness } = needed;
  const all = formatCount(built.nodes.all.length, 'node');
  const added = built.nodes.all.filter(({ key }) => !cluster.nodes.get(key));
  if (added.length === 0) return formatUpgrade(cluster, needed) || `the ${all} that you have`;
  const [kind] = spreadKinds(built);
  const drives = formatDriveCounts(built);
  const model = cluster.nodes.get(node.own?.furtherLike)?.name;
  const further = kind
    ? `${all} (${formatSpread(needed) ?? ''}), each new one like ${model ?? `the largest in its ${kind}`}`
    : formatNodes(added, 'more node');
  return [further, drives && `${drives} in each node`, withoutWitness && 'a witness'].filter(Boolean).join(', and ');
}

/** Returns `you need 6 nodes of 768 GB and 64 cores, and 142 TB of storage`; only the number of nodes if a load is unknown. */
export function formatNeed(
  cluster: Cluster,
  needed: HostsNeeded,
  { lead = 'you need', namesStorage = true } = {},
): string {
  const { count, node, built, withoutWitness } = needed;
  const drives = count === undefined ? undefined : formatDriveCounts(built);
  const size = isLoadKnown(built) ? formatNodeSize(node, drives) : undefined;
  if (count === undefined) {
    const lacksDevice = needed.shortage?.kind === 'failure' && needed.shortage.limit.why === 'no_device';
    const devices = lacksDevice ? limitingDevices(needed) : [];
    return `no number of ${size ? `nodes of ${size}` : 'these nodes'} is enough${devices.length > 0 ? ` without more devices (${formatList(devices)})` : ''}`;
  }
  const nodes = `${formatCount(count, 'node')}${withoutWitness ? ' and a witness' : ''}`;
  const spread = formatSpread(needed);
  if (size === undefined) {
    const space = namesStorage && isStorageSized(built) && formatStorage(needed, false);
    return `${lead} ${space ? `${space}, and ` : ''}${nodes}${drives ? ` with ${drives} in each node` : ''}${spread ? `: ${spread}` : ''}`;
  }
  const each = nodesInEachSite(needed);
  const storage = namesStorage && formatStorage(needed, each !== undefined);
  if (node.own) return `${lead} ${formatAdditions(cluster, needed)}${storage ? `, and ${storage}` : ''}`;
  if (each !== undefined && storage)
    return `${lead} ${formatCount(each, 'node')} and ${storage}, with ${size} in each node${withoutWitness ? ', and a witness' : ''}`;
  const parts = [
    withoutWitness ? `${nodes}, with ${size} in each node` : `${nodes} of ${size}`,
    spread,
    storage && `and ${storage}`,
  ];
  return `${lead} ${parts.filter(Boolean).join(', ')}`;
}

function formatEnough(today: HostsNeeded): string {
  const { built, node } = today;
  const count = built.nodes.all.length;
  const size =
    isLoadKnown(built) && hasOnly(built, node) ? ` of ${formatNodeSize(node, formatDriveCounts(built))}` : '';
  const nodes = count === 1 ? `your node${size} is` : `your ${count} nodes${size} are`;
  const drives = size === '' && formatDriveCounts(built);
  const storage = isStorageSized(built) && formatStorage(today, nodesInEachSite(today) !== undefined);
  return [
    `${nodes} enough${isLoadKnown(built) ? '' : ' in number'}${drives ? ` with ${drives} in each` : ''}`,
    ...(storage ? [`and the data needs ${storage}`] : []),
  ].join(', ');
}

/** Says that the nodes of a design are enough, or else what it needs, the smaller purchase first. */
export function formatAnswer(cluster: Cluster, sizing: Sizing): string {
  const { needed, today, upgrade } = sizing;
  if (today && areNodesEnough(sizing)) return formatEnough(today);
  if (!upgrade) return formatNeed(cluster, needed);
  const memory = `you need ${formatUpgrade(cluster, upgrade)}`;
  if ((needed.count ?? 0) > cluster.nodes.all.length) return formatNeed(cluster, needed, { lead: `${memory}, or` });
  return [memory, ...present(formatStorage(upgrade, false))].join(', and ');
}

/** Returns the headline, without a full stop. */
export function describeNeed(cluster: Cluster, sizing: Sizing): string {
  const { growth } = sizing.needed;
  const answer = formatAnswer(cluster, sizing);
  return growth > 0 ? `With ${growth}% growth, ${answer}` : capitalised(answer);
}

const ifClusterPlaces = 'if the cluster places the roles itself';

/** Says that the nodes have no size; undefined if they have one. */
function describeUnsized(cluster: Cluster): string | undefined {
  const why = describeUnknownLoad(cluster);
  return why && `Their size is not calculated: ${why}.`;
}

function hasOnly({ nodes }: Cluster, size: NodeSize): boolean {
  const said = formatNodeSize(size);
  return nodes.all.every(({ values }) => formatNodeSize({ ...values, memory: values.memory ?? 0 }) === said);
}

function isEnoughToday({ limit, shortages }: Sizing): boolean {
  return !limit && shortages.length === 0;
}

/** `plan`: the nodes of the design are new ones that an import is about to write. */
type OwnVerb = 'have' | 'plan';

/** Returns `You have 4 nodes`, with their size if it is not that of the answer. */
function describeOwnNodes(cluster: Cluster, needed: HostsNeeded, verb: OwnVerb): string {
  const { node, withoutWitness } = needed;
  const nodes = cluster.nodes.all;
  const own = nodeSizeOf(cluster);
  const size = hasOnly(cluster, node) ? '' : ` of ${hasOnly(cluster, own) ? formatNodeSize(own) : 'different sizes'}`;
  const drives = formatReplacedDrives(cluster, needed.built);
  const away = nodes
    .filter(({ values }) => values.state !== 'up')
    .map(({ name, values }) => `${name} is ${values.state}`);
  return `You ${verb} ${formatCount(nodes.length, 'node')}${size}${formatInAll(needed)}${drives ? ` with ${drives} in each` : ''}${withoutWitness ? ' without a witness' : ''}${away.length > 0 ? `, of which ${formatList(away)}` : ''}`;
}

const lacking = { processors: 'too few processors', pool: 'too little space in the pool' } as const;

function describeLacking({ shortages }: Sizing): string {
  return `with ${formatList(distinct(shortages.map(({ kind }) => lacking[kind])))}`;
}

/** Says in one sentence how the design does with its own nodes, and why these can be enough although more are needed, or the reverse. */
function describeToday(cluster: Cluster, sizing: Sizing, verb: OwnVerb): string {
  const { needed, limit, shortages, countAsPlaced } = sizing;
  const { count = Infinity, node } = needed;
  const nodes = cluster.nodes.all;
  const have = describeOwnNodes(cluster, needed, verb);
  const survives = `${needed.growth > 0 ? 'without growth ' : ''}the design ${formatSurvives(cluster, needed)}`;
  if (countAsPlaced !== undefined) {
    const otherwise = `${count === Infinity ? 'no number is enough' : `you need ${count}`} ${ifClusterPlaces}`;
    return isEnoughToday(sizing)
      ? `${have}: as the roles are placed now, ${survives}, but ${otherwise}.`
      : `${have}, ${limit ? `and ${describeFailure(limit)}` : describeLacking(sizing)}: ${countAsPlaced} are enough as the roles are placed now, but ${otherwise}.`;
  }
  if (limit) {
    const isByOwners = limit.why === 'memory' && cluster.groups.all.some(({ values }) => values.owner);
    const areAlike = hasOnly(cluster, node) && nodes.every(({ values }) => values.state === 'up');
    return isByOwners && areAlike && !needed.corrections && count <= nodes.length
      ? `${have}, but as the roles are placed now, ${describeFailure(limit)}.`
      : `${have}, and ${describeFailure(limit)}.`;
  }
  return shortages.length > 0 ? `${have}, ${describeLacking(sizing)}.` : `${have}, and ${survives}.`;
}

/** Lists the nodes that are enough, and says if less would do. */
function describeEnough(cluster: Cluster, { needed }: Sizing): string {
  const { built, node, withoutWitness } = needed;
  const nodes = cluster.nodes.all;
  const count = built.nodes.all.length;
  const drives = formatReplacedDrives(cluster, built) && formatDriveCounts(built);
  const spread = formatSpread(needed);
  const fewer = `${formatCount(count, 'node')}${spread ? ` (${spread})` : ''}${drives ? ` with ${drives} in each` : ''}`;
  return paragraph(
    !hasOnly(cluster, node) && nodes.every(({ values }) => values.memory) && `You have ${formatNodes(nodes, 'node')}.`,
    describeUnsized(cluster) ??
      `With ${nodes.length === 1 ? 'it' : 'them'}, the design ${formatSurvives(cluster, needed)}.`,
    (count < nodes.length || drives !== undefined) &&
      `The minimum is ${fewer}${withoutWitness ? ' and a witness' : ''}.`,
  );
}

/** Says how the design compares with the answer. If it has these nodes, or none, the sentence is about the answer. */
function describeOutcome(cluster: Cluster, sizing: Sizing, verb: OwnVerb): string {
  if (areNodesEnough(sizing)) return describeEnough(cluster, sizing);
  const { needed } = sizing;
  const { count, node, built, withoutWitness } = needed;
  const have = cluster.nodes.all.length;
  const changesNothing = !withoutWitness && formatReplacedDrives(cluster, built) === undefined;
  const isAsDesigned = count === have && hasOnly(cluster, node) && changesNothing && isEnoughToday(sizing);
  const unsized = describeUnsized(cluster);
  if (have > 0 && !isAsDesigned) return paragraph(unsized, describeToday(cluster, sizing, verb));
  if (count === undefined) return 'Choose another size.';
  return (
    unsized ?? `With ${count === 1 ? 'it' : 'them'}, the design ${formatSurvives(have > 0 ? cluster : built, needed)}.`
  );
}

/** A volume of a pool can be enlarged without a purchase, so only the space of the pool counts for it. */
function hasEnoughStorage({ built, totals, addedDrives }: HostsNeeded): boolean {
  const inPools = new Set(poolsWithReplicas(built).flatMap(({ volumes }) => volumes.map(({ disk }) => disk.name)));
  const tooSmall = tooSmallDisks(built, totals).filter(({ name }) => !inPools.has(name));
  return tooSmall.length + addedDrives.length + unsizedPools(built, totals).length === 0;
}

/**
 * Returns what is needed as the title, and how the design compares as the detail. It is `pending` if only the margins need
 * more nodes or storage, the answer gives something up, a load or the drives of a pool are unknown, or a failure is not tested.
 */
export function sizingVerdict(cluster: Cluster, sizing: Sizing, verb: OwnVerb = 'have'): PageVerdictView {
  const { needed } = sizing;
  if (servicesOf(cluster).length === 0 && isEnoughToday(sizing))
    return { state: 'pending', title: 'Nothing to size yet', detail: 'The design has no roles yet.' };
  const judged = areNodesEnough(sizing) ? smallestPurchase(sizing) : needed;
  const lacksSize = verb === 'have' && !sizing.today && hasTodaysHardware(cluster, needed);
  const isShort =
    lacksSize ||
    needed.keepsNodes === true ||
    (needed.count ?? Infinity) > (cluster.nodes.all.length || needed.built.nodes.all.length);
  const [ofApplications] = describeApplicationLosses({ ...sizing, faults: possibleFaults(cluster, needed.kinds) });
  const ignored = describeIgnoredValues(cluster);
  const leftOut = paragraph(describeLeftOutStorage(cluster), ignored && `${ignored}.`);
  const isComplete =
    !isShort && !leftOut && !ofApplications && keepsAll(judged) && hasEnoughStorage(judged) && isLoadKnown(cluster);
  return {
    state: isEnoughToday(sizing) ? (isComplete && isTested(cluster, needed) ? 'online' : 'pending') : 'failed',
    title: describeNeed(cluster, sizing),
    detail: paragraph(
      describeOutcome(cluster, sizing, verb),
      ofApplications && `But ${ofApplications}.`,
      lacksSize &&
        smallestPurchase(sizing).count !== undefined &&
        describeNodeChanges(cluster, smallestPurchase(sizing)),
      sizing.upgrade?.preempts && 'With more memory alone, a failover stops VMs of lower priority.',
      describeUnsizedPools(judged),
      leftOut,
    ),
  };
}

function shortTitle(cluster: Cluster, sizing: Sizing): string {
  const { needed, countAsPlaced } = sizing;
  const { count } = needed;
  const have = cluster.nodes.all.length;
  const grown = needed.growth > 0 ? ' with growth' : '';
  if (countAsPlaced === have)
    return count === undefined ? 'Enough only as placed now' : `Enough as placed, else needs ${count} nodes`;
  if (countAsPlaced !== undefined)
    return `Needs ${countAsPlaced} nodes as placed${count === undefined ? '' : `, else ${count}`}; has ${have}`;
  if (sizing.upgrade ?? needed.keepsNodes)
    return `Needs more memory${count !== undefined && count > have ? ` or ${count} nodes` : ''}${grown}`;
  if (count === undefined) return `No number of these nodes is enough${grown}`;
  const nodes = `${formatCount(count, 'node')}${needed.withoutWitness ? ' and a witness' : ''}`;
  if (count > have) return `Needs ${nodes}${grown}, has ${have}`;
  const drives = needed.addedDrives.length > 0 && formatDriveCounts(needed.built);
  if (drives) return `Needs ${drives} in each node${grown}`;
  if (!isEnoughToday(sizing)) return needed.withoutWitness ? 'Needs a witness' : 'Not enough as it is now';
  if (!sizing.today) return `Needs other nodes${grown}`;
  if (!isLoadKnown(cluster)) return `Needs ${nodes}, size not calculated`;
  if (unsizedPools(needed.built, needed.totals).length > 0) return 'Enough nodes, drives not stated';
  if (!hasEnoughStorage(needed)) return `Enough nodes, too little storage${grown}`;
  if (describeLeftOutStorage(cluster)) return 'Enough nodes, storage not fully counted';
  if (needed.lostTargets.length > 0) return `${nodes} would miss a target${grown}`;
  if (!isTested(cluster, needed)) return `Needs ${nodes}${grown}, not fully tested`;
  return `${nodes} ${count === 1 ? 'is' : 'are'} enough${grown}${count < have ? `, has ${have}` : ''}`;
}

export interface CapacitySummary extends PageVerdictView {
  readonly questions?: readonly QuestionView[];
}

/** Returns the verdict on the capacity of a design with a title of a few words, for the side bar. */
export function* capacitySummary(cluster: Cluster): Generator<Progress, CapacitySummary, undefined> {
  if (cluster.nodes.all.length === 0) return { state: 'pending', title: 'No nodes yet', detail: 'Add a node.' };
  const sizing = yield* sizeCluster(cluster);
  const verdict = sizingVerdict(cluster, sizing);
  if (servicesOf(cluster).length === 0 && isEnoughToday(sizing)) return verdict;
  return {
    ...verdict,
    title: shortTitle(cluster, sizing),
    questions: questionViews(cluster, yield* capacityQuestions(cluster, defaultNodes(sizing))),
    detail: paragraph(
      `${verdict.title}.`,
      verdict.detail,
      describeCorrections(sizing.needed),
      describeSmallDisks(sizing.needed),
    ),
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
    const reasons = [describeCorrections(sizing.needed), describeSmallDisks(sizing.needed)].flatMap((one) => one ?? []);
    return { verdict: sizingVerdict(cluster, sizing), reasons };
  }
  // The nodes are not chosen yet, so the headline says how many are needed.
  const sizing = { ...(yield* explainSizing(cluster, choices)), today: undefined, upgrade: undefined };
  const verdict = sizingVerdict(cluster, sizing, 'plan');
  const reasons = remarksOf(sizing);
  if (sizing.needed.count !== undefined) return { verdict, reasons };
  const why = whyNotFewer(sizing);
  const standIn = `Until you choose other nodes, the design gets ${cluster.nodes.all.length} of these.`;
  return {
    verdict: nodes === 'proposed' ? { ...verdict, detail: standIn } : verdict,
    reasons: reasons.length === 0 && why ? [`${why.question} ${why.text}`] : reasons,
  };
}
