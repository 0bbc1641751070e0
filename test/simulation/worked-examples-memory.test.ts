import { describe, expect, it } from 'vitest';
import { clusterOf } from '../support/design';
import { eventsLike, expectEvents, expectInOrder } from '../support/events';
import { checkExample, designOf, none, service, share, type Example } from './membership-support';
import { atOnce, headOf, machineGroup, runOf } from './support';

/** The attributes of the group of a virtual machine, and the memory of the virtual machine. */
type Hosted = readonly [name: string, group: string, memory: string];

/** A cluster with a share as witness, and these machines. */
function hosting(version: string, nodes: number, ...machines: readonly Hosted[]): string {
  const groups = machines.map(([name, group, memory]) => machineGroup({ name, group, memory }));
  return designOf({ version, nodes, quorum: share, groups });
}

const crowded = hosting(
  '2019',
  2,
  ['K', 'owner = HV-01', '20GB'],
  ['L', 'owner = HV-02', '24GB'],
  ['M', 'owner = HV-01', '8GB'],
);

const spare = hosting('2022', 3, ['K', 'owner = HV-01', '16GB'], ['L', 'owner = HV-02', '20GB']);

/** K, L and M leave no memory for another of them; only HV-01 has K. */
const full = hosting(
  '2022',
  3,
  ['K', 'owner = HV-01', '16GB'],
  ['L', 'owner = HV-02', '20GB'],
  ['M', 'owner = HV-03', '20GB'],
);

/** Three full nodes. The configurations come online first: a machine has not begun to start when its group arrives. */
const threeFull = hosting(
  '2022',
  3,
  ['K', 'owner = HV-01  priority = low', '20GB'],
  ['L', 'owner = HV-02', '20GB'],
  ['M', 'owner = HV-03  priority = high', '20GB'],
);

/** K runs on HV-01, and W of its group does not: there is not enough memory for it beside L, nor for both on HV-02. */
function beside(priority: string): string {
  return designOf({
    version: '2022',
    nodes: 2,
    quorum: share,
    groups: [
      `group "K" { owner = HV-01  priority = ${priority}  virtual_machine "K" { memory = 10GB }  virtual_machine "W" { memory = 10GB  state = off } }`,
      machineGroup({ name: 'L', group: 'owner = HV-01  priority = low', memory: '12GB' }),
      machineGroup({ name: 'M', group: 'owner = HV-02  priority = high', memory: '20GB' }),
    ],
  });
}

