import { describe, expect, it } from 'vitest';
import type { Diagram } from '../../src/diagram/diagram';
import { diagramAfter, diagramOf, draw, sceneOf, shapeOf, stepsOf } from './draw';
import { fitProblems } from './fit';
import { shop } from './shop';

const view = 'dependencies';
const height = 290;

/** Returns the names of the cards that are not dimmed. */
function brightNames({ shapes, drawing }: Diagram): string {
  const dimmed = drawing.children.flatMap((child) =>
    typeof child !== 'string' && child.attributes['opacity'] ? child.key : [],
  );
  const cards = shapes.filter(({ id, kind }) => !dimmed.includes(id) && !['gate', 'lane', 'cluster'].includes(kind));
  return cards
    .map(({ name }) => name)
    .sort()
    .join(', ');
}

describe('applications in the Dependencies view', () => {
  it.each([
    [{ show: 'application:Shop' }, 'APP, CSV1, CSV2, DB, SAN, Shop, WEB1, WEB2'],
    [{ show: 'group:DB' }, 'APP, CSV2, DB, SAN, Shop, WEB1, WEB2'],
    [{ show: 'application:Desktops' }, '30 VMs, Accounts, CSV3, Desktops, ERP, Ledger, NAS, SAN'],
    [{ selected: 'application:Shop' }, 'APP, CSV1, CSV2, DB, SAN, Shop, WEB1, WEB2'],
    [{ selected: 'resource:DB' }, 'CSV2, DB, SAN, Shop'],
    [{ selected: 'resource:APP' }, 'APP, CSV1, SAN, Shop'],
    [{ selected: 'resource:WEB1' }, 'CSV1, SAN, WEB1'],
    [{ selected: 'workload:Ledger' }, 'Accounts, CSV3, Desktops, ERP, Ledger, SAN'],
  ])('with %j are %s', async (options, names) => {
    for (const width of [460, 540, 1400]) {
      const diagram = await diagramOf(shop, { view, width, ...options });
      expect([brightNames(diagram), fitProblems(diagram)]).toEqual([names, []]);
    }
  });

  it.each([
    [shop, { show: 'application:Shop' }, 'Shop needs (WEB1 or WEB2), APP and DB.'],
    [shop, { show: 'application:Gone' }, 'All 35 VMs need SAN.'],
    [shop, { selected: 'resource:WEB1' }, 'WEB1 needs CSV1.'],
    [shop, { selected: 'disk:CSV2' }, 'Shop needs CSV2, as do 2 roles.'],
    [shop.replace('and DB }', 'and Nope }'), { selected: 'resource:WEB1' }, 'WEB1 needs CSV1.'],
    [shop.replace('and DB }', 'and Shop }'), { show: 'application:Shop' }, 'The needs of Shop have an error.'],
  ])('have a sentence, case %#', async (text, options, words) => {
    const { lead, rest } = (await diagramOf(text, { view, ...options })).sentence;
    expect(lead + rest).toBe(words);
  });

  it('keep the members of an NLB cluster apart from other virtual machines on their volume', async () => {
    const diagram = await diagramOf(`${shop}\nnlb_cluster Farm { members = [RDS1, RDS2] }`, { view });
    expect(shapeOf(diagram, 'nlb_cluster:Farm').accessibleName).toContain('needs 2 VMs');
  });

  it('are in the formats for scripts', () => {
    const edges = sceneOf(shop, view).edges.filter(({ from }) => from.startsWith('gate:application:Shop/'));
    expect(edges.map(({ to }) => to)).toEqual(['resource:WEB1', 'resource:WEB2']);
  });
});

describe('the Dependencies view in a run', () => {
  it('says at each step what an application lacks, and leaves room for the phases', async () => {
    const diagrams = await Promise.all(stepsOf(shop, ['0s fail node H3']).map((step) => draw(step, { view, height })));
    const texts = diagrams.map((diagram) => shapeOf(diagram, 'application:Shop').accessibleName.split(', ')[2]);
    expect(texts.filter((text, step) => text !== texts[step - 1])).toEqual(['4 VMs', 'down without DB', '4 VMs']);
    expect(new Set(diagrams.map(brightNames))).toEqual(new Set(['APP, DB, Shop, WEB1, WEB2']));
    expect(Math.max(...diagrams.map((diagram) => diagram.height))).toBeLessThanOrEqual(height);
  });

  it.each([
    ['0s fail disk CSV2', 'APP, CSV2, DB, Shop, WEB1, WEB2'],
    ['0s crash virtual_machine WEB1', 'Accounts, Desktops, Shop, WEB1'],
  ])('draws what “%s” affects', async (action, names) => {
    expect(brightNames(await diagramAfter(shop, [action], { view, height }))).toBe(names);
  });
});

describe('a merged card', () => {
  it.each(['overview', 'dependencies', 'storage'] as const)('in %s names or counts each member once', async (name) => {
    const cards = (await diagramOf(shop, { view: name, width: 460 })).shapes.filter(
      ({ kind, toggle }) => toggle && kind === 'virtual_machine',
    );
    expect(cards).not.toEqual([]);
    for (const { name: title, accessibleName } of cards) {
      const named = accessibleName.match(/RDS\d+|WEB\d|APP|DB|ERP/g)?.length ?? NaN;
      expect(`${named + Number(/and (\d+) more/.exec(accessibleName)?.[1] ?? 0)} VMs`).toBe(title);
    }
  });
});

describe('the destination of copies', () => {
  it.each([
    ['NAS', ['server:NAS']],
    ['SAN', ['storage:SAN', 'destination:storage:SAN']],
    ['ERP', ['destination:resource:ERP']],
  ])('%s has one arrow in the Overview', async (destination, ids) => {
    const diagram = await diagramOf(shop.replaceAll('= NAS', `= ${destination}`), { view: 'overview' });
    const shapes = diagram.shapes.filter(({ name }) => name === destination);
    expect([shapes.map(({ id }) => id), fitProblems(diagram)]).toEqual([ids, []]);
    expect(shapes.at(-1)?.accessibleName).toContain('Hourly: backup every 1 h');
  });
});
