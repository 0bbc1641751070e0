/** The four steps of a recovery plan. */
import { describe, expect, it } from 'vitest';
import { estimateAvailability } from '../../../src/analysis/availability/availability';
import { FailureSimulator } from '../../../src/analysis/failures/simulator';
import { databasesOnLocalDrives } from '../../../src/analysis/failures/unknown-databases';
import { findDamage } from '../../../src/analysis/recovery/plan/damage';
import { findRecoveryMethods, type CopyLeft } from '../../../src/analysis/recovery/plan/methods';
import type { Member } from '../../../src/model/applications';
import { dataOwnersOf } from '../../../src/model/copies';
import { DestroyedData } from '../../../src/model/needs/data';
import { pageRemedies } from '../../../src/presentation/remedies/pages';
import { runToEnd } from '../../../src/util/slices';
import { clusterOf, designOf } from '../../support/design';
import { gridOf } from '../../support/grid';
import { faultsNamed, planAfter } from '../../support/plan';
import { remediesIn } from '../../support/remedies';
import { roleWithMachine, targetsOutputOf, targetsVerdictOf } from '../../support/targets';

/** `Daily` restores 100 GB in 859 s, and `Quick` in half of that. A virtual machine starts in 80 s. */
function designWith(text: string, settings = ''): string {
  return `cluster C { version = "2022"  ${settings}  quorum { witness = "account" } }
network LAN
site Main { mttr = 10h }
site Away
node N1 { memory = 64GB  site = Main  mttr = 2h }
node N2 { memory = 64GB  site = Main  mttr = 2h }
storage Array { kind = sas  site = Main  mttr = 1h }
storage Luns { kind = iscsi  site = Main  mttr = 1h }
disk One { storage = Array  size = 300GB  shared_volume = true  volume "C:/ClusterStorage/One" }
server Vault { site = Away }
server Spare { site = Away  memory = 12GB }
backup Daily { destination = Vault  restore_speed = 1Gbps }
backup Quick { destination = Vault  restore_speed = 2Gbps  interval = 1h }
backup Other { destination = Spare  restore_speed = 1Gbps }
replication Live { destination = Spare }
tier Gold { rto = 90m  rpo = 1d }
tier Rest { rto = 9d  rpo = 1d }
${text}`;
}

const vm = (name: string, copies = 'Daily', role = '', machine = ''): string =>
  `${roleWithMachine(name, `protected_by = [${copies}]  ${role}`, 'One', machine)}\n`;
const server = (attributes: string): string =>
  `server S { site = Main  ${attributes} }\napplication App { needs = S }\n`;
const at = (path: string, role = ''): string =>
  `group B { ${role}  virtual_machine B { memory = 1GB  vhd "${path}" { size = 10GB } } }`;
const guest = (contents: string, machine = ''): string =>
  `${vm('A', 'Daily', '', machine)}${vm('B', 'Daily', '', machine)}guest_cluster G { members = [A, B]  ${contents} }`;
const database = (copies: string): string =>
  guest(
    `group R { owner = A  protected_by = [${copies}]  availability_group AG { data_size = 200GB  replica A  replica B } }`,
  );
const sharedDisk = guest(
  'group R { protected_by = [Daily]  generic_service Store }',
  'vhd "C:/ClusterStorage/One/d.vhds" { size = 100GB }',
);
const diskRole = (role: string): string =>
  `disk Two { storage = Array  size = 100GB }\ngroup F { ${role}  physical_disk Two }\n`;
const voters = (contents: string): string =>
  `${vm('A', 'Daily', 'priority = high') + vm('B') + vm('D')}guest_cluster G { ${contents} }\n`;
const store = 'group R { generic_service Store { online_time = 10s } }';
const tpm = 'generation = 2  virtual_tpm = local';

function destroyedBy(text: string, fault: string): DestroyedData {
  const cluster = clusterOf(designWith(text));
  return new DestroyedData(cluster, faultsNamed(cluster, [fault]));
}

function listed<T>(
  found: ReadonlyMap<Member, T>,
  wordsOf: (value: T) => readonly (string | number | false | undefined)[],
): string {
  return [...found]
    .map(([{ name }, value]) => [name, ...wordsOf(value)].filter(Boolean).join(' '))
    .sort()
    .join(', ');
}

