/** Lays out the Network view: lines from left to right, columns from top to bottom, and their crossings. Sizes are in px. */

import { groupBy, sum } from '../../../util/arrays';
import type { Box } from '../../diagram';
import { cardBlock, row, stack, type Canvas, type LayoutBlock, type LineStyle, type Point } from '../../layout/blocks';
import { layOutText, lineHeight, naturalWidth, type Card } from '../../layout/card';
import { smallGlyph } from '../../paint/cards';
import { filledBox } from '../../paint/marks';
import { stateLook } from '../../paint/states';
import type { Tree } from '../../paint/tree';
import type { ShownLink } from '../overview/sites';
import { changedFirst } from '../roles';
import type { PreviewInput } from '../selection';
import { busCardBlock, type Bus } from './buses';
import type { Column, Port } from './columns';
import type { ColumnGroup } from './groups';
import { headingsBlock } from './headings';
import { uplinkLines, uplinksWidth, type Uplink } from './uplinks';
import { adapterGap, cellInset, columnGap, headOf, rowWidthOf, shareWidth } from './widths';

export interface Grid {
  readonly buses: readonly Bus[];
  readonly groups: readonly ColumnGroup[];
  readonly uplinks: readonly Uplink[];
  readonly siteLinks: readonly ShownLink[];
}

/** A column with its left edge, relative to the picture. */
interface SizedColumn {
  readonly column: Column;
  readonly x: number;
  readonly width: number;
  /** By the id of the line. */
  readonly cells: ReadonlyMap<string, LayoutBlock>;
}

const rowGap = 7;
/** Keeps high stacks of adapters on different lines apart. */
const cellMargin = 6;
const dotSize = 9;
/** The lines below the name of a column. A run keeps them free for what happens, so that the rows stay in place. */
const detailLines = { atRest: 4, inRun: 3 } as const;

/** Draws a connection without an adapter around a point. */
export function dot(x: number, y: number): Tree {
  return filledBox(x - dotSize / 2, y - dotSize / 2, dotSize, dotSize, 'muted');
}

/** Adapters are side by side if they fit, and else below each other. */
function cellBlock(ports: readonly [Port, ...Port[]], width: number): LayoutBlock {
  const adapters = ports.flatMap(({ adapter }) => adapter ?? []);
  if (adapters.length === 0) {
    const problem = stateLook(ports[0].problem);
    const size = problem ? 13 : dotSize;
    const place: LayoutBlock['place'] = (canvas, left, top) => {
      const x = left + size / 2;
      const y = top + size / 2;
      canvas.marks.push(problem ? smallGlyph(problem, x, y) : dot(x, y));
    };
    return { width: size, height: size, place };
  }
  if (rowWidthOf(adapters) <= width) {
    const blocks = adapters.map((adapter) => cardBlock(adapter, naturalWidth(adapter)));
    return row(blocks, adapterGap);
  }
  const each = Math.min(width, Math.max(...adapters.map(naturalWidth)));
  // The badge of a finding is above its adapter, where it must not meet the line.
  const blocks = changedFirst(adapters, ({ emphasis }) => emphasis === 'warned').map((adapter) =>
    cardBlock(adapter, each),
  );
  return stack(blocks, adapterGap);
}

/** Draws a straight line from `start` to the last of some boxes, and leaves a gap for each. */
function drawThrough(canvas: Canvas, start: Point, boxes: readonly Box[], axis: 'x' | 'y', style: LineStyle): void {
  let from = start[axis];
  for (const box of boxes) {
    // Lines are painted half a px further, where they would cover the border of a box.
    const points = [from, box[axis]].map((at) => ({ ...start, [axis]: at - 0.5 }));
    canvas.lines.push({ points, wholeEnds: [start], style });
    from = box[axis] + (axis === 'x' ? box.width : box.height);
  }
}

function middleOf({ x, width }: SizedColumn): number {
  return x + Math.floor(width / 2);
}

function sizeColumns(groups: readonly ColumnGroup[], widths: readonly number[], left: number): readonly SizedColumn[] {
  return groups
    .flatMap(({ columns }) => columns)
    .map((column, index) => {
      const width = widths[index] ?? 0;
      const ports = [...groupBy(column.ports, ({ bus }) => bus)];
      const cells = new Map(ports.map(([bus, some]) => [bus, cellBlock(some, width - 2 * cellInset)]));
      return { column, x: left + sum(widths.slice(0, index)) + index * columnGap, width, cells };
    });
}

/** Returns the longest card of a column that stays short, or else its shortest. */
function fittedHead({ column, x, width }: SizedColumn, maxLines: number) {
  const cards = [column.card, ...(column.shorterCards ?? [])].map((card) => headOf({ ...column, card }));
  const isShort = (card: Card): boolean =>
    layOutText(card, width).lines.filter(({ isDetail }) => isDetail).length <= maxLines;
  const card = cards.find(isShort) ?? cards.at(-1) ?? column.card;
  return { ...card, x, width, text: layOutText(card, width), marks: [] };
}

