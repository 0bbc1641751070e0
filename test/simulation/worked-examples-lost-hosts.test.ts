import { describe, expect, it } from 'vitest';
import { finalStateToJson } from '../../src/interchange/run-json';
import { clusterOf } from '../support/design';
import { checkExample, designOf, none, service, share, type Example } from './membership-support';
import { headOf, machineGroup, runOf } from './support';

const machine = (name = 'V', group = 'owner = HV-01'): string => machineGroup({ name, group });

const two = (version: string, cluster = '', ...groups: readonly string[]): string =>
  designOf({ version, nodes: 2, quorum: share, cluster, groups: groups.length > 0 ? groups : [machine()] });

const plug = 'at 0s fail node HV-01';

/** A machine that is started elsewhere after `seconds`: not a second before, and online 1 s for its disk, 0.5 s for its configuration and 20 s later. */
const startsAfter = (seconds: number): Pick<Example, 'lines' | 'refuted'> => ({
  lines: [plug, `expect V online on HV-02 at ${String(seconds + 22)}s`, `expect V online at ${String(seconds + 21)}s`],
  refuted: [`V online at ${String(seconds + 21)}s`],
});

/** Designs of three nodes in which HV-03 is lost this often, 8 minutes apart, and comes back each time. */
const flapping = (verb: 'fail' | 'isolate' | 'stop', times: number): readonly string[] => {
  const undo = { fail: 'repair', isolate: 'rejoin', stop: 'start' }[verb];
  return Array.from({ length: times }, (_, turn) => [
    `at ${String(8 * turn)}m ${verb} node HV-03`,
    `at ${String(8 * turn + 5)}m ${undo} node HV-03`,
  ]).flat();
};

