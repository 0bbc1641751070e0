/** Renders the SVG trees that the server draws. */

import { h, type VNode } from 'preact';
import type { Tree } from '../../src/diagram/paint/tree';

/**
 * Converts a drawing to elements of the page. Because of the keys, a shape keeps its element when the drawing is
 * updated.
 */
export function renderDrawing({ tag, attributes, children, key }: Tree): VNode {
  const inside = children.map((child) => (typeof child === 'string' ? child : renderDrawing(child)));
  return h(tag, { ...attributes, ...(key === undefined ? {} : { key }) }, inside);
}
