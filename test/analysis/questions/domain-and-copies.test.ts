// @module-tag slow

import { describe, expect, it } from 'vitest';
import { run } from '../../cli/run';
import { clusterOf } from '../../support/design';
import { answersOf } from '../../support/questions';
import { targetsVerdictOf } from '../../support/targets';

async function askedBy(command: string, text: string): Promise<readonly string[]> {
  const { stdout, status } = await run([...command.split(' '), '-', '--format', 'json'], text);
  expect(status).toBe(0);
  return Array.from(stdout.matchAll(/"attribute": ?"(\w+)"/g), ([, attribute = '']) => attribute);
}

const vm = (name: string, role = ''): string =>
  `group ${name} { ${role}  virtual_machine ${name} { memory = 4GB  vhd "C:/ClusterStorage/V/${name}.vhdx" { size = 50GB } } }\n`;

const design = (nodes: string, rest: string, settings = 'quorum { witness = "account" }'): string =>
  `cluster Lab { version = "2022"  ${settings} }  defaults { node { memory = 64GB } }  ${nodes}
  server Arbiter  storage SAN { kind = sas  mirrored = true  arbiter = Arbiter  mttr = 1d }  disk CSV { storage = SAN  shared_volume = true  volume "C:/ClusterStorage/V" }
  ${rest}\n`;

describe('a design that lists no domain controller', () => {
  const two = 'node A  node B';
  const three = 'node A  node B  node C';
  const racks = 'rack R  rack S  node A { rack = R }  node B { rack = R }  node C { rack = S }  node D { rack = S }';
  const cabled = (more: string): string => `network LAN  network Sync { role = cluster }  switch S1  switch S2
    ${Array.from('AB', (name) => `node ${name} { adapter X { networks = [Sync] }  adapter N1 { switch = S1  networks = [LAN] }  ${more} }`).join('\n')}`;
  const files = 'group Files { owner = A  ip_address IP  network_name FS { depends_on = IP } }\n';
  const within = (time: string): string => `scenario S {\n at 0s fail node A\n expect outage of Files below ${time}\n}`;

  // prettier-ignore
  it.each([
    ['half of the nodes in a rack', 'verify --kinds rack', design(racks, vm('V')).replace('server Arbiter', 'rack T  $& { rack = T }'), true],
    ['a virtual machine on the second of two nodes', 'verify', design(two, vm('V', 'owner = B')), true],
    ['the same, in availability', 'availability', design(two.replace('A', 'A { mtbf = 700d }'), vm('V')), true],
    ['two nodes without virtual machines', 'verify', design(two, files), false],
    ['a witness that fails', 'verify --kinds witness', design(two, vm('V')), false],
    ['one adapter for clients', 'verify --kinds adapter', design(cabled(''), vm('V')), true],
    ['spare adapters and switches', 'verify --kinds adapter,switch', design(cabled('adapter N2 { switch = S2  networks = [LAN] }'), vm('V')), false],
    ['drains that stop nothing', 'maintenance', design(two, vm('V') + files), false],
    ['a scenario with time for a controller to return', 'test', design(three, vm('V', 'owner = A') + files + within('1h')), false],
    ['a scenario without that time', 'test', design(three, vm('V', 'owner = A') + files + within('3m')), true],
  ])('with %s', async (_, command, text, isAsked) => {
    expect(await askedBy(command, text)).toEqual(isAsked ? ['domain_controllers'] : []);
  });

  it.each([
    ['', []],
    ['virtual_machine Local { host = A  memory = 2GB }', ['domain_controllers']],
  ])('with a target and “%s” is asked for %j', (machine, asked) => {
    const text = design(three, `tier T { rto = 1h }  ${vm('V', 'tier = T')}  ${machine}`, '');
    const { ofTargets } = answersOf(clusterOf(text));
    expect(ofTargets.map(({ attribute }) => attribute)).toEqual(asked);
  });
});

describe('a virtual machine with a copy', () => {
  // prettier-ignore
  it.each([
    ['a replica in another site', 'site = Away', 'replication Copy { destination = Far }', '2h', ['reconnect_time']],
    ['a replica on a server without a site', '', 'replication Copy { destination = Far }', '2h', ['reconnect_time']],
    ['a replica in its own site', 'site = Home', 'replication Copy { destination = Far }', '2h', []],
    ['a replica with time to spare', 'site = Away', 'replication Copy { destination = Far }', '4h', []],
    ['a backup in another site', 'site = Away', 'backup Copy { destination = Far  interval = 1h  restore_speed = 1Gbps }', '25h', []],
  ])('has %s', async (_, site, copy, rto, asked) => {
    const text = design(
      'site Home { mttr = 10m }  site Away  node A { site = Home }  node B { site = Home }  node C { site = Away }',
      `server Far { ${site} }  server DC { site = Home }  server DC2 { site = Away }  ${copy}  tier T { rto = 1h  disaster_rto = ${rto}  disaster_rpo = 1d }
      ${vm('V', 'owner = A  tier = T  protected_by = [Copy]')}`,
      'domain_controllers = [DC, DC2]',
    );
    expect(await askedBy('targets', text)).toEqual(asked);
  });
});

it('a domain controller that waits for the repair of its node does not wait for itself', () => {
  const text = design(
    'node A { mttr = 8h }  node B { mttr = 8h  memory = 5GB }',
    `tier T { rto = 1d }  ${vm('DC', 'owner = A  tier = T')}`,
    'domain_controllers = [DC]  quorum { witness = "account" }',
  );
  expect(targetsVerdictOf(text).results.find(({ scope }) => scope === 'component')?.status).toBe('met');
});

it('a virtual machine that names no files may be the domain controller, and be lost with any volume', () => {
  const text = design(
    'node A  node B  node C',
    `storage Other { kind = sas }  disk Second { storage = Other  shared_volume = true  volume "C:/ClusterStorage/W" }
    tier T { rto = 1h }  group Agent { tier = T  generic_service Service }
    group V { virtual_machine V { memory = 4GB } }`,
  );
  const { met, ofTargets } = answersOf(clusterOf(text));
  expect(met).toContain('Agent disaster');
  expect(ofTargets.map(({ attribute }) => attribute)).toEqual(['domain_controllers']);
});
