import { element, type Attributes, type Tree } from '../diagram/paint/tree';
import { formatDuration } from '../model/duration';
import type { ScenarioResult } from './run-json';
import type { FileResult, RefusedScenario, TestReport } from './test-report';
import { toXml } from './xml';

/** Milliseconds in the second that JUnit counts in. */
const second = 1000;

/** Why a case did not pass. `lines` say everything, each with its place; some readers show nothing else. */
interface Problem {
  readonly message: string;
  readonly type: string;
  readonly lines: readonly string[];
}

/** One `testcase`: a scenario, or the design itself where it could not be simulated. Readers take one problem of a case, no more. */
interface TestCase {
  readonly name: string;
  /** Real time of the test, in ms. */
  readonly took_ms: number;
  /** Text that CI servers show with the case, also if it passed. */
  readonly output?: string;
  readonly failure?: Problem;
  readonly error?: Problem;
}

/** A row of problems as one: the first in words, with how many there are besides. */
function asOne(type: string, messages: readonly string[], lines: readonly string[]): Problem {
  const [first = ''] = messages;
  const more = messages.length - 1;
  return { message: more > 0 ? `${first} (and ${more} more)` : first, type, lines };
}

/** Real times of the scenarios that were run, in ms. */
export type TestTimes = ReadonlyMap<ScenarioResult, number>;

function caseOf(result: ScenarioResult, times: TestTimes): TestCase {
  const { name, duration_ms, expectations } = result;
  const output = `Simulated time: ${formatDuration(duration_ms)}`;
  const ran = { name, took_ms: times.get(result) ?? 0, output };
  const failed = expectations.filter(({ passed }) => !passed);
  if (failed.length === 0) return ran;
  const messages = failed.map(({ text, detail }) => `expect ${text}: ${detail}`);
  const lines = failed.map(({ file, range: { start } }, index) => {
    return `${file}:${start.line + 1}:${start.character + 1}: ${messages[index] ?? ''}`;
  });
  const failure = asOne('expectation', messages, lines);
  return { ...ran, failure: { ...failure, message: `${failure.message}. ${output}` } };
}

function refusedCaseOf({ name, message, file, range: { start } }: RefusedScenario): TestCase {
  const lines = [`${file}:${start.line + 1}:${start.character + 1}: ${message}`];
  return { name, took_ms: 0, error: { message: `line ${start.line + 1}: ${message}`, type: 'refused', lines } };
}

function casesOf(result: FileResult, times: TestTimes): readonly TestCase[] {
  const { file, scenarios, errors = [], refused = [] } = result;
  const cases = [...scenarios.map((one) => caseOf(one, times)), ...refused.map(refusedCaseOf)];
  const [first] = errors;
  if (!first) return cases;
  const messages = errors.map(({ message, range }) => `line ${range.start.line + 1}: ${message}`);
  const lines = errors.map(({ file: place = file, code, message, range: { start } }) => {
    return `${place}:${start.line + 1}:${start.character + 1}: ${message} [${code}]`;
  });
  return [{ name: 'the design can be simulated', took_ms: 0, error: asOne(first.code, messages, lines) }, ...cases];
}

/** Seconds with three decimals, as JUnit counts. */
function secondsOf(ms: number): string {
  return (ms / second).toFixed(3);
}

/**
 * Returns the class name for a file: its path from the current folder. CI servers such as Jenkins show only the part after the last dot, so dots in
 * names become underscores.
 */
function classNameOf(file: string): string {
  return file
    .replace(/(?<=^|[\\/])(?:\.[\\/]+)+/g, '')
    .replace(/\.hacluster$/i, '')
    .replaceAll('.', '_');
}

function totals(cases: readonly TestCase[]): Attributes {
  return {
    tests: cases.length,
    failures: cases.filter(({ failure }) => failure).length,
    errors: cases.filter(({ error }) => error).length,
    time: secondsOf(cases.reduce((sum, { took_ms }) => sum + took_ms, 0)),
  };
}

function caseElement(classname: string, { name, took_ms, output, failure, error }: TestCase): Tree {
  const problems = Object.entries({ failure, error }).flatMap(([tag, problem]) => {
    return problem ? element(tag, { message: problem.message, type: problem.type }, [problem.lines.join('\n')]) : [];
  });
  const texts = output === undefined ? [] : [element('system-out', {}, [output])];
  return element('testcase', { classname, name, time: secondsOf(took_ms) }, [...problems, ...texts]);
}

/** Converts a test report to JUnit XML: a suite for each file, a case for each scenario. */
export function toJunit(report: TestReport, times: TestTimes = new Map()): string {
  const suites = report.files.map((file) => ({ name: file.file, cases: casesOf(file, times) }));
  return toXml(
    element(
      'testsuites',
      { name: 'hacluster', ...totals(suites.flatMap(({ cases }) => cases)) },
      suites.map(({ name, cases }) => {
        const elements = cases.map((one) => caseElement(classNameOf(name), one));
        return element('testsuite', { name, ...totals(cases) }, elements);
      }),
    ),
  );
}
