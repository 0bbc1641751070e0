/** Puts the effects of the edits in the editor into words: for the bar, its details and the side bar. */

import type { EffectLine, EffectsView } from '../../protocol/effect-lines';
import type { EditEffects } from '../../protocol/effects';
import type { EffectsSummary } from '../../protocol/effects-bar';
import type { PageVerdictView } from '../../protocol/pages';
import type { VerdictRow } from '../../protocol/side-bar';
import { formatNumber } from '../../util/text';

export const withoutEdits: EditEffects = {
  summary: null,
  verdict: { state: 'information', title: 'There are no new edits to compare', detail: '' },
  effects: null,
};

function notCompared(title: string, link?: string): EditEffects {
  return {
    summary: { tone: 'neutral', headline: `${title}.`, detail: '', ...(link !== undefined && { link }) },
    verdict: { state: 'pending', title, detail: '' },
    effects: null,
  };
}

/** The reasons why an edit has no effects to show. */
export const uncomparedEdits = {
  errors: notCompared('The effects are unknown while the design has errors'),
  failed: notCompared('Could not calculate the effects. See the log'),
  working: notCompared('Your edits are being compared'),
  large: {
    ...notCompared('In a large design, the effects are only calculated on request', 'Calculate'),
    awaitsRequest: true,
  },
} as const satisfies Record<string, EditEffects>;

function lineSummary(tone: EffectsSummary['tone'], lead: string, line: EffectLine, count: number): EffectsSummary {
  const link = count > 1 ? `Details (${formatNumber(count - 1)} more)` : 'Details';
  return { tone, headline: `${lead}: ${line.clause}`, detail: line.detail, link };
}

function summaryOf({ worse, better, notes, isComplete }: EffectsView, known: readonly EffectLine[]): EffectsSummary {
  const knownLines = new Set(known.map(({ text }) => text));
  const added = worse.find(({ text }) => !knownLines.has(text));
  if (added) return lineSummary('worse', 'Worse', added, worse.length);
  if (worse[0]) return lineSummary('worse', 'Still worse', worse[0], worse.length);
  if (!isComplete)
    return {
      tone: 'neutral',
      headline: 'Not everything could be compared.',
      detail: notes[0]?.headline ?? '',
      link: 'Details',
    };
  if (better[0]) return lineSummary('better', 'Better', better[0], better.length);
  return { tone: 'neutral', headline: 'Nothing is worse.', detail: '', ...(notes.length > 0 && { link: 'Details' }) };
}

function verdictOf({ worse, isComplete }: EffectsView): PageVerdictView {
  if (worse.length > 0) return { state: 'pending', title: 'Your edits make something worse', detail: '' };
  if (!isComplete) return { state: 'pending', title: 'Not everything could be compared', detail: '' };
  return { state: 'information', title: 'Your edits make nothing worse', detail: '' };
}

/** `known` is what was already worse before the last edit. That edit is not blamed for it. */
export function presentEdits(effects: EffectsView, known: readonly EffectLine[]): EditEffects {
  return { summary: summaryOf(effects, known), verdict: verdictOf(effects), effects };
}

/** Returns the row of the side bar, if something is worse or the user has to ask. */
export function editsRow({ effects, awaitsRequest }: EditEffects): VerdictRow | undefined {
  const row = { key: 'effects', page: 'effects' } as const;
  if (awaitsRequest)
    return {
      ...row,
      tone: 'off',
      icon: 'circle-large-outline',
      label: 'Effects of your edits',
      description: 'not calculated',
    };
  const gravest = effects?.worse[0];
  if (!gravest) return undefined;
  const { clause, detail } = gravest;
  return { ...row, tone: 'warning', icon: 'warning', label: 'Worse after your edits', description: clause, detail };
}
