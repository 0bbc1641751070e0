/** `npm test -- --deep`, with the real Vitest on a few small properties. */

import { describe, expect, it } from 'vitest';
import { isLinuxX64, projectWith } from './project';

const imports = "import fc from 'fast-check';\nimport { beforeAll, describe, expect, it } from 'vitest';\n";
const holds = `${imports}it('holds', () => fc.assert(fc.property(fc.nat(), () => true)));`;
const fails = `${imports}
  const designs = fc.nat().map((size) => ({ size, text: 'node "A" {\\n  memory = ' + size + 'GB\\n}' }));
  it('is small', () => fc.assert(fc.property(designs, ({ size }) => void expect(size).toBeLessThan(5))));`;

function deepRun(tests: Readonly<Record<string, string>>, args: string) {
  return projectWith(tests).run([], ['scripts/test.mjs', '--deep', ...args.split(' ')]);
}

describe.runIf(isLinuxX64)('npm test -- --deep', () => {
  it('runs the files that check a property, also through other files', () => {
    const tests = {
      'a.test.ts': holds,
      'b.test.ts': "import { laws } from './laws';\nlaws();",
      'laws.ts': "export { laws } from './law';",
      'law.ts': `${holds}\nexport function laws() {}`,
      'example.test.ts': 'throw new Error();',
    };
    const { status, output } = deepRun(tests, '--seed 7');
    expect(output).toContain('seed 7: 2 of 2 files, 2 tests passed, 0 failed\n');
    expect(status).toBe(0);
  });

  it('prints the smallest design, and a command that repeats only its file', () => {
    const tests = { 'a.test.ts': holds, 'b.test.ts': fails };
    const args = '--seed 7 --runs 50 test/b.test.ts';
    const { status, output } = deepRun(tests, args);
    expect(output).toContain('\nnode "A" {\n  memory = 5GB\n}\n');
    expect(output).toContain('expected 5 to be less than 5');
    expect(output).toContain(`To repeat it: node scripts/test.mjs --deep ${args}\n`);
    expect(output).toContain('seed 7: 1 of 1 files, 0 tests passed, 1 failed\n  ✗ test/b.test.ts: is small\n');
    expect(status).toBe(1);
  });

  it('continues with a new seed after a failure, and stops a test that never ends without losing a failure', () => {
    const endlessAtSecondSeed = `${fails}
      import { existsSync, writeFileSync } from 'node:fs';
      it('ends once', () => {
        writeFileSync(existsSync('tried') ? 'late' : 'tried', '');
        while (existsSync('late'));
      });`;
    const clock = `const { now } = Date;
      Date.now = () => now() + (require('node:fs').existsSync('late') ? 600_000 : 0);`;
    const project = projectWith({ 'a.test.ts': endlessAtSecondSeed, 'clock.cjs': clock });
    const { output } = project.run([], ['--require=./test/clock.cjs', 'scripts/test.mjs', '--deep']);
    expect(new Set(output.match(/--seed \d+/g)).size, output).toBe(2);
    expect(output).toMatch(/: 1 of 1 files.*: 0 of 1 files.*\n1 passed, 2 failed, 0 skipped\n$/s);
  });

  it.each([
    ["throw new Error('broken');", 'loading the file'],
    ["describe('all', () => { beforeAll(() => { throw new Error(); }); it('is', () => {}); });", 'one of its hooks'],
    ["it('dies', () => process.kill(process.pid, 'SIGKILL'));", 'unhandled error'],
  ])('fails for %s', (code, expected) => {
    const { status, output } = deepRun({ 'a.test.ts': `${holds}\n${code}` }, '--seed 7');
    expect([status, output]).toEqual([1, expect.stringContaining(expected)]);
  });

  it.each([
    ['--minutes soon', '--minutes takes'],
    ['--seed 1.5', '--seed takes'],
    ['--runs 0', '--runs takes'],
    ['missing', 'No file with properties'],
  ])('refuses %s', (args, expected) => {
    const { status, output } = deepRun({ 'a.test.ts': holds }, args);
    expect([status, output]).toEqual([1, expect.stringContaining(expected)]);
  });
});
