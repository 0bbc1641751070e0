/** The HTML document that loads a page, with its content security policy. */

import type * as vscode from 'vscode';
import { createDisposables, type Disposable } from './async';

/** Receives the events of a webview panel. */
export interface PanelPageOwner {
  /** The page has sent a message, which has not been validated. */
  readonly receive: (value: unknown) => void;
  /** The panel was activated, deactivated, shown or hidden. */
  readonly activity: () => void;
  readonly closed: () => void;
}

/** The page in a webview panel. VS Code unloads it while the panel is hidden. */
export interface PanelPage<To> {
  /** Whether the page can receive messages. */
  readonly loaded: boolean;
  /** Call this when the page has reported that it is ready. */
  noteReady(): void;
  /** Sends a message to the page, if it is loaded. */
  readonly post: (message: To) => void;
  /** Disposes of the item when the panel is closed. */
  add<T extends Disposable>(item: T): T;
}

/** Tracks whether the page of a panel is loaded, until the panel is closed. */
export function pageInPanel<To>(panel: vscode.WebviewPanel, owner: PanelPageOwner): PanelPage<To> {
  const disposables = createDisposables();
  let loaded = false;
  disposables.add(panel.webview.onDidReceiveMessage(owner.receive));
  disposables.add(
    panel.onDidChangeViewState(() => {
      loaded &&= panel.visible;
      owner.activity();
    }),
  );
  disposables.add(
    panel.onDidDispose(() => {
      loaded = false;
      disposables.dispose();
      owner.closed();
    }),
  );
  return {
    get loaded() {
      return loaded;
    },
    noteReady: () => {
      loaded = true;
    },
    post: (message) => {
      if (loaded) void panel.webview.postMessage(message);
    },
    add: (item) => disposables.add(item),
  };
}
