/** A stated value takes effect, and an answer shows what it assumes in place of a value that is left out. */
// @module-tag slow

import { expect, it } from 'vitest';
import { run } from './run';

function design({ node = '', role = '', machine = '', more = '' }): string {
  return `cluster C { version = "2022"  quorum { witness = Q } }
node A { memory = 64GB  ${node} }
node B { memory = 64GB }
storage SAN { mttr = 8h }
disk Q { storage = SAN  volume "Q:" }
disk LUN { storage = SAN  volume "G:" }
disk CSV { storage = SAN  shared_volume = true  volume "C:/ClusterStorage/Volume1" }
group ERP {
  owner = A  ${role}
  virtual_machine ERP { memory = 8GB  ${machine}  vhd "C:/ClusterStorage/Volume1/erp.vhdx" { size = 1GB } }
}
${more}`;
}

const terminal = { columns: 200, hasColor: false };

async function shownBy(call: readonly string[], text: string): Promise<string> {
  return (await run([...call, '-'], text, terminal)).stdout.replaceAll(/\s+/g, ' ');
}

it.each([
  ['C:/ProgramData/Hyper-V', 'node A', true, ['storage/path-not-clustered']],
  ['X:/ERP', 'node A', true, ['storage/unknown-volume']],
  ['C:/ClusterStorage/Volume1', 'node A', false, []],
  ['C:/ClusterStorage/Volume1', 'disk LUN', false, []],
  ['G:/ERP', 'node A', false, []],
  ['G:/ERP', 'disk LUN', true, []],
])('with its configuration in %s, a virtual machine stays down without %s: %s', async (path, failed, isDown, codes) => {
  const text = design({ machine: `configuration_path = "${path}"` });
  const result = await run(['simulate', '-', '--at', `0s fail ${failed}`, '--format', 'json'], text);
  expect(JSON.parse(result.stdout)).toMatchObject({ result: { mark: isDown ? 'red' : 'green' } });
  const { stdout, status } = await run(['check', '-'], text);
  expect(stdout.match(/(?<=\[)(?:storage|value)\/[\w-]+/g) ?? []).toEqual(codes);
  expect(status).toBe(codes.length > 0 ? 1 : 0);
});

const guid = '{b3d1f6c8-1a2b-4c3d-8e4f-90a1b2c3d4e5}';
const onDisk = (name: string): string =>
  `group ${name} { virtual_machine ${name} { memory = 1GB  vhd "G:/${name}.vhdx" } }`;

// prettier-ignore
it.each([
  [`\\\\?\\Volume${guid}\\ERP`, `disk D { storage = SAN  volume "H:" { guid_on A = "${guid}" } }`, 'storage/guid-mismatch'],
  ['G:/Mount/ERP', 'disk D { storage = SAN  volume "G:/Mount" }', 'storage/mount-point-group'],
  ['T:/ERP', 'storage T { kind = third_party }  disk D { storage = T  volume "T:" }', 'vm/storage-dependency-missing'],
  ['T:/ERP', 'storage T { nodes = [A] }  disk D { storage = T  volume "T:" }', 'storage/not-shared'],
  ['Q:/ERP', '', 'quorum/witness-unsuitable'],
  ['G:/ERP', 'group P { virtual_machine P { memory = 1GB  passthrough_disk LUN } }', 'storage/passthrough-has-volume'],
  ['G:/ERP', onDisk('X'), 'storage/shared-disk-groups'],
  ['G:/ERP', `${onDisk('X')}\n${onDisk('Y')}`, 'storage/shared-disk-groups'],
  ['C:/ERP', onDisk('X').replace('G:', 'C:'), 'storage/path-not-clustered'],
])('a configuration in %s with %j gets the error %s', async (path, more, code) => {
  const text = design({ machine: `configuration_path = "${path}"`, more });
  const { stdout, status } = await run(['check', '-'], text);
  expect(stdout).toMatch(new RegExp(`: error: .*${code}`));
  expect(status, stdout).toBe(1);
  expect(await shownBy(['verify'], text)).toMatch(/^[!×]/);
});

it.each([
  ['', '', false],
  ['processor_generation = "Ice Lake"', '', true],
  ['processor_generation = "Ice Lake"', 'processor_compatibility = true', false],
  ['processor_vendor = amd', 'processor_compatibility = true', true],
])('with %j in one node and %j, a move assumes equal processors: %s', async (node, machine, isAssumed) => {
  for (const call of [['maintenance'], ['verify', '--moves'], ['simulate', '--at', '0s drain node A']]) {
    const text = await shownBy(call, design({ node, machine }));
    expect(text.includes('The processors of B count as the same'), call[0]).toBe(isAssumed);
  }
});

it.each([
  ['', true],
  ['state = offline', false],
  ['state = online', false],
])('with no_auto_start and %j, an answer shows the memory that it leaves out: %s', async (state, isShown) => {
  const more = `group SQL { priority = no_auto_start  ${state}  virtual_machine SQL { memory = 16GB } }`;
  for (const command of ['verify', 'maintenance', 'capacity']) {
    const text = await shownBy([command], design({ more }));
    expect(text.includes('so it counts as off. Started, it needs another 16.1 GB.'), command).toBe(isShown);
  }
});

it.each([
  ['rto = 1h', 'disaster_rto or disaster_rpo'],
  ['rto = 1h  disaster_rpo = 1d', 'disaster_rto'],
  ['rto = 2d', 'disaster_rpo'],
  ['rto = 1h  disaster_rto = 1h  disaster_rpo = 0s', undefined],
  ['rto = 2d  rpo = 2d', undefined],
])('a tier with %j is first told that it has no %s', async (targets, unstated) => {
  const more = `tier Gold { ${targets} }\nserver S\nbackup Daily { interval = 1d  restore_speed = 1Gbps  destination = S }`;
  const text = await shownBy(['targets'], design({ role: 'tier = Gold  protected_by = [Daily]', more }));
  expect(/^[^.]*\. Tier Gold has no (.*?), so a disaster is held to the same/.exec(text)?.[1]).toBe(unstated);
});
