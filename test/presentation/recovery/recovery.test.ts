import { describe, expect, it } from 'vitest';
import { layOut } from '../../../src/cli/terminal/layout';
import { recoveryLines } from '../../../src/presentation/recovery/text';
import {
  databaseDesign,
  instructionsIn,
  memoryDesign,
  rackDesign,
  recoveryAfter,
  replicaDesign,
  subnetDesign,
  witnessIn,
} from './designs';
import { notRestored } from './way-back';

const [london, north, rack] = ['0s fail site London', '0s fail site North', '0s fail rack R1'];
const forced = `${london}; 5m force quorum on node DR; 10m force failover of Sales to DR`;
const drOlder = '0s fail node DR; 4h fail node DB2; 5h fail node DB1; 6h repair node DR';
const sql = databaseDesign();
const synchronous = databaseDesign({ mode: 'synchronous' });
const withWitness = witnessIn('London', sql);
const manual = withWitness.replace('replica DB2', 'replica DB2 { failover_mode = manual }');
const threeInLondon = `${sql.replace('replica DB2', 'replica DB2  replica DB3')}\nnode DB3 { site = London }`;
const twoInLeeds = `${sql.replace('replica DB2', 'replica DB2  replica DR2')}\nnode DR2 { site = Leeds  node_weight = 0 }`;
const twoGroups = `${sql}\ngroup Two { owner = DB1  availability_group Stock { replica DB1  replica DR { mode = asynchronous } } }`;
const listener = subnetDesign(
  'ip_address IPB { network = B  address = "10.2.0.5" }  network_name Listener { computer_name = "SQL1"  depends_on = IPA or IPB }',
).replace('network = A', 'network = A  address = "10.1.0.5"');
const roleDisk = (version: string): string => replicaDesign({ version, disk: '' });

