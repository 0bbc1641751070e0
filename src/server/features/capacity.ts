/** Runs the analyses behind the page *Plan Capacity*. */
import {
  createExtender,
  memoryUseAfter,
  extraMachines,
  type ExtraOwners,
} from '../../analysis/capacity/extra-machines';
import {
  findCapacity,
  capacityRequest,
  withNodeMemory,
  type Capacity,
  type CapacityRequest,
} from '../../analysis/capacity/more-machines';
import { toleranceOf } from '../../analysis/capacity/tolerance';
import { verifyAllStarted, type AllStartedResult } from '../../analysis/capacity/answers';
import { addOwnerNode } from '../../analysis/remedies/capacity';
import { setAttribute } from '../../checks/edits/text';
import { editedDocument } from '../../checks/fix';
import type { Document } from '../../language/document';
import { writeSize } from '../../language/schema/units';
import type { Cluster } from '../../model/cluster';
import { createDesignReader, type Design } from '../../model/design';
import type { ClusterNode } from '../../model/elements';
import { bytesPerMb, mbPerGb, nodeMb } from '../../model/memory';
import { moreMachinesView, replacedNodeView } from '../../presentation/capacity/plan';
import { formatAction } from '../../presentation/verdict';
import type { CapacityMore, CapacityReplaced, CapacityAction, CapacityValues } from '../../protocol/capacity';
import { editsTo, placedEdits } from '../lsp/edits';
import { chosenKinds, NodesPlanner } from './alternatives';
import { appendDeclarations, createCache, planOutdated, type PlanActions, type PlanWork } from './planner';

const bytesPerGb = mbPerGb * bytesPerMb;

/** Returns the owners of the extra virtual machines that fit. */
function ownersOf({ more, placement }: Capacity): ExtraOwners {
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
  readonly #starts = createCache<AllStartedResult | undefined>();
  readonly nodes: NodesPlanner;

  constructor(readonly design: Design) {
    this.nodes = new NodesPlanner(design);
  }

  request({ failures, kinds, perCore, vmMemory }: CapacityValues): CapacityRequest {
    return capacityRequest(this.design.cluster, {
      failures,
      kinds,
      perCore,
      vmMemory: vmMemory && vmMemory * bytesPerGb,
    });
  }

  /** The capacity of the design as it is. */
  capacity(values: CapacityValues): PlanWork<Capacity> {
    return this.#capacityOf(values, [], () => this.design.documents);
  }

  *#capacityOf(
    values: CapacityValues,
    variant: readonly unknown[],
    documents: () => readonly Document[],
  ): PlanWork<Capacity> {
    const asked = this.request({ ...values, kinds: yield* chosenKinds(this.design.cluster, values) });
    const request = { ...asked, ...(yield* toleranceOf(this.design.cluster, asked)) };
    return yield* this.#capacities([request, variant], () => findCapacity(documents(), request, this.#reader));
  }

  *more(values: CapacityValues): PlanWork<CapacityMore> {
    const { design } = this;
    const { cluster } = design;
    const request = this.request(values);
    const found = yield* this.capacity(values);
    const started = found.survives
      ? yield* this.#starts([found.failures, found.kinds], () => verifyAllStarted(design, found))
      : undefined;
    const after = found.limit?.after ?? [];
    const extended = found.more === 0 ? cluster : createExtender(design, request, this.#reader)(ownersOf(found));
    return moreMachinesView(cluster, {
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
    if (!replacement) return undefined;
    const { node, memory } = replacement;
    const extra = addOwnerNode(this.design, []);
    const extended = documents.map((document) => editedDocument(document, extra.edits));
    const size = this.#reader.read(extended).cluster.nodes.get(extra.name.toLowerCase())?.values.memory ?? 0;
    const now = yield* this.capacity(values);
    const replaced = yield* this.#capacityOf(values, [node.key, memory], () => withNodeMemory(documents, node, memory));
    const added = yield* this.#capacityOf(values, [extra.name], () => extended);
    return replacedNodeView(cluster, {
      request: this.request(values),
      now,
      replaced: { node, memory, found: replaced },
      added: { memory: size, found: added },
    });
  }
}

/** The buttons of the page. */
export const capacityActions: PlanActions<CapacityAction, CapacityPlanner> = {
  *useNodes({ nodes }, { values, edit }) {
    const change = yield* nodes.change(values);
    if ('refused' in change) return change;
    return edit(
      change.files.flatMap(({ document, text }) => editsTo(document, text)),
      change.summary,
    );
  },
  *showNodes({ nodes }, { values }) {
    const change = yield* nodes.change(values);
    if ('refused' in change) return change;
    const files = change.files.map(({ document, text }) => ({ uri: document.file, text }));
    return { kind: 'compare', title: 'Use These Nodes', files };
  },
  *addMachines(planner, { values, document, edit }) {
    const found = yield* planner.capacity(values);
    const lines = extraMachines(planner.design.cluster, ownersOf(found), planner.request(values));
    return lines.length > 0 ? edit(appendDeclarations(document, lines.join(''))) : planOutdated;
  },
  *stepThroughMore(planner, { values, document }) {
    const { limit, tooMany } = yield* planner.capacity(values);
    const lines = extraMachines(planner.design.cluster, tooMany, planner.request(values));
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
      replacement && placedEdits([setAttribute(replacement.node, 'memory', writeSize(replacement.memory))], documents);
    return edits ? edit(edits) : planOutdated;
  },
};
