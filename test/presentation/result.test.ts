import { describe, expect, it } from 'vitest';
import { scenarioStatements } from '../../src/analysis/result/scenario';
import type { Cluster } from '../../src/model/cluster';
import { describeResult } from '../../src/presentation/result/headline';
import { resultView, resultReport } from '../../src/presentation/result/result';
import type { ReportFormat } from '../../src/protocol/result';
import type { Run } from '../../src/run/trace';
import { simulate } from '../../src/simulation/simulate';
import { headOf, machineGroup } from '../simulation/support';
import { reasonsIn, runOf, salesDesign as sales } from '../support/result';
import { recoveryAfter } from './recovery/designs';

function reportOf(simulated: readonly [Cluster, Run], format: ReportFormat = 'markdown'): string {
  return resultReport(...simulated, [], { format, origin: '' });
}

const one = `${headOf({ nodes: 2 })}\n${machineGroup({ name: 'VM1', group: 'owner = HV-01' })}`;
const crowded = [
  headOf({ nodes: 2, version: '2012R2' }),
  machineGroup({ name: 'ERP', group: 'owner = HV-01', memory: '24GB' }),
  machineGroup({ name: 'FILE', group: 'owner = HV-02', memory: '12GB' }),
].join('\n');
const preempting = crowded.replace('owner = HV-02', 'owner = HV-02  priority = low');

/** Two hosts with one virtual machine each, and a guest cluster of both virtual machines. */
const pair = (inside: string): string =>
  [
    headOf({ nodes: 2, version: '2012R2' }),
    machineGroup({ name: 'A', group: 'owner = HV-01' }),
    machineGroup({ name: 'B', group: 'owner = HV-02', machine: 'workload App { }' }),
    inside,
  ].join('\n');
const database = (quorum: string): string =>
  `guest_cluster SQL { members = [A, B]  ${quorum}  group DB { owner = A  generic_service Engine } }`;
const witness = 'quorum { witness = "\\\\DC\\SQL" }';

const onLan = (machine: string): string =>
  `${headOf({ nodes: 2 })}\nnetwork LAN { virtual_switches = [External] }\nnetwork HB { role = cluster }\n${machine}`;
const resilient = `${headOf({ nodes: 3, version: '2022' })}\n${machineGroup({ name: 'VM1', group: 'owner = HV-01' })}`;
const siteLost = 'at 0s fail site London';
const forced = `${siteLost}; at 5m force quorum on node DR; at 10m force failover of AG to DR`;

