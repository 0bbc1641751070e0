/** `hacluster test`: runs the scenarios of designs and checks their expectations. */

import { runResult } from '../../analysis/result/result';
import { runScenario } from '../../analysis/scenarios';
import { ignoredValues } from '../../checks/ignored-values';
import { locatorOf, type Location } from '../../interchange/diagnostics';
import {
  testReport,
  toJunit,
  type FileResult,
  type RefusedScenarioResult,
  type TestReport,
  type TestTimes,
} from '../../interchange/junit';
import { resultToJson, scenarioResult, type ScenarioResult } from '../../interchange/run-json';
import type { Cluster } from '../../model/cluster';
import { describeErrors } from '../../presentation/assumptions';
import {
  answer,
  markedResult,
  section,
  unwrapped,
  variants,
  withSummary,
  type Part,
  type Printout,
} from '../../presentation/printout';
import { describeScenarioQuestion, scenarioQuestionViews } from '../../presentation/questions/scenarios';
import { assumedOfDesign, assumedOfRestarts } from '../../presentation/result/assumptions';
import { caveatsOfRun } from '../../presentation/result/caveats';
import { cautionTexts, describeRefusal } from '../../presentation/result/cautions';
import { describeResult } from '../../presentation/result/headline';
import { describeUntestedScenario } from '../../presentation/result/untested';
import { formatIgnoredValues } from '../../presentation/tolerance/design-verdict';
import { passedWhileBooting } from '../../run/outcome';
import type { Run } from '../../run/trace';
import { runToEnd } from '../../util/slices';
import { countOf, paragraph } from '../../util/text';
import { printedOutcome, formatJson, usageErrorOutcome, type CommandOutcome, type TestCall } from '../call';
import { readDesigns } from '../io/design-folders';
import { readToRun, type SourceFile } from '../io/read';
import { designErrors, questionJson } from './common';
import { diagnosticLines } from './diagnostics';

/** Adds to the result of a scenario what its verdict does not show. With `strict`, one that is not tested or expects nothing fails. */
function withNotes(cluster: Cluster, run: Run, result: ScenarioResult, strict: boolean): ScenarioResult {
  const expectsNothing = strict && run.verdicts.length === 0;
  const untested = expectsNothing
    ? "It has no 'expect' line, so it cannot fail."
    : describeUntestedScenario(cluster, run);
  const questions = runToEnd(scenarioQuestionViews(cluster, run));
  const notes = [
    ...questions.map(describeScenarioQuestion),
    ...runResult(cluster, run).refused.map(describeRefusal),
    ...cautionTexts(cluster, run, ['failed_move', 'exceeded_rto', 'ignored_value']),
    ...(untested === undefined ? cautionTexts(cluster, run, ['lucky_vote']) : []),
    ...(result.passed ? assumedOfDesign(cluster, run) : []),
    ...assumedOfRestarts(run),
    ...caveatsOfRun(cluster, run),
    ...result.expectations.flatMap(({ text, note }) => (note === undefined ? [] : `expect ${text}: ${note}`)),
    ...passedWhileBooting(cluster, run).map(
      ({ text }) => `expect ${text}: It is still booting then. To test that clients can use it, expect 'serving'.`,
    ),
  ];
  return {
    ...result,
    ...(untested !== undefined && { passed: !strict, not_tested: untested }),
    ...(notes.length > 0 && { notes }),
    open_questions: questions.map(questionJson),
  };
}

/** Runs the scenarios of a file and records the real time of each in `times`. */
function resultOf(source: SourceFile, times: Map<ScenarioResult, number>, strict: boolean): FileResult {
  const { design, errors } = readToRun(source);
  if (errors.length > 0) return { file: source.name, scenarios: [], errors };
  const { cluster, documents } = design;
  const locate = locatorOf(documents);
  const scenarios: ScenarioResult[] = [];
  const refused: RefusedScenarioResult[] = [];
  for (const scenario of cluster.scenarios.all) {
    const start = performance.now();
    const scenarioRun = runScenario(cluster, scenario);
    if ('run' in scenarioRun) {
      const { run } = scenarioRun;
      const json = resultToJson(runResult(cluster, run), describeResult(cluster, run).headline);
      const result = withNotes(cluster, run, scenarioResult(run, json, locate), strict);
      times.set(result, performance.now() - start);
      scenarios.push(result);
    } else refused.push({ name: scenario.name, message: scenarioRun.refused, ...locate(scenarioRun.place) });
  }
  const notes = scenarios.length > 0 ? describeErrors(designErrors(design)) : [];
  const ignored = scenarios.length > 0 ? ignoredValues(cluster).map(({ text }) => text) : [];
  return {
    file: source.name,
    scenarios,
    ...(ignored.length > 0 && { ignored_values: ignored }),
    ...(refused.length > 0 && { refused }),
    ...(notes.length > 0 && { notes }),
  };
}

const printers: Readonly<Record<TestCall['format'], (report: TestReport, times: TestTimes) => string | Printout>> = {
  text: testText,
  json: formatJson,
  junit: toJunit,
};

/** Returns one line that names all scenarios that could not be run. */
function reportRefused(refused: readonly RefusedScenarioResult[]): string {
  const all = refused.map(({ name, file, message }) => `scenario '${name}' in ${file} cannot be simulated: ${message}`);
  return all.join(' ');
}

