import type { Connection } from 'vscode-languageserver';
import { mermaidWarning } from '../diagram/formats/text';
import type { StopPlanParams } from '../protocol/plans';
import { methods, type ServerRequests } from '../protocol/server';
import type { FaultsParams } from '../protocol/simulation';
import type { ErrorBoundary } from './errors';
import { differenceOf } from './features/branch';
import type { Diagrams } from './features/diagram/diagram';
import { createHighAvailability } from './features/high-availability';
import { lineStates } from './features/inline-state';
import { createInterchange } from './features/interchange/interchange';
import { summarizeFindings, type SingleFaultsService } from './features/overview';
import { designReport } from './features/report';
import { createResults } from './features/result';
import { faultChoices } from './features/simulation/faults';
import { createMoves } from './features/simulation/moves';
import { isSameDesign, type Simulations } from './features/simulation/sessions';
import { createRuns } from './features/simulation/timeline';
import { saveTrace, type Traces } from './features/simulation/traces';
import type { Warming } from './features/simulation/warm-up';
import type { InterchangeWork } from './interchange/work';
import type { LayoutEngine } from '../diagram/layout/engine';
import { createPlans } from './plans/service';
import type { Workspace } from './workspace/workspace';

/** The document or session in the parameters of a request. */
export type RequestTask =
  { readonly textDocument: { readonly uri: string } } | { readonly uri: string } | { readonly session: string };

/** Dependencies of the request handlers. */
export interface OwnServices {
  readonly connection: Connection;
  readonly boundary: ErrorBoundary<RequestTask>;
  readonly workspace: Workspace;
  readonly simulations: Simulations;
  readonly diagrams: Diagrams;
  readonly singleFaults: SingleFaultsService;
  readonly traces: Traces;
  readonly warming: Warming;
  readonly layout: LayoutEngine;
  readonly interchangeWork: InterchangeWork;
}

type Method = keyof ServerRequests;
type Params<M extends Method> = RequestTask & ServerRequests[M]['params'];
type Result<M extends Method> = ServerRequests[M]['result'];

/** Registers the requests in `src/protocol/server.ts` that other modules do not register. */
export function registerOwnRequests(services: OwnServices): void {
  const { connection, boundary, workspace, simulations, diagrams, traces, warming, layout, interchangeWork } = services;
  const runs = createRuns(simulations);
  const results = createResults(simulations);
  const moves = createMoves(workspace, simulations);
  const highAvailability = createHighAvailability(workspace);
  const interchange = createInterchange(workspace, interchangeWork);
  const plans = createPlans(workspace, (progress) => void connection.sendNotification(methods.planProgress, progress));
  const faults = async ({ uri, session, group }: FaultsParams): Promise<Result<typeof methods.faults>> => {
    const running = session === undefined ? undefined : simulations.presentationIn(session)?.presentation;
    if (running) {
      const { design, run, event, state } = running;
      const now = event?.time_ms ?? 0;
      const performed = run.input.actions.filter(({ time_ms }) => time_ms <= now).map(({ phrase }) => phrase);
      return faultChoices(design.cluster, { state, performed }, group);
    }
    await workspace.ready(uri);
    const open = workspace.get(uri);
    if (!open) return [];
    const analysis = workspace.analyse(open);
    warming.begin(analysis);
    return faultChoices(analysis.design.cluster, undefined, group);
  };

  /** Registers a request. If it fails, the caller shows the error. */
  const answer = <M extends Method>(
    method: M,
    what: string,
    handle: (params: Params<M>) => Result<M> | Promise<Result<M>>,
  ): void => {
    connection.onRequest(method, boundary.orFail(what, handle));
  };
  /** Registers a request for additional information. If it fails, the answer is null and no error is shown. */
  const answerOrNothing = <M extends Method>(
    method: M,
    what: string,
    handle: (params: Params<M>) => Result<M> | Promise<Result<M>>,
  ): void => {
    connection.onRequest(method, boundary.orElse<Params<M>, Result<M> | null>(what, null, handle));
  };

  answer(methods.diagram, 'The diagram', (params) => diagrams.draw(params));
  answer(methods.diagramText, 'The diagram as text', async (params) => {
    const text = await diagrams.text(params);
    const warning = text !== null && params.format === 'mermaid' ? mermaidWarning(text) : undefined;
    if (warning !== undefined) connection.window.showWarningMessage(warning);
    return text;
  });
  answer(methods.locate, 'The declaration of a shape', (params) => diagrams.locate(params));
  answerOrNothing(methods.shapeAt, 'The shape at the cursor', (params) => diagrams.shapeAt(params));
  answerOrNothing(methods.shapeDetails, 'The details of a shape', (params) => diagrams.details(params));

  answer(methods.faults, 'The list of faults', faults);
  answer(methods.moves, 'The groups that can be moved', (params) => moves.groups(params));
  answer(methods.moveTargets, 'The target nodes of a group', (params) => moves.targets(params));

  answer(methods.sameDesign, 'The files of the design', async ({ uri, others }) => {
    await workspace.ready(uri);
    return others.filter((other) => isSameDesign(workspace, other, uri));
  });
  answer(methods.run, 'The run', (params) => runs.run(params));
  answer(methods.runEvents, 'The events of the run', (params) => runs.events(params));
  answer(methods.runEvent, 'The details of an event', (params) => runs.event(params));
  answer(methods.result, 'The result of the run', (params) => results.result(params));
  answer(methods.savings, 'The remedies', (params) => results.savings(params));
  answer(methods.resultReport, 'The report of the run', (params) => results.report(params));
  answer(methods.designReport, 'The report of the design', (params) => designReport(workspace, layout, params));
  answer(methods.savingChange, 'A change of the design', (params) => results.change(params));
  answer(methods.difference, 'The comparison of two simulations', (params) => differenceOf(simulations, params));
  answerOrNothing(methods.lineStates, 'States at the ends of lines', (params) =>
    lineStates(workspace, simulations, params),
  );
  answer(methods.openTrace, 'The saved trace', (params) => traces.open(params));
  answer(methods.saveTrace, 'Saving the trace', (params) => saveTrace(simulations, params));

  answer(methods.findings, 'The findings', (params) => summarizeFindings(workspace, params));
  answer(methods.singleFaults, 'The outcomes of single faults', (params) => services.singleFaults.list(params));
  answer(methods.reviewImport, 'The import', (params) => interchange.review(params));
  answer(methods.compare, 'The comparison', (params) => interchange.compare(params));
  answer(methods.exportDesign, 'The export', (params) => interchange.export(params));
  answer(methods.plan, 'The plan', (params) => plans.plan(params));
  answer(methods.planAction, 'The plan', (params) => plans.act(params));
  connection.onNotification(methods.stopPlan, (params: StopPlanParams) => {
    plans.stop(params);
  });
  answer(methods.looseMachines, 'Virtual machines outside groups', (params) => highAvailability.machines(params));
  answer(methods.highAvailabilityPlan, 'The plan for high availability', (params) => highAvailability.plan(params));
}
