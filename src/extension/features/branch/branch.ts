import * as vscode from 'vscode';
import { branchPanelType } from '../../../protocol/difference';
import { languageId, methods } from '../../../protocol/server';
import { guard } from '../../infrastructure/boundary';
import { commands } from '../../infrastructure/commands';
import { createDisposables } from '../../infrastructure/disposables';
import { columnOfPages, pageOptions } from '../../infrastructure/page';
import type { Feature } from '../../infrastructure/services';
import { createBranchPanel } from './panel';
import type { BranchPanel, RunPair } from './panel';

/**
 * Registers *Branch Here*. While a branch is running, both runs are shown side by side, at the current time of the one
 * that was moved last.
 */
export const registerBranch: Feature = (services) => {
  const { designs, extensionUri, log, server } = services;
  const disposables = createDisposables();
  const panels = new Set<BranchPanel>();
  const running = new Map<string, vscode.DebugSession>();
  const activity = designs.follow(panels);
  const show = (pair: RunPair): void => {
    const uri = vscode.Uri.parse(String(pair.own.configuration['program']));
    const place = { viewColumn: columnOfPages(), preserveFocus: true };
    const webviewPanel = vscode.window.createWebviewPanel(
      branchPanelType,
      'Side by Side',
      place,
      pageOptions(extensionUri),
    );
    const panel = createBranchPanel(services, webviewPanel, uri, pair, {
      activity,
      closed: () => panels.delete(panel),
      act: (message, { [message.run]: session }) => {
        if (message.type === 'goToStep') {
          void guard(log, 'go to the event', () => session.customRequest('goToStep', { step: message.step }));
        } else {
          void guard(log, 'inject the fault', () =>
            vscode.commands.executeCommand(commands.injectFault, uri, session.id),
          );
        }
      },
    });
    panels.add(panel);
  };
  const sideOf = ({ pair }: BranchPanel, session: string): keyof RunPair | undefined => {
    if (pair.own.id === session) return 'own';
    return pair.other.id === session ? 'other' : undefined;
  };

  disposables.add({
    dispose: () => {
      for (const panel of [...panels]) panel.dispose();
    },
  });
  disposables.add(
    vscode.debug.onDidStartDebugSession((session) => {
      if (session.type !== languageId) return;
      running.set(session.id, session);
      const own = running.get(String(session.configuration['branchOf']));
      if (own) show({ own, other: session });
    }),
  );
  disposables.add(
    vscode.debug.onDidTerminateDebugSession(({ id }) => {
      running.delete(id);
      for (const panel of panels) {
        const side = sideOf(panel, id);
        if (side) panel.noteEnd(side);
      }
    }),
  );
  disposables.add(
    server.on(methods.moment, ({ session, moment }) => {
      if (!moment) return;
      for (const panel of panels) {
        const side = sideOf(panel, session);
        if (side) panel.follow(side);
      }
    }),
  );
  return disposables;
};
