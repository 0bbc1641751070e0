import * as vscode from 'vscode';
import type { RunScenarioResult } from '../../../protocol/scenarios';
import { methods } from '../../../protocol/server';
import { UserError, guard } from '../../infrastructure/boundary';
import { commands, registerCommand } from '../../infrastructure/commands';
import { revealRange } from '../../infrastructure/designs';
import { createDisposables } from '../../infrastructure/disposables';
import { latestOnly } from '../../infrastructure/latest';
import type { Feature } from '../../infrastructure/services';
import { createContinuousRuns } from './continuous';
import { detailsFor } from './coverage';
import { createScenarioItems } from './items';
import type { ScenarioItem } from './items';
import { createTestRuns } from './runs';
import type { TestMode } from './runs';

const controllerId = 'hacluster.scenarios';

/** Run profiles of the Test Explorer. */
const profiles: readonly (readonly [TestMode, string, vscode.TestRunProfileKind])[] = [
  ['run', 'Run Scenarios', vscode.TestRunProfileKind.Run],
  ['debug', 'Step Through Scenarios', vscode.TestRunProfileKind.Debug],
  ['coverage', 'Run Scenarios with Coverage', vscode.TestRunProfileKind.Coverage],
];

/**
 * Registers scenarios as tests: they are found in the workspace and can be run, debugged, or run again after each
 * change.
 */
export const registerTesting: Feature = (services) => {
  const { designs, log, server } = services;
  const disposables = createDisposables();
  const controller = disposables.add(vscode.tests.createTestController(controllerId, 'HA Cluster Scenarios'));
  const items = createScenarioItems(controller);

  const list = async (uris?: readonly string[]): Promise<void> => {
    items.update(await server.request(methods.scenarios, uris ? { uris } : {}), uris === undefined);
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

  const [runProfile] = profiles.map(([mode, label, kind]) => {
    const handle = (request: vscode.TestRunRequest, token: vscode.CancellationToken): Thenable<void> => {
      if (request.continuous !== true) return guard(log, 'run the scenarios', () => runs.run(request, mode, token));
      continuous.follow(request, mode, token);
      return Promise.resolve();
    };
    const profile = controller.createRunProfile(label, kind, handle, mode !== 'debug', undefined, mode !== 'debug');
    if (mode === 'coverage') profile.loadDetailedCoverage = (_, file) => Promise.resolve(detailsFor(file));
    return disposables.add(profile);
  });

  const changed = new Set<string>();
  const listChanged = latestOnly(async () => {
    const uris = [...changed];
    changed.clear();
    await guard(log, 'find the scenarios', () => list(uris));
    continuous.changed(uris);
  });
  disposables.add(
    server.on(methods.scenariosChanged, ({ uris }) => {
      for (const uri of uris) changed.add(uri);
      listChanged();
    }),
  );

  const pick = async (uri: vscode.Uri): Promise<string | undefined> => {
    const all = items.scenarios(undefined, []).filter((one) => one.uri.toString() === uri.toString());
    if (all.length === 0) throw new UserError('The design has no scenario. Add one first.');
    return vscode.window.showQuickPick(
      all.map(({ name }) => name),
      { title: 'Test Scenario', placeHolder: 'Select a scenario', ignoreFocusOut: true },
    );
  };
  const test = async ({ item, ...one }: ScenarioItem): Promise<RunScenarioResult | undefined> => {
    const source = new vscode.CancellationTokenSource();
    const request = new vscode.TestRunRequest([item], undefined, runProfile);
    const [result] = await runs.runThese([{ item, ...one }], request, 'run', source.token);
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
