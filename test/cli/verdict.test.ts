// @module-tag slow

import { describe, expect, it } from 'vitest';
import { readXml } from '../support/xml';
import { judgedDesigns, verdictIn, type DesignName } from './judged-designs';
import { put, run, runInTerminal, temporaryFolder } from './run';

const folder = temporaryFolder();

/** A design is compared with itself, because any difference makes `compare` exit with 1. */
function callOf(command: string, name: DesignName): readonly string[] {
  const file = put(folder, `${name}.hacluster`, judgedDesigns[name]);
  if (command === 'compare') return [command, file, file];
  return command === 'simulate' ? [command, file, '--scenario', 'S'] : [command, file];
}

describe.each([
  // command | mark without a doubt | exit status with a doubt that blocks
  ['verify', 'green', 1],
  ['targets', 'green', 1],
  ['test', 'green', 1],
  ['maintenance', 'green', 1],
  ['simulate', 'green', 0],
  ['capacity', 'none', 0],
  ['cutsets', 'none', 0],
  ['availability', 'none', 0],
  ['compare', 'green', 0],
])('the verdict of %s', (command, markWithoutDoubt, statusWithDoubt) => {
  it.each<readonly [DesignName, string, boolean, readonly string[], number]>([
    ['green', markWithoutDoubt, true, [], 0],
    ['ignoring', 'amber', true, ['ignored_value'], 0],
    ['doubted', 'amber', false, ['error'], statusWithDoubt],
    ['unreadable', 'red', false, ['error'], 1],
  ])('is once in the JSON of the design %s: %s', async (name, mark, passes, codes, expectedStatus) => {
    const { stdout, status } = await run([...callOf(command, name), '--format', 'json']);
    expect(verdictIn(stdout)).toEqual({
      mark,
      passes,
      headline: expect.stringMatching(/\w.*\.$/) as string,
      doubts: codes.map((code) => ({ code, text: expect.any(String) as string })),
    });
    expect(stdout.match(/"verdict":\s*\{/g)).toHaveLength(1);
    expect(status).toBe(expectedStatus);
  });

  it.each<readonly [DesignName, string]>([
    ['ignoring', "'boot_time = 8m' is ignored"],
    ['doubted', 'machine X has an error'],
  ])('begins the text for the design %s, which says its doubt once', async (name, doubt) => {
    const { headline } = verdictIn((await run([...callOf(command, name), '--format', 'json'])).stdout);
    const { stdout } = await runInTerminal(callOf(command, name), 200);
    expect(stdout.split('\n')[0]).toBe(`! ${headline}`);
    expect(headline).toContain(doubt);
    expect(stdout.split(doubt)).toHaveLength(2);
  });
});

describe('the exit status of simulate', () => {
  it.each([
    ['nothing is expected', 'fail node A', 0],
    ['a role stays down, and nothing is expected', 'fail node A; at 0s fail node B', 0],
    ['a failure is not tested, and nothing is expected', 'fail network LAN', 0],
    ['an expectation holds', 'fail node A; expect DB online', 0],
    ['a role stays down as expected', 'fail node A; at 0s fail node B; expect DB offline', 0],
    ['an expectation fails', 'fail node A; expect no outage of DB', 1],
    ['an expectation is not tested', 'fail network LAN; expect all services serving', 1],
  ])('if %s', async (_, statements, expected) => {
    const design = `${judgedDesigns.green}group VM { owner = A  virtual_machine VM { memory = 1GB } }
scenario T { at 0s ${statements} }`;
    for (const format of ['text', 'json', 'html']) {
      const { status } = await run(['simulate', '-', '--scenario', 'T', '--format', format], design);
      expect(status, format).toBe(expected);
    }
  });
});

describe('the JUnit report has a problem whenever test fails', () => {
  it.each<readonly [DesignName, readonly string[]]>([
    ['green', []],
    ['ignoring', []],
    ['doubted', ['the design can be judged: failure doubt']],
    ['red', ['S: failure expectation']],
    ['unreadable', ['the design can be simulated: error language/unknown-attribute']],
  ])('%s | %j', async (name, expected) => {
    const { stdout, status } = await run(['test', '-', '--reporter', 'junit'], judgedDesigns[name]);
    const cases = readXml(stdout).filter((element) => element.name === 'testcase');
    const problems = cases.flatMap(({ attributes, children }) =>
      children
        .filter((child) => child.name !== 'system-out')
        .map((problem) => `${attributes['name']}: ${problem.name} ${problem.attributes['type']}`),
    );
    expect([status, problems]).toEqual([expected.length, expected]);
  });

  it('and names the element of a doubt', async () => {
    const { stdout } = await run(['test', '-', '--reporter', 'junit'], judgedDesigns.doubted);
    expect(stdout).toContain('<testsuites name="hacluster" tests="2" failures="1" errors="0"');
    expect(stdout).toContain('<failure message="Virtual machine X has an error. X cannot find');
  });
});
