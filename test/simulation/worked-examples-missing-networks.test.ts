import { describe, it } from 'vitest';
import { clusterOf } from '../support/design';
import { expectEvents } from '../support/events';
import { checkExample, type Example } from './membership-support';
import { headOf, machineGroup, runOf } from './support';

/** Virtual machine V is on HV-01; the node with the most memory, HV-03, lacks what V needs. */
function designOf(lacking: string): string {
  const design = [
    headOf({ version: '2022', nodes: 3, each: ['', '', lacking] }),
    'network LAN { virtual_switches = ["Production"] }',
    'network Ring { role = cluster }',
    machineGroup({ name: 'V', group: 'owner = HV-01', machine: 'virtual_switches = ["production"]' }),
  ].join('\n');
  return design.replace('node "HV-03" { memory = 32GB', 'node "HV-03" { memory = 128GB');
}

const noSwitch = 'virtual_switches = ["Lab"]';
const noNetwork = 'networks = [Ring]';

const lines: readonly (readonly [says: string, ...lines: readonly string[]])[] = [
  ['a failover leads to a node with it', 'at 0s fail node HV-01', 'expect V online on HV-02 within 6m'],
  ['a drain, too', 'at 0s drain node HV-01', 'expect V online on HV-02 within 2m', 'expect no outage of V'],
  ['an ordered move is refused', 'at 0s move group V to HV-03', 'expect V online on HV-01 always'],
  [
    'it waits if no other node is left',
    'at 0s fail node HV-02',
    'at 10m stop node HV-01',
    'expect group V offline at 30m',
    'at 1h repair node HV-02',
    'expect V online on HV-02 within 2m',
  ],
];

const examples = [noSwitch, noNetwork].flatMap((id) =>
  lines.map(([says, ...own]): Example => ({ id, says, design: designOf(id), lines: own })),
);

describe('virtual machines whose switch or network a node does not have', () => {
  it.each([
    ...examples,
    {
      id: 'declared owner',
      says: 'where the design has it, a virtual machine runs',
      design: designOf(noSwitch).replace('owner = HV-01', 'owner = HV-03'),
      lines: ['at 0s restart node HV-03', 'expect V online'],
    },
    {
      id: 'no networks declared',
      says: 'every node has it',
      design: designOf('').replace('network LAN { virtual_switches = ["Production"] }', 'network LAN { }'),
      lines: ['at 0s drain node HV-01', 'expect V online on HV-03 within 2m'],
    },
  ])('$id: $says', checkExample);

  it.each([
    [noSwitch, 'it has no virtual switch production'],
    [noNetwork, 'it is not connected to network LAN, which virtual switch production is on'],
  ])('%s: the refused move says why', (lacking, why) => {
    const run = runOf(clusterOf(designOf(lacking)), ['0s move group V to HV-03']);
    expectEvents(run.events.slice(-1), [`not_placed, group V: ${why}`]);
  });
});

/** File server FS is on HV-01; HV-03, which has the most memory, is not connected to its network. */
function fileServerOn(owner: string, more = ''): string {
  return [
    headOf({ version: '2022', nodes: 3, each: ['networks = [LAN, Ring]', 'networks = [LAN, Ring]', noNetwork] }),
    'network LAN { subnet = "10.2.0.0/24" }',
    'network Ring { subnet = "10.3.0.0/24" }',
    `group FS { ${owner}  ip_address IP { address = "10.2.0.9" }  ${more} }`,
  ]
    .join('\n')
    .replace('node "HV-03" { memory = 32GB', 'node "HV-03" { memory = 128GB');
}

const onFirst = fileServerOn('owner = HV-01');