describe('the instructions of a recovery', () => {
  // `!` marks a warning about data.
  it.each<readonly [string, string, string, readonly string[]]>([
    [
      'an availability group',
      withWitness,
      london,
      [
        'Check whether London is only cut off',
        'Keep DB1 and DB2 off!',
        'Force quorum on DR',
        'List the databases',
        'Force Sales to DR',
        'Connect to DR',
        'Remove the lost witness',
        'Only if a log disk would fill: remove the lost replicas',
        'Let DB1 and DB2 join',
        'Restore votes and witness',
        'Only if you removed them: add the replicas of Sales again!',
        'Resume Sales on DB1 and DB2!',
        'Make DR synchronous',
        'Wait until DB1 is synchronized',
        'Fail Sales back to DB1',
        'Make DR asynchronous again',
        'Connect to DB1',
      ],
    ],
    [
      'a planned failover',
      manual,
      '0s fail node DB1',
      [
        'Fail Sales over to DB2',
        'Connect to DB2',
        'Only if a log disk would fill: remove the lost replicas',
        'Only if you removed them: add the replicas of Sales again',
        'Wait until DB1 is synchronized',
        'Fail Sales back to DB1',
        'Connect to DB1',
      ],
    ],
    [
      'a replicated volume',
      replicaDesign(),
      north,
      [
        'Check whether North is only cut off',
        'Turn off paused virtual machines!',
        'Bring Data online on SouthSAN',
        'Start ERP',
        'Save the unsent writes on NorthSAN!',
        'Reconnect NorthSAN',
        'Wait for the replication to NorthSAN',
        'Stop writing to Data',
        'Move Data back to NorthSAN',
        'Move ERP back',
        'Start ERP',
      ],
    ],
    ['a role that was stopped', rackDesign(), '0s offline group Files', ['Bring Files online']],
  ])('come in order for %s', (_, design, actions, expected) => {
    const all = instructionsIn(recoveryAfter(design, actions));
    expect(all.map(({ title, warning }) => title + (warning && '!'))).toEqual(expected);
  });

  it.each<readonly [string, string, string, RegExp]>([
    [
      'the service disabled, and enabled again',
      sql,
      london,
      /StartupType Disabled[^]*-ForceQuorum[^]*StartupType Automatic/,
    ],
    [
      'votes given before others are taken',
      sql,
      london,
      /'DR'\)\.NodeWeight = 1\n.*'DB2'.* = 0[^]*'DB2'.* = 1 }\n.*'DR'\)\.NodeWeight = 0/,
    ],
    ['a warning for a synchronous replica', synchronous, london, /Data may be lost from here on/],
    [
      'the same for a disk that follows forced quorum',
      witnessIn('North', replicaDesign({ replica: '' })),
      north,
      /Data may be lost from here on[^]*Bring Data online[^]*Start ERP[^]*Save the unsent writes[^]*Let N1 join/,
    ],
    [
      'the way back after a planned failover',
      manual,
      '0s fail node DB1; 5m move group Role to DB2',
      /Fail Sales back to DB1/,
    ],
    [
      'a repair before old nodes are forced',
      withWitness.replace('node_weight = 0', ''),
      `${forced}; 1h fail node DR; 2h repair site London`,
      /1\. Force quorum on DB1\n +Prefer repairing/,
    ],
    [
      'a warning on the side of the source',
      replicaDesign({ replica: '' }),
      '0s fail witness; 0s fail site South',
      /Data may be lost from here on: if South continued alone, what it wrote to the replicated disks\./,
    ],
    [
      'the repair of a link before a failover from a side that serves nothing',
      withWitness.replace('owner = DB1', 'owner = DR'),
      '0s disconnect site London from site Leeds',
      /Leeds is only cut off\n.*Repairing the connection loses no data\.\n +Expect: it is really down[^]*FORCE/,
    ],
    [
      'the witness set again after the repair',
      withWitness,
      `${forced}; 1h repair site London`,
      /-NodeAndFileShareMajority/,
    ],
    [
      'jobs and logs of a group that fails over by itself',
      `${manual}\ngroup Two { owner = DB1  availability_group Stock { replica DB1  replica DB2 } }`,
      '0s fail node DB1',
      /jobs of Stock on DB2[^]*\[Stock\] REMOVE REPLICA ON N'DB1'/,
    ],
    ['no change of its mode', synchronous, london, /^(?![^]*MODIFY)[^]*\] FAILOVER;/],
    ['no force with a planned failover', manual, '0s fail node DB1', /^(?![^]*(FORCE|RESUME))/],
    [
      'only the address of the lost site',
      listener,
      london,
      /^(?![^]*10\.2\.0\.5)[^]*Test-NetConnection .*'10\.1\.0\.5'/,
    ],
    ['the listener by its name on the network', listener, london, /tcp:SQL1,1433[^]*MultiSubnetFailover/],
    [
      'at most three synchronous replicas',
      threeInLondon,
      london,
      /'DB3'.*MANUAL.*\n.*'DB3'.*= ASYNC.*\n.*'DR'.*= SYNC[^]*'DR'.*= ASYNC.*\n.*'DB3'.*= SYNC.*\n.*'DB3'.*AUTOMATIC/,
    ],
    ['a running replica resumed at once', twoInLeeds, london, /Resume Sales on DR\n[^]*The way back/],
    ['alike failovers together', twoGroups, london, /2\. Force Sales and Stock to DR/],
    [
      'the new primary repaired first',
      sql,
      `${forced}; 1h fail node DR`,
      /Repair node DR\.[^]*If DR has failed since, repair it first/,
    ],
    [
      'the age of a replica, and a newer one',
      withWitness,
      drOlder,
      /wait for DB1 or DB2[^]*on DR is at least 5 h behind/,
    ],
    ['how to compare replicas', withWitness, `${drOlder}; 6h repair node DB2`, /on DR\. If end_of_log_lsn/],
    ['the witness set again', withWitness, london, /-NoWitness[^]*-NodeAndFileShareMajority '\\\\FS\\W'/],
    [
      'a lost witness without forced quorum',
      replicaDesign(),
      '0s fail witness; 10m fail storage NorthSAN',
      /replace the witness/,
    ],
    ['no word about a witness that works', replicaDesign(), north, /^(?![^]*witness)/],
    [
      'a page for a volume',
      replicaDesign(),
      north,
      /No command is documented[^]*https:[^]*Move-ClusterSharedVolume -Name 'Data' -Node 'N1'/,
    ],
    [
      'the disk of a role on 2019',
      roleDisk('2019'),
      north,
      /online by itself[^]*-NewSourceComputerName 'S1'[^]*Move-ClusterGroup -Name 'ERP' -Node 'N1'/,
    ],
    [
      'the same on 2016',
      roleDisk('2016'),
      north,
      /^(?![^]*(by itself|Move-ClusterGroup))[^]*-NewSourceComputerName 'N1'/,
    ],
    [
      'a move that frees memory',
      memoryDesign('S:96 | A:40 | B:50'),
      '0s fail node H1',
      /'A' \| Move-ClusterVirtualMachineRole -Node 'H3'/,
    ],
    ['the other nodes that run', rackDesign(), rack, /Start-ClusterNode -Name 'E' -PreventQuorum/],
    ['the switch of 2012', rackDesign('2012'), rack, /-Name 'D' -FixQuorum/],
    ['a page for 2008 R2', rackDesign('2008R2'), rack, /^(?![^]*ClusterNode)[^]*forced quorum[^]*https:/],
    ['the module of 2008 R2', rackDesign('2008R2'), '0s offline group Files', /Import-Module FailoverClusters/],
    ['no cmdlet for 2008', rackDesign('2008'), '0s offline group Files', /^(?![^]*Start-)[^]*Cluster Management/],
    [
      'a stopped node',
      rackDesign().replace('type =', 'possible_owners = [A]  type ='),
      '0s stop node A',
      /Start-ClusterNode -Name 'A'$/m,
    ],
    ['a virtual machine', rackDesign(), '0s stop virtual_machine Local', /on D:\n +Start-VM -Name 'Local'/],
    [
      'a name like a pattern',
      rackDesign('2022', 'F*'),
      '0s offline group "F*"',
      /Name -eq 'F\*' \| Start-ClusterGroup/,
    ],
    ['quotes', databaseDesign({ dr: "D'R’$x" }), london, /-Name 'D''R’’\$x'[^]*REPLICA ON N'D''R’\$x' WITH/],
    ['a bracket in SQL', databaseDesign({ name: 'a]; DROP b' }), london, /GROUP \[a\]\]; DROP b\] FORCE/],
  ])('have %s', (_, design, actions, expected) => {
    expect(layOut(recoveryLines(recoveryAfter(design, actions))).trimEnd()).toMatch(expected);
  });
});

it.each([
  [witnessIn('London', databaseDesign()), '0s fail site London'],
  [replicaDesign(), '0s fail site North'],
  [witnessIn('North', replicaDesign({ replica: '' })), '0s fail site North'],
  [
    witnessIn('North', replicaDesign({ replica: '' })).replace('site = North  nodes = [N1]', ''),
    '0s force failover of Data to SouthSAN; 1h fail site North',
  ],
])('%#: restores on the way back what the steps take away, before it is needed', (design, actions) => {
  expect(notRestored(recoveryAfter(design, actions))).toEqual([]);
});
