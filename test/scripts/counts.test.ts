import { spawnSync } from 'node:child_process';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import Mocha from 'mocha';
import { describe, expect, it, onTestFinished } from 'vitest';
import {
  afterSecondTry,
  broken,
  countsLine,
  explainsFailure,
  failedInLine,
  failedTestLine,
  judge,
  readProgress,
  slowestFiles,
  summarize,
  trackFailedFiles,
  trackProgress,
  type Judged,
} from '../../scripts/lib/counts.mjs';
import { removeTree } from '../../scripts/lib/file-tree.mjs';

const judged = (code: number, ...lines: string[]): Judged =>
  judge({ code, output: `✓ all that was said before\n${lines.join('\n')}\n` });

const counts = (passed: number, failed: number, skipped = 0): string => countsLine({ passed, failed, skipped });

/** A run in which two tests were skipped, and the named ones failed. Five of the passed tests are in other files. */
const ran = (passed: number, ...failed: string[]): Judged =>
  judged(
    Math.min(1, failed.length),
    ...failed.map(failedTestLine),
    failed.length > 0 ? failedInLine(['a.test.ts', 'b.test.ts'], { passed: 5, skipped: 0 }) : '',
    counts(passed, failed.length, 2),
  );

describe('the output of a suite, read by the run above it', () => {
  it.each([
    ['all passed', judged(0, counts(4, 0, 3)), { passed: 4, failed: 0, skipped: 3 }],
    [
      'some failed',
      ran(4, 'x\ny', 'z'),
      { failed: 2, failedTests: ['x y', 'z'], failedIn: ['a.test.ts', 'b.test.ts'] },
    ],
    ['ran nothing', judged(0, counts(0, 0, 5)), { failed: 1, skipped: 5, problem: 'ran no test' }],
    ['crashed', judged(7, 'Segmentation fault'), broken('ended with exit code 7 before it counted')],
    ['failed outside its tests', judged(1, counts(4, 0)), { passed: 4, failed: 1 }],
    [
      'in the extension host',
      judged(1, '- a b (skipped)', '✗ a c', 'Error: no', '1 passed, 1 failed'),
      { passed: 1, skipped: 1, failedTests: ['a c'] },
    ],
  ])('%s', (_, result, expected) => {
    expect(result).toMatchObject(expected);
  });

  it("from Mocha's own reporter", () => {
    const program = `
      const Mocha = require('mocha');
      const mocha = new Mocha({ reporter: 'spec', color: true });
      const suite = Mocha.Suite.create(Mocha.Suite.create(mocha.suite, 'outer'), 'inner');
      suite.addTest(new Mocha.Test('passes', () => {}));
      suite.addTest(new Mocha.Test('is skipped'));
      for (const name of ['fails: badly', 'fails too']) suite.addTest(new Mocha.Test(name, () => { throw new Error('no:'); }));
      mocha.run(() => console.log('1 passed, 2 failed'));`;
    const { stdout } = spawnSync(process.execPath, ['-e', program], { cwd: __dirname, encoding: 'utf8' });
    const failedTests = ['outer inner fails: badly', 'outer inner fails too'];
    expect(judged(1, stdout)).toMatchObject({ passed: 1, failed: 2, skipped: 1, failedTests });
  });
});

describe('the files of a run of Mocha', () => {
  it.each([
    [[], []],
    [['a', 'a'], ['failed in: A (other files: 1 passed, 0 skipped)']],
    [['a', undefined], []],
  ])('with failures in %j', (failures, expected) => {
    const runner = new Mocha.Runner(new Mocha.Suite(''));
    const lines = trackFailedFiles(runner, (file) => file.toUpperCase());
    const testIn = (file: string | undefined): Mocha.Test => Object.assign(new Mocha.Test(''), { file });
    for (const file of ['a', 'b']) runner.emit('pass', testIn(file));
    for (const file of failures) runner.emit('fail', testIn(file), new Error('no'));
    expect(lines()).toEqual(expected);
  });
});

it('reports the progress of a run of Mocha', () => {
  const suite = new Mocha.Suite('');
  const tests = ['a', 'b', 'c'].map((title) => new Mocha.Test(title));
  for (const test of tests) suite.addTest(test);
  const runner = new Mocha.Runner(suite);
  const lines: string[] = [];
  trackProgress(runner, (line) => lines.push(line));
  for (const test of tests) runner.emit('test end', test);
  expect(lines.map(readProgress)).toEqual([33, 66, 100]);
});

