/** Runs scenarios for the Test Explorer, and reports their results and coverage. */

import * as vscode from 'vscode';
import {
  declaredRequest,
  runScenarioRequest,
  type DeclaredElementName,
  type ScenarioRefusal,
  type RunScenarioResult,
  type ScenarioVerdict,
  type VerdictCause,
} from '../../../protocol/scenarios';
import { languageId } from '../../../protocol/server';
import { formatCount } from '../../../util/text';
import type { DesignServer } from '../../shared/client';
import { startSimulation } from '../../shared/debugging';
import { toEditorRange } from '../../shared/designs';
import { guard, errorMessageOf } from '../../shared/errors';
import type { Services } from '../../shared/services';
import type { ScenarioItem, ScenarioItems } from './items';

/** How scenarios are run: normally, with coverage, or in the debugger. */
export type TestMode = 'run' | 'coverage' | 'debug';

/** Runs the scenarios that are requested in the Test Explorer. */
export interface TestRuns {
  run(request: vscode.TestRunRequest, mode: TestMode, token: vscode.CancellationToken): Promise<void>;
  /** Runs only these scenarios and returns their results. */
  runScenarios(
    scenarios: readonly ScenarioItem[],
    request: vscode.TestRunRequest,
    mode: TestMode,
    token: vscode.CancellationToken,
  ): Promise<readonly RunScenarioResult[]>;
}

export function createTestRuns(
  { log, server }: Services,
  controller: vscode.TestController,
  items: ScenarioItems,
  discovered: () => Promise<void>,
): TestRuns {
  const requestResult = async (
    { uri, name }: ScenarioItem,
    mode: TestMode,
    token: vscode.CancellationToken,
  ): Promise<RunScenarioResult> => {
    // The server only runs scenarios of open documents. This opens the file without showing it.
    await vscode.workspace.openTextDocument(uri);
    if (token.isCancellationRequested) return { kind: 'cancelled' };
    const params = { uri: uri.toString(), name, ...(mode === 'coverage' && { coverage: true as const }) };
    return server.request(runScenarioRequest, params, token);
  };
  /** Runs one scenario. If an internal error occurs, the scenario is marked and the others still run. */
  const runOne = async (
    run: vscode.TestRun,
    scenario: ScenarioItem,
    mode: TestMode,
    token: vscode.CancellationToken,
  ): Promise<RunScenarioResult> => {
    run.started(scenario.item);
    try {
      // If errors of the design prevent the start, the result below reports them.
      if (mode === 'debug' && !(await debugScenario(scenario, run)) && !vscode.workspace.isTrusted) {
        run.skipped(scenario.item);
        return { kind: 'cancelled' };
      }
      // VS Code cancels the test run when its debug session ends. The scenario still gets its result.
      const resultToken = mode === 'debug' ? new vscode.CancellationTokenSource().token : token;
      const started = performance.now();
      const result = await requestResult(scenario, mode, resultToken);
      reportResult(run, scenario, result, performance.now() - started);
      return result;
    } catch (error) {
      if (token.isCancellationRequested) {
        run.skipped(scenario.item);
        return { kind: 'cancelled' };
      }
      log.error(`Scenario ${scenario.name}:`, error instanceof Error ? error : String(error));
      run.errored(scenario.item, new vscode.TestMessage(errorMessageOf(error)));
      return { kind: 'unknown' };
    }
  };
  const runScenarios: TestRuns['runScenarios'] = async (scenarios, request, mode, token) => {
    const run = controller.createTestRun(request);
    const coverage = createCoverage(server);
    const results: RunScenarioResult[] = [];
    for (const { item } of scenarios) run.enqueued(item);
    try {
      for (const scenario of scenarios) {
        if (token.isCancellationRequested || results.at(-1)?.kind === 'cancelled') {
          run.skipped(scenario.item);
          continue;
        }
        const result = await runOne(run, scenario, mode, token);
        coverage.note(scenario.uri, result);
        results.push(result);
      }
      if (mode === 'coverage') await guard(log, 'load the test coverage', () => coverage.finish(run));
    } finally {
      run.end();
    }
    return results;
  };

  return {
    runScenarios,
    run: async (request, mode, token) => {
      if (!request.include) await discovered();
      await runScenarios(items.scenarios(request.include, request.exclude ?? []), request, mode, token);
    },
  };
}

