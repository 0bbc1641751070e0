import { existsSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import type { Instruction } from '../../../src/presentation/recovery/instruction';
import { instructionLines } from '../../../src/presentation/recovery/text';
import { temporaryFolder } from '../../cli/run';
import { isInstalled, runScript, writeFiles } from '../../powershell/powershell';
import { databaseDesign, instructionsAfter, rackDesign, replicaDesign } from './designs';

const london = '0s fail site London';
const drOlder = '0s fail node DR; 4h fail node DB2; 5h fail node DB1; 6h repair node DR';
const southOlder = '0s fail site South; 5h fail site North; 6h repair site South';
const witnessIn = (site: string, design: string): string =>
  design
    .replace('quorum { witness = "account" }', '')
    .replace('version =', `witness_site = ${site}  quorum { witness = "\\\\FS\\W" }  version =`);
const withWitness = witnessIn('London', databaseDesign());
const listNodes = 'Get-ClusterNode | Format-Table Name, State, NodeWeight';

/** Each title with its commands; `!` marks a possible loss of data. */
function outline(steps: readonly Instruction[]): readonly string[] {
  return steps.flatMap(({ title, mayLoseData, commands }) => [`# ${title}${mayLoseData ? '!' : ''}`, ...commands]);
}

function onlyOnA(version: string): string {
  return rackDesign(version).replace('type =', 'possible_owners = [A]  type =');
}

describe('the instructions of a recovery', () => {
  it('force quorum and an availability group, and lead back to the design', () => {
    const { steps, wayBack } = instructionsAfter(databaseDesign(), london);
    expect(outline(steps)).toEqual([
      '# Force quorum on DR',
      "Stop-ClusterNode -Name 'DR'",
      "Start-ClusterNode -Name 'DR' -ForceQuorum",
      "(Get-ClusterNode -Name 'DR').NodeWeight = 1",
      "Get-ClusterNode -Name 'DB1', 'DB2' | ForEach-Object { $_.NodeWeight = 0 }",
      listNodes,
      '# Force Sales to fail over to DR!',
      'ALTER AVAILABILITY GROUP [Sales] FORCE_FAILOVER_ALLOW_DATA_LOSS;',
    ]);
    expect(wayBack.title).toBe('When London is back');
    expect(outline(wayBack.steps)).toEqual([
      '# Let DB1 and DB2 join the running cluster',
      "Start-ClusterNode -Name 'DB1', 'DB2' -PreventQuorum",
      listNodes,
      '# Resume the databases of Sales on DB1 and DB2!',
      'ALTER DATABASE [name of the database] SET HADR RESUME;',
      '# Make Sales synchronous on DR',
      "ALTER AVAILABILITY GROUP [Sales] MODIFY REPLICA ON N'DR' WITH (AVAILABILITY_MODE = SYNCHRONOUS_COMMIT);",
      '# Fail Sales back to DB1',
      'ALTER AVAILABILITY GROUP [Sales] FAILOVER;',
      '# Make Sales asynchronous on DR',
      "ALTER AVAILABILITY GROUP [Sales] MODIFY REPLICA ON N'DR' WITH (AVAILABILITY_MODE = ASYNCHRONOUS_COMMIT);",
      '# Restore the votes of the design',
      "Get-ClusterNode -Name 'DB1', 'DB2' | ForEach-Object { $_.NodeWeight = 1 }",
      "(Get-ClusterNode -Name 'DR').NodeWeight = 0",
      listNodes,
    ]);
    const places = wayBack.steps.map(({ where }) => / on ([^,]*)/.exec(where)?.[1]);
    expect(places).toEqual(['DR', 'DB1 and DB2', 'DR', 'DB1', 'DB1', 'DR']);
  });

  it.each<readonly [string, string, string, RegExp]>([
    ['the nodes that must be off', databaseDesign(), london, /Only if DB1 and DB2 are really off/],
    ['how to stop the other nodes', databaseDesign(), london, /stop Cluster Service, and set its startup type/],
    ['a repair before a loss', databaseDesign(), london, /If DB1, or the connection to it, can be repaired in time/],
    ['the last writes on the old source', replicaDesign(), '0s fail site North', /until you have copied Data there/],
    ['paused virtual machines', replicaDesign(), '0s fail storage NorthSAN', /on Data are paused, it is safer to turn/],
    ['why data may be lost', databaseDesign(), london, /Data may be lost: the replica on DR is asynchronous/],
    [
      'a synchronous replica',
      databaseDesign({ mode: 'synchronous' }),
      london,
      /if is_failover_ready is 1 .* Otherwise data may be lost/,
    ],
    [
      'the last primary',
      databaseDesign().replace('node_weight = 0', ''),
      '0s fail node DB2; 0s fail node DR',
      /DB1 has the last primary/,
    ],
    [
      'the age of a replica',
      withWitness,
      drOlder,
      /on DR became outdated 10 s into the run, 5 h before the primary was lost/,
    ],
    [
      'the age of a disk',
      replicaDesign(),
      southOlder,
      /on SouthSAN became outdated 10 s into the run, 5 h before the source was lost/,
    ],
    [
      'a replica that was down from the start',
      databaseDesign().replace('node_weight = 0', 'node_weight = 0  state = down'),
      `${london}; 1h repair node DR`,
      /on DR became outdated before the run began/,
    ],
    [
      'a newer replica that is down',
      withWitness,
      drOlder,
      /^(?![^]*end_of_log_lsn)[^]*If DB2 can take over in time, prefer that/,
    ],
    [
      'how to compare replicas',
      withWitness,
      `${drOlder}; 6h repair node DB2`,
      /Compare end_of_log_lsn .* on DB2 and DR first/,
    ],
    [
      'a lost witness',
      withWitness,
      london,
      /without its witness, so the loss or restart of DR can stop it: .* Set-ClusterQuorum[^]*\n2\. /,
    ],
    [
      'a lost witness of two nodes',
      witnessIn('North', `${replicaDesign()}\nnode S2 { site = South }`),
      '0s fail site North',
      /the loss or restart of S1 or S2 can stop it/,
    ],
    [
      'a lost witness without forced quorum',
      replicaDesign(),
      '0s fail witness; 10m fail storage NorthSAN',
      /^1\. Force Data[^]*without its witness/,
    ],
    ['no word about a witness that works', replicaDesign(), '0s fail site North', /^(?![^]*witness)/],
    ['the other nodes that run', rackDesign(), '0s fail rack R1', /Start-ClusterNode -Name 'E' -PreventQuorum/],
    ['the switch of 2012', rackDesign('2012'), '0s fail rack R1', /-Name 'D' -FixQuorum/],
    ['a page for 2008 R2', rackDesign('2008R2'), '0s fail rack R1', /^(?![^]*ClusterNode)[^]*forced quorum[^]*https:/],
    ['a page for a disk', replicaDesign(), '0s fail site North', /Data on SouthSAN online by hand[^]*https:/],
    ['a role', rackDesign(), '0s offline group Files', /on A, as administrator:\n +Start-ClusterGroup -Name 'Files'/],
    ['the module of 2008 R2', rackDesign('2008R2'), '0s offline group Files', /Import-Module FailoverClusters/],
    ['no cmdlet for 2008', rackDesign('2008'), '0s offline group Files', /^(?![^]*Start-)[^]*Cluster Management/],
    ['a stopped node', onlyOnA('2022'), '0s stop node A', /on B, as administrator:\n +Start-ClusterNode -Name 'A'$/m],
    ['a virtual machine', rackDesign(), '0s stop virtual_machine Local', /on D, .*\n +Start-VM -Name 'Local'/],
    [
      'a name like a pattern',
      rackDesign('2022', 'F*'),
      '0s offline group "F*"',
      /Get-ClusterGroup \| Where-Object Name -eq 'F\*' \| Start-ClusterGroup/,
    ],
    ['quotes in PowerShell', databaseDesign({ dr: "D'R’$x" }), london, /Stop-ClusterNode -Name 'D''R’’\$x'/],
    ['a bracket in SQL', databaseDesign({ name: 'a]; DROP b' }), london, /GROUP \[a\]\]; DROP b\] FORCE/],
  ])('have %s', (_, design, actions, expected) => {
    expect(instructionLines(instructionsAfter(design, actions).steps).join('\n')).toMatch(expected);
  });

  it.each<readonly [string, string, string, RegExp]>([
    [
      'a volume',
      replicaDesign(),
      '0s fail site North',
      /stop the roles[^]*Move-ClusterSharedVolume -Name 'Data' -Node 'N1'/,
    ],
    [
      'the disk of a role',
      replicaDesign({ disk: '' }),
      '0s fail site North',
      /Move-ClusterGroup -Name 'ERP' -Node 'N1'/,
    ],
    ['a snapshot of a synchronous replica', databaseDesign({ mode: 'synchronous' }), london, /database snapshot/],
    ['a snapshot of every newer replica', withWitness, drOlder, /what only DB1 and DB2 have received/],
    [
      'unsent writes before any contact',
      witnessIn('North', replicaDesign()),
      '0s fail site North',
      /^1\. Save the unsent writes on NorthSAN[^]*copy Data there before[^]*\n2\. Let N1 join/,
    ],
    [
      'no unsent writes of a synchronous disk',
      replicaDesign({ replica: 'failover_mode = manual' }),
      '0s fail site North',
      /^1\. Move Data back/,
    ],
    ['the witness before the votes', withWitness, london, /Check the witness[^]*Restore the votes/],
    ['other roles', rackDesign(), '0s fail rack R1', /Return Files to where it ran/],
    ['a quote in SQL', databaseDesign({ dr: "D'R" }), london, /REPLICA ON N'D''R' WITH/],
    [
      'no change of a synchronous replica',
      databaseDesign({ mode: 'synchronous' }),
      london,
      /^(?![^]*MODIFY)[^]*FAILOVER;/,
    ],
    ['nothing after the start of a role', rackDesign(), '0s offline group Files', /^$/],
  ])('lead back: %s', (_, design, actions, expected) => {
    expect(instructionLines(instructionsAfter(design, actions).wayBack.steps).join('\n')).toMatch(expected);
  });
});

