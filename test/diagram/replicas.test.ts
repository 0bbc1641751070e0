import { describe, expect, it } from 'vitest';
import { placeOfShape } from '../../src/diagram/anchors';
import { ids } from '../../src/diagram/ids';
import { clusterOf } from '../support/design';
import { availabilityGroup, stretched, wrongCable } from './cabled-designs';
import { contentOf, diagramAfter, diagramOf, draw, shapeOf, stepsOf } from './draw';

const view = 'overview';

describe('replicas, servers and switches in the Overview', () => {
  it.each([
    ['a source', stretched, [], 'storage:NorthPool', ['CSV1: online', 'CSV2: online']],
    ['replicas of disks', stretched, [], 'storage:SouthPool', ['CSV1: secondary', 'CSV2: secondary']],
    [
      'a disk that has failed over',
      stretched,
      ['0s fail site North'],
      'storage:SouthPool',
      ['CSV1: online', 'CSV2: secondary'],
    ],
    ['a primary replica', availabilityGroup, [], 'node:DB1', ['Sales: online']],
    ['a secondary replica', availabilityGroup, [], 'node:DR', ['Sales: secondary']],
    ['a new primary', availabilityGroup, ['0s fail node DB1'], 'node:DB2', ['Sales: online']],
    ['a former primary once', availabilityGroup, ['0s fail node DB1'], 'node:DB1', ['Sales: down']],
    ['a scale-out file server on every node', wrongCable, [], 'node:H3', ['Files: online']],
    ['no file server on a failed node', wrongCable, ['0s fail node H3'], 'node:H3', ['Files: offline']],
  ])('shows %s', async (_, text, actions, id, expected) => {
    const diagram = await (actions.length > 0 ? diagramAfter(text, actions, { view }) : diagramOf(text, { view }));
    expect(contentOf(diagram, id)).toEqual(expected);
  });

  it.each([
    ['0s pause node DR', 'synchronous, automatic'],
    ['0s force failover of Sales-AG to DR', 'asynchronous, manual'],
  ])('shows the mode in effect of a synchronous secondary after “%s”', async (action, expected) => {
    const diagram = await diagramAfter(availabilityGroup, [action], { view });
    const card = shapeOf(diagram, ids.replica('Sales-AG', 'DB2'));
    expect(card.accessibleName).toContain(` ${expected} failover`);
  });

  it('never shows a scale-out file server as online on a node that is down', async () => {
    for (const step of stepsOf(wrongCable, ['0s fail node H1'])) {
      const diagram = await draw(step, { view });
      const expected = shapeOf(diagram, 'node:H1').state === 'down' ? 'offline' : 'online';
      expect(shapeOf(diagram, 'node:H1>group:Files').state).toBe(expected);
    }
  });

  it('shows servers always, and switches and adapters when they fail', async () => {
    const devicesOf = async (actions: readonly string[]) =>
      (await diagramAfter(wrongCable, actions, { view })).shapes
        .filter(({ kind }) => ['server', 'switch', 'adapter'].includes(kind))
        .map(({ accessibleName }) => accessibleName);
    expect(await devicesOf(['0s fail node H1'])).toEqual(['Server DC1, up, domain controller']);
    expect(await devicesOf(['0s fail switch SAN1', '0s fail adapter NIC1 on node H2'])).toEqual([
      'Server DC1, up, domain controller',
      'Switch SAN1, down',
      'Adapter NIC1, failed, on H2',
    ]);
  });

  it('lets an availability group be dragged only to its replicas', async () => {
    const diagram = await diagramOf(availabilityGroup.replace('node DR', 'node Other\nnode DR'), { view });
    expect(shapeOf(diagram, 'group:Sales').moveTargets).toEqual(['node:DB2', 'node:DR']);
  });

  it.each([stretched, availabilityGroup, wrongCable])('finds the declaration of every shape (%#)', async (text) => {
    const diagrams = [await diagramOf(text, { view }), await diagramOf(text, { view: 'network' })];
    const elements = diagrams.flatMap(({ shapes }) => shapes.flatMap(({ element }) => element ?? []));
    expect(elements.filter((id) => !placeOfShape(clusterOf(text), id))).toEqual([]);
  });
});

describe('an availability group in a guest cluster', () => {
  const text = `cluster C  defaults { node { memory = 64GB } }  node H1  node H2  node H3  network LAN
group SQL1 { owner = H1  virtual_machine SQL1 { memory = 8GB } }
group SQL2 { owner = H2  virtual_machine SQL2 { memory = 8GB } }
guest_cluster SQL { members = [SQL1, SQL2]  quorum { witness = "cloudaccount" }
  group AG { owner = SQL1
    availability_group AG { replica SQL1 { mode = synchronous }  replica SQL2 { mode = synchronous } } } }`;

  it.each([
    [[], 'replica:AG/SQL2', 'sync replica on SQL2'],
    [['0s fail node H1'], 'replica:AG/SQL1', 'replica on SQL1'],
  ])('after %j has the secondary %s', async (actions, id, words) => {
    const { shapes } = await (actions.length > 0 ? diagramAfter(text, actions, { view }) : diagramOf(text, { view }));
    const replicas = shapes.filter(({ kind }) => kind === 'replica');
    expect(replicas.map((replica) => replica.id)).toEqual([id]);
    expect(replicas[0]?.accessibleName).toContain(words);
    expect(placeOfShape(clusterOf(text), id)).toBeDefined();
  });
});

describe('the server of a witness', () => {
  const design = (
    settings: string,
  ): string => String.raw`cluster C { ${settings} quorum { witness = "\\FS.example.com\W" } }
site A  site B  site Gate  node N1 { site = A }  node N2 { site = B }  server FS { site = Gate }`;

  it.each([
    ['has no other use', '', [], []],
    ['is a domain controller', 'domain_controllers = [FS]', [], ['server:FS']],
    ['fails', '', ['0s fail server FS'], ['server:FS']],
  ])('has a card of its own or none if it %s', async (_, settings, actions, expected) => {
    const diagram = await diagramAfter(design(settings), actions, { view });
    expect(diagram.shapes.filter(({ kind }) => kind === 'server').map(({ id }) => id)).toEqual(expected);
    expect(diagram.shapes.find(({ kind }) => kind === 'witness')?.accessibleName).toContain('on FS in Gate');
  });
});

describe('a replicated disk', () => {
  it('is not shown with missing paths in the Storage view', async () => {
    const { sentence, shapes } = await diagramOf(stretched, { view: 'storage' });
    expect(sentence.lead).not.toContain('path');
    expect(shapes.filter(({ accessibleName }) => accessibleName.includes('no path'))).toEqual([]);
  });
});
