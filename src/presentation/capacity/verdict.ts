/** The sentence that answers "what do I need?", and the verdict around it. Command line, page, report, side bar and import all use these. */
import { nodesByLocation, nodeSizeOf, type NodeSize } from '../../analysis/capacity/equal-nodes';
import { limitingDevices, type HostsNeeded } from '../../analysis/capacity/hosts-needed';
import {
  explainSizing,
  sizeCluster,
  sizingRequest,
  type Sizing,
  type SizingChoices,
} from '../../analysis/capacity/sizing';
import { keptKinds, otherKinds, spreadKinds } from '../../analysis/capacity/tolerance';
import { withGroupValues } from '../../analysis/capacity/variants';
import { possibleFaults } from '../../analysis/failures/faults';
import { servicesOf } from '../../analysis/failures/services';
import { untestedAmong } from '../../analysis/failures/untested';
import type { Progress } from '../../analysis/progress';
import { withoutMemory } from '../../analysis/tolerance/compare';
import { adaptersOf } from '../../model/cabling';
import type { Cluster } from '../../model/cluster';
import { formatSpace } from '../../model/pool-space';
import type { Assumption } from '../../protocol/assumptions';
import type { PageVerdictView } from '../../protocol/interchange';
import { distinct, groupBy } from '../../util/arrays';
import { capitalised, countOf, formatCount, formatList, formatSome } from '../../util/text';
import { assumed, designAssumptions, untestedFailures } from '../assumptions';
import { remarkLines } from './remarks';
import { formatMissingStorage } from './resources';
import { describeFailure, describeSurvival, formatNodeSize, formatSurvives, whyNotFewer } from './sentences';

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

/** Returns `you need 6 nodes of 768 GB and 64 cores, and 142 TB of storage`. */
function formatNeed(needed: HostsNeeded): string {
  const { count, node, totals, withoutWitness } = needed;
  const size = formatNodeSize(node);
  if (count === undefined) {
    const lacksDevice = needed.shortage?.kind === 'failure' && needed.shortage.limit.why === 'no_device';
    const devices = lacksDevice ? limitingDevices(needed) : [];
    return `no number of nodes of ${size} is enough${devices.length > 0 ? ` without more devices (${formatList(devices)})` : ''}`;
  }
  const nodes = formatCount(count, 'node');
  const atLeast = totals.uncounted + totals.diskless > 0 ? 'at least ' : '';
  const parts = [
    withoutWitness ? `${nodes} and a witness, with ${size} in each node` : `${nodes} of ${size}`,
    formatSpread(needed),
    totals.provisioned > 0 && `and ${atLeast}${formatSpace(totals.provisioned, Math.ceil)} of storage`,
  ];
  return `you need ${parts.filter(Boolean).join(', ')}`;
}

/** Returns the headline, without a full stop. */
export function describeNeed(needed: HostsNeeded): string {
  return needed.growth > 0 ? `With ${needed.growth}% growth, ${formatNeed(needed)}` : capitalised(formatNeed(needed));
}

const ifClusterPlaces = 'if the cluster places the roles itself';

/** Says what is needed in a sentence that can be read without the verdict. */
export function describeNeedAlone(cluster: Cluster, { needed, countAsPlaced }: Sizing): string {
  if (countAsPlaced === undefined) return `${describeNeed(needed)}.`;
  const enough = countAsPlaced > cluster.nodes.all.length ? 'One more node is' : `Your ${countAsPlaced} nodes are`;
  return `${enough} enough as the roles are placed now, but ${ifClusterPlaces}, ${formatNeed(needed)}.`;
}

/** Further nodes are simulated as copies of an existing one, which a direct cable does not allow. */
function describeDirectCables(cluster: Cluster, { count = 0 }: HostsNeeded): readonly string[] {
  return count > cluster.nodes.all.length && adaptersOf(cluster).some(({ values }) => !values.switch)
    ? [
        'The cabling of the further nodes is not checked: a direct cable has only two ends, so they need more adapters and cables, or switches.',
      ]
    : [];
}

/** Returns `2 × GPU and NVMe`. */
function formatDevices(devices: readonly string[]): string {
  return formatList(
    [...groupBy(devices, (name) => name)].map(([name, { length }]) => (length > 1 ? `${length} × ${name}` : name)),
  );
}

