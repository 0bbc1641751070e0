/** Mirrored arrays: the situations that the vendors describe, with the worst of their outcomes. */
import { describe, expect, it } from 'vitest';
import { dataLossIn } from '../../src/run/data-loss';
import { endState } from '../../src/run/state';
import type { Run } from '../../src/run/trace';
import { simulate } from '../../src/simulation/simulate';
import { clusterOf } from '../support/design';
import { inputOf } from './support';

const machines = String.raw`disk CSV1 { storage = SAN  shared_volume = true  volume "C:\ClusterStorage\Volume1" }
group ERP { owner = A1  virtual_machine ERP { memory = 8GB  vhd "C:\ClusterStorage\Volume1\ERP.vhdx" } }
group WEB { owner = B1  virtual_machine WEB { memory = 8GB  vhd "C:\ClusterStorage\Volume1\WEB.vhdx" } }`;

function twoRooms(mirror: string, witness = '"account"', more = ''): string {
  return `cluster C { version = "2022"  quorum { witness = ${witness} } }
site A  site B  site Gate
server Mediator { site = Gate }
node A1 { site = A  memory = 64GB }
node B1 { site = B  memory = 64GB }
storage SAN { mirrored = [A, B]  repair_time = 1h  ${mirror} }
disk Quorum { storage = SAN }
${machines}
${more}`;
}

function virtualSan(mirror = ''): string {
  return `cluster C { version = "2022"  quorum { witness = "account" } }
server Mediator
node A1 { memory = 64GB  boot_time = 5m }
node B1 { memory = 64GB  boot_time = 5m }
storage SAN { kind = iscsi  mirrored = [A1, B1]  repair_time = 1h  ${mirror} }
${machines}`;
}

const withSyncNetwork = `${virtualSan('networks = [Sync]')}\nnetwork LAN\nnetwork Sync { role = none }`;
const networks = 'network LAN\nnetwork ISCSI { role = none }\nnetwork Sync { role = none }';
const separateSync = `${virtualSan('networks = [ISCSI]  sync_networks = [Sync]')}\n${networks}`;
const arbiterOnWitness = twoRooms('arbiter = FS', String.raw`"\\FS\w"`, 'server FS').replace(
  'quorum',
  'witness_site = A  quorum',
);
const behindSwitch = `${virtualSan('networks = [Sync]  switches = [SW]')}\n${networks}\nswitch SW`;
const thirdSite = twoRooms('arbiter = Gate');

/** Returns `none`, `interrupted` or `down`, and `, data at risk` if a copy that is not up to date has served. */
function outcomeOf(run: Run): string {
  const staysDown = run.outages.some(({ to_ms }) => to_ms === null);
  const interrupted = run.outages.length > 0 ? 'interrupted' : 'none';
  return `${staysDown ? 'down' : interrupted}${dataLossIn(run).length > 0 ? ', data at risk' : ''}`;
}

function run(design: string, actions: string): Run {
  return simulate(clusterOf(design), inputOf(actions.split('; ')));
}

function statesOf(result: Run, ...arrays: readonly string[]): string {
  return arrays.map((name) => String(endState(result).get('array', name, 'state'))).join(' ');
}

const bothLinks = '0s disconnect site B from site A; 0s disconnect site Gate from site A';

