/** Runs maintenance checklists on a cluster in memory. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { removeTree } from '../../scripts/lib/file-tree.mjs';
import { literal } from '../../src/interchange/export/powershell/text';
import { availabilityGroupType } from '../../src/model/replicas';
import { smallDesign, splitMemory } from '../analysis/small-design';
import { checkCmdlets, hasReference } from './cmdlet-reference';
import { filesOf, type Lab } from './maintenance-lab';
import { isInstalled, powershell, readText, runScript, writeFiles } from './powershell';

const plain = `cluster C { version = "2022"  quorum { witness = "account" } }
node A { memory = 32GB }
node B { memory = 32GB }
`;
const machine = `${plain}group VM { owner = A  virtual_machine VM { memory = 4GB } }\n`;
const pinned = `${machine}group P { owner = A  virtual_machine P { memory = 4GB  possible_owners = [A] } }\n`;
const databases = `${plain}group Sales { owner = A  availability_group Sales { replica A  replica B } }\n`;
const pool = `${plain}storage P { kind = storage_spaces_direct }\ndisk D { storage = P  shared_volume = true }\n`;
const stretched = `${plain}storage SA { nodes = [A] }\nstorage SB { nodes = [B] }
disk D { storage = SA  volume "F:"  replica SB }\ngroup Files { owner = A  physical_disk D }\n`;
const full = `${plain}group VM { owner = A  priority = high  virtual_machine VM { memory = 20GB } }
group Low { owner = B  virtual_machine Low { memory = 20GB } }\n`;
const guests = (priority: string, inside: string): string => `${plain}
group S1 { owner = A  priority = ${priority}  virtual_machine S1 { memory = 4GB } }
group S2 { owner = B  priority = ${priority}  virtual_machine S2 { memory = 4GB } }
${inside}\n`;
const guestDatabases =
  'guest_cluster SQL { members = [S1, S2]  quorum { witness = "account" }  group Db { availability_group Db { replica S1  replica S2 } } }';
const guestService =
  'guest_cluster G { members = [S1, S2]  quorum { witness = "account" }  group R { owner = S1  generic_service Print } }';
const farm = 'nlb_cluster Web { members = [S1, S2] }';
const local = `${plain}virtual_machine S1 { host = A  memory = 4GB }\nvirtual_machine S2 { host = B  memory = 4GB }
${guestDatabases.replace('group Db {', '$& owner = S2 ')}\n`;
const swapped = { S1: 'B', S2: 'A' };
const odd = 'Büro’; $(throw 1) ]';

function primary(name: string, resource: string, owner: string): Lab {
  return { groups: [{ name, owner, resource, type: availabilityGroupType }] };
}

/** The log of a node that is updated. Answers are in quotes. */
function updated(node: string, before = '', failback = 'Immediate'): string {
  return `'begin', ${before}drain ${node}, 'updated', resume ${node} ${failback}`;
}

function drainedNlb(node: string, member: string): string {
  return `${updated(node, `'up', 'done', NLB off in ${member}, `)}, 'done', NLB on in ${member}, 'up'`;
}

const synchronized = "'synchronized', ";
const failedOver = "'synchronized', 'done', ";
const repaired = `${updated('A')}, up to date, ${updated('B')}, up to date`;
const drivesOff = (node: string): string =>
  `'begin', drain ${node}, drives of ${node} off, 'updated', drives of ${node} on, resume ${node} Immediate, up to date`;
const notTold = 'was not told to continue';