describe('whose data is destroyed', () => {
  // prettier-ignore
  it.each([
    ['a volume', vm('A'), 'storage Array', 'A destroyed'],
    ['a role with only a disk', `${diskRole('')}application App { needs = F }`, 'storage Array', 'F destroyed'],
    ['a spare disk', diskRole(''), 'storage Array', ''],
    ['only a node', vm('A'), 'node N1', ''],
    ['a share', vm('A') + at('//A/s/b.vhdx'), 'storage Array', 'A destroyed, B inside'],
    ['a local drive', at('C:/b.vhdx', 'owner = N1'), 'node N1', 'B destroyed'],
    ['that of any node', at('C:/b.vhdx'), 'node N1', 'B unknown owner'],
    ['that of all nodes', at('C:/b.vhdx'), 'site Main', 'B destroyed'],
    ['a drive that is not declared', at('D:/b.vhdx', 'owner = N1'), 'node N1', 'B unknown files'],
    ['a server alone', server(''), 'server S', ''],
    ['a server with its site', server('protected_by = [Daily]'), 'site Main', 'S destroyed'],
    ['no word about its backup', server(''), 'site Main', 'S unknown protected_by'],
    ['a server without data', server('data_size = 0GB'), 'site Main', ''],
    ['a server with files', server('') + at('//S/s/b.vhdx'), 'site Main', 'B destroyed'],
    ['with files and a size', server('data_size = 1TB') + at('//S/s/b.vhdx'), 'site Main', 'B destroyed, S unknown protected_by'],
    ['with files and a backup', server('protected_by = [Daily]') + at('//S/s/b.vhdx'), 'site Main', 'B destroyed, S destroyed'],
    ['the storage of a guest cluster', guest('storage = [Luns]'), 'storage Luns', 'G destroyed'],
    ['a shared virtual hard disk', sharedDisk, 'storage Array', 'A destroyed, B destroyed, R destroyed'],
    ['SQL Server on such a disk', sharedDisk.replace('generic_service Store', 'resource SQL { type = "SQL Server" }'), 'storage Luns', ''],
    ['a database with a local path', 'group R { owner = N1  availability_group AG { replica N1  replica N2 }  resource Files { path = "C:/db" } }', 'node N1', ''],
    ['a database in the members', database(''), 'storage Array', 'A destroyed, B destroyed, R inside'],
  ])('%s', (_, text, fault, expected) => {
    expect(listed(findDamage(destroyedBy(text, fault), fault.startsWith('node') ? 'component' : 'disaster'), ({ data, missing }) => [data, missing?.kind])).toBe(expected);
  });
});

describe('the ways of a service', () => {
  // prettier-ignore
  it.each([
    ['intact data is not restored', vm('A', 'Live, Daily'), 'node N1', 'A wait Live'],
    ['destroyed data', vm('A', 'Live, Daily'), 'storage Array', 'A Live Daily'],
    ['a lost copy', `${vm('A', 'Near')}backup Near { destination = Luns }`, 'site Main', 'A'],
    ['certificates that are left', vm('A', 'Live, Daily', 'owner = N1', tpm), 'storage Array', 'A Live local_tpm Daily'],
    ['certificates that are lost', vm('A', 'Daily', 'owner = N1', tpm), 'site Main', 'A Daily local_tpm'],
    ['another product beside Hyper-V', `${vm('A', 'Cloud, Live')}replication Cloud { destination = Vault  method = other }`, 'site Main', 'A Cloud Live'],
    ['a guest role with a backup', database('Quick'), 'storage Array', 'A Daily, B Daily, R Quick'],
    ['and without', database(''), 'storage Array', 'A Daily, B Daily, R wait'],
  ])('%s', (_, text, fault, expected) => {
    const destroyed = destroyedBy(text, fault);
    const ways = findRecoveryMethods(destroyed, findDamage(destroyed, 'disaster'), dataOwnersOf(destroyed.cluster));
    const wordsOf = ({ copy, cannotStart, missing }: CopyLeft) => [copy.name, cannotStart, missing?.kind];
    expect(listed(ways, ({ canWait, replicas, backups }) => [canWait && 'wait', ...[...replicas, ...backups].flatMap(wordsOf)])).toBe(expected);
  });
});

