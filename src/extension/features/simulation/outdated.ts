import * as vscode from 'vscode';
import { languageId } from '../../../protocol/server';
import { textChangedEvent } from '../../../protocol/sessions';
import { guard } from '../../infrastructure/boundary';
import type { Disposable } from '../../infrastructure/disposables';
import { ask } from './sessions';

const runAgain = 'Run Again';

/** Notifies the user, once for each run, that the design has changed, and offers to run the simulation again. */
export function watchOutdated(log: vscode.LogOutputChannel): Disposable {
  return vscode.debug.onDidReceiveDebugSessionCustomEvent(({ session, event }) => {
    if (session.type !== languageId || event !== textChangedEvent) return;
    void guard(log, 'run the simulation again', async () => {
      const text = 'The design has changed since this run started.';
      const choice = await vscode.window.showInformationMessage(text, runAgain);
      if (choice === runAgain) await ask(session, 'restart');
    });
  });
}
