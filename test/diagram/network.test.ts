import { describe, expect, it } from 'vitest';
import type { Diagram } from '../../src/diagram/diagram';
import { toDot, toMermaid } from '../../src/diagram/formats/text';
import { cablesOf } from '../../src/diagram/links';
import { toSvgText } from '../../src/diagram/paint/tree';
import { clusterOf } from '../support/design';
import { twoSubnets } from '../support/two-subnets';
import { racks, rightCables, switchless, wrongCable } from './cabled-designs';
import { contentOf, diagramAfter, diagramOf, sceneOf, shapeOf, stateAfter } from './draw';
import { exampleText } from './examples';

const view = 'network';

const namesOf = ({ shapes }: Diagram, kind: string) =>
  shapes.filter((one) => one.kind === kind).map(({ name }) => name);

/** Counts the lines of a color, including those in the legend. */
function linesIn({ drawing }: Diagram, color: string): number {
  const lines = drawing.children.find((child) => typeof child !== 'string' && child.key === 'lines') ?? '';
  return typeof lines === 'string' ? 0 : toSvgText(lines).split(`stroke="var(--hacd-${color})"`).length - 1;
}

describe('the Network view', () => {
  it('has rows for the outside, switches, nodes, storage switches and storage', async () => {
    const diagram = await diagramOf(wrongCable, { view });
    const rows = ['outside:', 'switch:LAN1', 'node:H1', 'switch:SAN1', 'storage:Array'].map(
      (id) => shapeOf(diagram, id).y,
    );
    expect(rows).toEqual([...new Set(rows)].sort((one, other) => one - other));
    expect(contentOf(diagram, 'outside:')).toEqual(['DC1: up']);
    expect(contentOf(diagram, 'node:H2')).toEqual(['NIC1', 'NIC2', 'DC2: online', 'Files: online', 'NIC3', 'NIC4']);
    expect(shapeOf(diagram, 'storage:Array').accessibleName).toContain('2 paths from each node');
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

  it('colors a wrong cable, and shows its finding on the adapter', async () => {
    const [wrong, right] = [await diagramOf(wrongCable, { view }), await diagramOf(rightCables, { view })];
    expect([linesIn(wrong, 'warning'), linesIn(right, 'warning')]).toEqual([2, 0]);
    expect(shapeOf(wrong, 'adapter:H3/NIC2').findings?.severity).toBe('warning');
  });

  it.each([
    [racks(1, 3), 540, ['HV1', 'HV2', 'HV3']],
    [racks(1, 4), 540, ['4 nodes']],
    [racks(1, 4), 1100, ['HV1', 'HV2', 'HV3', 'HV4']],
    [racks(4, 16), 540, ['16 nodes', '16 nodes', '16 nodes', '16 nodes']],
    [racks(1, 4).replace('NIC2 { switch = ToR1B', 'NIC2 { switch = ToR1A'), 540, ['HV1', '3 nodes']],
  ])('merges nodes that are cabled alike unless they fit (%#)', async (text, width, expected) => {
    expect(namesOf(await diagramOf(text, { view, width }), 'node')).toEqual(expected);
  });

  it('takes the node of a selected adapter out of its merged card', async () => {
    const diagram = await diagramOf(racks(1, 4), { view, selected: 'adapter:HV2/NIC3' });
    expect(namesOf(diagram, 'node')).toEqual(['3 nodes', 'HV2']);
  });

  it('shows a failed switch with its cables, and the adapters without a link', async () => {
    const diagram = await diagramAfter(wrongCable, ['0s fail switch LAN1'], { view });
    const withoutLink = diagram.shapes.filter(({ state }) => state === 'no_link').map(({ id }) => id);
    expect(withoutLink).toEqual(['adapter:H1/NIC1', 'adapter:H2/NIC1', 'adapter:H3/NIC1', 'adapter:H3/NIC2']);
    expect(shapeOf(diagram, 'switch:LAN1').state).toBe('down');
    expect(linesIn(diagram, 'failed')).toBe(5);
  });

  it.each([
    [['0s disconnect node H3 from storage Array'], 'no path from H3'],
    [['0s disconnect node H3 from storage Array', '1m connect node H3 to storage Array'], '2 paths from each node'],
  ])('says which paths a storage has after %j', async (actions, paths) => {
    const diagram = await diagramAfter(rightCables, actions, { view });
    expect(shapeOf(diagram, 'storage:Array').accessibleName).toContain(paths);
  });

  it('shows that both ends of a direct cable lose their link', async () => {
    const diagram = await diagramAfter(switchless, ['0s fail adapter NIC2 on node A'], { view });
    expect(['A', 'B'].map((node) => shapeOf(diagram, `adapter:${node}/NIC2`).state)).toEqual(['failed', 'no_link']);
  });

  it.each([
    [[], 'network:LAN', ['N1: up', 'N2: up', 'S1: up', 'S2: up', 'ERP: online', 'Archive: online']],
    [['0s fail node N1'], 'network:Replication', ['N1: down', 'N2: up', 'S1: up', 'S2: up']],
    [
      ['0s fail network LAN'],
      'network:LAN',
      ['N1: no_link', 'N2: no_link', 'S1: no_link', 'S2: no_link', 'ERP: stays_down', 'Archive: stays_down'],
    ],
  ])('shows what is on each network of a design without switches after %j', async (actions, id, content) => {
    expect(contentOf(await diagramAfter(exampleText('storage-replica'), actions, { view }), id)).toEqual(content);
  });

  it('marks a failed switch in Mermaid and DOT', () => {
    const scene = sceneOf(wrongCable, view, stateAfter(wrongCable, '0s fail switch LAN1'));
    expect(toMermaid(scene)).toMatch(/(n\d+)\["LAN1 \(down.*style \1 stroke:red/s);
    expect(toDot(scene)).toMatch(/label="LAN1\\ndown.*color=red/);
    expect(toDot(sceneOf(wrongCable, view))).not.toContain('red]');
  });

  it('lists every cable once in its graph', () => {
    expect(sceneOf(switchless, view).edges.map(({ from, to }) => `${from} ${to}`)).toEqual([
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
    expect(shapeOf(diagram, 'switch:Spare').y).toBeGreaterThan(shapeOf(diagram, 'node:H1').y);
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
    [[], 'online', 'standby', 'up'],
    [['0s fail node E1'], 'standby', 'online', 'up'],
    [['0s fail network East'], 'stays_down', 'stays_down', 'counts_as_failed'],
  ])('is after %j %s in East and %s in West, whose node is %s', async (actions, ...expected) => {
    const diagram = await diagramAfter(twoSubnets, actions, { view });
    const shown = ['East>group:Sales', 'West>group:Sales', 'West>node:W1'];
    expect(shown.map((id) => shapeOf(diagram, `network:${id}`).state)).toEqual(expected);
  });
});
