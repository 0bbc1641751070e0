/** Shares the width of the Network view among the cards of the lines and the columns. All sizes are in px. */

import { groupBy, sum, sumBy } from '../../../util/arrays';
import { nameWidth, naturalWidth, type Card } from '../../layout/card';
import { busCardWidth, busTitleOf, type Bus } from './buses';
import type { Column } from './columns';
import type { ColumnGroup } from './groups';

export const columnGap = 4;
export const adapterGap = 2;
/** Space left and right of the adapters of a column, in which the line shows. */
export const cellInset = 2;

const limits = {
  busCard: { min: 120, forLoss: 150, max: 200 },
  column: { min: 40, max: 130 },
  /** Names up to this width count as short. */
  shortName: { head: 72, adapter: 96 },
  detail: { short: 60, long: 112 },
} as const;

/**
 * What the parts get width for, in this order. With `words`, no word is broken. With `fitting`, no short name of an
 * adapter wraps either, and with `shortNames` none of a column.
 */
const levels = ['words', 'fitting', 'shortNames', 'busNames', 'names', 'sideBySide', 'details', 'filling'] as const;

type Widths = Readonly<Record<(typeof levels)[number], number>>;

/** Returns the width of a card for the longest word of a text. A word also ends at a hyphen. */
function longestWordWidth(card: Card, text = card.name): number {
  const widths = text.split(/(?<=[ _-])/).map((word) => nameWidth({ ...card, name: word.trimEnd() }));
  return Math.min(limits.column.max, Math.max(...widths));
}

function unbrokenWidth(card: Card): number {
  return Math.max(longestWordWidth(card), longestWordWidth({ ...card, bold: false }, card.detail ?? ''));
}

function shortNameWidth(card: Card, limit: number): number {
  return nameWidth(card) <= limit ? nameWidth(card) : longestWordWidth(card);
}

/** Returns the card at the top of a column. */
export function headOf({ card }: Column): Card {
  return { ...card, style: 'column', bold: true, detailPlace: 'below' };
}

/** Returns the width of adapters side by side. */
export function rowWidthOf(adapters: readonly Card[]): number {
  return sumBy(adapters, (adapter) => naturalWidth(adapter) + adapterGap) - adapterGap;
}

/** Only `words` depends on the detail of the head, so that the columns mostly keep their widths while a run changes it. */
function widthsOfColumn(column: Column, forHeading: number): Widths {
  const { column: size, shortName, detail } = limits;
  const head = headOf(column);
  const cells = Array.from(groupBy(column.ports, ({ bus }) => bus).values(), (ports) =>
    ports.flatMap(({ adapter }) => adapter ?? []),
  );
  const widest = (forHead: number, measure: (adapter: Card) => number): number =>
    Math.max(size.min, forHeading, forHead, ...cells.flat().map((adapter) => measure(adapter) + 2 * cellInset));
  const forDetail = head.kind === 'storage' || head.toggle ? detail.long : detail.short;
  const forPaths = head.kind === 'storage' ? detail.short : 0;
  const grows = head.kind !== 'outside';
  return {
    words: widest(unbrokenWidth(head), unbrokenWidth),
    fitting: widest(Math.max(longestWordWidth(head), forPaths), (adapter) =>
      shortNameWidth(adapter, shortName.adapter),
    ),
    shortNames: shortNameWidth(head, shortName.head),
    busNames: 0,
    names: Math.min(size.max, widest(nameWidth(head), naturalWidth)),
    sideBySide: Math.max(0, ...cells.map((adapters) => rowWidthOf(adapters) + 2 * cellInset)),
    details: grows ? forDetail : 0,
    filling: grows ? Math.max(size.max, nameWidth(head)) : 0,
  };
}

function widthsOfBusCards(buses: readonly Bus[]): Widths {
  const { min, forLoss, max } = limits.busCard;
  const words = Math.max(min, ...buses.map((bus) => longestWordWidth(busTitleOf(bus))));
  const busNames = Math.min(max, Math.max(...buses.map((bus) => nameWidth(busTitleOf(bus)))));
  const names = Math.min(max, Math.max(...buses.map(busCardWidth)));
  return { words, fitting: words, shortNames: 0, busNames, names, sideBySide: 0, details: forLoss, filling: max };
}

function widthsOfParts(buses: readonly Bus[], groups: readonly ColumnGroup[]): readonly Widths[] {
  const ofColumns = groups.flatMap(({ heading, columns }) => {
    const forHeading = heading ? Math.ceil(longestWordWidth(heading) / columns.length) : 0;
    return columns.map((column) => widthsOfColumn(column, forHeading));
  });
  return [widthsOfBusCards(buses), ...ofColumns];
}

/** Whether the columns fit without a broken word, and without wrapping the short name of an adapter. */
export function fitsWidth(buses: readonly Bus[], groups: readonly ColumnGroup[], width: number): boolean {
  if (sumBy(groups, ({ columns }) => columns.length) * limits.column.min > width) return false;
  const parts = widthsOfParts(buses, groups);
  const forWords = sumBy(parts, ({ words }) => words);
  const forAdapters = sumBy(parts, ({ fitting }) => fitting);
  return Math.max(forWords, forAdapters) + (parts.length - 1) * columnGap <= width;
}

/** Counts the nodes that have a column of their own, with their name on one line. */
export function countNamedNodes(buses: readonly Bus[], groups: readonly ColumnGroup[], width: number): number {
  const [, ...widths] = shareWidth(buses, groups, width);
  const heads = groups.flatMap(({ columns }) => columns.map(headOf));
  return heads.filter((head, at) => head.kind === 'node' && !head.toggle && nameWidth(head) <= (widths[at] ?? 0))
    .length;
}

/** Returns the width of the cards of the lines, followed by that of each column. */
export function shareWidth(buses: readonly Bus[], groups: readonly ColumnGroup[], width: number): readonly number[] {
  const parts = widthsOfParts(buses, groups);
  const available = width - (parts.length - 1) * columnGap;
  let widths = parts.map(({ words }) => words);
  // A picture that scrolls anyway need not wrap its names.
  if (sum(widths) > available)
    return parts.map(({ words, fitting, shortNames }) => Math.max(words, fitting, shortNames));
  for (const level of levels) {
    const missing = parts.map((part, index) => Math.max(0, part[level] - (widths[index] ?? 0)));
    const spare = available - sum(widths);
    // Adapters are side by side in all columns or in none, so that equal cabling looks equal.
    if (level === 'sideBySide' && sum(missing) > spare) continue;
    const share = Math.min(1, spare / Math.max(1, sum(missing)));
    widths = widths.map((own, index) => own + Math.floor(share * (missing[index] ?? 0)));
  }
  return widths;
}