describe('the result of a run', () => {
  it.each<readonly [design: string, statements: string, ...words: string[]]>([
    [one, 'at 0s pause node HV-02', 'green', 'No outage', 'Every role kept running.'],
    [one, 'at 0s fail node HV-01', 'green', 'VM1 is back after 1 min 27 s', ''],
    [resilient, 'at 0s fail node HV-01', 'green', 'VM1 is back after 5 min 42 s', ''],
    [resilient, 'at 0s fail node HV-01; at 3m repair node HV-01', 'green', 'VM1 is back after 4 min 22 s', ''],
    [
      pair(database('')),
      'at 0s fail node HV-01',
      'green',
      'All roles are back after 1 min 40 s',
      'DB was interrupted for 1 min 40 s.',
    ],
    [
      pair(database(witness)),
      'at 0s fail node HV-01',
      'green',
      'All roles are back after 1 min 38 s',
      'DB was interrupted for 13 s.',
    ],
    [
      pair('nlb_cluster Web { members = [A, B]  minimum = 2 }'),
      'at 0s fail node HV-01',
      'green',
      'All roles are back after 1 min 43 s',
      '',
    ],
    [
      sales,
      forced,
      'amber',
      'Sales is back on DR. Data may be lost',
      'An administrator forced quorum and the failover. Sales was down for 10 min 10 s, with 5 min before each step.',
      'Sales was forced to fail over to a replica that may lack data.',
      'DR must not fail: it holds the only current copy of AG.',
    ],
    [
      one,
      'at 0s fail witness; at 0s fail node HV-01; at 5m force quorum on node HV-02',
      'amber',
      'VM1 is back after 6 min 22 s, but quorum had to be forced',
      'An administrator forced quorum. VM1 was down for 6 min 22 s, with 5 min before the step.',
    ],
    [
      one,
      'at 0s pause node HV-02; at 1m move group VM1 to HV-02',
      'amber',
      'No outage, but an action was refused',
      '“move group VM1 to HV-02” was refused. Role VM1 cannot be moved: HV-02 cannot run the role because it is paused.',
    ],
    [
      crowded,
      'at 0s drain node HV-01',
      'amber',
      'No outage, but an action was refused',
      '“drain node HV-01” was refused. Draining HV-01 failed: ERP cannot be moved.',
    ],
    [
      one,
      'at 0s fail node HV-01; expect outage of VM1 below 1m',
      'amber',
      'VM1 is back after 1 min 27 s, but the expectation failed',
      'Expected outage of VM1 below 1m, but found: down for 1 min 27 s.',
    ],
    [one, 'at 0s offline group VM1; at 5m online group VM1', 'green', 'VM1 is back after 5 min 54 s', ''],
    [
      crowded,
      'at 0s fail node HV-01; expect ERP offline',
      'red',
      'ERP stays down',
      'No node has enough free memory (ERP needs 24.1 GB, and at most 17.9 GB is free).',
    ],
    [
      sales,
      `${siteLost}; at 5m force failover of AG to DR`,
      'red',
      'The cluster stopped: 1 of 3 votes, 2 needed',
      'Most of its votes are in the lost site London. Without the votes of DB1 and DB2, it has no quorum. Sales stays down.',
      '“force failover of AG to DR” was refused. Role Sales cannot be moved: the cluster is not running.',
    ],
    [
      sales,
      `${siteLost}; at 5m force quorum on node DR`,
      'red',
      'Sales stays down',
      'No replica can take over by itself: after forced quorum it needs a forced failover.',
      'An administrator forced quorum.',
    ],
    [
      pair(database('')),
      'at 0s fail disk "A disk"',
      'red',
      'A and SQL stay down',
      'A: disk A disk is unavailable. SQL: the guest cluster has lost quorum: it has no witness.',
    ],
    [
      pair(`server DC\n${database(witness)}`),
      'at 0s fail server DC; at 1m fail disk "A disk"',
      'red',
      'A and SQL stay down',
      'A: disk A disk is unavailable. SQL: the guest cluster has no quorum while its witness and A are down.',
    ],
    [
      preempting,
      'at 0s fail node HV-01',
      'red',
      'FILE stays down',
      'It was preempted by ERP, and no node has enough free memory (FILE needs 12.1 GB, and at most 5.9 GB is free). ERP moved to HV-02.',
    ],
    [
      `${one}\nnetwork LAN { subnet = "10.0.0.0/24" }\nnetwork HB { role = cluster }\ngroup FS { ip_address IP { address = "10.0.0.9" } }`,
      'at 0s fail network LAN',
      'red',
      'FS stays down; VM1 is not tested',
      'No remaining possible owner has the network.',
      'VM1 can be on any network. Set virtual_switches in the virtual machines and in their networks.',
    ],
    [
      pair(''),
      'at 0s fail workload App',
      'red',
      'App stays down',
      'The workload is not monitored, so the cluster cannot see that it has failed.',
    ],
    [
      onLan('virtual_machine V { host = HV-01  memory = 2GB  virtual_switches = [External] }'),
      'at 0s fail network LAN; at 0s crash virtual_machine V',
      'red',
      'V stays down',
      'Nothing is started again after “crash virtual_machine V”.',
    ],
    [pair(''), 'at 0s fail disk "B disk"', 'red', 'B stays down', 'Disk B disk is unavailable.'],
    [one, 'at 0s offline group VM1', 'red', 'VM1 stays down', 'Nothing is started again after “offline group VM1”.'],
    [
      sales,
      'at 0s fail node DB1; at 1h repair node DB1; at 2h force failover of AG to DB1',
      'amber',
      expect.stringMatching(/^Sales is back after .*, but a failover was forced$/) as string,
      'An administrator forced the failover while nothing was down.',
    ],
    [
      `${sales}\ngroup Lab { owner = DB1  availability_group LabAG { replica DB1  replica DB2 } }`,
      forced,
      'red',
      'Lab stays down, and data may be lost in Sales',
      'DR is not a possible owner of LabAG. Sales moved to DR.',
      'Sales was forced to fail over to a replica that may lack data.',
      'An administrator forced quorum and the failover.',
    ],
  ])('%#: is marked and worded as the run went', (design, statements, ...expected) => {
    const { mark, headline, sentence, notes } = describeResult(...runOf(design, statements));
    expect([mark, headline, sentence, ...notes.map(({ text }) => text)]).toEqual(expected);
  });

  it.each([
    [
      crowded,
      'at 0s fail node HV-01; at 30m repair node HV-01',
      { ERP: 'waited for memory until “repair node HV-01”' },
    ],
    [sales, forced, { Sales: 'waited until “force failover of AG to DR”, then came back on DR' }],
    [resilient, 'at 0s isolate node HV-01', { VM1: 'was unmonitored, then moved to HV-02' }],
    [
      resilient,
      'at 0s fail node HV-01; at 1m offline group VM1',
      { VM1: 'nothing is started again after “offline group VM1”' },
    ],
    [
      `cluster C
node A { memory = 8GB }
node B { memory = 8GB }
network LAN
network HB { role = cluster }
group DB { owner = A  ip_address IP { network = LAN  restart_action = none }  generic_service S { depends_on = IP } }`,
      'at 0s fail network LAN; at 1m online group DB; at 2m repair network LAN',
      { DB: 'resource IP has failed and does not start again' },
    ],
    [
      resilient,
      'at 0s fail node HV-01; at 10m fail node HV-02',
      { VM1: 'was unmonitored, then moved to HV-03 (in the longest of 2 outages)' },
    ],
    [
      preempting,
      'at 0s fail node HV-01; at 30m repair node HV-01',
      {
        FILE: 'was preempted by ERP and waited until “repair node HV-01”, then came back on HV-01',
        ERP: 'moved to HV-02, where another role was preempted',
      },
    ],
    [
      one,
      'at 0s fail disk "VM1 disk"; at 10m repair disk "VM1 disk"',
      {
        VM1: 'waited for the retry period of VM1 disk, which ended 50 min 6 s after “repair disk "VM1 disk"”; bringing the role online avoids that wait',
      },
    ],
    [
      pair('').replace('App { }', 'App { online_time = 20s }'),
      'at 0s fail node HV-02',
      { App: 'started after its virtual machine', B: 'moved to HV-01' },
    ],
    [one, 'at 0s crash virtual_machine VM1', { VM1: 'came back on the same node' }],
  ])('%#: takes the reason of an outage from the events', (design, statements, expected) => {
    expect(reasonsIn(...runOf(design, statements))).toEqual(expected);
  });

  it.each([
    [1000, 'at 0s fail disk "VM1 disk"', 'amber', 'No outage, but the run is incomplete'],
    [1000, 'at 0s fail node HV-01', 'red', 'VM1 is still down at 1 s'],
    [36_000_000, 'at 0s offline group VM1', 'red', 'VM1 stays down'],
  ])('says whether more would have happened after %d ms of “%s”', (until_ms, statements, ...expected) => {
    const [cluster, { input }] = runOf(one, statements);
    const { mark, headline } = describeResult(cluster, simulate(cluster, { ...input, until_ms }));
    expect([mark, headline]).toEqual(expected);
  });

  it('does not name a later failure as the end of an outage', () => {
    const simulated = runOf(pair(database(witness)), 'at 0s fail node HV-01; at 5s crash virtual_machine B');
    expect(reasonsIn(...simulated)).toMatchObject({ SQL: 'had lost quorum after “crash virtual_machine B”' });
  });

  const allBack = 'expect all services serving within 10m';
  const notYet = `${allBack}  # fails until the design prevents this outage`;

  // prettier-ignore
  it.each([
    [one, 'at 0s fail node HV-01', [allBack]],
    [one, 'at 0s fail node HV-01; at 30m repair node HV-01', [allBack, allBack]],
    [crowded, 'at 0s fail node HV-01; at 30m repair node HV-01', [allBack]],
    [one, 'at 0s offline group VM1', ['expect VM1 offline']],
    [onLan(machineGroup({ name: 'VM1', machine: 'virtual_switches = [External]' })), 'at 0s fail network LAN', [notYet]],
    [crowded, 'at 0s fail node HV-01', [notYet]],
    [pair(database('')), 'at 0s fail disk "A disk"', [notYet]],
  ])('%#: becomes a scenario that a better design passes', (design, statements, expected) => {
    const lines = scenarioStatements(...runOf(design, statements));
    expect(lines.filter((line) => !/^(at|expect cluster) /.test(line))).toEqual(expected);
  });

  it('lists the nodes that were rejected for a role that waited', () => {
    const simulated = runOf(crowded, 'at 0s fail node HV-01; at 30m repair node HV-01');
    const { wait } = resultView(...simulated, 'r', () => null);
    expect([wait?.title, ...(wait?.candidates.map(({ node, rule }) => `${node} ${rule}`) ?? [])]).toEqual([
      'Nodes rejected for ERP at 16 s',
      'HV-01 rejected: it is down',
      'HV-02 rejected: memory, 6.1 GB short',
    ]);
  });
});

