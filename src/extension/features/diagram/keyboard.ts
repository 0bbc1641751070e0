import * as vscode from 'vscode';
import type { FromPanel } from '../../../protocol/panel';
import type { Disposable } from '../../infrastructure/disposables';

/** Detects when the debugger moves the focus away from a panel. */
export interface KeyboardKeeper extends Disposable {
  /** Call this for each message from the panel. */
  asked(message: FromPanel): void;
}

function isStep(message: FromPanel): boolean {
  return message.type === 'goToStep' || message.type === 'session' || message.type === 'simulate';
}

/**
 * Calls `giveBack` when the debugger shows the line of a step that the panel has requested. By default, the editor then
 * takes the focus, so that the next key would not reach the panel. This ends when the user clicks into the editor.
 */
export function createKeyboardKeeper(giveBack: () => void): KeyboardKeeper {
  let keeps = false;
  const listening = [
    vscode.debug.onDidChangeActiveStackItem((item) => {
      if (keeps && item instanceof vscode.DebugStackFrame) giveBack();
    }),
    vscode.window.onDidChangeTextEditorSelection(({ kind }) => {
      if (kind === vscode.TextEditorSelectionChangeKind.Mouse) keeps = false;
    }),
  ];
  return {
    asked: (message) => {
      if (isStep(message)) keeps = true;
    },
    dispose: () => {
      for (const one of listening) one.dispose();
    },
  };
}
