/** The remedies in a saved page. */
import type { RemedyView } from '../../protocol/remedies';
import { paragraph } from '../../util/text';
import type { ReportTable } from '../report/document';

const symbols = { green: '✔', amber: '⚠', red: '✖', none: '' } as const;

export function remediesTable(remedies: readonly RemedyView[]): ReportTable {
  const rows = remedies
    .filter(({ isFact }) => !isFact)
    .map(({ title, then, gain, mark, remark }) => [title, paragraph(symbols[mark], gain ?? then, remark)]);
  return { head: ['Change', 'Then'], numbers: [], rows };
}
