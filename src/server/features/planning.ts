/** Answers the requests of the planning pages in slices, and cancels work that a newer request replaces. */
import { canProposeNodes } from '../../analysis/capacity/answers';
import type { Design } from '../../model/design';
import type { CapacityAction } from '../../protocol/capacity';
import {
  type FailuresAction,
  type FailuresQueryParams,
  failuresQueryRequest,
  type FailuresReply,
} from '../../protocol/failures';
import {
  planInputRequest,
  planProgressNotification,
  planRequest,
  planActionRequest,
  stopPlanNotification,
  type PlanActionParams,
  type PlanActionResult,
  type PlanParams,
  type PlanPart,
  type PlanProgressParams,
  type PlanRequestResult,
  type PlanResult,
  type StopPlanParams,
  type PlanAction,
} from '../../protocol/planning';
import { inSlices } from '../jobs/scheduling';
import { carryPlacedEdits, carryTexts, plannedFiles } from '../lsp/edits';
import type { ServerContext } from '../requests';
import { simulationProblemOf, type Analysis, type Workspace } from '../workspace/workspace';
import { availabilityAnswerOf } from './availability';
import { CapacityPlanner, capacityActions } from './capacity';
import { FailuresPlanner, failuresActions } from './failures';
import { MaintenancePlanner, maintenanceActions } from './maintenance';
import { planOutdated, type PlanActionContext, type PlanWork } from './planner';

/** The answers behind the pages. */
interface Plans {
  plan(params: PlanParams): Promise<PlanRequestResult>;
  act(params: PlanActionParams): Promise<PlanActionResult>;
  query(params: FailuresQueryParams): Promise<FailuresReply | null>;
  inputOf(uri: string): Promise<string | null>;
  /** Ends the calculations for a page. */
  stop(params: StopPlanParams): void;
}

/** Time between two messages about the progress, ms. */
const progressPause_ms = 300;

const capacityParts: readonly PlanPart[] = ['hosts', 'alternatives', 'more'];

interface Planners {
  readonly failures: FailuresPlanner;
  readonly capacity: CapacityPlanner;
  readonly maintenance: MaintenancePlanner;
}

function answerTo(
  { failures, capacity, maintenance }: Planners,
  { part, values }: PlanParams,
): PlanWork<PlanResult | undefined> {
  if (part === 'failures') return failures.view(values);
  if (part === 'availability') return availabilityAnswerOf(failures.design.cluster);
  if (part === 'maintenance') return maintenance.view(values);
  return part === 'hosts' || part === 'alternatives' ? capacity.nodes[part](values) : capacity.more(values);
}

function isCapacityAction(action: PlanAction): action is CapacityAction {
  return Object.hasOwn(capacityActions, action);
}

function isFailuresAction(action: PlanAction): action is FailuresAction {
  return Object.hasOwn(failuresActions, action);
}

/** Calculates what the extension has to do for a button of a page. */
export function* planAction(
  planners: Planners,
  action: PlanAction,
  context: PlanActionContext,
): PlanWork<PlanActionResult> {
  const result = isCapacityAction(action)
    ? capacityActions[action](planners.capacity, context)
    : isFailuresAction(action)
      ? failuresActions[action](planners.failures, context)
      : maintenanceActions[action](planners.maintenance, context);
  return Symbol.iterator in result ? yield* result : result;
}

