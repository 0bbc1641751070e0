/** `hacluster export`: writes a design as PowerShell, JSON, CSV, a report or a runbook. */

import type { Diagnostic } from '../../interchange/diagnostics';
import { designToJson } from '../../interchange/export/design';
import { buildScript } from '../../interchange/export/powershell/script';
import { machineCsv } from '../../presentation/machine-table/table';
import { simulateForReport, writeReport, writeRunbook } from '../../presentation/report/report';
import type { ReportFormat } from '../../protocol/result';
import { inlineLayout } from '../../diagram/layout/engine';
import { withWindowsLineEnds } from '../../util/text';
import { printedOutcome, formatJson, type CommandOutcome, type ExportCall, type OnProgress } from '../call';
import { checkSource, errorsBeforeRun, readSource, refuseInputAsOutput, type LoadedDesign } from '../io/read';
import { runWithProgress, withOutputFile } from './common';
import { scriptRefusal } from './script-refusal';
import { notRunOutcome } from './verdicts';
import { dateOfToday, originOn } from './origin';

/** Returns the errors that prevent an export. A missing value does not: it is left out. */
function errorsBeforeExport(checked: LoadedDesign): readonly Diagnostic[] {
  const errors = errorsBeforeRun(checked);
  if (checked.design.cluster.settings === undefined) return errors;
  return errors.filter(({ code }) => code !== 'language/missing-attribute');
}

const simulating = 'Failures';

/** A file, and messages for standard error. */
interface Exported {
  readonly content: string;
  readonly stderr?: string;
}

async function contentOf(checked: LoadedDesign, { to, growth }: ExportCall, onProgress: OnProgress): Promise<Exported> {
  if (to === 'json') return { content: formatJson(designToJson(checked.design.cluster)) };
  if (to === 'csv') return { content: machineCsv(checked.design) };
  const today = dateOfToday();
  if (to === 'runbook')
    return { content: runWithProgress(writeRunbook(checked.design.cluster, originOn(today)), simulating, onProgress) };
  if (to !== 'powershell') return { content: await reportText(checked, to, today, onProgress, growth) };
  const { text, missing } = buildScript(checked.design);
  return { content: text, stderr: missing.length > 0 ? 'Read "Not in this script" at the top of the script.\n' : '' };
}

export async function exportCommand(
  call: ExportCall,
  stdin: Uint8Array,
  onProgress: OnProgress,
): Promise<CommandOutcome> {
  const { file, to, output } = call;
  const checked = checkSource(readSource(file, stdin));
  const { documents } = checked.design;
  refuseInputAsOutput(
    output,
    documents.map((document) => document.file),
  );
  const isSimulated = to !== 'json' && to !== 'csv' && to !== 'powershell';
  const errors = isSimulated ? errorsBeforeRun(checked) : errorsBeforeExport(checked);
  if (errors.length > 0)
    return notRunOutcome(to === 'json' ? 'json' : 'text', documents[0]?.file ?? file, errors, 'Not exported');
  const refusal = to === 'powershell' ? scriptRefusal(checked.design) : undefined;
  if (refusal) return refusal;
  const { content, stderr = '' } = await contentOf(checked, call, onProgress);
  const isFileText = to === 'powershell' || to === 'csv';
  const text = to === 'runbook' && output !== undefined ? withWindowsLineEnds(content) : content;
  return withOutputFile({ ...printedOutcome(text, true), stderr, ...(isFileText && { isFileText }) }, output);
}

/** Writes the report of a design; `today` is a date such as `2026-12-20`. */
export function reportText(
  { design, findings }: LoadedDesign,
  format: ReportFormat,
  today: string,
  onProgress: OnProgress,
  growth?: number,
): Promise<string> {
  const simulated = runWithProgress(simulateForReport(design, findings, new Set(), growth), simulating, onProgress);
  return writeReport({ ...simulated, date: today }, { format, origin: originOn(today) }, inlineLayout());
}
