import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { toSvgText } from '../../src/diagram/paint/tree';
import { applicationCard } from '../../src/diagram/views/dependencies/applications';
import { viewInputOf } from '../../src/diagram/views/input';
import { crossingsIn } from '../presentation/impact/graphs';
import { clusterOf } from '../support/design';
import { readFixture } from '../support/fixtures';
import { clusterWith } from './designs';
import { contentOf, diagramAfter, diagramOf, sourceOf } from './draw';
import { arrowsIn, isMemberRow, isTag } from './drawn-needs';
import { fitProblems } from './fit';
import { shop } from './shop';
import { twelveApplications } from './twelve-applications';

const view = 'dependencies';

async function expectOneGraph(text: string, lines: number): Promise<void> {
  const diagram = await diagramOf(text, { view, width: 540 });
  const drawn = diagram.shapes.filter(({ kind }) => kind === 'application').map(({ name }) => name);
  expect(drawn.sort()).toEqual(
    clusterOf(text)
      .applications.all.map(({ name }) => name)
      .sort(),
  );
  expect([diagram.width, arrowsIn(diagram).length, crossingsIn(diagram), fitProblems(diagram)]).toEqual([
    540,
    lines,
    0,
    [],
  ]);
  const svg = toSvgText(diagram.drawing).replaceAll(/<[^>]*>/g, ' ');
  expect(drawn.flatMap((name) => name.split(/[ -]/)).filter((word) => !svg.includes(word))).toEqual([]);
}

describe('the graph of applications', () => {
  it.each([
    ['clinic', 5],
    ['plant', 4],
  ])('of %s has each once, with %i lines, in 540 px and without a crossing', (name, lines) =>
    expectOneGraph(readFixture(`applications/${name}.hacluster`), lines),
  );

  it.each([460, 540])('has the volume of every virtual machine as a tag in %i px', async (width) => {
    const diagram = await diagramOf(readFixture('applications/clinic.hacluster'), { view, width });
    const rows = diagram.shapes.filter(
      (shape) => shape.kind === 'virtual_machine' && !isTag(shape) && isMemberRow(diagram, shape),
    );
    const tagged = rows.filter(({ id }) => diagram.shapes.some((tag) => tag.id.startsWith(`tag:${id}>disk:`)));
    expect([rows.length > 0, tagged]).toEqual([true, rows]);
  });

  it('has twelve with long names in the same way', () => expectOneGraph(twelveApplications, 11));

  it.each([400, 460, 540, 700, 1100])('has each whole name of a member, and each tier, in %i px', async (width) => {
    const text = `tier Platinum { rto = 5m }\n${twelveApplications.replaceAll('{ needs', '{ tier = Platinum  needs')}`;
    const diagram = await diagramOf(text, { view, width });
    const lines = toSvgText(diagram.drawing).split(/<[^>]*>/);
    const missing = clusterOf(text).virtualMachines.all.filter(({ name }) => !lines.includes(name));
    expect([diagram.width, missing, fitProblems(diagram)]).toEqual([width, [], []]);
    expect(lines.filter((line) => line === 'Platinum')).toHaveLength(12);
  });

  it(
    'has every line and fits the panel, whatever the applications need, cycles included',
    { tags: 'slow' },
    async () => {
      const anyNeeds = fc.array(fc.uniqueArray(fc.nat({ max: 11 }), { maxLength: 2 }), {
        minLength: 12,
        maxLength: 12,
      });
      await fc.assert(
        fc.asyncProperty(anyNeeds, fc.boolean(), async (drawn, hasCycles) => {
          const needs = drawn.map((all, user) => all.filter((other) => other < user || (hasCycles && other > user)));
          const applications = needs.map(
            (own, user) =>
              `application Shop${user} { needs = VM${user + 1}${own.map((other) => ` and Shop${other}`).join('')} }`,
          );
          const text = [clusterWith({ nodes: 2, machines: 12, volumes: 1 }), ...applications].join('\n');
          const diagram = await diagramOf(text, { view });
          const arrows = arrowsIn(diagram).map(([from, to]) => `${from.name} ${to.name}`);
          const expected = needs.flatMap((own, user) => own.map((other) => `Shop${user} Shop${other}`));
          expect([diagram.width, arrows.sort(), fitProblems(diagram)]).toEqual([540, expected.sort(), []]);
        }),
        { numRuns: 15 },
      );
    },
  );

  it.each([
    ['Logon', [], 1, 'All other applications need Logon'],
    ['Logon or (VM2 and VM3)', ['one of', 'Logon', 'all of', 'VM2', 'VM3'], 0, 'All 20 roles need'],
  ])('draws the need “%s” as the rows %j and %i solid lines', async (needs, rows, solid, lead) => {
    const text = `${clusterWith({ nodes: 2, machines: 20, volumes: 1 })}
application Logon { needs = VM1 }
application Shop { needs = ${needs} }
application Till { needs = Shop }`;
    const diagram = await diagramOf(text, { view });
    const lines = (isSolid: boolean) => arrowsIn(diagram, { isSolid }).filter(([from]) => from.name === 'Shop').length;
    expect(contentOf(diagram, 'application:Shop').map((row) => row.split(':')[0])).toEqual(rows);
    expect([lines(false), lines(true)]).toEqual([1, solid]);
    expect(diagram.sentence.lead).toContain(lead);
  });

  it('has the affected ones of many rows first', async () => {
    const diagram = await diagramAfter(shop, ['0s crash virtual_machine RDS20', '0s fail server NAS'], { view });
    expect(contentOf(diagram, 'application:Desktops').slice(0, 2)).toEqual(['one of', 'RDS20: online']);
  });

  it.each([
    [{}, false],
    [{ selected: 'resource:WEB1' }, false],
    [{ unfolded: ['volumes'] }, true],
    [{ selected: 'disk:CSV2' }, false],
    [{ search: 'ERP' }, true],
    [{ isImage: true }, true],
  ])('is followed with %j by the other roles on the volumes: %s', async (options, areDrawn) => {
    const { shapes } = await diagramOf(shop, { view, ...options });
    expect(shapes.some(({ id }) => id === 'resource:ERP')).toBe(areDrawn);
  });
});

describe('the card of an application, which the side bar repeats', () => {
  it.each([
    ['Active Directory Logon', '2 VMs'],
    ['Warehouse Management', '1 VM'],
  ])('counts for %s its own %s', (name, detail) => {
    const input = viewInputOf(sourceOf(twelveApplications), { view, width: 540 });
    const cards = input.cluster.applications.all.map((application) => applicationCard(application, input));
    expect(cards.find((card) => card.name === name)?.detail).toBe(detail);
  });
});
