/** The icons of elements, drawn as in the diagrams. */

import type { VNode } from 'preact';
import { icon } from '../../src/diagram/paint/icons';
import { panelInk } from '../../src/diagram/paint/theme';
import type { ShapeKind } from '../../src/diagram/diagram';
import { renderDrawing } from './drawing';

/** The icon that a kind of element has in diagrams. */
export function KindIcon({ kind }: { readonly kind: ShapeKind }): VNode {
  return (
    <svg class="glyph" width="16" height="16" aria-hidden="true">
      {renderDrawing(icon(kind, 0, 0, 'text', panelInk))}
    </svg>
  );
}
