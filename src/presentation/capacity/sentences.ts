/** The sentences about capacity that the command line, the page and the review of an import share. */
import type { NodeSize } from '../../analysis/capacity/equal-nodes';
import type { MachineSize } from '../../analysis/capacity/extra-machines';
import type { HostsNeeded, NodeShortage } from '../../analysis/capacity/hosts-needed';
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
import { bytesPerMb, formatMemory, machineOverheadMb } from '../../model/memory';
import { formatSpace } from '../../model/pool-space';
import { formatCount, formatList, formatNumber } from '../../util/text';
import { afterSettling, describeUnprotected, serviceNouns } from '../verdict';

/** The term for a virtual machine: in full on the command line, `VM` on pages. */
export type MachineWord = 'virtual machine' | 'VM';

/** Joins sentences, and skips those that are `false` or undefined. */
export function paragraph(...sentences: readonly (string | false | undefined)[]): string {
  return sentences.filter(Boolean).join(' ');
}

/** Returns `the loss of any one node`. */
function formatLoss(failures: number): string {
  return `the loss of any ${failures === 1 ? 'one node' : `${failures} nodes`}`;
}

/** Returns `survives the loss of any one node`, with the services that this leaves out. */
export function formatSurvives(cluster: Cluster, failures: number): string {
  if (failures === 0) return 'runs while no node fails';
  return `survives ${formatLoss(failures)}${describeUnprotected(exemptServices(cluster))}`;
}

/** Says that a design survives. */
export function describeSurvival(cluster: Cluster, failures: number): string {
  if (servicesOf(cluster).length === 0) return 'The design has no roles yet, so it has nothing to lose.';
  return `The design ${formatSurvives(cluster, failures)}.`;
}

/** Says that a design does not survive; `describeLimit` says why. */
export function describeFailure({ after }: CapacityLimit): string {
  if (after.length === 0) return 'Not everything in the design can run';
  return `The design does not survive every loss of ${after.length === 1 ? 'one node' : `${after.length} nodes`}`;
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
    return paragraph(`${when}, ${name} would not run: ${downReasonTexts[why]}.`, more);
  const needs = `${name} would need ${formatMemory(needsMb - machineOverheadMb)}, and ${formatMemory(machineOverheadMb)} for Hyper-V`;
  const free = formatMemory(largestFreeMb);
  const available =
    nodes?.length === 1
      ? `${nodes[0]?.name ?? ''}, the only node that could take it, has ${free} free`
      : `the most free memory on ${nodes ? 'a node that could take it' : 'one node'} is ${free}`;
  return paragraph(`${when}, ${needs}; ${available}.`, more);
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
function describeShortage(shortage: NodeShortage, { failures, usableMb }: HostsNeeded): string {
  const remaining = formatRemaining(shortage.count - failures, failures);
  switch (shortage.kind) {
    case 'memory':
      return `${remaining} would have ${formatMemory(shortage.haveMb)} for virtual machines, and ${formatMemory(shortage.needsMb)} have to run there. A node has ${formatMemory(usableMb)} beside its reserve.`;
    case 'processors':
    case 'pool':
      return describeResourceShortage(shortage, failures);
    case 'volume':
      return `Disk ${shortage.disk} cannot be a ${shortage.resiliency}: ${shortage.reason}.`;
    case 'named':
      return 'The design needs these nodes as possible owners, or as hosts of virtual machines outside the cluster.';
    case 'failure':
      return paragraph(
        describeLimit(shortage.limit),
        shortage.couldBePacked &&
          `${remaining} could hold all virtual machines, but the cluster does not place them that way.`,
      );
  }
}

/** Says that smaller nodes would do; undefined if they would not. */
export function describeSmaller({ count, node }: HostsNeeded, smallestMb: number | undefined): string | undefined {
  if (count === undefined || smallestMb === undefined || smallestMb >= node.memory / bytesPerMb) return undefined;
  return `${formatMemory(smallestMb)} in each node would be enough too, with little to spare.`;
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

/**
 * Says why one node fewer is not enough, without repeating the sentence about the design as it is; undefined if nothing
 * is left to say.
 */
export function describeWhyNotFewer({
  needed,
  limit,
  shortages,
}: Sizing): { readonly question: string; readonly text: string } | undefined {
  const { shortage, count, failures } = needed;
  if (!shortage) return undefined;
  const sentences = [
    ...(limit ? [describeLimit(limit)] : []),
    ...shortages.map((one) => describeResourceShortage(one, failures)),
  ];
  const text = sentences
    .reduce((rest, sentence) => rest.replace(sentence, ''), describeShortage(shortage, needed))
    .trim();
  return text === ''
    ? undefined
    : { question: `Why not ${count === undefined ? 'even ' : ''}${shortage.count}?`, text };
}
