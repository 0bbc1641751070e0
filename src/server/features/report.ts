/** Answers *Save Report…* and *Save Runbook…*. */

import type { Progress } from '../../analysis/progress';
import { withoutFailedExpectations } from '../../analysis/rules/scenario/failed-expectation';
import { simulateForReport, writeReport, writeRunbook } from '../../presentation/report/report';
import { designReportRequest, reportProgressNotification } from '../../protocol/result';
import { runbookRequest } from '../../protocol/runbook';
import { mapProgress } from '../../util/slices';
import { inSlices } from '../jobs/scheduling';
import type { ServerContext } from '../requests';
import { simulationProblemOf, type Workspace } from '../workspace/workspace';

/** Simulates an open design in slices, so that other requests can run. `what` names the document for the user. */
async function simulateOpenDesign<T>(
  workspace: Workspace,
  uri: string,
  what: 'report' | 'runbook',
  simulate: (analysis: ReturnType<Workspace['analyse']>) => Generator<unknown, T, undefined>,
): Promise<{ readonly result: T } | { readonly refused: string }> {
  await workspace.ready(uri);
  const open = workspace.get(uri);
  if (!open) return { refused: 'The design is not open.' };
  const analysis = workspace.analyse(open);
  const problem = simulationProblemOf(analysis);
  if (problem !== undefined) return { refused: problem };
  const result = await inSlices(
    () => simulate(analysis),
    () => workspace.get(uri) === open,
  );
  if (result !== undefined) return { result };
  return { refused: `The design has changed while the ${what} was written. Save the ${what} again.` };
}

export function serveReport({ requests, workspace, layout }: ServerContext): void {
  requests.handle(designReportRequest, 'The report of the design', async ({ uri, format, origin, date }) => {
    let shown: string | undefined;
    const showPart = ({ mainPart: part = 'Failures' }: Progress): void => {
      if (part !== shown) requests.notify(reportProgressNotification, { uri, part });
      shown = part;
    };
    const simulated = await simulateOpenDesign(workspace, uri, 'report', ({ design, findings, hidden }) =>
      mapProgress(simulateForReport(design, withoutFailedExpectations(findings), hidden), showPart),
    );
    return 'refused' in simulated
      ? simulated
      : { text: await writeReport({ ...simulated.result, date }, { format, origin }, layout) };
  });
  requests.handle(runbookRequest, 'The runbook of the design', async ({ uri, origin }) => {
    const written = await simulateOpenDesign(workspace, uri, 'runbook', ({ design }) =>
      writeRunbook(design.cluster, origin),
    );
    return 'refused' in written ? written : { text: written.result };
  });
}