describe('the report of a run', () => {
  it.each([
    [sales, forced, /Data may be lost[^]+force quorum on node DR/],
    [one, 'at 0s fail node HV-01', /## Assumptions\n\n- Missed .+ \(manual: assumptions\.md#node-failure\)\n/],
  ])('%#: has the sections of its result', (design, statements, expected) => {
    expect(reportOf(runOf(design, statements))).toMatch(expected);
  });

  it('keeps names as text', () => {
    const simulated = runOf(one, 'at 0s fail node HV-01', 'A | <b>*x*</b> [l](u)');
    const report = reportOf(simulated);
    expect(report.split('\n')[0]).toBe('# A \\| \\<b\\>\\*x\\*\\</b\\> \\[l\\]\\(u\\): simulation report');
    expect(report).toContain('| VM1 | 4 GB | 1 min 27 s | moved to HV-02 |');
    expect(reportOf(simulated, 'html')).toContain('Simulation report <b>A | &lt;b&gt;*x*&lt;/b&gt; [l](u)</b>');
  });
});

it.each(['markdown', 'html'] as const)('saves the steps with the amount that they can lose: %s', (format) => {
  const design = sales.replace('mode = asynchronous', 'mode = asynchronous  lag = 45s');
  const actions = '0s disconnect site London from site Leeds; 40m fail site London';
  const simulated = runOf(design, `at ${actions.replace('; ', '; at ')}`);
  const report = resultReport(...simulated, [], { format, origin: '' }, recoveryAfter(design, actions));
  expect(report).toMatch(/DR is up to 40\smin\s45\ss behind/);
});

it('counts a failed drain once, although the shutdown cannot move the role either', () => {
  const report = reportOf(runOf(crowded, 'at 0s drain node HV-01; at 5m shutdown node HV-01; at 30m start node HV-01'));
  expect(report.match(/“drain node HV-01” was refused/g)).toHaveLength(1);
});
