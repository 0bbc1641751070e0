import * as vscode from 'vscode';
import type { SessionAction } from '../../../protocol/run';
import { languageId } from '../../../protocol/server';
import { clusterThread } from '../../../protocol/sessions';
import { UserError, messageOf } from '../../infrastructure/boundary';
import { commands } from '../../infrastructure/commands';
import type { Disposable } from '../../infrastructure/disposables';

/** Lets panels control the debug sessions of simulations. */
export interface RunControl extends Disposable {
  /**
   * Goes to the position after this number of events. If further requests arrive before the session has moved, only the
   * last one counts.
   */
  goToStep(session: string | undefined, step: number): Promise<void>;
  /** Performs the action of a button in the panel. `uri`: the design of the panel. */
  act(session: string | undefined, action: SessionAction, uri: vscode.Uri): Promise<void>;
  /** Adds an action at the current time of a session. */
  inject(session: string | undefined, action: string): Promise<void>;
}

/** Starts to track the running sessions. */
export function createRunControl(): RunControl {
  const sessions = new Map<string, vscode.DebugSession>();
  const wanted = new Map<string, number>();
  const listening = [
    vscode.debug.onDidStartDebugSession((session) => {
      if (session.type === languageId) sessions.set(session.id, session);
    }),
    vscode.debug.onDidTerminateDebugSession(({ id }) => {
      sessions.delete(id);
      wanted.delete(id);
    }),
  ];
  const sessionOf = (id: string | undefined): vscode.DebugSession => {
    const session = id === undefined ? undefined : sessions.get(id);
    if (!session) throw new UserError('This simulation is over. Start another one with Simulate Failover.');
    return session;
  };

  return {
    goToStep: async (id, step) => {
      const session = sessionOf(id);
      const isOnItsWay = wanted.has(session.id);
      wanted.set(session.id, step);
      if (isOnItsWay) return;
      try {
        for (let next = wanted.get(session.id); next !== undefined;) {
          await session.customRequest('goToStep', { step: next });
          const last = wanted.get(session.id);
          next = last === next ? undefined : last;
        }
      } finally {
        wanted.delete(session.id);
      }
    },
    act: async (id, action, uri) => {
      const session = sessionOf(id);
      switch (action) {
        case 'nextPhase':
        case 'previousPhase':
        case 'continue':
          await session.customRequest(action, { threadId: clusterThread });
          return;
        case 'runAgain':
          await session.customRequest('restart');
          return;
        case 'stop':
          await vscode.debug.stopDebugging(session);
          return;
        case 'injectFault':
          await vscode.commands.executeCommand(commands.injectFault, uri, session.id);
          return;
        case 'branchHere':
          await vscode.commands.executeCommand(commands.branchHere, uri, session.id);
      }
    },
    inject: async (id, action) => {
      const session = sessionOf(id);
      try {
        await session.customRequest('inject', { action });
      } catch (error) {
        throw new UserError(messageOf(error));
      }
    },
    dispose: () => {
      for (const one of listening) one.dispose();
    },
  };
}