it('lists the ten slowest files', () => {
  const durations = [1, 2, 30, 4, 5, 6, 7, 8, 9, 100, 11].map((seconds) => ({ file: 'a.ts', ms: seconds * 1000 }));
  const slowest = [100, 30, 11, 9, 8, 7, 6, 5, 4, 2];
  expect(slowestFiles(durations)).toEqual(slowest.map((seconds) => `took ${seconds}.0 s: a.ts`));
});

it.each([
  [' ✓ test/a.test.ts (58 tests) 884ms', false],
  ['    ✔ passes in Mocha (876ms)', false],
  ['[host] ✓ passes in the extension host (0 ms)', false],
  ['took 2.0 s: test/a.test.ts', false],
  ['     × fails 21ms', true],
  ['  ✓ a line of a compared text', true],
])('shows %j after a failure: %s', (line, isShown) => {
  expect(explainsFailure(line)).toBe(isShown);
});

describe('after a second try', () => {
  const crashed = judged(1, 'Segmentation fault');
  it.each([
    ['all pass', ran(9, 'a'), ran(5), [10, 0, ['a']]],
    ['one still fails', ran(8, 'a', 'b'), ran(4, 'b'), [9, 1, ['a']]],
    ['another fails', ran(8, 'a'), ran(3, 'b'), [8, 1, ['a']]],
    ['none is better', ran(8, 'a', 'b'), ran(3, 'a', 'b'), [8, 2, []]],
    ['more fail', ran(8, 'a'), ran(1, 'a', 'b', 'c'), [6, 3, []]],
    ['it crashes', ran(8, 'a', 'b'), crashed, [8, 2, []]],
    [
      'it no longer crashes',
      crashed,
      ran(8),
      [8, 0, ['the suite, which first ended with exit code 1 before it counted']],
    ],
  ])('%s', (_, first, again, [passed, failed, flaky]) => {
    expect(afterSecondTry(first, again)).toMatchObject({ passed, failed, skipped: 2, flaky });
  });
});

describe('a run of Vitest', () => {
  const failing = "it('fails', () => { throw new Error('no'); });";
  const hook = "beforeAll(() => { throw new Error('no'); }); it('a', () => {}); it('b', () => {});";

  function runVitest(...files: string[]): Judged & { percentages: readonly number[] } {
    const folder = mkdtempSync(path.join(tmpdir(), 'hacluster-counts-'));
    onTestFinished(() => {
      removeTree(folder);
    });
    writeFileSync(path.join(folder, 'vitest.config.mjs'), 'export default { test: { globals: true } };');
    for (const [index, text] of files.entries()) writeFileSync(path.join(folder, `${index}.test.mjs`), text);
    const args = [path.join(__dirname, '../../scripts/test-unit.mjs'), `--root=${folder}`, '--maxWorkers=1'];
    const { status, stdout } = spawnSync(process.execPath, args, { encoding: 'utf8' });
    const percentages = stdout.split('\n').flatMap((line) => readProgress(line) ?? []);
    return { ...judge({ code: status ?? 1, output: stdout }), percentages };
  }

  it.each([
    [
      'an unhandled error',
      "it('a', () => new Promise((end) => { Promise.reject(new Error('x')); setTimeout(end); }));",
    ],
    ['a dead worker', "it('a', () => { process.kill(process.pid, 'SIGKILL'); });"],
  ])('counts %s beside a failed test, and names no files to run again', (_, text) => {
    expect(runVitest(failing, text)).toMatchObject({ failed: 2, failedIn: [] });
  });

  it('counts the tests of a failed hook as passed if they pass at the second try', () => {
    const first = runVitest(hook, "it('c', () => {}); it.skip('d');");
    expect(first).toMatchObject({ passed: 1, failed: 1, skipped: 3, failedIn: ['0.test.mjs'], percentages: [50, 100] });
    expect(afterSecondTry(first, judged(0, counts(2, 0)))).toMatchObject({ passed: 3, failed: 0, skipped: 1 });
  });
});

describe('the summary', () => {
  const results = [
    { title: 'unit', ...afterSecondTry(ran(9, 'waits too little'), ran(5)) },
    { title: 'host', ...ran(5) },
  ];
  it.each([
    [false, '15 passed, 0 failed, 4 skipped'],
    [true, '14 passed, 1 failed, 4 skipped'],
  ])('names a test that passed at its second try (strict: %s)', (isStrict, lastLine) => {
    const { lines, total } = summarize(results, isStrict);
    expect(lines).toContain('FLAKY, passed only at its second try (unit): waits too little');
    expect(countsLine(total)).toBe(lastLine);
  });

  it('names failed tests', () => {
    const { lines } = summarize([{ title: 'unit', ...ran(1, 'a') }], false);
    expect(lines).toEqual(['unit: 1 passed, 1 failed, 2 skipped', '  ✗ a']);
  });
});
