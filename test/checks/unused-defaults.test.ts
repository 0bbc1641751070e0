import { expect, it } from 'vitest';
import { ignoredValues } from '../../src/analysis/verdict/doubts';
import { run } from '../cli/run';
import { clusterOf } from '../support/design';

const iscsi = 'storage S { kind = iscsi }';
const role = 'group G { virtual_machine G { memory = 1GB } }';
const unclustered = 'virtual_machine V { memory = 1GB }';
const pool = 'storage P { kind = storage_spaces_direct }';

it.each([
  ['storage', 'repair_time = 5d', iscsi, true],
  ['storage', 'repair_time = 5d', `${iscsi}\n${pool}`, false],
  ['storage', 'repair_time = 5d', '', false],
  ['storage', 'path_timeout = 1m', pool, true],
  ['storage', 'path_timeout = 1m', iscsi, false],
  ['disk', 'thin = true', `${iscsi}\ndisk D { storage = S }`, true],
  ['disk', 'thin = false', `${iscsi}\ndisk D { storage = S }`, false],
  ['disk', 'thin = true', `${iscsi}\ndisk D { storage = S  thin = false }\ndisk E { storage = S }`, true],
  ['disk', 'thin = true', `${iscsi}\n${pool}\ndisk D { storage = S }\ndisk E { storage = P }`, false],
  ['group', 'resiliency_period = 1m', 'group G', true],
  ['group', 'resiliency_period = 1m', 'group G\ngroup H { virtual_machine H { memory = 1GB } }', false],
  ['group', 'failback_window_start = 22', 'group G', true],
  ['group', 'failback_window_start = 22', 'group G\ngroup H { auto_failback = true  failback_window_end = 4 }', false],
  ['group', 'auto_failback = true', 'group G { preferred_owners = [A] }', false],
  ['replica', 'lag = 5m', 'group G { availability_group G { replica A } }', true],
  ['virtual_machine', 'host = A', role, true],
  ['virtual_machine', 'host = A', `${role}\n${unclustered}`, false],
  ['virtual_machine', 'possible_owners = [A]', unclustered, true],
  ['virtual_machine', 'possible_owners = [A]', `${role}\n${unclustered}`, false],
  ['virtual_machine', 'configuration_path = "C:/VMs"', role, false],
  ['virtual_machine_configuration', 'path = "C:/VMs"', role, true],
])('the default %s { %s } with %j is ignored: %s', async (kind, setting, blocks, isIgnored) => {
  const design = `cluster C\nnode A { memory = 64GB }\ndefaults { ${kind} { ${setting} } }\n${blocks}`;
  expect(ignoredValues(clusterOf(design)).some(({ text }) => text === setting)).toBe(isIgnored);
  expect((await run(['check', '-'], design)).stdout.includes('value/without-effect')).toBe(isIgnored);
});

it.each([
  ['group', 'auto_failback = true', '', 'group/failback-without-effect'],
  ['group', 'failback_window_start = 22', '', 'value/without-effect'],
  ['group', 'failback_window_start = 22', 'auto_failback = true  preferred_owners = [A]', 'group/failback-window'],
  ['disk', 'resiliency = dual_parity', 'storage = S', 'storage/resiliency-unsupported'],
  ['virtual_machine', 'restart_threshold = 3', 'memory = 1GB  restart_action = none', 'value/without-effect'],
])('the default %s { %s } of two blocks with %j gets one warning: %s', async (kind, setting, own, code) => {
  const rest = `cluster C\nnode A { memory = 64GB }\n${iscsi}\n${kind} X { ${own} }\n${kind} Y { ${own} }`;
  const design = `defaults { ${kind} { ${setting} } }\n${rest}`;
  const before = (await run(['check', '-'], `\n${rest}`)).stdout;
  const warnings = (await run(['check', '-'], design)).stdout.match(/.*: warning: .*/g) ?? [];
  expect(warnings.filter((line) => !before.includes(line))).toEqual([expect.stringMatching(`^<stdin>:1:.*${code}`)]);
  expect(ignoredValues(clusterOf(design)).map(({ text }) => text)).toContain(setting);
});

it('replaces an inherited resiliency in the block of the disk', async () => {
  const design = `cluster C { version = "2022" }\nnode A\nnode B\n${pool}\ndisk D { storage = P }
defaults { node { memory = 64GB }  disk { resiliency = dual_parity } }`;
  const { stdout } = await run(['fix', '-', '--apply', 'Use two_way_mirror'], design);
  expect(stdout).toMatch(/\+disk D \{.*resiliency = two_way_mirror/);
});