describe('the turns, and the seconds after the repair at which they end', () => {
  const [gold, rest] = [vm('A', 'Daily', 'tier = Gold'), vm('B', 'Daily', 'tier = Rest')];
  // prettier-ignore
  it.each([
    ['by RTO', vm('D') + rest + gold, '', 'A 859, B 1718, D 2577'],
    ['by priority first', gold + vm('B', 'Daily', 'priority = high'), '', 'B 859, A 1718'],
    ['the RTO of an application', `${vm('A') + rest}application App { needs = A  tier = Gold }`, '', 'A 859, B 1718'],
    ['what is waited for', vm('A', 'Daily', 'tier = Gold  starts_after = [D]') + rest + vm('D'), '', 'A+D 1718, B 2577'],
    ['all controllers', gold + rest + vm('D') + vm('E'), 'domain_controllers = [D, E]', 'A+D+E 2577, B 3436'],
    ['unless one runs', gold + vm('D'), 'domain_controllers = [D, Vault]', 'A 859, D 1718'],
    ['one destination', vm('A') + vm('B', 'Quick'), '', 'A+B 1288'],
    ['two destinations', vm('A') + vm('B', 'Other'), '', 'A 859, B 859'],
    ['the shorter queue', gold + vm('B', 'Daily, Other'), '', 'A 859, B 859'],
    ['a volume once', `${gold}group R { protected_by = [Daily]  resource Store { path = "C:/ClusterStorage/One/r" } }`, '', 'A 859, R 2577'],
    ['after the share that it is written to', vm('A') + at('//A/s/b.vhdx', 'protected_by = [Other]') + vm('D', 'Other', 'priority = low'), '', 'A 859, B 1025, D 1884'],
    ['with the share in the same backup', vm('A') + at('//A/s/b.vhdx', 'protected_by = [Daily]'), '', 'A+B 859'],
    ['files that are larger than their host', vm('A') + at('//A/s/b.vhdx', 'protected_by = [Daily]').replace('10GB', '200GB'), '', 'A+B 1718'],
    ['also without a backup of their own', vm('A') + at('//A/s/b.vhdx').replace('10GB', '200GB'), '', 'A 1718'],
    ['a shared disk once', sharedDisk, '', 'A+B+R 2577'],
    ['the replica that does not fit', vm('A', 'Live, Daily') + vm('B', 'Live, Daily', 'tier = Gold'), '', 'A 859'],
    ['not what never runs', vm('A') + vm('B').replace('8GB', '1TB'), '', 'A 859'],
  ])('%s', (_, text, settings, expected) => {
    const turns = planAfter(clusterOf(designWith(text, settings)), ['storage Array']).restores;
    expect(turns.map(({ restores, end }) => `${restores.map(({ holder }) => holder.name).join('+')} ${Math.round(end.ms / 1000) - 3600}`).join(', ')).toBe(expected);
  });
});

describe('when a service serves, in seconds, and the minutes that it loses', () => {
  // prettier-ignore
  it.each([
    ['waiting passes on no loss', vm('A', 'Live', 'starts_after = [B]') + vm('B'), '', 'A replication 4619 5, B backup 4539 1440'],
    ['the first controller', vm('A', 'Live') + vm('B', 'Quick') + vm('D', 'Other'), 'domain_controllers = [B, D]', 'A replication 4189 5, B backup 4109 60, D backup 4539 1440'],
    ['what never returns', vm('A', 'Live') + vm('B', ''), 'domain_controllers = [B]', 'A replication Infinity 5, B unrecoverable Infinity Infinity'],
    ['files return with their share', vm('A') + at('//A/s/b.vhdx'), '', 'A backup 4539 1440, B backup 4619 1440'],
    ['a replica needs no share', vm('A') + at('//A/s/b.vhdx', 'protected_by = [Live]'), '', 'A backup 4539 1440, B replication 3680 5'],
    ['a majority of the members', voters(`members = [A, B, D]  ${store}`), '', 'A backup 4539 1440, B backup 6257 1440, D backup 6257 1440, R backup 6267 1440'],
    ['a witness that is left', voters(`members = [A, B]  quorum { witness = "cloud" }  ${store}`), '', 'A backup 4539 1440, B backup 6257 1440, D backup 6257 1440, R backup 4549 1440'],
    ['a witness that is restored', voters(String.raw`members = [A, B]  quorum { witness = "\\D\w" }  ${store}`), '', 'A backup 4539 1440, B backup 6257 1440, D backup 6257 1440, R backup 6267 1440'],
    ['a cycle', vm('A') + vm('B', 'Daily', 'starts_after = [A]'), 'domain_controllers = [B]', 'A backup cycle 1440, B backup cycle 1440'],
    ['a way out of it', vm('A') + vm('B', 'Daily', 'starts_after = [A]') + vm('D', 'Live'), 'domain_controllers = [B, D]', 'A backup 5398 1440, B backup 5478 1440, D replication 3680 5'],
    ['a guest role with a backup', database('Quick'), '', 'A backup 6257 1440, B backup 6257 1440, R backup 6267 60'],
    ['one whose storage is left', guest('storage = [Luns]  group R { generic_service Store { online_time = 10s } }'), '', 'A backup 5398 1440, B backup 5398 1440, R backup 5408'],
  ])('%s', (_, text, settings, expected) => {
    const { planned } = planAfter(clusterOf(designWith(text, settings)), ['storage Array']);
    expect(listed(planned, ({ method, downtime, dataLoss }) => [method, downtime.missing?.kind ?? Math.round(downtime.ms / 1000), dataLoss.ms / 60_000])).toBe(expected);
  });
});

