import { describe, expect, it } from 'vitest';
import { run } from '../run';

const design = `cluster C { version = "2022"  quorum { witness = "account" } }
network LAN
network Heartbeat { role = cluster }
node A { memory = 64GB }
node B { memory = 64GB }
group DB { owner = A  virtual_machine DB { memory = 8GB } }
`;

const web = (address: string): string => `network Clients { subnet = "10.0.0.0/24" }
group Web { owner = A  ip_address IP { address = "${address}"  network = Clients } }
`;

const failing = (element: string): string => `scenario S { at 0s fail ${element}; expect all services serving }`;

describe('--strict', () => {
  it.each([
    ['test -', failing('node A'), 0, 'passed: S'],
    ['test -', failing('network LAN'), 1, 'NOT TESTED: S'],
    ['test - --format json', failing('network LAN'), 1, '"failed":1'],
    ['test - --reporter junit', failing('network LAN'), 1, '<failure message="Not tested'],
    ['test -', '', 1, 'nothing was tested'],
    ['test -', `${failing('node A')}\nscenario T { at 0s fail node B }`, 1, 'NOT TESTED: T'],
    ['test -', web('10.0.0.5') + failing('node A'), 0, 'passed: S'],
    ['verify -', '', 0, 'survives'],
    ['verify - --kinds node,network', '', 1, 'some failures are not tested'],
    ['verify - --kinds node,site', '', 1, 'declares no site'],
    ['verify - --kinds node,switch', 'switch Core', 1, 'nothing is connected to Core'],
    ['verify - --kinds site', '', 1, 'nothing was tested'],
  ])('%s %s | %d', async (command, scenario, expected, text) => {
    const lenient = await run(command.split(' '), design + scenario);
    const { status, stdout, stderr } = await run([...command.split(' '), '--strict'], design + scenario);
    expect([lenient.status, status]).toEqual([0, expected]);
    expect(stdout + stderr).toContain(text);
  });

  it.each(['', 'group Empty { owner = A }'])('fails to verify a design that runs nothing: %s', async (roles) => {
    const text = design.replace(/group DB.*/, roles);
    const { status, stderr } = await run(['verify', '-', '--strict'], text);
    expect([(await run(['verify', '-'], text)).status, status]).toEqual([0, 1]);
    expect(stderr).toContain('runs no virtual machine or role');
  });
});

it.each([
  ['verify -', web('10.9.0.5'), 1, 'Web: 10.9.0.5 is not in 10.0.0.0/24'],
  ['test -', web('10.9.0.5') + failing('node A'), 1, 'FAILED: S'],
  ['test -', 'scenario S { at 0s restart node B; expect all services serving }', 0, 'is away for 5 minutes'],
])('without --strict, %s %s | %d', async (command, more, expected, text) => {
  const { status, stdout } = await run(command.split(' '), design + more);
  expect(stdout).toContain(text);
  expect(status).toBe(expected);
});

it('simulate says like test that an expectation is not tested', async () => {
  const off = `group Off { owner = A  virtual_machine Off { memory = 4GB  state = off } }
scenario S { at 0s fail node A; expect no outage of Off }`;
  const { status, stdout } = await run(['simulate', '-', '--scenario', 'S'], design + off);
  expect(status).toBe(0);
  expect(stdout).toContain('NOT TESTED: no outage of Off');
  expect(stdout).toContain('what it names never runs');
});
