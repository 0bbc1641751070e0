import { describe, expect, it } from 'vitest';
import type { Diagram } from '../../src/diagram/diagram';
import { wrapName } from '../../src/diagram/paint/text';
import { toSvgText } from '../../src/diagram/paint/tree';
import { stretched } from './cabled-designs';
import { clusterWith } from './designs';
import { diagramAfter, diagramOf, shapeOf } from './draw';
import { exampleText } from './examples';

const view = 'storage';
const lab = exampleText('three-node-lab');
const sixteen = clusterWith({ nodes: 16, machines: 32, volumes: 2 });

/** Returns the texts that a diagram, or one of its shapes, draws. */
function textsOf({ drawing }: Diagram, id?: string): readonly string[] {
  const parts = drawing.children.filter((child) => typeof child !== 'string').filter(({ key }) => !id || key === id);
  return parts.flatMap((part) => Array.from(toSvgText(part).matchAll(/>([^<]+)</g), ([, text = '']) => text));
}

function namedMachines(diagram: Diagram): number {
  return textsOf(diagram).filter((text) => /^VM\d+,?$/.test(text)).length;
}

describe('a cell of the Storage view', () => {
  it.each([
    [{ nodes: 3, machines: 6, volumes: 2 }, 'disk:CSV1>resource:VM1', ['VM1', '60 GB']],
    [{ nodes: 6, machines: 60, volumes: 5, prefix: 'KH-' }, 'disk:KH-CSV1>resource:KH-VM1', ['KH-VM1']],
    [
      { nodes: 6, machines: 6, volumes: 1, prefix: 'FINANCE-' },
      'disk:FINANCE-CSV1>resource:FINANCE-VM1',
      ['VM1', '60 GB'],
    ],
    [{ nodes: 2, machines: 30, volumes: 1 }, 'disk:CSV1>resource:VM1', ['VM1', '60 GB']],
    [{ nodes: 2, machines: 120, volumes: 1 }, 'disk:CSV1>resource:VM1', ['VM1']],
    [{ nodes: 6, machines: 240, volumes: 1 }, 'disk:CSV1>resource:VM1', ['VM1']],
    [{ nodes: 16, machines: 64, volumes: 1 }, 'disk:CSV1>resource:VM1>mark', []],
    [{ nodes: 16, machines: 80, volumes: 1 }, 'merged:disk:CSV1>node:HV1/online', ['5']],
    [{ nodes: 6, machines: 300, volumes: 1 }, 'merged:disk:CSV1>node:HV1/online', ['50 VMs']],
  ])('with %j draws %s as %j', async (size, id, texts) => {
    const diagram = await diagramOf(clusterWith(size), { view });
    expect(textsOf(diagram, shapeOf(diagram, id).id)).toEqual(texts);
  });

  it.each([
    ['KH-EPR-APP-01', ['KH-EPR-', 'APP-01']],
    ['KH-ULTRASOUND', ['KH-ULTRAS', 'OUND']],
    ['SQL', ['SQL']],
  ])('breaks %s into %j', (name, lines) => {
    expect(wrapName(name, 72, { size: 11 })).toEqual(lines);
  });

  const restricted = `cluster C  storage SAN  disk Data { storage = SAN }
    ${['A', 'B', 'D', 'E', 'F'].map((name) => `node ${name} { memory = 8GB }`).join('\n')}
    group SQL { owner = A  physical_disk Data { possible_owners = [A, B] } }`;

  const manyRestricted = [
    'cluster C  storage SAN',
    ...Array.from({ length: 20 }, (_, at) => {
      const owners = `[N0, N${1 + (at % 2)}, N${3 + (at % 13)}]`;
      return `disk D${at} { storage = SAN }  group G${at} { owner = N0  physical_disk D${at} { possible_owners = ${owners} } }`;
    }),
    ...Array.from({ length: 16 }, (_, at) => `node N${at} { memory = 8GB }`),
  ].join('\n');
  const iscsi = `cluster C  network LAN  network Paths { role = none }  node A { memory = 8GB }  node B { memory = 8GB }
    storage SAN { kind = iscsi  networks = [Paths] }  disk CSV { storage = SAN  shared_volume = true }`;

  it.each([
    [restricted, [], 'disk:Data>node:D', 'D is not a possible owner of Data'],
    [
      manyRestricted,
      [],
      'merged:storage:SAN/disk/online/false/false//N0>node:N2',
      'N2 is not a possible owner of D0, D2',
    ],
    [iscsi, ['0s disconnect node B from network Paths'], 'disk:CSV>node:B', 'B has no path to SAN'],
    [iscsi, ['0s fail network Paths'], 'disk:CSV>node:B', 'B has no path to SAN'],
    [stretched, [], 'disk:CSV1>node:S1', 'S1 only has a path to the replica'],
    [lab.replace('LAB-02, LAB-03]', 'LAB-02]'), [], 'disk:CSV1>node:LAB-03', 'LAB-03 has no path to Array'],
    [lab, ['0s disconnect node LAB-03 from storage Array'], 'disk:CSV1>node:LAB-03', 'goes through the owner'],
    [lab, ['0s fail node LAB-02'], 'disk:CSV2>node:LAB-02', 'was owner, LAB-02 owned CSV2'],
  ])('says why it is marked, case %#', async (text, actions, cell, reason) => {
    const diagram = await diagramAfter(text, actions, { view });
    expect(shapeOf(diagram, `cell:${cell}`).accessibleName).toContain(reason);
  });

  it.each([
    [lab, ['0s fail node LAB-02'], ['has moved here']],
    [lab, ['0s fail disk CSV1'], ['stays down']],
    [sixteen, [], ['a VM; a number counts several', 'disks that a node owns', 'owner']],
    [sixteen, ['0s fail node HV1'], ['was owner', 'new owner', 'down']],
    [restricted, [], ['not a possible owner']],
  ])('has its signs in the legend, case %#', async (text, actions, words) => {
    expect(textsOf(await diagramAfter(text, actions, { view }), 'marks')).toEqual(expect.arrayContaining(words));
  });

  it('marks a virtual machine that its stated owner cannot start', async () => {
    const design = clusterWith({ nodes: 2, machines: 2, volumes: 1 }).replace('2TB', '4GB');
    const diagram = await diagramOf(design, { view });
    expect(shapeOf(diagram, 'disk:CSV1>resource:VM1').accessibleName).toMatch(/cannot start on HV1.*on HV2/);
    expect(textsOf(diagram, 'marks')).toContain('cannot start on HV1');
  });

  it('leaves the name of the owner to the title of its row', async () => {
    const diagram = await diagramOf(clusterWith({ nodes: 3, machines: 6, volumes: 2 }), { view });
    expect(textsOf(diagram, 'disk:CSV2').join()).toContain('owner HV2');
    expect(textsOf(diagram, 'owner:disk:CSV2')).toEqual([]);
  });

  it('counts the roles that have moved apart from the others', async () => {
    const design = clusterWith({ nodes: 6, machines: 300, volumes: 1 });
    const { shapes } = await diagramAfter(design, ['0s fail node HV1'], { view });
    const column = shapes.find(({ id }) => id === 'node:HV2')?.x ?? 0;
    const numbers = shapes.filter(({ kind, x }) => kind === 'virtual_machine' && x >= column && x < column + 80);
    expect(numbers.filter(({ toggle }) => toggle).map(({ name }) => name)).toEqual(['10 VMs', '50 VMs']);
  });
});

