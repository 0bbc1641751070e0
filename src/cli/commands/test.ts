/** `hacluster test`: runs the scenarios of designs and checks their expectations. */

import { runResult } from '../../analysis/result/result';
import { verdictForScenarios, type TriedScenario } from '../../analysis/result/verdict';
import { runScenario } from '../../analysis/scenarios';
import { designDoubts, ignoredValues } from '../../analysis/verdict/doubts';
import { worstVerdict, verdictForNothing, type Verdict, type Mark } from '../../analysis/verdict/verdict';
import { locatorOf, type Location } from '../../interchange/diagnostics';
import {
  testReport,
  toJunit,
  type FileResult,
  type RefusedScenarioResult,
  type TestReport,
} from '../../interchange/junit';
import { resultToJson, scenarioResult, type ScenarioResult } from '../../interchange/run-json';
import type { Cluster } from '../../model/cluster';
import { markedResult, section, unwrapped, type Part, type Printout } from '../../presentation/printout';
import { describeScenarioQuestion, scenarioQuestionViews } from '../../presentation/questions/scenarios';
import { assumedOfDesign, assumedOfRestarts } from '../../presentation/result/assumptions';
import { caveatsOfRun } from '../../presentation/result/caveats';
import { cautionTexts, describeRefusal } from '../../presentation/result/cautions';
import { describeResult, statedResult } from '../../presentation/result/headline';
import { describeUntestedScenario } from '../../presentation/result/untested';
import {
  verdictLines,
  otherDoubtLines,
  type VerdictWords,
  type StatedVerdict,
} from '../../presentation/stated-verdict';
import type { QuestionView } from '../../protocol/questions';
import { passedWhileBooting } from '../../run/outcome';
import type { Run } from '../../run/trace';
import { present, sumBy } from '../../util/arrays';
import { runToEnd } from '../../util/slices';
import { countOf, paragraph } from '../../util/text';
import { usageErrorOutcome, type CommandOutcome, type TestCall } from '../call';
import { readDesignsToTest } from '../io/design-folders';
import { readToRun, type SourceFile } from '../io/read';
import { questionJson } from './common';
import { diagnosticLines } from './diagnostics';
import { notRunAnswer, answerJson, verdictOutcome } from './verdicts';

