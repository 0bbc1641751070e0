/** The size of a diagram as a file. */

import type { Tree } from '../paint/tree';

/** In px. A PNG file has twice as many pixels. */
export const defaultImageWidth = 900;

/** Width and height in px. */
interface ImageSize {
  readonly width: number;
  readonly height: number;
}

/** `scale`: pixels for each px of an image. `longest`: longest side that browsers can draw (Chromium: 16,384 px). */
const limits = { scale: 2, longest: 16_000 } as const;

/** Returns the size that a drawing declares. */
export function drawingSize({ attributes: { width, height } }: Tree): ImageSize {
  return { width: Number(width), height: Number(height) };
}

/** Returns the pixels for each px in a PNG file: two, or fewer if a side would be too long. */
export function pngScale({ width, height }: ImageSize): number {
  return Math.min(limits.scale, limits.longest / Math.max(width, height));
}
