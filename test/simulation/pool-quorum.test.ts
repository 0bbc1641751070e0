import { describe, expect, it } from 'vitest';
import { endState } from '../../src/run/state';
import { clusterOf } from '../support/design';
import { causesOfLike, eventsLike, expectEvents } from '../support/events';
import { checkExample, none, share, type Example } from './membership-support';
import { headOf, nodeName, runOf } from './support';

interface Design {
  readonly nodes: number;
  readonly witness?: boolean;
  readonly node?: string;
  readonly pool?: string;
}

/** A pool of Storage Spaces Direct with one Cluster Shared Volume, and a virtual machine on it that runs on the first node. */
function designOf({ nodes, witness = false, node = '', pool = '' }: Design): string {
  return [
    headOf({ version: '2022', nodes, quorum: witness ? share : none, node }),
    `storage "Pool" { kind = storage_spaces_direct  ${pool} }`,
    'disk "CSV" { storage = Pool  shared_volume = true  volume "C:\\ClusterStorage\\V1" { } }',
    'group "V" { owner = HV-01  virtual_machine "V" { memory = 1GB  vhd "C:\\ClusterStorage\\V1\\V.vhdx" } }',
  ].join('\n');
}

/** Whether the pool is there after two nodes, or one, are lost: it has not lost its quorum, and a node of it is left. */
function survives(design: string, nodes: number, faults: readonly string[]): boolean {
  const state = endState(runOf(clusterOf(design), faults));
  return faults.length < nodes && state.get('storage', 'Pool', 'state') === 'online';
}

type Answer = 'Yes' | 'No';

/** The published table of pool quorum, which is the same whatever nodes are lost. */
const table: readonly [nodes: number, witness: boolean, one: Answer, then: Answer, together: Answer][] = [
  [2, false, 'Yes', 'No', 'No'],
  [2, true, 'Yes', 'No', 'No'],
  [3, false, 'Yes', 'No', 'No'],
  [3, true, 'Yes', 'No', 'No'],
  [4, false, 'Yes', 'No', 'No'],
  [4, true, 'Yes', 'Yes', 'Yes'],
  [5, false, 'Yes', 'Yes', 'Yes'],
  [6, true, 'Yes', 'Yes', 'Yes'],
];