/** If a scenario cannot be run, the others still are, and the exit status is that of an invalid call. */
export function testCommand({ files, format, strict = false }: TestCall, stdin: Uint8Array): CommandOutcome {
  const sources = readDesigns(files, stdin);
  const times = new Map<ScenarioResult, number>();
  const report = testReport(sources.map((source) => resultOf(source, times, strict)));
  const isSuccess = report.failed === 0 && report.files.every(({ errors }) => errors === undefined);
  const warning = isSuccess ? nothingTested(report) : undefined;
  const outcome = printedOutcome(printers[format](report, times), isSuccess && !(strict && warning !== undefined));
  const refused = report.files.flatMap((file) => file.refused ?? []);
  if (refused.length > 0) return { ...usageErrorOutcome(reportRefused(refused)), stdout: outcome.stdout };
  return { ...outcome, stderr: warning ?? '' };
}

/** Returns the warning for a run that passes without checking anything; undefined for other runs. */
function nothingTested({ files }: TestReport): string | undefined {
  const scenarios = files.flatMap((file) => file.scenarios);
  if (scenarios.some(({ expectations }) => expectations.length > 0)) return undefined;
  const why = scenarios.length === 0 ? 'there is no scenario' : "no scenario has an 'expect' line";
  return `hacluster: nothing was tested, because ${why}. See 'hacluster explain scenario'.\n`;
}

/** Begins with its place, for the problem matchers of editors. */
function locatedLine({ file, range }: Location, text: string): Part {
  return unwrapped(`  ${file}:${range.start.line + 1}:${range.start.character + 1}: ${text}`);
}

/** A scenario can pass although something stays down, so a result that says more follows it. */
function scenarioLines(scenario: ScenarioResult, ignoresValues: boolean): Printout {
  const { name, passed, expectations, result, not_tested, notes = [], open_questions = [] } = scenario;
  const markIfPassed = ignoresValues || open_questions.length > 0 ? 'amber' : 'green';
  const verdict = passed ? markedResult(markIfPassed, `passed: ${name}`) : markedResult('red', `FAILED: ${name}`);
  return [
    ...(not_tested === undefined ? [verdict] : [markedResult('amber', `NOT TESTED: ${name}`), `  ${not_tested}`]),
    ...expectations
      .filter((expectation) => !expectation.passed)
      .map((failed) => locatedLine(failed, `expected ${failed.text}: ${failed.detail}`)),
    ...(result.mark === 'red' || (passed && result.mark === 'amber') ? [`  result: ${result.headline}.`] : []),
    ...notes.map((note) => `  ${note}`),
  ];
}

function refusedLines(refused: RefusedScenarioResult): Printout {
  return [markedResult('red', `NOT RUN: ${refused.name}`), locatedLine(refused, refused.message)];
}

function fileLines({ file, scenarios, errors = [], refused = [], notes = [], ignored_values }: FileResult): Printout {
  if (errors.length > 0)
    return [...diagnosticLines({ file, diagnostics: errors }), markedResult('red', `${file}: not simulated.`)];
  return [
    ...scenarios.flatMap((scenario) => scenarioLines(scenario, ignored_values !== undefined)),
    ...refused.flatMap(refusedLines),
    ...notes.map((note) => `${file}: ${note}`),
  ];
}

/** In a terminal, the scenarios of several files are listed under their names. */
function resultLines(files: readonly FileResult[]): Part {
  const plain = (): Printout => files.flatMap(fileLines);
  return variants(plain, () =>
    files.length > 1 ? files.flatMap((result) => section(result.file, fileLines(result))) : plain(),
  );
}

/** Formats a test report: a line for each scenario, its failed expectations below it, and the totals. */
function testText({ files, passed, failed }: TestReport): Printout {
  const refused = files.reduce((sum, file) => sum + (file.refused?.length ?? 0), 0);
  const proven = files
    .flatMap(({ scenarios }) => scenarios)
    .filter((scenario) => scenario.passed && scenario.not_tested === undefined);
  const untested = passed - proven.length;
  const others = `${untested > 0 ? `, ${untested} not tested` : ''}${refused > 0 ? `, ${refused} not run` : ''}`;
  const sum = `${countOf(proven.length, 'scenario')} passed, ${failed} failed${others}.`;
  const down = proven.filter(({ result }) => result.mark === 'red');
  const questioned = proven.filter(({ open_questions = [] }) => open_questions.length > 0);
  const ignored = files.flatMap(({ ignored_values = [] }) => ignored_values);
  const remark = [
    ...(ignored.length > 0 ? [`${formatIgnoredValues(ignored)}.`] : []),
    ...(down.length > 0 ? [`Something stays down in ${countOf(down.length, 'passed scenario')}.`] : []),
    ...(questioned.length > 0 ? [`Questions are open in ${countOf(questioned.length, 'passed scenario')}.`] : []),
  ];
  const broken = files.filter(({ errors }) => errors !== undefined).length;
  const isComplete =
    untested + questioned.length + ignored.length === 0 && proven.some(({ expectations }) => expectations.length > 0);
  const markOfSuccess = isComplete ? 'green' : 'amber';
  const mark = failed + refused + broken > 0 ? 'red' : markOfSuccess;
  const notSimulated = broken > 0 && `${countOf(broken, 'file')} not simulated.`;
  const summary = variants(
    () => [...remark, answer(mark, sum)],
    () => [answer(mark, paragraph(sum, notSimulated)), ...remark],
  );
  return [withSummary([summary], [resultLines(files)])];
}
