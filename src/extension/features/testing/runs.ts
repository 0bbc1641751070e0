import * as vscode from 'vscode';
import type { RunScenarioResult } from '../../../protocol/scenarios';
import { methods } from '../../../protocol/server';
import { guard, messageOf } from '../../infrastructure/boundary';
import type { Services } from '../../infrastructure/services';
import { createCoverage } from './coverage';
import { debugScenario } from './debug';
import type { ScenarioItem, ScenarioItems } from './items';
import { reportResult } from './report';

/** How scenarios are run: normally, with coverage, or in the debugger. */
export type TestMode = 'run' | 'coverage' | 'debug';

/** Runs the scenarios that are requested in the Test Explorer. */
export interface TestRuns {
  run(request: vscode.TestRunRequest, mode: TestMode, token: vscode.CancellationToken): Promise<void>;
  /** Runs only these scenarios and returns their results. */
  runThese(
    these: readonly ScenarioItem[],
    request: vscode.TestRunRequest,
    mode: TestMode,
    token: vscode.CancellationToken,
  ): Promise<readonly RunScenarioResult[]>;
}

/** See {@link TestRuns}. */
export function createTestRuns(
  { log, server }: Services,
  controller: vscode.TestController,
  items: ScenarioItems,
  discovered: () => Promise<void>,
): TestRuns {
  const judge = async (
    { uri, name }: ScenarioItem,
    mode: TestMode,
    token: vscode.CancellationToken,
  ): Promise<RunScenarioResult> => {
    // The server only runs scenarios of open documents. This opens the file without showing it.
    await vscode.workspace.openTextDocument(uri);
    if (token.isCancellationRequested) return { kind: 'cancelled' };
    const params = { uri: uri.toString(), name, ...(mode === 'coverage' && { coverage: true as const }) };
    return server.request(methods.runScenario, params, token);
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
      if (mode === 'debug') await debugScenario(scenario, run);
      // VS Code cancels the test run when its debug session ends. The scenario still gets its result.
      const judging = mode === 'debug' ? new vscode.CancellationTokenSource().token : token;
      const begun = performance.now();
      const result = await judge(scenario, mode, judging);
      reportResult(run, scenario, result, performance.now() - begun);
      return result;
    } catch (error) {
      if (token.isCancellationRequested) {
        run.skipped(scenario.item);
        return { kind: 'cancelled' };
      }
      log.error(`Scenario ${scenario.name}:`, error instanceof Error ? error : String(error));
      run.errored(scenario.item, new vscode.TestMessage(messageOf(error)));
      return { kind: 'unknown' };
    }
  };
  const runThese: TestRuns['runThese'] = async (these, request, mode, token) => {
    const run = controller.createTestRun(request);
    const coverage = createCoverage(server);
    const results: RunScenarioResult[] = [];
    for (const { item } of these) run.enqueued(item);
    try {
      for (const scenario of these) {
        if (token.isCancellationRequested) {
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
    runThese,
    run: async (request, mode, token) => {
      if (!request.include) await discovered();
      await runThese(items.scenarios(request.include, request.exclude ?? []), request, mode, token);
    },
  };
}
