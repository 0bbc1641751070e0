import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { imageOf } from '../../src/diagram/paint/paint';
import { lightTheme, type Theme } from '../../src/diagram/paint/theme';
import { toSvgText } from '../../src/diagram/paint/tree';
import { defaultAnswers } from '../../src/templates/choices';
import { newDesignText } from '../../src/templates/design-text';
import { diagramOf, draw, stepsOf } from './draw';

const background = 'var(--vscode-editor-background)';

/** The walkthrough knows the colors of the editor's theme, but not those of the panel. */
const theme: Theme = {
  ...lightTheme,
  canvas: background,
  lane: 'var(--vscode-sideBar-background)',
  card: background,
  text: 'var(--vscode-foreground)',
  muted: 'var(--vscode-descriptionForeground)',
  'card-line': 'var(--vscode-panel-border)',
  mark: 'var(--vscode-panel-border)',
  edge: 'var(--vscode-descriptionForeground)',
  faint: 'var(--vscode-descriptionForeground)',
  accent: 'var(--vscode-focusBorder)',
  'accent-text': 'var(--vscode-textLink-foreground)',
  online: 'var(--vscode-charts-green)',
  failed: 'var(--vscode-charts-red)',
  pending: 'var(--vscode-charts-yellow)',
  'failed-tint': background,
  'pending-tint': background,
  'moved-tint': background,
};

/** The design that results from accepting all defaults. */
const firstDesign = newDesignText(defaultAnswers);
const options = { view: 'overview', width: 500 } as const;

async function failover() {
  const diagrams = await Promise.all(stepsOf(firstDesign, ['0s fail node HV-01']).map((step) => draw(step, options)));
  const moving = diagrams.find(({ shapes }) =>
    shapes.some(({ id, state }) => id === 'resource:VM-01' && state === 'pending'),
  );
  if (!moving) throw new Error('VM-01 does not fail over.');
  return moving;
}

describe('the images of the walkthrough', () => {
  it.each([
    ['overview', () => diagramOf(firstDesign, options)],
    ['failover', failover],
  ])('%s shows the design that the first step makes', async (name, diagram) => {
    const svg = toSvgText(imageOf(await diagram(), theme));
    const file = fileURLToPath(new URL(`../../media/walkthrough/${name}.svg`, import.meta.url));
    await expect(`${svg.replace(/><(?!\/?tspan|\/text)/g, '>\n<')}\n`).toMatchFileSnapshot(file);
  });
});
