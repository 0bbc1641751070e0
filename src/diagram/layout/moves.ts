/** Routes the arrows from where roles were to where they are, through the gaps between the nodes. Sizes are in px. */

import type { Box } from '../diagram';
import type { Line, Point } from './blocks';

/** A card and the node that holds it. */
export interface MoveEnd {
  readonly card: Box;
  readonly node: Box;
}

/** Nodes whose sides are nearer than this share one gap. */
const maxGap = 60;

/** Offsets from the middle of a gap, for arrows that would cover each other. */
const offsets = [0, -4, 4];

/** Arrows in opposite directions between two nodes run side by side, this far from the middle of their cards. */
const swapShift = 5;

/** Returns the y of the shortest horizontal path above or below the nodes. */
function laneBetween(start: Point, end: Point, nodes: readonly Box[]): number {
  const between = nodes.filter(({ x, width }) => x < Math.max(start.x, end.x) && x + width > Math.min(start.x, end.x));
  const detour = (y: number): number => Math.abs(y - start.y) + Math.abs(y - end.y);
  const lanes = between
    .flatMap(({ y, height }) => [y + height + 4, y - 5])
    .sort((one, other) => detour(one) - detour(other));
  return lanes.find((lane) => between.every(({ y, height }) => lane < y || lane > y + height)) ?? end.y;
}

/** `gap` is the least space between two nodes. */
export function moveArrows(
  moves: readonly (readonly [from: MoveEnd, to: MoveEnd])[],
  nodes: readonly Box[],
  gap: number,
): readonly Line[] {
  const used: { x: number; top: number; bottom: number; from: Box; to: Box }[] = [];
  const beside = ({ x, width }: Box, isRight: boolean): number =>
    Math.round(isRight ? x + width + gap / 2 : x - gap / 2);
  return moves.map(([{ card: from, node: source }, { card: to, node: target }]): Line => {
    const leavesRight = target.x >= source.x;
    const entersRight = target.x <= source.x;
    const isSwap = moves.some(([one, other]) => one.node === target && other.node === source);
    const shift = !isSwap ? 0 : source.x + source.y < target.x + target.y ? -swapShift : swapShift;
    const middleOf = ({ y, height }: Box): number => Math.round(y + height / 2) + shift;
    const start = { x: leavesRight ? from.x + from.width : from.x - 1, y: middleOf(from) };
    const end = { x: entersRight ? to.x + to.width : to.x - 1, y: middleOf(to) };
    const aside = 2 * Math.sign(shift);
    const [out, into] = [beside(source, leavesRight) + aside, beside(target, entersRight) + aside];
    const isShared = Math.abs(out - into) < maxGap;
    const lane = isShared
      ? end.y
      : laneBetween({ x: out, y: start.y }, { x: into, y: end.y }, nodes) + aside + Math.abs(aside);
    const [top, bottom] = [Math.min(start.y, lane), Math.max(start.y, lane)];
    const isFree = (x: number): boolean =>
      used.every(
        (other) => other.x !== x || other.from === from || other.to === to || other.bottom < top || other.top > bottom,
      );
    const x = offsets.map((offset) => out + offset).find(isFree) ?? out;
    used.push({ x, top, bottom, from, to });
    const around = isShared
      ? []
      : [
          { x: into, y: lane },
          { x: into, y: end.y },
        ];
    return { points: [start, { x, y: start.y }, { x, y: lane }, ...around, end], style: 'move', end: 'arrow' };
  });
}
