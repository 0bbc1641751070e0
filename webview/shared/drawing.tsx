/** Renders SVG trees as elements of a page: whole diagrams, and the glyphs and icons that they use. */

import { h, type VNode } from 'preact';
import type { ShapeKind } from '../../src/diagram/diagram';
import { icon } from '../../src/diagram/paint/icons';
import { stateGlyph, stateLook } from '../../src/diagram/paint/states';
import { panelInk } from '../../src/diagram/paint/theme';
import type { Tree } from '../../src/diagram/paint/tree';
import { Icon } from './icons';

/**
 * Converts a drawing to elements of the page. Because of the keys, a shape keeps its element when the drawing is
 * updated.
 */
export function renderDrawing({ tag, attributes, children, key }: Tree): VNode {
  const inside = children.map((child) => (typeof child === 'string' ? child : renderDrawing(child)));
  return h(tag, { ...attributes, ...(key === undefined ? {} : { key }) }, inside);
}

interface StateGlyphProps {
  /** A state in `src/diagram/paint/states.ts`; for anything else, the icon for information is shown. */
  readonly state: string | undefined;
  readonly size?: number;
}

/** The glyph of a state. The text beside it explains it. */
export function StateGlyph({ state, size = 14 }: StateGlyphProps): VNode {
  const look = stateLook(state);
  if (!look) return <Icon name="information" size={size} />;
  return (
    <svg class="glyph" width={size} height={size} viewBox="0 0 14 14" aria-hidden="true">
      {renderDrawing(stateGlyph(look, 0, 0, panelInk))}
    </svg>
  );
}

/** The icon that a kind of element has in diagrams. */
export function KindIcon({ kind }: { readonly kind: ShapeKind }): VNode {
  return (
    <svg class="glyph" width="16" height="16" aria-hidden="true">
      {renderDrawing(icon(kind, 0, 0, 'text', panelInk))}
    </svg>
  );
}
