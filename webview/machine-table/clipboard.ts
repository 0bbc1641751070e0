/** Copies, pastes and fills cells. Only rows that are shown take part. */

import { newRow } from '../../src/protocol/machine-rows';
import type { ColumnHead, MachineColumn, SheetRow } from '../../src/protocol/machine-table';
import {
  readClipboard,
  splitColumnKey,
  spreadsheetRows,
  subtotalName,
  sumName,
  writeClipboard,
  writeCsv,
  type TextRows,
} from '../../src/util/spreadsheet';
import { formatCount, formatSome, paragraph } from '../../src/util/text';
import type { TableState } from './state';
import { filledCells, readTitledSheet, type TitledSheet } from './titles';

function withRows(
  state: TableState,
  columns: readonly MachineColumn[],
  ids: readonly string[],
): readonly MachineColumn[] {
  return columns.map((column) => ({ ...column, cells: ids.map((id) => state.cell(id, column.key)) }));
}

export function shownAsCsv(state: TableState): string {
  return writeCsv(withRows(state, state.rows.table.columns, state.rows.ids.slice(0, -1)));
}

/** The whole table is copied with its titles. */
export function copyCells(state: TableState): string {
  const { rows } = state;
  const [columns, ids] = [rows.selectedColumns(), rows.selectedIds()];
  const isAll =
    columns.length > 1 && columns.length === rows.table.columns.length && ids.length === rows.ids.length - 1;
  return writeClipboard(spreadsheetRows(withRows(state, columns, ids), isAll));
}

/** Gives the selected cells of each column one text. */
export function fillCells(state: TableState, textOf: (key: string) => string): void {
  const texts = new Map<string, Record<string, string>>();
  for (const [column, { key, readOnly }] of state.rows.table.columns.entries()) {
    const ids = readOnly === undefined ? state.rows.selectedIds(column) : [];
    const text = textOf(key);
    for (const id of ids) texts.set(id, { ...texts.get(id), [key]: text });
  }
  if (texts.size > 0) state.edit({ type: 'change', texts });
  else state.notice = state.rows.selectedColumns()[0]?.readOnly;
}

const isTotal = (name: string): boolean => sumName.test(name) || subtotalName.test(name);

function describeSkipped(skipped: ReadonlySet<string>): string {
  return skipped.size > 0 ? `Not pasted: ${formatSome([...skipped])}.` : '';
}

/** The title of a single column can also be meant as a value. */
function skippedTitle({ titles }: TitledSheet): readonly string[] {
  return titles.length === 1 ? titles.map((title) => `the title “${title.trim()}”`) : [];
}

/** `ids` are the rows for the lines. A line without one becomes a virtual machine. */
function pasteLines(state: TableState, lines: TextRows, heads: readonly ColumnHead[], ids: readonly string[]): void {
  const texts = new Map<string, Record<string, string>>();
  const skipped = new Set<string>();
  for (const [index, line] of lines.entries()) {
    const known = ids[index];
    if (known === undefined && filledCells(line).length === 0) continue;
    const id = known ?? `${newRow} ${index}`;
    const row: Record<string, string> = {};
    for (const [column, text] of line.entries()) {
      const head = heads[column];
      if (head && head.readOnly === undefined) row[head.key] = text;
      else if (!head && text.trim() !== '') skipped.add(`column ${column + 1}`);
    }
    // Another case is the same name.
    if (id === known && row['name']?.toLowerCase() === state.cell(id, 'name').text.toLowerCase()) delete row['name'];
    const name = row['name']?.trim() ?? '';
    if (isTotal(name)) skipped.add(`the row ${name}`);
    else texts.set(id, row);
  }
  if (!heads.some(({ key }) => key === 'name') && texts.size > ids.length) {
    state.notice = `Nothing was changed. The clipboard has ${formatCount(lines.length, 'row')}, and the table has ${ids.length} from here on. New rows need a name.`;
    return;
  }
  state.edit({ type: 'change', texts });
  if (skipped.size > 0) state.notice = describeSkipped(skipped);
}

/** Returns a title for each column. An empty or repeated one gets the number of its column. */
function distinctTitles({ titles, lines }: TitledSheet): readonly string[] {
  const width = lines.reduce((widest, { length }) => Math.max(widest, length), titles.length);
  const plain = Array.from({ length: width }, (_, index) => titles[index]?.replaceAll(/\s+/g, ' ').trim() ?? '');
  return plain.map((title, index) => {
    if (title === '') return `column ${index + 1}`;
    return plain.indexOf(title) === index ? title : `${title} (column ${index + 1})`;
  });
}

