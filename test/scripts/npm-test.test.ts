/** What `npm test` shows and logs, with a stand-in for the suite `unit`. */

import { copyFileSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { isLinuxX64, Project, projectWith } from './project';

function npmTest(unit: string, args: readonly string[], env = {}) {
  const project = new Project();
  writeFileSync(project.pathOf('scripts/test-unit.mjs'), unit);
  writeFileSync(project.pathOf('scripts/build.mjs'), '');
  const { status, output } = project.run([], ['scripts/test.mjs', ...args], env);
  return { status, output, log: readFileSync(project.pathOf('out/logs/tests/unit.log'), 'utf8') };
}

const passing = `
  console.log('progress: 1 of 2\\n ✓ a.test.ts 5ms\\n1 passed, 0 failed');
  console.error('quick: ' + process.env.HACLUSTER_QUICK);`;

/** Passes if it is asked for the failed file alone. */
const flaky = `
  if (process.argv.includes('b.test.ts')) console.log('1 passed, 0 failed');
  else {
    console.error('Error: too early');
    console.log(' ✓ a.test.ts 5ms\\n✗ waits\\nfailed in: b.test.ts (other files: 1 passed, 0 skipped)');
    console.log('1 passed, 1 failed');
  }`;

describe.runIf(isLinuxX64)('npm test', () => {
  it('shows only the counts of a suite that passes, and logs all but its progress', () => {
    const { output, log } = npmTest(passing, ['--only', 'unit']);
    expect(output).toMatch(/^Running unit\..*\n\nunit: 1 passed.*\n1 passed, 0 failed, 0 skipped\n$/);
    expect(log).toContain('✓ a.test.ts');
    expect(log).not.toContain('progress');
  });

  it.each([
    [{}, 1, '\n  ✗ waits\n'],
    [{ CI: 'true' }, 0, '\nFLAKY, passed only at its second try (unit): waits\n'],
  ])('shows the messages of a failure, with %j', (env, code, notice) => {
    const { status, output } = npmTest(flaky, ['--only', 'unit'], env);
    expect(output).toContain('Error: too early');
    expect(output).toContain(notice);
    expect(output).not.toContain('✓');
    expect(status).toBe(code);
  });

  it.each([
    [[], 'unit: 1 passed, 0 failed, 1 skipped'],
    [['--only', 'unit'], 'unit: 3 passed, 0 failed, 1 skipped'],
  ])('%j with slow tests and the real Vitest counts %s', (args, counts) => {
    const imports = "import { it } from 'vitest';";
    // In two parts, or Vitest would tag this file.
    const fileTag = ['//', '@module-tag slow'].join(' ');
    const project = projectWith({
      'a.test.ts': `${imports} it('a', () => {}); it('b', { tags: 'slow' }, () => {}); it.skip('c', () => {});`,
      'b.test.ts': `${fileTag}\n${imports} it('d', () => {});`,
    });
    copyFileSync('scripts/test-unit.mjs', project.pathOf('scripts/test-unit.mjs'));
    expect(project.run([], ['scripts/test.mjs', ...args]).output).toContain(counts);
  });

  it.each([
    // failing suite, arguments, suites that run
    ['types', [], ['types']],
    ['types', ['--all'], ['lint', 'types']],
    ['lint', ['--all'], ['lint', 'types']],
    ['lint', ['--only', 'unit,lint'], ['lint']],
  ])('runs no test if %s fails, with %j', (failing, args, suites) => {
    const project = new Project();
    writeFileSync(project.pathOf(`scripts/${failing}.mjs`), `console.log('0 passed, 1 failed');`);
    expect(project.run([], ['scripts/test.mjs', ...args], { CI: 'true' }).status).toBe(1);
    expect(readdirSync(project.pathOf('out/logs/tests')).sort()).toEqual(suites.map((name) => `${name}.log`));
  });

  it.each([
    [[], 'quick: 1'],
    [['--all'], 'quick: 0'],
    [['--only', 'unit'], 'quick: 0'],
  ])('%j runs with %s', (args, expected) => {
    expect(npmTest(passing, args, { HACLUSTER_QUICK: '1' }).log).toContain(expected);
  });
});
