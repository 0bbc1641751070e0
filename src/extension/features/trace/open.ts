import * as vscode from 'vscode';
import type { DamagedTrace } from '../../../protocol/traces';
import { guard } from '../../infrastructure/boundary';
import { revealRange } from '../../infrastructure/designs';
import { fileNameOf } from '../../infrastructure/files';
import type { Services } from '../../infrastructure/services';
import { locateTrace, startTrace } from './session';
import type { LocatedTrace } from './session';

const asText = 'Open as Text';
const again = 'Rerun with Current Design';

async function reportDamaged({ message, at }: DamagedTrace, uri: vscode.Uri): Promise<void> {
  const choice = await vscode.window.showErrorMessage(`${fileNameOf(uri)}: ${message}`, asText);
  if (choice !== asText) return;
  const { line, character } = at ?? { line: 0, character: 0 };
  await revealRange(uri, new vscode.Range(line, character, line, character));
}

async function reportStale(located: LocatedTrace): Promise<void> {
  const { uri, program } = located;
  const choice = await vscode.window.showWarningMessage(
    `${fileNameOf(program)} has changed since ${fileNameOf(uri)} was saved. The saved run is shown. Elements that did not change in it are shown as in the current design.`,
    again,
  );
  if (choice === again) await startTrace(located, 'again');
}

/**
 * Opens a saved trace in a debug session, or reports why it cannot be opened. If the design has changed since, the user
 * can rerun the trace with the current design.
 */
export async function openTrace({ log, server }: Services, uri: vscode.Uri): Promise<void> {
  const located = await locateTrace(server, uri);
  if (!located) return;
  if ('kind' in located) {
    void guard(log, 'show the file', () => reportDamaged(located, uri));
    return;
  }
  await startTrace(located, 'as it was');
  if (located.trace.stale) void guard(log, 'rerun the trace', () => reportStale(located));
}

/** Simulates the actions of a saved trace with the current design. */
export async function runTraceAgain({ log, server }: Services, uri: vscode.Uri): Promise<void> {
  const located = await locateTrace(server, uri);
  if (!located) return;
  if ('kind' in located) void guard(log, 'show the file', () => reportDamaged(located, uri));
  else await startTrace(located, 'again');
}
