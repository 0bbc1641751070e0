import * as vscode from 'vscode';
import { isRecord, isTexts } from '../../../protocol/parse';
import { languageId } from '../../../protocol/server';
import { clusterThread } from '../../../protocol/sessions';
import { commands, registerCommand } from '../../infrastructure/commands';
import type { CommandId } from '../../infrastructure/commands';
import { createDisposables } from '../../infrastructure/disposables';
import type { Feature } from '../../infrastructure/services';
import { createAdapters } from './adapters';
import { configurationFor, createConfigurations, createScenarioConfigurations } from './configuration';
import type { What } from './configuration';
import { hoveredNames } from './hovered';
import { createLastRun } from './last-run';
import { createLaunchCompletion, launchFiles } from './launch-completion';
import { pickMove } from './move';
import { watchOutdated } from './outdated';
import { pickFaults, pickInjected, pickScenario } from './pick';
import { ask, createSessions } from './sessions';
import { timed } from './times';
import { showWhy, variableOf } from './why';

/** Returns the group that a code lens belongs to. */
function groupOf(given: unknown): string | undefined {
  return isRecord(given) && typeof given['group'] === 'string' ? given['group'] : undefined;
}

/** Checks whether a code lens requests a run without pauses. */
function isRunOnly(how: unknown): boolean {
  return typeof how === 'object' && how !== null && 'noDebug' in how && how.noDebug === true;
}

function capitalised(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}

async function start(uri: vscode.Uri, name: string, what: What, noDebug = false): Promise<void> {
  const folder = vscode.workspace.getWorkspaceFolder(uri);
  // Nothing has to be saved first, because a simulation uses the text in the editor.
  await vscode.debug.startDebugging(folder, configurationFor(uri, name, what), {
    suppressSaveBeforeStart: true,
    // The panel has the controls. The floating toolbar would cover its tab.
    suppressDebugToolbar: true,
    suppressDebugView: true,
    noDebug,
  });
}

type Command = (uri: vscode.Uri, ...given: readonly unknown[]) => Promise<void>;

/**
 * Registers the simulation commands. Simulations are debug sessions: the user selects what happens, and the messages of
 * the session are passed to the server.
 */
export const registerSimulation: Feature = (services) => {
  const { designs, log, memory, server } = services;
  const disposables = createDisposables();
  const sessions = disposables.add(createSessions(server));
  const lastRun = createLastRun(memory, server);
  const adapters = disposables.add(createAdapters(services));

  const step =
    (request: 'next' | 'stepBack'): Command =>
    async (uri) => {
      await ask(await sessions.pick(uri, undefined), request, { threadId: clusterThread });
    };
  /** With a name, the actions that are given have their times. */
  const simulateFailover: Command = async (uri, given, name) => {
    if (isTexts(given) && typeof name === 'string') return start(uri, name, { faults: given });
    const actions = isTexts(given) ? given : await pickFaults(uri, server, groupOf(given));
    const faults = actions && (isTexts(given) ? actions.map((action) => `0s ${action}`) : await timed(actions));
    if (actions && faults) await start(uri, capitalised(actions.join(', ')), { faults });
  };
  const runScenario: Command = async (uri, name, how) => {
    const scenario = typeof name === 'string' ? name : await pickScenario(uri, server);
    if (scenario !== undefined) await start(uri, scenario, { scenario }, isRunOnly(how));
  };
  const moveGroup: Command = async (uri, group) => {
    const action = await pickMove(uri, server, group);
    if (action === undefined) return;
    const session = await sessions.of(uri);
    if (session) await ask(session, 'inject', { action });
    else await start(uri, capitalised(action), { faults: [`0s ${action}`] });
  };
  const injectFault: Command = async (uri, id) => {
    const session = await sessions.pick(uri, id);
    for (const action of (await pickInjected(uri, server, session.id)) ?? []) await ask(session, 'inject', { action });
  };
  const branchHere: Command = async (uri, id) => {
    const { id: branchOf, name } = await sessions.pick(uri, id);
    await start(uri, `${name}, a branch`, { branchOf });
  };

  const all: readonly (readonly [CommandId, string, Command])[] = [
    [commands.simulateFailover, 'simulate the failover', simulateFailover],
    [commands.runScenario, 'run the scenario', runScenario],
    [commands.moveGroup, 'move the group', moveGroup],
    [commands.injectFault, 'inject the fault', injectFault],
    [commands.branchHere, 'branch the simulation', branchHere],
    [commands.stepForward, 'step forward', step('next')],
    [commands.stepBack, 'step back', step('stepBack')],
  ];
  for (const [id, what, run] of all) {
    disposables.add(registerCommand(log, id, what, (given, ...rest) => run(designs.pick(given), ...rest)));
  }
  disposables.add(
    registerCommand(log, commands.why, 'explain the state', async (given, subject) => {
      const variable = variableOf(given);
      // A row of the Variables view belongs to a specific session, regardless of the active design.
      if (variable) return showWhy(sessions.in(variable.sessionId), variable.subject);
      return showWhy(await sessions.pick(designs.pick(given), undefined), subject);
    }),
  );
  disposables.add(
    registerCommand(log, commands.runAgain, 'run the last simulation again', (given) =>
      lastRun.again(given !== undefined || designs.inFront() ? designs.pick(given) : undefined),
    ),
  );

  disposables.add(watchOutdated(log));
  disposables.add(vscode.languages.registerEvaluatableExpressionProvider(languageId, hoveredNames));
  disposables.add(vscode.languages.registerCompletionItemProvider(launchFiles, createLaunchCompletion(services), '"'));
  disposables.add(vscode.debug.registerDebugConfigurationProvider(languageId, createConfigurations(services)));
  disposables.add(
    vscode.debug.registerDebugConfigurationProvider(
      languageId,
      createScenarioConfigurations(services),
      vscode.DebugConfigurationProviderTriggerKind.Dynamic,
    ),
  );
  disposables.add(
    vscode.debug.registerDebugAdapterDescriptorFactory(languageId, {
      createDebugAdapterDescriptor: (session) => {
        sessions.add(session);
        lastRun.note(session);
        return new vscode.DebugAdapterInlineImplementation(adapters.create(session));
      },
    }),
  );
  return disposables;
};
