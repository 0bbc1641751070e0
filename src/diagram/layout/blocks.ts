/**
 * The building blocks of all layouts. A block knows its size before it knows its place, so a view can try a layout and
 * choose another. All sizes are in px.
 */

import type { Box } from '../diagram';
import type { Tree } from '../paint/tree';
import { naturalWidth, layOutText, type Card, type CardText } from './card';

export interface Point {
  readonly x: number;
  readonly y: number;
}

/** A card with its place in the diagram. */
export interface PlacedCard extends Card, Box {
  /** undefined if the marks hold icon, name and state. */
  readonly text: CardText | undefined;
  /** Further drawing, relative to the card. */
  readonly marks: readonly Tree[];
}

/**
 * - `link` is a working connection, `partial` one that only some nodes have, and `broken` one that does not work.
 * - `enforced`, `implied`, `alternative` and `missing` are dependencies; `unmet` is one that keeps an application down.
 * - `bus` is a switch or network, and `failed` a connection through something that has failed.
 * - `move` leads from where something was to where it is.
 */
export type LineStyle =
  | 'link'
  | 'partial'
  | 'broken'
  | 'enforced'
  | 'implied'
  | 'alternative'
  | 'missing'
  | 'unmet'
  | 'bus'
  | 'failed'
  | 'move';

/** A line through points, with stretches that are horizontal or vertical. */
export interface Line {
  readonly points: Point[];
  /** For a part of a line that passes behind cards: the ends of the whole line. */
  readonly wholeEnds?: readonly Point[];
  readonly style: LineStyle;
  readonly start?: 'dot' | undefined;
  readonly end?: 'arrow' | undefined;
  readonly emphasis?: Card['emphasis'];
}

/** Everything that has been placed. Cards are in reading order; marks belong to no card. */
export interface Canvas {
  readonly cards: PlacedCard[];
  readonly lines: Line[];
  readonly marks: Tree[];
}

/** A part of a diagram that has a size, and can be placed. */
export interface LayoutBlock {
  readonly width: number;
  readonly height: number;
  /** Places the block with its top left corner at `x`, `y`. A frame grows to `height`, to match its neighbors. */
  place(canvas: Canvas, x: number, y: number, height?: number): void;
}

/** An empty block. */
export function space(width: number, height: number): LayoutBlock {
  return { width, height, place: () => undefined };
}

/** A card of a given width, as high as its text. */
export function cardBlock(card: Card, width: number, marks: readonly Tree[] = []): LayoutBlock {
  const text = layOutText(card, width);
  const { height } = text;
  return { width, height, place: (canvas, x, y) => canvas.cards.push({ ...card, x, y, width, height, text, marks }) };
}

/** A card that grows to the height of its neighbors, with its text in the middle. */
export function stretchedCard(card: Card, width: number): LayoutBlock {
  const own = layOutText(card, width);
  const place: LayoutBlock['place'] = (canvas, x, y, height = own.height) => {
    const text = { ...own, top: Math.floor((height - own.height) / 2) };
    canvas.cards.push({ ...card, x, y, width, height, text, marks: [] });
  };
  return { width, height: own.height, place };
}

/** A drawing that belongs to no card. */
export function markBlock(width: number, height: number, draw: (x: number, y: number) => readonly Tree[]): LayoutBlock {
  return { width, height, place: (canvas, x, y) => canvas.marks.push(...draw(x, y)) };
}

/** Puts a block in the middle of a width. */
export function centered(block: LayoutBlock, width: number): LayoutBlock {
  const shift = Math.floor((width - block.width) / 2);
  return { width, height: block.height, place: (canvas, x, y) => block.place(canvas, x + shift, y) };
}

/** Puts blocks below each other. Empty blocks take no gap. */
export function stack(all: readonly (LayoutBlock | undefined)[], gap: number): LayoutBlock {
  const blocks = all.filter((block): block is LayoutBlock => block !== undefined && block.height > 0);
  return {
    width: blocks.reduce((widest, { width }) => Math.max(widest, width), 0),
    height: Math.max(
      0,
      blocks.reduce((sum, { height }) => sum + height + gap, -gap),
    ),
    place: (canvas, x, top) => {
      let y = top;
      for (const block of blocks) {
        block.place(canvas, x, y);
        y += block.height + gap;
      }
    },
  };
}

