import { describe, expect, it } from 'vitest';
import { runResult } from '../../src/analysis/result/result';
import { describeResult } from '../../src/presentation/result/headline';
import { candidateRows } from '../../src/presentation/timeline/event-details';
import { describePhases } from '../../src/presentation/timeline/story';
import { exampleText } from '../diagram/examples';
import { atOnce, headOf, machineGroup, runOf } from '../simulation/support';
import { clusterOf } from '../support/design';
import { edited } from '../support/infrastructure';
import { example } from './timeline/support';

const role = (name: string, more = '', owner = 'HV-01'): string =>
  `group ${name} { owner = ${owner} ${more} generic_service ${name}-Service }\n`;
const head = `${headOf({ version: '2022', nodes: 2, cluster: atOnce })}\n`;
const failback = `${head}${role('A', 'preferred_owners = [HV-01]  auto_failback = true')}
  ${machineGroup({ name: 'V', group: 'owner = HV-01' })}\napplication Shop { needs = A and V }`;
const networks = 'network L1\nnetwork L2\nnetwork HB { role = cluster }';
const subnets = `${headOf({ version: '2022', nodes: 2, each: ['networks = [L1, HB]', 'networks = [L2, HB]'] })}\n${networks}
  group F { owner = HV-01  ip_address I1 { network = L1 }  ip_address I2 { network = L2 }  network_name N { depends_on = I1 or I2 } }`;
const address = (more: string): string =>
  `${head}${networks}\ngroup F { owner = HV-01  ip_address I { network = L1  ${more} } }`;
const sitesWithShareWitness = edited(
  exampleText('stretched-sites'),
  ['node_and_disk_majority', 'node_and_file_share_majority'],
  ['witness = Quorum', String.raw`witness = "\\OFFICE-FS\Witness"`],
  ['tolerates = 1', 'tolerates = 1  witness_site = Office'],
);
const [fail, unplug] = ['0s fail node HV-01', '0s disconnect node HV-01 from network L1'];

describe('the sentence of a result', () => {
  // prettier-ignore
  it.each([
    ['A and B moved to HV-02.', head + role('A') + role('B'), [fail, '1h fail resource B-Service permanently']],
    ['3 roles moved to HV-02.', head + role('A') + role('B') + role('C'), [fail, '1h fail resource C-Service permanently']],
    ['Every role kept running. V moved to HV-02.', head + machineGroup({ name: 'V', group: 'owner = HV-01  priority = high' }), ['0s drain node HV-01']],
    ['V moved to HV-02; A moved and returned.', failback, [fail, '1h repair node HV-01', '2h offline group A']],
    ['No other node can confirm that the remaining client network works: the cluster also counts L1 on HV-01 as failed.', subnets, ['0s fail network L2']],
    ['Network L1 is unavailable on HV-01, and the restart_action of I allows no failover.', address('restart_action = restart'), [unplug]],
    ['No remaining possible owner has the network.', address('restart_action = restart'), ['0s fail network L1']],
    ['No remaining possible owner has the network.', address('possible_owners = [HV-01]'), [unplug]],
  ])('says “%s”', (expected, design, actions) => {
    const cluster = clusterOf(design);
    expect(describeResult(cluster, runOf(cluster, actions)).sentence).toContain(expected);
  });
});

it('a phase names a role that goes offline together with its application', () => {
  const cluster = clusterOf(failback);
  const phases = describePhases(cluster, runOf(cluster, [fail, '1h repair node HV-01']));
  expect(phases.find(({ label }) => label === 'HV-01 is repaired')?.sentence).toBe(
    'A begins to fail back to HV-01. A goes offline for its move. Shop is down.',
  );
});

it('a phase names the role that stops in a guest cluster that keeps running', () => {
  const cluster = example('guests');
  const [first] = describePhases(cluster, runOf(cluster, ['0s fail node APP-HV1']));
  expect(first?.sentence).toBe('SQL-1 and Orders database stop.');
});