/** Asks for the preview of a sheet. Returns why there is none. */
function previewSheet(state: TableState, sheet: TitledSheet): string | undefined {
  const { nameAt, lines, above } = sheet;
  if (nameAt === undefined)
    return 'The titles have no column of names. Copy that column too, with the title “Name”, or copy the cells without titles.';
  const titles = distinctTitles(sheet);
  const { table, ids } = state.rows;
  const existing = new Map(table.columns[0]?.cells.map(({ text }) => [text.trim().toLowerCase(), text]));
  const shown = new Set(ids.map((id) => state.cell(id, 'name').text.trim().toLowerCase()));
  const headingRows = above.filter((line) => filledCells(line).length > 0).length;
  const heading = headingRows > 0 ? [`${formatCount(headingRows, 'row')} above the titles`] : [];
  const skipped = new Set([...heading, ...skippedTitle(sheet)]);
  const rows: SheetRow[] = [];
  for (const line of lines.filter((cells) => filledCells(cells).length > 0)) {
    const name = line[nameAt]?.trim() ?? '';
    const known = existing.get(name.toLowerCase());
    if (known && !shown.has(name.toLowerCase())) return `The filter hides ${known}. Clear it, and paste again.`;
    const cells = titles.map((title, index) => [title, line[index] ?? ''] as const);
    if (!known && !/[\p{L}\d]/u.test(name)) skipped.add('rows without a name');
    else if (!known && (isTotal(name) || name === titles[nameAt])) skipped.add(`the row ${name}`);
    else rows.push({ texts: { name }, otherCells: Object.fromEntries(cells.filter((_, index) => index !== nameAt)) });
  }
  if (rows.length === 0) return describeSkipped(skipped) || undefined;
  state.send({ type: 'sheet', rows, note: describeSkipped(skipped) });
  return undefined;
}

/** Empty lines at the end only clear cells that are selected. */
function linesToPaste(lines: TextRows, selectedRows: number): TextRows {
  const filledLength = lines.findLastIndex((line) => filledCells(line).length > 0) + 1;
  return lines.length === selectedRows ? lines : lines.slice(0, Math.max(1, filledLength));
}

function pasteAtSelection(state: TableState, pasted: TextRows, columns: readonly ColumnHead[]): void {
  state.notice = undefined;
  const { rows } = state;
  const selected = rows.selectedIds();
  const lines = linesToPaste(pasted, selected.length);
  const [first = []] = lines;
  if (lines.length === 1 && first.length === 1 && selected.length > 0) return fillCells(state, () => first[0] ?? '');
  if (selected.length > 0 && selected.length % lines.length === 0)
    return pasteLines(
      state,
      selected.map((_, index) => lines[index % lines.length] ?? []),
      columns,
      selected,
    );
  pasteLines(state, lines, columns, rows.ids.slice(rows.ids.indexOf(selected[0] ?? newRow), -1));
}

/** Checks whether a sheet is only the values of the selected column, which mean the same without their title. */
function isPlainColumn({ titles, nameAt, lines }: TitledSheet): boolean {
  const hasUnit = titles.some((title) => splitColumnKey(title).unit !== '');
  const hasValues = lines.some((line) => filledCells(line).length > 0);
  return nameAt === undefined && titles.length === 1 && !hasUnit && hasValues;
}

/** Pastes from the first selected cell on. With titles, columns are found by these, and rows by their names. */
export function pasteCells(state: TableState, clipboard: string): void {
  const { rows } = state;
  const { columns: shown, allColumns } = rows.table;
  const columns = shown.slice(shown.findIndex((_, column) => rows.isSelected({ column })));
  const values = [...(shown[0]?.cells.map(({ text }) => text) ?? []), ...(columns[0]?.choices ?? [])];
  const sheet = readTitledSheet(clipboard, { heads: allColumns, selected: columns[0], values });
  if (!sheet) return pasteAtSelection(state, readClipboard(clipboard), columns);
  if (isPlainColumn(sheet)) {
    pasteAtSelection(state, sheet.lines, columns);
    state.notice = paragraph(state.notice ?? '', describeSkipped(new Set(skippedTitle(sheet))));
    return;
  }
  const refusal = previewSheet(state, sheet);
  state.notice = refusal && `Nothing was changed. ${refusal}`;
}
