/** Paints the lines of a diagram: orthogonal, with round corners. */

import type { Connection } from '../diagram';
import type { Line, LineStyle, Point } from '../layout/blocks';
import { panelInk as ink, type ColorRole } from './theme';
import { element, type Tree } from './tree';

const looks: Readonly<Record<LineStyle, readonly [color: ColorRole, width: number, dashes?: string]>> = {
  link: ['edge', 1.25],
  partial: ['edge', 1.25, '4 3'],
  broken: ['faint', 1, '2 3'],
  enforced: ['edge', 1.25],
  implied: ['edge', 1.25, '4 3'],
  alternative: ['edge', 1.25, '7 3'],
  missing: ['failed', 1.5, '2 3'],
  unmet: ['failed', 2],
  failed: ['failed', 1.25, '2 3'],
  bus: ['mark', 4],
  move: ['accent', 2],
};

/** Dimmed text keeps a contrast of 4.5:1. */
export const dimmedOpacity = 0.7;

const cornerRadius = 6;
const arrowLength = 7;

function distance(one: Point, other: Point): number {
  return Math.abs(one.x - other.x) + Math.abs(one.y - other.y);
}

/** Returns the point that is `length` away from `from` in the direction of `to`. */
function towards(from: Point, to: Point, length: number): Point {
  return { x: from.x + Math.sign(to.x - from.x) * length, y: from.y + Math.sign(to.y - from.y) * length };
}

/** Leaves out the points at which a line does not turn. */
function cornersOf(points: readonly Point[]): Point[] {
  const corners: Point[] = [];
  for (const point of points) {
    const [before, last] = [corners.at(-2), corners.at(-1)];
    if (last && distance(last, point) === 0) continue;
    if (before && (before.x === point.x || before.y === point.y)) corners.pop();
    corners.push(point);
  }
  return corners;
}

function pathOf(corners: readonly Point[]): string {
  const at = ({ x, y }: Point): string => `${x} ${y}`;
  const steps = corners.map((point, index) => {
    const [before, after] = [corners[index - 1], corners[index + 1]];
    if (!before || !after) return `${before ? 'L' : 'M'}${at(point)}`;
    const radius = Math.min(cornerRadius, distance(before, point) / 2, distance(point, after) / 2);
    return `L${at(towards(point, before, radius))}Q${at(point)} ${at(towards(point, after, radius))}`;
  });
  return steps.join('');
}

/** Paints a line with its dot and arrowhead. */
export function paintLine({ points, style, start, end, emphasis }: Line): readonly Tree[] {
  const corners = cornersOf(points);
  const [first, before, last] = [corners[0], corners.at(-2), corners.at(-1)];
  if (!first || !before || !last) return [];
  const [ownColor, ownWidth, dashes] = looks[style];
  const isMarked = emphasis === 'marked';
  const color = ink(isMarked && ownColor !== 'failed' ? 'accent' : ownColor);
  const width = isMarked ? 2 : ownWidth;
  const opacity = emphasis === 'dimmed' ? dimmedOpacity : undefined;
  const base = end === 'arrow' ? towards(last, before, arrowLength) : last;
  const d = pathOf([...corners.slice(0, -1), base]);
  const [dx, dy] = base.x === last.x ? [3.5, 0] : [0, 3.5];
  const head = `M${last.x} ${last.y}L${base.x - dx} ${base.y - dy}L${base.x + dx} ${base.y + dy}z`;
  // Lines share stretches. Each covers those below it, so that dashes stay dashes and dimmed lines stay dim.
  const covers = dashes !== undefined || opacity !== undefined;
  return [
    ...(covers ? [element('path', { d, fill: 'none', stroke: ink('canvas'), 'stroke-width': width + 0.5 })] : []),
    element('path', { d, fill: 'none', stroke: color, 'stroke-width': width, 'stroke-dasharray': dashes, opacity }),
    ...(start === 'dot' ? [element('circle', { cx: first.x, cy: first.y, r: 2.5, fill: color })] : []),
    ...(end === 'arrow' ? [element('path', { d: head, fill: color, opacity })] : []),
  ];
}

export function connectionOf({ points, wholeEnds }: Line): Connection {
  const path = pathOf(cornersOf(points));
  return { path, ends: wholeEnds ?? [...points.slice(0, 1), ...points.slice(-1)] };
}

/** Paints lines so that the more important ones are on top. */
export function paintLines(lines: readonly Line[]): Tree {
  const rank = ({ style, emphasis }: Line): number =>
    (emphasis === 'marked' || style === 'unmet' ? 2 : 0) + (looks[style][2] === undefined ? 1 : 0);
  const parts = lines.toSorted((one, other) => rank(one) - rank(other)).flatMap(paintLine);
  return element(
    'g',
    { transform: 'translate(0.5 0.5)', 'pointer-events': 'none', 'aria-hidden': 'true' },
    parts,
    'lines',
  );
}
