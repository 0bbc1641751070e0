/** Fits text and the columns of a table into the width of a terminal. */

import stringWidth from 'string-width';
import wrapAnsi from 'wrap-ansi';
import { sumBy } from '../../util/arrays';

const noBreakSpace = '\u00A0';

const spaceBeforeUnit = /(?<=\d) (?=(?:s|min|h|d|[MGT]B)\b|%)/g;

/** Keeps a number on the same line as its unit. */
function joinUnits(text: string): string {
  return text.replace(spaceBeforeUnit, noBreakSpace);
}

/** Wraps a text at spaces. A word that is too long, such as a path, stays whole unless `breaksWords` is set. */
export function wrapWords(text: string, width: number, { breaksWords = false } = {}): readonly string[] {
  if (stringWidth(text) <= width) return [text];
  return wrapAnsi(joinUnits(text), Math.max(width, 1), { hard: breaksWords }).replaceAll(noBreakSpace, ' ').split('\n');
}

/** Replaces the end of a text that is too long by an ellipsis. */
export function cutToWidth(text: string, width: number): string {
  if (stringWidth(text) <= width) return text;
  const options = { hard: true, wordWrap: false, trim: false };
  const [first = ''] = wrapAnsi(text.slice(0, 2 * width), Math.max(width - 1, 1), options).split('\n');
  return `${first}…`;
}

/** A column with a longer word is not made narrower than this, even if the table is then too wide. */
const minColumnWidth = 8;

/** Narrows the widest columns, each at most to its minimum, until they fit. */
function narrowed(widths: readonly number[], minimums: readonly number[], available: number): readonly number[] {
  const limitedTo = (limit: number): readonly number[] =>
    widths.map((width, column) => Math.min(width, Math.max(limit, minimums[column] ?? 0)));
  let limit = available;
  while (limit > 0 && sumBy(limitedTo(limit), (width) => width) > available) limit -= 1;
  return limitedTo(limit);
}

/** Returns the width of each column of cells. Words are only broken if the longest ones do not fit side by side. */
export function fitColumns(
  columns: readonly (readonly string[])[],
  available: number,
  measure: (text: string) => number,
): readonly number[] {
  const widest = (texts: readonly string[]): number => texts.reduce((max, text) => Math.max(max, measure(text)), 0);
  const widths = columns.map(widest);
  if (sumBy(widths, (width) => width) <= available) return widths;
  const longestWords = columns.map((cells) => widest(cells.flatMap((cell) => joinUnits(cell).split(' '))));
  const atWords = narrowed(widths, longestWords, available);
  return narrowed(
    atWords,
    widths.map(() => minColumnWidth),
    available,
  );
}