/** Adds to the result of a scenario what its verdict does not show. With `strict`, one that expects nothing is not tested. */
function withNotes(
  cluster: Cluster,
  { run, questions }: RunScenario,
  result: ScenarioResult,
  strict: boolean,
): ScenarioResult {
  const expectsNothing = strict && run.verdicts.length === 0;
  const untested = expectsNothing
    ? "It has no 'expect' line, so it cannot fail."
    : describeUntestedScenario(cluster, run);
  const notes = [
    ...questions.map(describeScenarioQuestion),
    ...runResult(cluster, run).refused.map(describeRefusal),
    ...cautionTexts(cluster, run, ['failed_move', 'exceeded_rto']),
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

interface RunScenario extends TriedScenario {
  readonly run: Run;
  readonly questions: readonly QuestionView[];
}

interface ShownScenario {
  readonly mark: Mark;
  /** The result of its run, without the doubts about the design. */
  readonly ofRun: StatedVerdict;
}

interface TestedFile {
  readonly result: FileResult;
  readonly verdict: Verdict;
  readonly shown: ReadonlyMap<ScenarioResult, ShownScenario>;
}

/** Runs the scenarios of a file and records the real time of each in `times`. */
function testFile(source: SourceFile, times: Map<ScenarioResult, number>, strict: boolean): TestedFile {
  const file = source.name;
  const shown = new Map<ScenarioResult, ShownScenario>();
  const { design, errors } = readToRun(source);
  if (errors.length > 0)
    return { result: { file, scenarios: [], errors }, verdict: notRunAnswer(file, errors).verdict, shown };
  const { cluster, documents } = design;
  const locate = locatorOf(documents);
  const tried: TriedScenario[] = [];
  const refused: RefusedScenarioResult[] = [];
  for (const scenario of cluster.scenarios.all) {
    const { name } = scenario;
    const start = performance.now();
    const attempt = runScenario(cluster, scenario);
    if ('refused' in attempt) {
      tried.push({ name, run: undefined });
      refused.push({ name, message: attempt.refused, ...locate(attempt.place) });
      continue;
    }
    const { run } = attempt;
    const ran = { name, run, questions: runToEnd(scenarioQuestionViews(cluster, run)) };
    const json = resultToJson(runResult(cluster, run), statedResult(cluster, run));
    const result = withNotes(cluster, ran, scenarioResult(run, json, locate), strict);
    times.set(result, performance.now() - start);
    shown.set(result, { mark: verdictForScenarios(cluster, [ran]).mark, ofRun: describeResult(cluster, run) });
    tried.push(ran);
  }
  // Other files can have the scenarios.
  const verdict = verdictForScenarios(cluster, tried, strict && tried.length > 0);
  const doubts = designDoubts(cluster);
  const ignored = ignoredValues(cluster).map(({ text }) => text);
  const result = {
    file,
    scenarios: [...shown.keys()],
    ...(ignored.length > 0 && { ignored_values: ignored }),
    ...(refused.length > 0 && { refused }),
    ...(doubts.length > 0 && { notes: doubts.map(({ text }) => text) }),
  };
  return { result, verdict, shown };
}

/** Returns one line that names all scenarios that could not be run. */
function reportRefused(refused: readonly RefusedScenarioResult[]): string {
  const all = refused.map(({ name, file, message }) => `scenario '${name}' in ${file} cannot be simulated: ${message}`);
  return all.join(' ');
}

/** If a scenario cannot be run, the others still are, and the exit status is that of an invalid call. */
export function testCommand({ files, format, strict = false }: TestCall, stdin: Uint8Array): CommandOutcome {
  const times = new Map<ScenarioResult, number>();
  const tested = readDesignsToTest(files, stdin).map((source) => testFile(source, times, strict));
  const report = testReport(tested.map(({ result }) => result));
  const verdicts = tested.map(({ verdict }) => verdict).filter(({ mark, passes }) => mark !== 'none' || !passes);
  const isEmpty = report.passed + report.failed === 0;
  const worst =
    worstVerdict([...verdicts, ...(isEmpty ? [verdictForNothing([], strict)] : [])]) ?? verdictForNothing([]);
  const verdict = { ...worst, ...describeTests(report) };
  const texts = {
    text: () => testText(tested, verdict),
    json: () => answerJson(verdict, report),
    junit: () => toJunit(report, times, new Map(tested.map((file) => [file.result, file.verdict]))),
  };
  const outcome = verdictOutcome(texts[format](), verdict);
  const refused = report.files.flatMap((file) => file.refused ?? []);
  if (refused.length > 0) return { ...usageErrorOutcome(reportRefused(refused)), stdout: outcome.stdout };
  return verdict.passes ? { ...outcome, stderr: nothingTested(report) ?? '' } : outcome;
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
function scenarioLines(scenario: ScenarioResult, { mark, ofRun }: ShownScenario): Printout {
  const { name, passed, expectations, not_tested, notes = [] } = scenario;
  const word = passed ? 'passed' : 'FAILED';
  const saysMore = ofRun.result === 'broken' || (passed && ofRun.result === 'reservation');
  return [
    markedResult(mark, `${not_tested === undefined ? word : 'NOT TESTED'}: ${name}`),
    ...present(not_tested).map((why) => `  ${why}`),
    ...expectations
      .filter((expectation) => !expectation.passed)
      .map((failed) => locatedLine(failed, `expected ${failed.text}: ${failed.detail}`)),
    ...(saysMore ? [`  result: ${ofRun.headline}.`] : []),
    ...notes.map((note) => `  ${note}`),
  ];
}

/** Only one of several files is in the summary, so each says its own gravest doubt. */
function fileLines({ result, verdict, shown }: TestedFile, isOneOfSeveral: boolean): Printout {
  const { file, errors = [], refused = [], notes: [doubt] = [] } = result;
  if (errors.length > 0)
    return [...diagnosticLines({ file, diagnostics: errors }), markedResult(verdict.mark, `${file}: not simulated.`)];
  return [
    ...[...shown].flatMap(([scenario, look]) => scenarioLines(scenario, look)),
    ...refused.flatMap((scenario) => [
      markedResult(verdict.mark, `NOT RUN: ${scenario.name}`),
      locatedLine(scenario, scenario.message),
    ]),
    ...(isOneOfSeveral && doubt !== undefined ? [`${file}: ${doubt}`] : []),
  ];
}

/** The scenarios of several files are listed under their names. */
function resultLines(files: readonly TestedFile[]): Printout {
  if (files.length === 1) return files.flatMap((file) => fileLines(file, false));
  return files.flatMap((file) => section(file.result.file, fileLines(file, true)));
}

function describeTests({ files }: TestReport): VerdictWords {
  const scenarios = files.flatMap((file) => file.scenarios);
  const tested = scenarios.filter(({ not_tested }) => not_tested === undefined);
  const passed = tested.filter((scenario) => scenario.passed);
  const others = [
    { count: scenarios.length - tested.length, what: 'not tested' },
    { count: sumBy(files, ({ refused }) => refused?.length), what: 'not run' },
  ];
  const counts = [
    `${countOf(passed.length, 'scenario')} passed`,
    `${tested.length - passed.length} failed`,
    ...others.flatMap(({ count, what }) => (count > 0 ? `${count} ${what}` : [])),
  ];
  const down = passed.filter(({ result }) => result.mark === 'red').length;
  const broken = files.filter(({ errors }) => errors !== undefined).length;
  return {
    headline: counts.join(', '),
    sentence: paragraph(
      broken > 0 && `${countOf(broken, 'file')} not simulated.`,
      down > 0 && `Something stays down in ${countOf(down, 'passed scenario')}.`,
    ),
    saidDoubts: ['not_tested'],
  };
}

/** Formats a test report: a line for each scenario, its failed expectations below it, and the totals. */
function testText(files: readonly TestedFile[], verdict: StatedVerdict): Printout {
  return [...verdictLines(verdict), '', ...resultLines(files), ...otherDoubtLines(verdict)];
}
