/** The heights that the shapes and lines of a diagram take, for page breaks and scrolling. */

import type { Box, Picture } from './diagram';

/** In px from the top. */
export type VerticalSpan = readonly [top: number, bottom: number];

export function spansOf({ shapes, drawing }: Picture): readonly VerticalSpan[] {
  const lines = drawing.children.flatMap((child) =>
    typeof child !== 'string' && child.key === 'lines' ? child.children : [],
  );
  const ofLines = lines.flatMap((line): VerticalSpan[] => {
    const path = typeof line === 'string' ? '' : String(line.attributes['d'] ?? '');
    const heights = [...path.matchAll(/[\d.-]+ ([\d.-]+)/g)].map(([, y]) => Number(y));
    return heights.length > 0 ? [[Math.min(...heights), Math.max(...heights)]] : [];
  });
  return [...shapes.map(({ y, height }): VerticalSpan => [y, y + height]), ...ofLines];
}

/** A line can end this far from its card, in px. */
const maxGap = 2;

/** Returns the row of pieces that contains a shape: from the last gap above it to the first gap below. */
export function rowAround(diagram: Picture, { y }: Box): VerticalSpan {
  let [top, bottom] = [0, -Infinity];
  for (const [from, to] of spansOf(diagram).toSorted(([one], [other]) => one - other)) {
    const followsGap = from > bottom + maxGap;
    if (followsGap && from > y) break;
    if (followsGap) top = from;
    bottom = Math.max(bottom, to);
  }
  return [top, bottom];
}
