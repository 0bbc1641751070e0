/** Keyboard navigation between the shapes of a diagram. */

import type { Box } from '../../src/diagram/diagram';

/**
 * Returns the shape that a key leads to; undefined for other keys, and at the edges. Left and right follow the reading
 * order, so that they reach every shape. Up and down go to the nearest shape in that direction.
 */
export function shapeAfterKey<T extends Box>(shapes: readonly T[], from: T, key: string): T | undefined {
  const index = shapes.indexOf(from);
  if (key === 'ArrowLeft') return shapes[index - 1];
  if (key === 'ArrowRight') return shapes[index + 1];
  if (key === 'Home') return shapes[0];
  if (key === 'End') return shapes.at(-1);
  if (key !== 'ArrowUp' && key !== 'ArrowDown') return undefined;
  const direction = key === 'ArrowDown' ? 1 : -1;
  const sideways = ({ x, width }: Box): number => Math.max(0, x - from.x - from.width, from.x - x - width);
  const distance = (shape: Box): number => (shape.y - from.y) * direction + 10 * sideways(shape);
  const ahead = shapes.filter(({ y }) => (y - from.y) * direction > 0);
  return ahead.toSorted((one, other) => distance(one) - distance(other))[0];
}
