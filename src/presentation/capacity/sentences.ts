/** The sentences about capacity that the command line, the page and the review of an import share. */
import type { NodeSize } from '../../analysis/capacity/equal-nodes';
import type { MachineSize } from '../../analysis/capacity/extra-machines';
import {
  isLimitedByQuorum,
  limitingDevices,
  limitingFactorOf,
  type HostsNeeded,
} from '../../analysis/capacity/hosts-needed';
import type { CapacityLimit } from '../../analysis/capacity/limit';
import {
  countsByNode,
  maxClusterMachines,
  type Capacity,
  type CapacityRequest,
} from '../../analysis/capacity/more-machines';
import type { NodeShortage } from '../../analysis/capacity/node-counts';
import { poolSpaces, type ProcessorSupply, type ResourceShortage } from '../../analysis/capacity/resources';
import type { Sizing } from '../../analysis/capacity/sizing';
import { locationsWithNodes, otherKinds, type Remaining, type Tolerance } from '../../analysis/capacity/tolerance';
import { demandTotalsOf } from '../../analysis/capacity/totals';
import type { AllStartedResult } from '../../analysis/capacity/answers';
import { downReasonTexts } from '../../analysis/failures/reasons';
import { exemptServices, servicesOf } from '../../analysis/failures/services';
import { afterSettling, formatAny, formatFailed, serviceNouns } from '../../analysis/failures/wording';
import type { Cluster } from '../../model/cluster';
import { locationKinds } from '../../model/kinds';
import { bytesPerMb, formatMemory, machineOverheadMb, mbPerGb, serverMemoryGb } from '../../model/memory';
import { formatSpace, limitingRacks, missingSpace, type PoolSpace } from '../../model/pool-space';
import { coresOf } from '../../model/processors';
import type { PlanReason } from '../../protocol/pages';
import { formatCount, formatList, formatNumber, paragraph } from '../../util/text';
import { describeUnprotected } from '../verdict';

/** The term for a virtual machine: in full on the command line, `VM` on pages. */
export type MachineWord = 'virtual machine' | 'VM';

/** Returns `any one node or site`, or `any two nodes or any one site`. */
export function formatTolerated(tolerance: Tolerance): string {
  const { failures, kinds } = tolerance;
  const others = otherKinds(tolerance);
  if (others.length === 0) return formatAny(['node'], failures);
  return failures > 1 ? `${formatAny(['node'], failures)} or ${formatAny(others)}` : formatAny(kinds);
}

/** Returns `survives any one node`, with the services that this leaves out. */
export function formatSurvives(cluster: Cluster, tolerance: Tolerance): string {
  if (tolerance.kinds.length === 0) return 'runs while no node fails';
  return `survives ${formatTolerated(tolerance)}${describeUnprotected(exemptServices(cluster))}`;
}

/** Says that a design survives. */
export function describeSurvival(cluster: Cluster, tolerance: Tolerance): string {
  if (servicesOf(cluster).length === 0) return 'The design has no roles yet, so it has nothing to lose.';
  return `The design ${formatSurvives(cluster, tolerance)}.`;
}

/** Returns `HV-01 and HV-02`, or `site East`. */
export function formatLost({ after }: Pick<CapacityLimit, 'after'>): string {
  return formatList(after.map(formatFailed));
}

/** Returns `a node`, `2 nodes` or `a site`; undefined if nothing fails. */
export function formatLoss(loss: Remaining['loss'], failures: number): string | undefined {
  if (loss !== 'node') return `a ${loss}`;
  return failures === 0 ? undefined : failures === 1 ? 'a node' : `${failures} nodes`;
}

/** Says that a design does not survive, as a part of a sentence; `describeLimit` says why. */
export function describeFailure(limit: CapacityLimit): string {
  if (limit.after.length === 0) return 'the design does not run even without a failure';
  return `the design does not survive the loss of ${formatLost(limit)}`;
}

