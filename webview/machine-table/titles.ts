/** Finds the row of titles in pasted text, and the column with the names. The update matches the other columns. */

import type { ColumnHead } from '../../src/protocol/machine-table';
import { readClipboard, type TextRows } from '../../src/util/spreadsheet';

export interface TitledSheet {
  /** The rows above the titles, such as a heading. */
  readonly above: TextRows;
  readonly titles: readonly string[];
  /** The index of the column with the names; undefined if there is none. */
  readonly nameAt: number | undefined;
  readonly lines: TextRows;
}

/** What the table has where the text is pasted. */
export interface PasteTarget {
  readonly heads: readonly ColumnHead[];
  readonly selected: ColumnHead | undefined;
  /** The names of the virtual machines and the choices of the selected column. They can look like a title. */
  readonly values: readonly string[];
}

/** Titles are only looked for in so many rows. */
const maxHeadingRows = 10;

export const filledCells = (line: readonly string[] = []): readonly string[] =>
  line.filter((text) => text.trim() !== '');

/** Returns the letters and digits of a title in lower case, without a unit at its end. */
function keyOf(title: string): string {
  const key = title.toLowerCase().replace(/[^\p{L}\d]/gu, '');
  return key.replace(/(?<=.)(?:in)?[kmgt]i?b$/, '');
}

const keysOf = ({ label, titles = [] }: ColumnHead): readonly string[] => [...titles, label].map(keyOf);

function nameColumnIn(line: readonly string[], { heads, selected }: PasteTarget): number | undefined {
  const keys = line.map(keyOf);
  // Host can be the title of the names or of the owners. In the first column, the selection decides.
  const isOfSelected = selected !== undefined && selected.key !== 'name' && keysOf(selected).includes(keys[0] ?? '');
  if (isOfSelected && line.length === 1) return undefined;
  const nameKeys = heads.filter(({ key }) => key === 'name').flatMap(keysOf);
  return nameKeys.map((key) => keys.indexOf(key)).find((index) => index >= 0);
}

/** `isAtStart`: whether only a heading can be above the row. */
function isTitleRow(line: readonly string[], isAtStart: boolean, target: PasteTarget): boolean {
  const known = new Set(target.heads.flatMap(keysOf));
  const values = new Set(target.values.map((value) => value.toLowerCase()));
  const titles = line.filter((text) => known.has(keyOf(text)));
  const hasFigures = line.some((text) => /^\s*\d[\d\s.,]*(?:[kmgt]i?b)?\s*$/i.test(text));
  const hasNames = nameColumnIn(line, target) !== undefined;
  if (hasNames && titles.length > 1 && !hasFigures) return true;
  if (!isAtStart) return false;
  if (hasNames && titles.length > 2) return true;
  const clearTitles = titles.filter((text) => !values.has(text.trim().toLowerCase()));
  if (hasFigures || clearTitles.length === 0) return false;
  const beginsAsSelection = target.selected !== undefined && keysOf(target.selected).includes(keyOf(line[0] ?? ''));
  return hasNames || beginsAsSelection || clearTitles.length > 1;
}

function titledSheetIn(lines: TextRows, target: PasteTarget): TitledSheet | undefined {
  const first = lines.slice(0, maxHeadingRows);
  const sheets = first.flatMap((titles, index) => {
    const isAtStart = filledCells(first[index - 1]).length < filledCells(titles).length;
    if (!isTitleRow(titles, isAtStart, target)) return [];
    return {
      above: lines.slice(0, index),
      titles,
      nameAt: nameColumnIn(titles, target),
      lines: lines.slice(index + 1),
    };
  });
  // A heading such as "Server" looks like a single title.
  return sheets.find(({ titles, nameAt }) => nameAt !== undefined && filledCells(titles).length > 1) ?? sheets[0];
}

/** Returns undefined for cells without titles. Only the titles can show that a text is that of a CSV file. */
export function readTitledSheet(clipboard: string, target: PasteTarget): TitledSheet | undefined {
  const lines = readClipboard(clipboard);
  if (lines.length === 1 && lines[0]?.length === 1) return undefined;
  const separators = clipboard.includes('\t') ? [] : ([';', ','] as const);
  const ofFile = separators
    .map((separator) => titledSheetIn(readClipboard(clipboard, separator), target))
    .find((sheet) => sheet?.nameAt !== undefined && sheet.titles.length > 1);
  return ofFile ?? titledSheetIn(lines, target);
}
