/** The sentences about capacity that the command line, the page and the review of an import share. */
import type { NodeSize } from '../../analysis/capacity/equal-nodes';
import type { MachineSize } from '../../analysis/capacity/extra-machines';
import {
  isLimitedByQuorum,
  limitingFactorOf,
  type HostsNeeded,
  type NodeShortage,
} from '../../analysis/capacity/hosts-needed';
import type { CapacityLimit } from '../../analysis/capacity/limit';
import {
  countsByNode,
  maxClusterMachines,
  type Capacity,
  type CapacityRequest,
} from '../../analysis/capacity/more-machines';
import type { ProcessorSupply, ResourceShortage } from '../../analysis/capacity/resources';
import type { Sizing } from '../../analysis/capacity/sizing';
import type { AllStartedResult } from '../../analysis/capacity/answers';
import { downReasonTexts } from '../../analysis/failures/reasons';
import { exemptServices, servicesOf } from '../../analysis/failures/services';
import type { Cluster } from '../../model/cluster';
import { bytesPerMb, formatMemory, machineOverheadMb, mbPerGb } from '../../model/memory';
import { formatSpace } from '../../model/pool-space';
import type { PlanReason } from '../../protocol/pages';
import { distinct } from '../../util/arrays';
import { formatCount, formatList, formatNumber } from '../../util/text';
import { afterSettling, describeUnprotected, serviceNouns } from '../verdict';

/** The term for a virtual machine: in full on the command line, `VM` on pages. */
export type MachineWord = 'virtual machine' | 'VM';

/** Joins sentences, and skips those that are `false` or undefined. */
export function paragraph(...sentences: readonly (string | false | undefined)[]): string {
  return sentences.filter(Boolean).join(' ');
}

const numberWords = ['no', 'one', 'two', 'three', 'four'];

/** Returns `any one node` or `any two nodes`. */
export function formatAnyNodes(count: number): string {
  return `any ${numberWords[count] ?? count} ${count === 1 ? 'node' : 'nodes'}`;
}

/** Returns `survives any one node`, with the services that this leaves out. */
export function formatSurvives(cluster: Cluster, failures: number): string {
  if (failures === 0) return 'runs while no node fails';
  return `survives ${formatAnyNodes(failures)}${describeUnprotected(exemptServices(cluster))}`;
}

/** Says that a design survives. */
export function describeSurvival(cluster: Cluster, failures: number): string {
  if (servicesOf(cluster).length === 0) return 'The design has no roles yet, so it has nothing to lose.';
  return `The design ${formatSurvives(cluster, failures)}.`;
}

/** Says that a design does not survive, as a part of a sentence; `describeLimit` says why. */
export function describeFailure({ after }: CapacityLimit): string {
  if (after.length === 0) return 'the design does not run even without a failure';
  return `the design does not survive the loss of ${formatList(after.map(({ name }) => name))}`;
}

/** Says which service stays down after which loss, and why. */
export function describeLimit(limit: CapacityLimit): string {
  const { after, actions, service, others, why, needsMb, largestFreeMb, nodes } = limit;
  const isLater = (actions[0]?.time_ms ?? 0) > 0;
  const lost = formatList(after.map(({ name }) => name));
  const when =
    after.length === 0
      ? 'Without any failure'
      : isLater
        ? `If ${lost} ${after.length === 1 ? 'fails' : 'fail'} ${afterSettling}`
        : `After the loss of ${lost}`;
  const name = service.kind === 'virtual_machine' ? service.name : `${serviceNouns[service.kind]} ${service.name}`;
  const more = others > 0 && `${formatCount(others, 'other role')} would stay down too.`;
  if (why !== 'memory' || nodes?.length === 0 || largestFreeMb >= needsMb)
    return paragraph(
      `${when}, ${name} would ${after.length === 0 ? 'not run' : 'stay down'}: ${downReasonTexts[why]}.`,
      more,
    );
  const needs = `${name} would need ${formatMemory(needsMb - machineOverheadMb)}, and ${formatMemory(machineOverheadMb)} for Hyper-V`;
  const free = formatMemory(largestFreeMb);
  const available =
    nodes?.length === 1
      ? `${nodes[0]?.name ?? ''}, the only node that could take it, has ${free} free`
      : `the most free memory on ${nodes ? 'a node that could take it' : 'one node'} is ${free}`;
  return paragraph(`${when}, ${needs}; ${after.length > 0 ? 'after the failover, ' : ''}${available}.`, more);
}