/** Number of the last session that a test has started, used to distinguish them. */
let lastNumber = 0;

/**
 * Runs a scenario in the debugger and resolves when the session has ended. Returns false if it could not be started.
 */
async function debugScenario({ uri, name }: ScenarioItem, run: vscode.TestRun): Promise<boolean> {
  const test = (lastNumber += 1);
  // Stored because another simulation can be active when the tests are canceled.
  let own: vscode.DebugSession | undefined;
  let ended: () => void = () => undefined;
  const end = new Promise<void>((resolve) => {
    ended = resolve;
  });
  const isOurs = ({ configuration }: vscode.DebugSession): boolean => configuration['test'] === test;
  // Ends the session with a request instead of `stopDebugging`, because VS Code would first cancel the test run that
  // the session belongs to. If the request fails, the session has ended already.
  const stopIfCancelled = (): void => {
    if (own && run.token.isCancellationRequested) own.customRequest('terminate').then(undefined, ended);
  };
  const listening = [
    vscode.debug.onDidStartDebugSession((session) => {
      if (!isOurs(session)) return;
      own = session;
      stopIfCancelled();
    }),
    vscode.debug.onDidTerminateDebugSession((session) => {
      if (isOurs(session)) ended();
    }),
    run.token.onCancellationRequested(stopIfCancelled),
  ];
  try {
    const started = await startSimulation(
      uri,
      { type: languageId, request: 'launch', name, program: uri.toString(), scenario: name, test },
      { testRun: run },
    );
    if (started) await end;
    return started;
  } finally {
    for (const one of listening) one.dispose();
  }
}

/** The Test Results terminal needs a carriage return to start a new line. */
const newLine = '\r\n';

function frameOf({ text, uri, range }: VerdictCause): vscode.TestMessageStackFrame {
  const place =
    uri === null || range === null ? undefined : { uri: vscode.Uri.parse(uri), range: toEditorRange(range) };
  return new vscode.TestMessageStackFrame(text, place?.uri, place?.range.start);
}

/**
 * Creates the message for a failed expectation: expected and actual result side by side, at its line, with the events
 * that led to it.
 */
export function messageFor({ text, detail, uri, range, causes }: ScenarioVerdict): vscode.TestMessage {
  const message = vscode.TestMessage.diff(`Expected ${text}, but found: ${detail}`, text, detail);
  message.location = new vscode.Location(vscode.Uri.parse(uri), toEditorRange(range));
  message.stackTrace = causes.map(frameOf);
  return message;
}

function refusal({ message, uri, range }: ScenarioRefusal): vscode.TestMessage {
  const testMessage = new vscode.TestMessage(message);
  if (range) testMessage.location = new vscode.Location(vscode.Uri.parse(uri), toEditorRange(range));
  return testMessage;
}

function reportVerdict(run: vscode.TestRun, item: vscode.TestItem | undefined, verdict: ScenarioVerdict): void {
  const { text, detail, passed, uri, range } = verdict;
  const place = new vscode.Location(vscode.Uri.parse(uri), toEditorRange(range));
  run.appendOutput(`  ${passed ? 'passed' : 'FAILED'}: ${text} (${detail})${newLine}`, place, item);
  if (!item) return;
  if (passed) run.passed(item);
  else run.failed(item, messageFor(verdict));
}

/**
 * Reports the result of a scenario and of each of its expectations. `took_ms` is the real duration, which VS Code
 * displays.
 */
