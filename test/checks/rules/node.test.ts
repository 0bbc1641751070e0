import { describe, expect, it } from 'vitest';
import { testPlaces, type Row } from './places';
import { disks, fabric, findingOf, goodGroup } from '../support';

const vm1 = goodGroup('VM1', 'LUN1', 'F:');
const base = fabric + disks + vm1;
const cluster = (version: string): string => `cluster "C" { version = "${version}"  tolerates = 0 }\n`;
const node = (name: string, rest = ''): string => `node ${name} { memory = 32GB${rest} }\n`;
const twoSites = (east: string, west: string): string =>
  `${cluster('2022')}site East\nsite West\n${node('A', `  site = East  networks = ${east}`)}${node('B', `  site = West  networks = ${west}`)}`;
const role = 'node/hyper-v-role-missing';
const update = 'node/update-missing';
const differ = 'node/updates-differ';
const makers = 'node/processors-differ';
const single = 'node/single';
const path = 'network/single-path';
const none = 'network/no-cluster-network';
const outside = 'network/address-outside-subnet';
const plugged = 'network/switch-missing';
const subnets =
  'network LAN { subnet = "10.0.0.0/24" }\nnetwork Six { subnet = "fd00:a::/64" }\nnetwork DMZ { subnet = "10.0.9.0/24" }\n';
const addressOf = (text: string): string => `${fabric}${subnets}group G { ip_address I { ${text} } }\n`;

const twoSubnets = (one: string, other: string, role = 'cluster'): string =>
  `${fabric}network A { role = ${role}  subnet = ${one} }\nnetwork B { role = ${role}  subnet = ${other} }\n`;
const sameSubnet = 'network/same-subnet';

