import * as vscode from 'vscode';
import { methods } from '../../../protocol/server';
import { guard } from '../../infrastructure/boundary';
import type { Disposable } from '../../infrastructure/disposables';
import type { Services } from '../../infrastructure/services';
import { ServerAdapter } from './adapter';
import { ask } from './sessions';

/** The debug adapters of the running simulations. */
export interface Adapters extends Disposable {
  create(session: vscode.DebugSession): ServerAdapter;
}

/**
 * If several simulations are running, debugger, panels and editors all show the same one: the one that was moved last,
 * or that the user has selected in the debug toolbar or the Call Stack view.
 */
export function createAdapters(services: Services): Adapters {
  const { log, server } = services;
  const adapters = new Map<string, ServerAdapter>();
  /** Id of the session that the panels show. */
  let shown: string | undefined;
  const listening = [
    server.on(methods.moment, ({ session, moment }) => {
      if (moment) shown = session;
    }),
    vscode.debug.onDidChangeActiveDebugSession((session) => {
      if (!session || session.id === shown || !adapters.get(session.id)?.stands) return;
      void guard(log, 'show the simulation', () => ask(session, 'show'));
    }),
    vscode.debug.onDidTerminateDebugSession(({ id }) => adapters.delete(id)),
  ];
  return {
    create: ({ id }) => {
      const otherInFront = (): ServerAdapter | undefined => {
        const active = vscode.debug.activeDebugSession?.id;
        return active === undefined || active === id ? undefined : adapters.get(active);
      };
      const adapter = new ServerAdapter(services, id, otherInFront);
      adapters.set(id, adapter);
      return adapter;
    },
    dispose: () => {
      for (const one of listening) one.dispose();
    },
  };
}
