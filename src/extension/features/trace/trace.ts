import * as vscode from 'vscode';
import { methods } from '../../../protocol/server';
import { UserError, guard } from '../../infrastructure/boundary';
import { commands, registerCommand } from '../../infrastructure/commands';
import { createDisposables } from '../../infrastructure/disposables';
import { fileNameOf } from '../../infrastructure/files';
import type { Feature, Services } from '../../infrastructure/services';
import { writeWhole } from '../../infrastructure/write';
import { openTrace, runTraceAgain } from './open';
import { tracePage } from './page';
import { readTrace } from './session';

/** Type of the editor that opens `.hatrace` files. */
const editorType = 'hacluster.trace';

const ending = 'hatrace';
const filters = { 'HA Cluster trace': [ending] };

/**
 * Maximum length of the run's name in a file name. File systems allow 255 bytes, and the name of the design comes
 * first.
 */
const maxLetters = 100;

/** Converts a text to a file name that is valid on every operating system. */
function asFileName(text: string): string {
  const name = text.replace(/[^\p{L}\p{N}._-]+/gu, '-').slice(0, maxLetters);
  return name.replace(/^-+|-+$/g, '') || 'run';
}

/** Returns the default location for a saved trace, which is the folder of the design. */
function defaultTarget(uri: vscode.Uri, name: string): vscode.Uri | undefined {
  const folder = vscode.workspace.workspaceFolders?.[0]?.uri;
  const beside = uri.scheme === 'untitled' ? folder : vscode.Uri.joinPath(uri, '..');
  const design = fileNameOf(uri).replace(/\.hacluster$/, '');
  return beside && vscode.Uri.joinPath(beside, `${design}-${asFileName(name)}.${ending}`);
}

async function saveTrace({ server, version }: Services, uri: vscode.Uri, given: unknown): Promise<void> {
  const saved = await server.request(methods.saveTrace, {
    uri: uri.toString(),
    madeBy: `HA Cluster Designer ${version}`,
  });
  if (!saved) throw new UserError('No simulation of this design is running. Start one with Simulate Failover.');
  const beside = defaultTarget(uri, saved.name);
  const target =
    given instanceof vscode.Uri
      ? given
      : await vscode.window.showSaveDialog({ filters, ...(beside && { defaultUri: beside }) });
  if (target) await writeWhole(vscode.workspace.fs, target, new TextEncoder().encode(saved.text));
}

async function pickTrace(given: unknown): Promise<vscode.Uri | undefined> {
  if (given instanceof vscode.Uri) return given;
  if (typeof given === 'string') return vscode.Uri.parse(given);
  return (await vscode.window.showOpenDialog({ title: 'Open Trace', filters }))?.[0];
}

/**
 * Registers the commands and the editor for saved traces: save a run, open it again, and rerun it with the current
 * design.
 */
export const registerTraces: Feature = (services) => {
  const { designs, log, server } = services;
  const disposables = createDisposables();
  disposables.add(
    registerCommand(log, commands.saveTrace, 'save the trace', (given, target) =>
      saveTrace(services, designs.pick(given), target),
    ),
  );
  disposables.add(
    registerCommand(log, commands.openTrace, 'open the trace', async (given) => {
      const uri = await pickTrace(given);
      if (uri) await openTrace(services, uri);
    }),
  );
  disposables.add(
    registerCommand(log, commands.runTraceAgain, 'rerun the trace', async (given) => {
      const uri = await pickTrace(given);
      if (uri) await runTraceAgain(services, uri);
    }),
  );
  const provider: vscode.CustomReadonlyEditorProvider = {
    openCustomDocument: (uri) => ({ uri, dispose: () => undefined }),
    resolveCustomEditor: async ({ uri }, panel) => {
      const allowed = [commands.openTrace, commands.runTraceAgain];
      panel.webview.options = { enableCommandUris: allowed, localResourceRoots: [] };
      const result = await guard(log, 'open the trace', () => readTrace(server, uri));
      if (!result) return;
      panel.webview.html = tracePage(uri, result);
      // If VS Code restores the tab in the background, the trace is only opened when the user asks for it.
      if (panel.active && result.kind === 'trace') void guard(log, 'open the trace', () => openTrace(services, uri));
    },
  };
  disposables.add(vscode.window.registerCustomEditorProvider(editorType, provider));
  return disposables;
};