/** Says why not one more virtual machine fits. */
export function describeWhyNotMore(
  { more, bound, limit, processors }: Capacity,
  { failures, vmProcessors = 1 }: CapacityRequest,
): string {
  if (processors)
    return `Processors are the limit. ${describeProcessorShortage(processors.supply, `${formatNumber(processors.used + vmProcessors)} would be`, failures)}`;
  if (!limit) return `A cluster can have ${formatNumber(maxClusterMachines)} virtual machines.`;
  const isOpen = more > 0 && more < bound && limit.why === 'memory';
  return paragraph(
    describeLimit(limit),
    isOpen && `With another placement, up to ${formatNumber(bound)} might fit; the free memory holds no more.`,
  );
}

/** Says which owners the extra virtual machines need, and how many fit without; undefined if they need none. */
export function describePlacement(found: Capacity): string | undefined {
  const { more, withoutPlacement } = found;
  if (more === withoutPlacement) return undefined;
  const counts = countsByNode(found).map(({ node, count }) => `${formatNumber(count)} on ${node}`);
  const without =
    withoutPlacement === 0
      ? 'none fits'
      : `${formatNumber(withoutPlacement)} ${withoutPlacement === 1 ? 'fits' : 'fit'}`;
  return `This needs a certain placement: ${formatList(counts)}. If the cluster places them, ${without}.`;
}

/** Says whether the design would still survive with its stopped virtual machines running. */
export function describeAllStarted({ count, limit }: AllStartedResult, machine: MachineWord): string {
  const those =
    count === 1 ? `${machine} that is stopped now was` : `${formatCount(count, machine)} that are stopped now were`;
  return limit
    ? `If the ${those} started, the design would not survive. ${describeLimit(limit)}`
    : `If the ${those} started, the design would still survive.`;
}

/** Returns `768 GB and 64 processors`. */
export function formatNodeSize({ memory, processors }: NodeSize): string {
  return `${formatMemory(memory / bytesPerMb)}${processors === undefined ? '' : ` and ${formatCount(processors, 'processor')}`}`;
}

/** Returns `8 GB and 2 processors`. */
export function formatMachineSize({ vmMemory, vmProcessors }: MachineSize): string {
  return formatNodeSize({ memory: vmMemory, reserve: 0, processors: vmProcessors });
}

/** Returns `5 remaining nodes`, or `6 nodes` if none fails. */
function formatRemaining(count: number, failures: number): string {
  return formatCount(count, failures === 0 ? 'node' : 'remaining node');
}

function describeProcessorShortage(
  { logical, ratio, virtual }: ProcessorSupply,
  needed: string,
  failures: number,
): string {
  const nodes =
    failures === 0 ? 'The nodes' : `After the loss of ${failures === 1 ? 'a node' : `${failures} nodes`}, the others`;
  return `${nodes} have ${formatCount(logical, 'logical processor')}: enough for ${formatNumber(virtual)} virtual ones at ${ratio} for each, but ${needed} needed.`;
}

/** Says how many processors or how much pool space a cluster has, and how much it needs. */
export function describeResourceShortage(shortage: ResourceShortage, failures: number): string {
  if (shortage.kind === 'processors')
    return describeProcessorShortage(shortage.supply, `${formatNumber(shortage.needed)} are`, failures);
  const { pool, raw, reserve, footprint } = shortage.space;
  return `With ${formatCount(pool.servers.length, 'node')}, pool ${pool.storage.name} has ${formatSpace(raw - reserve, Math.floor)} beside its reserve, but its volumes and their copies need ${formatSpace(footprint, Math.ceil)}.`;
}

/** Says why a number of nodes is not enough. */
function describeShortage(shortage: NodeShortage, { needed: { failures }, countAsPlaced }: Sizing): string {
  const remaining = formatRemaining(shortage.count - failures, failures);
  switch (shortage.kind) {
    case 'memory':
      return `${remaining} would have ${formatMemory(shortage.haveMb)} for virtual machines, and ${formatMemory(shortage.needsMb)} have to run there.`;
    case 'processors':
    case 'pool':
      return describeResourceShortage(shortage, failures);
    case 'volume':
      return `Disk ${shortage.disk} cannot be a ${shortage.resiliency}: ${shortage.reason}.`;
    case 'named':
      return 'The design needs these nodes as possible owners, or for virtual machines outside the cluster.';
    case 'failure':
      return paragraph(
        describeLimit(shortage.limit),
        shortage.couldBePacked &&
          countAsPlaced === undefined &&
          `${remaining} could hold all virtual machines, but the cluster does not place them that way.`,
      );
  }
}

/** No server is bought with less memory, MB. */
const leastAdvisedMb = 32 * mbPerGb;

