/** `hacluster test`: runs the scenarios of designs and checks their expectations. */

import { runResult } from '../../analysis/result/result';
import { runScenario } from '../../analysis/scenarios';
import { locatorOf } from '../../interchange/diagnostics';
import {
  testReport,
  toJunit,
  type FileResult,
  type RefusedScenarioResult,
  type TestReport,
  type TestTimes,
} from '../../interchange/junit';
import { resultToJson, scenarioResult, type ExpectationResult, type ScenarioResult } from '../../interchange/run-json';
import { describeResult } from '../../presentation/result/headline';
import { countOf } from '../../util/text';
import { printedOutcome, formatJson, usageErrorOutcome, type CommandOutcome, type TestCall } from '../call';
import { readSource, readToRun, type SourceFile } from '../io/read';
import { diagnosticLines } from './diagnostics';

/** Runs the scenarios of a file and records the real time of each in `times`. */
function resultOf(source: SourceFile, times: Map<ScenarioResult, number>): FileResult {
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
      const result = scenarioResult(run, json, locate);
      times.set(result, performance.now() - start);
      scenarios.push(result);
    } else refused.push({ name: scenario.name, message: scenarioRun.refused, ...locate(scenarioRun.place) });
  }
  return { file: source.name, scenarios, ...(refused.length > 0 && { refused }) };
}

const printers: Readonly<Record<TestCall['format'], (report: TestReport, times: TestTimes) => string>> = {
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
export function testCommand({ files, format }: TestCall, stdin: Uint8Array): CommandOutcome {
  const sources = files.map((file) => readSource(file, stdin));
  const times = new Map<ScenarioResult, number>();
  const report = testReport(sources.map((source) => resultOf(source, times)));
  const isSuccess = report.failed === 0 && report.files.every(({ errors }) => errors === undefined);
  const outcome = printedOutcome(printers[format](report, times), isSuccess);
  const refused = report.files.flatMap((file) => file.refused ?? []);
  if (refused.length > 0) return { ...usageErrorOutcome(reportRefused(refused)), stdout: outcome.stdout };
  return isSuccess ? { ...outcome, stderr: nothingTested(report) } : outcome;
}

/** Returns the warning for a run that passes without checking anything; empty for other runs. */
function nothingTested({ files }: TestReport): string {
  const scenarios = files.flatMap((file) => file.scenarios);
  if (scenarios.some(({ expectations }) => expectations.length > 0)) return '';
  const why = scenarios.length === 0 ? 'there is no scenario' : "no scenario has an 'expect' line";
  return `hacluster: nothing was tested, because ${why}.\n`;
}

function expectationLine({ file, range, text, detail }: ExpectationResult): string {
  return `  ${file}:${range.start.line + 1}:${range.start.character + 1}: expected ${text}: ${detail}`;
}

/** A scenario can pass although something stays down, so a result that says more follows it. */
function scenarioLines({ name, passed, expectations, result }: ScenarioResult): readonly string[] {
  return [
    `${passed ? 'passed' : 'FAILED'}: ${name}`,
    ...expectations.filter((one) => !one.passed).map(expectationLine),
    ...(result.mark === 'red' || (passed && result.mark === 'amber') ? [`  result: ${result.headline}.`] : []),
  ];
}

function refusedLines({ name, file, range, message }: RefusedScenarioResult): readonly string[] {
  return [`NOT RUN: ${name}`, `  ${file}:${range.start.line + 1}:${range.start.character + 1}: ${message}`];
}

function fileLines({ file, scenarios, errors = [], refused = [] }: FileResult): readonly string[] {
  if (errors.length > 0) return [...diagnosticLines({ file, diagnostics: errors }), `${file}: not simulated.`];
  return [...scenarios.flatMap(scenarioLines), ...refused.flatMap(refusedLines)];
}

/** Formats a test report: a line for each scenario, its failed expectations below it, and the totals at the end. */
function testText({ files, passed, failed }: TestReport): string {
  const refused = files.reduce((sum, file) => sum + (file.refused?.length ?? 0), 0);
  const sum = `${countOf(passed, 'scenario')} passed, ${failed} failed${refused > 0 ? `, ${refused} not run` : ''}.`;
  const down = files.flatMap(({ scenarios }) => scenarios).filter((one) => one.passed && one.result.mark === 'red');
  const remark = down.length > 0 ? [`Something stays down in ${countOf(down.length, 'passed scenario')}.`] : [];
  return [...files.flatMap(fileLines), ...remark, sum, ''].join('\n');
}