const tool = path.resolve(import.meta.dirname, '../../../../shared/tools/cmdlets/Test-Cmdlets.ps1');
const hasTool = existsSync(tool);
if (!hasTool) process.stderr.write(`${tool} is missing, so recoveries are not held against the cmdlet reference.\n`);

describe.runIf(isInstalled && hasTool)('the commands of a recovery', () => {
  const folder = temporaryFolder();

  it('only use cmdlets and parameters that their release has', () => {
    for (const version of ['2012', '2012R2', '2016', '2025']) {
      const all = [
        instructionsAfter(databaseDesign({ version }), london),
        instructionsAfter(rackDesign(version), '0s fail rack R1'),
        instructionsAfter(rackDesign(version, 'F*'), '0s offline group "F*"; 0s stop virtual_machine Local'),
        instructionsAfter(onlyOnA(version), '0s stop node A'),
        instructionsAfter(replicaDesign(), '0s fail site North'),
        instructionsAfter(replicaDesign({ disk: '' }), '0s fail site North'),
      ].flatMap(({ steps, wayBack }) => [...steps, ...wayBack.steps]);
      const commands = all.flatMap((step) => (step.language === 'powershell' ? step.commands : []));
      writeFiles(path.join(folder, version), { 'recovery.ps1': commands.join('\n') });
    }
    const { stdout, stderr } = runScript(tool, folder);
    expect((stdout + stderr).trim()).toMatch(/^\d{2,} passed, 0 failed$/);
  }, 300_000);
});