/** Says which service stays down after which loss, and why. */
export function describeLimit(limit: CapacityLimit): string {
  const { after, actions, service, others, why, needsMb, largestFreeMb, nodes, today } = limit;
  const isLater = (actions[0]?.time_ms ?? 0) > 0;
  const lost = formatLost(limit);
  const loss = isLater
    ? `If ${lost} ${after.length === 1 ? 'fails' : 'fail'} ${afterSettling}`
    : `After the loss of ${lost}`;
  const steps = today === 'with an administrator' ? ', even with the steps of an administrator' : '';
  const when = after.length === 0 ? 'Without any failure' : loss + steps;
  const name = service.kind === 'virtual_machine' ? service.name : `${serviceNouns[service.kind]} ${service.name}`;
  const more = paragraph(
    others > 0 && `${formatCount(others, 'other role')} would stay down too.`,
    today && `Today ${others > 0 ? 'they run' : 'it runs'} after ${steps ? 'these steps' : 'that loss'}.`,
  );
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

const boundTexts = {
  memory: 'the free memory holds no more',
  processors: 'the processors allow no more',
  maximum: 'a cluster can have no more',
} as const;

/** Says why not one more virtual machine fits. */
export function describeWhyNotMore(
  { more, bound, boundBy, limit, processors }: Capacity,
  { failures, vmProcessors = 1 }: CapacityRequest,
): string {
  if (processors)
    return `Processors are the limit. ${describeProcessorShortage(processors.supply, `${formatNumber(processors.used + vmProcessors)} would be`, failures)}`;
  if (!limit) return `A cluster can have ${formatNumber(maxClusterMachines)} virtual machines.`;
  const isOpen = more > 0 && more < bound && limit.why === 'memory';
  return paragraph(
    describeLimit(limit),
    isOpen && `With another placement, up to ${formatNumber(bound)} might fit; ${boundTexts[boundBy]}.`,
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

/** Says whether the design would still survive with its stopped virtual machines running. `more`: the extra ones that are offered beside it. */
export function describeAllStarted({ count, limit }: AllStartedResult, machine: MachineWord, more = 0): string {
  const condition = `${formatIfStarted(count, machine)}${more > 0 ? ` and no ${machine} was added` : ''}`;
  return limit
    ? `${condition}, the design would not survive. ${describeLimit(limit)}`
    : `${condition}, the design would still survive.`;
}

/** Returns `If the VM that is stopped now was started`. */
export function formatIfStarted(count: number, machine: MachineWord): string {
  const those =
    count === 1 ? `${machine} that is stopped now was` : `${formatCount(count, machine)} that are stopped now were`;
  return `If the ${those} started`;
}

/** A server reports up to this share less memory than it is sold with. */
const firmwareShare = 0.01;

/** Returns `768 GB and 64 cores`. A node that reports 766.7 GB is named as it is ordered. */
export function formatNodeSize(size: Omit<NodeSize, 'reserve'>): string {
  const mb = size.memory / bytesPerMb;
  const sold = serverMemoryGb.map((gb) => gb * mbPerGb).find((one) => one >= mb && one * (1 - firmwareShare) <= mb);
  const cores = coresOf(size);
  return `${formatMemory(sold ?? mb)}${cores === undefined ? '' : ` and ${formatCount(cores, 'core')}`}`;
}

/** Returns `8 GB and 2 processors`. */
export function formatMachineSize({ vmMemory, vmProcessors }: MachineSize): string {
  const processors = vmProcessors === undefined ? '' : ` and ${formatCount(vmProcessors, 'processor')}`;
  return `${formatMemory(vmMemory / bytesPerMb)}${processors}`;
}

/** Formats virtual processors for each core: `4`, `2.5`. Rounds up, so that too many never look like the limit. */
export function formatPerCore(perCore: number): string {
  return `${Math.ceil(Number((perCore * 10).toPrecision(9))) / 10}`;
}

/** Returns the virtual processors for each core that a supply allows. */
export function formatAllowedPerCore({ logical, ratio, cores }: ProcessorSupply): string {
  return formatPerCore((logical * ratio) / cores);
}

function describeProcessorShortage(supply: ProcessorSupply, needed: string, failures: number): string {
  const loss = formatLoss(supply.loss, failures);
  const nodes = loss === undefined ? 'The nodes' : `After the loss of ${loss}, the others`;
  return `${nodes} have ${formatCount(supply.cores, 'core')}: enough for ${formatNumber(supply.virtual)} virtual processors at ${formatAllowedPerCore(supply)} for each, but ${needed} needed.`;
}

/** Says how many processors or how much pool space a cluster has, and how much it needs. */
function describeResourceShortage(shortage: ResourceShortage, failures: number): string {
  if (shortage.kind === 'processors')
    return describeProcessorShortage(shortage.supply, `${formatNumber(shortage.needed)} are`, failures);
  const { pool, raw, reserve, footprint } = shortage.space;
  const racks = formatUnequalRacks(shortage.space);
  return paragraph(
    `With ${formatCount(pool.servers.length, 'node')}, pool ${pool.storage.name} has ${formatSpace(raw - reserve, Math.floor)} beside its reserve, but its volumes and their copies need ${formatSpace(footprint, Math.ceil)}.`,
    racks !== undefined && `That includes ${racks}.`,
  );
}

/** Names the drives that cannot be filled because a rack holds only one copy of the same data; undefined if there are none. */
export function formatUnequalRacks({ pool, volumes }: Pick<PoolSpace, 'pool' | 'volumes'>): string | undefined {
  const racks = volumes.map(({ resiliency }) => limitingRacks(resiliency, pool)).find(Boolean);
  return racks && `drives that cannot be filled, because the racks have ${racks.join(' + ')} nodes`;
}

/** Says that further virtual machines have no disk space; undefined unless a pool is too small already. */
export function describeFullPools(cluster: Cluster): string | undefined {
  const names = poolSpaces(cluster, demandTotalsOf(cluster))
    .filter((space) => missingSpace(space) > 0)
    .map(({ pool }) => pool.storage.name);
  if (names.length === 0) return undefined;
  return `That leaves out disk space: ${names.length === 1 ? 'pool' : 'pools'} ${formatList(names)} ${names.length === 1 ? 'is' : 'are'} too small already.`;
}

/** Says that further virtual machines have no disks; undefined if the design has no sizes that suggest otherwise. */
export function describeUncountedSpace(cluster: Cluster): string | undefined {
  const { provisioned, unsized } = demandTotalsOf(cluster);
  return provisioned > 0 || unsized.length > 0 ? 'Their disk space is not counted.' : undefined;
}

/** Says why a number of nodes is not enough. */
function describeShortage(shortage: NodeShortage, { needed: { failures }, countAsPlaced }: Sizing): string {
  const remaining = (left: number): string => {
    if (left === shortage.count) return formatCount(left, 'node');
    return left === 1 ? 'The remaining node' : `The ${left} remaining nodes`;
  };
  switch (shortage.kind) {
    case 'memory':
      return `${remaining(shortage.left)} would have ${formatMemory(shortage.haveMb)} for virtual machines, which need ${formatMemory(shortage.needsMb)}.`;
    case 'processors':
    case 'pool':
      return describeResourceShortage(shortage, failures);
    case 'volume':
      return `Disk ${shortage.disk} cannot be a ${shortage.resiliency}: ${shortage.reason}.`;
    case 'named':
      return 'The design needs these nodes as possible owners, for replicas, or for virtual machines outside the cluster.';
    case 'failure':
      return paragraph(
        describeLimit(shortage.limit),
        shortage.couldBePacked &&
          countAsPlaced === undefined &&
          `${remaining(shortage.left)} could hold all virtual machines, but the cluster does not place them that way.`,
      );
  }
}

/** Says that smaller nodes would do; undefined if they would not. */
export function describeSmaller({ count }: HostsNeeded, smallestMb: number | undefined): string | undefined {
  if (count === undefined || smallestMb === undefined) return undefined;
  return `${formatCount(count, 'node')} of ${formatMemory(smallestMb)} would be enough too.`;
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

/** Says why the number below the answer was skipped. */
function describeHalves({ count, shortage, built }: HostsNeeded): string | undefined {
  const kind = locationKinds.find((one) => locationsWithNodes(built, one).length === 2);
  const isSkipped = count !== undefined && shortage !== undefined && shortage.count < count - 1;
  return kind && isSkipped ? `Both ${kind}s need the same number of nodes.` : undefined;
}

/** Says why the next smaller cluster is not enough; undefined if no smaller cluster tolerates the failures at all. */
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
      describeHalves(needed),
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