// prettier-ignore
const cases: readonly (readonly [name: string, design: string, lab: Lab, log: string, error?: string])[] = [
  ['asks before each drain and waits for each update', machine, {}, `${updated('A')}, ${updated('B')}`],
  ['stops when told to', machine, { answers: ['stop'] }, "'stop'", notTold],
  ['takes no other answer', machine, { answers: ['', 'yes', 'updated'] }, "'', 'yes', 'updated'", notTold],
  ['does not resume a node that is not updated', machine, { answers: ['begin', 'stop'] }, "'begin', drain A, 'stop'", notTold],
  ['skips a node', machine, { answers: ['skip'] }, `'skip', ${updated('B')}`],
  ['continues an interrupted run', machine, { states: { B: 'Paused' }, answers: ['skip', 'resume'] }, "'skip', 'resume', resume B Immediate"],
  ['drains no second node', machine, { states: { B: 'Paused' } }, "'begin'", 'The work cannot begin. B is Paused.'],
  ['accepts a node that the design has down', `${machine}node C { memory = 1GB  state = down }`, { states: { C: 'Down' } }, `${updated('A')}, ${updated('B')}`],
  ['refuses another cluster', machine, { nodes: ['A', 'X'] }, '', 'The cluster has no node B.'],
  ['asks about a node that the design lacks', machine, { nodes: ['A', 'B', 'X'], answers: ['stop'] }, "'stop'", notTold],
  ['continues if that node is accepted', machine, { nodes: ['A', 'B', 'X'] }, `'accept', ${updated('A')}, ${updated('B')}`],
  ['drains nothing while the witness has failed', machine, { witness: 'Failed' }, "'begin'", 'The witness W is Failed.'],
  ['needs no witness', machine.replace(/quorum \{.*?\}/, ''), { witness: 'none' }, `${updated('A')}, ${updated('B')}`],
  ['resumes a node only after its restart', machine, { restartsAt: 'check', answers: ['skip'] }, "'skip', 'begin', drain B, 'updated', 'check', resume B Immediate"],
  ['asks if it cannot read the boot time', machine, { fails: 'Get-CimInstance', answers: ['skip', 'begin', 'updated', 'accept'] }, "'skip', 'begin', drain B, 'updated', 'accept', resume B Immediate"],
  ['stops if a drain is not completed', machine, { drainStatus: 'Failed' }, "'begin', drain A", 'The drain of A is not completed'],
  ['stops if a drain fails against the plan', machine, { stuck: ['VM'] }, "'begin', drain A", 'The drain has failed.'],
  ['continues if a drain fails as planned', pinned, { stuck: ['P'] }, `'accept', ${updated('A', "'accept', ")}, 'done', ${updated('B')}`],
  ['asks if that drain leaves another role', pinned, { stuck: ['P', 'VM'], answers: ['accept', 'begin', 'accept', 'check', 'stop'] }, "'accept', 'begin', 'accept', drain A, 'check', 'stop'", notTold],
  ['stops if that drain does not begin', pinned, { fails: 'Suspend-ClusterNode' }, "'accept', 'begin', 'accept'", 'The drain of A is not completed'],
  ['stops if that drain has not ended', pinned, { drainStatus: 'InProgress' }, "'accept', 'begin', 'accept', drain A", 'The drain of A is not completed'],
  ['asks before the update if a role has failed', machine, { roleFails: true, answers: ['begin', 'check', 'stop'] }, "'begin', drain A, 'check', 'stop'", notTold],
  ...([
    ['Get-ClusterNode', ''], ['Get-ClusterResource', ''], ['Get-ClusterGroup', "'begin'"], ['Suspend-ClusterNode', "'begin'"],
    ['Resume-ClusterNode', "'begin', drain A, 'updated'"], ['Get-VirtualDisk', "'begin'"], ['Get-StorageJob', "'begin'"], ['Get-ClusterQuorum', "'begin'"],
  ] as const).map(([fails, log]) => [`stops at an error of ${fails}`, pool, { storage: 'pool', fails }, log, 'The cmdlet fails.'] as const),

  ['updates the primary last, after a failover', databases, {}, `${updated('B', synchronized)}, ${updated('A', failedOver)}, 'synchronized'`],
  ['fails over without a synchronous partner in the design', databases.replace('replica B', 'replica B { mode = asynchronous }'), {}, `'accept', ${updated('B', synchronized)}, ${updated('A', failedOver)}, 'synchronized'`],
  ['finds a primary that has moved, in a role of another name', databases, primary('Other', 'Sales', 'B'), `${updated('B', failedOver)}, ${updated('A', failedOver)}, 'synchronized'`],
  ['stops if an availability group is not designed', plain, primary('X', 'Y', 'B'), '', 'The design has no availability group Y,'],
  ['stops if a designed availability group is missing', databases, primary('Sales', 'Other', 'A'), '', 'The cluster has no availability group Sales.'],
  ['stops if an imported one is missing', `${plain}group G { resource AG { type = "${availabilityGroupType}" } }`, { groups: [] }, '', 'no availability group AG.'],
  ['does not believe in a failover', databases, { forgetsFailover: true, answers: ['skip', 'begin', 'synchronized', 'done', 'done', 'stop'] }, "'skip', 'begin', 'synchronized', 'done', 'done', 'stop'", notTold],
  ['waits for an availability group in guests', guests('medium', guestDatabases), {}, `${updated('A', synchronized)}, ${updated('B', synchronized)}, 'synchronized'`],
  ['waits for interrupted guests to join first', guests('low', guestDatabases), { guests: {} }, `${updated('A', `${synchronized}'up', 'done', 'done', `)}, 'up', ${updated('B', `${synchronized}'up', 'done', 'done', `)}, 'up', 'synchronized'`],
  ['keeps names as text', databases.replaceAll('Sales', `"${odd}"`).replaceAll(/\bA\b/g, `"A${odd}"`), {}, `${updated('B', synchronized)}, ${updated(`A${odd}`, failedOver)}, 'synchronized'`],

  ['moves a role off the member that a drain saves', guests('low', guestService), { answers: ['begin', 'up', 'done', 'done', 'updated', 'up', 'skip'], guests: { roles: [{ name: 'R', owner: 'S1' }] } }, `${updated('A', "'up', 'done', R to S2, 'done', ")}, 'up', 'skip'`],
  ['drains the NLB member of each node', guests('low', farm), { guests: { nlb: ['S1', 'S2'] } }, `${drainedNlb('A', 'S1')}, ${drainedNlb('B', 'S2')}`],
  ['fails a primary over in guests outside the cluster', local, { answers: ['accept', 'skip'], guests: { roles: [{ name: 'Db', owner: 'S2' }], unclustered: [{ name: 'S1', node: 'A' }, { name: 'S2', node: 'B' }] } }, `'accept', 'skip', ${updated('B', "'synchronized', 'up', 'accept', 'done', Db to S1, 'done', ")}, 'done', 'up', 'synchronized'`],
  ['leaves members alone that move live', guests('medium', `${guestService}\n${farm}`), { owners: swapped, guests: { roles: [{ name: 'R', owner: 'S2' }], nlb: ['S1', 'S2'] } }, `${updated('A')}, ${updated('B')}`],
  ['drains no node that has another member than planned', guests('low', guestService), { owners: swapped, answers: ['begin', 'check', 'stop'] }, "'begin', 'check', 'stop'", notTold],
  ['drains no node that has all members', guests('low', farm), { owners: { S2: 'A' }, answers: ['begin', 'check', 'stop'], guests: { nlb: ['S1', 'S2'] } }, "'begin', 'check', 'stop'", notTold],
  ['continues when one of them has moved', guests('low', farm), { owners: { S2: 'A' }, answers: ['begin', 'check'], stopsAt: 'Begin with node B', guests: { nlb: ['S1', 'S2'], move: { answer: 'check', group: 'S2', to: 'B' } } }, `${drainedNlb('A', 'S1').replace("'begin', ", "$&'check', ")}, 'stop'`, notTold],
  ['starts NLB after an interrupted run', guests('low', farm), { states: { A: 'Paused' }, answers: ['resume', 'done', 'up', 'skip'] }, "'resume', resume A Immediate, 'done', NLB on in S1, 'up', 'skip'"],

  ['waits for the repair of a pool', pool, { storage: 'pool' }, repaired],
  ['waits for a pool that is not designed', plain, { storage: 'pool' }, repaired],
  ['does not continue without the repair', pool, { storage: 'pool', neverRepaired: true }, updated('A'), 'It waits without end.'],
  ['drains nothing while a volume is degraded', pool, { storage: 'pool', outdated: 5 }, "'begin'", 'The volume Volume is not healthy.'],
  ['stops if it sees no volumes', pool, {}, "'begin'", 'The volumes of the pool were not found.'],
  ...['2016', '2019'].map((version) => [`uses storage maintenance mode in ${version}`, pool.replace('2022', version), { storage: 'pool' }, `${drivesOff('A')}, ${drivesOff('B')}`] as const),
  ['stops if that mode fails', pool.replace('2022', '2019'), { storage: 'pool', fails: 'Enable-StorageMaintenanceMode' }, "'begin', drain A", 'The cmdlet fails.'],
  ['waits for Storage Replica, and moves nothing to an outdated copy', stretched, { storage: 'replica' }, repaired.replaceAll('Immediate', 'NoFailback')],
  ['waits for Storage Replica that is not designed', plain, { storage: 'replica' }, repaired],
  ['stops if a designed replica is missing', stretched, {}, "'begin'", 'replicates fewer volumes than the 1 of the design'],
  ['stops at an error of Get-SRGroup', plain, { storage: 'replica', fails: 'Get-SRGroup' }, "'begin'", 'The cmdlet fails.'],

  ['does nothing unless an outage is accepted', full, { answers: ['begin', 'begin', 'begin'] }, "'begin', 'begin', 'begin'", notTold],
  ['stops other roles for a drain', full, { answers: ['accept', 'skip'] }, `'accept', 'skip', ${updated('A', 'guest Low off, offline Low, ')}, online Low, 'up'`],
  ['moves live what gives a drain its memory, and back', smallDesign(3, splitMemory), { answers: ['begin', 'updated', 'stop'] }, `${updated('H1', 'move V2 to H3, move V1 to H2, ')}, move V1 to H1, move V2 to H2, 'stop'`, notTold],
  ['moves nothing that is there already', smallDesign(3, splitMemory), { states: { H1: 'Paused' }, answers: ['resume', 'stop'] }, "'resume', resume H1 Immediate, 'stop'", notTold],
  ['moves virtual machines itself in 2008 R2', machine.replace('2022', '2008R2').replace('"account"', '"\\\\F\\W"'), {}, "'begin', move VM to B, stop A, 'updated', start A, move VM to A, 'begin', stop B, 'updated', start B"],
];

