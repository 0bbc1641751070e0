import { describe, expect, it } from 'vitest';
import { clusterOf } from '../support/design';
import { eventsLike, expectEvents, expectInOrder } from '../support/events';
import { checkExample, designOf, none, service, share, type Example } from './membership-support';
import { headOf, machineGroup, runOf, serviceGroup } from './support';

const two = [
  headOf({ version: '2022', nodes: 2, quorum: share }),
  service('S', 'owner = HV-01  failover_threshold = 9'),
];

/** One node with enough memory for one of them: K comes first. */
const oneOfTwo = [
  headOf({ version: '2022', nodes: 1, quorum: none }),
  'group "K" { owner = HV-01  priority = high  virtual_machine "K" { memory = 20GB } }',
  'group "L" { owner = HV-01  priority = low  virtual_machine "L" { memory = 20GB } }',
].join('\n');

/** Chains of attempts end, and what comes later begins a new one. */
const examples: readonly Example[] = [
  {
    says: 'a node on which a group has failed may take it again once its node has died',
    design: two.join('\n'),
    lines: [
      'at 0s fail resource S permanently',
      'at 10m repair resource S',
      'at 20m fail node HV-02',
      'expect S online on HV-01 within 1m',
    ],
  },
  {
    says: 'a restart that comes long after the one before is a restart like any other',
    design: [headOf({ nodes: 2 }), machineGroup({ name: 'V', group: 'owner = HV-01' })].join('\n'),
    lines: [
      'at 0s crash virtual_machine V',
      'at 25m crash virtual_machine V',
      'at 50m crash virtual_machine V',
      'expect V online on HV-01 within 3m',
    ],
  },
  {
    says: 'what fails on its way to a node that is lost then comes online where it was',
    design: [
      headOf({ version: '2016', nodes: 2, quorum: share }),
      'group "S" { owner = HV-02  generic_service "S" { offline_time = 5m  pending_timeout = 1m } }',
    ].join('\n'),
    lines: ['at 0s move group S to HV-01', 'at 55s pause node HV-01', 'expect S online on HV-02 at 2m'],
  },
  {
    says: 'a virtual machine that failed and lost its memory meanwhile takes it back from a lower priority when it is tried again',
    design: oneOfTwo,
    lines: [
      'at 0s crash virtual_machine K',
      'at 1m crash virtual_machine K',
      'expect L online on HV-01 at 10m',
      'expect K online on HV-01 at 2h',
    ],
  },
  {
    says: 'a virtual machine that is left alone after a failure keeps no other of its class away, though its disk is online',
    design: [
      headOf({ version: '2019', nodes: 2, cluster: 'cluster_enforced_anti_affinity = true' }),
      machineGroup({ name: 'K', group: 'owner = HV-01  anti_affinity_class_names = ["X"]' }),
      machineGroup({
        name: 'L',
        group: 'owner = HV-02  anti_affinity_class_names = ["X"]',
        machine: 'restart_action = none',
      }),
    ].join('\n'),
    lines: ['at 0s crash virtual_machine L', 'at 1m fail node HV-01', 'expect K online on HV-02'],
  },
  {
    says: 'the thorough health check finds what a quick one that comes seldom has not seen yet',
    design: [
      headOf({ nodes: 2 }),
      'disk "L" { storage = SAN  volume "L:" { } }',
      'group "G" { owner = HV-01  physical_disk L { looks_alive_poll_interval = 10m } }',
    ].join('\n'),
    lines: ['at 1s fail disk L', 'expect L online at 59s', 'expect L failed at 60s'],
  },
];

