/** Reports the rows that name no virtual machine or host. */
import { sizeUnits } from '../../../language/schema/units';
import { importMarks } from '../../../model/stated';
import { sumBy } from '../../../util/arrays';
import { sumName } from '../../../util/spreadsheet';
import { formatCount, formatNumber, formatSome, paragraph } from '../../../util/text';
import type { Cell } from '../read/csv';
import type { ImportReport } from '../remark';
import { cellText } from './sheets';

interface Cells {
  readonly cells: readonly Cell[];
}

/** So many rows are quoted, each with so many characters. */
const maxQuoted = { rows: 20, length: 40 } as const;

function quoteRow({ cells }: Cells): string {
  const text = cells.map(cellText).filter(Boolean).join(', ');
  return `"${text.length > maxQuoted.length ? `${text.slice(0, maxQuoted.length)}…` : text}"`;
}

/** Quotes the beginning of each row, so that it can be found without a name. */
export function describeRows(rows: readonly Cells[]): string {
  return formatSome(rows.map(quoteRow), maxQuoted.rows);
}

export function reportUnnamedRows(rows: readonly Cells[], report: ImportReport): void {
  if (rows.length === 0) return;
  const text = `Left out: ${formatCount(rows.length, 'row')} without a name: ${describeRows(rows)}.`;
  report.add('left_out', 'unnamed rows', text);
}

interface UnnamedStorage<Row> {
  readonly rows: readonly Row[];
  readonly unnamed: readonly Row[];
  readonly sizeOf: (row: Row) => number;
  readonly lead: string;
  /** How to make the rows count. */
  readonly advice: string;
}

/** Says how much storage is lost, also in the design. A row with a word for sums loses none, nor does a last one with the total. */
export function reportUnnamedStorage<Row extends Cells>(
  { rows, unnamed, sizeOf, lead, advice }: UnnamedStorage<Row>,
  report: ImportReport,
): void {
  if (unnamed.length === 0) return;
  const hasOwnSize = (row: Row): boolean => sizeOf(row) > 0 && !row.cells.some((cell) => sumName.test(cellText(cell)));
  const sized = rows.filter(hasOwnSize);
  const isTotal = (row: Row): boolean =>
    sized.length > 2 &&
    row === sized.at(-1) &&
    Math.abs(sumBy(sized.slice(0, -1), sizeOf) - sizeOf(row)) < sizeUnits.GB;
  const lost = unnamed.filter((row) => hasOwnSize(row) && !isTotal(row));
  const unnamedRows = unnamed.length;
  if (lost.length === 0) {
    report.add('left_out', 'rows', lead, { unnamedRows });
    return;
  }
  const amount = `${formatNumber(Math.ceil(sumBy(lost, sizeOf) / sizeUnits.GB))} GB`;
  report.add('left_out', 'rows', paragraph(lead, `${amount} of storage is not counted.`, advice), {
    unnamedRows,
    leftOut: () => `${importMarks.storage} ${amount} in ${formatCount(lost.length, 'row')} without a name`,
  });
}
