/** Runs the analyses behind the page *Plan Capacity*. */
import { extraMachines, type ExtraOwners } from '../../analysis/capacity/extra-machines';
import {
  findCapacity,
  capacityRequest,
  type Capacity,
  type CapacityRequest,
} from '../../analysis/capacity/more-machines';
import { inLineBreaksOf, withValues } from '../../checks/edits/new-blocks';
import { blocks } from '../../language/schema/schema';
import { createDesignReader, type Design } from '../../model/design';
import { bytesPerMb, mbPerGb } from '../../model/memory';
import { moreMachinesView } from '../../presentation/capacity/plan';
import { formatAction } from '../../presentation/verdict';
import type { CapacityMore, CapacityAction, CapacityValues } from '../../protocol/capacity';
import type { PlanActionResult } from '../../protocol/planning';
import { editsTo, placedEdits } from '../lsp/edits';
import { chosenKinds, NodesPlanner } from './alternatives';
import {
  appendDeclarations,
  createCache,
  planOutdated,
  type PlanActionContext,
  type PlanActions,
  type PlanWork,
} from './planner';

const bytesPerGb = mbPerGb * bytesPerMb;

/** Returns the owners of the extra virtual machines that fit. */
function ownersOf({ more, placement }: Capacity): ExtraOwners {
  return Array.from({ length: more }, (_, index) => placement[index]);
}

/** The answers for one version of a design. Each analysis runs once for the same values. */
export class CapacityPlanner {
  /** Variants of a design differ in a few declarations, and one reader converts only those again. */
  readonly #reader = createDesignReader();
  readonly #capacities = createCache<Capacity>();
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
  *capacity(values: CapacityValues): PlanWork<Capacity> {
    const { cluster, documents } = this.design;
    const request = this.request({ ...values, kinds: yield* chosenKinds(cluster, values) });
    return yield* this.#capacities(request, () => findCapacity(documents, request, this.#reader));
  }

  *more(values: CapacityValues): PlanWork<CapacityMore> {
    const { cluster, documents } = this.design;
    const found = yield* this.capacity(values);
    // A copy has no place from which it could include other files.
    const canStepThrough = found.survives && Boolean(found.limit?.after.length) && documents.length === 1;
    return moreMachinesView(cluster, this.request(values), found, canStepThrough);
  }
}

/** Returns the action of a field: it sets an attribute of the cluster, or removes it if the field is empty. */
function setting(name: 'growth' | 'free_space' | 'processors_per_core') {
  return ({ design }: CapacityPlanner, { typed, edit }: PlanActionContext): PlanActionResult => {
    const { min, max } = blocks.cluster.attributes[name];
    if (typed !== undefined && !(typed >= min && typed <= max)) return { refused: `${name} must be ${min} to ${max}.` };
    const { settings } = design.cluster;
    const values = { [name]: typed === undefined ? undefined : String(Number(typed.toFixed(2))) };
    const edits = settings && placedEdits(inLineBreaksOf(design, withValues(settings, values)), design.documents);
    const result = edits ? edit(edits) : planOutdated;
    return 'files' in result && result.kind === 'edit' ? { ...result, isTyped: true } : result;
  };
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
  setGrowth: setting('growth'),
  setFreeSpace: setting('free_space'),
  setPerCore: setting('processors_per_core'),
};
