import { describe, expect, it } from 'vitest';
import { ownDesign } from '../../../bench/generate';
import { faultKinds } from '../../../src/model/kinds';
import { possibleFaults } from '../../../src/analysis/failures/faults';
import { FailureSimulator } from '../../../src/analysis/failures/simulator';
import { untestedAmong } from '../../../src/analysis/failures/untested';
import { clusterOf } from '../../support/design';

const base = String.raw`cluster C { version = "2022"  quorum { witness = "\\FS\W" } }
network LAN { role = cluster_and_client }
network Heartbeat { role = cluster }
node H1 { memory = 64GB }
node H2 { memory = 64GB }
node H3 { memory = 64GB }
storage SAN { }
disk CSV { storage = SAN  shared_volume = true  volume "C:\ClusterStorage\Volume1" }
`;

const onCsv = String.raw`vhd "C:\ClusterStorage\Volume1\a.vhdx"`;

function vm(name: string, owner: string, gb = 4, group = '', machine = ''): string {
  return `group ${name} { owner = ${owner}  ${group}  virtual_machine ${name} { memory = ${gb}GB  ${machine} } }\n`;
}

const other = vm('Other', 'H3');
const pinned = vm('A', 'H1', 4, '', `possible_owners = [H1]  ${onCsv}`);
const manual = vm('A', 'H1', 4, 'priority = no_auto_start  state = online');
const outside = 'virtual_machine A { host = H1  memory = 4GB }\n';
const role = 'group SQL { owner = H1  ip_address Address { network = LAN } }\n';

/** Returns the outcome of some faults, by their names, as `down A disk; unprotected B; interrupted C`. */
function outcomeOf(design: string, names: readonly string[]): string {
  const simulator = new FailureSimulator(clusterOf(base + design));
  const faults = possibleFaults(simulator.cluster, faultKinds).filter(({ name }) => names.includes(name));
  const { down, unprotected, interrupted, whyDown, run } = simulator.fail(faults);
  return [
    ...down.map((service) => `down ${service.name} ${whyDown(service)}`),
    ...unprotected.map(({ name }) => `unprotected ${name}`),
    ...interrupted.map(({ service }) => `interrupted ${service.name}`),
    ...(run.input.actions[0]?.time_ms ? ['after settling'] : []),
  ].join('; ');
}

describe('what faults do to the services', () => {
  it.each<readonly [what: string, design: string, faults: readonly string[], expected: string]>([
    ['a virtual machine on another node keeps running', other, ['H1'], ''],
    ['one on the failed node is interrupted', other, ['H3'], 'interrupted Other'],
    ['one that is off is no service', vm('A', 'H1', 4, '', 'state = off'), ['H1'], ''],
    ['a role is interrupted', role, ['H1'], 'interrupted SQL'],
    ['a role stays down without its network', role, ['LAN'], 'down SQL no_network'],
    ['a role stays down without quorum', role, ['H2', 'H3'], 'down SQL quorum'],
    ['one possible owner is no protection', pinned + other, ['H1'], 'unprotected A'],
    ['nor is no_auto_start', manual + other, ['H1'], 'unprotected A'],
    ['nor is a place outside the cluster', outside + other, ['H1'], 'unprotected A'],
    ['an unprotected service that loses its storage counts', pinned + other, ['SAN'], 'down A disk; down Other disk'],
    ['one that loses quorum counts', manual + other, ['H2', 'H3'], 'down A quorum; down Other quorum'],
    [
      'one that is preempted counts',
      vm('A', 'H1', 40, 'priority = low', 'possible_owners = [H1]') +
        vm('B', 'H2', 40, 'priority = high', 'possible_owners = [H1, H2]'),
      ['H2'],
      'down A memory; interrupted B',
    ],
    ['if all services are unprotected, each counts', outside, ['H1'], 'down A not_clustered'],
    [
      'an NLB cluster counts although its member is unprotected',
      `${outside}${other}nlb_cluster Web { members = [A, Other]  minimum = 2 }`,
      ['H1'],
      'down Web too_few_hosts; unprotected A',
    ],
    [
      'a guest cluster stays down without its own storage',
      `${vm('A', 'H1')}${other}storage Guests { kind = iscsi }
       disk Data { storage = Guests }
       guest_cluster GC { members = [A, Other]  storage = [Guests]  group DB { physical_disk Data } }`,
      ['Guests'],
      'down GC disk',
    ],
    [
      'a failure is also tried after the load balancer has moved virtual machines',
      vm('A', 'H2', 40) + vm('B', 'H3', 32) + vm('C', 'H3', 24),
      ['H2'],
      'down A memory; after settling',
    ],
  ])('%s', (_, design, faults, expected) => {
    expect(outcomeOf(design, faults)).toBe(expected);
  });
});

describe('the loss of the only storage of a large cluster', () => {
  it('ends early, with the services down that a whole run leaves down', { tags: 'slow' }, () => {
    const simulator = new FailureSimulator(clusterOf(ownDesign(8, 600)));
    const faults = possibleFaults(simulator.cluster, ['storage']);
    const early = simulator.failAt(faults, 0);
    const whole = simulator.evaluate(simulator.run(early.run.input.actions), faults);
    expect(early.down).toEqual(whole.down);
    expect([early.run.bounded, early.down.length]).toEqual([true, 600]);
  });
});

describe('faults that cannot be judged', () => {
  const iscsi = base.replace('SAN { }', 'SAN { kind = iscsi }') + vm('A', 'H1', 4, '', onCsv);
  const switched =
    base.replace('LAN {', 'LAN { virtual_switches = [External] ') +
    vm('A', 'H1', 4, '', 'virtual_switches = [External]');

  it.each<readonly [what: string, design: string, expected: readonly string[]]>([
    ['the last client network of virtual machines without a switch', base + other, ['LAN']],
    ['each of two client networks', `${base + other}network LAN2 { role = cluster_and_client }`, ['LAN', 'LAN2']],
    ['none if they name a switch', switched.replace('SAN { }', 'SAN { kind = sas }'), []],
    [
      'the only network with a switch',
      `${base + other}network VMs { role = none  virtual_switches = [External] }`,
      ['LAN', 'VMs'],
    ],
    ['none without virtual machines', base + role, []],
    ['each network for iSCSI', `${iscsi}network ISCSI { role = none }`, ['LAN', 'Heartbeat', 'ISCSI']],
  ])('%s', (_, design, expected) => {
    const cluster = clusterOf(design);
    const untested = untestedAmong(cluster, possibleFaults(cluster, ['network']));
    expect(untested.map(({ faults }) => faults.map(({ name }) => name).join(' '))).toEqual(expected);
  });
});
