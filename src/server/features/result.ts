/** Answers the requests about the result of a run: outages, recovery, remedies and report. */

import { meetsItsTarget } from '../../analysis/remedies/trials/run';
import { addScenario, scenarioStatements } from '../../analysis/result/scenario';
import type { LayoutEngine } from '../../diagram/layout/engine';
import type { Edit, Place } from '../../language/declaration';
import type { Document } from '../../language/document';
import type { Cluster } from '../../model/cluster';
import type { Design } from '../../model/design';
import { drawPhases, type ReportPhases } from '../../presentation/report/phases';
import { recoveryView } from '../../presentation/result/recovery';
import { resultView, resultReport } from '../../presentation/result/result';
import { describeActions } from '../../presentation/timeline/story';
import { timelineInSlices } from '../../presentation/timeline/view';
import type { ExpectationRow, RunParams } from '../../protocol/common';
import {
  addScenarioRequest,
  applyRemedyRequest,
  pointAtRunRemedyNotification,
  runRemediesNotification,
  recoveryRequest,
  remediesRequest,
  remedyEditRequest,
  resultReportRequest,
  resultRequest,
  type RecoveryView,
  type RemediesParams,
  type RemediesResult,
  type RemedyEditParams,
  type RemedyEditResult,
  type ResultEdits,
  type ResultParams,
  type ResultReportParams,
  type ResultReportResult,
  type ResultResult,
  type ResultView,
} from '../../protocol/result';
import { problemsOfInput } from '../../run/input';
import type { Run } from '../../run/trace';
import { inSlices } from '../jobs/scheduling';
import { placedEdits, plannedFiles } from '../lsp/edits';
import type { ServerContext } from '../requests';
import type { IdleTime } from './idle-time';
import { RunRemedies } from './run-remedies';
import type { RunningSimulation, Simulations } from './simulation/sessions';
import { createRunComputation } from './simulation/timeline';

/** Answers the requests of the result page. The answer is null if the run is no longer shown. */
export interface Results {
  result(params: ResultParams): ResultResult;
  recovery(params: RunParams): Promise<{ readonly recovery: RecoveryView | null } | null>;
  remedies(params: RemediesParams): Promise<RemediesResult>;
  report(params: ResultReportParams): Promise<ResultReportResult>;
  pointAt(params: RemedyEditParams): void;
  change(params: RemedyEditParams): RemedyEditResult;
  apply(params: RemedyEditParams): ResultEdits;
  addScenario(params: RunParams): ResultEdits;
}

const changedSince = 'The design has changed since this run started. Select Run Again first.';

/** Other requests are answered meanwhile. A report is finished even if its run ends. */
async function phasesOf(cluster: Cluster, run: Run, layout: LayoutEngine): Promise<ReportPhases | undefined> {
  const timeline = await inSlices(
    () => timelineInSlices(cluster, run),
    () => true,
  );
  return timeline && drawPhases(cluster, run, timeline, layout, () => new Promise((resolve) => setTimeout(resolve)));
}