function reportResult(
  run: vscode.TestRun,
  { item, name }: ScenarioItem,
  result: RunScenarioResult,
  took_ms: number,
): void {
  if (result.kind === 'cancelled') {
    run.skipped(item);
    return;
  }
  if (result.kind === 'unknown') {
    run.errored(item, new vscode.TestMessage(`The file no longer has a scenario “${name}”.`));
    return;
  }
  if (result.kind === 'refused') {
    run.appendOutput(`could not be run: ${name}: ${result.message}${newLine}`, undefined, item);
    run.errored(item, refusal(result));
    return;
  }
  if (result.notTested !== undefined) {
    item.description = 'not tested';
    run.appendOutput(`NOT TESTED: ${name}. ${result.notTested}${newLine}`, undefined, item);
    item.children.forEach((expectation) => {
      run.skipped(expectation);
    });
    run.skipped(item);
    return;
  }
  const { passed, expectations, simulated, mark, headline, questions } = result;
  const time = `${headline}. Simulated time: ${simulated}`;
  const asked = questions.length > 0 && formatCount(questions.length, 'open question');
  item.description = [asked, mark !== 'green' && headline].filter(Boolean).join(' · ');
  run.appendOutput(`${passed ? 'passed' : 'FAILED'}: ${name}. ${time}${newLine}`, undefined, item);
  for (const { text } of questions) run.appendOutput(`  ${text}${newLine}`, undefined, item);
  expectations.forEach((verdict, index) => {
    reportVerdict(run, item.children.get(`expect ${index}`), verdict);
  });
  if (passed) {
    run.passed(item, took_ms);
    return;
  }
  const failed = expectations.filter((one) => !one.passed).length;
  const summary = `${failed} of ${expectations.length} expectations failed. ${time}`;
  run.failed(item, new vscode.TestMessage(summary), took_ms);
}

/** Counts how many scenarios of a test run have exercised each declaration. */
interface CoverageOfRun {
  note(uri: vscode.Uri, result: RunScenarioResult): void;
  /** Adds the coverage to the test run. */
  finish(run: vscode.TestRun): Promise<void>;
}

const details = new WeakMap<vscode.FileCoverage, readonly vscode.FileCoverageDetail[]>();

/** Returns the coverage of a file's declarations. Each counts as one declaration, and its header as one statement. */
function detailsOf(
  file: string,
  elements: readonly DeclaredElementName[],
  counts: ReadonlyMap<number, number>,
): vscode.FileCoverageDetail[] {
  return elements.flatMap(({ name, uri, range }, position) => {
    if (uri !== file) return [];
    const executed = counts.get(position) ?? 0;
    const place = toEditorRange(range);
    return [new vscode.DeclarationCoverage(name, executed, place), new vscode.StatementCoverage(executed, place)];
  });
}

/** Returns the details of a file's coverage when VS Code shows the file. */
export function detailsFor(coverage: vscode.FileCoverage): vscode.FileCoverageDetail[] {
  return [...(details.get(coverage) ?? [])];
}

/** How often each declaration of a design was exercised, by index. `uri`: one of its files. */
interface ExerciseCounts {
  readonly uri: vscode.Uri;
  readonly counts: Map<number, number>;
}

/** Creates an empty count. */
export function createCoverage(server: DesignServer): CoverageOfRun {
  const noted = new Map<number, ExerciseCounts>();
  return {
    note: (uri, result) => {
      if (result.kind !== 'judged') return;
      const { counts } = noted.get(result.design) ?? { counts: new Map<number, number>() };
      for (const position of result.exercised) counts.set(position, (counts.get(position) ?? 0) + 1);
      noted.set(result.design, { uri, counts });
    },
    finish: async (run) => {
      for (const [design, { uri, counts }] of noted) {
        const declared = await server.request(declaredRequest, { uri: uri.toString() });
        if (declared?.design !== design) {
          run.appendOutput(`No coverage of ${vscode.workspace.asRelativePath(uri)}: it was edited during the run.\r\n`);
          continue;
        }
        for (const file of new Set(declared.elements.map(({ uri: one }) => one))) {
          const found = detailsOf(file, declared.elements, counts);
          const coverage = vscode.FileCoverage.fromDetails(vscode.Uri.parse(file), found);
          details.set(coverage, found);
          run.addCoverage(coverage);
        }
      }
    },
  };
}
