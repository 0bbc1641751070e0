// @module-tag slow

import { describe, expect, it } from 'vitest';
import { smallDesign } from '../analysis/small-design';
import { stateLook } from '../../src/diagram/paint/states';
import { toSvgText } from '../../src/diagram/paint/tree';
import { clusterWith } from './designs';
import { contentOf, diagramAfter, diagramOf, draw, shapeOf, sourceOf, stepsOf, views } from './draw';
import { exampleText } from './examples';
import { threeNodes } from './three-nodes';

const view = 'overview';
const lab = exampleText('three-node-lab');
const sql = exampleText('sql-and-file-server');

describe('the Overview', () => {
  it.each([
    { first: 5, second: 1, cards: [5, 1] },
    { first: 8, second: 5, cards: [8, 5] },
    { first: 20, second: 5, cards: [1, 5] },
  ])('merges the roles of a node only if they do not fit: $first and $second', async ({ first, second, cards }) => {
    const machines = [...Array<string>(first).fill('1@H1'), ...Array<string>(second).fill('1@H2')];
    const diagram = await diagramOf(smallDesign(3, machines), { view, width: 540 });
    expect(['node:H1', 'node:H2'].map((id) => contentOf(diagram, id).length)).toEqual(cards);
  });

  it.each([
    ['WEB-02', 'LAB-02'],
    ['SQL-01', 'LAB-03'],
  ])('keeps the arrows apart when WEB-01 and %s swap their nodes', async (role, node) => {
    const swap = [`0s move group WEB-01 to ${node}`, `0s move group ${role} to LAB-01`];
    const svg = toSvgText((await diagramAfter(lab, swap, { view })).drawing);
    const arrows = [...svg.matchAll(/<path d="([^"]*)" fill="none" stroke="var\(--hacd-accent\)" stroke-width="2"/g)];
    const [one = [], other = []] = arrows.map(([, d = '']) =>
      [...d.matchAll(/Q(\S+) (\S+)/g)].flatMap(([, x, y]) => [`x ${x}`, `y ${y}`]),
    );
    expect(arrows).toHaveLength(2);
    expect(one.filter((turn) => other.includes(turn))).toEqual([]);
  });

  it.each([
    ['three-node-lab', 'node:LAB-02', ['WEB-02: online', 'BUILD-01: online']],
    ['three-node-lab', 'storage:Array', ['CSV1: online', 'CSV2: online']],
    ['sql-and-file-server', 'node:SQL-NODE-01', ['SQL Server (MSSQLSERVER): online']],
    ['luns-and-mount-points', 'node:OFFICE-01', ['Files and print: online']],
    ['stretched-sites', 'site:Airport', ['AIRPORT-1: up', 'FREIGHT-01: online', 'AIRPORT-2: up', 'TICKETS-01: online']],
    ['guests', 'guest_cluster:SQL-FC', ['Orders database: online']],
  ])('of %s shows the contents of %s', async (name, id, expected) => {
    expect(contentOf(await diagramOf(exampleText(name), { view }), id)).toEqual(expected);
  });

  it.each([
    [lab, '4 roles run on 3 nodes'],
    [exampleText('stretched-sites'), '4 roles run on 4 nodes in 2 sites'],
    [
      clusterWith({ nodes: 4, machines: 40, volumes: 2 }).replace('memory = 4GB', 'memory = 4GB  state = off'),
      '39 of 40 VMs run on 4 nodes',
    ],
    ['cluster C { }\nnode A { memory = 8GB }', 'C has 1 node and no roles'],
  ])('begins with a sentence, case %#', async (text, lead) => {
    expect((await diagramOf(text, { view })).sentence.lead).toBe(lead);
  });

  it.each([
    [lab, [], 'disk:CSV2', 'owner LAB-02'],
    [clusterWith({ nodes: 4, machines: 600, volumes: 2 }), [], 'disk:CSV2', 'owner HV2'],
    [lab, ['0s fail node LAB-02'], 'disk:CSV2', 'owner LAB-03'],
    [lab, ['10s fail node LAB-02'], 'node:LAB-02', 'down since 10 s'],
    [lab, ['0s fail node LAB-02'], 'resource:WEB-02', 'from LAB-02'],
    [lab.replace(/monitored *= true/, ''), ['0s fail workload Orders'], 'resource:SQL-01', 'Orders failed'],
    [lab.replace('memory     = 16GB', 'memory     = 60GB'), [], 'resource:BUILD-01', 'cannot start'],
    [smallDesign(2, ['40@H1', '40@H1']), [], 'resource:V2', 'online, cannot start on H1, on H2'],
    [smallDesign(2, ['40@H1', '40@H1', '40@H1']), [], 'resource:V3', 'cannot start'],
    [lab, ['0s disconnect node LAB-01 from storage Array'], 'storage:Array', 'no path from LAB-01'],
    [lab, ['0s disconnect node LAB-01 from network Cluster'], 'network:Cluster', '2 of 3 nodes'],
    [sql, ['0s fail witness', '1m fail node SQL-NODE-02', '1m fail network LAN'], 'network:LAN', 'down'],
    [exampleText('two-nodes-2008'), ['0s fail node HostA', '2m fail witness'], 'node:HostB', 'up, but no quorum'],
    [
      exampleText('two-nodes-2008'),
      ['0s fail node HostA', '2m fail witness'],
      'witness:Witness',
      '1 of 3 votes, 2 needed',
    ],
  ])('describes the state of an element, case %#', async (text, actions, id, words) => {
    const diagram = await (actions.length === 0 ? diagramOf(text, { view }) : diagramAfter(text, actions, { view }));
    expect(shapeOf(diagram, id).accessibleName).toContain(words);
  });

  it.each([
    ['nothing is wrong', ['4GB', '4GB'], false, '600 VMs run on 4 nodes'],
    ['a value is half typed', ['4GB0', '4GB'], false, '600 VMs run on 4 nodes'],
    ['a VM fits on no node', ['4TB', '4GB'], true, '599 of 600 VMs run on 4 nodes'],
    ['both', ['4GB0', '4TB'], true, '599 of 600 VMs run on 4 nodes'],
  ])('simulates the start of a large design only if a rule is broken: %s', async (_, sizes, isSimulated, lead) => {
    const text = sizes.reduce(
      (design, size) => design.replace('memory = 4GB\n', `memory = ${size} \n`),
      clusterWith({ nodes: 4, machines: 600, volumes: 2 }),
    );
    const source = sourceOf(text);
    expect([source.state !== undefined, (await draw(source, { view })).sentence.lead]).toEqual([isSimulated, lead]);
  });

  it.each([
    [exampleText('two-nodes-2008'), ['0s fail witness'], 'disk:Witness', 'failed'],
    [sql, ['0s fail node SQL-NODE-01', '0s fail node SQL-NODE-02'], 'witness:\\\\DC01\\Witness', 'too_few_votes'],
    [
      sql.replace('{ depends_on = "FS IP Address" }', '{ depends_on = "File Data" }'),
      ['0s fail witness'],
      'group:Files',
      'stays_down',
    ],
  ])('shows nothing as online that does not work, case %#', async (text, actions, id, state) => {
    expect(shapeOf(await diagramAfter(text, actions, { view }), id).state).toBe(state);
  });

  it('keeps the place that a role has left', async () => {
    const diagram = await diagramAfter(sql, ['0s fail node SQL-NODE-01'], { view });
    expect(contentOf(diagram, 'node:SQL-NODE-01')).toEqual(['SQL Server (MSSQLSERVER)']);
    expect(contentOf(diagram, 'node:SQL-NODE-02')).toEqual(['SQL Server (MSSQLSERVER): online', 'Files: online']);
  });

  it('keeps the nodes in their places at every step', async () => {
    const places = new Set<string>();
    for (const step of stepsOf(lab, ['0s fail node LAB-02'])) {
      const { shapes } = await draw(step, { view, height: 290 });
      places.add(JSON.stringify(shapes.filter(({ kind }) => kind === 'node').map(({ x, y }) => [x, y])));
    }
    expect(places.size).toBe(1);
  });

  it('merges the nodes of a large cluster by what happens to them', async () => {
    const { shapes } = await diagramAfter(clusterWith({ nodes: 20, machines: 20, volumes: 2 }), ['0s fail node HV5'], {
      view,
    });
    expect(
      shapes
        .filter(({ kind }) => kind === 'node')
        .map(({ name }) => name)
        .toSorted(),
    ).toEqual(['18 nodes', expect.stringMatching(/^HV/), 'HV5']);
  });
});

