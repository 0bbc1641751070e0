// @module-tag slow

import { describe, expect, it } from 'vitest';
import type { Diagram } from '../../src/diagram/diagram';
import { toDot, toMermaid } from '../../src/diagram/formats/text';
import { cablesOf } from '../../src/diagram/links';
import { panelInk } from '../../src/diagram/paint/theme';
import { toSvgText } from '../../src/diagram/paint/tree';
import { clusterOf } from '../support/design';
import { twoSubnets } from '../support/two-subnets';
import { racks, rightCables, switchless, wrongCable } from './cabled-designs';
import { clusterWith, sitesWith } from './designs';
import { diagramAfter, diagramOf, draw, graphOf, shapeOf, sourceOf, stepsOf } from './draw';
import { exampleText } from './examples';
import { crossingsOf } from './network-crossings';

const view = 'network';

const namesOf = ({ shapes }: Diagram, kind: string) =>
  shapes.filter((one) => one.kind === kind).map(({ name }) => name);

/** Returns the ids of the shapes that have the color of a finding. */
function warnedIn({ drawing }: Diagram): readonly (string | undefined)[] {
  const shapes = drawing.children.filter((child) => typeof child !== 'string').filter(({ key }) => key !== 'marks');
  return shapes.filter((shape) => toSvgText(shape).includes(panelInk('pending-tint'))).map(({ key }) => key);
}

const captionsOf = ({ drawing }: Diagram): readonly string[] =>
  drawing.children
    .filter((child) => typeof child !== 'string')
    .filter(({ key }) => key === 'marks')
    .flatMap((marks) => Array.from(toSvgText(marks).matchAll(/>([^<]+)<\/text>/g), ([, text = '']) => text));

const onePath = rightCables.replace('[iSCSI-A, iSCSI-B]', '[iSCSI-A]');
const onePathOnH2 = `cluster C  network A { role = none }  network B { role = none }  switch SA  switch SB
defaults { node { memory = 8GB  adapter NIC1 { switch = SA  networks = [A] } } }
node H1 { adapter NIC2 { switch = SB  networks = [B] } }  node H2  storage Array { kind = iscsi  networks = [A, B] }`;
const uncabledStorage = `network LAN  network A { role = none }  network B { role = none }
node H1  node H2 { networks = [LAN, A] }  storage Array { kind = iscsi  networks = [A, B] }`;

