import { describe, expect, it } from 'vitest';
import { clusterOf } from '../support/design';
import { eventsLike, expectEvents } from '../support/events';
import { checkExample, designOf, service, share, type Example } from './membership-support';
import { headOf, machineGroup, runOf } from './support';

const onFirst = machineGroup({ name: 'V', group: 'owner = HV-01' });
const low = machineGroup({ name: 'L', group: 'owner = HV-01  priority = low' });
const local = 'virtual_machine "Local" { memory = 4GB  host = HV-01  boot_time = 10m  vhd "C:\\local.vhd" }';
const witness = 'model = node_and_disk_majority  witness = Witness';

const examples: readonly Example[] = [
  {
    id: 'drain on shutdown',
    says: 'from 2012 R2 on virtual machines move live before the host is down',
    design: designOf({ version: '2012R2', nodes: 2, quorum: share, groups: [onFirst] }),
    lines: [
      'at 0s shutdown node HV-01',
      'expect node HV-01 up at 40s',
      'expect V online on HV-02',
      'expect no outage of V',
      'expect node HV-01 down',
    ],
  },
  {
    id: 'drain on shutdown',
    says: 'those of low priority are saved and restored',
    design: designOf({ version: '2022', nodes: 2, quorum: share, groups: [onFirst, low] }),
    lines: [
      'at 0s shutdown node HV-01',
      'expect L online on HV-02',
      'expect no outage of V',
      'expect no outage of L',
      'expect node HV-01 down',
    ],
    refuted: ['no outage of L'],
  },
  ...['2008', '2008R2', '2012'].map((version): Example => ({
    id: 'drain on shutdown',
    says: `in ${version} virtual machines are saved and moved`,
    design: designOf({ version, nodes: 2, quorum: share, groups: [onFirst] }),
    lines: [
      'at 0s shutdown node HV-01',
      'expect V online on HV-02 within 2m',
      'expect no outage of V',
      'expect node HV-01 down',
    ],
    refuted: ['no outage of V'],
  })),
  {
    id: 'start after shutdown',
    says: 'the host boots, accepts roles again, and those with automatic failback return',
    design: designOf({
      version: '2019',
      nodes: 2,
      quorum: share,
      groups: [
        onFirst,
        machineGroup({ name: 'B', group: 'owner = HV-01  preferred_owners = [HV-01]  auto_failback = true' }),
      ],
    }).replace('node "HV-01" {', 'node "HV-01" { boot_time = 5m '),
    lines: [
      'at 0s shutdown node HV-01',
      'at 1h start node HV-01',
      'expect node HV-01 down at 64m',
      'expect node HV-01 up at 65m',
      'expect V online on HV-02',
      'expect B online on HV-01',
      'expect no outage of B',
    ],
  },
  {
    id: 'restart',
    says: 'the host is drained, and up again after its boot time',
    design: designOf({ version: '2019', nodes: 2, quorum: share, groups: [onFirst] }).replace(
      'node "HV-01" {',
      'node "HV-01" { boot_time = 5m ',
    ),
    lines: [
      'at 0s restart node HV-01',
      'expect node HV-01 down at 2m',
      'expect node HV-01 up',
      'expect V online on HV-02',
      'expect no outage of V',
    ],
  },
  {
    id: 'restart',
    says: 'without a boot time the node rejoins at once',
    design: designOf({ version: '2019', nodes: 3, groups: [service('S', 'owner = HV-01')] }),
    lines: ['at 0s restart node HV-01', 'expect node HV-01 up', 'expect S online on HV-02', 'expect cluster running'],
  },
  {
    id: 'restart',
    says: 'a paused node is paused again afterwards',
    design: designOf({ version: '2019', nodes: 2, quorum: share, groups: [onFirst] }),
    lines: [
      'at 0s drain node HV-01',
      'at 10s restart node HV-01',
      'expect node HV-01 paused',
      'expect V online on HV-02',
      'expect no outage of V',
    ],
  },
  ...['2008', '2012', '2012R2', '2022'].flatMap((version): readonly Example[] => [
    {
      id: 'last node',
      says: `in ${version} the last node shuts down, and its virtual machines come back with it`,
      design: [headOf({ version, nodes: 2, quorum: witness }), onFirst].join('\n'),
      lines: [
        'at 0s shutdown node HV-02',
        'at 10m shutdown node HV-01',
        'expect cluster stopped at 20m',
        'expect node HV-01 down at 20m',
        'at 30m start node HV-01',
        'expect cluster running within 1m',
        'expect V online on HV-01 within 5m',
      ],
    },
    {
      id: 'whole cluster',
      says: `in ${version} all nodes shut down at once and start again`,
      design: [headOf({ version, nodes: 3, quorum: 'model = node_majority' }), onFirst].join('\n'),
      lines: [
        ...['HV-01', 'HV-02', 'HV-03'].map((name) => `at 0s shutdown node ${name}`),
        'expect cluster stopped at 10m',
        'expect node HV-01 down at 10m',
        'expect node HV-03 down at 10m',
        ...['HV-01', 'HV-02', 'HV-03'].map((name) => `at 30m start node ${name}`),
        'expect cluster running within 1m',
        'expect V online within 5m',
      ],
    },
  ]),
  ...[share, 'model = node_majority'].flatMap((quorum) =>
    [
      [1, 2, 3],
      [3, 2, 1],
    ].map((order): Example => ({
      id: 'whole cluster',
      says: `the cluster runs until the last host has saved its virtual machines (${quorum}, ${order.join()})`,
      design: designOf({
        version: '2022',
        nodes: 3,
        quorum,
        groups: order.map((node) =>
          machineGroup({ name: `V${node}`, group: `owner = HV-0${node}`, memory: `${20 - order.indexOf(node) * 8}GB` }),
        ),
      }),
      lines: [
        ...order.map((node) => `at 0s shutdown node HV-0${node}`),
        'expect cluster running at 256s',
        'expect cluster stopped at 260s',
      ],
    })),
  ),
  {
    id: 'quorum',
    says: 'a host shuts down even if the others lose quorum without it; its cluster service alone does not stop',
    design: designOf({ version: '2008', nodes: 3, groups: [service('S', 'owner = HV-02')] }),
    lines: [
      'at 0s shutdown node HV-01',
      'at 1m stop node HV-03',
      'expect cluster running at 2m',
      'at 3m shutdown node HV-03',
      'expect cluster stopped',
      'expect node HV-03 down',
    ],
  },
  {
    id: 'not clustered',
    says: 'a virtual machine outside the cluster is saved, and restored when the host is back',
    design: designOf({ version: '2019', nodes: 2, quorum: share, groups: [local] }),
    lines: [
      'at 0s shutdown node HV-01',
      'at 30m start node HV-01',
      'expect outage of Local below 31m',
      'expect outage of Local below 30m',
      'expect node HV-01 up',
    ],
    refuted: ['outage of Local below 30m'],
  },
  {
    id: 'power loss',
    says: 'a host that loses power while it shuts down has failed, and is repaired',
    design: designOf({ version: '2012R2', nodes: 2, quorum: share, groups: [onFirst] }),
    lines: [
      'at 0s shutdown node HV-01',
      'at 10s fail node HV-01',
      'at 10m start node HV-01',
      'expect node HV-01 down at 11m',
      'at 20m repair node HV-01',
      'expect node HV-01 up',
      'expect V online on HV-02',
    ],
  },
];

