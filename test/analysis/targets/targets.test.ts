import { expect, it } from 'vitest';
import { estimateAvailability } from '../../../src/analysis/availability/availability';
import { findCutSets } from '../../../src/analysis/availability/cut-sets';
import { FailureSimulator } from '../../../src/analysis/failures/simulator';
import type { Figure } from '../../../src/analysis/recovery/option';
import type { Scope } from '../../../src/model/tiers';
import { runToEnd } from '../../../src/util/slices';
import { clusterOf } from '../../support/design';
import { edited } from '../../support/infrastructure';
import { clinic, harbor, roleWithMachine, targetsVerdictOf } from '../../support/targets';

const copies = (names: string, design = clinic): string => `${design}server Vault { }
server Spare { memory = 24GB }
backup Daily { destination = Vault  restore_speed = 1Gbps }
replication Mirror { destination = Spare }
defaults { group { tier = Top  protected_by = [${names}] } }
`;
const [backup, replica, both] = [copies('Daily'), copies('Mirror'), copies('Mirror, Daily')];
const inSite = (design: string): string =>
  `${edited(design, ['64GB', '64GB  site = Main'])}site Main { mttr = 7h }\nsite Annex\n`;
const needing = (needs: string, design: string): string => edited(design, ['(FE1 or FE2) and SQL', needs]);
const pinned = (design: string): string =>
  edited(design, ['workload Charts', 'possible_owners = [C]  workload Charts']);
const guest =
  'guest_cluster Pair { members = [FE1, FE2]  quorum { witness = "pair" }  group Queue { generic_service Broker { online_time = 10s } } }';
const single = (contents: string): string =>
  copies(
    '',
    `cluster Solo\nnode A { memory = 64GB  mttr = 4h }\ntier Top { rto = 5h  rpo = 1h }\nvirtual_machine Records { host = A  memory = 4GB  tier = Top  ${contents} }\n`,
  );
const database = `${edited(harbor, ['GATE and LOGS', 'Orders'])}group Orders { owner = D1
  availability_group AG { online_time = 10s  replica D1  replica D2  replica H1 { mode = asynchronous  lag = 30s } } }`;

