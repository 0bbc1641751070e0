/** Runs the analyses behind the three questions of the page *Plan Capacity*. */
import { extraNodeNames, largestNode } from '../../analysis/capacity/equal-nodes';
import { createExtender, memoryUseAfter, extraMachines, type Owners } from '../../analysis/capacity/extra-machines';
import { hostsNeeded, smallestHostMb, type HostsNeeded } from '../../analysis/capacity/hosts-needed';
import {
  capacity,
  capacityRequest,
  withNodeMemory,
  type Capacity,
  type CapacityRequest,
} from '../../analysis/capacity/more-machines';
import { startAll, type AllStarted } from '../../analysis/capacity/stopped-machines';
import { setAttribute } from '../../checks/edits/text';
import { createDocument, type Document } from '../../language/document';
import { writeSize } from '../../language/schema/units';
import type { Cluster } from '../../model/cluster';
import { createDesignReader, type Design } from '../../model/design';
import type { ClusterNode } from '../../model/elements';
import { bytesPerMb, mbPerGb, nodeMb } from '../../model/memory';
import { hostsView, moreView, replacedView } from '../../presentation/capacity/plan';
import { formatAction } from '../../presentation/verdict';
import type {
  CapacityHosts,
  CapacityMore,
  CapacityReplaced,
  CapacityAction,
  CapacityValues,
} from '../../protocol/capacity';
import { placed } from '../lsp/edits';
import { appendDeclarations, createCache, planOutdated, type PlanActions, type PlanWork } from './planner';

const bytesPerGb = mbPerGb * bytesPerMb;

/** Memory that servers are sold with, GB. */
const serverSizes = [64, 128, 192, 256, 384, 512, 768, 1024, 1536, 2048, 3072, 4096, 6144, 8192] as const;

/** Returns the chosen memory among sizes of servers: one smaller, two larger. */
function sizesAround(chosen: number): readonly number[] {
  const smaller = serverSizes.filter((size) => size < chosen).slice(-1);
  return [...smaller, chosen, ...serverSizes.filter((size) => size > chosen).slice(0, 3 - smaller.length)];
}

/** Returns the owners of the extra virtual machines that fit. */
function ownersOf({ more, placement }: Capacity): Owners {
  return Array.from({ length: more }, (_, index) => placement[index]);
}

/** Returns the node that is replaced, by default the smallest, and the memory of the new one in bytes. */
function replacementOf(
  { nodes }: Cluster,
  { host, hostMemory }: CapacityValues,
): { readonly node: ClusterNode; readonly memory: number } | undefined {
  const node = nodes.get(host?.toLowerCase()) ?? nodes.all.toSorted((one, other) => nodeMb(one) - nodeMb(other))[0];
  return node && { node, memory: hostMemory === undefined ? 2 * (node.values.memory ?? 0) : hostMemory * bytesPerGb };
}

/** The answers for one version of a design. Each analysis runs once for the same values. */
export class CapacityPlanner {
  /** Variants of a design differ in a few declarations, and one reader converts only those again. */
  readonly #reader = createDesignReader();
  readonly #capacities = createCache<Capacity>();
  readonly #starts = createCache<AllStarted | undefined>();
  readonly #hosts = createCache<HostsNeeded>();
  readonly #smallest = createCache<number | undefined>();

  constructor(readonly design: Design) {}

  request({ failures, vmMemory }: CapacityValues): CapacityRequest {
    return capacityRequest(this.design.cluster, failures, vmMemory && vmMemory * bytesPerGb);
  }

  /** The capacity of the design as it is. */
  capacity(values: CapacityValues): PlanWork<Capacity> {
    return this.#capacityOf(values, [], () => this.design.documents);
  }

