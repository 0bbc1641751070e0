/** The page *Targets* as text, for a terminal and a report. */
import type { TargetCase, TargetRow, TargetsView } from '../../protocol/targets';
import { paragraph } from '../../util/text';
import { assumptionLines } from '../assumptions';
import { columnLines } from '../columns';

export const targetColumns = ['Name', 'Tier', 'Downtime', 'RTO', 'Data loss up to', 'RPO', 'Result'];

export function targetCells({ label, tier, downtime, dataLoss, status }: TargetRow): readonly string[] {
  return [label, tier, downtime.text, downtime.target, dataLoss.text, dataLoss.target, status];
}

export function missedCases(rows: readonly TargetRow[]): readonly TargetCase[] {
  return rows.filter(({ status }) => status !== 'met').flatMap(({ cases }) => cases);
}

export function formatSum({ parts }: TargetCase): string {
  return parts.map(({ text }) => text).join(' + ');
}

function caseLines(missed: TargetCase): readonly string[] {
  return ['', `  ${missed.title}`, ...[formatSum(missed), missed.text].filter(Boolean).map((line) => `    ${line}`)];
}

export function targetsText({ verdict, sections, assumptions }: TargetsView): string {
  return [
    paragraph(`${verdict.title}.`, verdict.detail),
    ...sections.flatMap(({ title, remark, rows }) => [
      '',
      `${title}${remark && ` (${remark})`}:`,
      ...columnLines([targetColumns, ...rows.map(targetCells)]),
      ...missedCases(rows).flatMap(caseLines),
    ]),
    ...assumptionLines(assumptions),
    '',
  ].join('\n');
}
