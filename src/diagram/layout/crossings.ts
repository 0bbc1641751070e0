/** Counts the points at which lines of horizontal and vertical stretches cross. */

import type { Point } from './blocks';

export function countCrossings(routes: readonly (readonly Point[])[]): number {
  const stretches = routes.flatMap((points) => points.slice(1).map((to, index) => ({ from: points[index] ?? to, to })));
  const isBetween = (value: number, start: number, end: number): boolean => (value - start) * (value - end) < 0;
  const crossings = new Set<string>();
  for (const across of stretches)
    for (const down of stretches)
      if (isBetween(down.to.x, across.from.x, across.to.x) && isBetween(across.to.y, down.from.y, down.to.y))
        crossings.add(`${down.to.x} ${across.to.y}`);
  return crossings.size;
}
