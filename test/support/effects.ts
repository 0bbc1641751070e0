import { expect } from 'vitest';
import { type EffectOptions, findEffects } from '../../src/analysis/changes/effects';
import { compareSafety } from '../../src/analysis/changes/safer';
import { presentEffects } from '../../src/presentation/changes/effects';
import type { EffectsView } from '../../src/protocol/effect-lines';
import { runToEnd } from '../../src/util/slices';
import { clusterOf, designOf } from './design';

/** Returns the effects of a change from one text to another. */
export function effectsOf(before: string, after: string, options?: EffectOptions): EffectsView {
  return presentEffects(runToEnd(findEffects(designOf(before), designOf(after), options)));
}

/** Returns the effects as data, without looking for open questions. */
export const effectsBetween = (before: string, after: string) =>
  runToEnd(findEffects(designOf(before), designOf(after), { skipsQuestions: true }));

export const compare = (a: string, b: string) => runToEnd(compareSafety(clusterOf(a), clusterOf(b)));

/** Returns a text, and the same with a replacement that must change it. */
export function beforeAndAfter(before: string, text: string | RegExp, replacement: string): readonly [string, string] {
  const after = before.replace(text, replacement);
  expect(after).not.toBe(before);
  return [before, after];
}
