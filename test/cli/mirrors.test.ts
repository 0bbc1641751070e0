/** What the commands answer for two mirrored arrays, and for a virtual SAN. */
// @module-tag slow

import { describe, expect, it } from 'vitest';
import { survivesAny } from './expected-answer';
import { put, run, temporaryFolder } from './run';

const machines = String.raw`tier Gold { rto = 15m  rpo = 0s  disaster_rto = 3d  disaster_rpo = 30m }
server Repo { site = Gate }
backup Nightly { destination = Repo  interval = 15m  restore_speed = 2Gbps }
defaults { group { tier = Gold  protected_by = [Nightly] } }
disk CSV1 { storage = SAN  size = 1TB  shared_volume = true  volume "C:\ClusterStorage\Volume1" }
group ERP { owner = A1  virtual_machine ERP { memory = 8GB  vhd "C:\ClusterStorage\Volume1\ERP.vhdx" { size = 80GB } } }`;

function design(storage: string, { witness = '"account"', settings = '', roles = machines } = {}): string {
  return `cluster C { version = "2022"  ${settings}  quorum { witness = ${witness} } }
site A { mttr = 1d }  site B { mttr = 1d }  site Gate
node A1 { site = A  memory = 64GB }
node B1 { site = B  memory = 64GB }
storage SAN { mttr = 1d  ${storage} }
disk Quorum { storage = SAN  size = 1GB }
${roles}`;
}

const withoutFiles = String.raw`storage Other { mirrored = true }
disk CSV1 { storage = SAN  shared_volume = true  volume "C:\ClusterStorage\Volume1" }
disk CSV2 { storage = Other  shared_volume = true  volume "C:\ClusterStorage\Volume2" }
group ERP { owner = A1  virtual_machine ERP { memory = 8GB } }`;

const cabling = `switch Core  switch SyncSw
network LAN  network ISCSI { role = none }  network Sync { role = none }
defaults { node {
  adapter L { networks = [LAN]  switch = Core }
  adapter I { networks = [ISCSI]  switch = Core }
  adapter S { networks = [Sync]  switch = SyncSw } } }`;

function cabledSan(storage: string): string {
  return design(`kind = iscsi  networks = [ISCSI]  ${storage}`, { roles: `${machines}\n${cabling}` });
}

/** Only A1 has the memory for ERP, and neither node reaches the array of the other without Sync. */
function unequalNodes(order: string): string {
  const roles = String.raw`network LAN  network Sync { role = none }  server Repo
disk Data { storage = SAN  volume "E:" }
group ERP { owner = A1  physical_disk Data  virtual_machine ERP { memory = 8GB  depends_on = Data  vhd "E:\ERP.vhdx" } }`;
  const text = design(`kind = iscsi  mirrored = ${order}  networks = [Sync]  arbiter = Repo`, { roles });
  return text.replace('site = B  memory = 64GB', 'site = B  memory = 4GB');
}

function inRacks(storage: string): string {
  return design(storage, { roles: `${machines}\nrack R1 { site = A }  rack R2 { site = B }` })
    .replace('A1 { site = A', 'A1 { rack = R1')
    .replace('B1 { site = B', 'B1 { rack = R2');
}

const mirror = 'mirrored = [A, B]  arbiter = Gate';
const designs = {
  single: design('site = A'),
  required: design('site = A', { settings: 'must_survive = [array]' }),
  rooms: design(mirror),
  withSpare: `${design(mirror)}\nstorage Spare { site = A }`,
  diskWitness: design(mirror, { witness: 'Quorum' }),
  wholeRequired: design(mirror, { settings: 'must_survive = [storage]' }),
  noArbiter: design('mirrored = [A, B]  arbiter = none'),
  rated: design(`${mirror}  mtbf = 100d  repair_time = 2h`),
  slowRepair: design(`${mirror}  mtbf = 100d  repair_time = 2d`),
  unnamed: design(mirror, { roles: withoutFiles }),
  unnamedNoArbiter: design('mirrored = [A, B]  arbiter = none', { roles: withoutFiles }),
  onePlace: design('mirrored = true  site = A'),
  virtual: design('mirrored = [A1, B1]  repair_time = 1h'),
  virtualArbiter: design('mirrored = [A1, B1]  repair_time = 1h  arbiter = Repo'),
  oneDown: design('mirrored = [A1, B1]').replace('node B1 {', 'node B1 { state = down'),
  unstatedSync: cabledSan('mirrored = [A1, B1]'),
  statedSync: cabledSan('mirrored = [A1, B1]  sync_networks = [Sync]  arbiter = Repo'),
  splitBrain: cabledSan('mirrored = [A1, B1]  sync_networks = [Sync]')
    .replace('network Sync { role = none }', 'network Sync { role = cluster }')
    .replace('node B1 {', 'node C1 { site = B  memory = 64GB }\nnode B1 {'),
  noWitness: cabledSan('mirrored = [A1, B1]').replace('witness = "account"', 'model = node_majority'),
  largeFirst: unequalNodes('[A1, B1]'),
  smallFirst: unequalNodes('[B1, A1]'),
  sitesWithRacks: inRacks(mirror),
  arbiterInSite: inRacks('mirrored = [R1, R2]  arbiter = A'),
};