describe('the hours until a service is back after the loss of its site', () => {
  const large = server('protected_by = [Other]  data_size = 4200GB');
  const backupMachine = `storage Far { kind = iscsi  site = Away }
disk Two { storage = Far  shared_volume = true  volume "C:/ClusterStorage/Two" }
backup Inner { destination = V  restore_speed = 1Gbps }
${roleWithMachine('V', '', 'Two', 'boot_time = 1h')}`;
  // prettier-ignore
  it.each([
    ['a witness server that is restored', large + vm('A') + vm('B', 'Other') + String.raw`guest_cluster G { members = [A, B]  quorum { witness = "\\S\w" }  ${store} }`, 'R', 20],
    ['a share on such a server', large + at('//S/s/b.vhdx', 'protected_by = [Daily]').replace('10GB', '420GB'), 'B', 21],
    ['a share on one that no application needs', `server S { site = Main  protected_by = [Other]  data_size = 4200GB }\n${at('//S/s/b.vhdx', 'protected_by = [Daily]').replace('10GB', '420GB')}`, 'B', 21],
    ['a backup in a virtual machine', vm('A', 'Inner') + backupMachine, 'A', 11],
  ])('%s', (_, text, service, expected) => {
    const { planned } = planAfter(clusterOf(designWith(text)), ['site Main']);
    expect(listed(planned, ({ downtime }) => [Math.floor(downtime.ms / 3_600_000)]).split(', ')).toContain(`${service} ${expected}`);
  });
});

