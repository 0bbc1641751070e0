/**
 * Routes the arrows from where roles were to where they are. An arrow leaves its card sideways and runs up or down in
 * the gap beside its node. If the target is at another gap, the arrow crosses to it in a lane above or below the nodes
 * between them. Sizes are in px.
 */

import type { Box } from '../diagram';
import type { Line, Point } from './blocks';

/** A card and the node that holds it. */
export interface MoveEnd {
  readonly card: Box;
  readonly node: Box;
}

type Move = readonly [from: MoveEnd, to: MoveEnd];

/** The part of an arrow that runs up or down beside the node that it leaves. */
interface Vertical {
  readonly x: number;
  readonly top: number;
  readonly bottom: number;
  readonly fromCard: Box;
  readonly toCard: Box;
}

/** Nodes whose sides are nearer than this share one gap. */
const maxGap = 60;

/** Offsets from the middle of a gap, for arrows that would cover each other. */
const gapOffsets = [0, -4, 4];

/** Arrows in opposite directions between two nodes run side by side: they are moved at the cards, in gaps and in lanes. */
const swapOffsets = {
  none: { cardY: 0, gapX: 0, laneY: 0 },
  forward: { cardY: -5, gapX: -2, laneY: 0 },
  back: { cardY: 5, gapX: 2, laneY: 4 },
} as const;

type SwapOffset = (typeof swapOffsets)[keyof typeof swapOffsets];

function swapOffsetOf([{ node: source }, { node: target }]: Move, moves: readonly Move[]): SwapOffset {
  if (!moves.some(([from, to]) => from.node === target && to.node === source)) return swapOffsets.none;
  return source.x + source.y < target.x + target.y ? swapOffsets.forward : swapOffsets.back;
}

/** Returns where an arrow touches a card, and the point level with it in the gap on that side of the node. */
function endPoints(
  { card, node }: MoveEnd,
  side: 'left' | 'right',
  gap: number,
  offset: SwapOffset,
): { readonly atCard: Point; readonly inGap: Point } {
  const y = Math.round(card.y + card.height / 2) + offset.cardY;
  const gapMiddle = side === 'right' ? node.x + node.width + gap / 2 : node.x - gap / 2;
  return {
    atCard: { x: side === 'right' ? card.x + card.width : card.x - 1, y },
    inGap: { x: Math.round(gapMiddle) + offset.gapX, y },
  };
}

/** Returns the y of the shortest horizontal path above or below the nodes. */
function laneBetween(start: Point, end: Point, nodes: readonly Box[]): number {
  const between = nodes.filter(({ x, width }) => x < Math.max(start.x, end.x) && x + width > Math.min(start.x, end.x));
  const detour = (y: number): number => Math.abs(y - start.y) + Math.abs(y - end.y);
  const lanes = between
    .flatMap(({ y, height }) => [y + height + 4, y - 5])
    .sort((one, other) => detour(one) - detour(other));
  return lanes.find((lane) => between.every(({ y, height }) => lane < y || lane > y + height)) ?? end.y;
}

/** Returns the x at which a line covers no earlier one. Arrows from or to the same card may share a line. */
function freeX(wanted: Vertical, earlier: readonly Vertical[]): number {
  const atSameHeight = earlier.filter(({ top, bottom }) => bottom >= wanted.top && top <= wanted.bottom);
  const taken = atSameHeight
    .filter(({ fromCard, toCard }) => fromCard !== wanted.fromCard && toCard !== wanted.toCard)
    .map(({ x }) => x);
  return gapOffsets.map((offset) => wanted.x + offset).find((x) => !taken.includes(x)) ?? wanted.x;
}

/** `gap` is the least space between two nodes. */
export function moveArrows(moves: readonly Move[], nodes: readonly Box[], gap: number): readonly Line[] {
  const verticals: Vertical[] = [];
  return moves.map((move): Line => {
    const [from, to] = move;
    const offset = swapOffsetOf(move, moves);
    // Between nodes in one column, both ends are on the right.
    const start = endPoints(from, to.node.x >= from.node.x ? 'right' : 'left', gap, offset);
    const end = endPoints(to, to.node.x <= from.node.x ? 'right' : 'left', gap, offset);

    const isSameGap = Math.abs(start.inGap.x - end.inGap.x) < maxGap;
    const laneY = isSameGap ? end.inGap.y : laneBetween(start.inGap, end.inGap, nodes) + offset.laneY;
    const [top, bottom] = [Math.min(start.inGap.y, laneY), Math.max(start.inGap.y, laneY)];
    const wanted = { x: start.inGap.x, top, bottom, fromCard: from.card, toCard: to.card };
    const x = freeX(wanted, verticals);
    verticals.push({ ...wanted, x });

    const toLane = [start.atCard, { x, y: start.atCard.y }, { x, y: laneY }];
    const alongLane = isSameGap ? [] : [{ x: end.inGap.x, y: laneY }, end.inGap];
    return { points: [...toLane, ...alongLane, end.atCard], style: 'move', end: 'arrow' };
  });
}