describe('pool quorum', () => {
  it.each(table)(
    '%i nodes, witness %s: one failure %s, then another %s, two at once %s',
    (nodes, witness, one, then, together) => {
      const design = designOf({ nodes, witness });
      const all = Array.from({ length: nodes }, (_, index) => nodeName(index + 1));
      const pairs = all.flatMap((first) => all.filter((other) => other !== first).map((other) => [first, other]));
      const answers = (sets: readonly (readonly string[])[]): readonly Answer[] => [
        ...new Set(sets.map((faults): Answer => (survives(design, nodes, faults) ? 'Yes' : 'No'))),
      ];
      expect(answers(all.map((name) => [`0s fail node ${name}`]))).toEqual([one]);
      const [turns, once] = ['5m', '0s'].map((time) =>
        pairs.map(([first = '', second = '']) => [`0s fail node ${first}`, `${time} fail node ${second}`]),
      );
      expect(answers(turns ?? [])).toEqual([then]);
      expect(answers(once ?? [])).toEqual([together]);
    },
  );

  it('says how many nodes are there and needed, and why', () => {
    const run = runOf(clusterOf(designOf({ nodes: 3, witness: true })), [
      '0s fail node HV-02',
      '1h fail node HV-03',
      '2h repair node HV-02',
    ]);
    const told = run.events.filter(({ subject, to }) => subject.name === 'Pool' && to !== undefined);
    expectEvents(told, [
      'from online, to failed, nodes 3, present 1, needed 2: has lost quorum: 1 of 3 nodes are available, 2 are needed',
      'from failed, to online, nodes 3, present 2, needed 2: has quorum again',
    ]);
    expectEvents(causesOfLike(run, 'votes_counted, storage Pool'), ['lost_power, node HV-03', 'node HV-02, to up']);
  });

  it('reports nothing about the pool while the cluster is stopped', () => {
    const lines = [1, 2, 3].map((node) => `0s fail node ${nodeName(node)}`);
    const { events } = runOf(clusterOf(designOf({ nodes: 3 })), lines);
    expect(events.filter(({ subject }) => subject.name === 'Pool')).toEqual([]);
  });

  it('says when a run starts that a pool has no quorum', () => {
    const design = designOf({ nodes: 4 }).replace(/(node "HV-0[34]" \{)/g, '$1 state = down');
    const [first] = runOf(clusterOf(design), []).events;
    expect(first?.text).toBe('Pool Pool has no quorum: 2 of 4 nodes are available, 3 are needed');
  });

  it.each([
    [2, 'needed 1: 1 is needed'],
    [3, 'needed 2'],
  ])('counts for a pool of %i nodes: %s', (nodes, expected) => {
    const actions = [1, 2].map((node) => `0s disconnect node ${nodeName(node)} from storage Pool`);
    const run = runOf(clusterOf(designOf({ nodes, witness: true })), actions);
    expectEvents(eventsLike(run, 'storage Pool, to failed'), [expected]);
  });

  it('keeps a repaired storage failed while its pool has no quorum', () => {
    const lines = ['0s fail node HV-02', '1h fail storage Pool', '1h fail node HV-03', '2h repair storage Pool'];
    const cluster = clusterOf(designOf({ nodes: 3, witness: true }));
    expect(endState(runOf(cluster, lines)).get('storage', 'Pool', 'state')).toBe('failed');
    expect(endState(runOf(cluster, [...lines, '3h repair node HV-02'])).get('storage', 'Pool', 'state')).toBe('online');
  });
});

const examples: readonly Example[] = [
  {
    says: 'a virtual machine is paused without the pool and goes on when enough of its nodes are back',
    design: designOf({ nodes: 3, witness: true }),
    lines: [
      'at 0s fail node HV-02',
      'expect V serving at 59m',
      'at 1h fail node HV-03',
      'expect V serving at 61m',
      'at 80m repair node HV-03',
      'expect V serving within 0s',
      'expect outage of V below 21m',
    ],
    refuted: ['V serving at 61m'],
  },
  {
    says: 'a virtual machine does not start on the last of three nodes',
    design: designOf({ nodes: 3, witness: true }),
    lines: ['at 0s fail node HV-02', 'at 1h fail node HV-01', 'expect group V failed', 'expect cluster running'],
  },
  {
    says: 'a node that is stopped for maintenance is missing like one that has died',
    design: designOf({ nodes: 4 }),
    lines: [
      'at 0s stop node HV-02',
      'at 1h fail node HV-03',
      'expect V serving at 61m',
      'at 80m start node HV-02',
      'expect V serving within 0s',
    ],
    refuted: ['V serving at 61m'],
  },
  {
    says: 'so is one that has lost its path, or no longer reaches the others',
    design: designOf({ nodes: 4 }),
    lines: [
      'at 0s disconnect node HV-02 from storage Pool',
      'expect V serving at 59m',
      'at 1h isolate node HV-03',
      'expect V serving at 61m',
      'at 80m connect node HV-02 to storage Pool',
      'expect V serving within 0s',
    ],
    refuted: ['V serving at 61m'],
  },
  {
    says: 'two of four nodes are enough only while the witness is there',
    design: designOf({ nodes: 4, witness: true }),
    lines: [
      'at 0s fail node HV-03',
      'at 10m fail node HV-04',
      'expect V serving at 59m',
      'at 1h fail witness',
      'expect V serving at 61m',
      'at 80m repair witness',
      'expect V serving at 90m',
    ],
    refuted: ['V serving at 61m'],
  },
  {
    says: 'a pool counts its own nodes, not those of the cluster',
    design: designOf({ nodes: 6, pool: 'nodes = [HV-01, HV-02, HV-03]' }),
    lines: [
      'at 0s fail node HV-05',
      'at 10m fail node HV-06',
      'at 20m fail node HV-02',
      'expect V serving at 59m',
      'at 1h fail node HV-03',
      'expect V serving at 61m',
    ],
    refuted: ['V serving at 61m'],
  },
  {
    says: 'a pool may have no quorum from the start',
    design: designOf({ nodes: 4 }).replace(/(node "HV-0[34]" \{)/g, '$1 state = down'),
    lines: ['expect group V failed at 0s', 'at 10m repair node HV-03', 'expect V serving within 2h'],
  },
  {
    says: 'when the cluster forms again groups wait for the pool, and fail on no node without it',
    design: designOf({ nodes: 4 }),
    lines: [
      ...[1, 2, 3, 4].map((node) => `at 0s fail node ${nodeName(node)}`),
      'at 10m repair node HV-01',
      'at 12m repair node HV-02',
      'expect cluster running at 13m',
      'expect V offline at 13m',
      'at 14m repair node HV-03',
      'expect V serving within 2m',
    ],
  },
  {
    says: 'a cluster that is forced to run on one of three nodes has no pool',
    design: designOf({ nodes: 3 }),
    lines: [
      'at 0s fail node HV-02',
      'at 0s fail node HV-03',
      'at 1h force quorum on node HV-01',
      'expect cluster running at 2h',
      'expect V offline at 2h',
    ],
  },
];

describe('a pool without quorum takes its volumes offline', () => {
  it.each(examples)('$says', checkExample);
});
