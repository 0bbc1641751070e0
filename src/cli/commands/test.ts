import { tryScenario } from '../../analysis/scenarios';
import { locatorOf } from '../../interchange/diagnostics';
import { toJunit } from '../../interchange/junit';
import type { TestTimes } from '../../interchange/junit';
import { testReport } from '../../interchange/test-report';
import type { FileResult, RefusedScenario, TestReport } from '../../interchange/test-report';
import { scenarioResult } from '../../interchange/run-json';
import type { ScenarioResult } from '../../interchange/run-json';
import { answer, json, refusal } from '../call';
import type { CommandOutcome, TestCall } from '../call';
import { readToRun } from '../design';
import { readSource } from '../files';
import type { SourceFile } from '../files';
import { testText } from '../text/tests';

/** Runs the scenarios of a file and records the real time of each in `times`. */
function resultOf(source: SourceFile, times: Map<ScenarioResult, number>): FileResult {
  const { design, errors } = readToRun(source);
  if (errors.length > 0) return { file: source.name, scenarios: [], errors };
  const { cluster, documents } = design;
  const locate = locatorOf(documents);
  const scenarios: ScenarioResult[] = [];
  const refused: RefusedScenario[] = [];
  for (const scenario of cluster.scenarios.all) {
    const begun = performance.now();
    const trial = tryScenario(cluster, scenario);
    if ('run' in trial) {
      const result = scenarioResult(trial.run, locate);
      times.set(result, performance.now() - begun);
      scenarios.push(result);
    } else refused.push({ name: scenario.name, message: trial.refused, ...locate(trial.place) });
  }
  return { file: source.name, scenarios, ...(refused.length > 0 && { refused }) };
}

const printers: Readonly<Record<TestCall['format'], (report: TestReport, times: TestTimes) => string>> = {
  text: testText,
  json,
  junit: toJunit,
};

/** One line for all scenarios that could not be run. */
function reportRefused(refused: readonly RefusedScenario[]): string {
  const all = refused.map(({ name, file, message }) => `scenario '${name}' in ${file} cannot be simulated: ${message}`);
  return all.join(' ');
}

/**
 * `hacluster test`: runs every scenario of each file and checks its expectations. If a scenario cannot be run, the others still are, and the exit
 * status is that of an invalid call.
 */
export function test({ files, format }: TestCall, stdin: Uint8Array): CommandOutcome {
  const sources = files.map((file) => readSource(file, stdin));
  const times = new Map<ScenarioResult, number>();
  const report = testReport(sources.map((source) => resultOf(source, times)));
  const isFine = report.failed === 0 && report.files.every(({ errors }) => errors === undefined);
  const told = answer(printers[format](report, times), isFine);
  const refused = report.files.flatMap((file) => file.refused ?? []);
  return refused.length === 0 ? told : { ...refusal(reportRefused(refused)), stdout: told.stdout };
}
