/** Converts the results of the capacity analysis to the views of the page *Plan Capacity*. */
import { perCoreOf } from '../../analysis/capacity/alternatives';
import type { MemoryUse } from '../../analysis/capacity/extra-machines';
import { tooManyOf, type Capacity, type CapacityRequest } from '../../analysis/capacity/more-machines';
import type { ExplainedSizing } from '../../analysis/capacity/sizing';
import type { AllStartedResult, SizingAnswers } from '../../analysis/capacity/answers';
import type { Cluster } from '../../model/cluster';
import type { ClusterNode } from '../../model/elements';
import { bytesPerMb, formatMemory, mbPerGb, nodeMb } from '../../model/memory';
import { processorRatio } from '../../model/processors';
import type { CapacityHosts, CapacityMore, CapacityReplaced, CapacityValues, HostBar } from '../../protocol/capacity';
import type { PageVerdictView } from '../../protocol/interchange';
import type { PlanReason } from '../../protocol/pages';
import { capitalised, formatCount, formatNumber, paragraph } from '../../util/text';
import { assumed } from '../assumptions';
import { describeUncountedMemory } from '../verdict';
import { nodeSizeView } from './alternatives';
import { sizingForm } from './form';
import { givenUpRemark, remarksOf, tooFewWithStoppedRemark } from './remarks';
import { poolSteps, resourceRows, resourcesTitle } from './resources';
import {
  describeAllStarted,
  describeFailure,
  describeFullPools,
  describePlacement,
  describeSmaller,
  describeUncountedSpace,
  describeWhyNotMore,
  formatLost,
  formatMachineSize,
  formatSurvives,
  whyNotFewer,
  whyNotToday,
} from './sentences';
import { nodeAssumptions, sizingVerdict } from './verdict';

const bytesPerGb = mbPerGb * bytesPerMb;

/** Maximum numbers of memory bars and of virtual machine sizes on the page. */
const maxShown = { bars: 12, sizes: 12 } as const;

function whyNotMore(found: Capacity, request: CapacityRequest): PlanReason {
  return {
    question: found.survives ? `Why not ${formatNumber(tooManyOf(found))}?` : 'Why?',
    text: describeWhyNotMore(found, request),
  };
}

function moreVerdict(cluster: Cluster, found: Capacity, request: CapacityRequest): PageVerdictView {
  const { survives, more, limit } = found;
  if (!survives && limit)
    return { state: 'failed', title: 'No more VMs', detail: `${capitalised(describeFailure(limit))}.` };
  const size = formatMachineSize(request);
  const survival = formatSurvives(cluster, found);
  if (more === 0)
    return {
      state: 'pending',
      title: 'No more VMs',
      detail: `The design ${survival}, but not one more VM of ${size} fits.`,
    };
  const fullPools = describeFullPools(cluster);
  const detail = paragraph(
    `With ${size} each, the design still ${survival}.`,
    fullPools ?? describeUncountedSpace(cluster),
  );
  return { state: fullPools === undefined ? 'online' : 'pending', title: formatCount(more, 'more VM'), detail };
}

/** Returns one virtual machine of each of the most common sizes. */
function sizesIn({ virtualMachines }: Cluster): CapacityMore['like'] {
  const bySize = new Map<number, { readonly name: string; count: number }>();
  for (const { name, values } of virtualMachines.all) {
    if (!values.memory) continue;
    const size = bySize.get(values.memory) ?? { name, count: 0 };
    size.count += 1;
    bySize.set(values.memory, size);
  }
  return [...bySize]
    .toSorted(([, one], [, other]) => other.count - one.count)
    .slice(0, maxShown.sizes)
    .map(([memory, { name }]) => ({ name, memory: memory / bytesPerGb }))
    .toSorted((one, other) => one.memory - other.memory);
}

/** `today`: the use without a failure and without extra virtual machines, which the Overview shows. */
function barOf({ node, usedMb, extraMb, freeMb }: MemoryUse, today: readonly MemoryUse[]): HostBar {
  const all = Math.max(1, usedMb + extraMb + freeMb);
  const todayMb = today.find((one) => one.node.key === node.key)?.freeMb ?? freeMb;
  const why = paragraph(
    `${formatMemory(nodeMb(node))} for VMs, of which ${formatMemory(usedMb + extraMb)} are in use.`,
    `The node keeps ${formatMemory((node.values.memory_reserve + node.cacheReserve) / bytesPerMb)} for itself.`,
    todayMb !== freeMb && `As the design is now, and without a failure, ${formatMemory(todayMb)} are free.`,
  );
  return {
    host: node.name,
    used: usedMb / all,
    added: extraMb / all,
    free: { text: `${formatMemory(freeMb)} free`, why },
  };
}

/** The data for the answer to "how many more virtual machines fit?". */
interface MoreAnswer {
  readonly request: CapacityRequest;
  readonly found: Capacity;
  readonly started: AllStartedResult | undefined;
  /** The memory of the nodes as the design is, and with the extra virtual machines after the loss that limits them. */
  readonly today: readonly MemoryUse[];
  readonly afterLoss: readonly MemoryUse[];
  readonly canStepThrough: boolean;
}

