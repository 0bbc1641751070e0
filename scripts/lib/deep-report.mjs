// What `npm test -- --deep` prints.
import { stripVTControlCharacters } from 'node:util';
import { failedTestLine } from './counts.mjs';

/**
 * Returns a command for any shell. It sets no variable, and avoids npm, whose `--` PowerShell can drop.
 * @param {number} seed
 * @param {readonly string[]} files
 * @param {string | undefined} runs
 */
export function repeatCommand(seed, files, runs) {
  const runsOption = runs === undefined ? [] : ['--runs', runs];
  return ['node scripts/test.mjs --deep --seed', seed, ...runsOption, ...files].join(' ');
}

/** @param {import('vitest').TestError} error @returns {string[]} its message and those of its causes */
function describeError({ message, diff, cause, stack = '' }) {
  if (cause) return [message, ...describeError(cause)];
  const calls = stack.split('\n').filter((line) => /^\s+at .*\.ts:/.test(line));
  return [message, ...(diff ? [diff] : []), ...calls.slice(0, 3)];
}

/** A reporter of Vitest for one seed. It prints each failure at once. */
export class SeedReport {
  passed = 0;
  /** @type {string[]} */
  failures = [];
  #files;
  #finishedFiles = new Set();
  #seed;
  #isStopped = false;

  /** @param {number} seed @param {readonly string[]} files */
  constructor(seed, files) {
    this.#seed = seed;
    this.#files = files;
  }

  /** Ignores the files and errors that follow, because they come from stopping the workers. */
  stop() {
    this.#isStopped = true;
  }

  /** @param {import('vitest/node').TestCase} test */
  onTestCaseResult(test) {
    const { state, errors } = test.result();
    if (state === 'passed') this.passed += 1;
    if (state === 'failed') this.#fail([test.module.relativeModuleId], test.fullName, errors);
  }

  /** @param {import('vitest/node').TestModule} module */
  onTestModuleEnd(module) {
    if (this.#isStopped) return;
    this.#finishedFiles.add(module.relativeModuleId);
    const errors = [module, ...module.children.allSuites()].flatMap((suite) => suite.errors());
    if (errors.length > 0) this.#fail([module.relativeModuleId], 'loading the file, or one of its hooks', errors);
  }

  /** @param {readonly import('vitest').TestError[]} errors those outside of tests, such as a worker that has died */
  addUnhandled(errors) {
    if (errors.length > 0) this.#fail([], 'unhandled error', errors);
  }

  /** @returns {string[]} */
  summary() {
    const files = `${this.#finishedFiles.size} of ${this.#files.length} files`;
    const head = `seed ${this.#seed}: ${files}, ${this.passed} tests passed, ${this.failures.length} failed`;
    return [head, ...this.failures.map((name) => `  ${failedTestLine(name)}`)];
  }

  #fail(files, test, errors) {
    const name = [...files, test].join(': ');
    this.failures.push(name);
    const command = repeatCommand(this.#seed, files, process.env['HACLUSTER_PROPERTY_RUNS']);
    const lines = ['', failedTestLine(name), ...errors.flatMap(describeError), `To repeat it: ${command}`, ''];
    console.log(stripVTControlCharacters(lines.join('\n')));
  }
}