/** Creates the service for the running simulations. Suggestions are computed once for each run. */
function createResults(context: ServerContext, simulations: Simulations, idleTime: IdleTime): Results {
  const { workspace, layout } = context;
  const searches = new RunRemedies(context, simulations, idleTime);
  const shown = ({ uri, run }: RunParams): RunningSimulation | undefined => {
    const running = simulations.presentationOf(uri);
    return running?.run === run ? running : undefined;
  };
  const searchOf = (params: RunParams) => {
    const running = shown(params);
    return running && searches.known(running);
  };
  const recoveryOf = createRunComputation(
    ({ run, design }) => recoveryView(design.cluster, run),
    (run) => simulations.isShown(run),
  );
  const viewOf = ({ run: id, presentation }: RunningSimulation): ResultView => {
    const { design, run } = presentation;
    const where = (place: Place): ExpectationRow['place'] => {
      const location = design.locate(place);
      return location ? { uri: location.uri, line: location.range.start.line } : null;
    };
    return resultView(design.cluster, run, id, where);
  };
  const currentDesign = (uri: string): Design | undefined => {
    const open = workspace.get(uri);
    return open && workspace.analyse(open).design;
  };
  const planned = (
    documents: readonly Document[],
    edits: readonly Edit[],
    summary: string,
    added?: string,
  ): ResultEdits => {
    const placed = placedEdits(edits, documents);
    if (!placed) return { refused: changedSince };
    return { files: plannedFiles(placed, (file) => workspace.get(file)?.version ?? null), summary, added };
  };
  return {
    apply: (params) => {
      const search = searchOf(params);
      if (!search) return null;
      const change = search.changeOf(params.title, workspace, params.uri) ?? { refused: changedSince };
      return 'refused' in change ? change : { ...change, summary: `Applied “${params.title}”.` };
    },
    addScenario: (params) => {
      const [running, design] = [shown(params), currentDesign(params.uri)];
      if (!running || !design) return null;
      const { run, design: simulated } = running.presentation;
      if (problemsOfInput(design.cluster, run.input).length > 0) return { refused: changedSince };
      const statements = scenarioStatements(simulated.cluster, run);
      const { name, edits } = addScenario(design, describeActions(simulated.cluster, run), statements);
      return planned(design.documents, edits, `Added the scenario “${name}”.`, `scenario:${name}`);
    },
    result: (params) => {
      const running = shown(params);
      return running ? viewOf(running) : null;
    },
    report: async (params) => {
      const running = shown(params);
      if (!running) return null;
      const recovery = await recoveryOf(running.presentation);
      const { design, run } = running.presentation;
      const hasRemedies = searches.known(running) !== undefined || !meetsItsTarget({ cluster: design.cluster, run });
      const list = hasRemedies ? await searches.awaited(params.uri, running).ended : undefined;
      const phases = params.format === 'html' ? await phasesOf(design.cluster, run, layout) : undefined;
      return resultReport(design.cluster, run, list?.state === 'done' ? list.remedies : [], params, recovery, phases);
    },
    recovery: async (params) => {
      const running = shown(params);
      const recovery = running && (await recoveryOf(running.presentation));
      return recovery === undefined ? null : { recovery };
    },
    remedies: async (params) => {
      const running = shown(params);
      if (!running) return null;
      const { uri, run, isIdle } = params;
      const search = isIdle ? searches.inIdleTime(uri, running) : searches.awaited(uri, running);
      if (!search) return null;
      // A page that was loaded again lacks what has been found so far.
      if (search.list.state === 'working')
        context.requests.notify(runRemediesNotification, { uri, run, remedies: search.list });
      const list = await search.ended;
      return list.state === 'done' ? list : null;
    },
    pointAt: (params) => searchOf(params)?.pointAt(params.title),
    change: (params) => {
      const search = searchOf(params);
      if (!search) return null;
      return search.textsOf(params.title, workspace, params.uri) ?? { refused: changedSince };
    },
  };
}

export function serveResult(context: ServerContext, simulations: Simulations, idleTime: IdleTime): void {
  const { requests } = context;
  const results = createResults(context, simulations, idleTime);
  requests.handle(resultRequest, 'The result of the run', (params) => results.result(params));
  requests.handle(recoveryRequest, 'The steps to recover', (params) => results.recovery(params));
  requests.handle(remediesRequest, 'The remedies', (params) => results.remedies(params));
  requests.on(pointAtRunRemedyNotification, (params) => results.pointAt(params));
  requests.handle(remedyEditRequest, 'A change of the design', (params) => results.change(params));
  requests.handle(applyRemedyRequest, 'A change of the design', (params) => results.apply(params));
  requests.handle(addScenarioRequest, 'The scenario', (params) => results.addScenario(params));
  requests.handle(resultReportRequest, 'The report of the run', (params) => results.report(params));
}