/** Puts blocks side by side, all with the height of the highest. */
export function row(blocks: readonly LayoutBlock[], gap: number): LayoutBlock {
  const height = Math.max(0, ...blocks.map((block) => block.height));
  return {
    width: blocks.reduce((sum, { width }) => sum + width + gap, -gap),
    height,
    place: (canvas, left, y) => {
      let x = left;
      for (const block of blocks) {
        block.place(canvas, x, y, height);
        x += block.width + gap;
      }
    },
  };
}

/** Puts blocks side by side as far as they fit, and the others into further rows. */
export function flow(blocks: readonly LayoutBlock[], width: number, gap: number, rowGap: number): LayoutBlock {
  return stack(
    wrapRows(blocks, width, gap).map((some) => row(some, gap)),
    rowGap,
  );
}

/** Splits items into rows of at most `width`. */
export function wrapRows<T extends { readonly width: number }>(items: readonly T[], width: number, gap: number): T[][] {
  const rows: T[][] = [];
  let used = Infinity;
  for (const item of items) {
    if (used + gap + item.width > width) {
      rows.push([]);
      used = -gap;
    }
    rows.at(-1)?.push(item);
    used += gap + item.width;
  }
  return rows;
}

/** Returns the number of columns for `count` items of at least `minWidth`, so that the rows are about equally full. */
export function columnsFor(count: number, width: number, minWidth: number, gap: number): number {
  const fitting = Math.max(1, Math.floor((width + gap) / (minWidth + gap)));
  return count === 0 ? 1 : Math.ceil(count / Math.ceil(count / fitting));
}

/** Lays items out in equal columns that fill the width. */
export function grid<T>(
  items: readonly T[],
  { width, columns, gap }: { readonly width: number; readonly columns: number; readonly gap: number },
  blockOf: (item: T, width: number) => LayoutBlock,
): LayoutBlock {
  const each = Math.floor((width - (columns - 1) * gap) / columns);
  const rows = Array.from({ length: Math.ceil(items.length / columns) }, (_, index) =>
    row(
      items.slice(index * columns, (index + 1) * columns).map((item) => blockOf(item, each)),
      gap,
    ),
  );
  return stack(rows, gap);
}

export const cardGap = 5;
export const minCardWidth = 140;
const maxCardWidth = 240;

/** Lays out cards of the same width and form inside a frame: with one line each or with two, whichever is lower. */
export function cardGrid(cards: readonly Card[], width: number): LayoutBlock {
  const gridWith = (detailPlace: Card['detailPlace'], maxWidth: number): LayoutBlock => {
    const all = cards.map((card) => ({ ...card, detailPlace }));
    const widest = all.reduce((max, card) => Math.max(max, naturalWidth(card)), minCardWidth);
    const columns = columnsFor(all.length, width, Math.min(maxWidth, widest), cardGap);
    return grid(all, { width, columns, gap: cardGap }, cardBlock);
  };
  const [oneLine, twoLines] = [gridWith('auto', width), gridWith('below', maxCardWidth)];
  return oneLine.height <= twoLines.height ? oneLine : twoLines;
}

/** Space between a frame and its content. */
export const padding = 6;

/** A card that holds other blocks below its title. `reserved`: px of the title that something else uses. */
export function frame(
  card: Card,
  width: number,
  content: LayoutBlock,
  { inset = padding, reserved = 0 } = {},
): LayoutBlock {
  const text = layOutText(card, width, reserved);
  const own = text.height + (content.height > 0 ? content.height + inset : 0);
  return {
    width,
    height: own,
    place: (canvas, x, y, height = own) => {
      canvas.cards.push({ ...card, x, y, width, height, text, marks: [] });
      content.place(canvas, x + inset, y + text.height);
    },
  };
}
