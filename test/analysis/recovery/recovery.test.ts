import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { findRecovery } from '../../../src/analysis/recovery/recovery';
import { findRepairs } from '../../../src/analysis/recovery/repairs';
import { runResult } from '../../../src/analysis/result/result';
import { runToEnd } from '../../../src/util/slices';
import { memoryDesign } from '../../presentation/recovery/designs';
import { headOf, machineGroup } from '../../simulation/support';
import { edited, replicatedDesign } from '../../support/infrastructure';
import { runOf, salesDesign as sales } from '../../support/result';

const synchronous = edited(sales, ['replica DR { mode = asynchronous }', 'replica DR']);
const primaryInLeeds = edited(sales, ['owner = DB1', 'owner = DR']);
const inLeeds = 'node DR2 { memory = 64GB  site = Leeds  node_weight = 0 }';
const twoInLeeds = `${edited(sales, ['asynchronous } }', 'asynchronous }  replica DR2 }'])}\n${inLeeds}`;
const noWitness = edited(
  sales,
  ['quorum { witness = "cloudaccount" }', ''],
  ['DB2 { memory', 'DB2 { node_weight = 0  memory'],
);
const votingDr = edited(noWitness, ['Leeds  node_weight = 0', 'Leeds']);
const metro = edited(replicatedDesign, ['replica SouthSAN }', 'replica SouthSAN { mode = asynchronous } }']);
const pair = (group = ''): string =>
  `${headOf({ nodes: 2, version: '2012R2' })}\n${machineGroup({ name: 'VM1', group: `owner = HV-01  ${group}` })}`;

const twoSubnets = `${readFileSync('examples/sql-two-sites.hacluster', 'utf8').replace(/^scenario[^]*/m, '')}
node DR2 { site = Leeds  networks = [Leeds-LAN, Leeds-Cluster]  node_weight = 0 }`;

const withoutPartner = edited(sales, [
  'availability_group',
  'generic_service S { possible_owners = [DB1, DR] }  availability_group',
]);

const oneNetwork = `${replicatedDesign}network LAN`;
const machineNetwork = `${oneNetwork}\nnetwork VMs { role = none  virtual_switches = ["Guests"] }`;

const london = 'at 0s fail site London';
/** DR is outdated from the start, and DB2 from 4 h, until DB1 is lost. */
const drOlder = 'at 0s fail node DR; at 4h fail node DB2; at 5h fail node DB1; at 6h repair node DR';
const db2Older = 'at 0s fail node DB2; at 4h fail node DR; at 5h fail node DB1; at 6h repair node DR';
const db2Back = 'at 6h repair node DB2';
const shutDown = 'at 0s shutdown node DB2; at 10m shutdown node DB1';

/** Returns the steps, with `!` after those that may lose data, then what they restore and what stays down. */
function recoveryOf(design: string, statements: string): string {
  const recovery = findRecovery(...runOf(design, statements));
  if (!recovery) return 'none';
  const steps = recovery.steps.map(({ action, mayLoseData }) => action.text + (mayLoseData ? '!' : ''));
  const names = [recovery.restores, recovery.staysDown].map((some) => some.map(({ name }) => name).join(' '));
  return [steps.join(', '), ...names].join(' | ').trim();
}

