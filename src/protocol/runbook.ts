/** The request for the runbook of a design. */

import { RequestType } from 'vscode-jsonrpc';
import type { DesignReportParams, DesignReportResult } from './result';

/** Writes the runbook of a design as Markdown. */
export const runbookRequest = new RequestType<Omit<DesignReportParams, 'format'>, DesignReportResult, void>(
  'hacluster/runbook',
);
