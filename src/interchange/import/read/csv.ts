/** Reads CSV files, and finds the header in the rows of any table. */
import { importLimits } from '../../../util/limits';
import { formatNumber } from '../../../util/text';
import { ImportError } from '../remark';

/** A cell: numbers of a workbook are numbers, everything in a CSV file is text. */
export type Cell = string | number | boolean | undefined;

/** A table with one header row. */
export interface Sheet {
  readonly name: string;
  /** The file that it is from. */
  readonly file: string;
  /** Set for one of the lists in a JSON file. */
  readonly isPart?: boolean;
  readonly header: readonly string[];
  readonly rows: readonly (readonly Cell[])[];
  /** Number of rows that a filter hides in Excel. They are read, too. */
  readonly hidden?: number;
  /** The decimal sign that goes with the separator of a CSV file: Excel takes `;` where the decimal sign is a comma. */
  readonly decimalSign?: '.' | ',' | undefined;
}

/** Enough rows to notice that a table has too many. */
export const rowsToRead = importLimits.rows + 2;

/** The header is among this many first rows. Reports have a title and other lines above it. */
const rowsAbove = 20;

function widthOf(row: readonly Cell[]): number {
  return row.filter((cell) => cell !== undefined && cell !== '').length;
}

/** A line below the titles, as in a Markdown table. */
function isRule(row: readonly Cell[]): boolean {
  return row.every((cell) => typeof cell !== 'number' && /^(?:[:+ ]*[-=]{2}[-=:+ ]*)?$/.test(String(cell ?? '')));
}

/** Makes a sheet of rows. The first one that is about as wide as the table is its header. Empty rows and lines are left out. `label` names it in an `ImportError`. */
export function csvSheetOf(
  name: string,
  rows: readonly (readonly Cell[])[],
  file: string,
  label = `${name} in ${file}`,
): Sheet {
  const filled = rows.filter((row) => !isRule(row));
  if (filled.length > importLimits.rows + 1)
    throw new ImportError(
      `${label} has more than ${formatNumber(importLimits.rows)} rows, the limit. Export one cluster at a time.`,
    );
  const widest = Math.max(0, ...filled.slice(0, rowsAbove).map(widthOf));
  const start = filled.findIndex((row) => widthOf(row) > widest / 2);
  const [first = [], ...others] = filled.slice(Math.max(0, start));
  const header = first.map((cell) => String(cell ?? '').trim());
  // Joined files repeat their first lines.
  const isRepeated = (row: readonly Cell[]): boolean =>
    (typeof row[0] === 'string' && row[0].startsWith('#TYPE ')) ||
    header.every((text, column) => text === String(row[column] ?? '').trim());
  return { name, file, header, rows: others.filter((row) => !isRepeated(row)) };
}

const separators = [',', ';', '\t', '|'] as const;

/** Lines that Export-Csv and Excel put before the header. */
const preamble = /^(?:sep=.(?:\r\n|\n|\r))?(?:#TYPE ([^\r\n]*)(?:\r\n|\n|\r))?/i;

/** Rows of a CSV file. */
interface CsvRows {
  readonly rows: readonly (readonly string[])[];
  /** The offset of the first cell that opens a quotation and does not close it properly. */
  readonly open: number | undefined;
}

function rowsOf(text: string, separator: string, maxRows = rowsToRead): CsvRows {
  const cell = new RegExp(
    `(?: *"([^"]*(?:""[^"]*)*)" *|([^${separator}\\r\\n]*))(${separator === '|' ? '\\|' : separator}|\\r\\n|\\n|\\r|$)`,
    'y',
  );
  const rows: string[][] = [];
  let row: string[] = [];
  let open: number | undefined;
  while (cell.lastIndex < text.length && rows.length < maxRows) {
    const start = cell.lastIndex;
    const found = cell.exec(text);
    if (!found) break;
    const [, quoted, plain = '', end] = found;
    if (plain.trimStart().startsWith('"')) open ??= start;
    row.push(quoted === undefined ? plain.trim() : quoted.replaceAll('""', '"'));
    if (end === separator && cell.lastIndex < text.length) continue;
    if (row.some((text) => text !== '')) rows.push(row);
    row = [];
  }
  return { rows, open };
}

/** A CSV file, with the .NET type that Windows PowerShell writes on the first line. */
export interface CsvFile {
  readonly sheet: Sheet;
  readonly type: string | undefined;
}

/** Scores a separator by how many rows have the same number of cells. In a tie, more cells score higher. */
function regularity(rows: readonly (readonly string[])[]): number {
  const counts = new Map<number, number>();
  for (const { length } of rows) if (length > 1) counts.set(length, (counts.get(length) ?? 0) + 1);
  return Math.max(0, ...[...counts].map(([length, count]) => count - 1 / length));
}

/** Reads a CSV file with any of the usual separators: the one that gives the most regular rows. Throws `ImportError`. */
export function readCsv(text: string, file: string): CsvFile {
  const [line = '', type] = preamble.exec(text) ?? [];
  const body = text.slice(line.length);
  const scores = separators.map((separator) => regularity(rowsOf(body, separator, rowsAbove).rows));
  const separator = separators[scores.indexOf(Math.max(...scores))] ?? ',';
  const { rows, open } = rowsOf(body, separator);
  if (open !== undefined) {
    const isClosed = body.slice(open).trimStart().slice(1).replaceAll('""', '').includes('"');
    const number = text.slice(0, line.length + open).split(/\r\n|\n|\r/).length;
    throw new ImportError(
      isClosed
        ? `${file} has a text in quotes with a quotation mark inside (line ${number}). Write this mark twice, or remove it.`
        : `${file} is incomplete: it ends inside a text in quotes, which begins on line ${number}. Copy the file again.`,
    );
  }
  const decimalSign = separator === ',' ? '.' : separator === ';' ? ',' : undefined;
  return { sheet: { ...csvSheetOf(file.replace(/\.\w+$/, ''), rows, file, file), decimalSign }, type };
}
