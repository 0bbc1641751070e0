/** Saved traces (`.hatrace`): saves a run, opens it again, and reruns it with the current design. */

import * as vscode from 'vscode';
import { languageId } from '../../protocol/server';
import {
  openTraceRequest,
  saveTraceRequest,
  type DamagedTrace,
  type OpenedTrace,
  type OpenTraceResult,
} from '../../protocol/simulation';
import { traceLimits } from '../../util/limits';
import { createDisposables } from '../shared/async';
import type { DesignServer } from '../shared/client';
import { commands, registerCommand } from '../shared/commands';
import { startSimulation } from '../shared/debugging';
import { revealRange } from '../shared/designs';
import { guard, UserError } from '../shared/errors';
import { escapeHtml } from '../shared/page-html';
import { fileNameOfUri } from '../shared/files';
import { warnOfUnfinishedWrite } from '../shared/save';
import type { Feature, Services } from '../shared/services';
import { writeWhole } from '../shared/write';

/** Type of the editor that opens `.hatrace` files. */
const editorType = 'hacluster.trace';

const traceExtension = 'hatrace';
const filters = { 'HA Cluster trace': [traceExtension] };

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
  const design = fileNameOfUri(uri).replace(/\.hacluster$/, '');
  return beside && vscode.Uri.joinPath(beside, `${design}-${asFileName(name)}.${traceExtension}`);
}

async function saveTrace({ server, version }: Services, uri: vscode.Uri, given: unknown): Promise<void> {
  const saved = await server.request(saveTraceRequest, {
    uri: uri.toString(),
    madeBy: `HA Cluster Designer ${version}`,
  });
  if (!saved) throw new UserError('No simulation of this design is running. Start one with Simulate Failover.');
  const bytes = new TextEncoder().encode(saved.text);
  if (bytes.length > traceLimits.bytes)
    throw new UserError(
      `The trace would be larger than ${traceLimits.shown}, the size limit. Simulate fewer actions, or a shorter time.`,
    );
  const beside = defaultTarget(uri, saved.name);
  const target =
    given instanceof vscode.Uri
      ? given
      : await vscode.window.showSaveDialog({ filters, ...(beside && { defaultUri: beside }) });
  if (target) await writeWhole(vscode.workspace.fs, target, bytes);
}

async function pickTrace(given: unknown): Promise<vscode.Uri | undefined> {
  if (given instanceof vscode.Uri) return given;
  if (typeof given === 'string') return vscode.Uri.parse(given);
  return (await vscode.window.showOpenDialog({ title: 'Open Trace', filters }))?.[0];
}

/** Registers the commands and the editor for saved traces. */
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
      const result = await guard(log, 'open the trace', () => requestTrace(server, uri));
      if (!result) return;
      panel.webview.html = tracePage(uri, result);
      // If VS Code restores the tab in the background, the trace is only opened when the user asks for it.
      if (panel.active && result.kind === 'trace') void guard(log, 'open the trace', () => openTrace(services, uri));
    },
  };
  disposables.add(vscode.window.registerCustomEditorProvider(editorType, provider));
  return disposables;
};

const asText = 'Open as Text';
const again = 'Rerun with Current Design';

async function reportDamaged({ message, at }: DamagedTrace, uri: vscode.Uri): Promise<void> {
  const choice = await vscode.window.showErrorMessage(`${fileNameOfUri(uri)}: ${message}`, asText);
  if (choice !== asText) return;
  const { line, character } = at ?? { line: 0, character: 0 };
  await revealRange(uri, new vscode.Range(line, character, line, character));
}

async function reportStale(located: LocatedTrace): Promise<void> {
  const { uri, program } = located;
  const choice = await vscode.window.showWarningMessage(
    `${fileNameOfUri(program)} has changed since ${fileNameOfUri(uri)} was saved. The saved run is shown. Elements that it does not know are marked as not recorded.`,
    again,
  );
  if (choice === again) await startTrace(located, 'again');
}

/**
 * Opens a saved trace in a debug session, or reports why it cannot be opened. If the design has changed since, the user
 * can rerun the trace with the current design.
 */
async function openTrace({ log, server }: Services, uri: vscode.Uri): Promise<void> {
  const located = await locateTrace(server, uri);
  if (!located) return;
  if ('kind' in located) {
    void guard(log, 'show the file', () => reportDamaged(located, uri));
    return;
  }
  const isShown = await startTrace(located, 'as it was');
  if (isShown && located.trace.stale) void guard(log, 'rerun the trace', () => reportStale(located));
}

