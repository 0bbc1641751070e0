import type { ReportFormat } from '../../protocol/report';
import { inlineLayout } from '../../server/layout/inline';
import { simulateForReport, writeReport } from '../../server/report/report';
import type { OnProgress } from '../call';
import type { LoadedDesign } from '../design';
import { runWithProgress } from '../progress';
import { version } from '../version';

/** Writes the report of a design; `today` is a date such as `2026-12-20`. */
export function reportText(
  { design, findings }: LoadedDesign,
  format: ReportFormat,
  today: string,
  onProgress: OnProgress,
): Promise<string> {
  const simulated = runWithProgress(simulateForReport(design, findings), 'failures simulated', onProgress);
  const origin = `Made with HA Cluster Designer ${version} on ${today}.`;
  return writeReport({ ...simulated, origin }, format, inlineLayout());
}
