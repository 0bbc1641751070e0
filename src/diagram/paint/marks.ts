/** Small drawings that the views share: labels, the memory bar and the signs for paths. */

import { panelInk as ink, type ColorRole } from './theme';
import { element, type Tree } from './tree';

interface LabelStyle {
  readonly color?: ColorRole;
  readonly anchor?: 'middle' | 'end' | undefined;
  readonly bold?: boolean;
}

/** Draws small text with its baseline at `y`. */
export function label(text: string, x: number, y: number, { color = 'muted', anchor, bold }: LabelStyle = {}): Tree {
  const weight = bold === true ? 600 : undefined;
  return element('text', { x, y, 'font-size': 11, 'font-weight': weight, fill: ink(color), 'text-anchor': anchor }, [
    text,
  ]);
}

/** Draws an SVG path as a line. */
export function stroke(d: string, color: ColorRole, width = 1): Tree {
  const ends = { 'stroke-linecap': 'round', 'stroke-linejoin': 'round' };
  return element('path', { d, fill: 'none', stroke: ink(color), 'stroke-width': width, ...ends });
}

/** Draws a filled box with round ends. */
export function filledBox(x: number, y: number, width: number, height: number, color: ColorRole): Tree {
  return element('rect', { x, y, width, height, rx: Math.min(width, height) / 2, fill: ink(color) });
}

/** Distance between the lines of a hatching, in px. */
const hatchPitch = 7;

/** Fills a box with diagonal lines. */
export function hatching(x: number, y: number, width: number, height: number, color: ColorRole): Tree {
  let d = '';
  for (let offset = hatchPitch; offset < width + height; offset += hatchPitch) {
    const right = Math.min(offset, width);
    const left = Math.max(0, offset - height);
    d += `M${x + right} ${y + offset - right}L${x + left} ${y + offset - left}`;
  }
  return element('path', { d, stroke: ink(color), 'stroke-opacity': 0.35 });
}

/** Returns the sign for a color of cards in a legend. */
export function swatch(fill: ColorRole, line: ColorRole): (x: number, y: number) => Tree {
  return (x, y) =>
    element('rect', { x: x - 7.5, y: y - 5.5, width: 18, height: 11, rx: 3, fill: ink(fill), stroke: ink(line) });
}

/** Draws a bar of which `used` is filled, and `arrived` of that in the accent color. Both are shares of 1. */
export function memoryBar(
  x: number,
  y: number,
  width: number,
  used: number,
  arrived: number,
  fill: ColorRole = 'edge',
): readonly Tree[] {
  const part = (share: number, color: ColorRole): readonly Tree[] =>
    share > 0 ? [filledBox(x, y, Math.max(3, Math.round(Math.min(1, share) * width)), 4, color)] : [];
  if (used > 1) return part(1, 'failed');
  return [...part(1, 'mark'), ...part(arrived > 0 ? used : 0, 'accent'), ...part(used - arrived, fill)];
}

/** A cross at `x`, `y`: the node has no path to the disk. */
export function noPathCross(x: number, y: number): Tree {
  return stroke(`M${x - 3.5} ${y - 3.5}l7 7m0-7l-7 7`, 'failed', 1.6);
}