/** 100 GB are restored in 859 s. A virtual machine starts in 80 s, and with the workload in 260 s. */
// prettier-ignore
const cases: readonly (readonly [title: string, design: string, row: `${string} ${Scope}`, expected: string])[] = [
  ['the workload counts', clinic, 'Records component', 'met automatic C 521 0'],
  ['equal is met', edited(clinic, ['10m', '520500ms']), 'Records component', 'met automatic C 521 0'],
  ['one array', clinic, 'Records disaster', 'unrecoverable unrecoverable Array endless endless'],
  ['a pool', edited(clinic, ['sas', 'storage_spaces_direct']), 'Records disaster', 'unrecoverable unrecoverable Array endless endless'],
  ['no mttr', pinned(clinic), 'Records component', 'missed repair C mttr? 0'],
  ['a replica instead of the repair', pinned(replica), 'Records component', 'missed replication C 3860 300'],
  ['the slower way that loses nothing', edited(pinned(replica), ['10m', '5h'], ['node C {', 'node C { mttr = 4h']), 'Records component', 'met repair C 14661 0'],
  ['a server', needing('Lab', edited(clinic, ['Lab {', 'Lab { mttr = 5m'])), 'Records component', 'met repair Lab 300 0'],
  ['the high priority is restored first', backup, 'SQL disaster', 'met backup Array 22719 86400'],
  ['the last member decides', backup, 'Records disaster', 'met backup Array 24257 86400'],
  ['the used size', edited(backup, ['100GB', '1TB  used_size = 100GB']), 'SQL disaster', 'met backup Array 22719 86400'],
  ['a differencing disk', edited(backup, ['100GB', '100GB  used_size = 1GB  parent = "C:/ClusterStorage/Two/base.vhdx"']), 'SQL disaster', 'met backup Array 22719 86400'],
  ['a quick repair', edited(backup, ['6h', '1m']), 'SQL disaster', 'met backup Array 4719 86400'],
  ['no mttr before a restore', edited(backup, ['mttr = 6h', '']), 'SQL disaster', 'unknown backup Array mttr? 86400'],
  ['no speed', edited(backup, ['restore_speed = 1Gbps', '']), 'SQL disaster', 'unknown backup Array restore_speed? 86400'],
  ['no speed could be enough', edited(backup, ['restore_speed = 1Gbps', ''], ['12h', '5h']), 'SQL disaster', 'missed backup Array restore_speed? 86400'],
  ['no size of a higher priority', edited(backup, ['SQL.vhdx" { size = 100GB', 'SQL.vhdx" {']), 'FE1 disaster', 'unknown backup Array size? 86400'],
  ['a backup on the array', edited(backup, ['= Vault', '= Array']), 'SQL disaster', 'unrecoverable unrecoverable Array endless endless'],
  ['a backup in a virtual machine', edited(backup, ['= Vault', '= FE1']), 'SQL disaster', 'unrecoverable unrecoverable Array endless endless'],
  ['a shared disk', edited(backup, ['SQL.vhdx', 'SQL.vhds']), 'SQL disaster', 'unrecoverable unrecoverable Array endless endless'],
  ['replicas that just fit', replica, 'Records disaster', 'met replication Array 3860 300'],
  ['a replica that does not fit', edited(replica, ['24GB', '23GB']), 'FE1 disaster', 'missed replication Array endless 300'],
  ['a second replication', `${copies('Mirror, Fast')}replication Fast { destination = Vault  interval = 30s }`, 'SQL disaster', 'met replication Array 3860 300'],
  ['meets no target', `${edited(copies('Mirror, Fast'), ['24GB', '1GB'])}replication Fast { destination = Vault }`, 'SQL disaster', 'unknown replication Array second_replication? second_replication?'],
  ['takes the backup', edited(both, ['24GB', '23GB']), 'FE1 disaster', 'met backup Array 23398 86400'],
  ['a destination without a site', inSite(replica), 'SQL disaster', 'unknown replication Main site? site?'],
  ['beside one with a site', edited(inSite(both), ['Vault {', 'Vault { site = Annex']), 'SQL disaster', 'met backup Main 26319 86400'],
  ['a destination in the lost site', edited(inSite(replica), ['Spare {', 'Spare { site = Main']), 'SQL disaster', 'unrecoverable unrecoverable Main endless endless'],
  ['an NLB cluster', `${needing('Farm', replica)}nlb_cluster Farm { members = [FE1, FE2] }`, 'Records disaster', 'met replication Array 3680 300'],
  ['a role of a guest cluster', `${both}${guest}`, 'Queue disaster', 'met backup Array 23408 86400'],
  ['a backup in the rack of the nodes', `${edited(backup, ['64GB', '64GB  rack = R'], ['= Vault', '= Shelf'])}rack R\nstorage Shelf { kind = sas }`, 'SQL disaster', 'unrecoverable unrecoverable R endless endless'],
  ['a role without its domain', `${edited(backup, ['"2022"', '"2022"  domain_controllers = [FE1]'], ['owner = A', 'protected_by = []'])}group Docs { ip_address IP  network_name Docs { depends_on = IP }  resource Store { path = "C:/ClusterStorage/Two/d" } }`, 'Docs disaster', 'missed backup Array endless 86400'],
  ['a dependency on what is destroyed', `${backup}group Two { virtual_machine Back { memory = 1GB  protected_by = []  vhd "//Lab/a/b.vhdx" }  virtual_machine Front { memory = 1GB  depends_on = Back  vhd "C:/ClusterStorage/Two/f.vhdx" } }`, 'Front disaster', 'missed repair Lab endless 86400'],
  ['a drive of a guest that is not declared', backup + edited(guest, ['generic_service Broker {', 'resource Broker { path = "E:/data"']), 'Queue disaster', 'unknown backup Array files? files?'],
  ['off by design', `${edited(backup, ['12h', '1h'])}${roleWithMachine('Old', '', 'One', 'state = off')}`, 'Old disaster', 'met backup Array 25116 86400'],
  ['a member that is off', `${needing('Old', backup)}${roleWithMachine('Old', '', 'One', 'state = off')}`, 'Records component', 'missed repair - endless 0'],
  ['local drives', single('vhd "C:/a.vhdx"'), 'Records component', 'unrecoverable unrecoverable A endless endless'],
  ['and a replica', single('vhd "C:/a.vhdx"  protected_by = [Mirror]'), 'Records component', 'met replication A 3680 300'],
  ['no files', single(''), 'Records disaster', 'unknown none - files? files?'],
  ['a share that is not declared', single('vhd "//Far/vm/a.vhdx"'), 'Records disaster', 'unknown none - files? files?'],
  ['a file server', single('vhd "//Vault/vm/a.vhdx"'), 'Records disaster', 'unrecoverable unrecoverable Vault endless endless'],
  ['a forced failover', harbor, 'Records disaster', 'met administrator Dock 1311 420'],
  ['no lag', edited(harbor, ['lag = 7m', '']), 'Records disaster', 'unknown administrator Dock 1311 lag?'],
  ['any lag is above 0s', edited(harbor, ['lag = 7m', ''], ['1d', '0s']), 'Records disaster', 'missed administrator Dock 1311 lag?'],
  ['the alternative that is back first', edited(harbor, [' and ', ' or ']), 'Records disaster', 'met automatic Dock 341 0'],
  ['an availability group', database, 'Records disaster', 'met administrator Dock 1211 30'],
  ['steps follow at once', edited(database, ['20m', '20m  witness_site = Dock'], ['"harbor"', '"//Files/Witness"'], ['mode = asynchronous  lag = 7m', '']), 'Records disaster', 'met administrator Dock 1211 30'],
  ['too many disks to try', backup + Array.from({ length: 500 }, (_, at) => `disk D${at} { storage = Array }`).join('\n'), 'SQL disaster', 'unknown none - skipped? skipped?'],
];

