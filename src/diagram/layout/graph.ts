/** Lays out a graph of boxes for a width. */

import { sumBy } from '../../util/arrays';
import { cardBlock, type LayoutBlock, type Line } from './blocks';
import { naturalWidth, type Card } from './card';
import { countCrossings } from './crossings';
import { boxGap, layerGap, type GraphLayout, type LayoutEngine, type LayoutGraph } from './engine';
import { wrappedLayers } from './layers';
import { allOfThese, boxBlock, widthOfBox, type CardBox } from './tagged-card';

/** An arrow between two nodes, by their indexes. */
export interface GraphArrow extends Pick<Line, 'style' | 'emphasis'> {
  readonly from: number;
  readonly to: number;
  /** It means something else than the other arrows of its node. */
  readonly isDistinct?: boolean;
}

export interface BoxGraph extends Pick<LayoutGraph, 'layers' | 'keepsOrder'> {
  /** A plain card is a gate. A function lays out its own block, up to a width. */
  readonly nodes: readonly (CardBox | Card | ((maxWidth: number) => LayoutBlock))[];
  readonly arrows: readonly GraphArrow[];
}

/** Texts wrap in a box that would be wider than `maxBoxWidth` px. */
export interface Arrangement {
  readonly direction: LayoutGraph['direction'];
  readonly maxBoxWidth: number;
  readonly isCompact?: boolean;
}

const wide: Arrangement = { direction: 'DOWN', maxBoxWidth: 248 };
const compact: Arrangement = { direction: 'DOWN', maxBoxWidth: 176, isCompact: true };
const narrow: Arrangement = { direction: 'DOWN', maxBoxWidth: 136, isCompact: true };

/** Both lists go from the best to the worst. */
const downward = [wide, compact, narrow] as const;
const arrangements: readonly [Arrangement, ...Arrangement[]] = [
  wide,
  { direction: 'RIGHT', maxBoxWidth: 248 },
  compact,
  narrow,
  { direction: 'RIGHT', maxBoxWidth: 136 },
];

/** One box, or one above another, needs no layout engine. */
function trivialLayout({ boxes: [upper, lower, third], arrows }: LayoutGraph): GraphLayout | undefined {
  const [width = 0, height = 0] = upper ?? [];
  if (!lower) return arrows.length === 0 ? { width, height, corners: [{ x: 0, y: 0 }], routes: [] } : undefined;
  if (third || arrows.join() !== '0,1') return undefined;
  const [x, y] = [Math.max(width, lower[0]) / 2, height + layerGap];
  const corners = [
    { x: x - width / 2, y: 0 },
    { x: x - lower[0] / 2, y },
  ];
  return {
    width: 2 * x,
    height: y + lower[1],
    corners,
    routes: [
      [
        { x, y: height },
        { x, y },
      ],
    ],
  };
}

function blocksOf({ nodes, arrows }: BoxGraph, { direction, maxBoxWidth }: Arrangement): readonly LayoutBlock[] {
  return nodes.map((node, index) => {
    if (typeof node === 'function') return node(maxBoxWidth);
    if (!('rows' in node)) return cardBlock(node, Math.max(36, naturalWidth(node)));
    // A line at the side of a box would seem to belong to one row.
    const hasSideLine = direction === 'RIGHT' && arrows.some(({ from, to }) => from === index || to === index);
    const box = hasSideLine && node.rows.length > 1 ? { ...node, heading: node.heading ?? allOfThese } : node;
    return boxBlock(box, widthOfBox(box, maxBoxWidth));
  });
}

/** Estimates the size of a downward graph from its layers, without the engine. Lines that bend or pass a layer add to it. */
export function leastSizeOf(graph: BoxGraph, maxBoxWidth: number): Pick<LayoutBlock, 'width' | 'height'> {
  const blocks = blocksOf(graph, { direction: 'DOWN', maxBoxWidth });
  const widths = blocks.map(({ width }) => width);
  const layers = wrappedLayers(widths, graph.arrows, Infinity).map((layer) =>
    layer.flatMap((box) => blocks[box] ?? []),
  );
  return {
    width: Math.max(...layers.map((layer) => sumBy(layer, ({ width }) => width + boxGap) - boxGap)),
    height: sumBy(layers, (layer) => Math.max(...layer.map(({ height }) => height)) + layerGap) - layerGap,
  };
}

export async function arrangeGraph(
  boxGraph: BoxGraph,
  arrangement: Arrangement,
  engine: LayoutEngine,
): Promise<LayoutBlock & GraphLayout> {
  const { arrows, layers, keepsOrder } = boxGraph;
  const { direction, isCompact = false } = arrangement;
  const blocks = blocksOf(boxGraph, arrangement);
  const graph: LayoutGraph = {
    direction,
    isCompact,
    layers,
    keepsOrder,
    boxes: blocks.map(({ width, height }) => [width, height]),
    arrows: arrows.map(({ from, to, isDistinct }) => (isDistinct === true ? [from, to, true] : [from, to])),
  };
  const layout = trivialLayout(graph) ?? (await engine.layout(graph));
  const inReadingOrder = layout.corners
    .map((corner, index) => ({ ...corner, block: blocks[index] }))
    .sort((one, other) =>
      direction === 'DOWN' ? one.y - other.y || one.x - other.x : one.x - other.x || one.y - other.y,
    );
  const place: LayoutBlock['place'] = (canvas, left, top) => {
    for (const { x, y, block } of inReadingOrder) block?.place(canvas, left + x, top + y);
    for (const [index, { style, emphasis }] of arrows.entries()) {
      const points = layout.routes[index]?.map(({ x, y }) => ({ x: left + x, y: top + y })) ?? [];
      canvas.lines.push({ points, style, emphasis, end: 'arrow' });
    }
  };
  return { ...layout, place };
}

/** Returns the first arrangement that fits into `width` px, or else the narrowest. */
export async function graphBlock(
  graph: BoxGraph,
  width: number,
  engine: LayoutEngine,
  [first, ...others] = arrangements,
): Promise<LayoutBlock & GraphLayout> {
  let best = await arrangeGraph(graph, first, engine);
  for (const arrangement of others) {
    if (best.width <= width) break;
    const next = await arrangeGraph(graph, arrangement, engine);
    if (next.width < best.width) best = next;
  }
  return best;
}

/** Lays out a graph from top to bottom. Its layers wrap if narrower boxes do not make it fit. */
export async function downwardGraphBlock(graph: BoxGraph, width: number, engine: LayoutEngine): Promise<LayoutBlock> {
  const unwrapped = await graphBlock(graph, width, engine, downward);
  if (unwrapped.width <= width) return unwrapped;
  const widths = blocksOf(graph, narrow).map((block) => block.width);
  return arrangeGraph({ ...graph, layers: wrappedLayers(widths, graph.arrows, width) }, narrow, engine);
}

function isReadable(layout: GraphLayout, width: number): boolean {
  return layout.width <= width && countCrossings(layout.routes) <= 1;
}

/** Checks whether a graph fits the width from top to bottom without wrapping, and has at most one crossing. */
export async function isGraphReadable(graph: BoxGraph, width: number, engine: LayoutEngine): Promise<boolean> {
  return isReadable(await graphBlock(graph, width, engine, downward), width);
}

/** Lays out a graph from top to bottom; undefined if that is too wide, or has more than one crossing. */
export async function simpleGraphBlock(
  graph: BoxGraph,
  width: number,
  engine: LayoutEngine,
): Promise<LayoutBlock | undefined> {
  const block = await arrangeGraph(graph, wide, engine);
  return isReadable(block, width) ? block : undefined;
}
