/** The page *Targets* as text, for a terminal and a report. */
import { withoutLines, type Cite } from '../../analysis/failures/settings';
import type { TargetCase, TargetCell, TargetRow, TargetsView, TargetOffer } from '../../protocol/targets';
import { paragraph } from '../../util/text';
import { assumptionLines } from '../assumptions';
import { answer, deferred, listItems, markOfState, section, table, variants, type Printout } from '../printout';
import { questionLines } from '../questions/verdict';
import { describeLinks } from '../settings';

export const targetColumns = ['Name', 'Tier', 'Downtime', 'RTO', 'Data loss up to', 'RPO', 'Result'];

export function targetCells({ label, tier, downtime, dataLoss, status }: TargetRow): readonly string[] {
  return [label, tier, downtime.text, downtime.target, dataLoss.text, dataLoss.target, status];
}

export function missedCases(rows: readonly TargetRow[]): readonly TargetCase[] {
  const isMissed = ({ status }: TargetCell): boolean => status !== 'met' && status !== 'not judged';
  return rows.flatMap(({ downtime, dataLoss, cases }) => (isMissed(downtime) || isMissed(dataLoss) ? cases : []));
}

export function formatSum({ parts }: TargetCase): string {
  return parts.map(({ text }) => text).join(' + ');
}

function caseLines(missed: TargetCase, cite: Cite): Printout {
  const indented = (lines: readonly string[]): Printout => lines.filter(Boolean).map((line) => `    ${line}`);
  const links = variants(
    () => [],
    () => indented(describeLinks(missed.links ?? [], cite)),
  );
  return ['', `  ${missed.title}`, ...indented([formatSum(missed), missed.text]), links];
}

function offerLines(whom: string, offers: readonly TargetOffer[], indent = ''): readonly string[] {
  return offers.length > 0
    ? ['', `${indent}What would help ${whom}:`, ...offers.map(({ title, text }) => `${indent}  - ${title}. ${text}`)]
    : [];
}

/** `findOffers` searches the remedies for the key of a row. That takes long, so a terminal gets them last. */
export function targetsText(
  { verdict, questions = [], facts, sections, requires, assumptions }: TargetsView,
  findOffers: (key: string) => readonly TargetOffer[] = () => [],
  cite = withoutLines,
): Printout {
  const mark = markOfState(verdict.state);
  const results = (belowRow: (row: TargetRow) => Printout): Printout => [
    ...questionLines([...questions, ...facts]),
    ...sections.flatMap(({ title, remark, rows }) =>
      section(`${title}${remark && ` (${remark})`}:`, [
        table(rows.map(targetCells), { head: targetColumns }),
        ...rows.flatMap((row) => [
          ...missedCases([row]).flatMap((missed) => caseLines(missed, cite)),
          ...belowRow(row),
        ]),
      ]),
    ),
    ...section('What these times require:', listItems(requires)),
    ...assumptionLines(assumptions),
  ];
  const inPipe = (): Printout => [
    answer(mark, paragraph(`${verdict.title}.`, verdict.detail)),
    ...results(({ label, key }) => offerLines(label, findOffers(key), '  ')),
  ];
  const inTerminal = (): Printout => [
    answer(mark, `${verdict.title}.`),
    verdict.detail,
    ...results(() => []),
    ...sections.flatMap(({ title, rows }) =>
      rows.map(({ label, key }) => deferred(() => offerLines(`${label} (${title.toLowerCase()})`, findOffers(key)))),
    ),
  ];
  return [variants(inPipe, inTerminal)];
}