describe('the steps of a recovery', () => {
  it.each<readonly [what: string, design: string, statements: string, expected: string]>([
    ['nothing stays down', sales, 'at 0s fail node DB1', 'none'],
    [
      'a primary that takes long to shut down',
      `${sales}\nvirtual_machine Local { host = DB1  memory = 32GB }`.replace('replica DB2', ''),
      'at 0s shutdown node DB1',
      'start node DB1 | Local Sales |',
    ],
    ['no node is left', sales, `${london}; at 0s fail node DR`, 'none'],
    ['no network is left for clients', oneNetwork, 'at 0s fail network LAN', 'none'],
    [
      'the network of virtual machines is left',
      edited(machineNetwork, ['replica N1', 'replica S2'], ['Sales {\n  owner = N1', 'Sales { owner = S1']),
      'at 0s fail network LAN; at 0s fail site South',
      'force quorum on node N1 | ERP | Sales',
    ],
    ['an asynchronous replica', sales, london, 'force quorum on node DR, force failover of AG to DR! | Sales |'],
    ['a synchronized replica', synchronous, london, 'force quorum on node DR, force failover of AG to DR | Sales |'],
    [
      'a replica that was down when quorum was lost',
      synchronous,
      `${london}; at 0s fail node DR; at 2m repair node DR`,
      'force quorum on node DR, force failover of AG to DR! | Sales |',
    ],
    ['the old primary', primaryInLeeds, london, 'force quorum on node DR, force failover of AG to DR | Sales |'],
    [
      'the replica that loses nothing',
      twoInLeeds,
      london,
      'force quorum on node DR, force failover of AG to DR2 | Sales |',
    ],
    [
      'the replica that kept up for longer',
      sales,
      `${drOlder}; ${db2Back}`,
      'force quorum on node DB2, force failover of AG to DB2! | Sales |',
    ],
    [
      'the newer of two synchronous replicas',
      synchronous,
      `${db2Older}; ${db2Back}`,
      'force quorum on node DB2, force failover of AG to DR! | Sales |',
    ],
    [
      'the asynchronous replica, if it is newer',
      sales,
      `${db2Older}; ${db2Back}`,
      'force quorum on node DB2, force failover of AG to DR! | Sales |',
    ],
    [
      'the replica that has caught up',
      sales,
      `at 0s fail node DR; at 1h repair node DR; at 4h fail node DB2; at 5h fail node DB1; ${db2Back}`,
      'force failover of AG to DR! | Sales |',
    ],
    [
      'one more step for a newer replica',
      sales,
      drOlder.replace('fail node DB2', 'shutdown node DB2'),
      'start node DB2, force quorum on node DB2, force failover of AG to DB2! | Sales |',
    ],
    [
      'the side with the newer replica',
      sales,
      `${db2Older}; ${db2Back}; at 6h disconnect site London from site Leeds`,
      'force quorum on node DR, force failover of AG to DR! | Sales |',
    ],
    [
      'quorum is forced already',
      sales,
      `${london}; at 5m force quorum on node DR`,
      'force failover of AG to DR! | Sales |',
    ],
    [
      'the side of the primary',
      edited(votingDr, ['owner = DB1', 'owner = DR']),
      'at 0s isolate node DB1; at 0s partition [DB1, DB2] from [DR]; at 0s fail node DB1',
      'force quorum on node DR, force failover of AG to DR | Sales |',
    ],
    [
      'no second cluster beside a running one',
      primaryInLeeds,
      'at 0s partition [DB1, DB2] from [DR]',
      'force failover of AG to DB1! | Sales |',
    ],
    ['an availability group that is only offline', sales, 'at 0s offline group Sales', 'online group Sales | Sales |'],
    [
      'offline beside a failed replica',
      sales,
      'at 0s fail node DB2; at 10m offline group Sales',
      'online group Sales | Sales |',
    ],
    [
      'one failover, to the replica that clients reach',
      twoSubnets.replace('mode = asynchronous', 'failover_mode = manual'),
      'at 0s fail network London-LAN',
      'move group Sales to DR | Sales |',
    ],
    ['the primary runs, but clients do not reach it', twoSubnets, 'at 0s fail network London-LAN', 'none'],
    ['the partner runs, but is no possible owner', withoutPartner, 'at 0s fail node DB1', 'none'],
    [
      'the partner that is no possible owner is lost too',
      withoutPartner,
      london,
      'force quorum on node DR, force failover of AG to DR! | Sales |',
    ],
    ['a node that was shut down', sales, shutDown, 'start node DB1 | Sales |'],
    [
      'a node that was shut down, and boots for long',
      edited(sales, ['DB1 { memory', 'DB1 { boot_time = 12m  memory']),
      'at 0s fail node DB2; at 10m shutdown node DB1',
      'start node DB1 | Sales |',
    ],
    [
      'a node that was shut down in a site that has failed',
      sales,
      'at 0s shutdown node DB2; at 10m fail site London',
      'force quorum on node DR, force failover of AG to DR! | Sales |',
    ],
    [
      'a manual replica that is synchronized',
      edited(sales, ['replica DB2', 'replica DB2 { failover_mode = manual }']),
      'at 0s fail node DB1',
      'move group Sales to DB2 | Sales |',
    ],
    ['a replicated disk', metro, 'at 0s fail site North', 'force failover of CSV1 to SouthSAN! | ERP |'],
    ['a disk that has failed itself', metro, 'at 0s fail disk CSV1', 'none'],
    ['a lost witness', pair(), 'at 0s fail witness; at 0s fail node HV-01', 'force quorum on node HV-02 | VM1 |'],
    [
      'a role that is not started',
      pair('priority = no_auto_start  state = online'),
      'at 0s fail node HV-01',
      'online group VM1 | VM1 |',
    ],
    ['a paused node', pair(), 'at 0s pause node HV-02; at 1m fail node HV-01', 'resume node HV-02 | VM1 |'],
    ['a stopped node', pair(), 'at 0s stop node HV-02; at 1m fail node HV-01', 'start node HV-02 | VM1 |'],
    ['a resource that is broken', pair(), 'at 0s fail resource VM1 permanently', 'none'],
  ])('%s', (_, design, statements, expected) => {
    expect(recoveryOf(design, statements)).toBe(expected);
  });

  it('are 5 minutes apart', () => {
    const recovery = findRecovery(...runOf(sales, 'at 1m fail site London'));
    const last_ms = 11 * 60_000;
    expect(recovery?.steps.map(({ action }) => action.time_ms)).toEqual([6 * 60_000, last_ms]);
  });
});