describe('the color green', () => {
  const tooLarge = lab.replace('memory     = 16GB', 'memory     = 60GB');
  const withoutAddress = sql.replace(/depends_on *= "SQL IP Address 1 \(SQL01\)"/, '');
  const largeWithError = clusterWith({ nodes: 4, machines: 600, volumes: 2 }).replace(
    'memory = 4GB',
    'memory = 4GB  depends_on = Nothing',
  );
  const largeAndFull = clusterWith({ nodes: 4, machines: 600, volumes: 2 }).replace('memory = 4GB', 'memory = 3TB');

  it.each([
    ['a VM without memory', tooLarge, 'resource:BUILD-01'],
    ['a role whose name has no address', withoutAddress, 'group:SQL Server (MSSQLSERVER)'],
    ['a VM with an error among hundreds', largeWithError, 'resource:VM1'],
    ['a VM without memory among hundreds', largeAndFull, 'resource:VM1'],
  ])('is not used for %s', async (_, text, id) => {
    for (const one of views) {
      const shown = (await diagramOf(text, { view: one, selected: id })).shapes.filter(({ element }) => element === id);
      expect(shown.length).toBeGreaterThan(0);
      expect(shown.map(({ state }) => stateLook(state)?.glyph)).not.toContain('online');
    }
  });
});

describe('a folded storage', () => {
  const guests = exampleText('guests');

  it.each([
    ['Array', ['0s fail disk Data'], threeNodes, 'Data failed', 'disks failed'],
    ['Array', ['0s fail node A', '10m fail node B'], threeNodes, 'C owns 6 disks', 'owns 3 disks'],
    ['Guest iSCSI', ['0s fail node APP-HV4'], guests, 'for SQL-FC', 'no path'],
    ['Guest iSCSI', ['0s disconnect node APP-HV1 from storage "Guest iSCSI"'], guests, 'no path from APP-HV1', 'only'],
  ])('%s says what has happened after %j', async (name, actions, text, last, never) => {
    const diagrams = await Promise.all(stepsOf(text, actions).map((step) => draw(step, { view, height: 1 })));
    const said = diagrams.map((diagram) => shapeOf(diagram, `storage:${name}`).accessibleName);
    expect(said.at(-1)).toContain(last);
    expect(said.join()).not.toContain(never);
  });
});