describe('a node that could have taken a role', () => {
  const [busy, preferring] = [role('A') + role('B', '', 'HV-03'), role('A', 'preferred_owners = [HV-01, HV-02]')];
  // prettier-ignore
  it.each([
    ['2022', 'equally suitable; the node number decides', role('A'), fail],
    ['2022', 'possible, but has more roles', busy, fail],
    ['2022', 'possible, but has less free memory', role('A') + machineGroup({ name: 'V', group: 'owner = HV-03' }), fail],
    ['2022', 'possible, but less preferred as an owner', preferring, fail],
    ['2022', 'possible, but not the target of this move', role('A'), '0s move group A to HV-02'],
    ['2022', 'rejected: its current owner', role('A', '', 'HV-03'), '0s move group A to HV-02'],
    ['2008 R2', 'possible, but has more roles', busy, fail],
    ['2008', 'equally suitable; the node number decides', busy, fail],
    ['2008', 'possible, but not next in the node list of the role', preferring, fail],
  ])('in %s is “%s”', (version, expected, roles, action) => {
    const cluster = clusterOf(`${headOf({ version, nodes: 3 })}\n${roles}`);
    const run = runOf(cluster, [action]);
    const rows = run.events.flatMap((event) => candidateRows(cluster, run, event));
    expect(rows.find(({ node }) => node === 'HV-03')?.rule).toBe(expected);
  });
});

describe.each(['asynchronous', 'synchronous'])('a forced failover of a disk whose source works (%s)', (mode) => {
  const cluster = clusterOf(`${head}storage Far { }
    disk CSV { storage = SAN  shared_volume = true  volume "C:\\ClusterStorage\\Volume1"  replica Far { mode = ${mode} } }
    group V { owner = HV-01  virtual_machine V { memory = 4GB  vhd "C:\\ClusterStorage\\Volume1\\V.vhdx" } }`);
  it.each([
    ['1h force failover of CSV to SAN', [30_000, 30_000]],
    ['10s fail storage Far', [10_000]],
  ])('interrupts its users until it ends: %s', (later, expected) => {
    const { outages } = runOf(cluster, ['0s force failover of CSV to Far', later]);
    expect(outages.map(({ from_ms, to_ms }) => (to_ms ?? Infinity) - from_ms)).toEqual(expected);
  });
});

it('a result names an address outside its subnet once', () => {
  const cluster = clusterOf(
    `${head}network LAN { subnet = "10.0.0.0/24" }\ngroup F { owner = HV-02  ip_address I { address = "10.0.1.51" } }`,
  );
  const { sentence } = describeResult(cluster, runOf(cluster, [fail]));
  expect(sentence).toBe('10.0.1.51 is in no subnet of a network for clients.');
});

it.each([
  [['0s disconnect site Harbour from site Airport'], 'Harbour'],
  [['0s disconnect site Airport from site Harbour'], 'Airport'],
  [['0s disconnect site Airport from site Harbour', '5s connect site Airport to site Harbour'], undefined],
  [['0s fail witness', '0s disconnect site Harbour from site Airport'], undefined],
  [['0s fail site Airport'], undefined],
])('after %j, the site that a result names as keeping quorum is %s', (actions, site) => {
  const cluster = clusterOf(sitesWithShareWitness);
  const { sentence } = describeResult(cluster, runOf(cluster, actions));
  expect(/Site (\w+) kept quorum/.exec(sentence)?.[1]).toBe(site);
});

it('a site without nodes does not keep quorum', () => {
  const cluster = clusterOf(`${sitesWithShareWitness}\nsite Empty`);
  const cuts = ['Harbour', 'Empty'].map((site) => `0s disconnect site ${site} from site Airport`);
  expect(describeResult(cluster, runOf(cluster, cuts)).sentence).toContain('Site Harbour kept quorum.');
});

it('a node resumes although one of its roles cannot fail back', () => {
  const cluster = clusterOf(`${head}${networks}\ngroup F { owner = HV-01  ip_address I { network = L1 } }`);
  const run = runOf(cluster, [
    '0s drain node HV-01',
    '5m disconnect node HV-01 from network L1',
    '10m resume node HV-01 failback',
  ]);
  expect(run.events.some(({ code }) => code === 'refused')).toBe(true);
  expect(runResult(cluster, run).refused).toEqual([]);
});

it.each([
  ['0s disconnect site Harbour from site Airport', ['AIRPORT-1 and AIRPORT-2']],
  ['0s disconnect site Airport from site Harbour', ['HARBOUR-1 and HARBOUR-2']],
  ['0s partition [HARBOUR-1] from [HARBOUR-2, AIRPORT-1, AIRPORT-2]', []],
])('the result of “%s” names a side that only loses by an assumption', (action, sides) => {
  const cluster = clusterOf(sitesWithShareWitness);
  const { notes } = describeResult(cluster, runOf(cluster, [action]));
  expect(notes.flatMap(({ text }) => /the side of (.*) loses/.exec(text)?.[1] ?? [])).toEqual(sides);
});