/** Simulates the actions of a saved trace with the current design. */
async function runTraceAgain({ log, server }: Services, uri: vscode.Uri): Promise<void> {
  const located = await locateTrace(server, uri);
  if (!located) return;
  if ('kind' in located) void guard(log, 'show the file', () => reportDamaged(located, uri));
  else await startTrace(located, 'again');
}

function commandLink(command: string, uri: vscode.Uri, title: string): string {
  const given = encodeURIComponent(JSON.stringify([uri.toString()]));
  return `<p><a href="command:${command}?${escapeHtml(given)}">${escapeHtml(title)}</a></p>`;
}

function row(name: string, value: string): string {
  return `<tr><th scope="row">${escapeHtml(name)}</th><td>${escapeHtml(value)}</td></tr>`;
}

function contentOf(uri: vscode.Uri, result: OpenTraceResult): string {
  if (result.kind === 'damaged') return `<h1>This trace cannot be shown</h1><p>${escapeHtml(result.message)}</p>`;
  const { cluster, file, stale, madeBy, scenario, faults, injected, events, expectations } = result;
  const { passed, all } = expectations;
  const state = result.program === null ? 'not found' : stale ? 'changed since then' : 'unchanged';
  return [
    `<h1>${escapeHtml(scenario)}</h1>`,
    '<table>',
    row('Cluster', cluster),
    row('Design', `${file} (${state})`),
    row('Actions', [...faults, ...injected].join(', ')),
    row('Events', String(events)),
    ...(all > 0 ? [row('Expectations', `${passed} of ${all} passed`)] : []),
    row('Saved by', madeBy),
    '</table>',
    commandLink(commands.openTrace, uri, 'Step Through'),
    commandLink(commands.runTraceAgain, uri, 'Rerun with Current Design'),
  ].join('\n');
}

/** Returns the page of a `.hatrace` file, with a summary of the run and its commands. It contains no scripts. */
function tracePage(uri: vscode.Uri, result: OpenTraceResult): string {
  return `<!DOCTYPE html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none';">
<title>Saved trace</title>
</head>
<body>
<main>
${contentOf(uri, result)}
</main>
</body>
</html>`;
}

/** A saved trace and its design. */
interface LocatedTrace {
  readonly uri: vscode.Uri;
  readonly program: vscode.Uri;
  readonly trace: OpenedTrace;
}

async function askForDesign(file: string): Promise<vscode.Uri | undefined> {
  const [chosen] =
    (await vscode.window.showOpenDialog({
      title: `Select the design of this run. Its file was ${file}.`,
      openLabel: 'Select Design',
      filters: { 'HA Cluster design': ['hacluster'] },
    })) ?? [];
  return chosen;
}

/** Reads a trace. If its design is found, it is opened, so that the server can check whether it has changed. */
async function requestTrace(server: DesignServer, uri: vscode.Uri): Promise<OpenTraceResult> {
  await warnOfUnfinishedWrite(uri);
  const address = uri.toString();
  const first = await server.request(openTraceRequest, { uri: address });
  if (first.kind === 'damaged' || first.program === null) return first;
  await vscode.workspace.openTextDocument(vscode.Uri.parse(first.program));
  return server.request(openTraceRequest, { uri: address, program: first.program });
}

/** Reads a trace and finds its design. If necessary, the user is asked for the file; undefined if the user cancels. */
async function locateTrace(server: DesignServer, uri: vscode.Uri): Promise<LocatedTrace | DamagedTrace | undefined> {
  const found = await requestTrace(server, uri);
  if (found.kind === 'damaged') return found;
  if (found.program !== null) return { uri, program: vscode.Uri.parse(found.program), trace: found };
  const program = await askForDesign(found.file);
  if (!program) return undefined;
  await vscode.workspace.openTextDocument(program);
  const compared = await server.request(openTraceRequest, { uri: uri.toString(), program: program.toString() });
  return compared.kind === 'damaged' ? compared : { uri, program, trace: compared };
}

/**
 * Starts a debug session that shows the saved run, or one that simulates the same actions with the current design.
 * Returns whether it has started.
 */
async function startTrace({ uri, program, trace }: LocatedTrace, how: 'as it was' | 'again'): Promise<boolean> {
  const { scenario, written, faults, injected, until } = trace;
  const what = written && how === 'again' ? { scenario } : { faults };
  const configuration = {
    type: languageId,
    request: 'launch',
    name: how === 'again' ? scenario : `${scenario} (${fileNameOfUri(uri)})`,
    program: program.toString(),
    ...what,
    injected,
    ...(until !== null && { until }),
    ...(how === 'as it was' && { trace: uri.toString() }),
  };
  return startSimulation(program, configuration, { suppressDebugToolbar: true, suppressDebugView: true });
}