describe('a file server whose network a node is not connected to', () => {
  it.each<Omit<Example, 'id'>>([
    {
      says: 'a failover leads to a node with it',
      design: onFirst,
      lines: ['at 0s fail node HV-01', 'expect FS online on HV-02 within 1m'],
    },
    {
      says: 'a drain leaves it where it is rather than move it there',
      design: onFirst,
      lines: ['at 0s pause node HV-02', 'at 1m drain node HV-01', 'expect FS online on HV-01 always'],
    },
    {
      says: 'an ordered move is refused',
      design: onFirst,
      lines: ['at 0s move group FS to HV-03', 'expect FS online on HV-01 always'],
    },
    {
      says: 'it does not fail back there',
      design: fileServerOn('owner = HV-01  preferred_owners = [HV-03]  auto_failback = true'),
      lines: ['at 0s restart node HV-03', 'expect FS online on HV-01 always'],
    },
    {
      says: 'it fails back when its preferred owner has the network again',
      design: fileServerOn('owner = HV-01  preferred_owners = [HV-01]  auto_failback = true'),
      lines: [
        'at 0s disconnect node HV-01 from network LAN',
        'expect FS online on HV-02 within 1m',
        'at 10m connect node HV-01 to network LAN',
        'expect FS online on HV-01 within 1m',
        'at 20m fail network LAN',
        'expect group FS failed at 29m',
        'at 30m repair network LAN',
        'expect FS online on HV-01 within 1m',
      ],
    },
    {
      says: 'but not before, when the node is back without it',
      design: fileServerOn('owner = HV-01  preferred_owners = [HV-01]  auto_failback = true'),
      lines: [
        'at 0s disconnect node HV-01 from network LAN',
        'at 1m restart node HV-01',
        'expect FS online on HV-02 at 10m',
        'expect outage of FS below 20s',
        'at 20m connect node HV-01 to network LAN',
        'expect FS online on HV-01 within 1m',
      ],
    },
    {
      says: 'when all other nodes have lost it, it fails on one of those',
      design: onFirst,
      lines: ['at 0s fail network LAN', 'expect group FS failed at 10m', 'expect FS owned by HV-02 at 10m'],
    },
    {
      says: 'it starts elsewhere if its declared owner does not have it',
      design: fileServerOn('owner = HV-03'),
      lines: ['at 0s fail node HV-02', 'expect FS online on HV-01 within 1m'],
    },
    {
      says: 'it starts on a node with it if no owner is declared',
      design: fileServerOn(''),
      lines: ['expect FS online on HV-01 always'],
    },
    {
      says: 'another address joined by "or" is enough',
      design: fileServerOn(
        'owner = HV-01',
        'ip_address Other { network = Ring }  network_name Name { depends_on = IP or Other }',
      ),
      lines: ['at 0s move group FS to HV-03', 'expect group FS online on HV-03 within 1m', 'expect IP offline'],
    },
    {
      says: 'another address joined by "and" is not',
      design: fileServerOn(
        'owner = HV-01',
        'ip_address Other { network = Ring }  network_name Name { depends_on = IP and Other }',
      ),
      lines: ['at 0s move group FS to HV-03', 'expect FS online on HV-01 always'],
    },
  ])('$says', (example) => {
    checkExample({ id: 'not connected', ...example });
  });

  it('says why a move is refused', () => {
    const run = runOf(clusterOf(onFirst), ['0s move group FS to HV-03']);
    expectEvents(run.events.slice(-1), ['not_placed, group FS: network LAN, which IP is in']);
  });
});

/** High on HV-01, and a machine of lower priority with as much memory on each other node. */
const three = [
  'cluster "C" { version = "2022" }',
  'network Ring { role = cluster }',
  'network LAN { role = client  virtual_switches = [Production] }',
  'storage S { }',
  'disk V { storage = S  shared_volume = true  volume "C:\\ClusterStorage\\V" }',
  ...[1, 2, 3].flatMap((at) => [
    `node HV-0${at} { memory = 32GB }`,
    `group VM${at} { owner = HV-0${at}  priority = ${at === 1 ? 'high' : 'low'}`,
    `  virtual_machine VM${at} { memory = 20GB  ${at === 1 ? 'virtual_switches = [Production]' : ''}  vhd "C:\\ClusterStorage\\V\\${at}.vhdx" }`,
    '}',
  ]),
].join('\n');

describe('a node that has lost the network of a virtual machine is avoided', () => {
  it.each<Example>([
    {
      says: 'when others are preempted',
      design: three,
      lines: ['at 0s disconnect node HV-02 from network LAN', 'at 1m fail node HV-01', 'expect VM1 online on HV-03'],
    },
    {
      says: 'when the cluster forms again',
      design: three.replace('owner = HV-01', 'owner = HV-01  preferred_owners = [HV-02, HV-01]'),
      lines: [
        'at 0s disconnect node HV-02 from network LAN',
        'at 1m fail node HV-01',
        'at 1m fail node HV-02',
        'at 1m fail node HV-03',
        'at 10m repair node HV-01',
        'at 10m repair node HV-02',
        'at 10m repair node HV-03',
        'expect VM1 online on HV-01 within 1m',
      ],
    },
  ])('$says', checkExample);
});