const examples: readonly Example[] = [
  {
    says: 'a preempted group is moved meanwhile: the group that waits for its memory is still notified',
    design: [
      'cluster "C" { version = "2019" }',
      ...['N0', 'N1', 'N2'].map((name) => `node ${name} { memory = 16GB }`),
      'group Low  { owner = N0  priority = low   virtual_machine Low  { memory = 10GB } }',
      'group High { owner = N1  priority = high  virtual_machine High { memory = 10GB  possible_owners = [N0, N1] } }',
    ].join('\n'),
    lines: ['at 0s fail node N1', 'at 1m move group Low to N2', 'expect High online on N0 within 10m'],
  },
  {
    says: 'a node is stopped while a virtual machine leaves it live, and the target pauses: the virtual machine moves later',
    design: [
      'cluster "C" { version = "2016" }',
      ...['N0', 'N1'].map((name) => `node ${name} { memory = 16GB }`),
      'group G1 { owner = N1  virtual_machine V1 { memory = 4GB } }',
    ].join('\n'),
    lines: [
      'at 0s drain node N1',
      'at 5s pause node N0',
      'at 10s stop node N1',
      'at 10m resume node N0',
      'expect V1 online on N0 within 10m',
    ],
  },
  {
    says: 'a failover whose target pauses meanwhile does not count, and is tried again after the retry period',
    design: [
      'cluster "C" { version = "2016"  quorum { model = node_and_file_share_majority  witness = "\\\\DC\\W" } }',
      ...['N0', 'N1'].map((name) => `node ${name} { memory = 16GB }`),
      'group G { owner = N0  failover_threshold = 1',
      '  generic_service S { restart_period = 5m  retry_period_on_failure = 15m }',
      '  generic_service Slow { offline_time = 1m }',
      '}',
    ].join('\n'),
    lines: [
      'at 0s fail resource S permanently',
      'at 30s pause node N1',
      'at 2m resume node N1',
      'expect G owned by N0 at 10m',
      'expect G owned by N1 at 20m',
    ],
  },
  {
    says: 'a virtual machine that is started again finds its memory taken and waits, offline, until there is some',
    design: crowded,
    lines: [
      'at 0s stop virtual_machine M',
      'at 1m fail node HV-02',
      'at 1m offline group K',
      'expect L online on HV-01 within 10m',
      'at 20m start virtual_machine M',
      'expect M failed within 1h',
      'at 2h repair node HV-02',
      'expect M online on HV-02 within 10m',
    ],
    refuted: ['M failed within 1h'],
  },
  {
    says: 'preempted groups may find memory elsewhere at once: the preempting group does not wait for them',
    design: [
      headOf({ version: '2016', nodes: 3, quorum: share }),
      machineGroup({ name: 'H', group: 'owner = HV-01  priority = high', memory: '24GB' }),
      machineGroup({ name: 'L', group: 'owner = HV-02  priority = low', memory: '10GB' }),
      machineGroup({ name: 'M', group: 'owner = HV-02  priority = low', memory: '14GB' }),
      machineGroup({ name: 'N', group: 'owner = HV-03  priority = high', memory: '18GB' }),
    ].join('\n'),
    lines: [
      'at 0s fail node HV-01',
      'expect H online on HV-02 within 10m',
      'expect L online on HV-03 within 10m',
      'expect M offline',
    ],
  },
  {
    says: 'a node that is being stopped takes no group that was on its way to it, and leaves',
    design: spare,
    lines: [
      'at 0s move group K to HV-03',
      'at 10s stop node HV-03',
      'expect node HV-03 down within 10m',
      'expect no outage of K',
    ],
  },
  {
    says: 'nor does it keep a group whose next node is lost meanwhile',
    design: designOf({
      version: '2012R2',
      nodes: 2,
      quorum: share,
      groups: [machineGroup({ name: 'K', group: 'owner = HV-01', memory: '8GB' })],
    }),
    lines: ['at 0s stop node HV-01', 'at 10s pause node HV-02', 'expect node HV-01 down within 10m'],
  },
  {
    says: 'what fails while it is ordered offline is offline, not failed',
    design: spare,
    lines: ['at 0s offline group K', 'at 0s crash virtual_machine K', 'expect K offline', 'expect group K offline'],
  },
  {
    says: 'what has failed and is tried hourly takes no memory meanwhile, and waits for some when it is tried again',
    design: full.replace('2022', '2016'),
    lines: [
      'at 0s fail resource K permanently',
      'at 10m fail node HV-03',
      'expect M online on HV-01 within 10m',
      'expect K failed at 30m',
      'expect K offline at 2h',
      'at 3h repair resource K',
      'at 3h offline group M',
      'expect K online on HV-01 within 10m',
    ],
  },
  {
    says: 'a group that has lost the path to its disk waits for memory on a node that has a path, and lets others have its own',
    design: full,
    lines: [
      'at 0s disconnect node HV-01 from storage SAN',
      'expect K offline at 10m',
      'at 10m offline group L',
      'expect K online on HV-02 within 10m',
    ],
  },
  {
    says: 'a group that is brought online on a node that may not own it goes where there is free memory, as soon as there is',
    design: [
      headOf({ version: '2022', nodes: 3, quorum: share }),
      machineGroup({ name: 'K', group: 'owner = HV-03', machine: 'possible_owners = [HV-01, HV-02]', memory: '16GB' }),
      machineGroup({ name: 'L', group: 'owner = HV-01', memory: '20GB' }),
      machineGroup({ name: 'M', group: 'owner = HV-02', memory: '20GB' }),
    ].join('\n'),
    lines: [
      'at 1m offline group K',
      'at 2m online group K',
      'expect K failed within 8m',
      'at 10m offline group L',
      'expect K online on HV-01 within 10m',
    ],
    refuted: ['K failed within 8m'],
  },
  {
    says: 'a virtual machine that starts beside others of its group preempts a lower priority on its own node',
    design: beside('high'),
    lines: [
      'at 1m start virtual_machine W',
      'expect W online on HV-01 within 10m',
      'expect L offline',
      'expect no outage of K',
    ],
  },
  {
    says: 'one that cannot preempt any group starts as soon as memory is free',
    design: beside('low'),
    lines: ['at 1m start virtual_machine W', 'at 10m offline group L', 'expect W online on HV-01 within 10m'],
  },
  {
    says: 'preempted memory is kept for the preempting group, although another group would start first',
    design: [
      headOf({ version: '2022', nodes: 1, quorum: none }),
      machineGroup({ name: 'K', group: 'owner = HV-01  priority = high', machine: 'state = off', memory: '24GB' }),
      machineGroup({ name: 'L', group: 'owner = HV-01  priority = low', memory: '16GB' }),
      machineGroup({ name: 'X', group: 'owner = HV-01  priority = low', machine: 'state = off', memory: '10GB' }),
    ].join('\n'),
    lines: [
      'at 0s start virtual_machine K',
      'at 30s start virtual_machine X',
      'expect K online within 4m',
      'expect X offline',
    ],
  },
  {
    says: 'a group that waits for preempted memory leaves it to one of a higher priority',
    design: threeFull,
    lines: [
      'at 0s fail node HV-02',
      'at 1m fail node HV-03',
      'expect M online on HV-01 within 10m',
      'expect L offline',
    ],
  },
  {
    says: 'so does one that has arrived, and whose virtual machine waits for its configuration',
    design: [
      headOf({ version: '2022', nodes: 2, quorum: share }),
      machineGroup({ name: 'K', group: 'owner = HV-01  priority = high', machine: 'state = off', memory: '20GB' }),
      machineGroup({ name: 'L', group: 'owner = HV-02', memory: '20GB' }),
    ].join('\n'),
    lines: [
      'at 0s fail node HV-02',
      'at 11s start virtual_machine K',
      'expect K online on HV-01 within 1m',
      'expect L offline',
    ],
  },
  {
    says: 'a preempted group goes elsewhere only once it is known that its node has died',
    design: [
      headOf({ version: '2022', nodes: 3, quorum: share, cluster: atOnce }),
      machineGroup({ name: 'K', group: 'owner = HV-01  priority = low', memory: '8GB' }),
      machineGroup({ name: 'L', group: 'owner = HV-01  priority = high', memory: '16GB' }),
      machineGroup({ name: 'M', group: 'owner = HV-02  priority = high', memory: '12GB' }),
      machineGroup({ name: 'N', group: 'owner = HV-03  priority = high', memory: '20GB' }),
    ].join('\n'),
    lines: [
      'at 0s fail node HV-02',
      'at 30s fail node HV-01',
      'expect K offline at 40s',
      'expect K online on HV-03 within 2m',
    ],
  },
  {
    says: 'so it is for a virtual machine beside others of its group',
    design: [
      headOf({ version: '2022', nodes: 1, quorum: none }),
      'group "K" { owner = HV-01  priority = high',
      '  virtual_machine "K" { memory = 10GB }',
      '  virtual_machine "W" { memory = 18GB  state = off }',
      '}',
      machineGroup({ name: 'L', group: 'owner = HV-01  priority = low', memory: '14GB' }),
      machineGroup({ name: 'X', group: 'owner = HV-01  priority = low', machine: 'state = off', memory: '5GB' }),
    ].join('\n'),
    lines: ['at 0s start virtual_machine W', 'at 30s start virtual_machine X', 'expect W online within 4m'],
  },
  {
    says: 'two virtual machines that start beside others of their group share the preempted memory, and the others keep running',
    design: [
      headOf({ version: '2022', nodes: 2, quorum: share }),
      'group "K" { owner = HV-01  priority = high',
      '  virtual_machine "K" { memory = 8GB }',
      '  virtual_machine "W1" { memory = 6GB  state = off }',
      '  virtual_machine "W2" { memory = 6GB  state = off }',
      '}',
      machineGroup({ name: 'L', group: 'owner = HV-01  priority = low', memory: '20GB' }),
      machineGroup({ name: 'M', group: 'owner = HV-02  priority = low', memory: '20GB' }),
    ].join('\n'),
    lines: [
      'at 1m start virtual_machine W1',
      'at 1m start virtual_machine W2',
      'expect W1 online on HV-01 within 10m',
      'expect W2 online on HV-01 within 10m',
      'expect no outage of K',
      'expect no outage of M',
    ],
  },
  {
    says: 'a preempted group is looked at again when its disk, the last of it, is offline too',
    design: [
      headOf({ version: '2022', nodes: 2, quorum: share }),
      machineGroup({
        name: 'K',
        group: 'owner = HV-01  priority = high',
        machine: 'state = off  possible_owners = [HV-01]',
        memory: '20GB',
      }),
      machineGroup({ name: 'L', group: 'owner = HV-01  priority = low', memory: '20GB' }),
    ].join('\n'),
    lines: [
      'at 0s fail node HV-02',
      'at 1m start virtual_machine K',
      'at 2m repair node HV-02',
      'expect L online on HV-02 within 10m',
    ],
  },
  {
    says: 'the run goes on until the failovers no longer count, if memory was freed meanwhile',
    design: [
      headOf({ version: '2008R2', nodes: 2 }),
      machineGroup({ name: 'K', group: 'owner = HV-01', memory: '20GB' }),
      machineGroup({ name: 'L', group: 'owner = HV-02', memory: '20GB' }),
      machineGroup({ name: 'P', group: 'owner = HV-01', machine: 'state = off', memory: '12GB' }),
    ].join('\n'),
    lines: ['at 0s stop virtual_machine K', 'at 0s start virtual_machine P', 'expect P online on HV-01'],
  },
  {
    says: 'a group that cannot run on its declared owner moves at once to a node where it can',
    design: [
      headOf({ version: '2022', nodes: 2, quorum: share }),
      machineGroup({ name: 'K', group: 'owner = HV-01', memory: '20GB' }),
      machineGroup({ name: 'L', group: 'owner = HV-01', memory: '20GB' }),
    ].join('\n'),
    lines: ['at 1h pause node HV-02', 'expect L online on HV-02 at 10m'],
  },
];

