/** The glyph of a state, drawn as in the diagrams. */
import type { VNode } from 'preact';
import { stateGlyph, stateLook } from '../../src/diagram/paint/states';
import { panelInk } from '../../src/diagram/paint/theme';
import { renderDrawing } from './drawing';
import { Icon } from './icons';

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
