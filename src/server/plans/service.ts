import { capacity, planMaintenance, startAll } from '../../analysis';
import type { AllStarted, Capacity, Maintenance, Progress } from '../../analysis';
import { createDesignReader } from '../../model/design';
import type { DesignReader } from '../../model/design';
import type {
  PlanActionParams,
  PlanActionResult,
  PlanParams,
  PlanProgressParams,
  PlanRequestResult,
  PlanResult,
  PlanValues,
  StopPlanParams,
} from '../../protocol/plans';
import { plannedFiles } from '../editing/workspace-edit';
import { problemOf } from '../unclear';
import { inSlices } from '../work/in-slices';
import type { Analysis, Workspace } from '../workspace';
import { planAction } from './actions';
import { hostsPart, morePart, replacedPart } from './capacity';
import type { CapacityOf, Work } from './capacity';
import { designWithSpeed, maintenanceRequest, maintenanceView } from './maintenance';

/** The answers behind the pages *Plan Capacity* and *Plan Maintenance*. */
export interface Plans {
  plan(params: PlanParams): Promise<PlanRequestResult>;
  act(params: PlanActionParams): Promise<PlanActionResult>;
  /** Ends the calculations for a design. */
  stop(params: StopPlanParams): void;
}

/** Time between two messages about the progress, ms. */
const progressPause_ms = 300;

function isProgress(slice: unknown): slice is Progress {
  return typeof slice === 'object' && slice !== null && 'done' in slice && 'total' in slice;
}

/** Calculates once for each version of a design and key. */
function createMemory<T>(): (analysis: Analysis, key: string, work: () => Work<T>) => Work<T> {
  const known = new WeakMap<Analysis, Map<string, T>>();
  return function* (analysis, key, work) {
    const results = known.get(analysis) ?? new Map<string, T>();
    known.set(analysis, results);
    const result = results.get(key) ?? (yield* work());
    results.set(key, result);
    return result;
  };
}

export function createPlans(workspace: Workspace, report: (progress: PlanProgressParams) => void): Plans {
  const capacities = createMemory<Capacity>();
  const starts = createMemory<AllStarted | undefined>();
  const maintenances = createMemory<Maintenance>();
  const newest = new Map<string, PlanParams>();

  // Variants of a design differ in a few declarations, and one reader converts only those again.
  const readers = new WeakMap<Analysis, DesignReader>();
  const readerOf = (analysis: Analysis): DesignReader => {
    const reader = readers.get(analysis) ?? createDesignReader();
    readers.set(analysis, reader);
    return reader;
  };
  const read = async (uri: string): Promise<Analysis | { readonly refused: string }> => {
    await workspace.ready(uri);
    const open = workspace.get(uri);
    const analysis = open && workspace.analyse(open);
    if (!analysis) return { refused: 'The design is not open.' };
    const problem = problemOf(analysis);
    if (problem !== undefined) return { refused: problem };
    const hasNodes = analysis.design.cluster.nodes.all.length > 0;
    return hasNodes ? analysis : { refused: 'The design has no nodes, so nothing can run there. Add a node block.' };
  };
  const capacityIn =
    (analysis: Analysis): CapacityOf =>
    ({ name, documents }, request) =>
      capacities(analysis, `${name}, ${String(request.failures)}, ${String(request.vmMemory)}`, () =>
        capacity(documents, request, readerOf(analysis)),
      );
  const maintenanceOf = (analysis: Analysis, values: PlanValues): Work<Maintenance> => {
    const { order, updateMinutes, speed } = values;
    return maintenances(analysis, JSON.stringify([order, updateMinutes, speed]), () =>
      planMaintenance(designWithSpeed(analysis.design, values).cluster, maintenanceRequest(values)),
    );
  };
  const workOn = function* (analysis: Analysis, { part, values }: PlanParams): Work<PlanResult | undefined> {
    const { design } = analysis;
    switch (part) {
      case 'more':
        return yield* morePart(
          design,
          values,
          capacityIn(analysis),
          (failures) => starts(analysis, String(failures), () => startAll(design.documents, design.cluster, failures)),
          readerOf(analysis),
        );
      case 'replaced':
        return yield* replacedPart(design, values, capacityIn(analysis));
      case 'hosts':
        return hostsPart(design.cluster, values);
      case 'maintenance': {
        const plan = yield* maintenanceOf(analysis, values);
        return maintenanceView(designWithSpeed(design, values).cluster, plan, values);
      }
    }
  };

  /** Reports how far some work has come, unless it ends soon. */
  const reporting = function* <T>(uri: string, work: Work<T>): Work<T> {
    let last_ms = performance.now();
    for (let next = work.next(); ; next = work.next()) {
      if (next.done) return next.value;
      if (isProgress(next.value) && performance.now() - last_ms > progressPause_ms) {
        last_ms = performance.now();
        report({ uri, done: next.value.done, total: next.value.total });
      }
      yield;
    }
  };

  return {
    plan: async (params) => {
      const key = `${params.part} ${params.uri}`;
      newest.set(key, params);
      const analysis = await read(params.uri);
      if ('refused' in analysis) return analysis;
      const result = await inSlices(
        () => reporting(params.uri, workOn(analysis, params)),
        () => newest.get(key) === params,
      );
      if (newest.get(key) === params) newest.delete(key);
      return result ?? null;
    },
    stop: ({ uri }) => {
      for (const [key, params] of newest) if (params.uri === uri) newest.delete(key);
    },
    act: async ({ uri, action, values }) => {
      const analysis = await read(uri);
      if ('refused' in analysis) return analysis;
      const context = {
        design: analysis.design,
        values,
        capacityOf: capacityIn(analysis),
        plan: () => maintenanceOf(analysis, values),
        edit: (edits: Parameters<typeof plannedFiles>[0]): PlanActionResult => ({
          kind: 'edit',
          files: plannedFiles(edits, (file) => workspace.get(file)?.version ?? null),
        }),
      };
      const result = await inSlices(
        () => planAction(action, context),
        () => true,
      );
      return result ?? { refused: 'The design has changed. Try again.' };
    },
  };
}
