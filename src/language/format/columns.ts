/** Aligns the formatted lines of a file in columns. */

import type { FormattedLine, FormatRow } from './layout';
import { maxLineWidth } from './spacing';

/** Finds runs of adjacent lines. `starts`: whether a line can begin a run; `joins`: whether it continues the run of the previous line. */
function runsOf(
  lines: readonly FormattedLine[],
  belongs: (line: FormattedLine) => boolean,
  joins: (before: FormattedLine, line: FormattedLine) => boolean,
): readonly (readonly number[])[] {
  const runs: number[][] = [];
  let run: number[] = [];
  for (const [index, line] of lines.entries()) {
    if (line.continues && !belongs(line)) continue;
    const last = lines[run.at(-1) ?? -1];
    if (!belongs(line) || (last && !(joins(last, line) && !line.blankBefore))) run = [];
    if (!belongs(line)) continue;
    if (run.length === 0) runs.push(run);
    run.push(index);
  }
  return runs;
}

/** Applies `change` to the lines of each run. */
function changeRuns(
  lines: readonly FormattedLine[],
  runs: readonly (readonly number[])[],
  change: (run: readonly FormattedLine[]) => readonly FormattedLine[],
): readonly FormattedLine[] {
  const result = [...lines];
  for (const run of runs) {
    const changed = change(run.flatMap((index) => lines[index] ?? []));
    for (const [at, index] of run.entries()) {
      const line = changed[at];
      if (line) result[index] = line;
    }
  }
  return result;
}

function widestOf(widths: readonly number[]): number {
  return widths.reduce((max, width) => Math.max(max, width), 0);
}

function alignEquals(run: readonly FormattedLine[]): readonly FormattedLine[] {
  const column = widestOf(run.map((line) => line.equalsAt ?? 0));
  return run.map((line) => {
    const at = line.equalsAt ?? 0;
    return { ...line, text: line.text.slice(0, at).padEnd(column) + line.text.slice(at) };
  });
}

/** Counts how many cells at the beginning of two rows have the same names. */
function sharedCells(a: FormatRow, b: FormatRow): number {
  const different = a.cells.findIndex((cell, at) => cell.name !== b.cells[at]?.name);
  return different < 0 ? a.cells.length : different;
}

/** Pads the cells of each row to the widest cell of the adjacent rows in the same column. */
function filledCells(rows: readonly FormatRow[]): readonly (readonly string[])[] {
  const filled = rows.map((row) => row.cells.map(({ text }) => text));
  const shared = rows.map((row, index) => {
    const before = rows[index - 1];
    return before ? sharedCells(before, row) : 0;
  });
  const fill = (from: number, to: number, cell: number): void => {
    const width = widestOf(rows.slice(from, to).map(({ cells }) => cells[cell]?.text.length ?? 0));
    for (const cells of filled.slice(from, to)) {
      if (cell + 1 < cells.length) cells[cell] = cells[cell]?.padEnd(width) ?? '';
    }
  };
  const maxCells = widestOf(rows.map(({ cells }) => cells.length));
  for (let cell = 0; cell + 1 < maxCells; cell += 1) {
    let from = 0;
    for (let row = 1; row <= rows.length; row += 1) {
      // This cell and the next one must have the same names.
      if ((shared[row] ?? 0) >= cell + 2) continue;
      fill(from, row, cell);
      from = row;
    }
  }
  return filled;
}

function alignRows(run: readonly FormattedLine[]): readonly FormattedLine[] {
  const rows = run.flatMap((line) => line.row ?? []);
  const column = widestOf(rows.map((row) => row.head.length));
  const filled = filledCells(rows);
  const aligned = run.map((line, index): FormattedLine => {
    const cells = filled[index] ?? [];
    const inside = cells.length === 0 ? '' : `${cells.join('  ')} `;
    return { ...line, text: `${(rows[index]?.head ?? '').padEnd(column)} { ${inside}}` };
  });
  return aligned.every((line) => line.indent + line.text.length <= maxLineWidth) ? aligned : run;
}

const betweenTextAndComment = 2;

function alignComments(run: readonly FormattedLine[]): readonly FormattedLine[] {
  const widths = run.map((line) => line.indent + line.text.length);
  const column = widestOf(widths);
  const fits = run.every((line) => column + betweenTextAndComment + (line.comment?.length ?? 0) <= maxLineWidth);
  return run.map((line) => {
    const width = fits ? column - line.indent : line.text.length;
    return { ...line, text: `${line.text.padEnd(width + betweenTextAndComment)}${line.comment ?? ''}` };
  });
}

/**
 * Aligns columns: `=` in consecutive attributes (until a blank line, comment line or block), consecutive one-line
 * blocks of the same kind as a table, and comments at the ends of consecutive lines. Rows of a table must have the same
 * attributes in the same order and not become too wide. The result does not depend on the previous spacing.
 */
export function alignColumns(lines: readonly FormattedLine[]): readonly FormattedLine[] {
  const isSingle = ({ text }: FormattedLine): boolean => !/[\r\n]/.test(text);
  const sameIndent = (before: FormattedLine, line: FormattedLine): boolean =>
    before.indent === line.indent && isSingle(before) && isSingle(line);
  const attributes = runsOf(lines, (line) => line.equalsAt !== undefined, sameIndent);
  const withEquals = changeRuns(lines, attributes, alignEquals);
  const tables = runsOf(
    withEquals,
    (line) => line.row !== undefined,
    (before, line) => sameIndent(before, line) && before.row?.family === line.row?.family,
  );
  const withTables = changeRuns(withEquals, tables, alignRows);
  const comments = runsOf(withTables, (line) => line.comment !== undefined, sameIndent);
  return changeRuns(withTables, comments, alignComments);
}
