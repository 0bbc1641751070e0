import { describe, expect, it } from 'vitest';
import type { Diagram } from '../../src/diagram/diagram';
import { panelInk } from '../../src/diagram/paint/theme';
import { toSvgText } from '../../src/diagram/paint/tree';
import { diagramAfter, diagramOf, draw, sourceOf, stepsOf } from './draw';
import { exampleText } from './examples';
import { shop } from './shop';

function badgesIn({ drawing }: Diagram): number {
  return toSvgText(drawing).match(/translate\(\S+ -1\)/g)?.length ?? 0;
}

describe.each(['overview', 'dependencies', 'storage', 'network'] as const)('the view %s', (view) => {
  it('has ticks only in a run', async () => {
    const text = exampleText('two-switches');
    const diagrams = [
      await diagramOf(text, { view, width: 400 }),
      await diagramAfter(text, ['0s fail node H1'], { view }),
    ];
    expect(diagrams.map(({ drawing }) => toSvgText(drawing).includes(panelInk('online')))).toEqual([false, true]);
  });
});

describe('a finding', () => {
  const text = `${shop.replace('virtual_machine DB {', '$& colour = red ')}\napplication Till { needs = DB }`;

  it.each([
    ['error', false, 1],
    ['info', false, 1],
    ['error', true, 0],
    ['info', true, 0],
  ] as const)('(%s, in a run: %s) on an element with two cards has %i badges', async (severity, isRun, count) => {
    const atRest = sourceOf(text);
    const findings = atRest.findings
      ?.filter((finding) => finding.severity === 'error')
      .slice(0, 1)
      .map((finding) => ({ ...finding, severity }));
    const step = isRun ? stepsOf(text, ['0s fail disk CSV2']).at(-1) : undefined;
    const diagram = await draw(
      { ...(step ?? atRest), cluster: atRest.cluster, findings },
      { view: 'dependencies', unfolded: ['volumes'] },
    );
    expect(diagram.shapes.filter(({ id }) => id.startsWith('resource:DB')).length).toBeGreaterThan(1);
    expect(badgesIn(diagram)).toBe(count);
  });

  it.each([
    ['capacity/not-tolerant', 'overview', [], 1],
    ['capacity/not-tolerant', 'overview', ['node:H2'], 0],
    ['capacity/not-tolerant', 'storage', [], 0],
    ['storage/unknown-volume', 'storage', [], 1],
  ] as const)('%s has in %s, with a preview of %j, %i badges', async (code, view, previewed, count) => {
    const source = sourceOf(text);
    const findings = source.findings
      ?.filter((finding) => finding.code === 'language/unknown-attribute')
      .map((finding) => ({ ...finding, code }));
    expect(badgesIn(await draw({ ...source, findings }, { view, previewed }))).toBe(count);
  });
});
