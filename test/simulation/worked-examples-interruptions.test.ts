import { describe, expect, it } from 'vitest';
import { clusterOf } from '../support/design';
import { farmDesign, guestDesign } from './guests-support';
import { checkExample, designOf, onShare, share, type Example } from './membership-support';
import { headOf, machineGroup, runOf } from './support';

const machine = (name: string, group: string, more = ''): string => machineGroup({ name, group, machine: more });
const three = (...groups: readonly string[]): string => designOf({ version: '2022', nodes: 3, quorum: share, groups });
const oneMachine = three(machine('V', 'owner = HV-01'));

/** Isolated three times within an hour: HV-01 is quarantined at 5m. */
const quarantined = [0, 2, 4].flatMap((minute) => [
  `at ${minute}m isolate node HV-01`,
  `at ${minute + 1}m rejoin node HV-01`,
]);

const membersOnVolume = (number: number): string => {
  const letter = ['A', 'B', 'D'][number - 1] ?? 'A';
  const machineOf = `virtual_machine "${letter}" { memory = 1GB  vhd "C:\\ClusterStorage\\V1\\${letter}.vhd" }`;
  return `group "${letter}" { owner = HV-0${number}  ${machineOf} }`;
};

/** A guest cluster with all members on one Cluster Shared Volume. */
const onOneVolume = [
  headOf({ version: '2022', nodes: 3, quorum: share }),
  'disk "CSV" { storage = SAN  shared_volume = true  volume "C:\\ClusterStorage\\V1" { } }',
  ...[1, 2, 3].map(membersOnVolume),
  'guest_cluster "FC" { members = [A, B, D]  quorum { model = node_majority }',
  '  group "App" { owner = A  generic_service "Svc" { online_time = 2s } }',
  '}',
].join('\n');

