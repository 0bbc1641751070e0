import { describe, expect, it } from 'vitest';
import { assumptionsOf } from '../../../src/analysis/failures/assumptions';
import { possibleFaults } from '../../../src/analysis/failures/faults';
import { FailureSimulator } from '../../../src/analysis/failures/simulator';
import { untestedAmong } from '../../../src/analysis/failures/untested';
import { findRecovery } from '../../../src/analysis/recovery/recovery';
import { runResult } from '../../../src/analysis/result/result';
import { verdictForRun } from '../../../src/analysis/result/verdict';
import { addressInstructions } from '../../../src/presentation/recovery/addresses';
import { designVerdict } from '../../../src/presentation/tolerance/design-verdict';
import { runOf } from '../../simulation/support';
import { clusterOf } from '../../support/design';

const head = 'cluster C { version = "2022"  quorum { witness = "account" } }';
const base = `${head}
network LAN { subnet = "10.0.0.0/24"  virtual_switches = ["Guests"] }
network Heartbeat { subnet = "10.0.1.0/24"  role = cluster }
node A { memory = 64GB }
node B { memory = 64GB }
storage SAN { kind = fibre_channel }
`;
const machine = (name: string, inGroup = '', inMachine = '') =>
  `group ${name} { ${inGroup}  virtual_machine ${name} { memory = 4GB  virtual_switches = ["Guests"]  ${inMachine} } }\n`;
const files = `disk Data { storage = SAN  volume "S:" }
group Files { owner = A  physical_disk Data  ip_address IP { address = "10.0.0.5" } }\n`;
const volumes = 'disk V1 { storage = SAN  shared_volume = true }\ndisk V2 { storage = SAN  shared_volume = true }\n';
const guest = (storage = '') => `${volumes}${machine('G1', 'owner = A')}${machine('G2', 'owner = B')}
guest_cluster Inner { members = [G1, G2]  ${storage}  quorum { witness = "inner" }
  group SQL { owner = G1  resource Engine { type = "SQL Server" } } }`;
const namesOf = (all: readonly { readonly name: string }[]) => all.map(({ name }) => name);

describe('what is down', () => {
  // prettier-ignore
  it.each([
    [['1s fail disk Data'], files, ['Files 1000']],
    [['1s disconnect node A from storage SAN'], files, ['Files 1000']],
    [['1s disconnect node A from network LAN', '2s fail network Heartbeat'], files, ['Files 1000']],
    [['1s fail disk Data', '3s fail node A'], files, ['Files 1000']],
    [['1s fail disk Data', '2s repair disk Data', '3s fail node A'], files, ['Files 3000']],
    [['1s disconnect node A from storage SAN'], guest('storage = [SAN]'), ['Inner 1000']],
    [['1s fail disk Data'], files + machine('VM', '', 'vhd "\\\\10.0.0.5\\VMs\\a.vhdx"'), ['Files 1000', 'VM 1000']],
  ])('counts from the loss: %j', (actions, text, expected) => {
    const { outages } = runOf(clusterOf(base + text), actions);
    expect(outages.slice(0, expected.length).map((one) => `${one.subject.name} ${one.from_ms}`)).toEqual(expected);
  });

  it('is not green if only a retry starts it', () => {
    const cluster = clusterOf(`${base}${files}group Office { owner = B  file_share Letters { path = "S:\\Letters" } }`);
    expect(namesOf(new FailureSimulator(cluster).atRest.down)).toEqual(['Office']);
    const run = runOf(cluster, ['0s fail witness']);
    const { mark } = verdictForRun(cluster, run);
    const { affected } = runResult(cluster, run);
    expect([mark, ...namesOf(affected.map(({ subject }) => subject))]).toEqual(['amber', 'Office']);
  });

  it.each([
    ['move group VM to B live', '', '', 'A'],
    ['drain node A', '', '', 'A'],
    ['drain node A', 'priority = low', '', 'A'],
    ['drain node A', '', 'protected_network = false', 'B'],
  ])('%s, while B lacks the network: %s %s', (action, inGroup, inMachine, owner) => {
    const cluster = clusterOf(base + machine('VM', `owner = A  ${inGroup}`, inMachine));
    const run = runOf(cluster, ['0s disconnect node B from network LAN', `1m ${action}`]);
    expect(run.final?.get('group', 'VM', 'owner')).toBe(owner);
  });

  it('is forced to one replica in one step', () => {
    const group = (name: string) =>
      `group ${name} { owner = A  availability_group ${name} { replica A  replica B { mode = asynchronous } } }\n`;
    const cluster = clusterOf(base + group('One') + group('Two'));
    const recovery = findRecovery(cluster, runOf(cluster, ['0s fail node A']));
    expect(recovery?.steps.map(({ action }) => action.time_ms)).toEqual([300_000, 300_000]);
  });
});

