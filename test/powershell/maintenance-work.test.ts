/** Runs the checklists that take elements out of service on a cluster in memory. */
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { removeTree } from '../../scripts/lib/file-tree.mjs';
import { databases, pair, racks, replicas, rooms } from '../interchange/export/work-designs';
import { checkCmdlets, hasReference } from './cmdlet-reference';
import { filesOf, type Lab } from './maintenance-lab';
import { isInstalled, readText, runScript, writeFiles } from './powershell';

const notTold = 'was not told to continue';
const closed = { stopsAt: 'The way back begins', goesOnWith: 'resume' } as const;
const odd = "Bü’r‘o'; $(throw 1)";
const core = { name: 'Cluster Group', owner: 'L2', resource: 'Name', type: 'Network Name' };
const shop = { name: 'Shop', owner: 'L2', resource: 'Shop', type: 'Virtual Machine' };

const stranger = {
  guests: { unclustered: ['A', 'L2'].map((node) => ({ name: 'New', node })) },
  stopsAt: 'expect these to run: New\\.',
};

const otherProcessors = pair
  .replace('node A {', '$& processor_vendor = amd')
  .replace('node B {', '$& processor_vendor = intel');
const cloud = pair.replace(/witness = ".*?"/, 'witness = "account"');
const guests = `${pair}group G1 { owner = A  virtual_machine G1 { memory = 1GB  possible_owners = [A] } }
group G2 { owner = B  virtual_machine G2 { memory = 1GB } }
guest_cluster G { members = [G1, G2]  quorum { witness = "account" }  group Print { owner = G1  generic_service Spooler } }`;
const witness = String.raw`witness \\Box\Votes`;
const eastPaused = "'accept', 'begin', 'done', no witness, guest Desk off, offline Desk, pause E2, pause W2";
const eastDrained = `drain E1, ${drainedFromPause('E2')}, ${drainedFromPause('W2')}`;
const eastDown = "shut down E1, shut down E2, shut down W2, 'off', 'done'";
const eastOff = `${eastPaused}, ${eastDrained}, ${eastDown}, 'off'`;
const eastBack = `'on', 'on', resume E1 Immediate, resume E2 Immediate, resume W2 Immediate, online Desk, 'up', ${witness}, 'done'`;
const allStopped =
  "'accept', 'begin', 'done', guest Desk off, guest Shop off, offline Shop, offline Desk, guest AD2 off, offline AD2";
const allDown = "shut down E1, shut down W1, shut down W2, shut down E2, 'off', 'off'";
const allStarted = "online AD2, 'up', online Shop, online Desk, 'up'";
const siteOff = "no witness, drain A, shut down A, 'off', 'off', 'on', resume A Immediate";
const poolOff = `stop cluster, ${onEachNode('Disabled')}, ${onEachNode('shut down')}`;
const poolOn = "start cluster, 'check', pool healthy, online Data, online Shop, 'up'";
const again = "'stop', AGAIN, 'accept', 'resume'";

function drainedFromPause(node: string): string {
  return `resume ${node} NoFailback, drain ${node}`;
}

function onEachNode(change: string): string {
  return ['L1', 'L2', 'R1', 'R2'].map((node) => `${change} ${node}`).join(', ');
}

function restarted(to: string): string {
  return `guest Shop off, offline Shop, quick move Shop to ${to}, online Shop, 'up'`;
}

function failedOver(to: string): string {
  return `'done', synchronous, 'synchronized', 'done', primary on ${to}, 'done', asynchronous`;
}

function switchedOver(to: string): string {
  return `move Data to ${to}, 'done', Old synchronous, up to date, move Old to ${to}, 'done', Old asynchronous`;
}

