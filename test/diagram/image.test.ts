import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { inputOfActions } from '../../src/cli/commands/common';
import { inlineLayout } from '../../src/diagram/layout/engine';
import { lightTheme } from '../../src/diagram/paint/theme';
import { toSvgText } from '../../src/diagram/paint/tree';
import { drawImage } from '../../src/diagram/image';
import type { VerticalSpan } from '../../src/diagram/spans';
import { endOfPart } from '../../src/presentation/report/diagrams';
import { runCaption } from '../../src/presentation/timeline/caption';
import { simulate } from '../../src/simulation/simulate';
import { readXml } from '../support/xml';
import { sourceOf, views } from './draw';

const source = sourceOf(readFileSync('examples/three-node-lab.hacluster', 'utf8'));
const layout = inlineLayout();

const svgOf = async (options: Parameters<typeof drawImage>[1]): Promise<string> =>
  toSvgText((await drawImage(source, options, layout)).image);

describe('a saved picture', () => {
  it.each([
    [{ view: 'overview' }, ['Overview of LAB-CLUSTER', '4 roles run on 3 nodes']],
    [{ view: 'dependencies', show: 'resource:SQL-01' }, ['Dependencies of LAB-CLUSTER: SQL-01']],
    [
      { view: 'storage', caption: { moment: '<b>', sentence: 'A fails' } },
      ['Storage of LAB-CLUSTER', '<b>', 'A fails'],
    ],
  ] as const)('of %j begins with %j', async (options, lines) => {
    const texts = readXml(await svgOf(options)).filter(({ name }) => name === 'text');
    expect(texts.slice(0, lines.length).map(({ text }) => text)).toEqual(lines);
  });

  it.each(views)('of %s has no selection, search or links', async (view) => {
    const ofPanel = { view, selected: 'disk:CSV1', search: 'web', height: 200 };
    const svg = await svgOf(ofPanel);
    expect(svg).toBe(await svgOf({ view }));
    expect(svg).not.toContain(lightTheme['accent-text']);
  });

  it('is scaled if the diagram cannot be laid out so narrow', async () => {
    expect(await svgOf({ view: 'overview', width: 140 })).toMatch(/^<svg [^>]*width="140".* scale\(0\.5\)/);
  });

  it.each([
    [undefined, /^Simulation “LAB-02 fails” at its end, after \d min/],
    [{ step: 2, time_ms: 0 }, /^Simulation “LAB-02 fails” at 0 s, event 2 of \d+$/],
  ])('names the run and the moment %j', (at, moment) => {
    const run = simulate(source.cluster, inputOfActions(['fail node LAB-02'], '--after'));
    expect(runCaption(source.cluster, run, at).moment).toMatch(moment);
  });
});

describe('the first page of a diagram in the report', () => {
  it.each([
    ['holds all that fits', '0-400 420-900', 910],
    ['ends before a piece that fits on the next', '0-200 220-1200 240-800', 202],
    ['does not cut a line', '0-500 520-800 800-1150 1150-1190', 502],
    ['cuts a piece that fits on no page between its cards', '0-200 220-1700 240-1000 1020-1150', 1002],
  ])('%s', (_, text, end) => {
    const spans = [...text.matchAll(/(\d+)-(\d+)/g)].map(([, from, to]): VerticalSpan => [Number(from), Number(to)]);
    expect(endOfPart(spans, Math.max(...spans.flat()) + 10, 0)).toBe(end);
  });
});
