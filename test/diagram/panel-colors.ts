/** Calculates the colors of diagrams from the style sheet of the panel. */

import { readFileSync } from 'node:fs';
import { colorRoles, type ColorRole } from '../../src/diagram/paint/theme';
import { themes } from '../webview/harness/themes.mjs';
import { colourOf, type Colour } from './contrast';

const sheet = readFileSync(new URL('../../webview/styles/roles.css', import.meta.url), 'utf8');

/** The custom properties in each rule of the style sheet, in order. */
const rules = [...sheet.replaceAll(/\/\*[^]*?\*\//g, '').matchAll(/([^{}]+)\{([^}]*)\}/g)].map(
  ([, selector = '', body = '']) => ({
    selectors: selector.split(',').map((one) => one.trim()),
    properties: [...body.matchAll(/(--[\w-]+):\s*([^;]+);/g)].map(
      ([, name = '', value = '']) => [name, value] as const,
    ),
  }),
);

/** Splits a list at its commas, except those in parentheses. */
function partsOf(text: string): readonly string[] {
  const parts = [''];
  let depth = 0;
  for (const character of text) {
    if (character === '(') depth += 1;
    if (character === ')') depth -= 1;
    if (character === ',' && depth === 0) parts.push('');
    else parts.push((parts.pop() ?? '') + character);
  }
  return parts.map((part) => part.trim());
}

function inside(text: string): string {
  return text.slice(text.indexOf('(') + 1, -1);
}

/** Returns the colours of the diagram in an editor theme, as determined by the style sheet of the panel. */
export function panelColors(name: string): Readonly<Record<ColorRole, Colour>> {
  const theme = themes[name];
  if (!theme) throw new Error(`There is no theme "${name}".`);
  const own = rules.filter(({ selectors }) =>
    selectors.some((one) => one === 'body' || one === `body.${theme.bodyClass}`),
  );
  const values = new Map([...Object.entries(theme.variables), ...own.flatMap(({ properties }) => properties)]);
  const textOf = (text: string): string => {
    if (!text.startsWith('var(')) return text;
    const [property = '', fallback] = partsOf(inside(text));
    const value = values.get(property) ?? fallback;
    if (value === undefined) throw new Error(`${property} has no value in the theme "${name}".`);
    return textOf(value);
  };
  const resolve = (text: string): Colour => {
    const value = textOf(text);
    if (!value.startsWith('color-mix(')) return colourOf(value);
    const [, first = '', second = ''] = partsOf(inside(value));
    const [, colour = '', share = ''] = /^(.*?)\s+(\S+)$/.exec(first) ?? [];
    const part = Number.parseFloat(textOf(share)) / 100;
    const [one, other] = [resolve(colour), resolve(second)];
    const mixed = (at: 0 | 1 | 2): number => one[at] * part + other[at] * (1 - part);
    return [mixed(0), mixed(1), mixed(2)];
  };
  return Object.fromEntries(colorRoles.map((role) => [role, resolve(`var(--hacd-${role})`)])) as Record<
    ColorRole,
    Colour
  >;
}
