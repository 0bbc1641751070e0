import * as vscode from 'vscode';
import { differenceRequest, branchPanelType, type FromBranchPage, type ToBranchPage } from '../../../protocol/branch';
import { isPosition, isRecord } from '../../../protocol/parse';
import { languageId } from '../../../protocol/server';
import { stepNotification } from '../../../protocol/simulation';
import { createDisposables, latestOnly, type Disposable } from '../../shared/async';
import { commands } from '../../shared/commands';
import { guard, messageOf } from '../../shared/errors';
import { pageInPanel } from '../../shared/page-html';
import { columnOfPages, fillPanel, pageOptions } from '../../shared/page-panel';
import type { Feature, Services } from '../../shared/services';
import { createRetainedMessages } from './retained-messages';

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
    server.on(stepNotification, ({ session, moment }) => {
      if (!moment) return;
      for (const panel of panels) {
        const side = sideOf(panel, session);
        if (side) panel.follow(side);
      }
    }),
  );
  return disposables;
};

/** Validates a message from the page; undefined if it is invalid. */
export function parseFromBranch(value: unknown): FromBranchPage | undefined {
  if (!isRecord(value)) return undefined;
  const { type, run, step } = value;
  const isRun = run === 'own' || run === 'other';
  switch (type) {
    case 'ready':
    case 'close':
      return { type };
    case 'goToStep':
      return isRun && isPosition(step) ? { type, run, step } : undefined;
    case 'injectFault':
      return isRun ? { type, run } : undefined;
    default:
      return undefined;
  }
}

type Side = 'own' | 'other';

/** The original session and its branch. */
export type RunPair = Readonly<Record<Side, vscode.DebugSession>>;

/** A panel that shows two runs side by side. */
export interface BranchPanel extends Disposable {
  readonly uri: vscode.Uri;
  readonly pair: RunPair;
  readonly active: boolean;
  /** Call this when one of the runs has moved to another step. Both are then shown at its time. */
  follow(side: Side): void;
  /** Call this when one of the sessions has ended. */
  noteEnd(side: Side): void;
}

/** Receives the events of a panel. */
export interface BranchOwner {
  readonly activity: () => void;
  readonly closed: () => void;
  readonly act: (message: Exclude<FromBranchPage, { readonly type: 'ready' | 'close' }>, pair: RunPair) => void;
}

/** Creates the content of a webview panel. */
export function createBranchPanel(
  { extensionUri, log, server }: Services,
  panel: vscode.WebviewPanel,
  uri: vscode.Uri,
  pair: RunPair,
  owner: BranchOwner,
): BranchPanel {
  const names = { own: pair.own.name, other: pair.other.name };
  const told = createRetainedMessages();
  let lead: Side = 'other';
  let hasEnded = false;

  const page = pageInPanel<ToBranchPage>(panel, {
    receive: (value) => {
      const message = parseFromBranch(value);
      if (!message) log.warn('The comparison page sent an unknown message.');
      else if (message.type === 'close') panel.dispose();
      else if (message.type !== 'ready') owner.act(message, pair);
      else {
        page.noteReady();
        for (const one of told.all()) page.post(one);
      }
    },
    activity: owner.activity,
    closed: owner.closed,
  });
  const tell = (message: ToBranchPage): void => {
    told.note(message);
    page.post(message);
  };
  const compare = latestOnly(async () => {
    if (hasEnded) return;
    try {
      const params = { session: pair.own.id, other: pair.other.id, lead };
      const difference = await server.request(differenceRequest, params);
      // If one of the runs has not started yet, another comparison follows.
      if (!difference) return;
      tell({ type: 'difference', names, difference });
    } catch (error) {
      log.error(`Comparing two runs of ${uri.toString()}:`, error instanceof Error ? error : String(error));
      tell({ type: 'failed', message: messageOf(error) });
    }
  });

  fillPanel(panel, extensionUri, `Side by Side: ${names.own}`, 'branch', {});
  compare();

  return {
    uri,
    pair,
    get active() {
      return panel.active;
    },
    follow: (side) => {
      lead = side;
      compare();
    },
    noteEnd: (side) => {
      if (!hasEnded) tell({ type: 'ended', name: names[side] });
      hasEnded = true;
    },
    dispose: () => {
      panel.dispose();
    },
  };
}
