import * as vscode from 'vscode';
import { languageId, methods } from '../../../protocol/server';
import type { DamagedTrace, OpenedTrace, OpenTraceResult } from '../../../protocol/traces';
import { fileNameOf } from '../../infrastructure/files';
import type { DesignServer } from '../../infrastructure/server';

/** A saved trace and its design. */
export interface LocatedTrace {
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
export async function readTrace(server: DesignServer, uri: vscode.Uri): Promise<OpenTraceResult> {
  const address = uri.toString();
  const first = await server.request(methods.openTrace, { uri: address });
  if (first.kind === 'damaged' || first.program === null) return first;
  await vscode.workspace.openTextDocument(vscode.Uri.parse(first.program));
  return server.request(methods.openTrace, { uri: address, program: first.program });
}

/** Reads a trace and finds its design. If necessary, the user is asked for the file; undefined if the user cancels. */
export async function locateTrace(
  server: DesignServer,
  uri: vscode.Uri,
): Promise<LocatedTrace | DamagedTrace | undefined> {
  const found = await readTrace(server, uri);
  if (found.kind === 'damaged') return found;
  if (found.program !== null) return { uri, program: vscode.Uri.parse(found.program), trace: found };
  const program = await askForDesign(found.file);
  if (!program) return undefined;
  await vscode.workspace.openTextDocument(program);
  const compared = await server.request(methods.openTrace, { uri: uri.toString(), program: program.toString() });
  return compared.kind === 'damaged' ? compared : { uri, program, trace: compared };
}

/** Starts a debug session that shows the saved run, or one that simulates the same actions with the current design. */
export async function startTrace({ uri, program, trace }: LocatedTrace, how: 'as it was' | 'again'): Promise<void> {
  const { scenario, written, faults, until } = trace;
  const what = written && how === 'again' ? { scenario } : { faults };
  const configuration = {
    type: languageId,
    request: 'launch',
    name: how === 'again' ? scenario : `${scenario} (${fileNameOf(uri)})`,
    program: program.toString(),
    ...what,
    ...(until !== null && { until }),
    ...(how === 'as it was' && { trace: uri.toString() }),
  };
  const folder = vscode.workspace.getWorkspaceFolder(program);
  await vscode.debug.startDebugging(folder, configuration, {
    suppressSaveBeforeStart: true,
    suppressDebugToolbar: true,
    suppressDebugView: true,
  });
}