const folder = mkdtempSync(path.join(tmpdir(), 'hacluster-checklist-'));
afterAll(() => {
  removeTree(folder);
});

function resultOf(name: string): Readonly<Record<'log' | 'error' | 'shown', string>> {
  const index = cases.findIndex(([one]) => one === name);
  return JSON.parse(readText(folder, `${index}.result`)) as ReturnType<typeof resultOf>;
}

describe.runIf(isInstalled)('a maintenance checklist', () => {
  beforeAll(() => {
    for (const [index, [, design, lab]] of cases.entries()) writeFiles(folder, filesOf(String(index), design, lab));
    const { status, stderr } = runScript('maintenance.ps1', folder);
    expect([status, stderr]).toEqual([0, '']);
  }, 300_000);

  it.each(cases.map(([name, , , log, error]) => [name, log, error] as const))('%s', (name, log, error) => {
    expect(resultOf(name)).toMatchObject({
      newer: '',
      log,
      error: error === undefined ? '' : (expect.stringContaining(error) as string),
    });
  });

  it.runIf(hasReference)(
    'fits the cmdlet reference',
    () => {
      expect(checkCmdlets(folder).stdout).toMatch(/^\d{2,} passed, 0 failed\s*$/);
    },
    300_000,
  );

  it('names the statement and the replica for a failover', () => {
    expect(resultOf('updates the primary last, after a failover').shown).toContain(
      'Run this in SQL Server on B:\n    ALTER AVAILABILITY GROUP [Sales] FAILOVER;',
    );
  });

  it('says how to get a synchronous partner, and not to take the primary offline', () => {
    const { shown } = resultOf('fails over without a synchronous partner in the design');
    expect(shown).toMatch(/No synchronous replica can take over Sales, so first make one synchronous/);
    expect(shown).toContain("[Sales] MODIFY REPLICA ON 'instance' WITH (AVAILABILITY_MODE = SYNCHRONOUS_COMMIT);");
    expect(shown).not.toContain('offline');
  });

  it.each([
    ['without a console', ['-NonInteractive'], false],
    ['at the end of the input', [], false],
    ['if its lines are pasted', [], true],
  ])(
    'changes nothing %s',
    (_, options, isPasted) => {
      const own = path.join(folder, 'console');
      const files = filesOf('checklist', machine, { console: true });
      writeFiles(own, files);
      const [module, lab, script] = [
        path.join(import.meta.dirname, 'maintenance.psm1'),
        path.join(own, 'checklist.json'),
        path.join(own, 'checklist.ps1'),
      ].map(literal);
      const start = `Import-Module ${module}; Start-Lab (Get-Content -Raw ${lab} | ConvertFrom-Json)`;
      const report = '"log: [$($Lab.Log)], shown: $($Lab.Shown)"';
      // The empty lines are the three answers that the first question gets.
      const input = isPasted ? `${start}\n${files['checklist.ps1']?.slice(1) ?? ''}\n\n\n\n${report}\n` : '';
      const command = isPasted ? '-' : `${start}; try { & ${script} } finally { ${report} | Out-Host }`;
      const { stdout } = spawnSync(powershell, ['-NoProfile', ...options, '-Command', command], {
        encoding: 'utf8',
        input,
      });
      expect(stdout).toContain('The checklist has stopped');
      expect(stripVTControlCharacters(stdout)).toMatch(
        /log: \[\], shown: [^]*Begin with node A[^]*Install the updates on A, and restart it\s*$/,
      );
    },
    120_000,
  );
});
