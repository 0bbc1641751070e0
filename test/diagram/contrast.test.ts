import { describe, expect, it } from 'vitest';
import { dimmedOpacity } from '../../src/diagram/paint/lines';
import { lightTheme, colorRoles, type ColorRole } from '../../src/diagram/paint/theme';
import { themes } from '../webview/harness/themes.mjs';
import { colourOf, contrast, type Colour } from './contrast';
import { panelColors } from './panel-colors';

/** Colour roles of text, and of marks that are recognized by their shape. */
const texts: readonly ColorRole[] = ['text', 'muted', 'error'];
const marks: readonly ColorRole[] = [
  ...(['online', 'offline', 'failed', 'pending', 'partial', 'paused'] as const),
  ...(['isolated', 'queued', 'edge', 'warning', 'accent', 'faint', 'error'] as const),
];
const grounds: readonly ColorRole[] = ['canvas', 'lane', 'card'];
/** Backgrounds of cards in some states, and of virtual machines in a bar. */
const tints = colorRoles.filter((role) => role === 'block' || role.endsWith('-tint'));
/** On a tint, only text and the marks of the same state are used. */
const onTints: readonly (readonly [mark: ColorRole, tint: ColorRole])[] = [
  ['failed', 'failed-tint'],
  ['pending', 'pending-tint'],
  ['partial', 'partial-tint'],
  ['paused', 'paused-tint'],
  ['isolated', 'isolated-tint'],
  ['queued', 'queued-tint'],
  ['accent', 'moved-tint'],
];

const file = Object.fromEntries(colorRoles.map((role) => [role, colourOf(lightTheme[role])])) as Record<
  ColorRole,
  Colour
>;
const palettes = [['a file', file] as const, ...Object.keys(themes).map((name) => [name, panelColors(name)] as const)];

/** The number of findings is written in the colour of a card, on the colour of the severity. */
const badges: readonly (readonly [text: ColorRole, background: ColorRole])[] = [
  ['card', 'error'],
  ['card', 'warning'],
];

/** Text needs 4.5:1 and marks 3:1 (WCAG 2.2, 1.4.3 and 1.4.11). */
const least = { text: 4.5, mark: 3 } as const;

describe.each(palettes)('colors of %s', (_, colours) => {
  const tooWeak = (pairs: readonly (readonly [ColorRole, ColorRole])[], bound: number): readonly string[] =>
    pairs.flatMap(([role, background]) => {
      const ratio = contrast(colours[role], colours[background]);
      return ratio < bound ? [`${role} on ${background}: ${ratio.toFixed(2)}`] : [];
    });
  const all = (ones: readonly ColorRole[], others: readonly ColorRole[]) =>
    ones.flatMap((one) => others.map((other) => [one, other] as const));

  it('have text that is readable on every background', () => {
    expect(tooWeak(all(texts, grounds), least.text)).toEqual([]);
    expect(tooWeak(all(['text', 'muted'], tints), least.text)).toEqual([]);
    expect(tooWeak([['accent-text', 'moved-tint']], least.text)).toEqual([]);
    expect(tooWeak(badges, least.text)).toEqual([]);
  });

  it('have readable names in dimmed cards', () => {
    const { text, canvas } = colours;
    const dimmed = (at: 0 | 1 | 2): number => text[at] * dimmedOpacity + canvas[at] * (1 - dimmedOpacity);
    expect(contrast([dimmed(0), dimmed(1), dimmed(2)], canvas)).toBeGreaterThanOrEqual(least.text);
  });

  it('have marks that stand out from every background', () => {
    expect(tooWeak(all(marks, grounds), least.mark)).toEqual([]);
    expect(tooWeak(onTints, least.mark)).toEqual([]);
  });
});