describe('worked examples of new series of attempts', () => {
  it.each(examples)('$says', (example) => {
    checkExample(example);
  });

  it.each(['20ms', '0s'])(
    'restarts after %s that never reach their threshold repeat indefinitely, and the run ends',
    (delay) => {
      const design = designOf({
        version: '2022',
        nodes: 2,
        groups: [serviceGroup('S', 'owner = HV-01', `restart_threshold = 4294967295  restart_delay = ${delay}`)],
      });
      const { bounded, waiting } = runOf(clusterOf(design), ['0s fail resource S permanently']);
      expect(bounded).toBe(false);
      expect(waiting).toEqual(['S is restarted repeatedly']);
    },
  );

  it('a group that never fails over is tried every 10 minutes, and the run ends', () => {
    const design = designOf({
      version: '2022',
      nodes: 2,
      groups: [service('S', 'owner = HV-01  failover_threshold = 0')],
    });
    const { bounded, end_ms, waiting } = runOf(clusterOf(design), ['0s fail resource S permanently']);
    expect([bounded, end_ms < 3_600_000, waiting]).toEqual([false, true, ['S is restarted every 10 min']]);
  });

  it.each(['2008', '2008R2'])(
    'a group that skips the only node with free memory each time is tried every hour, and the run ends (%s)',
    (version) => {
      const apart = 'anti_affinity_class_names = ["X"]  failover_threshold = 1';
      const design = [
        headOf({ version, nodes: 3, quorum: none }).replace(/(HV-0[23]" \{ memory =) 32GB/g, '$1 8GB'),
        machineGroup({ name: 'K', group: `owner = HV-01  ${apart}` }),
        machineGroup({ name: 'L', group: `owner = HV-02  ${apart}`, memory: '10GB' }),
      ].join('\n');
      const { bounded, waiting } = runOf(clusterOf(design), ['0s resume node HV-01']);
      expect([bounded, waiting]).toEqual([false, ['L is restarted every 1 h']]);
    },
  );

  it('a run ends although memory is free while the group is not looking for a node', () => {
    const design = [
      headOf({ version: '2012', nodes: 3, quorum: none }),
      machineGroup({ name: 'K', group: 'owner = HV-01', memory: '1GB' }),
      machineGroup({ name: 'L', group: 'owner = HV-02', memory: '24GB' }),
      machineGroup({ name: 'M', group: 'owner = HV-01', memory: '24GB' }),
    ].join('\n');
    const lines = ['0s fail storage SAN', '6s pause node HV-03', '6s disconnect node HV-01 from storage SAN'];
    const { bounded, waiting } = runOf(clusterOf(design), lines);
    expect([bounded, waiting.toSorted()]).toEqual([
      false,
      ['K', 'L', 'M'].map((name) => `${name} disk is restarted every 1 h`),
    ]);
  });
});

describe('reported votes', () => {
  it('the vote of a node that is stopped is missing where votes are static', () => {
    const { events } = runOf(clusterOf(headOf({ version: '2008R2', nodes: 3, quorum: none })), ['0s stop node HV-01']);
    const counted = events.filter(({ kind }) => kind === 'quorum');
    expectEvents(counted, ['votes_counted, votes 3, present 2, needed 2']);
  });

  it('a witness is not reported as lost when no node is left to contact it', () => {
    const cluster = clusterOf(headOf({ version: '2022', nodes: 2, quorum: share }));
    const run = runOf(cluster, ['0s fail node HV-01', '0s fail node HV-02', '1m repair node HV-01']);
    expectEvents(eventsLike(run, 'witness', 'witness_arbitrated', 'no_quorum'), []);
    expectInOrder(run, ['cluster, to running']);
  });

  it('a node that waits for others to form the cluster with says how many votes are missing', () => {
    const cluster = clusterOf(headOf({ version: '2012', nodes: 3, quorum: none, cluster: 'dynamic_quorum = false' }));
    const { events } = runOf(cluster, [
      '0s fail node HV-01',
      '0s fail node HV-02',
      '1m stop node HV-03',
      '2m repair node HV-01',
    ]);
    expect(events.at(-1)?.text).toBe(
      'HV-01 waits to form the cluster: 1 of 3 votes are present, but 2 are needed; start HV-03, which left last',
    );
  });
});