function createPlans(workspace: Workspace, report: (progress: PlanProgressParams) => void): Plans {
  const newest = new Map<string, PlanParams>();
  /** By the design, and then by the topic. */
  const newestQueries = new Map<string, Map<string, FailuresQueryParams>>();
  /** By the original of a design. */
  const known = new WeakMap<Design, Planners>();
  const plannersOf = ({ design, original }: Analysis): Planners => {
    const planners = known.get(original) ?? {
      failures: new FailuresPlanner(design),
      capacity: new CapacityPlanner(design),
      maintenance: new MaintenancePlanner(design),
    };
    known.set(original, planners);
    return planners;
  };
  /** Runs the action of a button. Undefined if its result cannot be carried from the planned text to the current one. */
  const perform = async (analysis: Analysis, params: PlanActionParams): Promise<PlanActionResult | undefined> => {
    const { action, values, typed, texts, origin } = params;
    const planners = plannersOf(analysis);
    const planned = planners.capacity.design.documents;
    const [document] = planned;
    if (!document) return planOutdated;
    const edit: PlanActionContext['edit'] = (edits, summary) => {
      const carried = workspace.isCurrent(planned) && carryPlacedEdits(edits, planned, workspace.newestFiles(planned));
      if (!carried) return planOutdated;
      return {
        kind: 'edit',
        files: plannedFiles(carried, (file) => workspace.get(file)?.version ?? null),
        ...(summary !== undefined && { summary }),
      };
    };
    const result = await inSlices(
      () => planAction(planners, action, { values, typed, texts, origin, document, edit }),
      () => true,
    );
    if (planned === analysis.design.documents || !result) return result ?? planOutdated;
    if (result === planOutdated) return undefined;
    if ('refused' in result || result.kind !== 'compare') return result;
    const files = carryTexts(result.files, planned, analysis.design.documents);
    return files && { ...result, files };
  };
  /** Capacity proposes nodes for a mere list of virtual machines. */
  const read = async (uri: string, isCapacity: boolean): Promise<Analysis | { readonly refused: string }> => {
    await workspace.ready(uri);
    const open = workspace.get(uri);
    const analysis = open && workspace.analyse(open);
    if (!analysis) return { refused: 'The design is not open.' };
    const problem = simulationProblemOf(analysis);
    if (problem !== undefined) return { refused: problem };
    const { cluster } = analysis.design;
    return cluster.nodes.all.length > 0 || (isCapacity && canProposeNodes(cluster))
      ? analysis
      : { refused: 'The design has no nodes, so nothing can run there. Add a node block.' };
  };

  /** Reports what some work has found so far, and its progress unless it ends soon. */
  const reporting = function* <T>({ uri, part }: PlanParams, work: PlanWork<T>): Generator<undefined, T, undefined> {
    let last_ms = performance.now();
    for (let next = work.next(); ; next = work.next()) {
      if (next.done) return next.value;
      const { done, total, answer } = next.value;
      if (answer !== undefined || performance.now() - last_ms > progressPause_ms) {
        last_ms = performance.now();
        report({ uri, part, done, total, ...(answer && { answer }) });
      }
      yield;
    }
  };

  return {
    plan: async (params) => {
      const key = `${params.part} ${params.uri}`;
      newest.set(key, params);
      const analysis = await read(params.uri, capacityParts.includes(params.part));
      if ('refused' in analysis) return analysis;
      const result = await inSlices(
        () => reporting(params, answerTo(plannersOf(analysis), params)),
        () => newest.get(key) === params,
      );
      if (newest.get(key) === params) newest.delete(key);
      return result ?? null;
    },
    stop: ({ uri, parts }) => {
      for (const part of parts) newest.delete(`${part} ${uri}`);
      if (parts.includes('failures')) newestQueries.delete(uri);
    },
    query: async (params) => {
      const { uri, query, values } = params;
      newestQueries.set(uri, new Map(newestQueries.get(uri)).set(query.topic, params));
      const analysis = await read(uri, false);
      if ('refused' in analysis) return null;
      const reply = await inSlices(
        () => plannersOf(analysis).failures.reply(query, values),
        () => newestQueries.get(uri)?.get(query.topic) === params,
      );
      return reply ?? null;
    },
    act: async (params) => {
      const analysis = await read(params.uri, isCapacityAction(params.action));
      if ('refused' in analysis) return analysis;
      const result = await perform(analysis, params);
      if (result) return result;
      known.delete(analysis.original);
      return (await perform(analysis, params)) ?? planOutdated;
    },
    inputOf: async (uri) => {
      await workspace.ready(uri);
      await workspace.checked(uri);
      const open = workspace.get(uri);
      if (!open) return null;
      const analysis = workspace.analyse(open);
      return `${analysis.revision} ${simulationProblemOf(analysis) ?? ''}`;
    },
  };
}

/** Registers the requests of the pages. */
export function servePlans({ requests, workspace }: ServerContext): void {
  const plans = createPlans(workspace, (progress) => requests.notify(planProgressNotification, progress));
  requests.handle(planRequest, 'The plan', (params) => plans.plan(params));
  requests.handle(planActionRequest, 'The plan', (params) => plans.act(params));
  requests.handle(failuresQueryRequest, 'The failures', (params) => plans.query(params));
  requests.handle(planInputRequest, 'The plan', ({ uri }) => plans.inputOf(uri));
  requests.on(stopPlanNotification, (params) => plans.stop(params));
}