/** Orders and faults that cut off what is under way. */
const examples: readonly Example[] = [
  {
    says: 'a live migration fails where the target has lost the disk meanwhile',
    design: oneMachine,
    lines: [
      'at 0s move group V to HV-02 live',
      'at 5s disconnect node HV-02 from storage SAN',
      'expect V owned by HV-01 always',
      'expect no outage of V',
    ],
  },
  {
    says: 'taking a group offline ends its live migration',
    design: oneMachine,
    lines: [
      'at 0s move group V to HV-02 live',
      'at 5s offline group V',
      'expect V owned by HV-01 always',
      'expect V offline',
    ],
  },
  {
    says: 'a virtual machine whose migration from a quarantined node fails is failed over',
    design: three(onShare('V', 'owner = HV-01')),
    lines: [...quarantined, 'at 301s isolate node HV-01', 'expect V online on HV-02 at 10m'],
  },
  {
    says: 'the death of the target does not end a virtual machine on a quarantined node',
    design: three(onShare('V', 'owner = HV-01  preferred_owners = [HV-02, HV-03]')),
    lines: [...quarantined, 'at 301s fail node HV-02', 'expect V online on HV-03 within 5m', 'expect no outage of V'],
  },
  {
    says: 'a group that was taken offline on a node that is gone starts on another',
    design: [
      headOf({ version: '2022', nodes: 2, quorum: share }),
      machineGroup({ name: 'V', group: 'owner = HV-01', memory: '20GB' }),
      machineGroup({ name: 'W', group: 'owner = HV-02', memory: '20GB' }),
    ].join('\n'),
    lines: [
      'at 0s fail node HV-01',
      'at 1m offline group V',
      'at 2m offline group W',
      'at 10m online group V',
      'expect V online on HV-02 within 1m',
    ],
  },
  {
    says: 'a group that waits goes to a node that has its path to the disk again',
    design: designOf({ version: '2022', nodes: 2, quorum: share, groups: [machine('V', 'owner = HV-01')] }),
    lines: [
      'at 0s disconnect node HV-02 from storage SAN',
      'at 10s fail node HV-01',
      'at 5m connect node HV-02 to storage SAN',
      'expect V online on HV-02 within 1m',
    ],
  },
  {
    says: 'one of two providers goes offline, and what needs either stays',
    design: three(
      [
        'group "G" { owner = HV-01',
        '  generic_service "P1" { }  generic_service "P2" { }  generic_service "D" { depends_on = P1 or P2 }',
        '}',
      ].join('\n'),
    ),
    lines: [
      'at 0s offline resource P1',
      'expect P1 offline within 1m',
      'expect D online always',
      'expect P2 online always',
    ],
  },
  {
    says: 'a virtual machine that has not started yet is turned off, not saved',
    design: three(machine('V', 'owner = HV-01', 'offline_action = save')),
    lines: ['at 0s crash virtual_machine V', 'at 5s offline group V', 'expect group V offline within 10s'],
  },
  {
    says: 'a node that is started while it is being stopped stays',
    design: three(machine('V', 'owner = HV-01')),
    lines: ['at 0s stop node HV-01', 'at 5s start node HV-01', 'expect node HV-01 up always'],
  },
  {
    says: 'a node that is stopped while it is isolated does not come back by itself',
    design: three(),
    lines: ['at 0s isolate node HV-01', 'at 20s stop node HV-01', 'at 1m rejoin node HV-01', 'expect node HV-01 down'],
  },
  {
    says: 'a node that is stopped before a loss is noticed does not save the cluster from it',
    design: designOf({ version: '2022', nodes: 4 }),
    lines: ['at 0s fail node HV-01', 'at 0s fail node HV-02', 'at 1s stop node HV-04', 'expect cluster stopped'],
  },
  {
    says: 'a stop that waits until it is known who is left can be taken back',
    design: designOf({ version: '2022', nodes: 5 }),
    lines: ['at 0s fail node HV-02', 'at 1s stop node HV-01', 'at 2s start node HV-01', 'expect node HV-01 up always'],
  },
  {
    says: 'quorum is not forced on a node that still boots, and the cluster forms with the others',
    design: designOf({ version: '2022', nodes: 3 }).replaceAll('memory = 32GB', 'memory = 32GB  boot_time = 1m'),
    lines: [
      ...[1, 2, 3].map((number) => `at 0s fail node HV-0${number}`),
      'at 1m repair node HV-01',
      'at 70s force quorum on node HV-01',
      'at 5m repair node HV-02',
      'expect cluster running',
      'expect node HV-02 up',
    ],
  },
  {
    says: 'guests that are all paused for a moment resume',
    design: onOneVolume,
    lines: [
      'at 0s fail disk CSV',
      'at 5s repair disk CSV',
      'expect Svc online on A',
      'expect outage of guest_cluster FC below 6s',
    ],
  },
  {
    says: 'guests whose virtual machines die while all are paused form their cluster again',
    design: onOneVolume,
    lines: [
      'at 0s fail disk CSV',
      ...[1, 2, 3].map((number) => `at 1m fail node HV-0${number}`),
      'at 2m repair disk CSV',
      ...[1, 2, 3].map((number) => `at 2m repair node HV-0${number}`),
      'expect Svc online within 10m',
    ],
  },
  {
    says: 'a host that is drained stays so after a short silence',
    design: farmDesign({ version: '2022', hosts: [1, 2], minimum: 2 }),
    lines: [
      'at 0s drain nlb_host A',
      'at 1s isolate node HV-01',
      'at 3s rejoin node HV-01',
      'expect nlb_cluster WEB partial_online at 1m',
    ],
  },
  {
    says: 'an isolated node that was to be stopped and is not any more is isolated still',
    design: designOf({ version: '2016', nodes: 3, groups: [machineGroup({ name: 'V', group: 'owner = HV-02' })] }),
    lines: [
      'at 0s isolate node HV-02',
      'at 1s stop node HV-02',
      'at 8s isolate node HV-03',
      'at 15s start node HV-02',
      'expect node HV-02 up at 16s',
    ],
    refuted: ['node HV-02 up at 16s'],
  },
  {
    says: 'nodes that come back at the instant at which the last one is lost form the cluster again',
    design: designOf({
      version: '2022',
      nodes: 2,
      quorum: share,
      groups: [machineGroup({ name: 'V', group: 'owner = HV-02' })],
    }),
    lines: [
      'at 0s isolate node HV-01',
      'at 20s rejoin node HV-01',
      'at 20s fail node HV-02',
      'at 20s repair node HV-02',
      'expect V online within 2m',
    ],
  },
];

describe('worked examples of interrupted operations', () => {
  it.each(examples)('$says', (example) => {
    checkExample(example);
  });

  it('9.1: a guest that is cut off with its host stops its cluster service', () => {
    const onShares = guestDesign({ version: '2022', hosts: [1, 2, 3] }).replace('"SAN" { }', '"SAN" { kind = smb }');
    const run = runOf(clusterOf(onShares), ['0s isolate node HV-01', '1m fail node HV-01'], 120_000);
    const told = run.events.filter(({ kind, subject }) => kind === 'node' && subject.name === 'A');
    expect(told.map(({ time_ms, to }) => [time_ms, to])).toEqual([[20_000, 'down']]);
  });
});