/** Returns the view of how many more virtual machines fit, and how full the nodes are after the limiting loss. */
export function moreMachinesView(cluster: Cluster, answer: MoreAnswer): CapacityMore {
  const { request, found, started, today, afterLoss, canStepThrough } = answer;
  const { more, limit } = found;
  const fullest = afterLoss
    .toSorted((one, other) => one.freeMb - other.freeMb)
    .slice(0, maxShown.bars)
    .toSorted((one, other) => one.node.id - other.node.id);
  const when = limit?.after.length ? `after the failover from ${formatLost(limit)}` : 'without a failure';
  return {
    part: 'more',
    about: `${cluster.name}, ${formatCount(cluster.nodes.all.length, 'node')}, ${formatCount(cluster.virtualMachines.all.length, 'VM')}`,
    verdict: moreVerdict(cluster, found, request),
    why: whyNotMore(found, request),
    vmMemory: request.vmMemory / bytesPerGb,
    more,
    tooMany: tooManyOf(found),
    placement: describePlacement(found) ?? null,
    stopped: started
      ? paragraph(
          describeAllStarted(started, 'VM', more),
          !started.limit && found.processors && 'That does not check the limit for virtual processors.',
        )
      : null,
    canStepThrough,
    like: sizesIn(cluster),
    title: `Memory ${more === 0 ? 'of the nodes' : `with ${formatCount(more, 'more VM')},`} ${when}`,
    bars: fullest.map((use) => barOf(use, today)),
    others: afterLoss.length - fullest.length,
  };
}

/** The capacity as the design is, with other memory in one node, and with one more node. Memory in bytes. */
interface ReplacedAnswer {
  readonly request: CapacityRequest;
  readonly now: Capacity;
  readonly replaced: { readonly node: ClusterNode; readonly memory: number; readonly found: Capacity };
  readonly added: { readonly memory: number; readonly found: Capacity };
}

function replacedVerdict({ request, now, replaced: { node, found } }: ReplacedAnswer): PageVerdictView {
  const gained = found.more - now.more;
  const title = `${formatCount(found.more, 'more VM')}${gained === 0 ? ', as today' : ` instead of ${formatNumber(now.more)}`}`;
  if (!found.survives && found.limit)
    return {
      state: 'failed',
      title: 'No more VMs',
      detail: `${now.survives ? 'With' : 'Even with'} the new node, ${describeFailure(found.limit)}.`,
    };
  if (!now.survives)
    return {
      state: 'online',
      title: formatCount(found.more, 'more VM'),
      detail: 'With the new node the design survives, which it does not today.',
    };
  if (gained === 0) {
    const isLimit = found.limit?.after.some(({ key }) => key === node.key) === true;
    return { state: 'pending', title, detail: `The new node changes nothing${isLimit ? ': it can fail itself' : ''}.` };
  }
  const change = `${formatCount(Math.abs(gained), 'VM')} of ${formatMemory(request.vmMemory / bytesPerMb)} ${gained > 0 ? 'more' : 'fewer'}`;
  return { state: gained > 0 ? 'online' : 'failed', title, detail: `${change} than today.` };
}

/** Returns the view that compares the gain of a larger node with that of one more node. */
export function replacedNodeView(cluster: Cluster, answer: ReplacedAnswer): CapacityReplaced {
  const { request, now, replaced, added } = answer;
  const rows = [
    ['As it is', now],
    [`${replaced.node.name} with ${formatMemory(replaced.memory / bytesPerMb)}`, replaced.found],
    [`One more node with ${formatMemory(added.memory / bytesPerMb)}`, added.found],
  ] as const;
  return {
    part: 'replaced',
    verdict: replacedVerdict(answer),
    why: whyNotMore(replaced.found, request),
    host: replaced.node.name,
    hostMemory: replaced.memory / bytesPerGb,
    hosts: cluster.nodes.all.map(({ name }) => name),
    rows: rows.map(([label, found]) => ({ label, more: found.more, why: whyNotMore(found, request) })),
  };
}

/** Returns the view of the nodes and storage that the design needs. */
export function hostsNeededView(
  cluster: Cluster,
  sizing: ExplainedSizing,
  { smallestMb, areEnoughWithStopped }: Pick<SizingAnswers, 'smallestMb' | 'areEnoughWithStopped'>,
  values: CapacityValues,
): CapacityHosts {
  const { needed, remarks } = sizing;
  const form = sizingForm(cluster, needed);
  const size = nodeSizeView(needed);
  const isOwnRatio =
    size.cores !== null && needed.ratio === processorRatio(cluster) && perCoreOf(needed) !== form.perCore;
  return {
    part: 'hosts',
    values,
    givenUp: givenUpRemark(needed) ?? null,
    verdict: sizingVerdict(cluster, sizing),
    why: whyNotFewer(sizing) ?? null,
    today: whyNotToday(sizing) ?? null,
    form,
    size,
    isEnough: needed.count !== undefined,
    title: resourcesTitle(needed),
    ratio: isOwnRatio ? `the design allows ${perCoreOf(needed)} virtual processors per core` : null,
    resources: resourceRows(needed),
    pools: poolSteps(needed),
    remarks: [
      ...(areEnoughWithStopped === false ? [tooFewWithStoppedRemark(cluster, needed)] : []),
      ...remarksOf(cluster, { ...needed, givenUp: [] }, remarks),
    ],
    note: describeSmaller(needed, smallestMb) ?? null,
    assumptions: [...nodeAssumptions(cluster, needed), ...describeUncountedMemory(cluster).map(assumed)],
  };
}
