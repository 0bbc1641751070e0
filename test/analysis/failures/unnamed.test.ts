/** Designs that leave out files, places or networks, and choices that no design can make. */
import { expect, it } from 'vitest';
import { possibleFaults } from '../../../src/analysis/failures/faults';
import { FailureSimulator } from '../../../src/analysis/failures/simulator';
import { runResult } from '../../../src/analysis/result/result';
import { verdictForRun } from '../../../src/analysis/result/verdict';
import { faultKinds } from '../../../src/model/kinds';
import { formatAction } from '../../../src/presentation/verdict';
import { runOf } from '../../simulation/support';
import { clusterOf } from '../../support/design';

const head = (
  a = '',
  b = '',
  witness = '"account"',
): string => `cluster C { version = "2022"  quorum { witness = ${witness} } }
node A { memory = 64GB  ${a} }
node B { memory = 64GB  ${b} }
storage SAN { kind = sas }`;

const volume = (name: string, storage = 'SAN'): string =>
  `\ndisk ${name} { storage = ${storage}  shared_volume = true  volume "C:\\ClusterStorage\\${name}" }`;

const vm = (name: string, contents = ''): string =>
  `\ngroup ${name} { owner = A  virtual_machine ${name} { memory = 4GB  ${contents} } }`;

const sql = '\ngroup SQL { owner = A  resource Engine { type = "SQL Server" } }';
const [one, two] = [head() + volume('One'), head() + volume('One') + volume('Two')];
const twoStorages = `${one}\nstorage NAS { kind = smb }`;
const onOne = vm('V', 'vhd "C:\\ClusterStorage\\One\\v.vhdx"');
const places = '\nsite East\nsite West\nrack R1';

const team = 'adapter P1 { switch = S  networks = [LAN] }  adapter P2 { switch = S  networks = [LAN] }';
const uneven = (a: string, b: string): string => `${head(a, b, 'Quorum')}
switch S
network LAN { virtual_switches = [External] }
disk Quorum { storage = SAN }${volume('One')}${onOne.replace('4GB', '4GB  virtual_switches = [External]')}`;

// prettier-ignore
it.each<readonly [what: string, design: string, fault: string, down: string, notTested: string]>([
  ['a machine without files is on the only volume', one + vm('V'), 'disk One', 'V', ''],
  ['so is SQL Server', one + sql, 'storage SAN', 'SQL', ''],
  ['of two volumes, it is on their storage', two + vm('V'), 'storage SAN', 'V', ''],
  ['but on which is unknown', two + vm('V') + sql, 'disk Two', '', 'V SQL'],
  ['of two storages, too', twoStorages + vm('V'), 'storage NAS', '', 'V'],
  ['also beside one that stays down', two + onOne + vm('W'), 'disk One', 'V', 'W'],
  ['what needs it is not tested either', `${two}${vm('V')}\nnlb_cluster Web { members = [V] }`, 'disk One', '', 'V Web'],
  ['a machine outside the cluster can be on a local drive', `${one}\nvirtual_machine L { host = A  memory = 1GB }`, 'disk One', '', 'L'],
  ['a storage without disks can hold them', head() + vm('V') + sql, 'storage SAN', '', 'V SQL'],
  ['a share without a path is on the only volume', `${one}\ngroup Files { file_share Home }`, 'disk One', 'Files', ''],
  ['a storage that they may be on has one node', twoStorages.replace('sas', 'sas  nodes = [A]') + vm('V'), 'node A', '', 'V'],
  ['or is behind a link', `${twoStorages.replace('sas', 'sas  site = East').replace('A {', 'A { site = West').replace('B {', 'B { site = East')}${places}${vm('V')}`, 'link East to West', '', 'V'],
  ['or behind a network', `${twoStorages.replace('smb', 'smb  networks = [SMB]')}\nnetwork LAN\nnetwork SMB { role = none }${vm('V')}`, 'network SMB', '', 'V'],
  ['or behind a switch', `${twoStorages.replace('smb', 'smb  switches = [S]')}\nswitch S${vm('V')}`, 'switch S', '', 'V'],
  ['a server with the files of others can hold them', `${one}\nserver FS${vm('V')}${vm('W', 'vhd "\\\\FS\\VMs\\w.vhdx"')}`, 'server FS', 'W', 'V'],
  ['a script says nothing about the data of SQL Server', one + sql.replace('resource', 'generic_script Job { script_file_path = "C:\\a.vbs" }  resource'), 'disk One', 'SQL', ''],
  ['an instance in a guest cluster has files, too', `${two}${onOne}\nguest_cluster GC { members = [V]  group DB { resource Engine { type = "SQL Server" } } }`, 'disk Two', '', 'GC'],
  ['a folder on a drive that no node has', one + sql.replace('" }', '"  path = "S:\\Data" }'), 'node B', 'SQL', ''],
  ['a storage without networks needs the uplink of its switch', `${one.replace('sas', 'sas  switches = [S]')}\nswitch S { uplinks = [Core] }\nswitch Core${onOne}`, 'switch Core', '', 'V'],
  ['nodes are tested without files', two + vm('V'), 'node A', '', ''],
  ['a file on a volume that is not declared', head() + onOne, 'node B', 'V', ''],
  ['a node without a site can be in any', head('site = East') + places + vm('V'), 'site West', '', 'V'],
  ['one without a rack, too', head('site = East', 'site = West') + places + vm('V'), 'rack R1', '', 'V'],
  ['an address is on the only client network', `${head()}\nnetwork LAN\nnetwork Back { role = cluster }\ngroup Web { ip_address Address }`, 'network LAN', 'Web', ''],
  ['the first node owns the witness', uneven('adapter P1 { switch = S  networks = [LAN] }', team), 'adapter P1 on A', 'V', ''],
  ['and so can the second', uneven(team, 'adapter P1 { switch = S  networks = [LAN] }'), 'adapter P1 on B', 'V', ''],
])('%s', (_, design, fault, down, notTested) => {
  const cluster = clusterOf(design);
  const faults = possibleFaults(cluster, faultKinds).filter(({ kind, name }) => `${kind} ${name}` === fault);
  const outcome = new FailureSimulator(cluster).fail(faults);
  const run = runOf(cluster, outcome.actions.map(formatAction));
  for (const one of [outcome, runResult(cluster, run).outcome])
    expect([one.down, one.notTested].map((some) => some.map(({ name }) => name).join(' '))).toEqual([down, notTested]);
  expect(verdictForRun(cluster, run).mark).toBe(down ? 'red' : notTested ? 'amber' : 'green');
});

it.each([[['0s fail storage NAS', '1h repair storage NAS']], [['0s disconnect node A from storage NAS']]])(
  'a run is amber if it takes what is not tested, even for a while: %j',
  (actions) => {
    const cluster = clusterOf(twoStorages + vm('V'));
    expect(verdictForRun(cluster, runOf(cluster, actions)).mark).toBe('amber');
  },
);
