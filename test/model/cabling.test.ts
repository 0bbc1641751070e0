import { describe, expect, it } from 'vitest';
import { Connectivity, farEnd, pathTimeoutMs } from '../../src/model/cabling';
import { isConnected } from '../../src/model/networks';
import { nodesWithPath, possibleOwners } from '../../src/model/owners';
import { designOf } from '../support/design';
import { cabledDesign, edited, replicatedDesign, switchlessDesign } from '../support/infrastructure';

function found<T>(element: T | undefined): T {
  if (element === undefined) throw new Error('The design lacks an element of the test');
  return element;
}

/** Returns the first two nodes of a design, and its cabling while switches and adapters (`h1/nic1`) are down. */
function cablingOf(text: string, down: readonly string[] = []) {
  const { cluster } = designOf(text);
  const cabling = new Connectivity(cluster, (part) =>
    down.includes(part.kind === 'switch' ? part.key : `${part.node}/${part.key}`),
  );
  return { cluster, cabling, one: found(cluster.nodes.all[0]), other: found(cluster.nodes.all[1]) };
}

const lan = { key: 'lan' };

const belowCore = edited(
  cabledDesign(),
  ['switch LAN1\n', 'switch Core\nswitch LAN1 { uplinks = [Core] }\n'],
  ['switch LAN2\n', 'switch LAN2 { uplinks = [Core] }\n'],
);

describe('adapters', () => {
  it('are inherited from defaults, and an own block overrides single attributes', () => {
    const { cluster } = designOf(cabledDesign('adapter nic2 { switch = LAN1 }  adapter HBA { networks = [iSCSI-A] }'));
    const rows = found(cluster.nodes.get('h3')).adapters.map(({ key, values }) => [
      key,
      values.switch?.name,
      values.networks?.length,
    ]);
    expect(rows).toEqual([
      ['nic1', 'LAN1', 2],
      ['nic2', 'LAN1', 2],
      ['nic3', 'SAN1', 1],
      ['nic4', 'SAN2', 1],
      ['hba', undefined, 1],
    ]);
  });

  it('limit a network to the nodes that have one, and leave other networks on every node', () => {
    const { cluster } = designOf(
      `${cabledDesign('adapter X { switch = LAN1  networks = [DMZ] }')}network DMZ\nnetwork Old\n`,
    );
    const nodesOn = (key: string): string[] =>
      cluster.nodes.all.filter((node) => isConnected(node, { key })).map(({ name }) => name);
    expect([nodesOn('dmz'), nodesOn('old')]).toEqual([['H3'], ['H1', 'H2', 'H3']]);
  });

  it('without a switch are connected in order if two nodes have several on one network', () => {
    const { cluster, one, other } = cablingOf(edited(switchlessDesign, ['[Link2]', '[Link1]']));
    expect(one.adapters.slice(1).map((adapter) => farEnd(cluster, adapter))).toEqual(
      other.adapters.slice(1).map((adapter) => ({ kind: 'adapter', adapter })),
    );
  });
});

describe('Connectivity', () => {
  it.each([
    // down | H1 and H2 share LAN | H1 reaches the outside | H1 reaches server DC1 on LAN1
    [[], true, true, true],
    [['lan1'], true, true, false],
    [['lan1', 'h1/nic2'], false, false, false],
    [['h1/nic1', 'h2/nic2'], true, true, true],
    [['core'], true, false, true],
    [['core', 'h1/nic1', 'h2/nic2'], false, false, false],
  ])('of two switches below a core, without %j', (down, ...expected) => {
    const { cluster, cabling, one, other } = cablingOf(belowCore, down);
    expect([
      cabling.shareNetwork(one, other, lan),
      cabling.reachesOutside(one, lan),
      cabling.reachesServer(one, lan, found(cluster.servers.get('dc1'))),
    ]).toEqual(expected);
  });

  it.each([
    [['office'], true],
    [['a/nic2'], false],
    [['b/nic2'], false],
  ])('of a direct cable, without %j', (down, isUp) => {
    const { cabling, one, other } = cablingOf(switchlessDesign, down);
    const link = { key: 'link1' };
    expect([cabling.shareNetwork(one, other, link), cabling.hasLink(one, link)]).toEqual([isUp, isUp]);
    expect(cabling.reachesOutside(one, link)).toBe(false);
  });
});

describe('the time that I/O waits without a path', () => {
  it.each([
    ['kind = iscsi  networks = [iSCSI-A, iSCSI-B]', 20_000],
    ['kind = iscsi  networks = [iSCSI-A]', 60_000],
    ['kind = sas  networks = [iSCSI-A]', 20_000],
    ['kind = smb  networks = [LAN]', 60_000],
    ['kind = iscsi  path_timeout = 90s', 90_000],
  ])('for %s is %i ms', (attributes, ms) => {
    const { cluster, one } = cablingOf(`${cabledDesign()}storage S { ${attributes} }\n`);
    expect(pathTimeoutMs(one, found(cluster.storages.get('s')))).toBe(ms);
  });
});

describe('replicas', () => {
  const { cluster } = designOf(replicatedDesign);

  it('let the nodes of both storages use a disk', () => {
    expect(nodesWithPath(cluster, found(cluster.disks.get('csv1'))).map(({ name }) => name)).toEqual([
      'N1',
      'S1',
      'S2',
    ]);
  });

  it('are the possible owners of an availability group', () => {
    expect(possibleOwners(cluster, found(cluster.groups.get('sales'))).map(({ name }) => name)).toEqual(['N1', 'S1']);
  });
});

describe('designs that use the keywords as names', () => {
  it.each([
    'node server { memory = 1GB }\nnode switch { memory = 1GB }\nstorage replica { nodes = [\nserver,\nswitch\n] }',
    'node server { memory = 1GB }\ngroup adapter { owner = server  resource replica  resource switch { depends_on = replica } }',
    'group G {\nresource server\nresource switch\nresource R { depends_on = (\nserver and\nswitch ) }\n}',
    'group G {\nresource server\nresource switch\nresource R { depends_on = switch or\nserver restart_action = none }\n}',
  ])('are read without errors: %j', (text) => {
    expect(designOf(text).bound.flatMap(({ findings }) => findings.map(({ message }) => message))).toEqual([]);
  });
});
