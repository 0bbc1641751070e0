/**
 * Lays out a graph downwards within a width. The engine chooses layers and order; a layer that is too wide wraps into
 * several rows. A box can hold a graph of its own, whose arrows continue in the graph around it. Sizes are in px.
 */

import { groupBy } from '../../util/arrays';
import { wrapRows, type LayoutBlock, type Canvas } from './blocks';
import type { LayoutEngine, LayoutGraph, LayerPosition } from './engine';
import { routeArrows, type Arrow, type ArrowStart } from './routes';

export interface GraphBlock extends LayoutBlock {
  /** The arrows that leave at the bottom. Those of a fork start at one `x` and are marked as such. */
  readonly exits: readonly { readonly arrow: Arrow; readonly x: number; readonly isFork?: boolean }[];
}

export interface GraphNode {
  readonly id: string;
  /** Ids that its arrows lead to. */
  readonly targets: readonly string[];
  /** For a card: the width that it needs, and the least to which it can wrap. It takes the width that it is given. */
  readonly widths?: { readonly natural: number; readonly least: number } | undefined;
  /** Returns the box at a width; any other box than a card may be narrower. */
  blockOf(width: number): GraphBlock;
}

/** Without a `column`, the boxes of a layer are side by side in the middle. */
export type Layer = readonly { readonly node: GraphNode; readonly column?: number }[];

const gap = 16;
const trackGap = 7;
/** Cards are widened to match the others up to this width. */
const maxEvenWidth = 168;
const maxShrunkWidth = 240;
/** Widths that are kept free for lines beside the rows. They are tried in turn until the lines fit. */
const reserves = [0, 16, 40, 72];

/** The engine takes seconds for larger graphs. These are layered by their longest paths, in the order of the file. */
const maxEngineNodes = 80;

function byLongestPath({ count, arrows }: LayoutGraph): readonly LayerPosition[] {
  const positions = Array.from({ length: count }, (_, column) => ({ layer: 0, column, waiting: 0 }));
  const sources = groupBy(arrows, ([, to]) => to);
  for (const [from] of arrows) if (positions[from]) positions[from].waiting += 1;
  const ready = positions.filter(({ waiting }) => waiting === 0);
  for (const { column, layer } of ready) {
    for (const source of sources.get(column)?.flatMap(([from]) => positions[from] ?? []) ?? []) {
      source.layer = Math.min(source.layer, layer - 1);
      source.waiting -= 1;
      if (source.waiting === 0) ready.push(source);
    }
  }
  return positions;
}

export async function layersOf(nodes: readonly GraphNode[], engine: LayoutEngine): Promise<readonly Layer[]> {
  const indexes = new Map(nodes.map(({ id }, index) => [id, index]));
  const arrows = nodes.flatMap(({ targets }, from) =>
    [...new Set(targets)].flatMap((id) => {
      const to = indexes.get(id);
      return to === undefined || to === from ? [] : [[from, to] as const];
    }),
  );
  if (arrows.length === 0) return [nodes.map((node) => ({ node }))];
  const graph = { count: nodes.length, arrows };
  const isLarge = nodes.length > maxEngineNodes;
  const positions = isLarge ? byLongestPath(graph) : await engine.layout(graph);
  const placed = nodes.map((node, index) => ({ node, layer: 0, column: 0, ...positions[index] }));
  placed.sort((one, other) => one.layer - other.layer || one.column - other.column);
  const layers = [...groupBy(placed, ({ layer }) => layer).values()];
  return isLarge ? layers.map((layer) => layer.map(({ node }) => ({ node }))) : layers;
}

interface Placed {
  readonly id: string;
  readonly block: GraphBlock;
  readonly width: number;
  /** The preferred x of its middle, counted from the middle of the graph. */
  readonly preferredX: number | undefined;
  left: number;
}

function totalWidth(widths: readonly number[]): number {
  return widths.reduce((sum, width) => sum + width + gap, -gap);
}

/** Returns the boxes of a layer. Cards get even widths if there is space, and narrower ones if that saves a row. */
function blocksOf(layer: Layer, even: number, width: number): readonly GraphBlock[] {
  const others = layer.map(({ node }) => (node.widths ? undefined : node.blockOf(width)));
  const widthsWith = (least: number, max: number): number[] =>
    layer.map(({ node: { widths } }, index) =>
      widths
        ? Math.min(width, Math.max(widths.least, Math.min(max, Math.max(least, widths.natural))))
        : (others[index]?.width ?? 0),
    );
  let chosen = widthsWith(even, width);
  for (let max = maxShrunkWidth; max > 0 && totalWidth(chosen) > width; max -= 8) chosen = widthsWith(0, max);
  if (totalWidth(chosen) > width) {
    // The layer wraps. Most cards get one width, so that they form columns with gaps for the lines.
    const naturals = layer.flatMap(({ node }) => node.widths?.natural ?? []).sort((one, other) => one - other);
    chosen = widthsWith(naturals[Math.floor(naturals.length * 0.8)] ?? 0, width);
  }
  return layer.map(({ node }, index) => others[index] ?? node.blockOf(chosen[index] ?? width));
}

