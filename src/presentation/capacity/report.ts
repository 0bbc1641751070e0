/** Capacity in the report of a design: what is needed, and the memory of each node today and after the loss of one node. */
import type { ExplainedSizing } from '../../analysis/capacity/sizing';
import { withGrownMemory } from '../../analysis/capacity/totals';
import { servicesOf, stoppedMachines } from '../../analysis/failures/services';
import type { FreeMemory } from '../../analysis/placement/snapshot';
import { replicaMemoryOn } from '../../analysis/recovery/copy-uses';
import type { NodeLoss, ReportedFailures } from '../../analysis/tolerance/report';
import type { Cluster } from '../../model/cluster';
import { copiesOf, destinationOf, dataHoldersOf } from '../../model/copies';
import type { ClusterNode, Server } from '../../model/elements';
import { bytesPerMb, formatMemory, machineMb, machineOverheadMb, nodeMb } from '../../model/memory';
import { distinct, sum } from '../../util/arrays';
import { formatSome, paragraph } from '../../util/text';
import type { ReportSection } from '../report/document';
import { describeUncountedMemory } from '../verdict';
import type { Alternative } from './alternatives';
import { describeStorageUnits, describeUncounted, nodeAssumptions } from './assumptions';
import { describeCorrections, describeGivenUp, describePreemption, remarksOf } from './remarks';
import { describeDeclared, poolSteps, resourceRows, resourcesTitle } from './resources';
import { describeLimiting, reasonLines } from './sentences';
import { describeNeedAlone, sizingVerdict } from './verdict';

/** The nodes that a design needs, and new ones that would do. */
export interface ReportedSizing extends ExplainedSizing {
  readonly alternatives: readonly Alternative[];
}

/** The memory today, or after the failure of a node. */
interface MemoryCase {
  readonly fault?: NodeLoss['fault'];
  readonly free: readonly FreeMemory[];
}

/** With more nodes, only the worst loss has a column. */
const maxNodeColumns = 6;

function freeMb({ free }: MemoryCase): number {
  return sum(free.map(({ mb }) => mb));
}

/** Returns the memory in use on a node, MB; undefined if it is down. */
function usedMb({ hosts }: ReportedFailures, node: ClusterNode, { fault, free }: MemoryCase): number | undefined {
  const left = free.find((one) => one.node === node);
  if (left) return nodeMb(node) - left.mb;
  if (node.values.state !== 'paused' || fault?.key === node.key) return undefined;
  // A paused node keeps its virtual machines and takes no others.
  return sum([...hosts].map(([machine, host]) => (host === node.key ? machineMb(machine) : 0)));
}

function tightestOf(losses: readonly NodeLoss[]): NodeLoss | undefined {
  return losses.toSorted((one, other) => freeMb(one) - freeMb(other))[0];
}

function areAlike(losses: readonly NodeLoss[], valueOf: (loss: NodeLoss) => number): boolean {
  return losses.length > 1 && new Set(losses.map(valueOf)).size === 1;
}

/** Returns `Standby (96 GB of memory for its replicas)`, after growth. */
function describeCopyServer(cluster: Cluster, server: Server, growth: number): string {
  const bytes = replicaMemoryOn(withGrownMemory(cluster, growth), server);
  return bytes > 0 ? `${server.name} (${formatMemory(bytes / bytesPerMb)} of memory for its replicas)` : server.name;
}

/** Returns the sentence about what is needed, for the top of the report; nothing if the design has no services. */
export function sizingSentences(cluster: Cluster, sizing: ExplainedSizing | undefined): readonly string[] {
  if (!sizing || servicesOf(cluster).length === 0) return [];
  const { needed } = sizing;
  const stopped = stoppedMachines(cluster).map(({ name }) => name);
  const uncounted = describeUncounted(cluster, needed).map(({ text }) => text);
  const off = stopped.length > 0 && `No memory is counted for what is switched off: ${formatSome(stopped)}.`;
  const servers = distinct(dataHoldersOf(cluster).flatMap((owner) => copiesOf(cluster, owner)))
    .map((copy) => destinationOf(cluster, copy))
    .flatMap((destination) => (destination?.kind === 'server' ? destination : []))
    .map((server) => describeCopyServer(cluster, server, needed.growth));
  return [
    paragraph(
      describeNeedAlone(cluster, sizing),
      describeCorrections(needed),
      describeDeclared(needed),
      describeLimiting(needed),
      describeGivenUp(needed.givenUp),
      describePreemption(needed),
      ...describeStorageUnits(needed),
      ...uncounted,
      off,
      servers.length > 0 && `You also need ${formatSome(distinct(servers))}, with space for the copies.`,
    ),
  ];
}

