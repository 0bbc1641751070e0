/** Shows the preview of a failure on cards. Dependencies and Storage share it. */

import type { Card } from '../layout/card';
import type { LegendItem } from '../layout/legend';
import { effectLooks } from '../paint/effects';
import { swatch } from '../paint/marks';
import { affectsOnlySome, describeEffect, effectLevels, effectWords, type FailurePreview } from '../preview';
import type { ViewInput } from './input';

export interface PreviewInput extends ViewInput {
  /** undefined without a selection, in a run, and until the failure has been simulated. */
  readonly preview: FailurePreview | undefined;
}

/** Gives a card its effect. Where color and glyph do not say everything, words replace its detail. */
export function withEffect<T extends Card>(
  card: T,
  { preview, selected }: PreviewInput,
  effect = preview?.effects.get(card.element ?? card.id),
): T {
  if (!effect) return card;
  const { level, outage_ms } = effect;
  const needsWords = level === 'partial' || level === 'untested' || outage_ms !== undefined || affectsOnlySome(effect);
  if (!needsWords || card.element === selected) return { ...card, effect };
  return { ...card, effect, detail: describeEffect(effect), detailColor: effectLooks[level].color };
}

/** Explains the colors of a selection. */
export function selectionLegend({ preview }: PreviewInput, hasNeeds: boolean): readonly LegendItem[] {
  const used = new Set(Array.from(preview?.effects.values() ?? [], ({ level }) => level));
  const effects = effectLevels
    .filter((level) => used.has(level))
    .map((level) => ({ text: effectWords[level], sign: swatch(effectLooks[level].tint, effectLooks[level].color) }));
  return hasNeeds ? [{ text: 'the selection needs it', sign: swatch('card', 'accent') }, ...effects] : effects;
}
