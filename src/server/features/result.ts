/** Answers the requests about the result of a run: outages, remedies and report. */

import { findRemedies, shorterOutages, type CheckedDesign, type TestedRemedy } from '../../analysis/remedies/remedies';
import type { Place } from '../../language/declaration';
import { remedyRow, resultView, resultReport } from '../../presentation/result/result';
import type { ExpectationRow, RunParams } from '../../protocol/common';
import {
  resultRequest,
  remediesRequest,
  remedyEditRequest,
  resultReportRequest,
  type RemediesParams,
  type RemediesResult,
  type RemedyEditParams,
  type RemedyEditResult,
  type ResultParams,
  type ResultReportParams,
  type ResultReportResult,
  type ResultResult,
  type ResultView,
} from '../../protocol/result';
import type { Run } from '../../run/trace';
import { inSlices } from '../jobs/scheduling';
import { changedFiles } from '../lsp/edits';
import type { ServerContext } from '../requests';
import type { RunningSimulation, Simulations } from './simulation/sessions';

/** Answers the requests of the result page. The answer is null if the run is no longer shown. */
export interface Results {
  result(params: ResultParams): ResultResult;
  remedies(params: RemediesParams): Promise<RemediesResult>;
  report(params: ResultReportParams): Promise<ResultReportResult>;
  change(params: RemedyEditParams): Promise<RemedyEditResult>;
}

/** Returns changes that would have prevented the outages, then changes that would have shortened them. */
function* helpfulChanges(design: CheckedDesign, run: Run): Generator<unknown, readonly TestedRemedy[], undefined> {
  const saved = yield* findRemedies(design, run);
  return [...saved, ...(yield* shorterOutages(design, run))];
}

/** Creates the service for the running simulations. Suggestions are computed once for each run. */
function createResults(simulations: Simulations): Results {
  const known = new WeakMap<Run, Promise<readonly TestedRemedy[] | undefined>>();
  const shown = ({ uri, run }: RunParams): RunningSimulation | undefined => {
    const running = simulations.presentationOf(uri);
    return running?.run === run ? running : undefined;
  };
  const remediesOf = async ({
    session,
    presentation,
  }: RunningSimulation): Promise<readonly TestedRemedy[] | undefined> => {
    const { run, design } = presentation;
    const isWanted = (): boolean => simulations.presentationIn(session)?.presentation.run === run;
    const work = known.get(run) ?? inSlices(() => helpfulChanges(design, run), isWanted);
    known.set(run, work);
    const found = await work;
    // The work was canceled. The next request starts it again.
    if (!found) known.delete(run);
    return found;
  };
  const viewOf = ({ run: id, session, presentation }: RunningSimulation): ResultView => {
    const { design, run } = presentation;
    const where = (place: Place): ExpectationRow['place'] => {
      const location = design.locate(place);
      return location ? { uri: location.uri, line: location.range.start.line } : null;
    };
    return resultView(design.cluster, run, { run: id, session }, where);
  };
  return {
    result: (params) => {
      const running = shown(params);
      return running ? viewOf(running) : null;
    },
    report: async (params) => {
      const running = shown(params);
      if (!running) return null;
      const found = await remediesOf(running);
      return resultReport(viewOf(running), found?.map(remedyRow), params);
    },
    remedies: async (params) => {
      const running = shown(params);
      const found = running && (await remediesOf(running));
      return found?.map(remedyRow) ?? null;
    },
    change: async (params) => {
      const running = shown(params);
      const found = running && (await remediesOf(running))?.[params.remedy];
      if (!found) return null;
      return changedFiles(running.presentation.design.documents, found.remedy.edits);
    },
  };
}

export function serveResult({ requests }: ServerContext, simulations: Simulations): void {
  const results = createResults(simulations);
  requests.handle(resultRequest, 'The result of the run', (params) => results.result(params));
  requests.handle(remediesRequest, 'The remedies', (params) => results.remedies(params));
  requests.handle(remedyEditRequest, 'A change of the design', (params) => results.change(params));
  requests.handle(resultReportRequest, 'The report of the run', (params) => results.report(params));
}