function seconds({ ms, missing }: Figure): string {
  return missing ? `${missing.kind}?` : ms === Infinity ? 'endless' : String(Math.round(ms / 1000));
}

it.each(cases)('%s', (_, design, row, expected) => {
  const found = targetsVerdictOf(design).results.filter(({ holder, scope }) => `${holder.name} ${scope}` === row);
  expect(
    found.map(({ status, downtime: { option, fault }, dataLoss }) =>
      [status, option.method, fault?.name ?? '-', seconds(option.downtime), seconds(dataLoss.option.dataLoss)].join(
        ' ',
      ),
    ),
  ).toEqual([expected]);
});

it('the verdict says what it assumes and does not count', () => {
  expect(targetsVerdictOf(edited(replica, ['memory = 24GB', '']))).toMatchObject({
    notCounted: [{ kind: 'network', name: 'LAN' }, { kind: 'building' }],
    assumesReactionTime: true,
    copies: [{ name: 'Mirror' }],
    withoutMemory: [{ name: 'Spare' }],
  });
});

it('an application with alternatives on two disks is only down without both', () => {
  const simulator = new FailureSimulator(
    clusterOf(`${needing('FE1 or FE2', clinic)}defaults { disk { mtbf = 100d } }`),
  );
  const of = { kind: 'application', name: 'Records' } as const;
  const faults = [{ name: 'One' }, { name: 'Two' }];
  expect(runToEnd(findCutSets(simulator, { of, order: 2, kinds: ['disk'] })).sets).toMatchObject([faults]);
  expect(runToEnd(estimateAvailability(simulator, ['disk'])).subjects[0]).toMatchObject({
    subject: of,
    contributions: [{ faults }],
  });
});

it.each([
  ['shared', 'met'],
  ['local', 'missed'],
])('with only a replica and virtual_tpm = %s, the targets are %s', (tpm, status) => {
  const design = `${clinic.replace('tier = Top', '')}tier Slow { rto = 1d  rpo = 1h }
replication Out { destination = Lab }
${roleWithMachine('Vault', 'owner = A  tier = Slow  protected_by = [Out]', 'One', `generation = 2  virtual_tpm = ${tpm}`)}`;
  expect(targetsVerdictOf(design).status).toBe(status);
});