describe('the line of names below squares', () => {
  it.each([
    [{ height: 660 }, 32],
    [{ height: 280 }, 0],
    [{ height: 280, selected: 'disk:CSV2' }, 16],
    [{ height: 280, search: 'VM32' }, 16],
    [{ isImage: true, width: 540 }, 32],
  ])('with %j names %i virtual machines', async (options, count) => {
    expect(namedMachines(await diagramOf(sixteen, { view, ...options }))).toBe(count);
  });

  it('names what a number counts when it is unfolded', async () => {
    const design = clusterWith({ nodes: 16, machines: 160, volumes: 1 });
    const diagram = await diagramOf(design, { view, unfolded: ['merged:disk:CSV1>node:HV2/online'] });
    expect([namedMachines(diagram), textsOf(diagram).includes('HV2:')]).toEqual([10, true]);
  });

  it('takes the place of the cells if there are more than 16 nodes', async () => {
    const diagram = await diagramOf(clusterWith({ nodes: 20, machines: 4, volumes: 2 }), { view });
    expect(textsOf(diagram, 'marks')).toEqual(['HV1:', 'HV3:', 'HV2:', 'HV4:']);
    expect(textsOf(diagram, 'disk:CSV2').join()).toContain('owner HV2');
  });
});

describe('the rows of the Storage view', () => {
  const design = `${clusterWith({ nodes: 6, machines: 3, volumes: 3 }).replace(/witness = ".*"/, 'witness = Q')}
    disk Q { storage = SAN }  disk Spare { storage = SAN }`;

  it.each([
    [900, ['CSV1', 'CSV2', 'CSV3', 'Spare', 'Q']],
    [290, ['3 disks', 'CSV3', 'Q']],
  ])('keep their order in a run, with a height of %i px: %j', async (height, names) => {
    const { shapes } = await diagramAfter(design, ['0s fail node HV3'], { view, height });
    expect(shapes.filter(({ width }) => width === 500).map(({ name }) => name)).toEqual(names);
  });

  it('have an arrow from the former owner to the new one', async () => {
    const diagram = await diagramAfter(design, ['0s fail node HV3'], { view });
    const middles = ['cell:disk:CSV3>node:HV3', 'owner:disk:CSV3'].map((id) => shapeOf(diagram, id));
    const ends = diagram.connections?.at(-1)?.ends.map(({ x }) => x) ?? [];
    expect(ends).toEqual(middles.map(({ x, width }) => Math.round(x + width / 2)));
  });
});
