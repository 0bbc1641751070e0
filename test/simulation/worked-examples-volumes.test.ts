import { describe, expect, it } from 'vitest';
import { endState } from '../../src/run/state';
import { clusterOf } from '../support/design';
import { expectEvents } from '../support/events';
import { checkExample, share, type Example } from './membership-support';
import { atOnce, headOf, runOf } from './support';

interface Plan {
  readonly version?: string;
  readonly nodes: number;
  /** The rack of each node, as one letter. */
  readonly racks?: string;
  readonly disk?: string;
  readonly pool?: string;
}

/** A virtual machine on a volume of Storage Spaces Direct; it starts on the last node. */
function designOf({ version = '2025', nodes, racks = '', disk = '', pool = '' }: Plan): string {
  const head = headOf({ version, nodes, quorum: share, cluster: atOnce }).replace(
    /node "HV-0(\d)" \{/g,
    (text, node: string) => (racks === '' ? text : `${text} rack = ${racks.charAt(Number(node) - 1)} `),
  );
  return [
    head,
    ...(racks === '' ? [] : ['rack A { }', 'rack B { }']),
    `storage Pool { kind = storage_spaces_direct ${pool} }`,
    `disk CSV { storage = Pool  shared_volume = true ${disk}  volume "C:\\ClusterStorage\\V1" { } }`,
    `group V { owner = HV-0${String(nodes)}  virtual_machine V { memory = 1GB  vhd "C:\\ClusterStorage\\V1\\V.vhdx" } }`,
  ].join('\n');
}

const examples: readonly Example[] = [
  {
    id: 'repair',
    says: 'of two servers the second must not fail before the first is repaired',
    design: designOf({ nodes: 2 }),
    lines: [
      'at 0s fail node HV-01',
      'at 10m repair node HV-01',
      'at 20m fail node HV-02',
      'expect disk CSV failed at 25m',
      'at 30m repair node HV-02',
      'expect disk CSV online within 1m',
      'expect V serving within 2h',
    ],
  },
  {
    id: 'repair',
    says: 'after 30 minutes it may',
    design: designOf({ nodes: 2 }),
    lines: [
      'at 0s fail node HV-01',
      'at 10m repair node HV-01',
      'at 41m fail node HV-02',
      'expect disk CSV online always',
      'expect V online on HV-01 within 5m',
    ],
  },
  {
    id: 'repair',
    says: 'it needs the data of the other server, and continues when that is back',
    design: designOf({ nodes: 2 }),
    lines: [
      'at 0s fail node HV-01',
      'at 10m repair node HV-01',
      'at 20m fail node HV-02',
      'at 60m repair node HV-02',
      'expect disk CSV online at 61m',
      'at 81m fail node HV-02',
      'expect disk CSV online always',
    ],
  },
  {
    id: 'repair',
    says: 'the time can be changed',
    design: designOf({ nodes: 2, pool: 'repair_time = 5m' }),
    lines: [
      'at 0s fail node HV-01',
      'at 10m repair node HV-01',
      'at 16m fail node HV-02',
      'expect disk CSV online always',
    ],
  },
  {
    id: 'repair',
    says: 'a three-way mirror survives a loss during the repair, but not two',
    design: designOf({ nodes: 5 }),
    lines: [
      'at 0s stop node HV-01',
      'at 10m start node HV-01',
      'at 20m fail node HV-02',
      'expect disk CSV online at 25m',
      'at 30m fail node HV-03',
      'expect disk CSV failed at 31m',
    ],
  },
  {
    id: 'resiliency',
    says: 'a two-way mirror on four servers does not survive two, although the pool does',
    design: designOf({ nodes: 4, disk: 'resiliency = two_way_mirror' }),
    lines: [
      'at 0s fail node HV-01',
      'expect disk CSV online at 5m',
      'at 10m fail node HV-02',
      'expect disk CSV failed at 15m',
      'expect cluster running',
    ],
  },
  {
    id: 'resiliency',
    says: 'servers that are down from the start count, too',
    design: designOf({ nodes: 4, disk: 'resiliency = two_way_mirror' }).replace(
      /(node "HV-0[12]" \{)/g,
      '$1 state = down',
    ),
    lines: ['expect disk CSV failed at 0s', 'at 10m repair node HV-01', 'expect V serving within 2h'],
  },
  {
    id: 'racks',
    says: 'a whole rack can fail, and one more server',
    design: designOf({ nodes: 4, racks: 'AABB' }),
    lines: [
      'at 0s fail rack A',
      'expect disk CSV online always',
      'expect no outage of V',
      'at 10m fail node HV-03',
      'expect disk CSV online always',
    ],
  },
  {
    id: 'racks',
    says: 'with more than two servers in each, too',
    design: designOf({ nodes: 6, racks: 'AAABBB' }),
    lines: ['at 0s fail rack A', 'expect no outage of V', 'expect disk CSV online always'],
  },
  {
    id: 'racks',
    says: 'two copies survive a rack, but not a server in each',
    design: designOf({ nodes: 4, racks: 'AABB', disk: 'resiliency = two_way_mirror' }),
    lines: [
      'at 0s fail rack A',
      'expect disk CSV online at 10m',
      'at 1h repair rack A',
      'at 2h fail node HV-01',
      'expect disk CSV online at 121m',
      'at 3h fail node HV-03',
      'expect disk CSV failed at 181m',
    ],
  },
  {
    id: 'racks',
    says: 'before 2025 three of six servers are too many',
    design: designOf({ version: '2022', nodes: 6, racks: 'AAABBB' }),
    lines: ['at 0s fail rack A', 'expect disk CSV failed at 5m'],
  },
  {
    id: 'whole cluster',
    says: 'after everything was off, all data is there at once',
    design: designOf({ nodes: 3 }),
    lines: [
      ...['HV-01', 'HV-02', 'HV-03'].map((name) => `at 0s fail node ${name}`),
      ...['HV-01', 'HV-02', 'HV-03'].map((name) => `at 1h repair node ${name}`),
      'expect V serving within 5m',
    ],
  },
];

describe('volumes of Storage Spaces Direct', () => {
  it.each(examples)('$id: $says', checkExample);

  it('end the saving of a virtual machine when they fail: it boots later', () => {
    const { events } = runOf(clusterOf(designOf({ nodes: 2 })), [
      '0s offline group V',
      '5s fail storage Pool',
      '1m repair storage Pool',
      '2m online group V',
    ]);
    const told = events.filter(({ subject }) => subject.kind === 'resource' && subject.name === 'V');
    expectEvents(told, [
      'saving, on HV-02',
      'to offline: stops immediately: its Cluster Shared Volume is unavailable',
      'state_changed, to online_pending, on HV-02',
      'to online, on HV-02',
    ]);
  });

  it('report their repairs, and why they are unavailable', () => {
    const { events } = runOf(clusterOf(designOf({ nodes: 2 })), [
      '0s fail node HV-01',
      '10m repair node HV-01',
      '20m fail node HV-02',
      '30m repair node HV-02',
    ]);
    const told = events.filter(({ subject }) => ['Pool', 'CSV'].includes(subject.name));
    expectEvents(told, [
      '0s, degraded, critical_nodes HV-02',
      '26s, owner_changed, disk CSV, on HV-02',
      '600s, repairing: HV-01, which takes 30 min',
      '1200s, volumes_changed: cannot provide CSV without HV-02 and before HV-01 is repaired',
      '1200s, repair_suspended, on HV-01',
      '1200s, disk CSV, to failed',
      '1800s, volumes_changed: can provide CSV again',
      '1800s, repairing: continues to repair the data on HV-01, which takes 20 min',
      '1800s, disk CSV, to online',
      '3000s, repaired: HV-01',
      '3000s, healthy',
    ]);
  });
});

it.each([
  ['a drain moves it', ['0s drain node HV-01'], 'HV-02'],
  ['a pause leaves it', ['0s pause node HV-01'], 'HV-01'],
  ['a drain passes over a paused node', ['0s pause node HV-02', '1m drain node HV-01'], 'HV-03'],
  [
    'a drain leaves it if all other nodes are paused',
    ['0s pause node HV-02', '0s pause node HV-03', '1m drain node HV-01'],
    'HV-01',
  ],
])('the owner of a Cluster Shared Volume: %s', (_, actions, owner) => {
  const run = runOf(clusterOf(designOf({ nodes: 3 })), actions);
  expect(endState(run).get('disk', 'CSV', 'owner')).toBe(owner);
  expect(run.outages).toEqual([]);
});