describe('worked examples of memory, preemption and waiting groups', () => {
  it.each(examples)('$says', (example) => {
    checkExample(example);
  });
});

describe('groups whose node is down when a run begins', () => {
  it.each(['2008', '2008R2', '2012', '2025'])('are already on another one if they should run, in %s', (version) => {
    const groups = [
      service('S', 'owner = HV-01  failover_threshold = 0'),
      service('T', 'owner = HV-01  state = offline'),
    ];
    const design = designOf({ version, nodes: 3, groups }).replace('"HV-01" {', '"HV-01" { state = down ');
    const run = runOf(clusterOf(design), []);
    expect(['S', 'T'].map((name) => run.initial.get('group', name, 'owner'))).toEqual(['HV-02', 'HV-01']);
    expect([run.events, run.outages]).toEqual([[], []]);
  });
});

describe('a group that has used up its failovers and whose node is gone', () => {
  it('is reported once as staying, whatever else happens', () => {
    const design = designOf({
      version: '2012',
      nodes: 5,
      groups: [service('S', 'owner = HV-01  failover_threshold = 0')],
    });
    const run = runOf(clusterOf(design), ['0s fail node HV-01', '1m fail node HV-02', '2m repair node HV-02']);
    expectEvents(eventsLike(run, 'not_placed'), ['group S']);
  });
});

it('names the node on which a group stays and preempts another', () => {
  const run = runOf(clusterOf(beside('high')), ['1m start virtual_machine W']);
  expectInOrder(run, ['placed, group K, on HV-01: stays on HV-01 and preempts L']);
});

it('a group on its way to a node that is being stopped is placed again at once', () => {
  // Slow keeps HV-03 a member until long after S would have arrived.
  const cluster = clusterOf(`${designOf({ version: '2022', nodes: 3 })}
    group S { owner = HV-01  generic_service S { offline_time = 30s } }
    group Slow { owner = HV-03  generic_service Slow { offline_time = 2m } }`);
  const run = runOf(cluster, ['0s move group S to HV-03', '10s stop node HV-03']);
  expectInOrder(run, ['10s, placed, group S']);
  expectEvents(eventsLike(run, 'resource S, to online'), ['on HV-01']);
});

it('a group without an owner starts on its only possible owner, even if that is paused', () => {
  const cluster = clusterOf(`cluster C { version = "2008R2" }  node A  node B { state = paused }
    group G { generic_service S { possible_owners = [B] } }`);
  expect(runOf(cluster, []).initial.get('group', 'G', 'owner')).toBe('B');
});