const rows: readonly Row[] = [
  {
    code: 'network/role-unsupported',
    what: 'for clients only',
    text: `${fabric}network H { role = cluster }\nnetwork L { role = «client» }\n`,
  },
  {
    code: 'network/role-unsupported',
    what: 'not for both',
    text: `${fabric}network L { role = cluster_and_client }\n`,
  },
  {
    code: sameSubnet,
    what: 'one subnet, written differently',
    text: twoSubnets('"fd00::/64"', '«"FD00:0::/64"»'),
    says: ['B has the same subnet as A'],
  },
  { code: sameSubnet, what: 'not for another subnet', text: twoSubnets('"10.0.0.0/24"', '"10.0.1.0/24"') },
  { code: sameSubnet, what: 'not for another prefix length', text: twoSubnets('"10.0.0.0/24"', '"10.0.0.0/16"') },
  {
    code: sameSubnet,
    what: 'not if the cluster uses neither',
    text: twoSubnets('"10.0.0.0/24"', '"10.0.0.0/24"', 'none') + 'network LAN { }\n',
  },
  {
    code: outside,
    what: 'in the subnet of another network',
    text: addressOf('address = "10.0.9.7"  network = «LAN»'),
    says: ['10.0.9.7 is not in 10.0.0.0/24, the subnet of network LAN'],
  },
  { code: outside, what: 'in no subnet', text: addressOf('address = «"10.7.0.7"»') },
  { code: outside, what: 'of another kind', text: addressOf('address = "10.0.9.7"  network = «Six»') },
  ...[
    'address = "10.0.9.7"  network = DMZ',
    'address = "fd00:b::7"  network = DMZ',
    'address = "FD00:A::7"  network = Six',
    'address = "10.0.9.7"',
  ].map((text): Row => ({ code: outside, what: `not with ${text}`, text: addressOf(text) })),
  {
    code: outside,
    what: 'not if the address cannot be read',
    besides: 'value/malformed',
    text: addressOf('address = "dhcp"  network = LAN'),
  },

  {
    code: plugged,
    what: 'that no node on the network has',
    text: `${cluster('2022')}network LAN { virtual_switches = ["lan", «"DMZ"»] }\n${node('A', '  virtual_switches = ["LAN"]')}`,
    says: ['No node on network LAN has a virtual switch DMZ'],
  },
  {
    code: plugged,
    what: 'not if a node has no list',
    text: `${cluster('2022')}network LAN { virtual_switches = ["DMZ"] }\n${node('A', '  virtual_switches = ["LAN"]')}${node('B')}`,
  },

  { code: role, what: 'not declared', text: base },
  {
    code: role,
    what: 'a node that every virtual machine can move to',
    text: `${base.replace('nodes = [HV-01, HV-02]', '')}«node HV-03» { memory = 1GB  features = [failover_clustering] }\n`,
    says: ['VM1'],
  },
  {
    code: role,
    what: 'not if no virtual machine can move there',
    text: `${base.replace('virtual_machine VM1 {', 'virtual_machine VM1 {\n    possible_owners = [HV-01, HV-02]')}node HV-03 { memory = 1GB  features = [failover_clustering] }\n`,
  },
  {
    code: role,
    what: 'not without virtual machines',
    text: `${fabric}node HV-03 { memory = 1GB  features = [failover_clustering] }\ngroup G { ip_address I }\n`,
  },
  {
    code: role,
    what: 'the host of a virtual machine outside any group',
    text: `${fabric}«node HV-03» { memory = 8GB  features = ["Failover Clustering"] }\nvirtual_machine V { memory = 1GB  host = HV-03 }\n`,
  },

  {
    code: update,
    what: 'installed, with different capitals',
    text: cluster('2008') + node('A', '  updates = ["kb 950050"]') + node('B'),
  },
  {
    code: update,
    what: 'a list without it',
    text: `${cluster('2008')}«node A» { memory = 1GB  updates = [] }\n${node('B')}`,
  },
  { code: update, what: 'not in later releases', text: cluster('2008R2') + node('A', '  updates = []') + node('B') },

  {
    code: differ,
    what: 'a node without an update, but not a node without a list',
    text: `${cluster('2022')}${node('A', '  updates = ["KB1", "KB2"]')}${node('B', '  updates = «["KB1"]»')}${node('C')}`,
    says: ['B does not have KB2, but A does'],
  },
  {
    code: differ,
    what: 'each node has an update that the other does not have',
    text: `${cluster('2022')}${node('A', '  updates = «["KB1"]»')}${node('B', '  updates = «["KB2"]»')}`,
  },
  {
    code: differ,
    what: 'in another order, with different capitals',
    text: cluster('2022') + node('A', '  updates = ["KB1", "KB2"]') + node('B', '  updates = ["kb2", "KB1"]'),
  },
  {
    code: differ,
    what: 'not for the update that has a rule of its own',
    text: cluster('2008') + node('A', '  updates = ["KB950050"]') + node('B', '  updates = []'),
  },

  { code: single, what: 'two nodes', text: fabric },
  {
    code: single,
    what: 'one node',
    text: `${cluster('2022')}«node A» { memory = 1GB }\n`,
    says: ['A is the only node'],
  },
  {
    code: single,
    what: 'not if another node has a syntax error',
    text: `${cluster('2022')}${node('A')}nodee B { memory = 1GB }\n`,
    besides: 'language/unknown-block',
  },
  {
    code: single,
    what: 'not if a declaration with nodes has a syntax error',
    text: `${cluster('2022')}${node('A')}node { memory = }\n`,
    besides: 'language/syntax',
  },

  {
    code: makers,
    what: 'the smaller part of the nodes',
    text: `${cluster('2022')}${node('A', '  processor_vendor = «amd»')}${node('B', '  processor_vendor = intel')}${node('C', '  processor_vendor = intel')}`,
    says: ['Live migration between A (AMD) and B (Intel) is not possible: their processors differ.'],
  },
  {
    code: makers,
    what: 'one manufacturer',
    text: cluster('2022') + node('A', '  processor_vendor = amd') + node('B', '  processor_vendor = amd') + node('C'),
  },
  {
    code: makers,
    what: 'also on 2008, where a saved state cannot be restored',
    text: cluster('2008') + node('A', '  processor_vendor = amd') + node('B', '  processor_vendor = «intel»'),
  },

  { code: path, what: 'without declared networks', text: fabric },
  { code: path, what: 'two networks for heartbeats', text: `${fabric}network L { }\nnetwork H { role = cluster }\n` },
  {
    code: path,
    what: 'one network for heartbeats',
    text: `${fabric}«network L» { }\nnetwork H { role = client }\n`,
    says: ['L is the only network'],
  },
  {
    code: path,
    what: 'one network between some of the nodes',
    text: `${cluster('2022')}${node('A', '  networks = [L, H]')}${node('B', '  networks = [L, H]')}${node('C', '  networks = [H]')}network L { }\n«network H» { }\n`,
    says: ['between A, C and B'],
  },
  {
    code: path,
    what: 'one routed network in each site',
    text: `${twoSites('[E]', '[W]')}«network E» { }\nnetwork W { }\n`,
    says: ['E and W are the only path for heartbeats between A and B'],
  },
  {
    code: path,
    what: 'two routed networks in each site',
    text: `${twoSites('[E, E2]', '[W, W2]')}network E { }\nnetwork E2 { }\nnetwork W { }\nnetwork W2 { }\n`,
  },
  { code: path, what: 'not with a single node', text: `${cluster('2022')}${node('A')}network L { }\n` },

  {
    code: none,
    what: 'changes the role of the common network',
    text: `${fabric}network L { role = «client» }\n`,
    says: ['HV-01 and HV-02 cannot exchange heartbeats: L does not allow cluster communication.'],
  },
  {
    code: none,
    what: 'a node without a network for the cluster, reported once',
    text: `${cluster('2022')}${node('A', '  networks = «[X]»')}${node('B', '  networks = [L, H]')}${node('C', '  networks = [L, H]')}network L { }\nnetwork H { }\nnetwork X { role = none }\n`,
    says: ['no network connects them'],
  },
  {
    code: none,
    what: 'not between routed subnets',
    text: `${cluster('2022')}${node('A', '  networks = [L]')}${node('B', '  networks = [H]')}network L { }\nnetwork H { }\n`,
  },
  {
    code: none,
    what: 'not between sites with networks of their own',
    text: `${cluster('2022')}site E { }\nsite W { }\n${node('A', '  networks = [L]  site = E')}${node('B', '  networks = [H]  site = W')}network L { }\nnetwork H { }\n`,
  },
  {
    code: none,
    what: 'between sites, if a node has no network for heartbeats',
    text: `${cluster('2022')}site E { }\nsite W { }\n${node('A', '  networks = [L]  site = E')}${node('B', '  networks = «[H]»  site = W')}network L { }\nnetwork H { role = none }\n`,
  },
  {
    code: none,
    what: 'not if a list contains an undeclared name',
    text: `${cluster('2022')}${node('A', '  networks = [L]')}${node('B', '  networks = [Lan]')}network L { }\nnetwork H { }\n`,
    besides: 'language/unresolved-reference',
  },
];

testPlaces(rows);

describe(sameSubnet, () => {
  it.each([
    ['2012R2', 'warning', 'uses only one adapter of each node, so they are a single path'],
    ['2016', 'info', 'uses the adapters of both'],
  ])('on %s has severity %s', (version, severity, words) => {
    const text = twoSubnets('"10.0.0.0/24"', '"10.0.0.0/24"').replace('"2008"', `"${version}"`);
    const { finding } = findingOf(text, sameSubnet);
    expect(finding.severity).toBe(severity);
    expect(finding.detail).toContain(words);
  });
});
