/** Puts the boxes of a graph into layers that fit a width, which elkjs cannot do. Sizes are in px. */

import { sumBy } from '../../util/arrays';
import { boxGap } from './engine';

type Arrows = readonly { readonly from: number; readonly to: number }[];

/** What an arrow takes of a layer that it passes. */
const passingWidth = 11;

/** Returns the number of arrows in the longest chain that leads to a box. `limit` ends a cycle. */
function depthOf(box: number, arrows: Arrows, limit: number): number {
  let reached = new Set([box]);
  for (let depth = 0; depth < limit; depth += 1) {
    const incoming = arrows.filter(({ to }) => reached.has(to));
    if (incoming.length === 0) return depth;
    reached = new Set(incoming.map(({ from }) => from));
  }
  return limit;
}

/** Returns the boxes of a cycle from which no arrow leads to another of these boxes. They reach the fewest. */
function lowestCycle(boxes: ReadonlySet<number>, arrows: Arrows): readonly number[] {
  const countReached = (start: number): number => {
    const reached = new Set([start]);
    // The loop also visits what it adds.
    for (const box of reached) for (const { from, to } of arrows) if (from === box && boxes.has(to)) reached.add(to);
    return reached.size;
  };
  const counts = new Map([...boxes].map((box) => [box, countReached(box)]));
  const fewest = Math.min(...counts.values());
  return [...boxes].filter((box) => counts.get(box) === fewest);
}

/**
 * Returns the boxes of each layer, from the top. Layers are filled from the bottom, and a box that does not fit goes into
 * a higher one. Boxes with the longest chain above them are placed first, which keeps the graph low.
 */
export function wrappedLayers(
  widths: readonly number[],
  arrows: Arrows,
  width: number,
): readonly (readonly number[])[] {
  const depths = widths.map((_, box) => depthOf(box, arrows, widths.length));
  const waiting = new Set([...widths.keys()].sort((first, second) => (depths[second] ?? 0) - (depths[first] ?? 0)));
  const widthOf = (layer: readonly number[]): number => {
    const passing = arrows.filter(
      ({ from, to }) => waiting.has(from) !== waiting.has(to) && !layer.includes(from) && !layer.includes(to),
    );
    return sumBy(layer, (box) => widths[box]) + (layer.length - 1) * boxGap + passing.length * passingWidth;
  };
  const layers: number[][] = [];
  while (waiting.size > 0) {
    const ready = [...waiting].filter((box) => !arrows.some(({ from, to }) => from === box && waiting.has(to)));
    // In a cycle, no box is ready.
    const layer = (ready.length > 0 ? ready : lowestCycle(waiting, arrows)).slice(0, 1);
    for (const box of ready.slice(1)) if (widthOf([...layer, box]) <= width) layer.push(box);
    for (const box of layer) waiting.delete(box);
    layers.unshift(layer);
  }
  return layers;
}