  #capacityOf(
    values: CapacityValues,
    variant: readonly unknown[],
    documents: () => readonly Document[],
  ): PlanWork<Capacity> {
    const request = this.request(values);
    return this.#capacities([request, variant], () => capacity(documents(), request, this.#reader));
  }

  *more(values: CapacityValues): PlanWork<CapacityMore> {
    const { design } = this;
    const { cluster } = design;
    const request = this.request(values);
    const { failures, vmMemory } = request;
    const found = yield* this.capacity(values);
    const started = found.survives ? yield* this.#starts(failures, () => startAll(design, failures)) : undefined;
    const after = found.limit?.after ?? [];
    const extended = found.more === 0 ? cluster : createExtender(design, vmMemory, this.#reader)(ownersOf(found));
    return moreView(cluster, {
      request,
      found,
      started,
      today: memoryUseAfter(cluster, cluster, []),
      afterLoss: memoryUseAfter(cluster, extended, after),
      // A copy has no place from which it could include other files.
      canStepThrough: found.survives && after.length > 0 && design.documents.length === 1,
    });
  }

  *replaced(values: CapacityValues): PlanWork<CapacityReplaced | undefined> {
    const { cluster, documents } = this.design;
    const replacement = replacementOf(cluster, values);
    const largest = largestNode(cluster.nodes.all);
    if (!replacement || !largest) return undefined;
    const { node, memory } = replacement;
    const { memory: size = 0, memory_reserve } = largest.values;
    const extra = `node "${extraNodeNames(cluster, 1).join()}" { memory = ${writeSize(size)}  memory_reserve = ${writeSize(memory_reserve)} }`;
    const now = yield* this.capacity(values);
    const replaced = yield* this.#capacityOf(values, [node.key, memory], () => withNodeMemory(documents, node, memory));
    const added = yield* this.#capacityOf(values, [extra], () => [...documents, createDocument('', extra)]);
    return replacedView(cluster, {
      request: this.request(values),
      now,
      replaced: { node, memory, found: replaced },
      added: { memory: size, found: added },
    });
  }

  *hosts(values: CapacityValues): PlanWork<CapacityHosts> {
    const { cluster } = this.design;
    const { failures } = this.request(values);
    const chosenGb = values.newMemory ?? (largestNode(cluster.nodes.all)?.values.memory ?? 0) / bytesPerGb;
    const needed = (gb: number): PlanWork<HostsNeeded> =>
      this.#hosts([gb, failures], () => hostsNeeded(cluster, gb * mbPerGb, failures));
    const chosen = yield* needed(chosenGb);
    const smallestMb = yield* this.#smallest([chosenGb, failures], () => smallestHostMb(cluster, chosen));
    const sizes: HostsNeeded[] = [];
    for (const gb of sizesAround(chosenGb)) sizes.push(yield* needed(gb));
    return hostsView(cluster, chosen, smallestMb, sizes);
  }
}

/** The buttons of the page. */
export const capacityActions: PlanActions<CapacityAction, CapacityPlanner> = {
  *addMachines(planner, { values, document, edit }) {
    const found = yield* planner.capacity(values);
    const lines = extraMachines(planner.design.cluster, ownersOf(found), planner.request(values).vmMemory);
    return lines.length > 0 ? edit(appendDeclarations(document, lines.join(''))) : planOutdated;
  },
  *stepThroughMore(planner, { values, document }) {
    const { limit, tooMany } = yield* planner.capacity(values);
    const lines = extraMachines(planner.design.cluster, tooMany, planner.request(values).vmMemory);
    return {
      kind: 'simulate',
      name: `With ${lines.length} more VMs`,
      text: `${document.text()}\n${lines.join('')}`,
      actions: limit?.actions.map(formatAction) ?? [],
    };
  },
  changeHost({ design: { cluster, documents } }, { values, edit }) {
    const replacement = replacementOf(cluster, values);
    const edits =
      replacement && placed([setAttribute(replacement.node, 'memory', writeSize(replacement.memory))], documents);
    return edits ? edit(edits) : planOutdated;
  },
};