describe('arrays in two rooms', () => {
  // prettier-ignore
  it.each([
    ['one array fails', thirdSite, '0s fail array SAN in A', 'none', 'down serving_alone'],
    ['the first array is not named', thirdSite, '0s fail array SAN', 'none', 'down serving_alone'],
    ['one room fails', thirdSite, '0s fail site A', 'interrupted', 'down serving_alone'],
    ['one room fails with a witness disk', twoRooms('arbiter = Gate', 'Quorum'), '0s fail site A', 'interrupted', 'down serving_alone'],
    ['a takeover is slow', twoRooms('takeover_time = 2m'), '0s fail array SAN in B', 'interrupted', 'serving_alone down'],
    ['the arbiter fails', thirdSite, '0s fail site Gate', 'none', 'online online'],
    ['the arbiter fails, later an array', thirdSite, '0s fail site Gate; 1h fail array SAN in A', 'down', 'down waiting'],
    ['its server fails, later an array', twoRooms('arbiter = Mediator'), '0s fail server Mediator; 1h fail array SAN in B', 'down', 'waiting down'],
    ['that array returns', thirdSite, '0s fail site Gate; 1h fail array SAN in A; 2h repair array SAN in A', 'interrupted', 'online online'],
    ['the arbiter returns', thirdSite, '0s fail site Gate; 1h fail array SAN in A; 2h repair site Gate', 'interrupted', 'down serving_alone'],
    ['the other array is forced', thirdSite, '0s fail site Gate; 1h fail array SAN in A; 2h force failover of SAN to B', 'interrupted', 'down serving_alone'],
    ['an array fails, later the arbiter', thirdSite, '0s fail array SAN in A; 1h fail site Gate', 'none', 'down serving_alone'],
    ['the room with the arbiter fails', twoRooms('arbiter = B'), '0s fail site B', 'down', 'waiting down'],
    ['witness_site places the arbiter in that room', arbiterOnWitness, '0s fail site A', 'down', 'down waiting'],
    ['a room loses both links', thirdSite, bothLinks, 'interrupted', 'outdated serving_alone'],
    ['the rooms separate', thirdSite, '0s disconnect site B from site A', 'down', 'serving_alone outdated'],
    ['they separate the other way', thirdSite, '0s disconnect site A from site B', 'down', 'outdated serving_alone'],
    ['the link returns', thirdSite, '0s disconnect site B from site A; 1h connect site A to site B', 'interrupted', 'online online'],
    ['they separate with a witness disk', twoRooms('arbiter = Gate', 'Quorum'), '0s disconnect site B from site A', 'interrupted', 'outdated serving_alone'],
    ['one room has a majority without that disk', twoRooms('arbiter = Gate', 'Quorum', 'node A2 { site = A  memory = 64GB }'), '0s disconnect site A from site B', 'down', 'outdated serving_alone'],
    ['the link fails, later the winner', thirdSite, '0s disconnect site B from site A; 1h fail array SAN in A; 2h force failover of SAN to B', 'interrupted, data at risk', 'down serving_alone'],
    ['the second fails without an arbiter', twoRooms('arbiter = none'), '0s fail array SAN in B', 'none', 'serving_alone down'],
    ['the first fails without an arbiter', twoRooms('arbiter = none'), '0s fail array SAN in A', 'down', 'down waiting'],
    ['the other fails too early', thirdSite, '0s fail array SAN; 1h repair array SAN; 90m fail array SAN in B', 'down', 'outdated down'],
    ['the other fails late enough', thirdSite, '0s fail array SAN; 1h repair array SAN; 3h fail array SAN in B', 'none', 'serving_alone down'],
    ['both fail', thirdSite, '0s fail storage SAN', 'down', 'down down'],
    ['both return', thirdSite, '0s fail storage SAN; 1h repair storage SAN', 'interrupted', 'online online'],
    ['the one that was off first returns', thirdSite, '0s fail array SAN; 1h fail array SAN in B; 2h repair array SAN', 'down', 'outdated down'],
    ['the one that was off last returns', thirdSite, '0s fail array SAN; 1h fail array SAN in B; 2h repair array SAN in B', 'interrupted', 'down serving_alone'],
  ])('%s', (_, design, actions, outcome, states) => {
    const result = run(design, actions);
    expect([outcomeOf(result), statesOf(result, 'SAN in A', 'SAN in B')]).toEqual([outcome, states]);
  });
});

