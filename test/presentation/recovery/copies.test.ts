/** The ways back from replicas and backups, in the result of a run and in the runbook. */
import { describe, expect, it } from 'vitest';
import { layOut } from '../../../src/cli/terminal/layout';
import { recoveryLines } from '../../../src/presentation/recovery/text';
import { writeRunbook } from '../../../src/presentation/report/report';
import { runToEnd } from '../../../src/util/slices';
import { exampleText } from '../../diagram/examples';
import { clusterOf } from '../../support/design';
import { recoveryAfter } from './designs';

const office = exampleText('small-business').replace(/^scenario [^]*/m, '');
const singleHost = String.raw`cluster C { version = "2022" }
node A { memory = 64GB }
server B
replication R { destination = B  interval = 30s }
virtual_machine V { host = A  memory = 1GB  protected_by = [R]  vhd "C:\v.vhdx" }`;
const pool = office
  .replace('kind = sas', 'kind = storage_spaces_direct')
  .replace('witness = Quorum', 'witness = "cloud"');
const array = '0s fail storage Array';

describe('the result of a run', () => {
  it.each([
    [
      'a replica',
      office,
      array,
      /Application Orders is back after about 1 h 2 min, and can lose 5 min of data\.\s+SQL and ERP are/,
    ],
    // 800 GB at 500 Mbit/s take 13,744 s, and 860 GB 14,775 s.
    [
      'priorities in turn',
      office,
      array,
      /FILES is .*1 d to repair, 3 h 50 min to restore.*\s+PRINT is .*4 h 7 min to restore/,
    ],
    [
      'replicas before the repair',
      office,
      array,
      /Fail over to the replicas if the repair would take too long\. Repair/,
    ],
    ['no speed', office.replace('restore_speed = 500Mbps', ''), array, /at least 1 d .*how fast Nightly/],
    ['no repair time', office.replace('mttr = 1d', ''), array, /FILES is back after at least 4 h.*repair of Array/],
    ['a small server', office.replace('64GB', '40GB'), array, /Restore backup [^]*ERP is back[^]*FILES is back/],
    ['a lost backup', office, `${array}; 0s fail server NAS`, /no copy left of FILES and PRINT\./],
    ['assumptions', singleHost, '0s fail node A', /30 s of data[^]*reaction_time is 1 h and B has enough memory/],
    [
      'no memory',
      singleHost.replace('server B', '$& { memory = 512MB }'),
      '0s fail node A',
      /V does not start: B has 512 MB too little memory/,
    ],
  ])('with %s', (_, design, actions, expected) => {
    expect(layOut(recoveryLines(recoveryAfter(design, actions))).trimEnd()).toMatch(expected);
  });

  it('has no copy for what is repaired', () => {
    expect(recoveryAfter(office, `${array}; 1m repair storage Array; 1h offline group SQL`).copies).toEqual([]);
  });
});

describe('the runbook', () => {
  it.each([
    [
      'stops the originals first',
      office,
      /Stop-ClusterGroup[^]*Start-VMFailover -VM \$vms\n[^]*-AsReplica[^]*-Prepare[^]*-AsTest/,
    ],
    ['lists the turns', office, /Site Main \| 1 \| FILES \| 800 GB \| 3 d 4 h \|\n.* 2 \| PRINT/],
    ['warns of cancelling', office, /Stop-VMFailover once clients have worked: it discards/],
    ['names the account of the broker', office, /Replica Broker needs a computer account/],
    ['keeps the order of starts', office.replace('group SQL {', '$& starts_after = [PRINT] '), /Start SQL after PRINT/],
    [
      'has no commands for another product',
      office.replace(/replication \w+ \{/, '$& method = other '),
      /^(?![^]*-VMFailover)[^]*\| 1 \| SQL \|\n\| 2 \| ERP/,
    ],
    [
      'refers to the copies',
      office,
      /First see “Fail over to the replicas on STANDBY”\. Repair site Main\. Then see “Restore/,
    ],
    [
      'says which replica does not fit',
      office.replace('64GB', '40GB'),
      /ERP does not start: STANDBY has \d+ GB too little/,
    ],
    [
      'leaves a replica that does not fit out of the commands',
      office.replace('64GB', '40GB'),
      /leaves out ERP, because STANDBY has too little memory[^#]*\$names = @\('SQL'\)/,
    ],
    [
      'lists a server that an application needs',
      `${office}server Gate\napplication Lab { needs = Gate }`,
      /Server Gate \| Lab stays down\. \| Repair server Gate/,
    ],
    [
      'starts the controller that has a replica first',
      office.replace(/domain_controllers = .*/, '').replace(/^cluster .*\{/m, '$& domain_controllers = [FILES, ERP] '),
      /\$names = @\('ERP', 'SQL'\)/,
    ],
    [
      'lists roles with other names',
      office.replace('group ERP', 'group Books'),
      /\$roleOf = @\{\n +'SQL' = 'SQL'\n +'ERP' = 'Books'[^]*-in \$roleOf\[\$names\]/,
    ],
    ['does not start what is off', office.replace('memory = 16GB', '$&  state = off'), /\$staysOff = @\('ERP'\)/],
    [
      'restores the only controller first',
      office
        .replace('64GB', '40GB')
        .replace(/domain_controllers = .*/, '')
        .replace(/^cluster .*\{/m, '$& domain_controllers = [FILES] '),
      /^(?![^]*First see)[^]*restore FILES before you start SQL and ERP: see “Restore backup[^#]*\nRead-Host .*\n.*Start-VM/,
    ],
    [
      'starts what waits for no restore',
      office.replace(/starts_after = .*/g, '').replace('group ERP {', '$& starts_after = [PRINT] '),
      /\$waiting = @\('ERP'\)\n.*-notin \$waiting.*\nRead-Host/,
    ],
    ['covers a pool', pool, /\| Storage Array.* \| SQL and ERP are back/],
    [
      'needs no cluster for a single host',
      singleHost,
      /^(?![^]*(?:Get-Cluster|Broker))[^]*-AutomaticStartAction Nothing/,
    ],
  ])('%s', (_, design, expected) => {
    expect(runToEnd(writeRunbook(clusterOf(design), ''))).toMatch(expected);
  });
});
