import { afterAll, describe, expect, it, vi } from 'vitest';
import type * as vscode from 'vscode';
import type { ScenarioItem, ScenarioItems } from '../../src/extension/features/testing/items';
import { createTestRuns } from '../../src/extension/features/testing/runs';
import type { Services } from '../../src/extension/shared/services';

// Test files share their modules, and the others have another stand-in for VS Code.
vi.hoisted(() => vi.resetModules());
afterAll(() => void vi.resetModules());
vi.mock('vscode', () => ({ workspace: { openTextDocument: () => Promise.resolve() } }));
vi.mock('../../src/extension/shared/debugging', () => ({}));
vi.mock('../../src/extension/shared/designs', () => ({}));

describe('a scenario that passes in the Test Explorer', () => {
  it.each([
    [{}, ['passed'], /^passed: S/, ''],
    [{ notTested: 'Name the networks.' }, ['skipped', 'skipped'], /^NOT TESTED: S\. Name the networks\./, 'not tested'],
  ])('with %j', async (more, expected, words, description) => {
    const result = {
      kind: 'judged',
      passed: true,
      mark: 'green',
      expectations: [],
      questions: [],
      exercised: [],
      ...more,
    };
    const states: string[] = [];
    const output: string[] = [];
    const run = {
      enqueued: vi.fn(),
      started: vi.fn(),
      end: vi.fn(),
      passed: () => states.push('passed'),
      skipped: () => states.push('skipped'),
      appendOutput: (text: string) => output.push(text),
    };
    const item = { description: 'old', children: new Map([['expect 0', {}]]) };
    const runs = createTestRuns(
      { server: { request: () => Promise.resolve(result) } } as unknown as Services,
      { createTestRun: () => run } as unknown as vscode.TestController,
      {} as ScenarioItems,
      () => Promise.resolve(),
    );
    const scenario = { uri: 'file:///a.hacluster', name: 'S', item } as unknown as ScenarioItem;
    await runs.runScenarios([scenario], {} as never, 'run', {} as vscode.CancellationToken);
    expect(states).toEqual(expected);
    expect(output.join('')).toMatch(words);
    expect(item.description).toBe(description);
  });
});
