/** Converts the results of the capacity analysis to the views of the page *Plan Capacity*. */
import { tooManyOf, type Capacity, type CapacityRequest } from '../../analysis/capacity/more-machines';
import { perCoreOf } from '../../analysis/capacity/new-nodes';
import { type HigherPriority, priorityTitle } from '../../analysis/capacity/priority';
import { sizingRequest, type ExplainedSizing, smallestPurchase } from '../../analysis/capacity/sizing';
import { isLoadKnown } from '../../analysis/capacity/uncounted';
import { describePreempted } from '../../analysis/fixes/capacity';
import { attributePrices } from '../../analysis/fixes/prices';
import type { QuestionedSizing } from '../../analysis/questions/capacity';
import { markOfRow } from '../../analysis/verdict/verdict';
import type { Cluster } from '../../model/cluster';
import { bytesPerMb, mbPerGb } from '../../model/memory';
import { isStated } from '../../model/stated';
import { hasDevices } from '../../model/ties';
import type { CapacityHosts, CapacityMore, CapacityValues } from '../../protocol/capacity';
import type { RemedyView } from '../../protocol/remedies';
import { groupBy } from '../../util/arrays';
import { formatCount, formatNumber, paragraph } from '../../util/text';
import { assumed } from '../assumptions';
import { questionViews } from '../questions/view';
import { verdictView } from '../stated-verdict';
import { describeUncountedMemory } from '../verdict';
import { nodeSizeView, designRow, extensionRows, isSameAnswer } from './alternatives';
import { describeStorageUnits, nodeAssumptions } from './assumptions';
import { drivesForm } from './drives';
import { sizingForm } from './form';
import { needsTable } from './needs';
import { describeAlternative } from './node-changes';
import { remarksOf } from './remarks';
import { poolSteps } from './resources';
import { describePlacement, describeWhyNotMore, formatMachineSize, formatNotCounting, reasonLines } from './sentences';
import { isPriorityFirst, verdictWithPriority } from './verdict';

const bytesPerGb = mbPerGb * bytesPerMb;

/** Maximum number of virtual machine sizes to choose from. */
const maxSizes = 12;

/** Returns one virtual machine of each of the most common sizes. A further one has no devices, so it is like none that has. */
function sizesIn({ virtualMachines }: Cluster): CapacityMore['like'] {
  const machines = virtualMachines.all.filter((one) => one.values.memory && !hasDevices(one));
  return [...groupBy(machines, ({ values }) => [values.memory, values.processors].join()).values()]
    .toSorted((one, other) => other.length - one.length)
    .slice(0, maxSizes)
    .map(([{ name, values }]) => ({ name, memory: (values.memory ?? 0) / bytesPerGb, processors: values.processors }))
    .toSorted((one, other) => one.memory - other.memory);
}

/** Returns the view of how many more virtual machines fit. */
export function moreMachinesView(
  cluster: Cluster,
  request: CapacityRequest,
  found: Capacity,
  canStepThrough: boolean,
): CapacityMore {
  const { more, survives } = found;
  const tooMany = tooManyOf(found);
  const fit = `${more === 0 ? 'No more VMs' : formatCount(more, 'more VM')} of ${formatMachineSize(request)} ${more === 1 ? 'fits' : 'fit'}`;
  return {
    part: 'more',
    answer: paragraph(`${fit} today${more > 0 ? `, ${formatNotCounting(cluster)}` : ''}.`, describePlacement(found)),
    why: {
      question: survives ? `Why not ${formatNumber(tooMany)}?` : 'Why?',
      text: describeWhyNotMore(found, request),
    },
    vmMemory: request.vmMemory / bytesPerGb,
    vmProcessors: request.vmProcessors,
    more,
    tooMany,
    canStepThrough,
    like: sizesIn(cluster),
  };
}

function defaultRowOf(cluster: Cluster, sizing: ExplainedSizing): CapacityHosts['defaultRow'] {
  const rows = [designRow(cluster, sizing.needed), ...extensionRows(sizing)];
  return rows.find(({ needed }) => isSameAnswer(needed, smallestPurchase(sizing)))?.origin;
}

function priorityView(cluster: Cluster, priority: HigherPriority): RemedyView {
  const preempted = describePreempted(priority);
  return {
    title: priorityTitle(priority.roles),
    state: 'checked',
    then: 'Today’s nodes have enough memory.',
    mark: markOfRow(cluster, 'holds'),
    remark: paragraph('That costs nothing.', attributePrices.priority.price),
    sideEffects: preempted === undefined ? undefined : { headline: preempted, text: preempted },
    passes: true,
  };
}

/** Returns the view of the nodes and storage that the design needs. `priority`: that for its own nodes, whichever are selected. */
export function hostsNeededView(
  cluster: Cluster,
  sizing: QuestionedSizing,
  values: CapacityValues,
  priority = sizing.priority,
): CapacityHosts {
  const { questions = [], options } = sizing;
  const views = questionViews(cluster, questions);
  const [option] = options;
  const needed = smallestPurchase(sizing);
  const { settings } = cluster;
  const form = sizingForm(cluster, needed);
  const isSized = isLoadKnown(cluster);
  const stated = (name: 'growth' | 'free_space' | 'processors_per_core'): number | undefined =>
    settings && isStated(cluster, settings, name) ? settings.values[name] : undefined;
  return {
    part: 'hosts',
    values,
    verdict: verdictView(verdictWithPriority(cluster, sizing, views)),
    priority: priority && priorityView(cluster, priority),
    isPriorityFirst: isPriorityFirst(sizing),
    questions: views,
    form,
    hasOneLimit:
      sizingRequest(cluster).node.processors === undefined || perCoreOf(sizingRequest(cluster)) === form.perCore,
    settings: { growth: stated('growth'), freeSpace: stated('free_space'), perCore: stated('processors_per_core') },
    drives: drivesForm(cluster),
    size: nodeSizeView(needed),
    defaultRow: defaultRowOf(cluster, sizing),
    isSized,
    hasMachines: cluster.virtualMachines.all.length > 0,
    canApply: Boolean(option?.title),
    needs: needsTable(option),
    alternative: describeAlternative(options),
    pools: poolSteps(needed),
    remarks: [...remarksOf(sizing, sizing.priority !== undefined), ...reasonLines(sizing)],
    assumptions: [
      ...nodeAssumptions(cluster, needed),
      ...[...describeStorageUnits(needed), ...describeUncountedMemory(cluster)].map(assumed),
    ],
  };
}