/** The nodes of the answer keep their devices, and further ones only get those that every node has. */
function describeDevices(cluster: Cluster, { built }: HostsNeeded): readonly string[] {
  if (!cluster.virtualMachines.all.some(({ values }) => values.assigned_devices?.length)) return [];
  const equipped = built.nodes.all.filter(({ values }) => values.devices?.length);
  const kinds = groupBy(equipped, ({ values }) => values.devices?.join('\n').toLowerCase());
  const parts = [...kinds.values()].map(
    (nodes) => `${formatCount(nodes.length, 'node')} with ${formatDevices(nodes[0].values.devices ?? [])}`,
  );
  return [`This counts on ${formatList(parts) || 'nodes without devices'}; more devices are not tried.`];
}

/** Lists what the number of nodes assumes about their devices, cables and locations, and the failures that it leaves out. */
export function nodeAssumptions(cluster: Cluster, needed: HostsNeeded): readonly Assumption[] {
  const kinds = otherKinds(needed);
  const kept = needed.givenUp.length === 0 && needed.count !== undefined ? keptKinds(needed) : [];
  const ignored = spreadKinds(cluster).filter((kind) => ![...kinds, ...kept].includes(kind));
  // The nodes were counted without owners, which the design may well have.
  const owned = withGroupValues(needed.built, ({ key, values }) => cluster.groups.get(key)?.values ?? values);
  const texts = [
    ...describeDevices(cluster, needed),
    ...describeDirectCables(cluster, needed),
    ...(kept.length > 0
      ? [
          `The design does not survive the loss of every ${formatList(kept, 'or')}. These nodes keep what runs after such a loss today, by itself or with an administrator.`,
        ]
      : []),
    ...(ignored.length > 0 ? [`The nodes are not counted for the loss of a ${formatList(ignored, 'or')}.`] : []),
  ];
  return [
    ...texts.map(assumed),
    ...(kinds.length > 0 ? designAssumptions(owned, kinds) : []),
    ...untestedFailures(untestedAmong(cluster, possibleFaults(cluster, kinds))),
  ];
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
function describeOwnNodes(cluster: Cluster, { node, withoutWitness }: HostsNeeded, verb: OwnVerb): string {
  const nodes = cluster.nodes.all;
  const own = nodeSizeOf(cluster);
  const size = hasOnly(cluster, node) ? '' : ` of ${hasOnly(cluster, own) ? formatNodeSize(own) : 'different sizes'}`;
  const away = nodes
    .filter(({ values }) => values.state !== 'up')
    .map(({ name, values }) => `${name} is ${values.state}`);
  return `You ${verb} ${formatCount(nodes.length, 'node')}${size}${withoutWitness ? ' without a witness' : ''}${away.length > 0 ? `, of which ${formatList(away)}` : ''}`;
}

const lacking = { processors: 'too few processors', pool: 'too little space in the pool' } as const;

function describeLacking({ shortages }: Sizing): string {
  return `with ${formatList(distinct(shortages.map(({ kind }) => lacking[kind])))}`;
}

/** Says in one sentence how the design does with its own nodes, and why these can be enough although more are needed, or the reverse. */
function describeToday(cluster: Cluster, sizing: Sizing, verb: OwnVerb): string {
  const { needed, limit, shortages, countAsPlaced } = sizing;
  const { count = Infinity, node, growth } = needed;
  const nodes = cluster.nodes.all;
  const have = describeOwnNodes(cluster, needed, verb);
  const today = growth > 0 ? 'without growth ' : '';
  const survives = `the design ${formatSurvives(cluster, needed)}`;
  if (countAsPlaced !== undefined) {
    const otherwise = `${count === Infinity ? 'no number is enough' : `you need ${count}`} ${ifClusterPlaces}`;
    return isEnoughToday(sizing)
      ? `${have}: as the roles are placed now, ${survives}, but ${otherwise}.`
      : `${have}, ${limit ? `and ${describeFailure(limit)}` : describeLacking(sizing)}: ${countAsPlaced} are enough as the roles are placed now, but ${otherwise}.`;
  }
  if (limit) {
    const isByOwners = limit.why === 'memory' && cluster.groups.all.some(({ values }) => values.owner);
    const areAlike = hasOnly(cluster, node) && nodes.every(({ values }) => values.state === 'up');
    return isByOwners && areAlike && count <= nodes.length
      ? `${have}, but as the roles are placed now, ${describeFailure(limit)}.`
      : `${have}, and ${growth > 0 && limit.after.length > 0 ? 'even ' : ''}${today}${describeFailure(limit)}.`;
  }
  return shortages.length > 0 ? `${have}, ${describeLacking(sizing)}.` : `${have}, and ${today}${survives}.`;
}

/** Returns `5 nodes are needed` if the nodes of the design are only enough without growth. */
function describeNodesForGrowth(cluster: Cluster, sizing: Sizing): string | undefined {
  const { count = 0, growth, node } = sizing.needed;
  const isByGrowth = growth > 0 && isEnoughToday(sizing) && sizing.countAsPlaced === undefined;
  if (!isByGrowth || count <= cluster.nodes.all.length) return undefined;
  return `${formatCount(count, 'node')}${hasOnly(cluster, node) ? '' : ` of ${formatNodeSize(node)}`} are needed`;
}

/** Returns what is needed as the title, and how the design compares as the detail. It is `pending` if only the growth needs more nodes, storage is missing, or the answer gives something up. */
export function sizingVerdict(cluster: Cluster, sizing: Sizing, verb: OwnVerb = 'have'): PageVerdictView {
  const { needed } = sizing;
  if (servicesOf(cluster).length === 0 && isEnoughToday(sizing))
    return { state: 'pending', title: 'Nothing to size yet', detail: describeSurvival(cluster, needed) };
  const isShort = (needed.count ?? Infinity) > cluster.nodes.all.length;
  const missing = needed.count === undefined ? undefined : formatMissingStorage(needed);
  const isComplete = !isShort && needed.givenUp.length === 0 && missing === undefined;
  const today = describeToday(cluster, sizing, verb);
  const lacks = [describeNodesForGrowth(cluster, sizing), missing && `${missing} of storage is missing`]
    .filter(Boolean)
    .join(' and ');
  return {
    state: isEnoughToday(sizing) ? (isComplete ? 'online' : 'pending') : 'failed',
    title: describeNeed(needed),
    detail: lacks === '' ? today : today.replace(/\.$/, `; ${needed.growth > 0 ? 'with growth, ' : ''}${lacks}.`),
  };
}

function shortTitle(cluster: Cluster, sizing: Sizing): string {
  const { needed, countAsPlaced } = sizing;
  const { count } = needed;
  const have = cluster.nodes.all.length;
  if (countAsPlaced === have)
    return count === undefined ? 'Enough only as placed now' : `Enough as placed, else needs ${count} nodes`;
  if (countAsPlaced !== undefined)
    return `Needs ${countAsPlaced} nodes as placed${count === undefined ? '' : `, else ${count}`}; has ${have}`;
  if (count === undefined) return 'No number of these nodes is enough';
  if (needed.withoutWitness && !isEnoughToday(sizing))
    return count > have ? `Needs ${count} nodes and a witness, has ${have}` : 'Needs a witness';
  if (count > have) return `Needs ${count} nodes, has ${have}`;
  if (isEnoughToday(sizing) && formatMissingStorage(needed) !== undefined) return 'Enough nodes, too little storage';
  return isEnoughToday(sizing)
    ? `${formatCount(count, 'node')}${needed.withoutWitness ? ' and a witness' : ''} ${count === 1 ? 'is' : 'are'} enough${count < have ? `, has ${have}` : ''}`
    : 'Not enough as it is now';
}

/** Returns the verdict on the capacity of a design with a title of a few words, for the side bar. */
export function* capacitySummary(cluster: Cluster): Generator<Progress, PageVerdictView, undefined> {
  if (cluster.nodes.all.length === 0) return { state: 'pending', title: 'No nodes yet', detail: 'Add a node.' };
  const sizing = yield* sizeCluster(cluster);
  const verdict = sizingVerdict(cluster, sizing);
  if (servicesOf(cluster).length === 0 && isEnoughToday(sizing)) return verdict;
  return { ...verdict, title: shortTitle(cluster, sizing), detail: `${verdict.title}. ${verdict.detail}` };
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
    return { verdict: sizingVerdict(cluster, sizing), reasons: [] };
  }
  const sizing = yield* explainSizing(cluster, choices);
  const verdict = sizingVerdict(cluster, sizing, 'plan');
  const reasons = remarkLines(cluster, sizing.needed, sizing.remarks);
  if (sizing.needed.count !== undefined) return { verdict, reasons };
  const why = whyNotFewer(sizing);
  const standIn = `Until you choose other nodes, the design gets ${cluster.nodes.all.length} of these.`;
  return {
    verdict: nodes === 'proposed' ? { ...verdict, detail: standIn } : verdict,
    reasons: reasons.length === 0 && why ? [`${why.question} ${why.text}`] : reasons,
  };
}