describe('shutdown and restart of a host', () => {
  it.each(examples)('$id: $says', (example) => {
    checkExample(example);
  });

  it.each([
    [['0s shutdown node HV-01', '10m shutdown node HV-01'], 'HV-01 is already shut down'],
    [['0s shutdown node HV-01', '1s restart node HV-01'], 'HV-01 is already shutting down'],
    [['0s shutdown node HV-01', '1s start node HV-01'], 'HV-01 is still shutting down, and can be started afterwards'],
    [['0s pause node HV-01', '1s shutdown node HV-01', '2s resume node HV-01'], 'HV-01 is shutting down'],
    [['0s fail node HV-01', '1s shutdown node HV-01'], 'HV-01 has no power'],
  ])('%j: %s', (lines, refusal) => {
    const run = runOf(clusterOf(designOf({ version: '2019', nodes: 2, quorum: share, groups: [onFirst] })), lines);
    expect(eventsLike(run, 'refused true').map(({ text }) => text)).toEqual([refusal]);
  });

  it('says what happens, step by step', () => {
    const cluster = clusterOf(designOf({ version: '2019', nodes: 2, quorum: share, groups: [onFirst] }));
    const { events } = runOf(cluster, ['0s restart node HV-01']);
    expectEvents(events, [
      '0s, action',
      '0s, draining, node HV-01: is drained before it shuts down: its roles move to other nodes',
      '0s, placed, group V',
      '0s, migration_started, group V, target HV-02, duration_ms 49152: if no other shares its network',
      '49.152s, owner_changed, group V, on HV-02',
      '49.152s, owner_changed, disk V disk, on HV-02',
      '49.152s, migrated, resource V, on HV-02',
      '49.152s, drained, node HV-01',
      '49.152s, node HV-01, to down',
      '49.152s, votes_counted, votes 3, present 3, needed 2: 2 of 3 votes, 2 needed',
      '49.152s, shut_down, node HV-01: restarts',
      '49.152s, owner_changed, disk Witness, on HV-02',
      '349.152s, node HV-01, to up',
      '349.152s, votes_counted, votes 3, present 3, needed 2',
    ]);
    expect(events.map(({ cause }) => cause)).toEqual([null, 1, 2, 3, 4, 5, 5, 5, 8, 9, 9, 9, 11, 13]);
  });
});