const folder = temporaryFolder();
const files = new Map(Object.entries(designs).map(([name, text]) => [name, put(folder, `${name}.hacluster`, text)]));

/** Runs a command, whose actions follow after ` @ `. */
async function answer(command: string): Promise<string> {
  const [words = '', ...actions] = command.split(' @ ');
  const args = words.split(' ').map((word) => files.get(word) ?? word);
  const { stdout } = await run([...args, ...actions.flatMap((action) => ['--at', action])]);
  return stdout.replaceAll(/\s+/g, ' ');
}

const tooEarly = '@ 0s fail array SAN in A @ 10m repair array SAN in A @ 20m fail array SAN in B';

describe('the answers for a mirror', () => {
  it.each(['rooms', 'withSpare', 'unnamed'])('%s tolerates the loss of an array', async (name) => {
    expect(JSON.parse(await answer(`verify ${name} --kinds array --format json`))).toMatchObject(survivesAny('array'));
  });

  // prettier-ignore
  it.each([
    ['verify single --kinds array', 'does not survive the loss of SAN'],
    ['verify required', 'does not survive the loss of SAN'],
    ['verify rooms --kinds array', 'Every node counts as connected to both arrays of SAN.'],
    ['verify rooms --kinds storage', 'does not survive the loss of SAN'],
    ['verify diskWitness --kinds link', 'the witness disk counts as following the one that wins'],
    ['verify unnamed --kinds array --failures 2', 'array SAN in A and array SAN in B together'],
    ['verify unnamedNoArbiter --kinds array', 'The loss of array SAN in A is not tested'],
    ['verify unstatedSync --kinds switch', 'count as up to date while ISCSI works'],
    ['simulate unstatedSync @ 0s fail switch SyncSw @ 10m fail node A1', 'Set sync_networks in the storage.'],
    ['simulate statedSync @ 0s fail switch SyncSw', 'The array of SAN on A1 must not fail'],
    ['verify largeFirst --kinds network', 'or network Sync.'],
    ['verify smallFirst --kinds network', 'or network Sync.'],
    ['verify statedSync --kinds switch,node --failures 2 --ordered --verbose', '"0s move witness to node B1" --at "0s fail switch SyncSw"'],
    ['verify noWitness --kinds adapter', 'the first counts as continuing, but either can'],
    ['verify virtual --kinds link', 'counts as serving alone, without asking an arbiter'],
    ['verify splitBrain --kinds adapter --failures 2', 'together (and 2 other failures) can cost data'],
    ['verify splitBrain --kinds adapter --failures 2 --ordered', 'together (and 2 other failures) can cost data'],
    ['verify splitBrain --kinds adapter --failures 2 --format json', '"may_lose_data":[],"may_lose_data_together":[[{'],
    ['verify sitesWithRacks --kinds rack', 'The arrays of SAN are in no rack'],
    ['verify arbiterInSite --kinds rack', 'The arbiter of SAN is in no rack'],
    ['cutsets rooms --of ERP', 'array SAN in A and array SAN in B'],
    ['cutsets rooms --of ERP --kinds storage,array', 'storage SAN'],
    ['cutsets wholeRequired --of ERP', 'storage SAN'],
    ['targets rooms', 'ERP meets its targets'],
    ['targets oneDown --verbose', 'if A1 fails A1 is replaced'],
    ['targets diskWitness', 'ERP meets its targets'],
    ['availability rated', 'two arrays, once in 13 years'],
    ['availability slowRepair', 'two arrays, once in 4.6 years'],
    ['simulate rooms @ 0s fail array SAN in A', 'The array of SAN in B takes over'],
    ['simulate rooms @ 0s fail array SAN in A', 'The array of SAN in B must not fail'],
    [`simulate rooms ${tooEarly}`, 'If you can, repair array SAN in B'],
    [`simulate rooms ${tooEarly} @ 30m force failover of SAN to A`, 'an array that was up to 20 min behind'],
    ['simulate noArbiter @ 0s fail array SAN in A @ 10m force failover of SAN to B', 'An administrator forced the failover.'],
    ['simulate onePlace @ 0s fail array SAN @ 1m fail array SAN second', 'the second array of SAN'],
    ['maintenance virtual', 'shows both arrays as synchronized.'],
    ['maintenance virtual --format powershell', 'that both arrays are synchronized'],
    ['capacity virtual', 'These nodes stay in every answer'],
    ['export rooms --to markdown', 'SAN has two mirrored arrays, in A and in B, with the arbiter in Gate.'],
    ['export rooms --to markdown', '| SAN | 2 |'],
    ['export rooms --to powershell', 'mirrored = [A, B], arbiter = Gate'],
    ['compare rooms single', 'does not survive the loss of SAN'],
    ['compare virtualArbiter virtual', 'SAN no longer has an arbiter'],
  ])('%s | says %s', async (command, expected) => {
    expect(await answer(command)).toContain(expected);
  });

  it.each([
    ['verify single', ',array'],
    ['verify statedSync --kinds switch', 'sync_networks'],
    ['verify virtualArbiter --kinds link', 'without asking an arbiter'],
    ['verify arbiterInSite --kinds rack', 'The arrays of SAN are in no rack'],
    ['cutsets rooms --of ERP', 'storage SAN'],
    ['simulate noArbiter @ 0s fail array SAN in B', 'serve alone'],
    ['compare single rooms', 'Worse'],
    ['compare single required', 'Any one array'],
  ])('%s | does not say %s', async (command, unexpected) => {
    const text = await answer(command);
    expect(text).not.toBe('');
    expect(text).not.toContain(unexpected);
  });
});

