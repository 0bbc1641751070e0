/**
 * Offers scenarios as tests: they are found in the workspace and can be run, debugged, or run again after each change.
 */

import * as vscode from 'vscode';
import { isRecord } from '../../../protocol/parse';
import { scenariosChangedNotification, scenariosRequest, type RunScenarioResult } from '../../../protocol/scenarios';
import { fileKeyOf } from '../../../util/file-key';
import { createDisposables, latestOnly, type Disposable } from '../../shared/async';
import { commands, registerCommand } from '../../shared/commands';
import { revealRange, sameUri } from '../../shared/designs';
import { guard, UserError } from '../../shared/errors';
import type { Feature } from '../../shared/services';
import { createScenarioItems, type ScenarioItem, type ScenarioItems } from './items';
import { createTestRuns, detailsFor, type TestMode, type TestRuns } from './runs';

const controllerId = 'hacluster.scenarios';

/** Run profiles of the Test Explorer. */
const profiles: Readonly<Record<TestMode, readonly [label: string, kind: vscode.TestRunProfileKind]>> = {
  run: ['Run Scenarios', vscode.TestRunProfileKind.Run],
  debug: ['Step Through Scenarios', vscode.TestRunProfileKind.Debug],
  coverage: ['Run Scenarios with Coverage', vscode.TestRunProfileKind.Coverage],
};

function isTestItem(given: unknown): given is vscode.TestItem {
  return isRecord(given) && 'children' in given;
}

/** Registers the test controller, its run profiles and its commands. */
export const registerTesting: Feature = (services) => {
  const { designs, log, server } = services;
  const disposables = createDisposables();
  const controller = disposables.add(vscode.tests.createTestController(controllerId, 'HA Cluster Scenarios'));
  const items = createScenarioItems(controller);

  const list = async (uris?: readonly string[]): Promise<void> => {
    items.update(await server.request(scenariosRequest, uris ? { uris } : {}), uris === undefined);
  };
  let found: Promise<void> | undefined;
  const discovered = (): Promise<void> => {
    found ??= list().catch((error: unknown) => {
      found = undefined;
      throw error;
    });
    return found;
  };
  const runs = createTestRuns(services, controller, items, discovered);
  const continuous = disposables.add(createContinuousRuns(items, runs));

  controller.resolveHandler = (item) => (item ? undefined : guard(log, 'find the scenarios', discovered));
  controller.refreshHandler = () => guard(log, 'find the scenarios', () => list());

  const createProfile = (mode: TestMode): vscode.TestRunProfile => {
    const [label, kind] = profiles[mode];
    const handle = (request: vscode.TestRunRequest, token: vscode.CancellationToken): Thenable<void> => {
      if (request.continuous !== true) return guard(log, 'run the scenarios', () => runs.run(request, mode, token));
      continuous.follow(request, mode, token);
      return Promise.resolve();
    };
    return disposables.add(
      controller.createRunProfile(label, kind, handle, mode !== 'debug', undefined, mode !== 'debug'),
    );
  };
  const runProfile = createProfile('run');
  createProfile('coverage').loadDetailedCoverage = (_, file) => Promise.resolve(detailsFor(file));
  // For a profile, VS Code asks for trust before it calls the extension. Until then, a command takes its place.
  if (vscode.workspace.isTrusted) createProfile('debug');
  else disposables.add(vscode.workspace.onDidGrantWorkspaceTrust(() => createProfile('debug')));
  disposables.add(
    registerCommand(log, commands.debugTestRestricted, 'run the scenarios', (...given) =>
      runs.run(
        new vscode.TestRunRequest(given.filter(isTestItem)),
        'debug',
        new vscode.CancellationTokenSource().token,
      ),
    ),
  );

  const changed = new Set<string>();
  const listChanged = latestOnly(async () => {
    const uris = [...changed];
    changed.clear();
    await guard(log, 'find the scenarios', () => list(uris));
    continuous.changed(uris);
  });
  disposables.add(
    server.on(scenariosChangedNotification, ({ uris }) => {
      for (const uri of uris) changed.add(uri);
      listChanged();
    }),
  );

  const pick = async (uri: vscode.Uri): Promise<string | undefined> => {
    const all = items.scenarios(undefined, []).filter((one) => sameUri(one.uri, uri));
    if (all.length === 0) throw new UserError('The design has no scenario. Add one first.');
    return vscode.window.showQuickPick(
      all.map(({ name }) => name),
      { title: 'Test Scenario', placeHolder: 'Select a scenario', ignoreFocusOut: true },
    );
  };
  const test = async ({ item, ...one }: ScenarioItem): Promise<RunScenarioResult | undefined> => {
    const source = new vscode.CancellationTokenSource();
    const request = new vscode.TestRunRequest([item], undefined, runProfile);
    const [result] = await runs.runScenarios([{ item, ...one }], request, 'run', source.token);
    return result;
  };
  disposables.add(
    registerCommand(log, commands.testScenario, 'test the scenario', async (given, chosen) => {
      const uri = designs.pick(given);
      await vscode.workspace.openTextDocument(uri);
      await list([uri.toString()]);
      const isNamed = typeof chosen === 'string';
      const name = isNamed ? chosen : await pick(uri);
      if (name === undefined) return undefined;
      const scenario = items.find(uri, name);
      if (!scenario) throw new UserError(`The design has no scenario “${name}”.`);
      // If the user selected the scenario from a list, show its results in the editor.
      const { range } = scenario.item;
      if (!isNamed && range) await revealRange(uri, range);
      return test(scenario);
    }),
  );
  return disposables;
};