/** Puts the boxes of a row as near to their preferred places as the width and their neighbors allow. */
function spread(row: readonly Placed[], width: number): void {
  const wanted = row.map(({ preferredX, width: own }) => (width - own) / 2 + (preferredX ?? 0));
  const pushRight = (lefts: readonly number[]): number[] => {
    let free = 0;
    return row.map((box, index) => {
      const left = Math.max(free, lefts[index] ?? 0);
      free = left + box.width + gap;
      return left;
    });
  };
  const pushLeft = (lefts: readonly number[]): number[] => {
    let free = width;
    const reversed = row.toReversed().map((box, index) => {
      const left = Math.min(free - box.width, lefts[row.length - 1 - index] ?? 0);
      free = left - gap;
      return left;
    });
    return reversed.reverse();
  };
  let packed = (width - totalWidth(row.map((box) => box.width))) / 2;
  const [one, other] = [pushLeft(pushRight(wanted)), pushRight(pushLeft(wanted))];
  for (const [index, box] of row.entries()) {
    box.left = Math.floor(box.preferredX === undefined ? packed : ((one[index] ?? 0) + (other[index] ?? 0)) / 2);
    packed += box.width + gap;
  }
}

function rowsOf(layers: readonly Layer[], width: number): readonly (readonly Placed[])[] {
  const all = layers.flat();
  const even = Math.min(
    maxEvenWidth,
    all.reduce((max, { node }) => Math.max(max, node.widths?.natural ?? 0), 0),
  );
  const columns = all.flatMap(({ column }) => column ?? []);
  const [first, last] = [Math.min(...columns), Math.max(...columns)];
  const pitch = Math.min(even + gap, Math.max(0, width - even) / Math.max(1, last - first));
  return layers.flatMap((layer) => {
    const boxes = blocksOf(layer, even, width).map((block, index): Placed => {
      const { node, column } = layer[index] ?? {};
      const preferredX = column === undefined ? undefined : (column - (first + last) / 2) * pitch;
      return { id: node?.id ?? '', block, width: block.width, preferredX, left: 0 };
    });
    const wrapped = wrapRows(boxes, width, gap);
    const rows =
      wrapped.length > 1 ? wrapped.map((row) => row.map((box) => ({ ...box, preferredX: undefined }))) : wrapped;
    for (const row of rows) spread(row, width);
    return rows;
  });
}

function arrange(layers: readonly Layer[], width: number, reserve: number) {
  const rows = rowsOf(layers, width - reserve);
  const spans = rows.map((row, index) =>
    row.map(({ id, left, width: own }) => ({ id, left, right: left + own, row: index })),
  );
  const targets = new Map(spans.flat().map((span) => [span.id, span]));
  const departures = rows.flatMap((boxes, row) =>
    boxes.flatMap(({ block, left }) =>
      block.exits.map(({ arrow, x, isFork }): ArrowStart => {
        const net = isFork === true ? `from ${arrow.from}` : `${arrow.line.style} to ${arrow.to}`;
        return { arrow, x: left + x, row, net, target: targets.get(arrow.to) };
      }),
    ),
  );
  return { rows, spans, ...routeArrows(spans, departures, width) };
}

/** Returns the graph as one block of at most `width`. */
export function layeredBlock(layers: readonly Layer[], width: number): GraphBlock {
  let arranged = arrange(layers, width, 0);
  for (const reserve of reserves.slice(1)) if (arranged.isCrowded) arranged = arrange(layers, width, reserve);
  const { rows, spans, routes, tracks } = arranged;

  const channelTops: number[] = [];
  const rowTops: number[] = [];
  let bottom = 0;
  for (const [index, count] of tracks.entries()) {
    const isInner = index > 0 && index < rows.length;
    channelTops.push(bottom);
    bottom += count > 0 ? count * trackGap + (index < rows.length ? 18 : 6) : isInner ? 18 : 0;
    rowTops.push(bottom);
    bottom += Math.max(0, ...(rows[index] ?? []).map(({ block }) => block.height));
  }
  const xs = [
    ...spans.flat().flatMap(({ left, right }) => [left, right]),
    ...routes.flatMap(({ turns }) => turns.flatMap(({ x }) => [x - 2, x + 2])),
  ];
  const start = xs.reduce((least, x) => Math.min(least, x), width);
  const end = xs.reduce((max, x) => Math.max(max, x), start);

  const place = (canvas: Canvas, left: number, top: number): void => {
    const shift = left - start;
    for (const [index, row] of rows.entries()) {
      for (const box of row) box.block.place(canvas, shift + box.left, top + (rowTops[index] ?? 0));
    }
    for (const { departure, turns, x } of routes) {
      const { points } = departure.arrow.line;
      let at = departure.x;
      for (const turn of turns) {
        const y = top + (channelTops[turn.channel] ?? 0) + 8 + turn.track * trackGap;
        points.push({ x: shift + at, y }, { x: shift + turn.x, y });
        at = turn.x;
      }
      if (!departure.target) continue;
      points.push({ x: shift + x, y: top + (rowTops[departure.target.row] ?? 0) - 1 });
      canvas.lines.push(departure.arrow.line);
    }
  };
  const exits = routes.flatMap(({ departure, x }) =>
    departure.target ? [] : [{ arrow: departure.arrow, x: x - start }],
  );
  return { width: end - start, height: bottom, place, exits };
}
