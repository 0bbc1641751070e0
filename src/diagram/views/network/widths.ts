/** Shares the width of the Network view among the cards of the lines and the columns. All sizes are in px. */

import { groupBy, sum, sumBy } from '../../../util/arrays';
import { nameWidth, naturalWidth, type Card } from '../../layout/card';
import { busCardWidth, type Bus } from './buses';
import type { Column } from './columns';
import type { ColumnGroup } from './groups';

export const columnGap = 4;
export const adapterGap = 2;
/** Space left and right of the adapters of a column, in which the line shows. */
export const cellInset = 2;

/** `whole` is the most that a name may claim in order not to wrap, and `max` the most that any text may. */
const limits = {
  busCard: { min: 116, max: 190 },
  column: { min: 40, whole: 72, max: 130 },
} as const;

/** What a part needs: at least, for text that does not wrap, for adapters side by side, and to fill the width. */
type Widths = readonly [least: number, unwrapped: number, sideBySide: number, filling: number];

/** Returns the width at which the name wraps only after a space or hyphen, if it is long, and no word is broken. */
function leastWidth(card: Card): number {
  const { whole, max } = limits.column;
  const names = nameWidth(card) <= whole ? [card.name] : card.name.split(/(?<=[ _-])/);
  const words = (card.detail ?? '').split(/(?<=[ _-])/);
  const widths = [
    ...names.map((name) => nameWidth({ ...card, name: name.trimEnd() })),
    ...words.map((word) => nameWidth({ ...card, name: word.trimEnd(), bold: false })),
  ];
  return Math.min(max, Math.max(...widths));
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
  const unwrapped = Math.max(least, Math.min(max, widest(naturalWidth)));
  const sideBySide = Math.max(unwrapped, ...cells.map((adapters) => rowWidthOf(adapters) + 2 * cellInset));
  return [least, unwrapped, sideBySide, column.card.kind === 'outside' ? sideBySide : Math.max(sideBySide, max)];
}

function widthsOfParts(buses: readonly Bus[], groups: readonly ColumnGroup[]): readonly Widths[] {
  const { min, max } = limits.busCard;
  const unwrapped = Math.min(max, Math.max(min, ...buses.map(busCardWidth)));
  const columns = groups.flatMap(({ heading, columns: own }) =>
    own.map((column) => widthsOfColumn(column, heading ? Math.ceil(leastWidth(heading) / own.length) : 0)),
  );
  return [[min, unwrapped, unwrapped, max], ...columns];
}

/** Returns the width below which the picture scrolls sideways. */
export function leastWidthOf(buses: readonly Bus[], groups: readonly ColumnGroup[]): number {
  return sumBy(widthsOfParts(buses, groups), ([least]) => least + columnGap) - columnGap;
}

/** Returns the width of the cards of the lines, followed by that of each column. */
export function shareWidth(buses: readonly Bus[], groups: readonly ColumnGroup[], width: number): readonly number[] {
  const parts = widthsOfParts(buses, groups);
  const available = width - (parts.length - 1) * columnGap;
  let widths = parts.map(([least]) => least);
  for (const level of [1, 2, 3] as const) {
    const missing = parts.map((part, index) => part[level] - (widths[index] ?? 0));
    const spare = Math.max(0, available - sum(widths));
    // Adapters are side by side in all columns or in none, so that equal cabling looks equal.
    if (level === 2 && sum(missing) > spare) continue;
    const share = Math.min(1, spare / Math.max(1, sum(missing)));
    widths = widths.map((own, index) => own + Math.floor(share * (missing[index] ?? 0)));
  }
  return widths;
}
