/** Answers *Save Report…*. */

import type { LayoutEngine } from '../../diagram/layout/engine';
import { simulateForReport, writeReport } from '../../presentation/report/report';
import { designReportRequest, type DesignReportParams, type DesignReportResult } from '../../protocol/result';
import { inSlices } from '../jobs/scheduling';
import type { ServerContext } from '../requests';
import { simulationProblemOf, type Workspace } from '../workspace/workspace';

/** Creates the report of an open design. The failures are simulated in slices, so that other requests can run. */
async function designReport(
  workspace: Workspace,
  layout: LayoutEngine,
  { uri, format, origin }: DesignReportParams,
): Promise<DesignReportResult> {
  await workspace.ready(uri);
  const open = workspace.get(uri);
  if (!open) return { refused: 'The design is not open.' };
  const analysis = workspace.analyse(open);
  const problem = simulationProblemOf(analysis);
  if (problem !== undefined) return { refused: problem };
  const simulated = await inSlices(
    () => simulateForReport(analysis.design, analysis.findings, analysis.hidden),
    () => workspace.get(uri) === open,
  );
  if (!simulated) return { refused: 'The design has changed while the report was written. Save the report again.' };
  return { text: await writeReport({ ...simulated, origin }, format, layout) };
}

export function serveReport({ requests, workspace, layout }: ServerContext): void {
  requests.handle(designReportRequest, 'The report of the design', (params) => designReport(workspace, layout, params));
}