const examples: readonly Example[] = [
  {
    says: '2012 R2 fails a host without power over when it is missed and the witness is taken over',
    design: two('2012R2'),
    ...startsAfter(16),
  },
  ...['2016', '2019', '2022', '2025'].map((version) => ({
    says: `${version} leaves its machines unmonitored for four minutes first`,
    design: two(version),
    ...startsAfter(version === '2016' ? 250 : 260),
  })),
  ...[
    ['resiliency_default_period = 10s', 30],
    ['resiliency_default_period = 0s', 26],
    ['resiliency_level = isolate_on_special_heartbeat', 26],
    ['resiliency_level = always_isolate', 260],
  ].map(([cluster, seconds]) => ({
    says: `with ${String(cluster)} it takes ${String(seconds)} s`,
    design: two('2022', String(cluster)),
    ...startsAfter(Number(seconds)),
  })),
  {
    says: 'a group may have a period of its own',
    design: two('2022', '', machine('V', 'owner = HV-01  resiliency_period = 30s')),
    ...startsAfter(50),
  },
  {
    says: 'a host that loses its power and one that loses its networks keep their virtual machines equally long',
    design: two('2022', 'resiliency_level = isolate_on_special_heartbeat'),
    lines: ['at 0s isolate node HV-01', 'expect V online on HV-02 within 1m'],
  },
  {
    says: 'a service does not wait, nor does what was stopped in order',
    design: two('2022', '', service('S', 'owner = HV-01'), machine()),
    lines: [
      plug,
      'expect S online on HV-02 within 27s',
      'at 20m repair node HV-01',
      'at 30m stop node HV-02',
      'expect V online on HV-01 within 3m',
    ],
  },
  {
    says: 'a host that is back in time starts its virtual machines itself',
    design: two('2022'),
    lines: [plug, 'at 2m repair node HV-01', 'expect V online on HV-01 within 30s', 'expect V owned by HV-01 always'],
  },
  {
    says: 'when the period is over the higher priority finds free memory, wherever it is in the file',
    design: designOf({
      version: '2022',
      nodes: 2,
      quorum: share,
      groups: [
        machineGroup({ name: 'L', group: 'owner = HV-01  priority = low', memory: '14GB' }),
        machineGroup({ name: 'H', group: 'owner = HV-01  priority = high', memory: '14GB' }),
        machineGroup({ name: 'G', group: 'owner = HV-02  priority = high', memory: '14GB' }),
      ],
    }),
    lines: [plug, 'expect H online on HV-02 within 5m', 'expect L offline'],
  },
  {
    says: 'and so it is with the groups of two hosts that were lost together',
    design: designOf({
      version: '2022',
      nodes: 5,
      groups: [
        machineGroup({ name: 'L', group: 'owner = HV-01  priority = low', memory: '20GB' }),
        machineGroup({ name: 'H', group: 'owner = HV-02  priority = high', memory: '20GB' }),
        ...['HV-04', 'HV-05'].map((node) =>
          machineGroup({ name: node.slice(-1), group: `owner = ${node}  priority = high`, memory: '20GB' }),
        ),
      ],
    }),
    lines: [plug, 'at 0s fail node HV-02', 'expect H online on HV-03 within 5m', 'expect L offline'],
  },
  ...(['fail', 'isolate'] as const).map((verb) => ({
    says: `three departures within an hour bring quarantine: ${verb}`,
    design: designOf({ version: '2019', nodes: 3, quorum: none }),
    lines: [...flapping(verb, 3), 'expect node HV-03 quarantined at 22m', 'expect node HV-03 up at 3h'],
  })),
  {
    says: 'two do not, nor do clean stops',
    design: designOf({ version: '2019', nodes: 3, quorum: none }),
    lines: [...flapping('fail', 2), 'at 20m stop node HV-03', 'at 21m start node HV-03', 'expect node HV-03 up at 22m'],
  },
  {
    says: 'before 2016 there is no quarantine',
    design: designOf({ version: '2012R2', nodes: 3, quorum: none }),
    lines: [...flapping('fail', 3), 'expect node HV-03 up at 22m'],
  },
  ...[
    { nodes: 4, second: 'up' },
    { nodes: 8, second: 'quarantined' },
  ].map(({ nodes, second }) => ({
    says: `at most a quarter is quarantined at once: of ${String(nodes)} the second is ${second}`,
    design: designOf({ version: '2019', nodes, quorum: share }),
    lines: [
      ...flapping('fail', 3),
      ...flapping('fail', 3).map((line) =>
        line.replace('HV-03', 'HV-04').replace(/\d+m/, (time) => `${String(parseInt(time, 10) + 1)}m`),
      ),
      'expect node HV-03 quarantined at 30m',
      `expect node HV-04 ${second} at 30m`,
    ],
  })),
  {
    says: 'virtual machines of low priority leave a drained node saved, and are interrupted',
    design: designOf({
      version: '2022',
      nodes: 2,
      quorum: share,
      groups: ['high', 'medium', 'low'].map((priority) =>
        machine(priority.charAt(0), `owner = HV-01  priority = ${priority}`),
      ),
    }),
    lines: [
      'at 0s drain node HV-01',
      'expect no outage of h',
      'expect no outage of m',
      'expect no outage of l',
      'expect l online on HV-02',
    ],
    refuted: ['no outage of l'],
  },
  {
    says: 'by hand they move live',
    design: two('2022', '', machine('V', 'owner = HV-01  priority = low')),
    lines: ['at 0s move group V to HV-02', 'expect no outage of V', 'expect V online on HV-02'],
  },
  ...[
    { how: 'move group V to HV-02 quick', vendor: 'intel', state: 'online on HV-02' },
    { how: 'move group V to HV-02 quick', vendor: 'amd', state: 'online on HV-01' },
    { how: 'stop node HV-01', vendor: 'intel', state: 'online on HV-02' },
    { how: 'stop node HV-01', vendor: 'amd', state: 'failed' },
  ].map(({ how, vendor, state }) => ({
    says: `state saved on Intel, ${how}, target ${vendor}: ${state}`,
    design: two('2022')
      .replace('node "HV-01" {', 'node "HV-01" { processor_vendor = intel ')
      .replace('node "HV-02" {', `node "HV-02" { processor_vendor = ${vendor} `),
    lines: [`at 0s ${how}`, `expect V ${state} at 10m`],
  })),
  {
    says: 'a host that is stopped sends what it saves to a host that can restore it',
    design: designOf({
      version: '2022',
      nodes: 3,
      groups: [machineGroup({ name: 'V', group: 'owner = HV-01  failover_threshold = 0' })],
    })
      .replace('node "HV-01" {', 'node "HV-01" { processor_vendor = intel ')
      .replace('node "HV-02" {', 'node "HV-02" { processor_vendor = amd ')
      .replace('node "HV-03" {', 'node "HV-03" { processor_vendor = intel '),
    lines: ['at 0s stop node HV-01', 'expect V online on HV-03 within 10m'],
  },
  {
    says: 'a host that comes back long after its third crash joins at once',
    design: designOf({ version: '2019', nodes: 3, quorum: none }),
    lines: [...flapping('fail', 3).slice(0, -1), 'at 20h repair node HV-03', 'expect node HV-03 up within 1m'],
  },
];