describe('what reads the plan', () => {
  const tight = 'tier Tight { rto = 1h  disaster_rto = 620m  disaster_rpo = 1d }\n';
  // prettier-ignore
  it.each([
    [vm('A', 'Daily', 'tier = Rest'), '', 'Main is repaired or replaced within 10 h.\n  - Daily restores from Vault at 1 Gbps.'],
    [vm('A', 'Live', 'tier = Gold'), '', 'An administrator has done the manual steps within 1 h of the failure. That is the default of reaction_time.\n  - Spare has 8 GB of memory free for replicas.'],
    [tight + vm('A', 'Daily', 'tier = Tight'), 'growth = 10', 'After 10% growth, the restores would still be in time.'],
    [tight + vm('A', 'Daily', 'tier = Tight'), 'growth = 50', 'After 50% growth, the restores would be too late for A.'],
    [vm('A', 'Live, Daily', 'tier = Gold') + vm('B', 'Live', 'tier = Gold'), '', 'It is restored from Daily. Its replica cannot start: Spare has 4 GB too little memory for all the replicas that start in the same turn.'],
    [vm('A', 'Live', 'tier = Gold') + vm('B', ''), 'domain_controllers = [B]', 'It cannot start before B, which does not come back.'],
    [`${vm('A')}server S { site = Away  mttr = 1m }\napplication App { needs = S or A  tier = Gold }`, 'domain_controllers = [A]', 'Every domain controller is destroyed, and the first is back after 10 h 16 min.'],
    [`${vm('A', 'Live', 'tier = Gold')}application App { needs = A }`, '', 'Without a tier, and not judged: App.'],
    [vm('A', 'Daily', 'tier = Gold  priority = no_auto_start'), '', 'The design does not say whether A runs'],
    [`${voters('members = [A, B, D]')}application App { needs = G  tier = Gold }`, '', '10 h 45 min'],
    [`${vm('A', 'Live', 'tier = Gold')}server S`, 'domain_controllers = [S]', 'S has no site, so it counts as running after the loss of any site.'],
    [vm('A', 'Live', 'tier = Gold  starts_after = [F]') + diskRole('protected_by = [Daily]'), '', 'It cannot start before F is back.'],
    [vm('A', 'Daily', 'tier = Gold') + server('mttr = 20h'), '', 'site Main is replaced: 20 h'],
    [`${vm('A')}server S { site = Away  mttr = 1m }\napplication App { needs = S or A  tier = Gold }`, 'domain_controllers = [A]', 'Gold  unknown'],
    [`${vm('A', 'Daily', 'tier = T')}tier T { rto = 1h  rpo = 1d  disaster_rto = 1h }`, '', 'if site Main is lost.\nTargets are also missed if Array fails.'],
    [server('mttr = 1h') + at('//S/s/b.vhdx', 'protected_by = [Daily]  tier = Rest'), 'domain_controllers = [S]', 'Set protected_by in the server.'],
    [`${server('mttr = 1h')}application Files { needs = S  tier = Rest }`, '', 'or data_size = 0GB if it holds no data.'],
  ])('the answer %#', (text, settings, expected) => {
    expect(targetsOutputOf(designWith(text, settings))).toContain(expected);
  });

  it.each([
    ['an availability group', database('Daily'), true],
    ['an instance', guest('group R { resource SQL { type = "SQL Server" } }'), false],
    ['a shared disk', sharedDisk.replace('generic_service Store', 'resource DB { type = "Other" }'), false],
  ])('whether the data of a guest counts as on local drives: %s', (_, text, expected) => {
    expect(databasesOnLocalDrives(clusterOf(designWith(text))).length > 0).toBe(expected);
  });

  it('only replicas that fit are offered', { tags: 'slow' }, () => {
    const design = designOf(designWith(vm('A', 'Daily', 'tier = Rest') + vm('B', ''), 'domain_controllers = [B]'));
    expect(remediesIn(pageRemedies(design, { page: 'targets' })).map(({ title }) => title)).toContain('Add B to Live');
  });

  it('another order is offered before hardware', { tags: 'slow' }, () => {
    const design = designOf(designWith(tight + vm('A', 'Daily', 'tier = Tight') + vm('B', 'Daily', 'priority = high')));
    expect(remediesIn(pageRemedies(design, { page: 'targets' }))[0]).toMatchObject({
      title: 'Give B the priority medium',
      passes: true,
    });
  });

  it.each([
    ['1d', true],
    ['0s', false],
  ])('with an RPO of %s, Availability takes the replica: %s', (rpo, needsAdministrator) => {
    const text = designWith(`tier T { rto = 1d  rpo = ${rpo} }\n${vm('A', 'Live', 'tier = T')}`).replace(
      'mttr = 1h',
      'mttr = 9h  mtbf = 365d',
    );
    const { subjects } = runToEnd(estimateAvailability(new FailureSimulator(clusterOf(text)), ['storage']));
    expect(subjects[0]?.contributions).toMatchObject([{ needsAdministrator }]);
  });

  it('the grid counts the workload, the RTO and the copy', () => {
    const { columns } = gridOf(
      designWith(`tier T { rto = 7m }\n${vm('A', 'Live', 'owner = N1  tier = T', 'workload W { online_time = 3m }')}`),
    );
    const cells = columns
      .filter(({ kind }) => kind === 'node' || kind === 'storage')
      .flatMap((column) => [...column.cells.values()]);
    expect(cells).toMatchObject([
      { tone: 'red', figures: { downtime: { ms: 520_500 } } },
      { downtime: { option: { method: 'replication' } }, figures: { downtime: { ms: 3_860_000 } } },
    ]);
  });
});

it('after a repair, an application does not wait for the rest of the role of its resource', () => {
  const downtimeWith = (agentTime: string): number | undefined =>
    targetsVerdictOf(`cluster C  node A { memory = 8GB  mttr = 8h }
      group SQL { generic_service Server  generic_service Agent { depends_on = Server  online_time = ${agentTime} } }
      application Office { needs = Server  tier = Top }  tier Top { rto = 1d }`).results[0]?.downtime.option.downtime
      .ms;
  expect(downtimeWith('2s')).toBeLessThan(Infinity);
  expect(downtimeWith('2m')).toBe(downtimeWith('2s'));
});
