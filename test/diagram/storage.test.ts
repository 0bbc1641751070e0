import { describe, expect, it } from 'vitest';
import type { Diagram } from '../../src/diagram/diagram';
import { clusterWith } from './designs';
import { contentOf, diagramAfter, diagramOf, draw, shapeOf, stepsOf } from './draw';
import { exampleText } from './examples';
import { fitProblems } from './fit';
import { guestDisks } from './guest-disks';
import { threeNodes } from './three-nodes';

const view = 'storage';
const lab = exampleText('three-node-lab');
const twoNodes = exampleText('two-nodes-2008');
const seed = exampleText('luns-and-mount-points');

/** Returns the node in whose column a shape is. */
function columnOf(diagram: Diagram, id: string): string | undefined {
  const shape = shapeOf(diagram, id);
  const x = shape.x + shape.width / 2;
  return diagram.shapes.find((one) => one.kind === 'node' && one.x <= x && x < one.x + one.width)?.name;
}

describe('the Storage view', () => {
  it.each([
    [lab, 'owner:disk:CSV2', 'LAB-02'],
    [lab, 'disk:CSV1>resource:SQL-01', 'LAB-03'],
    [lab, 'disk:CSV2>resource:SQL-01', 'LAB-03'],
    [twoNodes, 'disk:LUN2', 'HostA'],
    [exampleText('sql-and-file-server'), 'disk:File Data>group:Files', 'SQL-NODE-02'],
  ])('puts owners and roles under their nodes, case %#', async (text, id, node) => {
    expect(columnOf(await diagramOf(text, { view }), id)).toBe(node);
  });

  it.each([
    [[], 'has no vote now'],
    [['0s fail node A'], 'has a vote'],
  ])('says after %j that a dynamic witness %s', async (actions, expected) => {
    const diagram = await diagramAfter(threeNodes, actions, { view });
    expect(shapeOf(diagram, 'disk:Quorum').accessibleName).toContain(expected);
  });

  it('puts a disk and its VM that have moved into one box', async () => {
    const diagram = await diagramAfter(twoNodes, ['0s move group VM2 to HostB'], { view });
    const [outline, box] = [shapeOf(diagram, 'left:disk:LUN2'), shapeOf(diagram, 'disk:LUN2>resource:VM2')];
    expect([columnOf(diagram, outline.id), columnOf(diagram, box.id), outline.y]).toEqual(['HostA', 'HostB', box.y]);
    expect(box.accessibleName).toContain('from HostA');
    expect(contentOf(diagram, box.id)).toContain('LUN2: online');
  });

  it.each([
    ['a differencing chain', twoNodes, 'LUN2', ['disk', 'configuration', 'vhd', 'vhd', 'differencing']],
    ['the files of a shared volume', lab, 'CSV1', ['configuration', 'vhd', 'configuration', 'vhd']],
  ])('unfolds %s under its disk', async (_, text, disk, kinds) => {
    const folded = await diagramOf(text, { view });
    const unfolded = await diagramOf(text, {
      view,
      unfolded: [shapeOf(folded, `contents:disk:${disk}`).toggle?.id ?? ''],
    });
    const added = unfolded.shapes.filter(({ id }) => !folded.shapes.some((one) => one.id === id));
    expect(added.map(({ kind }) => kind)).toEqual(kinds);
  });

  it('does not mention paths to a storage that has failed', async () => {
    const { sentence } = await diagramAfter(lab, ['0s fail storage Array'], { view });
    expect(sentence.lead).not.toContain('path');
  });

  it('shows a differencing disk below its parent', async () => {
    const diagram = await diagramOf(twoNodes, { view, unfolded: ['contents:disk:LUN2'] });
    const [parent, child] = [shapeOf(diagram, 'file:g:\\base\\data.vhd'), shapeOf(diagram, 'file:g:\\vm2\\data.vhd')];
    expect([child.x > parent.x, child.y]).toEqual([true, parent.y + parent.height]);
  });

  it.each([
    [lab.replace('nodes = [LAB-01, LAB-02, LAB-03]', 'nodes = [LAB-01, LAB-02]'), 'disk:CSV1', 'no path from LAB-03'],
    [guestDisks, 'disk:Raw', 'pass-through'],
    [seed, 'disk:LUN3', 'mount point'],
    [twoNodes, 'disk:LUN2', 'owner HostA'],
    [guestDisks, 'disk:Data', 'owner SQL2 in SQL-FC'],
    [lab.replace('C:\\ClusterStorage\\Volume1\\WEB-01', 'C:\\VMs'), 'root:C:', 'local, not on a cluster disk'],
    [clusterWith({ nodes: 12, machines: 300, volumes: 8 }), 'disk:CSV3', 'owner HV3'],
  ])('describes the state of the disks, case %#', async (text, id, words) => {
    expect(shapeOf(await diagramOf(text, { view }), id).accessibleName).toContain(words);
  });

  it.each([
    [540, ['LAB-02'], true],
    [1200, ['LAB-02'], true],
    [540, ['LAB-01', 'LAB-02', 'LAB-03'], false],
  ])('says at %i px whether the loss of the paths of %j is redirected', async (width, nodes, isRedirected) => {
    const actions = nodes.map((node) => `0s disconnect node ${node} from storage Array`);
    expect(JSON.stringify(await diagramAfter(lab, actions, { view, width })).includes('redirected')).toBe(isRedirected);
  });
});