describe('mirrored = true without an arbiter', () => {
  const unordered = (witness?: string, more?: string): string =>
    twoRooms('arbiter = none', witness, more).replace('[A, B]', 'true');
  const majorityInA = 'node A2 { site = A  memory = 64GB }';
  const split = '0s disconnect site B from site A';

  // prettier-ignore
  it.each([
    ['the array in A fails', unordered(), '0s fail array SAN in A', 'down', 'down waiting'],
    ['the array in B fails', unordered(), '0s fail array SAN in B', 'down', 'waiting down'],
    ['site B fails', unordered(), '0s fail site B', 'down', 'waiting down'],
    ['the other array is forced', unordered(), '0s fail array SAN in B; 1h force failover of SAN to A', 'interrupted', 'serving_alone down'],
    ['an array is shut down', unordered(), '0s shutdown array SAN in A', 'none', 'down serving_alone'],
    ['the rooms separate', unordered(undefined, majorityInA), split, 'down, data at risk', 'outdated serving_alone'],
    ['they separate with a witness disk', unordered('Quorum'), split, 'interrupted, data at risk', 'outdated serving_alone'],
  ])('%s, whichever node is declared first', (_, design, actions, outcome, states) => {
    for (const text of [design, design.replace(/(node A1 .*\n)(node B1 .*\n)/, '$2$1')]) {
      const result = run(text, actions);
      expect([outcomeOf(result), statesOf(result, 'SAN in A', 'SAN in B')]).toEqual([outcome, states]);
    }
  });
});

describe('a virtual SAN', () => {
  // prettier-ignore
  it.each([
    ['either node fails', virtualSan(), '0s fail node A1', 'interrupted', 'down serving_alone'],
    ['a node is shut down without its arbiter', virtualSan('arbiter = Mediator'), '0s fail server Mediator; 1m shutdown node A1', 'none', 'down serving_alone'],
    ['a node fails without its arbiter', virtualSan('arbiter = Mediator'), '0s fail server Mediator; 1m fail node A1', 'down', 'down waiting'],
    ['the second restarts too early', virtualSan(), '0s restart node A1; 30m restart node B1', 'interrupted', 'online online'],
    ['the second restarts late enough', virtualSan(), '0s restart node A1; 2h restart node B1', 'none', 'online online'],
    ['both lose power, and one returns', virtualSan(), '0s fail node A1; 0s fail node B1; 1h repair node A1', 'down', 'waiting down'],
    ['both return', virtualSan(), '0s fail node A1; 0s fail node B1; 1h repair node A1; 2h repair node B1', 'interrupted', 'online online'],
    ['the nodes are cut off from each other', virtualSan(), '0s partition [A1] from [B1]', 'interrupted, data at risk', 'serving_alone outdated'],
    ['its own network fails', withSyncNetwork, '0s fail network Sync', 'none', 'serving_alone outdated'],
    ['the current array fails soon after that', withSyncNetwork, '0s fail network Sync; 1h repair network Sync; 62m fail node A1', 'down', 'down outdated'],
    ['the other node owns the witness', withSyncNetwork, '0s move witness to node B1; 0s fail network Sync', 'none', 'outdated serving_alone'],
    ['only the synchronization fails', separateSync, '0s fail network Sync', 'none', 'serving_alone outdated'],
    ['the current array fails after that', separateSync, '0s fail network Sync; 10m fail node A1', 'down', 'down outdated'],
    ['only the paths fail', separateSync, '0s fail network ISCSI', 'none', 'online online'],
    ['a node lacks that network', separateSync.replace('node B1 {', 'node B1 { networks = [LAN, ISCSI]'), '1h fail node A1', 'down', 'down outdated'],
    ['its switch fails', behindSwitch, '0s fail switch SW', 'none', 'serving_alone outdated'],
    ['the Cluster service of a node stops', virtualSan(), '0s drain node A1; 30m stop node A1', 'none', 'online online'],
  ])('%s', (_, design, actions, outcome, states) => {
    const result = run(design, actions);
    expect([outcomeOf(result), statesOf(result, 'SAN in A1', 'SAN in B1')]).toEqual([outcome, states]);
  });
});

describe('arrays in one place', () => {
  const design = virtualSan('arbiter = none').replace('[A1, B1]', 'true');

  it.each([
    ['0s fail array SAN second', 'none', 'serving_alone down'],
    ['0s fail array SAN', 'down', 'down waiting'],
    ['0s fail array SAN; 1h force array SAN second', 'interrupted', 'down serving_alone'],
  ])('%s', (actions, outcome, states) => {
    const result = run(design, actions);
    expect([outcomeOf(result), statesOf(result, 'SAN (first)', 'SAN (second)')]).toEqual([outcome, states]);
  });
});

it('fails a storage that is not mirrored as one array', () => {
  expect(outcomeOf(run(virtualSan().replace('[A1, B1]', 'false'), '0s fail array SAN'))).toBe('down');
});
