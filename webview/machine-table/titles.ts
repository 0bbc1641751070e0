/** Finds the row of titles in pasted text, and the column with the names. The update matches the other columns. */

import type { ColumnHead } from '../../src/protocol/machine-table';
import { readClipboard, splitColumnKey, type TextRows } from '../../src/util/spreadsheet';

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

const keyOf = (title: string): string => splitColumnKey(title).key;

const keysOf = ({ label, titles = [] }: ColumnHead): readonly string[] => [...titles, label].map(keyOf);

function beginsAsSelection([first = '']: readonly string[], { selected }: PasteTarget): boolean {
  return selected !== undefined && keysOf(selected).includes(keyOf(first));
}

function nameColumnIn(line: readonly string[], target: PasteTarget): number | undefined {
  const { heads, selected } = target;
  const keys = line.map(keyOf);
  // Host can be the title of the names or of the owners. In the first column, the selection decides.
  const isOfSelected = selected?.key !== 'name' && beginsAsSelection(line, target);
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
  return hasNames || beginsAsSelection(line, target) || clearTitles.length > 1;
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

/** In a single column, a title looks like a value. It must be that of the selected column. Only names have a heading. */
function titledColumnIn(lines: TextRows, target: PasteTarget): TitledSheet | undefined {
  const sheet = titledSheetIn(lines, target);
  if (!sheet || !beginsAsSelection(sheet.titles, target)) return undefined;
  return sheet.nameAt !== undefined || sheet.above.length === 0 ? sheet : undefined;
}

/** Returns undefined for cells without titles. Only the titles can show that a text is that of a CSV file. */
export function readTitledSheet(clipboard: string, target: PasteTarget): TitledSheet | undefined {
  const lines = readClipboard(clipboard);
  if (lines.length === 1 && lines[0]?.length === 1) return undefined;
  const separators = clipboard.includes('\t') ? [] : ([';', ','] as const);
  const ofFile = separators
    .map((separator) => titledSheetIn(readClipboard(clipboard, separator), target))
    .find((sheet) => sheet?.nameAt !== undefined && sheet.titles.length > 1);
  if (ofFile) return ofFile;
  const isOneColumn = lines.every(({ length }) => length <= 1);
  return isOneColumn ? titledColumnIn(lines, target) : titledSheetIn(lines, target);
}
