/** The sentence that answers "what do I need?", and the verdict around it. Command line, page, report, side bar and import all use these. */
import { nodeSizeOf, type NodeSize } from '../../analysis/capacity/equal-nodes';
import type { HostsNeeded } from '../../analysis/capacity/hosts-needed';
import { sizeCluster, type Sizing } from '../../analysis/capacity/sizing';
import { servicesOf } from '../../analysis/failures/services';
import type { Progress } from '../../analysis/progress';
import { withoutMemory } from '../../analysis/tolerance/compare';
import { adaptersOf } from '../../model/cabling';
import type { Cluster } from '../../model/cluster';
import { formatSpace } from '../../model/pool-space';
import type { PageVerdictView } from '../../protocol/interchange';
import { distinct, groupBy } from '../../util/arrays';
import { capitalised, countOf, formatCount, formatList, formatSome } from '../../util/text';
import { describeFailure, describeSurvival, formatNodeSize, formatSurvives } from './sentences';

/** Returns `You need 6 nodes of 768 GB and 64 processors, and 142 TB of storage`. */
export function describeNeed({ count, node, growth, totals: { provisioned } }: HostsNeeded): string {
  const size = formatNodeSize(node);
  const storage = provisioned > 0 ? `, and ${formatSpace(provisioned, Math.ceil)} of storage` : '';
  const need =
    count === undefined
      ? `no number of nodes of ${size} is enough`
      : `you need ${formatCount(count, 'node')} of ${size}${storage}`;
  return growth > 0 ? `With ${growth}% growth, ${need}` : capitalised(need);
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

/** Says what the number of nodes assumes about their devices and cables. */
export function describeNodeAssumptions(cluster: Cluster, needed: HostsNeeded): readonly string[] {
  return [...describeDevices(cluster, needed), ...describeDirectCables(cluster, needed)];
}

function hasOnly({ nodes }: Cluster, { memory, processors }: NodeSize): boolean {
  return nodes.all.every(({ values }) => values.memory === memory && values.processors === processors);
}

function isEnoughToday({ limit, shortages }: Sizing): boolean {
  return !limit && shortages.length === 0;
}

/** Returns `You have 4 nodes`, with their size if it is not that of the answer. */
function describeOwnNodes(cluster: Cluster, { node }: HostsNeeded): string {
  const nodes = cluster.nodes.all;
  const own = nodeSizeOf(cluster);
  const size = hasOnly(cluster, node) ? '' : ` of ${hasOnly(cluster, own) ? formatNodeSize(own) : 'different sizes'}`;
  const away = nodes
    .filter(({ values }) => values.state !== 'up')
    .map(({ name, values }) => `${name} is ${values.state}`);
  return `You have ${formatCount(nodes.length, 'node')}${size}${away.length > 0 ? `, of which ${formatList(away)}` : ''}`;
}

const lacking = { processors: 'too few processors', pool: 'too little space in the pool' } as const;

/** Says in one sentence how the design does with its own nodes, and why these can be enough although more are needed, or the reverse. */
function describeToday(cluster: Cluster, sizing: Sizing): string {
  const { needed, limit, shortages } = sizing;
  const { count = Infinity, node, growth, failures } = needed;
  const nodes = cluster.nodes.all;
  const own = nodeSizeOf(cluster);
  const have = describeOwnNodes(cluster, needed);
  const today = growth > 0 ? 'without growth ' : '';
  if (limit) {
    const isByOwners = limit.why === 'memory' && cluster.groups.all.some(({ values }) => values.owner);
    const areAlike = hasOnly(cluster, node) && nodes.every(({ values }) => values.state === 'up');
    return isByOwners && areAlike && count <= nodes.length
      ? `${have}, but as the roles are placed now, ${describeFailure(limit)}.`
      : `${have}, and ${growth > 0 ? 'even ' : ''}${today}${describeFailure(limit)}.`;
  }
  if (shortages.length > 0) return `${have}, with ${formatList(distinct(shortages.map(({ kind }) => lacking[kind])))}.`;
  const survives = `the design ${formatSurvives(cluster, failures)}`;
  const isOwnSize = own.memory === node.memory && own.reserve === node.reserve && own.processors === node.processors;
  return isOwnSize && growth === 0 && count > nodes.length
    ? `${have}, and ${survives}, but only as the roles are placed now.`
    : `${have}, and ${today}${survives}.`;
}

/** Returns what is needed as the title, and how the design compares as the detail. It is `pending` if only the growth needs more nodes. */
export function sizingVerdict(cluster: Cluster, sizing: Sizing): PageVerdictView {
  const { needed } = sizing;
  if (servicesOf(cluster).length === 0 && isEnoughToday(sizing))
    return { state: 'pending', title: 'Nothing to size yet', detail: describeSurvival(cluster, needed.failures) };
  const isShort = (needed.count ?? Infinity) > cluster.nodes.all.length;
  return {
    state: isEnoughToday(sizing) ? (isShort ? 'pending' : 'online') : 'failed',
    title: describeNeed(needed),
    detail: describeToday(cluster, sizing),
  };
}

function shortTitle(cluster: Cluster, sizing: Sizing): string {
  const { count } = sizing.needed;
  const have = cluster.nodes.all.length;
  if (isEnoughToday(sizing))
    return count === undefined || count > have
      ? 'Enough only as placed now'
      : `${formatCount(count, 'node')} ${count === 1 ? 'is' : 'are'} enough${count < have ? `, has ${have}` : ''}`;
  if (count === undefined) return 'No number of these nodes is enough';
  return count > have ? `Needs ${count} nodes, has ${have}` : 'Not enough as it is now';
}

/** Returns the verdict on the capacity of a design with a title of a few words, for the side bar. */
export function* capacitySummary(cluster: Cluster): Generator<Progress, PageVerdictView, undefined> {
  if (cluster.nodes.all.length === 0) return { state: 'pending', title: 'No nodes yet', detail: 'Add a node.' };
  const sizing = yield* sizeCluster(cluster);
  const verdict = sizingVerdict(cluster, sizing);
  if (servicesOf(cluster).length === 0 && isEnoughToday(sizing)) return verdict;
  return { ...verdict, title: shortTitle(cluster, sizing), detail: `${verdict.title}. ${verdict.detail}` };
}

/** Returns the verdict of `capacity`, or says what is missing for it. */
export function* reviewVerdict(cluster: Cluster): Generator<Progress, PageVerdictView, undefined> {
  const incomplete = withoutMemory(cluster);
  if (cluster.nodes.all.length === 0)
    return { state: 'pending', title: 'Choose the nodes', detail: 'Enter the number of nodes and their memory.' };
  if (incomplete.length > 0)
    return {
      state: 'pending',
      title: `The memory of ${incomplete.length > 2 ? countOf(incomplete.length, 'element') : formatList(incomplete)} is missing`,
      detail: `Add it to the design to see what fits: ${formatSome(incomplete)}.`,
    };
  return sizingVerdict(cluster, yield* sizeCluster(cluster));
}