// prettier-ignore
const cases: readonly (readonly [name: string, design: string, of: string, lab: Lab, log: string, error?: string])[] = [
  ['takes a site out of service', rooms, 'site East', {}, `${eastOff}, ${eastBack}`],
  ['brings a site back in a second run', rooms, 'site East', closed, `${eastOff}, ${again}, ${eastBack}`],
  ['runs on a node that stays', rooms, 'site East', { computer: 'W1' }, `${eastOff}, ${eastBack}`],
  ...['E1', 'W2', 'Box', 'Desk'].map((computer) => [`refuses to run on ${computer}`, rooms, 'site East', { computer }, "'accept', 'begin'", `The plan shuts down ${computer}.`] as const),
  ['refuses to run on a node of a later step', pair, 'node A|node B', { computer: 'B' }, "'begin'", 'The plan shuts down B.'],
  ['changes nothing unless the stops are accepted', rooms, 'site East', { answers: ['stop'] }, "'stop'", notTold],
  ['changes nothing if it is skipped', rooms, 'site East', { answers: ['accept', 'skip'] }, "'accept', 'skip'"],
  ['does not begin while another node is down', racks, 'rack Left', { storage: 'pool', states: { R2: 'Down' } }, "'begin'", 'The work cannot begin. R2 is Down.'],
  ['goes on after an error', rooms, 'site East', { fails: 'Stop-Computer', goesOnWith: 'begin' }, `${eastPaused}, ${eastDrained}, AGAIN, 'accept', 'begin', 'accept', 'done', offline Desk, resume E1 NoFailback, ${eastDrained}, ${eastDown}, 'off', ${eastBack}`],
  ['repeats nothing when the nodes are off', rooms, 'site East', { stopsAt: 'turn off site East\\.', goesOnWith: 'begin' }, `${eastPaused}, ${eastDrained}, ${eastDown}, 'stop', AGAIN, 'accept', 'begin', 'accept', 'done', offline Desk, 'off', 'off', 'off', 'off', 'done', 'off', ${eastBack}`],
  ['asks if a guest does not shut down', rooms, 'site East', { locked: ['Desk'], answers: ['accept', 'begin', 'done', 'check', 'stop'] }, "'accept', 'begin', 'done', no witness, 'check', 'stop'", notTold],
  ['asks before it removes another witness', pair, 'site East', { witnessName: 'Other', answers: ['begin', 'stop'] }, "'begin', 'stop'", notTold],
  ['asks for the password of a witness', pair.replace('Votes"', '$&  local_account = true'), 'site East', {}, `'done', 'begin', ${siteOff}, password typed, ${witness}`],
  ['asks for the key of a cloud witness', cloud, 'site East', { planOf: pair }, `'done', 'begin', ${siteOff}, key typed, witness account`],
  ['takes volumes offline before their storage', rooms, 'storage SAN', closed, `${allStopped}, offline Data, 'off', ${again}, 'on', 'done', online Data, ${allStarted}`],
  ['asks about a virtual machine that the design lacks', racks, 'cluster', { storage: 'pool', ...stranger }, "'accept', 'begin', guest Shop off, offline Shop, 'stop'", notTold],
  ['asks about it before it stops a cluster without a pool', pair, 'cluster', stranger, "'accept', 'begin', guest Shop off, offline Shop, 'stop'", notTold],
  ['asks about it before it shuts its node down', pair, 'node A', stranger, "'begin', drain A, 'stop'", notTold],
  ['reaches the Hyper-V of 2012 R2', pair.replace('2022', '2012R2'), 'node A', {}, "'begin', drain A, shut down A, 'on', resume A Immediate"],
  ['starts the cluster service before a domain controller on a pool', `${racks.replace(/cluster \w+ \{/, '$& domain_controllers = [Own] ')}virtual_machine Own { host = L1  memory = 1GB }`, 'cluster', { storage: 'pool' }, `'accept', 'done', 'begin', guest Shop off, offline Shop, guest Own off, offline Data, ${poolOff}, 'on', ${onEachNode('Automatic')}, guest Own on, 'up', ${poolOn}`],
  ['stops a cluster, and starts it in a second run', rooms, 'cluster', closed, `${allStopped}, stop cluster, ${allDown}, ${again}, 'on', 'on', ${allStarted}`],
  ['goes on when the cluster is stopped', rooms, 'cluster', { fails: 'Stop-Computer', goesOnWith: 'begin' }, `${allStopped}, stop cluster, AGAIN, 'accept', 'begin', 'accept', ${allDown}, 'on', 'on', ${allStarted}`],
  ['stops a pool', racks, 'cluster', { storage: 'pool', ...closed }, `'accept', 'begin', guest Shop off, offline Shop, offline Data, ${poolOff}, ${again}, 'on', ${onEachNode('Automatic')}, ${poolOn}`],
  ['moves by hand what a pool does not drain', racks, 'rack Left', { storage: 'pool', groups: [shop, core], owners: { Data: 'L2' }, ...closed }, "'begin', pause L2, drain L1, move Shop to R1, move Data to R1, move group Cluster Group to R1, shut down L1, shut down L2, 'off', 'off', 'stop', AGAIN, 'resume', 'on', resume L1 Immediate, resume L2 Immediate, move Shop to L2, up to date"],
  ['uses storage maintenance mode in 2019', racks.replace('2025', '2019').replace('four_copies', 'three_way_mirror').replaceAll(/rack = \w+/g, ''), 'node L2', { storage: 'pool' }, "'begin', drain L2, drives of L2 off, shut down L2, 'on', drives of L2 on, resume L2 Immediate, up to date"],
  ['fails over in SQL Server', databases, 'site Main', closed, `'begin', 'synchronized', 'done', vote of F 1, pause M1, pause M2, ${failedOver('F')}, ${drainedFromPause('M1')}, ${drainedFromPause('M2')}, shut down M1, shut down M2, 'off', 'off', 'stop', AGAIN, 'resume', 'on', resume M1 Immediate, resume M2 Immediate, vote of F 0, ${failedOver('M1')}, 'synchronized'`],
  ['switches replicas over', replicas, 'site East', { storage: 'replica', ...closed }, `'begin', 'done', pause E, ${switchedOver('W')}, ${drainedFromPause('E')}, shut down E, 'off', 'off', 'stop', AGAIN, 'resume', 'on', up to date, resume E Immediate, ${switchedOver('E')}`],
  ['shuts down a virtual machine outside the cluster', `${pair}virtual_machine Own { host = A  memory = 1GB }`, 'node A', {}, "'accept', 'begin', guest Own off, drain A, shut down A, 'on', guest Own on, 'up', resume A Immediate"],
  ['starts a domain controller before its cluster', `${pair.replace('[AD]', '[Own]')}virtual_machine Own { host = A  memory = 1GB }`, 'cluster', {}, "'accept', 'done', 'begin', guest Shop off, offline Shop, guest Own off, stop cluster, shut down A, shut down B, 'off', 'off', 'on', 'on', guest Own on, 'up', online Shop, 'up'"],
  ['starts volumes before the roles of a paused node', pair.replace('node A {', '$& state = paused'), 'storage SAN', { states: { A: 'Paused' } }, "'accept', 'begin', guest Shop off, offline Shop, offline Data, 'off', 'on', 'done', online Data, resume A NoFailback, online Shop, 'up', pause A"],
  ['does not restart a virtual machine that is back already', otherProcessors, 'node A', { answers: ['resume', 'on', 'up'] }, "'resume', 'on', online Shop, 'up'"],
  ['restarts a virtual machine to move it to other processors', otherProcessors, 'node A', {}, `'begin', pause A, ${restarted('B')}, ${drainedFromPause('A')}, shut down A, 'on', resume A Immediate, ${restarted('A')}`],
  ['moves the role of a guest cluster off a member that it stops', guests, 'node A', { guests: { roles: [{ name: 'Print', owner: 'G1' }] } }, "'accept', 'begin', 'up', 'done', Print to G2, 'done', guest G1 off, offline G1, drain A, shut down A, 'on', resume A Immediate, online G1, 'up', 'up'"],
  ['does what 2008 R2 can', pair.replace('2022', '2008R2'), 'site East', {}, `'begin', vote of A 0, no witness, pause A, move Shop to B, stop A, shut down A, 'off', 'off', 'on', resume A, move Shop to A, ${witness}, vote of A 1`],
  ['keeps names as text', pair.replaceAll(/(?<!\\)\b(A(?= \{ site| {2}priority)|East|Shop)\b/g, `"$1${odd}"`), 'cluster', {}, `'accept', 'begin', guest Shop${odd} off, offline Shop${odd}, stop cluster, shut down A${odd}, shut down B, 'off', 'off', 'on', 'on', online Shop${odd}, 'up'`],
  ['keeps the name of an element as text', pair.replaceAll('East', `"${odd}"`), `site ${odd}`, {}, `'begin', ${siteOff}, ${witness}`],
];

const folder = mkdtempSync(path.join(tmpdir(), 'hacluster-work-'));
afterAll(() => {
  removeTree(folder);
});

describe.runIf(isInstalled)('a checklist for planned work', () => {
  beforeAll(() => {
    for (const [index, [, design, of, lab]] of cases.entries())
      writeFiles(folder, filesOf(String(index), design, { computer: 'Laptop', ...lab }, of.split('|')));
    const { status, stderr } = runScript('maintenance.ps1', folder);
    expect([status, stderr]).toEqual([0, '']);
  }, 300_000);

  it.each(cases.map(([name, , , , log, error], index) => [name, index, log, error] as const))(
    '%s',
    (_, index, log, error) => {
      const result: unknown = JSON.parse(readText(folder, `${index}.result`));
      expect(result).toMatchObject({
        newer: '',
        log,
        error: error === undefined ? '' : (expect.stringContaining(error) as string),
        shown: expect.not.stringContaining('the-secret') as string,
      });
    },
  );

  it.runIf(hasReference)(
    'fits the cmdlet reference',
    () => {
      expect(checkCmdlets(folder).stdout).toMatch(/^\d{2,} passed, 0 failed\s*$/);
    },
    300_000,
  );
});
