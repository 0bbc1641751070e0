// Prints the progress and the result of a Vitest run in the form that counts.mjs reads.
import path from 'node:path';
import { countsLine, failedInLine, failedTestLine, progressLine, slowestFiles } from './counts.mjs';

/** @typedef {import('vitest/node').TestModule} TestModule */

/** Vitest reports the slow tests that a quick run leaves out as skipped. @param {import('vitest/node').TestCase} test */
const isSelected = ({ tags }) => process.env['HACLUSTER_QUICK'] !== '1' || !tags.includes('slow');

/** @param {readonly TestModule[]} modules */
function countsOf(modules) {
  const states = modules
    .flatMap(({ children }) => [...children.allTests()])
    .filter(isSelected)
    .map((test) => test.result().state);
  const count = (/** @type {string} */ wanted) => states.filter((state) => state === wanted).length;
  // The tests of a worker that has died stay pending.
  return { passed: count('passed'), skipped: count('skipped') + count('pending') };
}

/** @param {TestModule} module */
const fileOf = ({ moduleId, project }) => path.relative(project.config.root, moduleId);

/** @param {TestModule} module one that has failed */
function failuresIn(module) {
  const tests = [...module.children.allTests('failed')].map(({ fullName }) => fullName);
  return (tests.length > 0 ? tests : ['loading the file, or one of its hooks']).map(
    (name) => `${fileOf(module)}: ${name}`,
  );
}

/** @param {TestModule} module */
function durationOf(module) {
  const { collectDuration, duration } = module.diagnostic();
  return { file: fileOf(module), ms: collectDuration + duration };
}

export default class CountsReporter {
  #doneFiles = 0;
  #allFiles = 0;

  /** @param {readonly unknown[]} files */
  onTestRunStart(files) {
    this.#allFiles = files.length;
  }

  onTestModuleEnd() {
    this.#doneFiles += 1;
    console.log(progressLine(this.#doneFiles, this.#allFiles));
  }

  /**
   * @param {readonly TestModule[]} modules
   * @param {readonly { message: string }[]} unhandledErrors also those of workers that have died
   */
  onTestRunEnd(modules, unhandledErrors) {
    const failed = modules.filter((module) => module.state() === 'failed');
    const others = modules.filter((module) => !failed.includes(module));
    const failures = [
      ...failed.flatMap(failuresIn),
      ...unhandledErrors.map(({ message }) => `unhandled error: ${message}`),
    ];
    for (const line of slowestFiles(modules.map(durationOf))) console.log(line);
    for (const name of failures) console.log(failedTestLine(name));
    // An unhandled error belongs to no file, so all of them have to run again.
    if (failed.length > 0 && unhandledErrors.length === 0)
      console.log(failedInLine(failed.map(fileOf), countsOf(others)));
    console.log(countsLine({ ...countsOf(modules), failed: failures.length }));
  }
}
