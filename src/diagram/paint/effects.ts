/** The colors and glyph of each effect in the preview of a failure. */

import type { EffectLevel } from '../diagram';
import { stateLook, type StateLook } from './states';
import type { ColorRole } from './theme';

interface EffectLook {
  readonly color: ColorRole;
  readonly tint: ColorRole;
  /** The glyph that replaces that of the state. */
  readonly sign: StateLook;
}

export const effectLooks: Readonly<Record<EffectLevel, EffectLook>> = {
  down: { color: 'failed', tint: 'failed-tint', sign: stateLook('stays_down') },
  partial: { color: 'warning', tint: 'partial-tint', sign: stateLook('partial_online') },
  untested: { color: 'warning', tint: 'card', sign: stateLook('not_tested') },
  interrupted: { color: 'warning', tint: 'pending-tint', sign: stateLook('pending') },
};
