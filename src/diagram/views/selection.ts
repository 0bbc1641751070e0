/** Shows the preview of a failure on cards. */

import type { LayoutBlock } from '../layout/blocks';
import type { Card } from '../layout/card';
import type { LegendItem } from '../layout/legend';
import { effectLooks } from '../paint/effects';
import { swatch } from '../paint/marks';
import {
  affectsOnlySome,
  describeEffect,
  effectLevels,
  effectWords,
  mergeEffects,
  type FailurePreview,
} from '../preview';
import type { ViewInput } from './input';
import { isOff, type Role } from './roles';

export interface PreviewInput extends ViewInput {
  /** undefined without a preview, in a run, and until the failure has been simulated. */
  readonly preview: FailurePreview | undefined;
}

/** Whether an element stays down after the failure of a preview. */
export function failsInPreview(id: string, { preview }: PreviewInput): boolean {
  return preview?.effects.get(id)?.level === 'down';
}

/** Marks the names in a merged card to which its effect applies. */
function withMarkedNames<T extends Card>(card: T, preview: FailurePreview | undefined): T {
  const { list, effect } = card;
  if (!list || !effect || !affectsOnlySome(effect)) return card;
  const affected = list.elements().filter(({ id }) => preview?.effects.get(id)?.level === effect.level);
  const marked = new Set(affected.map(({ name }) => name));
  const names = [...new Set([...marked, ...list.names])].slice(0, list.names.length);
  return { ...card, list: { ...list, names, marked } };
}

/** Gives a card its effect. Where color and glyph do not say everything, words replace its detail. */
export function withEffect<T extends Card>(
  card: T,
  { preview, previewed }: PreviewInput,
  effect = preview?.effects.get(card.element ?? card.id),
): T {
  if (!effect) return card;
  const { level, outage_ms } = effect;
  const needsWords = level === 'partial' || level === 'untested' || outage_ms !== undefined || affectsOnlySome(effect);
  if (!needsWords || previewed.has(card.element ?? '')) return { ...card, effect };
  return withMarkedNames(
    { ...card, effect, detail: describeEffect(effect), detailColor: effectLooks[level].color },
    preview,
  );
}

/** Gives the card of one or several roles on a node its effect. Roles that are off do not count. */
export function withRoleEffect(card: Card, roles: readonly Role[], input: PreviewInput): Card {
  const { preview } = input;
  if (!preview) return card;
  const running = roles.filter((role) => !isOff(role));
  const marked = withEffect(card, input, mergeEffects(running.map(({ id }) => preview.effects.get(id))));
  return marked.detail !== card.detail && card.detailPlace === 'behind' ? { ...marked, detailPlace: 'auto' } : marked;
}

/** Gives the color and the glyph of its effect to each card of a view that has none yet. */
export function withEffectColors(block: LayoutBlock, { preview }: PreviewInput): LayoutBlock {
  if (!preview) return block;
  const effectOn = ({ element, members = [] }: Card) =>
    element === undefined
      ? mergeEffects(members.map(({ id }) => preview.effects.get(id)))
      : preview.effects.get(element);
  const place: LayoutBlock['place'] = (canvas, x, y) => {
    block.place(canvas, x, y);
    for (const [index, card] of canvas.cards.entries())
      canvas.cards[index] = { ...card, effect: card.effect ?? effectOn(card) };
  };
  return { ...block, place };
}

/** Explains the colors of a selection. */
export function selectionLegend({ preview }: PreviewInput, hasNeeds: boolean): readonly LegendItem[] {
  const used = new Set(Array.from(preview?.effects.values() ?? [], ({ level }) => level));
  const effects = effectLevels
    .filter((level) => used.has(level))
    .map((level) => ({ text: effectWords[level], sign: swatch(effectLooks[level].tint, effectLooks[level].color) }));
  return hasNeeds ? [{ text: 'the selection needs it', sign: swatch('card', 'accent') }, ...effects] : effects;
}
