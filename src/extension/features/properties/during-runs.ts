/** Hides the Properties view during a run, so that the states of the elements have the whole side bar. */

import * as vscode from 'vscode';
import { stepNotification } from '../../../protocol/simulation';
import type { Disposable } from '../../shared/async';
import type { Services } from '../../shared/services';

export function setPropertiesHidden(isHidden: boolean): Thenable<unknown> {
  return vscode.commands.executeCommand('setContext', 'hacluster.hidesProperties', isHidden);
}

/** The view returns when the last run ends, or when the user selects a row of the side bar. */
export function hidePropertiesDuringRuns({ server, selection }: Services): readonly Disposable[] {
  const sessions = new Set<string>();
  return [
    server.on(stepNotification, ({ session, currentStep }) => {
      if (!currentStep || sessions.has(session)) return;
      sessions.add(session);
      void setPropertiesHidden(true);
    }),
    vscode.debug.onDidTerminateDebugSession(({ id }) => {
      if (sessions.delete(id) && sessions.size === 0) void setPropertiesHidden(false);
    }),
    selection.onDidChange(({ origin }) => {
      if (origin === 'tree' && sessions.size > 0) void setPropertiesHidden(false);
    }),
  ];
}
