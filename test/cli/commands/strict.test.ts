import { describe, expect, it } from 'vitest';
import { run } from '../run';

const design = `cluster C { version = "2022"  quorum { witness = "account" } }
network LAN
network Heartbeat { role = cluster }
node A { memory = 64GB }
node B { memory = 64GB }
group DB { owner = A  virtual_machine DB { memory = 8GB } }
`;

const failing = (element: string): string => `scenario S { at 0s fail ${element}; expect all services serving }`;

describe('--strict', () => {
  it.each([
    ['test -', failing('node A'), 0, 'passed: S'],
    ['test -', failing('network LAN'), 1, 'NOT TESTED: S'],
    ['test - --format json', failing('network LAN'), 1, '"failed":1'],
    ['test - --reporter junit', failing('network LAN'), 1, '<failure message="Not tested'],
    ['test -', '', 1, 'nothing was tested'],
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
});
