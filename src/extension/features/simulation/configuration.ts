import * as vscode from 'vscode';
import { languageId, methods } from '../../../protocol/server';
import { stopGranularities } from '../../../protocol/sessions';
import type { LaunchSettings, StopAt } from '../../../protocol/sessions';
import { UserError, guard } from '../../infrastructure/boundary';
import type { DesignServer } from '../../infrastructure/server';
import type { Services } from '../../infrastructure/services';
import { pickFaults } from './pick';
import { timed } from './times';

/** The attributes of a launch configuration that determine what is simulated. */
export type What = Partial<Pick<LaunchSettings, 'scenario' | 'faults' | 'branchOf'>>;

/** URIs have a scheme of at least two letters. A single letter is the drive of a Windows path. */
const uriPattern = /^[a-z][a-z0-9+.-]+:/i;

/** The variable for the active file in launch configurations. */
const activeFile = '${file}';

function uriOf(program: string): vscode.Uri {
  return uriPattern.test(program) ? vscode.Uri.parse(program) : vscode.Uri.file(program);
}

function stopAtSetting(): StopAt {
  const value = vscode.workspace.getConfiguration(languageId).get<unknown>('simulation.stopAt');
  return stopGranularities.find((known) => known === value) ?? 'phase';
}

/**
 * The panel shows the events and needs the space of the debug console. A run without debugging has no panel, so it
 * writes to the console.
 */
function consoleOptions({ noDebug }: vscode.DebugConfiguration): string {
  return noDebug === true ? 'openOnSessionStart' : 'neverOpen';
}

/** Creates a launch configuration for a design. */
export function configurationFor(uri: vscode.Uri, name: string, what: What): vscode.DebugConfiguration {
  return { type: languageId, request: 'launch', name, program: uri.toString(), ...what };
}

/** Opens the saved trace of a launch configuration, because it must be open when the session starts. */
async function openedTrace(server: DesignServer, given: unknown): Promise<{ readonly trace: string } | undefined> {
  if (typeof given !== 'string' || given === '') return undefined;
  const trace = uriOf(given).toString();
  const opened = await server.request(methods.openTrace, { uri: trace });
  if (opened.kind === 'damaged') throw new UserError(opened.message);
  return { trace };
}

function saysWhatHappens(configuration: vscode.DebugConfiguration): boolean {
  return ['scenario', 'faults', 'branchOf', 'trace'].some((setting) => configuration[setting] !== undefined);
}

/**
 * Completes launch configurations: uses the design in the editor if `program` is missing, and asks the user for faults
 * if nothing else specifies what happens.
 */
export function createConfigurations({ designs, log, server }: Services): vscode.DebugConfigurationProvider {
  return {
    provideDebugConfigurations: () => [
      { type: languageId, request: 'launch', name: 'Simulate failover', program: activeFile },
    ],
    resolveDebugConfiguration: (_folder, configuration) => {
      const { program } = configuration;
      // VS Code cannot resolve `${file}` while a diagram has the focus.
      if (typeof program === 'string' && program !== activeFile) return configuration;
      const uri = designs.inFront();
      if (!uri) {
        void vscode.window.showWarningMessage('Open a .hacluster file first, or set “program” to one.');
        return undefined;
      }
      return {
        ...configurationFor(uri, 'Simulate failover', {}),
        ...configuration,
        program: uri.toString(),
        type: languageId,
        request: 'launch',
      };
    },
    resolveDebugConfigurationWithSubstitutedVariables: (_folder, configuration) =>
      guard(log, 'start the simulation', async () => {
        const uri = uriOf(String(configuration['program']));
        await vscode.workspace.openTextDocument(uri);
        const trace = await openedTrace(server, configuration['trace']);
        const complete = {
          stopAt: stopAtSetting(),
          internalConsoleOptions: consoleOptions(configuration),
          ...configuration,
          ...trace,
          program: uri.toString(),
        };
        if (saysWhatHappens(configuration)) return complete;
        const actions = await pickFaults(uri, server);
        const faults = actions && (await timed(actions));
        return faults && { ...complete, faults };
      }),
  };
}

async function scenariosOf(server: DesignServer, uri: vscode.Uri): Promise<readonly string[]> {
  const choices = await server.request(methods.faults, { uri: uri.toString() });
  return choices.filter(({ group }) => group === 'scenario').map(({ action }) => action);
}

/** Provides a launch configuration for each scenario of the design in the editor. */
export function createScenarioConfigurations({ designs, log, server }: Services): vscode.DebugConfigurationProvider {
  return {
    provideDebugConfigurations: async () => {
      const uri = designs.inFront();
      if (!uri) return [];
      const names = await guard(log, 'list the scenarios', () => scenariosOf(server, uri));
      return (names ?? []).map((scenario) => configurationFor(uri, scenario, { scenario }));
    },
  };
}
