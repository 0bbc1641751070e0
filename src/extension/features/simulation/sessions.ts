import * as vscode from 'vscode';
import { UserError, messageOf } from '../../infrastructure/boundary';
import { ofDesign } from '../../infrastructure/designs';
import type { Disposable } from '../../infrastructure/disposables';
import type { DesignServer } from '../../infrastructure/server';

/** The debug sessions of the running simulations. */
export interface Sessions extends Disposable {
  add(session: vscode.DebugSession): void;
  /** Returns the session with the id or, without an id, that of the design. Throws a UserError if there is none. */
  pick(uri: vscode.Uri, id: unknown): Promise<vscode.DebugSession>;
  /** Returns the session with the id. Throws a UserError if it has ended. */
  in(id: string): vscode.DebugSession;
  /** Returns the session of the design that contains a file: the active one, or else the one that was started last. */
  of(uri: vscode.Uri): Promise<vscode.DebugSession | undefined>;
}

/** Sends a request to a session. Throws a UserError with the message of the session if it fails. */
export async function ask(session: vscode.DebugSession, command: string, given: object = {}): Promise<unknown> {
  try {
    return await session.customRequest(command, given);
  } catch (error) {
    throw new UserError(messageOf(error));
  }
}

/** Starts without sessions. */
export function createSessions(server: DesignServer): Sessions {
  const sessions = new Map<string, vscode.DebugSession>();
  const ended = vscode.debug.onDidTerminateDebugSession(({ id }) => sessions.delete(id));
  const of = async (uri: vscode.Uri): Promise<vscode.DebugSession | undefined> => {
    const own = await ofDesign(server, uri, [...sessions.values()], ({ configuration }) => configuration['program']);
    return own.find(({ id }) => id === vscode.debug.activeDebugSession?.id) ?? own.at(-1);
  };
  const found = (session: vscode.DebugSession | undefined): vscode.DebugSession => {
    if (!session) throw new UserError('No simulation of this design is running. Start one with Simulate Failover.');
    return session;
  };
  return {
    add: (session) => {
      sessions.set(session.id, session);
    },
    of,
    pick: async (uri, id) => found(typeof id === 'string' ? sessions.get(id) : await of(uri)),
    in: (id) => found(sessions.get(id)),
    dispose: () => {
      ended.dispose();
    },
  };
}
