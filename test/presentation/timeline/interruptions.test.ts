import { describe, expect, it } from 'vitest';
import { candidateRows } from '../../../src/presentation/timeline/event-details';
import { describePhases } from '../../../src/presentation/timeline/story';
import { diagramOf, draw, shapeOf, stepsOf } from '../../diagram/draw';
import { runOf } from '../../simulation/support';
import { clusterOf } from '../../support/design';

const machine = (name: string, group: string, memory = '8GB'): string =>
  `group ${name} { ${group}  virtual_machine ${name} { memory = ${memory}  vhd "C:\\ClusterStorage\\Volume1\\${name}.vhdx" } }`;

const hosts = `cluster HV { version = "2022"  quorum { witness = "\\\\OUTSIDE\\Witness" } }
node N1 { memory = 64GB }
node N2 { memory = 64GB }
storage SAN { kind = fibre_channel }
disk CSV1 { storage = SAN  shared_volume = true  volume "C:\\ClusterStorage\\Volume1" }`;

/** The witness of the guest cluster is on the node of its first member. */
const guests = `${hosts}
node N3 { memory = 64GB }
${machine('A', 'owner = N1')}
${machine('B', 'owner = N2')}
guest_cluster SQL {
  members = [A, B]
  quorum { witness = "\\\\FILES\\Witness" }
  group Data { owner = A  generic_service Engine }
}
nlb_cluster Web { members = [A, B] }
network LAN { subnet = "10.0.0.0/24" }
disk Shares { storage = SAN  volume "S:" }
group Files {
  owner = N1
  physical_disk Shares
  ip_address Address { address = "10.0.0.5" }
  network_name FilesName { computer_name = "FILES"  depends_on = Address }
  file_server Server { depends_on = FilesName and Shares }
  file_share Witness { path = "S:\\Witness"  depends_on = Server }
}`;

const crowded = `${hosts}
${machine('ERP', 'owner = N1  priority = high', '40GB')}
${machine('Till', 'owner = N1  priority = low', '20GB')}
${machine('Mail', 'owner = N2', '10GB')}
${machine('Lab', 'owner = N2  priority = low', '30GB')}`;

const turnedOff = `${hosts}
${machine('Till', 'state = offline')}
application Shop { needs = Till }`;

const twoSubnets = `cluster HV { version = "2022"  quorum { witness = "//OUTSIDE/Witness" } }
site East  site West
network LAN { virtual_switches = [External]  subnet = "10.0.0.0/24"  site = East }
network WestLAN { virtual_switches = [External]  subnet = "10.2.0.0/24"  site = West }
network Heartbeat { role = cluster }
node N1 { memory = 64GB  site = East }
node N2 { memory = 64GB  site = West }
group Web { owner = N1  virtual_machine Web { memory = 2GB  virtual_switches = [External]  reconnect_time = 5m } }`;

const [nodeFails, storageFails] = ['0s fail node N1', '0s fail storage SAN'];

describe('a phase', () => {
  // prettier-ignore
  it.each([
    ['Detected', '20 s', 'The guest cluster SQL loses quorum with 1 of 3 votes.', guests, nodeFails],
    ['Fails', '0 s', 'The witness of SQL is unavailable.', guests, nodeFails],
    ['Fails', '0 s', '4 VMs are paused, and can resume if the storage returns within 30 min.', crowded, '0s fail disk CSV1'],
    ['Fails', '0 s', '4 VMs wait for storage.', crowded, storageFails],
    ['Moves', '24.6 s', 'Clients have to find the new address of Web.', twoSubnets, '0s fail network LAN'],
    ['Stays down', 'at the end', 'Lab: it was preempted by ERP', crowded, nodeFails],
  ])('“%s %s” says “%s”', (label, when, sentence, text, action) => {
    const cluster = clusterOf(text);
    const phase = describePhases(cluster, runOf(cluster, [action])).find((one) => one.label === label);
    expect(phase?.sentence).toContain(sentence);
    expect(phase?.when).toBe(when);
  });

  it('gives the reason only once if a restart fails like the start', () => {
    const slow = 'generic_service Engine { online_time = 2m  pending_timeout = 1m }';
    const cluster = clusterOf(`${hosts}\ngroup SQL { owner = N2  ${slow} }`);
    const phases = describePhases(cluster, runOf(cluster, ['0s fail node N2']));
    const failures = phases.filter(({ headline }) => headline.startsWith('Engine cannot start'));
    expect(failures.map(({ sentence }) => sentence.includes('pending timeout'))).toEqual([true, false]);
  });

  it('says when an application that was turned off serves', () => {
    const cluster = clusterOf(turnedOff);
    const phases = describePhases(cluster, runOf(cluster, ['0s start virtual_machine Till', '1h fail node N2']));
    expect(phases.map(({ headline }) => headline)).toContain('Shop is available again');
  });
});

describe('a node that only has enough memory after a preemption', () => {
  it('is chosen with that reason', () => {
    const cluster = clusterOf(crowded);
    const run = runOf(cluster, [nodeFails]);
    const decisions = run.events.filter(({ kind }) => kind === 'placement');
    expect(decisions.map((event) => candidateRows(cluster, run, event)[0]?.rule)).toContain(
      'chosen after preempting Lab',
    );
  });
});

describe('a card', () => {
  it('of a guest cluster counts the role that serves its witness', async () => {
    const diagram = await diagramOf(guests, { view: 'dependencies' });
    expect(shapeOf(diagram, 'guest_cluster:SQL').accessibleName).toContain('needs 2 of A, B and Files');
  });

  it.each([
    ['guest_cluster:SQL', 'no quorum', 'SQL: The cluster stops', guests, nodeFails],
    ['resource:ERP', 'paused', 'Lab is paused', crowded, storageFails],
    ['node:N1', '60 of', 'Lab is paused', crowded, storageFails],
  ])('%s says “%s” after “%s”', async (id, words, event, text, action) => {
    const step = runOf(clusterOf(text), [action]).events.findIndex((one) => one.text.startsWith(event)) + 1;
    const sources = stepsOf(text, [action]).slice(step, step + 1);
    const [diagram] = await Promise.all(sources.map((source) => draw(source, { view: 'overview' })));
    expect(diagram && shapeOf(diagram, id).accessibleName).toContain(words);
  });
});
