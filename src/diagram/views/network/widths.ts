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

/** `whole` is the most that a name may claim in order not to wrap, and `max` the most that any text may. */
const limits = {
  busCard: { min: 116, forLoss: 150, max: 200 },
  column: { min: 40, whole: 72, max: 130 },
  adapter: { whole: 96 },
  detail: { short: 60, long: 112 },
} as const;

/** What a part needs: at least, for names on one line, for adapters side by side, for its details, and to fill the width. */
type Widths = Readonly<Record<'least' | 'names' | 'sideBySide' | 'details' | 'filling', number>>;

/** Returns the width of a card for each word of a text. A word also ends at a hyphen. */
function wordWidths(card: Card, text: string): readonly number[] {
  return text.split(/(?<=[ _-])/).map((word) => nameWidth({ ...card, name: word.trimEnd() }));
}

/** Returns the width at which the name wraps only after a space or hyphen, if it is long or a count, and no word is broken. */
function leastWidth(card: Card): number {
  const { whole } = card.style === 'adapter' ? limits.adapter : limits.column;
  const isCount = card.style === 'column' && card.toggle !== undefined;
  const names = nameWidth(card) <= whole && !isCount ? [nameWidth(card)] : wordWidths(card, card.name);
  return Math.min(limits.column.max, Math.max(...names, ...wordWidths({ ...card, bold: false }, card.detail ?? '')));
}

/** Returns the card at the top of a column. */
export function headOf({ card }: Column): Card {
  return { ...card, style: 'column', bold: true, detailPlace: 'below' };
}

/** Returns the width of adapters side by side. */
export function rowWidthOf(adapters: readonly Card[]): number {
  return sumBy(adapters, (adapter) => naturalWidth(adapter) + adapterGap) - adapterGap;
}

function widthsOfColumn(column: Column, leastForHeading: number): Widths {
  const { min, max } = limits.column;
  const head = headOf(column);
  const cells = [...groupBy(column.ports, ({ bus }) => bus).values()].map((ports) =>
    ports.flatMap(({ adapter }) => adapter ?? []),
  );
  const widest = (measure: (card: Card) => number): number =>
    Math.max(measure(head), ...cells.flat().map((adapter) => measure(adapter) + 2 * cellInset));
  const least = Math.max(min, leastForHeading, widest(leastWidth));
  const names = Math.max(
    least,
    Math.min(
      max,
      widest((card) => (card === head ? nameWidth(card) : naturalWidth(card))),
    ),
  );
  const sideBySide = Math.max(names, ...cells.map((adapters) => rowWidthOf(adapters) + 2 * cellInset));
  if (head.kind === 'outside') return { least, names, sideBySide, details: least, filling: least };
  // The text itself does not count, so that the columns keep their widths while a run changes it.
  const details = head.kind === 'storage' || head.toggle ? limits.detail.long : limits.detail.short;
  return { least, names, sideBySide, details, filling: max };
}

function widthsOfParts(buses: readonly Bus[], groups: readonly ColumnGroup[]): readonly Widths[] {
  const { min, forLoss, max } = limits.busCard;
  const least = Math.min(forLoss, Math.max(min, ...buses.flatMap((bus) => wordWidths(busTitleOf(bus), bus.card.name))));
  const names = Math.min(max, Math.max(min, ...buses.map(busCardWidth)));
  const columns = groups.flatMap(({ heading, columns: own }) =>
    own.map((column) => widthsOfColumn(column, heading ? Math.ceil(leastWidth(heading) / own.length) : 0)),
  );
  return [{ least, names, sideBySide: names, details: forLoss, filling: max }, ...columns];
}

/** Returns the width below which the picture scrolls sideways. */
export function leastWidthOf(buses: readonly Bus[], groups: readonly ColumnGroup[]): number {
  return sumBy(widthsOfParts(buses, groups), ({ least }) => least + columnGap) - columnGap;
}

/** Returns the width of the cards of the lines, followed by that of each column. */
export function shareWidth(buses: readonly Bus[], groups: readonly ColumnGroup[], width: number): readonly number[] {
  const parts = widthsOfParts(buses, groups);
  const available = width - (parts.length - 1) * columnGap;
  let widths = parts.map(({ least }) => least);
  for (const level of ['names', 'sideBySide', 'details', 'filling'] as const) {
    const missing = parts.map((part, index) => Math.max(0, part[level] - (widths[index] ?? 0)));
    const spare = Math.max(0, available - sum(widths));
    // Adapters are side by side in all columns or in none, so that equal cabling looks equal.
    if (level === 'sideBySide' && sum(missing) > spare) continue;
    const share = Math.min(1, spare / Math.max(1, sum(missing)));
    widths = widths.map((own, index) => own + Math.floor(share * (missing[index] ?? 0)));
  }
  return widths;
}
