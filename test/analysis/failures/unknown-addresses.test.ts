import { expect, it } from 'vitest';
import { assumptionsOf } from '../../../src/analysis/failures/assumptions';
import { possibleFaults } from '../../../src/analysis/failures/faults';
import { untestedAmong } from '../../../src/analysis/failures/untested';
import { clusterOf } from '../../support/design';

it.each([
  ['', ['address_network']],
  ['network = East', []],
])('with “%s” in an address, the loss of the only network between two subnets lacks %j', (network, gaps) => {
  const cluster = clusterOf(`cluster C  network East  network West  network Sync { role = cluster }
    node A { networks = [East, Sync] }  node B { networks = [West, Sync] }
    group Role { owner = A  ip_address IP { ${network} } }`);
  const faults = possibleFaults(cluster, ['network']).filter(({ name }) => name === 'Sync');
  expect(untestedAmong(cluster, faults).map(({ missing }) => missing)).toEqual(gaps);
});

it.each([
  ['A', []],
  ['B', ['virtual_switches']],
])(
  'a virtual machine on %s, whose switch is only placed in the network of A, lacks %j for the other',
  (owner, gaps) => {
    const cluster = clusterOf(`cluster C  network East { virtual_switches = [External] }  network West
    network Sync { role = cluster }  node A { networks = [East, Sync] }  node B { networks = [West, Sync] }
    group VM { owner = ${owner}  virtual_machine VM { virtual_switches = [External] } }`);
    const faults = possibleFaults(cluster, ['network']).filter(({ name }) => name === 'West');
    expect(untestedAmong(cluster, faults).map(({ missing }) => missing)).toEqual(gaps);
  },
);

it('names a network without a site if only one site has a network of its own', () => {
  const cluster = clusterOf(`cluster C  site East  site West  network LAN  network Far { site = West }
    node A { site = East }  node B { site = West }`);
  expect(assumptionsOf(cluster, ['site']).stretchedNetworks.map(({ name }) => name)).toEqual(['LAN']);
});

it.each([
  ['', ['address_network']],
  ['network = East', []],
])('with “%s” in the address of a guest cluster, the loss of one subnet of its switch lacks %j', (network, gaps) => {
  const cluster = clusterOf(`cluster C  network Sync { role = cluster }
    network East { virtual_switches = [External] }  network West { virtual_switches = [External] }
    node A { networks = [East, Sync] }  node B { networks = [West, Sync] }
    group VM { owner = A  virtual_machine VM { virtual_switches = [External] } }
    guest_cluster Inner { members = [VM]  group Role { ip_address IP { ${network} } } }`);
  const faults = possibleFaults(cluster, ['network']).filter(({ name }) => name === 'East');
  expect(untestedAmong(cluster, faults).map(({ missing }) => missing)).toEqual(gaps);
});

it.each([
  ['', ['B']],
  ['site = West', []],
])('with “%s” in a node, %j count as in the subnet of no site', (setting, expected) => {
  const cluster = clusterOf(`cluster C  site East  site West  network LAN { site = East }  network Far { site = West }
    node A { site = East }  node B { ${setting} }`);
  expect(assumptionsOf(cluster, ['node']).withoutSiteNetworks.map(({ name }) => name)).toEqual(expected);
});

it.each([
  ['', ['First', 'Second']],
  ['virtual_switches = [External]', undefined],
])('with “%s” in a virtual machine, the loss of its subnet leaves %j untested', (setting, expected) => {
  const cluster = clusterOf(`cluster C  network Sync { role = cluster }
    network East { virtual_switches = [External] }  network West { virtual_switches = [External] }
    node A { networks = [East, Sync]  memory = 64GB }  node B { networks = [West, Sync]  memory = 24GB }
    group First { owner = A  virtual_machine First { memory = 16GB  ${setting} } }
    group Second { owner = A  virtual_machine Second { memory = 16GB  virtual_switches = [External] } }`);
  const faults = possibleFaults(cluster, ['network']).filter(({ name }) => name === 'East');
  expect(untestedAmong(cluster, faults)[0]?.services.map(({ name }) => name)).toEqual(expected);
});

it.each([
  ['', ['First', 'Second']],
  ['virtual_switches = [External]', undefined],
])('with “%s” in a virtual machine, the loss of an adapter leaves %j untested', (setting, expected) => {
  const cluster = clusterOf(`cluster C  network Management  network LAN { virtual_switches = [External] }
    defaults { node { adapter NIC1 { networks = [LAN] }  adapter NIC2 { networks = [Management] } } }
    node A { memory = 64GB }  node B { memory = 24GB }
    group First { owner = A  virtual_machine First { memory = 16GB  ${setting} } }
    group Second { owner = A  virtual_machine Second { memory = 16GB  virtual_switches = [External] } }`);
  const faults = possibleFaults(cluster, ['adapter']).slice(0, 1);
  expect(untestedAmong(cluster, faults)[0]?.services.map(({ name }) => name)).toEqual(expected);
});

it.each([
  ['[External]', '', []],
  ['[Other]', '', ['V']],
  ['[]', '', ['V']],
  ['[]', 'virtual_switches = [External]', []],
])(
  'if one node has the switches %s, a virtual machine with “%s” needs the assumption for %j',
  (switches, setting, names) => {
    const cluster =
      clusterOf(`cluster C  node A { virtual_switches = [External] }  node B { virtual_switches = ${switches} }
    group V { owner = A  virtual_machine V { memory = 1GB  ${setting} } }`);
    expect(assumptionsOf(cluster, ['node']).withoutVirtualSwitch.map(({ name }) => name)).toEqual(names);
  },
);

it.each([
  ['', ['Guests']],
  ['virtual_switches = [External]', undefined],
])(
  'with “%s” in the members, the loss of the only network between their hosts leaves %j untested',
  (setting, expected) => {
    const cluster = clusterOf(`cluster C  network Sync { role = cluster }
    network East { virtual_switches = [External] }  network West { virtual_switches = [External] }
    node A { networks = [East, Sync] }  node B { networks = [West, Sync] }
    group One { owner = A  virtual_machine One { ${setting} } }  group Two { owner = B  virtual_machine Two { ${setting} } }
    guest_cluster Guests { members = [One, Two] }`);
    const faults = possibleFaults(cluster, ['network']).filter(({ name }) => name === 'Sync');
    expect(untestedAmong(cluster, faults)[0]?.services.map(({ name }) => name)).toEqual(expected);
  },
);