it('does not call a link green after which both arrays of a virtual SAN serve', async () => {
  const file = put(folder, 'split.hacluster', design('mirrored = [A1, B1]'));
  const { stdout } = await run(['verify', file, '--kinds', 'link']);
  expect(stdout).toMatch(/^! C survives[^]*The loss of link A to B can cost data/);
});

it('moves the cluster to the array that has all data, and does not force the other', async () => {
  const file = put(folder, 'apart.hacluster', design(mirror));
  const { stdout } = await run(['simulate', file, '--at', '0s disconnect site A from site B']);
  expect(stdout.match(/^ {2}\d\. .*/gm)?.slice(0, 2)).toEqual(['  1. Shut A1 down', '  2. Force quorum on B1']);
  expect(stdout).not.toContain('Data may be lost');
});

it('checks which array serves before the runbook shuts a node down', async () => {
  const { stdout } = await run(['export', files.get('rooms') ?? '', '--to', 'runbook']);
  const section = stdout.split(/^## /m).find((text) => text.startsWith('Link A to B (if A keeps quorum)')) ?? '';
  expect(section.match(/^### \d.*/gm)).toEqual([
    '### 1. Check which array of SAN serves',
    '### 2. Shut A1 down',
    '### 3. Keep A1 off',
    '### 4. Force quorum on B1',
  ]);
  expect(section).not.toContain('does not answer');
});

describe('expect no data loss on a virtual SAN', () => {
  const named = design('mirrored = [A1, B1]  repair_time = 1h');
  const unnamed = design('mirrored = [A1, B1]', { roles: withoutFiles });

  // prettier-ignore
  it.each([
    ['both arrays were up to date', named, '0s fail node A1', false],
    ['the other has caught up', named, '0s restart node B1; 5h fail node A1', false],
    ['the other is still catching up', named, '0s restart node B1; 30m fail node A1', true],
    ['the other was shut down earlier', named, '0s shutdown node B1; 5h fail node A1', true],
    ['the other is down from the start', named.replace('node B1 {', 'node B1 { state = down'), '0s fail node A1', true],
    ['both serve files that are not named', unnamed, '0s partition [A1] from [B1]', true],
    ['both fail with files that are not named', unnamed, '0s fail array SAN; 1h fail array SAN in B1', true],
  ])('%s', async (_, text, actions, isLost) => {
    const lines = actions.split('; ').map((action) => `at ${action}\n`);
    const file = put(folder, 'loss.hacluster', `${text}\nscenario S {\n${lines.join('')}expect no data loss\n}`);
    const { stdout } = await run(['test', file]);
    expect(/no other copy|may lose data|does not say where/.test(stdout)).toBe(isLost);
  });
});