/** Delay after the last change before scenarios run, in ms. */
const quiet_ms = 400;

/** Runs scenarios again whenever their design changes. */
interface ContinuousRuns extends Disposable {
  /** Runs the requested scenarios after each change, until the request is canceled. */
  follow(request: vscode.TestRunRequest, mode: TestMode, token: vscode.CancellationToken): void;
  /** Call this when designs have changed. `uris` are their files. */
  changed(uris: readonly string[]): void;
}

/** A continuous run, and the files that have changed since it last finished. */
interface ContinuousRun {
  readonly request: vscode.TestRunRequest;
  readonly mode: TestMode;
  readonly changed: Set<string>;
  timer: ReturnType<typeof setTimeout> | undefined;
  round: vscode.CancellationTokenSource | undefined;
}

export function createContinuousRuns(items: ScenarioItems, runs: TestRuns): ContinuousRuns {
  const all = new Set<ContinuousRun>();

  const stop = (one: ContinuousRun): void => {
    clearTimeout(one.timer);
    one.round?.cancel();
    one.round?.dispose();
    one.round = undefined;
  };
  /** Cancels the previous round, which uses outdated text, and starts the next one. */
  const begin = (one: ContinuousRun): void => {
    const { request, mode, changed } = one;
    stop(one);
    const round = new vscode.CancellationTokenSource();
    one.round = round;
    const scenarios = items
      .scenarios(request.include, request.exclude ?? [])
      .filter(({ uri }) => changed.has(fileKeyOf(uri.toString())));
    if (scenarios.length === 0) return;
    const include = scenarios.map(({ item }) => item);
    const next = new vscode.TestRunRequest(include, request.exclude, request.profile, true);
    void runs.runScenarios(scenarios, next, mode, round.token).then(() => {
      if (!round.token.isCancellationRequested) changed.clear();
    });
  };

  return {
    follow: (request, mode, token) => {
      const one: ContinuousRun = { request, mode, changed: new Set(), timer: undefined, round: undefined };
      all.add(one);
      token.onCancellationRequested(() => {
        all.delete(one);
        stop(one);
      });
    },
    changed: (uris) => {
      for (const one of all) {
        for (const uri of uris) one.changed.add(fileKeyOf(uri));
        clearTimeout(one.timer);
        one.timer = setTimeout(() => {
          begin(one);
        }, quiet_ms);
      }
    },
    dispose: () => {
      all.forEach(stop);
      all.clear();
    },
  };
}
