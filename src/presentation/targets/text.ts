/** The page *Targets* as text, for a terminal and a report. */
import type { TargetCase, TargetRow, TargetsView } from '../../protocol/targets';
import { paragraph } from '../../util/text';
import { assumptionLines } from '../assumptions';
import { columnLines } from '../columns';

export const targetColumns = ['Name', 'Tier', 'Downtime', 'RTO', 'Data loss up to', 'RPO', 'Result'];

export function targetCells({ label, tier, downtime, dataLoss, status }: TargetRow): readonly string[] {
  return [label, tier, downtime.text, downtime.target, dataLoss.text, dataLoss.target, status];
}

function caseLines({ title, parts, text }: TargetCase): readonly string[] {
  const lines = [parts.map((part) => part.text).join(' + '), text].filter(Boolean);
  return ['', `  ${title}`, ...lines.map((line) => `    ${line}`)];
}

export function targetsText({ verdict, sections, assumptions }: TargetsView): string {
  return [
    paragraph(`${verdict.title}.`, verdict.detail),
    ...sections.flatMap(({ title, remark, rows }) => [
      '',
      `${title}${remark && ` (${remark})`}:`,
      ...columnLines([targetColumns, ...rows.map(targetCells)]),
      ...rows.filter(({ status }) => status !== 'met').flatMap(({ cases }) => cases.flatMap(caseLines)),
    ]),
    ...assumptionLines(assumptions),
    '',
  ].join('\n');
}