/** Returns the section *What is needed*; nothing if the design has no services. */
export function sizingSections(cluster: Cluster, sizing: ExplainedSizing | undefined): readonly ReportSection[] {
  if (!sizing || servicesOf(cluster).length === 0) return [];
  const { needed } = sizing;
  const { title, detail } = sizingVerdict(cluster, sizing);
  const resources = {
    head: [resourcesTitle(needed), 'Needed', 'Available', 'Basis'],
    numbers: [1, 2],
    rows: resourceRows(needed).map((row) => [row.name, row.needed, row.available ?? '', row.why]),
  };
  const pools = poolSteps(needed).map((pool) => ({
    head: [pool.title, 'Space', 'Basis'],
    numbers: [1],
    rows: pool.steps.map(({ name, size, why }) => [name, size, why]),
  }));
  const list = [
    ...remarksOf(needed, sizing.remarks),
    ...reasonLines(sizing),
    ...nodeAssumptions(cluster, needed).map(({ text }) => text),
  ];
  return [
    {
      title: 'What is needed',
      lead: `${title}. ${detail}`,
      tables: [...(resources.rows.length > 0 ? [resources] : []), ...pools],
      list,
    },
  ];
}

function describeRebalanced(losses: readonly NodeLoss[]): readonly string[] {
  const names = losses.filter(({ isRebalanced }) => isRebalanced).map(({ fault }) => fault.name);
  if (names.length === 0) return [];
  const which = names.length === losses.length ? 'after a loss' : `for the loss of ${formatSome(names)}`;
  return [
    `The figures ${which} are those after the cluster has rebalanced, which also moves virtual machines between the other nodes.`,
  ];
}

/** Returns the section *Memory of each node*. */
export function capacitySection(cluster: Cluster, failures: ReportedFailures): ReportSection {
  const nodes = cluster.nodes.all;
  const losses = failures.nodes;
  const tightest = tightestOf(losses);
  const isWide = losses.length <= maxNodeColumns;
  const shown = isWide || !tightest ? losses : [tightest];
  const cases: readonly MemoryCase[] = [failures, ...shown];
  const formatUsed = (node: ClusterNode, one: MemoryCase): string => {
    const mb = usedMb(failures, node, one);
    return mb === undefined ? 'down' : `${formatMemory(mb)}${node.values.state === 'paused' ? ', paused' : ''}`;
  };
  const worstOn = (node: ClusterNode): readonly string[] => {
    const used = (one: MemoryCase): number => usedMb(failures, node, one) ?? -1;
    const [worst] = losses.map((loss) => ({ loss, mb: used(loss) })).sort((one, other) => other.mb - one.mb);
    return isWide || !worst
      ? []
      : [formatUsed(node, worst.loss), worst.mb > used(failures) ? worst.loss.fault.name : ''];
  };
  const worstHead = isWide ? [] : ['Worst case', 'After the loss of'];
  const sumRow = (label: string, first: string, mbOf: (one: MemoryCase) => number): readonly string[] => [
    label,
    first,
    ...cases.map((one) => formatMemory(mbOf(one))),
    ...worstHead.map(() => ''),
  ];
  const head = [
    'Node',
    'For virtual machines',
    'Today',
    ...shown.map(({ fault }) => `Without ${fault.name}`),
    ...worstHead,
  ];
  const rows = [
    ...nodes.map((node) => [
      node.name,
      formatMemory(nodeMb(node)),
      ...cases.map((one) => formatUsed(node, one)),
      ...worstOn(node),
    ]),
    sumRow('All nodes', formatMemory(sum(nodes.map(nodeMb))), (one) =>
      sum(nodes.map((node) => usedMb(failures, node, one) ?? 0)),
    ),
    sumRow(nodes.every(({ values }) => values.state === 'up') ? 'Free' : 'Free on nodes that are up', '', freeMb),
  ];
  return {
    title: 'Memory of each node',
    lead: [
      'Memory in use on each node, today and after the loss of one node.',
      ...describeRebalanced(losses),
      ...(tightest && !areAlike(losses, freeMb) ? [`The least remains free without ${tightest.fault.name}.`] : []),
      ...describeUncountedMemory(cluster),
    ].join(' '),
    tables: [{ head, numbers: [...head.keys()].slice(1), rows, sums: 2 }],
    list: [
      'For virtual machines: the memory of the node, less what it keeps for itself (memory_reserve, and 4 GB for each TB of cache drives).',
      `In use: the memory of each running virtual machine, plus ${formatMemory(machineOverheadMb)} for Hyper-V.`,
    ],
  };
}