describe('a virtual machine in a volume', () => {
  it.each([
    ['{ size = 60GB }', 'Virtual machine DB, online, 160 GB, on A'],
    ['', 'Virtual machine DB, online, on A'],
  ])('shows the space that it takes there, if that is known: %s', async (size, name) => {
    const text = String.raw`cluster C { version = "2022" }  node A { memory = 64GB }  storage SAN
      disk V1 { storage = SAN  shared_volume = true  volume "C:\ClusterStorage\V1" }
      disk V2 { storage = SAN  shared_volume = true  volume "C:\ClusterStorage\V2" }
      group DB { virtual_machine DB { memory = 48GB
        vhd "C:\ClusterStorage\V1\os.vhdx" { size = 100GB }
        vhd "C:\ClusterStorage\V1\log.vhdx" ${size}
        vhd "C:\ClusterStorage\V2\data.vhdx" { size = 1TB } } }`;
    expect(shapeOf(await diagramOf(text, { view: 'storage' }), 'disk:V1>resource:DB').accessibleName).toContain(name);
  });
});

const owned = String.raw`cluster C { version = "2022" }  storage SAN  storage Other
  node A { memory = 8GB }  node B { memory = 8GB }  node D { memory = 8GB }
  disk Logs { storage = SAN  volume "E:\Logs" }  disk Root { storage = SAN  volume "E:" }
  disk Dump { storage = Other  volume "F:" }  disk Home { storage = SAN  volume "H:" }  disk Mail { storage = SAN }
  group SQL { owner = A  preferred_owners = [A, D]  physical_disk Root  physical_disk Logs  physical_disk Dump }
  group Files { owner = B  physical_disk Home  physical_disk Mail }`;

describe('disks for one node at a time', () => {
  it.each([
    ['disk:Logs>group:SQL', ['Root: online', 'Logs: online']],
    ['disk:Dump>group:SQL', ['Dump: online']],
    ['disk:Spare>box', ['Spare: online']],
  ])('are rows of the box %s', async (id, rows) => {
    expect(contentOf(await diagramOf(`${owned} disk Spare { storage = SAN }`, { view }), id)).toEqual(rows);
  });

  it('are indented under the disk on which they are mounted', async () => {
    const diagram = await diagramOf(owned, { view });
    expect(shapeOf(diagram, 'disk:Logs').x).toBeGreaterThan(shapeOf(diagram, 'disk:Root').x);
  });

  it('are below a header that holds only the nodes', async () => {
    const { shapes, headerHeight = 0 } = await diagramOf(owned, { view });
    expect(shapes.filter(({ y }) => y < headerHeight).map(({ name }) => name)).toEqual(['A', 'B', 'D']);
  });

  it('are rows with their role in the cell of the owner if columns are too narrow', async () => {
    const diagram = await diagramOf(owned, { view, width: 360 });
    expect([contentOf(diagram, 'owner:disk:Home'), columnOf(diagram, 'owner:disk:Home')]).toEqual([
      ['Files: online'],
      'B',
    ]);
  });

  it.each([
    ['disk:Logs>group:SQL', 'only on A and D'],
    ['disk:Logs', 'E:\\Logs · LUN 4 · 2 GB'],
  ])('say in %s: %s', async (id, words) => {
    const text = owned
      .replace('physical_disk Root', '$& { possible_owners = [A, D] }')
      .replace('disk Logs { storage', 'disk Logs { lun = 4  size = 2GB  storage');
    expect(shapeOf(await diagramOf(text, { view }), id).accessibleName).toContain(words);
  });

  it.each([
    [{}, false],
    [{ unfolded: ['unaffected:storage:SAN/B'] }, true],
    [{ selected: 'group:Files' }, true],
    [{ search: 'mail' }, true],
    [{ isImage: true }, true],
  ])('are open at every step if the run changes them; with %j the others: %s', async (options, isOpen) => {
    for (const step of stepsOf(owned, ['0s fail node A'])) {
      const diagram = await draw(step, { view, ...options });
      const names = diagram.shapes.map(({ name }) => name);
      expect([names.includes('Logs'), names.includes('Mail'), ...fitProblems(diagram)]).toEqual([true, isOpen]);
    }
  });

  it.each([
    ['', [], 'A owns 3 disks, and B owns 2'],
    ['', ['0s fail node A'], '3 disks move from A to D'],
    ['', ['0s fail disk Dump'], 'Dump has failed'],
    ['', ['0s fail storage Other'], 'Other has failed'],
    ['', ['0s disconnect node D from storage SAN'], 'D has no path to 4 disks'],
    ['{ nodes = [A, B] }', [], 'SQL cannot move to D, which has no path to Dump'],
  ])('are summarized with "%s" after %j', async (settings, actions, lead) => {
    const text = owned.replace('storage Other', `storage Other ${settings}`);
    expect((await diagramAfter(text, actions, { view })).sentence.lead).toBe(lead);
  });
});