describe('what is unknown', () => {
  const replicas = 'group Sales { availability_group Sales { replica A  replica B } }\n';
  const unused = 'disk Spare { storage = SAN  clustered = false }\n';

  it.each([
    [replicas + unused, ['SAN', 'Spare'], []],
    [replicas + files, [], ['Sales']],
    [`${unused}group Sales { resource Engine { type = "SQL Sever" } }`, ['SAN', 'Spare'], []],
    [files + unused, [], []],
  ])('the storage of a database: %s', (text, untested, local) => {
    const cluster = clusterOf(base + text);
    const faults = possibleFaults(cluster, ['node', 'storage', 'disk']);
    expect(namesOf(faults.filter((fault) => untestedAmong(cluster, [fault]).length > 0)).sort()).toEqual(untested);
    expect(namesOf(assumptionsOf(cluster, ['storage']).onLocalDrives)).toEqual(local);
  });

  it.each([
    ['', 'virtual_tpm = local', ['VM']],
    ['owner = A', 'virtual_tpm = local', []],
    ['', '', []],
  ])('the node of a virtual machine that cannot leave it: "%s", "%s"', (owner, tpm, expected) => {
    const cluster = clusterOf(`${base}\ngroup VM { ${owner}  virtual_machine VM { memory = 4GB  ${tpm} } }`);
    expect(namesOf(assumptionsOf(cluster, ['node']).withoutOwner)).toEqual(expected);
  });

  it('the computer of a share', () => {
    const cluster = clusterOf(base + machine('VM', '', 'vhd "\\\\NAS1\\VMs\\a.vhdx"'));
    expect(assumptionsOf(cluster, ['storage']).undeclaredComputers).toEqual(['NAS1']);
  });

  it.each([
    ['10.2.0.0/24', machine('VM'), ['VM']],
    ['10.2.0.0/24', 'group VM { virtual_machine VM }', ['VM']],
    ['10.2.0.0/24', machine('VM', '', 'possible_owners = [A]'), []],
    ['10.1.0.0/24', machine('VM'), []],
  ])('the address of a guest in %s: %s', (subnet, text, expected) => {
    const cluster = clusterOf(`${head}
network North { subnet = "10.1.0.0/24"  virtual_switches = ["Guests"] }
network South { subnet = "${subnet}"  virtual_switches = ["Guests"] }
node A { networks = [North] }
node B { networks = [South] }
${text}`);
    expect(namesOf(assumptionsOf(cluster, ['node']).changingSubnet)).toEqual(expected);
    expect(addressInstructions(cluster, cluster.groups.all)).toHaveLength(expected.length);
  });

  const address = (text: string) => `group Web { ip_address WebIP { address = "${text}" } }`;
  it.each([
    [address('10.0.0.6'), 'green'],
    [address('10.0.0.5'), 'amber'],
    [machine('VM', '', 'minimum_memory = 8GB'), 'amber'],
    [machine('One', '', 'vhd "S:\\a.vhdx"') + machine('Two', '', 'vhd "S:\\a.vhdx"'), 'amber'],
  ])('whether a role can start: %s', (text, mark) => {
    const cluster = clusterOf(base + files + text);
    const faults = possibleFaults(cluster, ['node']);
    expect(designVerdict(cluster, { faults, failures: 1, fatal: [], untested: [], unprotected: [] }).mark).toBe(mark);
  });
});