/** Votes among the nodes that are left: who is lost, one after the other, and whether the cluster still runs. */
const quorums: readonly (readonly [
  version: string,
  nodes: number,
  quorum: string,
  losses: readonly string[],
  runs: boolean,
])[] = [
  ['2012R2', 2, share, ['fail node HV-02'], true],
  ['2012R2', 2, share, ['fail node HV-02', 'fail witness'], false],
  ['2022', 2, share, ['stop node HV-02', 'fail witness'], false],
  ['2022', 4, share, ['fail node HV-04', 'fail node HV-03', 'fail node HV-02'], true],
  ['2022', 4, share, ['fail node HV-04', 'fail node HV-03', 'fail node HV-02', 'fail witness'], false],
  ['2022', 4, share, ['fail witness', 'fail node HV-04', 'fail node HV-03'], true],
  ['2022', 4, share, ['fail witness', 'fail node HV-04', 'fail node HV-03', 'fail node HV-02'], false],
  [
    '2022',
    4,
    share,
    ['fail witness', 'fail node HV-04', 'fail node HV-03', 'fail node HV-02', 'repair witness', 'fail witness'],
    false,
  ],
  // A node that is still being stopped has handed its vote over: the other one continues alone.
  ['2022', 2, share, ['stop node HV-01'], true],
  // With a witness that has no copy of the configuration, only the node that left last forms the cluster again.
  ['2022', 3, share, ['fail node HV-01', 'fail node HV-02', 'fail node HV-03', 'repair node HV-03'], true],
  ['2022', 3, share, ['fail node HV-01', 'fail node HV-02', 'fail node HV-03', 'repair node HV-02'], false],
  ['2022', 3, share, ['fail node HV-01', 'fail node HV-02', 'fail node HV-03', 'repair node HV-01'], false],
  ['2012', 2, share, ['fail node HV-02', 'fail witness'], false],
  ['2012R2', 4, none, ['partition [HV-01, HV-02] from [HV-03, HV-04]'], true],
  ['2012', 4, none, ['partition [HV-01, HV-02] from [HV-03, HV-04]'], false],
  ['2012', 6, none, ['partition [HV-01, HV-02, HV-03] from [HV-04, HV-05, HV-06]'], false],
  ['2012', 2, none, ['fail node HV-02'], true],
];

/** A witness share on a virtual machine of the cluster: who is lost, and whether the cluster still runs. */
const ownShare = (server: string): string => `model = node_and_file_share_majority  witness = "\\\\${server}\\vote"`;

const served: readonly (readonly [server: string, losses: readonly string[], runs: boolean])[] = [
  ['V', ['fail node HV-01'], false],
  ['V.contoso.com', ['fail node HV-01'], false],
  ['V', ['fail node HV-02'], true],
  ['DC', ['fail node HV-01'], true],
  ['V', ['crash virtual_machine V', 'fail node HV-02'], true],
  // The side that runs the machine has the witness.
  ['V', ['partition [HV-01] from [HV-02]'], true],
  // The witness is saved with its virtual machine, and the other node has one of three votes.
  ['V', ['stop node HV-01'], false],
  ['V', ['stop virtual_machine V', 'fail node HV-01'], false],
];

describe('hosts that are lost, as Windows Server 2012 R2 and later treat them', () => {
  it.each(examples)('$says', (example) => {
    checkExample(example);
  });

  it('groups of a lost host read unmonitored, offline and owned by it until the period is over', () => {
    const cluster = clusterOf(two('2022'));
    const { groups, nodes } = finalStateToJson(cluster, runOf(cluster, ['0s fail node HV-01'], 60_000));
    expect(groups['V']).toMatchObject({ state: 'offline', owner: 'HV-01', status: 'unmonitored' });
    expect(nodes['HV-01']).toMatchObject({ state: 'down' });
  });

  it.each(quorums)('%s, %i nodes, %s: after %j it runs: %s', (version, nodes, quorum, losses, runs) => {
    const lines = losses.map((loss, turn) => `at ${String(turn * 20)}m ${loss}`);
    checkExample({
      says: '',
      design: designOf({ version, nodes, quorum }),
      lines: [...lines, `expect cluster ${runs ? 'running' : 'stopped'}`],
    });
  });

  it.each(served)('the witness share is on %s: after %j the cluster runs: %s', (server, losses, runs) => {
    const design = [headOf({ version: '2022', nodes: 2, quorum: ownShare(server) }), machine()].join('\n');
    const lines = losses.map((loss, turn) => `at ${String(turn * 20)}m ${loss}`);
    checkExample({ says: '', design, lines: [...lines, `expect cluster ${runs ? 'running' : 'stopped'}`] });
  });
});