/** Says that smaller nodes would do; undefined if they would not. */
export function describeSmaller({ count, node }: HostsNeeded, smallestMb: number | undefined): string | undefined {
  if (count === undefined || smallestMb === undefined) return undefined;
  if (smallestMb >= node.memory / bytesPerMb || smallestMb < leastAdvisedMb) return undefined;
  return `${formatCount(count, 'node')} of ${formatMemory(smallestMb)} would be enough too, with little to spare.`;
}

/** Warns that new nodes with the recommended reserve need more than the answer says; undefined if they do not. */
export function describeRecommendedReserve(
  needed: HostsNeeded,
  recommended: HostsNeeded | undefined,
): string | undefined {
  if (!recommended) return undefined;
  const [own, usual] = [needed, recommended].map(({ node }) => formatMemory(node.reserve / bytesPerMb));
  const need =
    recommended.count === undefined ? 'no number is enough' : `you need ${formatCount(recommended.count, 'node')}`;
  return `This counts a memory_reserve of ${own}, as in the design. If each node keeps the recommended ${usual}, as new nodes of an import do, ${need}.`;
}

/** Marks a sentence about the design as it is written, if the nodes were counted with growth. */
export function withoutGrowth({ growth }: Pick<HostsNeeded, 'growth'>, text: string): string {
  return growth > 0 ? `Without growth, ${text.charAt(0).toLowerCase()}${text.slice(1)}` : text;
}

const limits = {
  memory: 'Memory is the limit.',
  processors: 'Processors are the limit.',
  storage: 'The volumes in the pool are the limit.',
  design: undefined,
} as const;

/** Returns the devices of the virtual machine that decides the number of nodes. More nodes without them are of no use to it. */
export function limitingDevices({ shortage, built }: HostsNeeded): readonly string[] {
  const limit = shortage?.kind === 'failure' ? shortage.limit : undefined;
  const lacksNode = limit?.why === 'no_device' || (limit?.why === 'memory' && limit.nodes !== undefined);
  const machine = lacksNode ? built.virtualMachines.get(limit.service.name.toLowerCase()) : undefined;
  return distinct(machine?.values.assigned_devices ?? []);
}

/** Names what decides the number of nodes; undefined if no resource does. */
export function describeLimiting(needed: HostsNeeded): string | undefined {
  const devices = limitingDevices(needed);
  if (devices.length > 0) return `Nodes with ${formatList(devices)} are the limit.`;
  return isLimitedByQuorum(needed) ? 'Quorum is the limit.' : limits[limitingFactorOf(needed) ?? 'design'];
}

/** Names the volume that allows no further node, if no number is enough. */
function describeNested({ count, built }: HostsNeeded): string | undefined {
  const disk = built.disks.all.find(({ values }) => values.resiliency?.startsWith('nested'));
  return count === undefined && disk
    ? `${disk.name} is a ${disk.values.resiliency ?? ''}, which allows only two nodes.`
    : undefined;
}

/** Says why one node fewer is not enough; undefined if no smaller cluster tolerates the failures at all. */
export function whyNotFewer(sizing: Sizing): PlanReason | undefined {
  const { needed, countAsPlaced } = sizing;
  const { shortage, count } = needed;
  if (!shortage) return undefined;
  return {
    question: `Why not ${count === undefined ? 'even ' : ''}${shortage.count}?`,
    text: paragraph(
      countAsPlaced !== undefined &&
        'This is about the placement that the cluster chooses itself, not the one in the design.',
      describeLimiting(needed),
      describeShortage(shortage, sizing),
      describeNested(needed),
    ),
  };
}

/** Says what the design lacks with its own nodes; undefined if nothing, or if `whyNotFewer` says the same. */
export function whyNotToday(sizing: Sizing): PlanReason | undefined {
  const { needed, limit, shortages, countAsPlaced } = sizing;
  const said = countAsPlaced === undefined ? (whyNotFewer(sizing)?.text ?? '') : '';
  const sentences = [
    ...(limit ? [describeLimit(limit)] : []),
    ...shortages.map((one) => describeResourceShortage(one, needed.failures)),
  ].filter((sentence) => !said.includes(sentence));
  return sentences.length > 0 ? { question: 'What is missing today?', text: paragraph(...sentences) } : undefined;
}

/** Returns the reasons for the answer as lines of text. */
export function reasonLines(sizing: Sizing): readonly string[] {
  return [whyNotToday(sizing), whyNotFewer(sizing)].flatMap((why) => (why ? `${why.question} ${why.text}` : []));
}
