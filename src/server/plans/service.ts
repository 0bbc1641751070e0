/** Answers the requests of the planning pages, in slices, and cancels work that a newer request replaces. */
import type { Progress } from '../../analysis/progress';
import {
  planProgressNotification,
  planRequest,
  planActionRequest,
  stopPlanNotification,
  type PlanActionParams,
  type PlanActionResult,
  type PlanParams,
  type PlanProgressParams,
  type PlanRequestResult,
  type PlanResult,
  type StopPlanParams,
} from '../../protocol/plans';
import { inSlices } from '../jobs/scheduling';
import { plannedFiles } from '../lsp/edits';
import type { ServerContext } from '../requests';
import { problemOf, type Analysis, type Workspace } from '../workspace/workspace';
import { planAction } from './actions';
import { CapacityPlanner } from './capacity';
import { MaintenancePlanner } from './maintenance';

/** The answers behind the pages *Plan Capacity* and *Plan Maintenance*. */
export interface Plans {
  plan(params: PlanParams): Promise<PlanRequestResult>;
  act(params: PlanActionParams): Promise<PlanActionResult>;
  /** Ends the calculations for a design. */
  stop(params: StopPlanParams): void;
}

/** Time between two messages about the progress, ms. */
const progressPause_ms = 300;

interface Planners {
  readonly capacity: CapacityPlanner;
  readonly maintenance: MaintenancePlanner;
}

type Work<T> = Generator<Progress, T, undefined>;

function answerTo({ capacity, maintenance }: Planners, { part, values }: PlanParams): Work<PlanResult | undefined> {
  return part === 'maintenance' ? maintenance.view(values) : capacity[part](values);
}

export function createPlans(workspace: Workspace, report: (progress: PlanProgressParams) => void): Plans {
  const newest = new Map<string, PlanParams>();
  const known = new WeakMap<Analysis, Planners>();
  const plannersOf = (analysis: Analysis): Planners => {
    const { design } = analysis;
    const planners = known.get(analysis) ?? {
      capacity: new CapacityPlanner(design),
      maintenance: new MaintenancePlanner(design),
    };
    known.set(analysis, planners);
    return planners;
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

  /** Reports how far some work has come, unless it ends soon. */
  const reporting = function* <T>(uri: string, work: Work<T>): Generator<undefined, T, undefined> {
    let last_ms = performance.now();
    for (let next = work.next(); ; next = work.next()) {
      if (next.done) return next.value;
      if (performance.now() - last_ms > progressPause_ms) {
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
        () => reporting(params.uri, answerTo(plannersOf(analysis), params)),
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
        ...plannersOf(analysis),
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

export function registerPlans({ requests, workspace }: ServerContext): void {
  const plans = createPlans(workspace, (progress) => requests.notify(planProgressNotification, progress));
  requests.handle(planRequest, 'The plan', (params) => plans.plan(params));
  requests.handle(planActionRequest, 'The plan', (params) => plans.act(params));
  requests.on(stopPlanNotification, (params) => plans.stop(params));
}
