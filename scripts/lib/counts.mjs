// How a suite reports to `npm test`, and how the results are added up. A suite prints its progress, its failed tests,
// the files that contain them, and a line with the totals. If that line occurs several times, the last one counts.
import { stripVTControlCharacters } from 'node:util';

/** @typedef {import('./counts.d.mts').Counts} Counts */
/** @typedef {import('./counts.d.mts').Judged} Judged */

/** @param {{ passed: number, failed: number, skipped?: number }} counts */
export const countsLine = ({ passed, failed, skipped }) =>
  `${passed} passed, ${failed} failed${skipped === undefined ? '' : `, ${skipped} skipped`}`;

/**
 * A suite only prints this line if every failure belongs to a file.
 * @param {Iterable<string>} names files with a failure, in the form that the suite accepts as arguments
 * @param {import('./counts.d.mts').OtherFiles} others
 */
export const failedInLine = (names, { passed, skipped }) =>
  `failed in: ${[...names].join(' ')} (other files: ${passed} passed, ${skipped} skipped)`;

/**
 * Follows a run of Mocha.
 * @param {import('mocha').Runner} runner
 * @param {(file: string) => string} nameOf the name of a file as an argument of the suite
 * @returns {() => string[]} returns the line with the files to run again, if there is one
 */
export function trackFailedFiles(runner, nameOf) {
  const files = { pass: [], pending: [], fail: [] };
  for (const [event, found] of Object.entries(files))
    runner.on(event, (test) => found.push(test.file ?? test.parent?.file));
  return () => {
    const failed = new Set(files.fail);
    if (failed.size === 0 || failed.has(undefined)) return [];
    const [passed, skipped] = [files.pass, files.pending].map((all) => all.filter((one) => !failed.has(one)).length);
    return [failedInLine([...failed].map(nameOf), { passed, skipped })];
  };
}

/** @param {number} done @param {number} total tests or files */
export const progressLine = (done, total) => `progress: ${done} of ${total}`;

/** @param {string} line @returns {number | undefined} the percentage, if it is a line of `progressLine` */
export function readProgress(line) {
  const [, done, total] = /^(?:\[host\] )?progress: (\d+) of (\d+)$/.exec(line) ?? [];
  return done === undefined ? undefined : Math.floor((100 * Number(done)) / Number(total));
}

/**
 * Follows a run of Mocha.
 * @param {import('mocha').Runner} runner
 * @param {(line: string) => void} print called after each test
 */
export function trackProgress(runner, print) {
  let done = 0;
  runner.on('test end', () => {
    done += 1;
    print(progressLine(done, runner.total));
  });
}

/**
 * Follows a run of Mocha. The time of a file includes its hooks.
 * @param {import('mocha').Runner} runner
 * @param {(file: string) => string} nameOf
 * @returns {() => string[]} returns the lines of the slowest files
 */
export function trackDurations(runner, nameOf) {
  const durations = new Map();
  let last = Date.now();
  runner.on('test end', ({ file = '' }) => {
    durations.set(file, (durations.get(file) ?? 0) + Date.now() - last);
    last = Date.now();
  });
  return () => slowestFiles([...durations].map(([file, ms]) => ({ file: nameOf(file), ms })));
}

/** @param {readonly { file: string, ms: number }[]} durations @returns {string[]} lines for the ten longest */
export const slowestFiles = (durations) =>
  durations
    .toSorted((first, second) => second.ms - first.ms)
    .slice(0, 10)
    .map(({ file, ms }) => `took ${(ms / 1000).toFixed(1)} s: ${file}`);

/**
 * Returns false for the times of files and of passed tests. Other lines with a check mark can be part of a failure.
 * @param {string} line
 */
export const explainsFailure = (line) => !/^(?:\[host\] )?(?:took [\d.]+ s: | *[✓✔√] .*\d ?ms\)?$)/.test(line);

/** @param {string} name */
const inOneLine = (name) => name.replaceAll(/\s+/g, ' ');

/** @param {string} name */
export const failedTestLine = (name) => `✗ ${inOneLine(name)}`;

/**
 * @param {string} output
 * @param {RegExp} pattern
 * @returns {string[]} the first group of each match
 */
