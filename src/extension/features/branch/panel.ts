import type * as vscode from 'vscode';
import type { FromBranchPage, ToBranchPage } from '../../../protocol/difference';
import { methods } from '../../../protocol/server';
import { messageOf } from '../../infrastructure/boundary';
import type { Disposable } from '../../infrastructure/disposables';
import { latestOnly } from '../../infrastructure/latest';
import { fillPanel } from '../../infrastructure/page';
import { pageInPanel } from '../../infrastructure/panel-page';
import type { Services } from '../../infrastructure/services';
import { parseFromBranch } from './messages';
import { createRetainedMessages } from './told';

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
      const difference = await server.request(methods.difference, params);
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