describe('outdated replicas after forced quorum', () => {
  const forced =
    'at 0s fail node DR; at 1h fail witness; at 1h fail node DB2; at 2h force quorum on node DB1; at 3h repair node DR';

  it.each([
    [forced, false],
    [`${forced}; at 4h force failover of AG to DB1`, true],
  ])('only catch up with a primary: %s', (statements, expected) => {
    expect(runOf(sales, statements)[1].events.some(({ code }) => code === 'catching_up')).toBe(expected);
  });
});

describe('moves that free memory', () => {
  const failure = 'at 0s fail node H1';
  const three = memoryDesign('S:96 | A:40 | B:50');

  it.each<readonly [what: string, design: string, moves: number]>([
    ['one is enough', three, 1],
    ['two are needed', memoryDesign('S:110 | A:20 B:20 | C:25 D:25'), 2],
    ['each takes longer than a step', memoryDesign('S:110 | A:20 B:20 | C:25 D:25').replace('10Gbps', '100Mbps'), 2],
    ['two change places', memoryDesign('S:60 | A:70 B:20 | C:50 D:45'), 2],
    ['four would be needed', memoryDesign('S:118 | A:10 B:10 C:10 D:10 | E:10 F:10 G:10 H:10'), 0],
    ['the memory is not there', memoryDesign('S:96 | A:90 | B:90'), 0],
    ['they are to be kept apart', three.replace(/owner = H[23]/g, '$&  anti_affinity_class_names = ["X"]'), 0],
  ])('%s', (_, design, moves) => {
    const [cluster, run] = runOf(design, failure);
    const recovery = findRecovery(cluster, run);
    const { recoverySteps, down } = runResult(cluster, recovery?.run ?? run);
    expect(recovery?.steps.map(({ kind }) => kind) ?? []).toEqual(Array(moves).fill('move group'));
    expect([recoverySteps.length, down.length]).toEqual([moves, moves > 0 ? 0 : 1]);
  });
});

describe('what has to be repaired', () => {
  it.each<readonly [design: string, statements: string, expected: string]>([
    [sales, 'at 0s fail node DB1', ''],
    [metro, 'at 0s fail node S2; at 1m fail disk CSV1', 'fail disk CSV1'],
    [
      metro,
      'at 0s fail disk CSV1; at 1m repair disk CSV1; at 5m fail storage NorthSAN; at 5m fail storage SouthSAN',
      'fail storage NorthSAN',
    ],
    [sales, `${london}; at 0s fail node DR`, 'fail site London'],
    [
      metro,
      'at 0s fail disk CSV1; at 0s fail resource ERP permanently',
      'fail disk CSV1 and fail resource ERP permanently',
    ],
  ])('case %#', (design, statements, expected) => {
    const { failures = [], any } = runToEnd(findRepairs(...runOf(design, statements))) ?? {};
    expect(failures.map(({ text }) => text).join(any === true ? ' or ' : ' and ')).toBe(expected);
  });
});

describe('a forced failover later than the restart period of the disk', () => {
  it.each(['10m', '20m', '2h'])('at %s moves the role to the node of the replica', (time) => {
    const design = String.raw`cluster C { version = "2019"  quorum { witness = "account" } }
node A { memory = 32GB }
node B { memory = 32GB }
storage Source { nodes = [A] }
storage Copy { nodes = [B] }
disk D { storage = Source  volume "V:"  replica Copy { mode = asynchronous } }
group V { owner = A  virtual_machine V { memory = 1GB  vhd "V:\v.vhdx" } }`;
    const [, run] = runOf(design, `at 0s fail storage Source; at ${time} force failover of D to Copy`);
    expect(run.outages.filter(({ to_ms }) => to_ms === null)).toEqual([]);
  });
});