/** The headings, and the cards of the columns. */
function headerBlock({ groups, siteLinks }: Grid, columns: readonly SizedColumn[], input: PreviewInput): LayoutBlock {
  const headings = groups.flatMap(({ heading, columns: own }) => {
    const sized = columns.filter(({ column }) => own.includes(column));
    const width = sum(sized.map((each) => each.width + columnGap)) - columnGap;
    return heading ? [{ card: heading, x: sized[0]?.x ?? 0, width }] : [];
  });
  const isStepping = input.source.run !== undefined && input.options.isImage !== true;
  const maxLines = isStepping ? detailLines.inRun : detailLines.atRest;
  const heads = columns.map((column) => fittedHead(column, maxLines));
  const kept = heads.map(
    (head) => layOutText({ ...head, detail: undefined }, head.width).height + maxLines * lineHeight - 2,
  );
  const height = Math.max(...heads.map(({ text }) => text.height), ...(isStepping ? kept : []));
  const width = Math.max(...heads.map((head) => head.x + head.width));
  const place: LayoutBlock['place'] = (canvas, left, y) => {
    for (const head of heads) canvas.cards.push({ ...head, x: left + head.x, y, height });
  };
  return stack([headingsBlock(headings, siteLinks, width), { width, height, place }], 4);
}

function drawBus(canvas: Canvas, bus: Bus, start: Point, cells: readonly Box[]): void {
  const style = bus.isDown ? 'failed' : 'bus';
  const [first, ...others] = cells;
  if (bus.type === 'switch' || bus.type === 'network') drawThrough(canvas, start, cells, 'x', style);
  if (bus.type === 'cable' && first) drawThrough(canvas, { ...start, x: first.x + first.width }, others, 'x', style);
}

/** Lays out the picture. It is wider than the input asks for if its columns do not fit. */
export function gridBlock(grid: Grid, input: PreviewInput): LayoutBlock & { readonly headerHeight: number } {
  const { buses, groups, uplinks } = grid;
  const indent = uplinksWidth(uplinks);
  const [cardWidth = 0, ...widths] = shareWidth(buses, groups, input.width - indent);
  const columns = sizeColumns(groups, widths, indent + cardWidth + columnGap);
  const header = headerBlock(grid, columns, input);
  const rows = buses.map((bus) => {
    const card = busCardBlock(bus, cardWidth, input);
    const heights = columns.map(({ cells }) => cells.get(bus.card.id)?.height ?? 0);
    return { bus, card, height: Math.max(card.height, Math.max(...heights) + cellMargin) };
  });
  const place: LayoutBlock['place'] = (canvas, left, top) => {
    header.place(canvas, left, top);
    const cards: Box[] = [];
    const placed: (Box & { readonly column: SizedColumn; readonly isProposed: boolean })[] = [];
    let rowTop = top + header.height + rowGap;
    for (const { bus, card, height } of rows) {
      const y = rowTop + Math.floor(height / 2);
      const cardBox = { x: left + indent, y: y - Math.floor(card.height / 2), width: cardWidth, height: card.height };
      card.place(canvas, cardBox.x, cardBox.y);
      const cells = columns.flatMap((column) => {
        const cell = column.cells.get(bus.card.id);
        if (!cell) return [];
        const corner = { x: left + middleOf(column) - Math.floor(cell.width / 2), y: y - Math.floor(cell.height / 2) };
        cell.place(canvas, corner.x, corner.y);
        const ports = column.column.ports.filter((port) => port.bus === bus.card.id);
        const isProposed = ports.every(({ adapter }) => adapter?.emphasis === 'proposed');
        return [{ ...corner, width: cell.width, height: cell.height, column, isProposed }];
      });
      drawBus(canvas, bus, { x: cardBox.x + cardWidth, y }, cells);
      cards.push(cardBox);
      placed.push(...cells);
      rowTop += height + rowGap;
    }
    for (const [sized, cells] of groupBy(placed, ({ column }) => column)) {
      const { id, card } = sized.column;
      const isOff = card.state === 'down' || card.state === 'failed' || input.previewed.has(id);
      const start = { x: left + middleOf(sized), y: top + header.height };
      // No cable leads to the place where an adapter only belongs.
      const last = cells.findLastIndex(({ isProposed }) => !isProposed);
      drawThrough(canvas, start, cells.slice(0, last + 1), 'y', isOff ? 'broken' : 'link');
    }
    canvas.lines.push(...uplinkLines(uplinks, cards));
  };
  const rowsHeight = sum(rows.map(({ height }) => height + rowGap));
  return { width: header.width, height: header.height + rowsHeight, headerHeight: header.height + 3, place };
}
