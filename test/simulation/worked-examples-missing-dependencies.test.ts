import { describe, it } from 'vitest';
import { checkExample, none, type Example } from './membership-support';
import { atOnce, headOf, machineGroup } from './support';

/** A machine V with its only file on the disk E, which it does not depend on, nor on a configuration; `after` puts the disk behind it in the file. */
function undepended(version: string, after = false): string {
  const machine = 'virtual_machine "V" { memory = 1GB  configuration = none  vhd "E:\\V.vhd" }';
  const resources = ['physical_disk "E" { restart_action = restart }', machine];
  return [
    headOf({ version, nodes: 2, cluster: version === '2022' ? atOnce : '' }),
    'disk "E" { storage = SAN  volume "E:" { } }',
    `group "V" { owner = HV-01  ${(after ? resources.reverse() : resources).join('\n  ')} }`,
  ].join('\n');
}

/** The same with the disk in a group of its own. */
function inOtherGroup(version: string): string {
  return [
    headOf({ version, nodes: 2 }),
    'disk "E" { storage = SAN  volume "E:" { } }',
    'group "V" { owner = HV-01  virtual_machine "V" { memory = 1GB  vhd "E:\\V.vhd" } }',
    'group "L" { owner = HV-01  physical_disk "E" }',
  ].join('\n');
}

/** A machine that names its configuration, which only HV-01 has, and does not depend on it; in this order in the file. */
function configured(...order: readonly (0 | 1)[]): string {
  const resources = [
    'virtual_machine_configuration "X" { path = "C:\\V.xml" }',
    'virtual_machine "V" { memory = 1GB  configuration = X }',
  ];
  const group = `group "V" { owner = HV-01  ${order.map((place) => resources[place]).join('\n  ')} }`;
  return [headOf({ version: '2022', nodes: 2 }), group].join('\n');
}

const lasting: Pick<Example, 'lines' | 'refuted'> = {
  lines: [
    'at 0s offline resource E',
    'at 10m online resource E',
    'expect outage of V below 11m',
    'expect outage of V below 9m',
  ],
  refuted: ['outage of V below 9m'],
};

const examples: readonly Example[] = [
  ...[
    ['depends on a name that does not exist', 'generic_service X { depends_on = Missing }'],
    ['lacks a dependency that its type requires', 'ip_address IP  network_name X'],
    [
      'can do without a dependency that its type requires',
      'ip_address IP  generic_service S  network_name X { depends_on = IP or S }',
    ],
  ].map(([what, resources]) => ({
    says: `a resource that ${what} is never online`,
    design: `${headOf({ version: '2022', nodes: 2 })}\ngroup G { owner = HV-01  ${resources} }`,
    lines: ['at 1m fail node HV-01', 'expect X online at 0s', 'expect X online within 1h'],
    refuted: ['X online at 0s', 'X online within 1h'],
  })),
  {
    says: 'a virtual machine is paused while the disk with its files is offline, though it does not depend on it',
    design: undepended('2022'),
    ...lasting,
  },
  {
    says: 'before 2016 its next health check fails',
    design: undepended('2012R2'),
    lines: ['at 1s fail disk E', 'expect V online at 4s', 'expect V failed at 5s'],
  },
  {
    says: 'nor does it start while the disk is offline',
    design: undepended('2022'),
    lines: ['at 0s offline resource E', 'at 1m crash virtual_machine V', 'expect V online within 2h'],
    refuted: ['V online within 2h'],
  },
  ...[false, true].map((after) => ({
    says: `it starts at once where the disk is just coming online, ${after ? 'behind' : 'before'} it in the file`,
    design: undepended('2022', after),
    lines: ['at 0s fail node HV-01', 'expect V online on HV-02 within 46s'],
  })),
  {
    says: 'but it is online only once the disk is',
    design: undepended('2022').replace('physical_disk "E" {', 'physical_disk "E" { online_time = 2m '),
    lines: ['at 0s fail node HV-01', 'expect V online within 2m', 'expect V online within 3m'],
    refuted: ['V online within 2m'],
  },
  {
    says: 'nothing of it is saved to a disk that goes offline meanwhile: it boots again',
    design: undepended('2008'),
    lines: ['at 0s move group V to HV-02', 'expect V online on HV-02 within 30s', 'expect outage of V below 1m'],
    refuted: ['outage of V below 1m'],
  },
  {
    says: 'it is paused while another group has its disk on another node',
    design: inOtherGroup('2022'),
    lines: [
      'at 0s move group L to HV-02',
      'at 10m move group L to HV-01',
      'expect outage of V below 11m',
      'expect outage of V below 9m',
    ],
    refuted: ['outage of V below 9m'],
  },
  {
    says: 'before 2016 it fails, and goes after the disk',
    design: inOtherGroup('2012R2'),
    lines: ['at 0s move group L to HV-02', 'expect V failed within 5s', 'expect V online on HV-02'],
  },
  ...[configured(0, 1), configured(1, 0)].map((design, place) => ({
    says: `a virtual machine does not start without its configuration, which is ${place === 0 ? 'before' : 'behind'} it in the file`,
    design,
    lines: ['at 0s fail node HV-01', 'expect V online on HV-02 within 2h'],
    refuted: ['V online on HV-02 within 2h'],
  })),
  ...[configured(0, 1), configured(1, 0)].map((design, place) => ({
    says: `nor does it run when a run begins and its configuration cannot, ${place === 0 ? 'before' : 'behind'} it in the file`,
    design: design
      .replace('C:\\V.xml', 'Q:\\V.xml')
      .replace('node "HV-02" {', 'node "HV-02" { local_volumes = ["Q:"] '),
    lines: ['at 0s pause node HV-02', 'expect V online at 1s'],
    refuted: ['V online at 1s'],
  })),
  {
    says: 'a node with a drive of its own by the letter of a volume does not find what is on that',
    design: [
      headOf({ version: '2022', nodes: 3 }).replace('node "HV-02" {', 'node "HV-02" { local_volumes = ["C:", "V:"] '),
      machineGroup({ name: 'V', group: 'owner = HV-01' }),
    ].join('\n'),
    lines: ['at 0s move group V to HV-02 quick', 'expect V online on HV-02 within 5m', 'expect V online on HV-01'],
    refuted: ['V online on HV-02 within 5m'],
  },
  {
    says: 'of two volumes with one letter, on nodes that never have both, a group means its own',
    design: [
      headOf({ version: '2022', nodes: 4, quorum: none }),
      'storage "S1" { nodes = [HV-01, HV-02] }',
      'storage "S2" { nodes = [HV-03, HV-04] }',
      machineGroup({ name: 'V', group: 'owner = HV-01' }).replace('SAN', 'S1'),
      machineGroup({ name: 'W', group: 'owner = HV-03' }).replace('SAN', 'S2').replaceAll('W:', 'V:'),
    ].join('\n'),
    lines: ['at 0s fail node HV-03', 'expect W online on HV-04'],
  },
];

describe('worked examples of machines that do not depend on what they need, and of drives that hide it', () => {
  it.each(examples)('$says', (example) => {
    checkExample(example);
  });
});
