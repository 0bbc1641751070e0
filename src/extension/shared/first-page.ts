/**
 * In a browser, the first webview installs a service worker for all of them. Another one that loads meanwhile can miss
 * it, and then stays empty. The Properties view therefore waits for the first diagram.
 */

import * as vscode from 'vscode';

function setAwaited(isAwaited: boolean): Thenable<unknown> {
  return vscode.commands.executeCommand('setContext', 'hacluster.awaitsFirstPage', isAwaited);
}

export class FirstPage {
  #state: 'none' | 'loading' | 'settled' = 'none';

  /** Runs `show`, which opens a page. If that is the first page, the Properties view is hidden until `settle`. */
  async open(show: () => Promise<void>): Promise<void> {
    if (this.#state !== 'none' || vscode.env.uiKind !== vscode.UIKind.Web) return show();
    this.#state = 'loading';
    await setAwaited(true);
    try {
      await show();
    } catch (error) {
      this.#state = 'none';
      await setAwaited(false);
      throw error;
    }
  }

  /** Call this when a page has loaded, or will not load because it is hidden or closed. */
  settle(): void {
    if (this.#state === 'loading') void setAwaited(false);
    this.#state = 'settled';
  }
}

export const firstPage = new FirstPage();
