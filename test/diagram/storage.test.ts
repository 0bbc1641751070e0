import { describe, expect, it } from 'vitest';
import type { Diagram } from '../../src/diagram/diagram';
import { clusterWith } from './designs';
import { contentOf, diagramAfter, diagramOf, shapeOf } from './draw';
import { exampleText } from './examples';
import { guestDisks } from './guest-disks';
import { threeNodes } from './three-nodes';

const view = 'storage';
const lab = exampleText('three-node-lab');
const twoNodes = exampleText('two-nodes-2008');
const seed = exampleText('luns-and-mount-points');

/** Returns the node in whose column a shape is. */
function columnOf(diagram: Diagram, id: string): string | undefined {
  const { x } = shapeOf(diagram, id);
  return diagram.shapes.find((one) => one.kind === 'node' && one.x <= x && x < one.x + one.width)?.name;
}

describe('the Storage view', () => {
  it.each([
    [lab, 'owner:disk:CSV2', 'LAB-02'],
    [lab, 'disk:CSV1>resource:SQL-01', 'LAB-03'],
    [lab, 'disk:CSV2>resource:SQL-01', 'LAB-03'],
    [twoNodes, 'owner:disk:LUN2', 'HostA'],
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
    expect(contentOf(diagram, 'left:disk:LUN2>node:HostA')).toEqual(['owned LUN2', 'VM2']);
    expect(contentOf(diagram, 'arrived:disk:LUN2>node:HostB')).toEqual(['owns LUN2', 'VM2: online']);
    expect(columnOf(diagram, 'owner:disk:LUN1')).toBe('HostA');
  });

  it.each([
    ['a differencing chain', twoNodes, 'LUN2', ['configuration', 'vhd', 'vhd', 'differencing']],
    ['a mount point', seed, 'LUN2', ['mount_point', 'configuration', 'vhd']],
    ['a pass-through disk', guestDisks, 'Raw', ['passthrough']],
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
    expect(sentence.rest).not.toContain('path');
  });

  it('shows a differencing disk below its parent', async () => {
    const diagram = await diagramOf(twoNodes, { view, unfolded: ['contents:disk:LUN2'] });
    const [parent, child] = [shapeOf(diagram, 'file:g:\\base\\data.vhd'), shapeOf(diagram, 'file:g:\\vm2\\data.vhd')];
    expect([child.x > parent.x, child.y]).toEqual([true, parent.y + parent.height]);
  });

  it.each([
    [lab.replace('nodes = [LAB-01, LAB-02, LAB-03]', 'nodes = [LAB-01, LAB-02]'), 'disk:CSV1', 'no path from LAB-03'],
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

  it('lists only the nodes that own or use a disk if there are more than 16', async () => {
    const diagram = await diagramOf(clusterWith({ nodes: 20, machines: 4, volumes: 2 }), { view });
    expect(contentOf(diagram, 'disk:CSV2')).toEqual([
      '4 files',
      'owner HV2',
      'HV2: online',
      'HV4: online',
      'VM2: online',
      'VM4: online',
    ]);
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