describe('the Network view', () => {
  it.each([
    [
      'a wrong cable',
      wrongCable,
      [
        'LAN1: Outside, H1 NIC1, H2 NIC1, H3 NIC1 NIC2',
        'LAN2: Outside, H1 NIC2, H2 NIC2, H3 (NIC2)',
        'SAN1: H1 NIC3, H2 NIC3, H3 NIC3, Array',
        'SAN2: H1 NIC4, H2 NIC4, H3 NIC4, Array',
      ],
    ],
    [
      'direct cables',
      switchless,
      ['Office: Outside, A NIC1, B NIC1, NAS', 'Direct cable: A NIC2, B NIC2', 'Direct cable: A NIC3, B NIC3'],
    ],
    ['no switches', uncabledStorage, ['LAN: Outside, H1, H2', 'A: H1, H2, Array', 'B: H1, Array']],
    [
      'an undeclared switch, and a network without adapters',
      'network LAN  network Private { role = cluster }  node A { adapter NIC { switch = X  networks = [LAN] } }',
      ['Not connected: A NIC', 'Private: A'],
    ],
  ])('shows what each line connects in a design with %s', async (_, text, expected) => {
    expect(crossingsOf(await diagramOf(text, { view }))).toEqual(expected);
  });

  it.each([
    [wrongCable, [], ['switch', 'adapter', 'connected', 'finding', 'not connected, but belongs here']],
    [racks(1, 2), [], ['switch', 'adapter', 'connected', 'uplink']],
    [switchless, [], ['switch or cable', 'adapter', 'connected']],
    [uncabledStorage, [], ['network', 'connected']],
    [rightCables, ['0s fail switch SAN1'], ['switch', 'adapter', 'connected', 'does not work', 'down', 'no link']],
  ])('explains the marks that it has (%#)', async (text, actions, expected) => {
    const diagram = await (actions.length > 0 ? diagramAfter(text, actions, { view }) : diagramOf(text, { view }));
    const captions = captionsOf(diagram);
    const end = captions.findIndex((caption) => caption.startsWith('Outside'));
    expect(captions.slice(0, end)).toEqual(expected);
  });

  it('names the networks of an adapter if its switch has others too', async () => {
    const shared = await diagramOf(rightCables.replace('NIC3 { switch = SAN1', 'NIC3 { switch = LAN1'), { view });
    expect(['NIC2', 'NIC3'].map((name) => shapeOf(shared, `adapter:H1/${name}`).accessibleName)).toEqual([
      'Adapter NIC2, of H1 · to LAN2',
      'Adapter NIC3, iSCSI-A, of H1 · to LAN1',
    ]);
    expect(shapeOf(shared, 'switch:LAN1>network:iSCSI-A').element).toBe('network:iSCSI-A');
  });

  it('says what the failure of a switch stops, and moves nothing for that', async () => {
    const source = sourceOf(wrongCable);
    const loss = { wordings: ['if lost: 4 VMs'], description: 'If it fails: 4 VMs stay down' };
    const losses = { ofElement: new Map([['switch:LAN1', loss]]), ofApplication: new Map() };
    const before = await draw(source, { view });
    const after = await draw({ ...source, losses }, { view });
    const boxesOf = ({ shapes }: Diagram) => shapes.map(({ x, y, width, height }) => [x, y, width, height]);
    expect(toSvgText(after.drawing)).toContain('>if lost: 4 VMs<');
    expect(boxesOf(after)).toEqual(boxesOf(before));
  });

  it('puts the name of a site above its nodes, and the link above the names', async () => {
    const diagram = await diagramOf(sitesWith([2, 1], 3), { view });
    const [first, second] = ['site:Site1', 'site:Site2'].map((id) => shapeOf(diagram, id));
    const link = shapeOf(diagram, 'link:Site1/Site2');
    expect([first?.x, second?.x]).toEqual(['node:HV1', 'node:HV3'].map((id) => shapeOf(diagram, id).x));
    expect([link.element, link.y + link.height <= (first?.y ?? 0)]).toEqual(['link:Site1/Site2', true]);
  });

  it.each([
    [100, {}, 100],
    [101, {}, 1],
    [101, { unmerged: true }, 101],
    [600, { search: 'VM600' }, 2],
  ])('has for %i VMs with %j %i shapes', async (machines, options, count) => {
    const onLan = clusterWith({ nodes: 4, machines, volumes: 1 }).replaceAll(
      /network LAN \{|memory = 4GB/g,
      '$& virtual_switches = ["LAN"] ',
    );
    const diagram = await diagramOf(onLan, { view, ...options });
    expect(namesOf(diagram, 'virtual_machine')).toHaveLength(count);
  });

  it.each([
    ['a wrong cable', wrongCable, 'H3 depends on LAN1 alone; the nodes’ other connections have two paths.'],
    ['right cables', rightCables, 'Every node has two paths; no single switch or adapter cuts off a node.'],
    ['one switch', switchless, 'Both nodes depend on Office alone; the nodes’ other connections have two paths.'],
    [
      'one core switch',
      racks(2, 2).replaceAll('[Core1, Core2]', '[Core1]'),
      'All 4 nodes depend on Core1 alone; the nodes’ other connections have two paths.',
    ],
    [
      'a loop of uplinks',
      rightCables.replace(
        'switch LAN1\nswitch LAN2',
        'switch LAN1 { uplinks = [LAN2] }\nswitch LAN2 { uplinks = [LAN1] }',
      ),
      'All 3 nodes have no path to the clients.',
    ],
    [
      'no switches',
      exampleText('three-node-lab'),
      'Clients use Management alone; heartbeats use Management and Cluster.',
    ],
    [
      'a network only for virtual machines',
      'node A\nnetwork LAN\nnetwork DMZ { role = none  virtual_switches = ["D"] }\ngroup V { virtual_machine V { virtual_switches = ["D"] } }',
      'Clients use LAN and DMZ; heartbeats use LAN alone.',
    ],
    ['a network of one node', twoSubnets, 'Clients use East and West; heartbeats use East and Private.'],
    ['no networks', 'node A', 'The design has no networks.'],
  ])('sums up a design with %s', async (_, text, expected) => {
    const { lead, rest } = (await diagramOf(text, { view })).sentence;
    expect(lead + rest).toBe(expected);
  });

  it.each([
    ['a wrong cable', wrongCable, ['adapter:H3/NIC2']],
    ['right cables', rightCables, []],
    ['a finding in the defaults', onePath, ['adapter:H1/NIC3', 'adapter:H2/NIC3', 'adapter:H3/NIC3']],
    ['a finding for one user of the defaults', onePathOnH2, ['adapter:H2/NIC1']],
  ])('colors the adapters with a finding in a design with %s', async (_, text, expected) => {
    expect(warnedIn(await diagramOf(text, { view }))).toEqual(expected);
  });

  it.each([
    [racks(1, 4), 540, ['HV1', 'HV2', 'HV3', 'HV4']],
    [racks(1, 8), 540, ['8 nodes']],
    [racks(1, 8), 900, ['HV1', 'HV2', 'HV3', 'HV4', 'HV5', 'HV6', 'HV7', 'HV8']],
    [racks(4, 16), 540, ['16 nodes', '16 nodes', '16 nodes', '16 nodes']],
    [racks(1, 8).replace('NIC2 { switch = ToR1B', 'NIC2 { switch = ToR1A'), 540, ['HV1', '7 nodes']],
    [sitesWith([8, 8], 4), 540, ['8 nodes', '8 nodes']],
  ])('merges nodes that are cabled alike unless they fit (%#)', async (text, width, expected) => {
    const diagram = await diagramOf(text, { view, width });
    expect([namesOf(diagram, 'node'), diagram.width]).toEqual([expected, width]);
  });

  it('takes a node that has failed out of its merged column', async () => {
    const diagram = await diagramAfter(racks(1, 8), ['0s fail node HV3'], { view });
    expect(namesOf(diagram, 'node')).toEqual(['7 nodes', 'HV3']);
  });

  it('keeps its lines in place during a run', async () => {
    const steps = await Promise.all(stepsOf(wrongCable, ['0s fail switch LAN1']).map((step) => draw(step, { view })));
    expect(new Set(steps.map((step) => shapeOf(step, 'switch:SAN2').y)).size).toBe(1);
  });

  it.each([540, 460])('keeps merged nodes together, short and never named in red in a run, in %d px', async (width) => {
    const text = racks(1, 8).replaceAll('HV', 'FRA-HYPERV-0');
    for (const step of stepsOf(text, ['0s fail node FRA-HYPERV-03'])) {
      const diagram = await draw(step, { view, width });
      const merged = diagram.shapes.find(({ name }) => name === '7 nodes');
      const svg = diagram.drawing.children
        .filter((child) => typeof child !== 'string')
        .find(({ key }) => key === merged?.id);
      const texts = (svg && toSvgText(svg).match(/<text.*?<\/text>/g)) ?? [];
      expect(namesOf(diagram, 'node')).toEqual(['7 nodes', 'FRA-HYPERV-03']);
      expect(merged?.accessibleName).toContain('FRA-HYPERV-01');
      expect(texts.length).toBeLessThanOrEqual(4);
      expect(texts.filter((line) => line.includes(panelInk('failed')) && line.includes('FRA'))).toEqual([]);
    }
  });

  it('has the headings and nodes in its header, and no line', async () => {
    const { shapes, headerHeight = 0 } = await diagramOf(sitesWith([8, 8], 4), { view });
    const inHeader = shapes.filter(({ y, height }) => y + height <= headerHeight);
    expect(inHeader).toEqual(shapes.filter(({ y }) => y < headerHeight));
    expect(inHeader.map(({ kind }) => kind)).toEqual(expect.arrayContaining(['site', 'link', 'node']));
    expect(inHeader.filter(({ kind }) => kind === 'network' || kind === 'switch')).toEqual([]);
  });

  it('takes the node of a selected adapter out of its merged card', async () => {
    const diagram = await diagramOf(racks(1, 8), { view, selected: 'adapter:HV2/NIC3' });
    expect(namesOf(diagram, 'node')).toEqual(['7 nodes', 'HV2']);
  });

  it('shows a failed switch and the adapters without a link', async () => {
    const diagram = await diagramAfter(wrongCable, ['0s fail switch LAN1'], { view });
    const withoutLink = diagram.shapes.filter(({ state }) => state === 'no_link').map(({ id }) => id);
    expect(withoutLink).toEqual(['adapter:H1/NIC1', 'adapter:H2/NIC1', 'adapter:H3/NIC1', 'adapter:H3/NIC2']);
    expect(shapeOf(diagram, 'switch:LAN1').state).toBe('down');
  });

  it.each([
    [['0s disconnect node H3 from storage Array'], 'no path from H3'],
    [['0s disconnect node H3 from storage Array', '1m connect node H3 to storage Array'], '2 paths per node'],
    [['0s fail adapter NIC3 on node H2'], '1 path from H2'],
    [['0s fail network iSCSI-A'], '1 path per node'],
  ])('says which paths a storage has after %j', async (actions, paths) => {
    const diagram = await diagramAfter(rightCables, actions, { view });
    expect(shapeOf(diagram, 'storage:Array').accessibleName).toContain(paths);
  });

  it('only counts many virtual machines that name no network', async () => {
    const diagram = await diagramOf(clusterWith({ nodes: 4, machines: 13, volumes: 1 }), { view });
    expect(namesOf(diagram, 'virtual_machine')).toEqual(['13 VMs']);
  });

  it('counts a node that lacks the network of a storage as having no path', async () => {
    const diagram = await diagramOf(uncabledStorage.replace('[LAN, A]', '[LAN]'), { view });
    expect(shapeOf(diagram, 'storage:Array').accessibleName).toContain('no path from H2');
  });

  it('says that the workload of a running virtual machine has failed', async () => {
    const text =
      'cluster C  network LAN  node A  group G { virtual_machine V { memory = 1GB  workload App { monitored = false } } }';
    const { drawing } = await diagramAfter(
      text.replace('node A', 'node A { memory = 8GB }'),
      ['0s fail workload App'],
      { view },
    );
    expect(toSvgText(drawing)).toContain('App failed');
  });

  it('shows that both ends of a direct cable lose their link', async () => {
    const diagram = await diagramAfter(switchless, ['0s fail adapter NIC2 on node A'], { view });
    expect(['A', 'B'].map((node) => shapeOf(diagram, `adapter:${node}/NIC2`).state)).toEqual(['failed', 'no_link']);
  });

  it('counts networks without adapters as paths', async () => {
    expect(shapeOf(await diagramOf(uncabledStorage, { view }), 'storage:Array').accessibleName).toContain(
      '1 path from H2',
    );
  });

  it.each([
    [[], 'N1', 'Node N1, up, connected to LAN, Replication'],
    [['0s disconnect node N2 from network Replication'], 'N2', 'connected to LAN · Replication: no link'],
    [['0s fail network LAN'], 'N1', '1 role down'],
  ])('after %j says about %s: %s', async (actions, node, words) => {
    const diagram = await diagramAfter(exampleText('storage-replica'), actions, { view });
    expect(shapeOf(diagram, `node:${node}`).accessibleName).toContain(words);
  });

  it('marks a failed switch in Mermaid and DOT', async () => {
    const graph = await graphOf(wrongCable, view, '0s fail switch LAN1');
    expect(toMermaid(graph)).toMatch(/(n\d+)\["LAN1 \(down.*style \1 stroke:red/s);
    expect(toDot(graph)).toMatch(/label="LAN1\\ndown.*color=red/);
    expect(toDot(await graphOf(wrongCable, view))).not.toContain('red]');
  });

  it('lists every cable once in its graph', async () => {
    const cables = (await graphOf(switchless, view)).edges.filter(({ kind }) => kind === 'cable');
    expect(cables.map(({ from, to }) => `${from} ${to}`)).toEqual([
      'outside: switch:Office',
      'switch:Office server:NAS',
      'switch:Office adapter:A/NIC1',
      'adapter:A/NIC2 adapter:B/NIC2',
      'adapter:A/NIC3 adapter:B/NIC3',
      'switch:Office adapter:B/NIC1',
    ]);
  });
});

describe('a switch that only a storage names', () => {
  it.each(['kind = fibre_channel', 'kind = iscsi  networks = [iSCSI-A]'])('leads to it, with %s', async (values) => {
    const text = `${rightCables}\nswitch Spare\nstorage Second { ${values}  switches = [Spare] }`;
    const cables = cablesOf(clusterOf(text)).map(({ from, to }) => `${from?.name ?? 'outside'} to ${to.name}`);
    expect(cables.filter((one) => /Spare|Second/.test(one))).toEqual(['Second to Spare']);
    const diagram = await diagramOf(text, { view });
    expect(crossingsOf(diagram)).toContain('Spare: Second');
  });
});

describe('a role with addresses in two subnets', () => {
  it.each([
    [view, 'network:East>group:Sales', '10.1.0.5'],
    [view, 'network:West>group:Sales', '10.2.0.5'],
    ['overview', 'group:Sales', '10.2.0.5'],
  ] as const)('on a node in West has in the view %s at %s the address %s', async (shown, id, address) => {
    const diagram = await diagramOf(twoSubnets.replace('owner = E1', 'owner = W1'), { view: shown });
    expect(shapeOf(diagram, id).accessibleName).toContain(address);
  });

  it.each([
    [[], 'online', 'standby', 'connected to West'],
    [['0s fail node E1'], 'standby', 'online', 'connected to West'],
    [['0s fail network East'], 'stays_down', 'stays_down', 'West: counts as failed'],
  ])('is after %j %s in East and %s in West, whose node says %s', async (actions, east, west, words) => {
    const diagram = await diagramAfter(twoSubnets, actions, { view });
    expect(['East', 'West'].map((name) => shapeOf(diagram, `network:${name}>group:Sales`).state)).toEqual([east, west]);
    expect(shapeOf(diagram, 'node:W1').accessibleName).toContain(words);
  });
});
