/** Copies, pastes and fills cells. Only rows that are shown take part. */

import type { ColumnHead, MachineColumn } from '../../src/protocol/machine-table';
import {
  readClipboard,
  spreadsheetRows,
  subtotalName,
  sumName,
  writeClipboard,
  writeCsv,
  type TextRows,
} from '../../src/util/spreadsheet';
import { formatCount, formatSome } from '../../src/util/text';
import { newRow } from './rows';
import type { TableState } from './state';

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

/** Where a pasted column goes. `unit` is the one in its title. */
interface PastedColumn {
  readonly title: string;
  readonly head: ColumnHead | undefined;
  readonly unit?: string | undefined;
}

/** Reads a row as titles; undefined unless it names the virtual machines and one more column. */
function columnsByTitle(titles: readonly string[], heads: readonly ColumnHead[]): readonly PastedColumn[] | undefined {
  const keyOf = (title: string): string => title.toLowerCase().replace(/[^\p{L}\d]/gu, '');
  const parsed = titles.map((title) => {
    const [, key = keyOf(title), unit] = /^(.+?)(?:in)?([kmgt]i?b)$/.exec(keyOf(title)) ?? [];
    return { title, key, unit: unit?.toUpperCase() };
  });
  const found = new Map<unknown, ColumnHead>();
  for (const head of heads) {
    const [best] = [head.label, ...(head.titles ?? [])].flatMap((name) =>
      parsed.filter((column) => column.key === keyOf(name) && !found.has(column)),
    );
    if (best) found.set(best, head);
  }
  const hasNames = found.size > 1 && [...found.values()].some(({ key }) => key === 'name');
  return hasNames ? parsed.map((column) => ({ ...column, head: found.get(column) })) : undefined;
}

/** `ids` are the rows for the lines. A line without one becomes a virtual machine. A sheet with titles gets a preview. */
function pasteLines(
  state: TableState,
  lines: TextRows,
  columns: readonly PastedColumn[],
  ids: readonly (string | undefined)[],
  hasTitles = false,
): void {
  const texts = new Map<string, Record<string, string>>();
  const otherCells = new Map<string, Record<string, string>>();
  const skipped = new Set<string>();
  for (const [index, line] of lines.entries()) {
    const known = ids[index];
    if (known === undefined && line.every((text) => text.trim() === '')) continue;
    const id = known === undefined || texts.has(known) ? `${newRow} ${index}` : known;
    const row: Record<string, string> = {};
    for (const [column, text] of line.entries()) {
      const { title = `column ${column + 1}`, head, unit } = columns[column] ?? {};
      if (head && head.readOnly === undefined) row[head.key] = unit && /\d\s*$/.test(text) ? `${text} ${unit}` : text;
      else if (hasTitles && !head) otherCells.set(id, { ...otherCells.get(id), ...(text !== '' && { [title]: text }) });
      else if (head?.key !== 'outage' && text !== state.cell(id, head?.key ?? '').text) skipped.add(title);
    }
    // Another case is the same name.
    if (id === known && row['name']?.toLowerCase() === state.cell(id, 'name').text.toLowerCase()) delete row['name'];
    const name = row['name']?.trim() ?? '';
    if (sumName.test(name) || subtotalName.test(name)) skipped.add(`the row ${name}`);
    else if (hasTitles && name === '' && id !== known) skipped.add('rows without a name');
    else texts.set(id, row);
  }
  if (!columns.some(({ head }) => head?.key === 'name') && texts.size > ids.length) {
    state.notice = `Nothing was changed. The clipboard has ${formatCount(lines.length, 'row')}, and the table has ${ids.length} from here on. New rows need a name.`;
    return;
  }
  const note = skipped.size > 0 ? `Not pasted: ${formatSome([...skipped])}.` : '';
  if (hasTitles && texts.size > 0) {
    const rows = [...texts].map(([id, row]) => ({
      texts: { name: state.cell(id, 'name').text, ...row },
      otherCells: otherCells.get(id) ?? {},
    }));
    return state.send({ type: 'sheet', rows, note });
  }
  state.edit({ type: 'change', texts });
  if (note !== '') state.notice = note;
}

/** Pastes from the first selected cell on. With titles, columns are found by these, and rows by their names. */
export function pasteCells(state: TableState, clipboard: string): void {
  const { rows } = state;
  const lines = readClipboard(clipboard);
  const [first = []] = lines;
  // A sheet can have a heading and empty rows above its titles.
  const titlesAt = lines.findIndex((line) => line.filter((text) => text.trim() !== '').length > 1);
  const others = lines.slice(titlesAt + 1);
  const [shown, selected] = [rows.ids.slice(0, -1), rows.selectedIds()];
  const titled = columnsByTitle(lines[titlesAt] ?? [], rows.table.allColumns);
  if (titled) {
    const nameAt = titled.findIndex(({ head }) => head?.key === 'name');
    const byName = new Map<string | undefined, string>(
      shown.map((id) => [state.cell(id, 'name').text.trim().toLowerCase(), id]),
    );
    const names = others.map((line) => line[nameAt]?.trim().toLowerCase());
    const added = new Set(names.filter((name) => !byName.has(name)));
    const hidden = rows.table.columns[0]?.cells.find(({ text }) => added.has(text.trim().toLowerCase()));
    if (hidden && shown.length < rows.table.elements.length) {
      state.notice = `Nothing was changed. The filter hides ${hidden.text}. Clear it, and paste again.`;
      return;
    }
    return pasteLines(
      state,
      others,
      titled,
      names.map((name) => byName.get(name)),
      true,
    );
  }
  if (lines.length === 1 && first.length === 1 && selected.length > 0) return fillCells(state, () => first[0] ?? '');
  const left = rows.table.columns.findIndex((_, column) => rows.isSelected({ column }));
  const columns = rows.table.columns.slice(left).map((head) => ({ title: head.label, head }));
  if (selected.length > 0 && selected.length % lines.length === 0)
    return pasteLines(
      state,
      selected.map((_, index) => lines[index % lines.length] ?? []),
      columns,
      selected,
    );
  pasteLines(state, lines, columns, shown.slice(rows.ids.indexOf(selected[0] ?? newRow)));
}