const all = (output, pattern) => [...output.matchAll(pattern)].map(([, found]) => found);

/** @param {string} output @returns {string[]} */
function readFailedTests(output) {
  // Mocha's own reporter, in the browser suites, lists them after "N failing": "1) suite", "test:" on several lines.
  const [, ofMocha] = output.split(/^ {2}\d+ failing$/m);
  return ofMocha ? all(ofMocha, /^ {2}\d+\) ([^]+?):$/gm).map(inOneLine) : all(output, /^(?:\[host\] )?✗ (.+)$/gm);
}

/** @param {string} output of Mocha, in the browser suites or in the extension host */
const readSkipped = (output) =>
  Number(all(output, /^ {2}(\d+) pending$/gm).at(-1) ?? all(output, /^(?:\[host\] )?- (.+) \(skipped\)$/gm).length);

/**
 * @param {string} problem
 * @returns {Judged} the result of a suite that has not run its tests
 */
export const broken = (problem) => ({
  passed: 0,
  failed: 1,
  skipped: 0,
  failedIn: [],
  failedTests: [],
  flaky: [],
  problem,
});

/**
 * Determines the result of a suite. A crash, a failure without a count, or a run without tests counts as a failure.
 * @param {{ code: number, output: string }} run
 * @returns {Judged}
 */
export function judge({ code, output: colored }) {
  const output = stripVTControlCharacters(colored);
  const counts = [...output.matchAll(/(\d+) passed, (\d+) failed(?:, (\d+) skipped)?\s*$/gm)].at(-1);
  if (counts === undefined) return broken(`ended with exit code ${code} before it counted`);
  const [passed, failed, skipped] = [counts[1], counts[2], counts[3] ?? readSkipped(output)].map(Number);
  if (passed + failed === 0) return { ...broken('ran no test'), skipped };
  if (code !== 0 && failed === 0) return { ...broken(`ended with exit code ${code}`), passed, skipped };
  const failedTests = failed > 0 ? readFailedTests(output) : [];
  const result = { passed, failed, skipped, failedIn: [], failedTests, flaky: [] };
  const files = [...output.matchAll(/^failed in: (.+) \(other files: (\d+) passed, (\d+) skipped\)$/gm)].at(-1);
  if (files === undefined) return result;
  return { ...result, failedIn: files[1].split(' '), others: { passed: Number(files[2]), skipped: Number(files[3]) } };
}

/**
 * Combines the results after the failed files have run again, or the whole suite if it has not named any.
 * @param {Judged} first
 * @param {Judged} again
 * @returns {Judged}
 */
export function afterSecondTry(first, again) {
  // A crash does not tell which of the first failures remain.
  if (again.problem !== undefined) return { ...first, problem: again.problem };
  const flaky = first.failedTests.filter((name) => !again.failedTests.includes(name));
  if (flaky.length === 0 && again.failed < first.failed)
    flaky.push(`the suite, which first ${first.problem ?? 'failed'}`);
  const { passed = 0, skipped = 0 } = first.others ?? {};
  return { ...again, passed: passed + again.passed, skipped: skipped + again.skipped, flaky };
}

/**
 * Returns the lines of the summary, and the total.
 * @param {readonly (Judged & { title: string })[]} results
 * @param {boolean} isStrict whether a test that passed only at its second try counts as failed
 * @returns {{ lines: string[], total: Counts }}
 */
export function summarize(results, isStrict) {
  const total = { passed: 0, failed: 0, skipped: 0 };
  const lines = results.flatMap(({ title, passed, failed, skipped, failedTests, flaky, problem }) => {
    const rejected = isStrict ? flaky.length : 0;
    const counts = { passed: Math.max(0, passed - rejected), failed: failed + rejected, skipped };
    for (const key of Object.keys(total)) total[key] += counts[key];
    const head = `${title}: ${countsLine(counts)}${problem ? ` (${problem})` : ''}`;
    return [head, ...failedTests.map((name) => `  ${failedTestLine(name)}`)];
  });
  const flaky = results.flatMap(({ title, flaky }) =>
    flaky.map((name) => `FLAKY, passed only at its second try (${title}): ${name}`),
  );
  return { lines: flaky.length > 0 ? [...lines, '', ...flaky, ''] : lines, total };
}
