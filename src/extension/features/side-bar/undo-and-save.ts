/** Undo and Save for a design whose text editor may be closed. */

import * as vscode from 'vscode';
import { commands, registerCommand } from '../../shared/commands';
import { filterByDesign, isDesign } from '../../shared/designs';
import type { Services } from '../../shared/services';

export function registerUndoAndSave({ designs, history, log, server }: Services): readonly vscode.Disposable[] {
  let canUndo = false;
  const updateContext = (): void => {
    if (canUndo === history.canUndo) return;
    canUndo = history.canUndo;
    void vscode.commands.executeCommand('setContext', 'hacluster.canUndo', canUndo);
  };
  const save = async (design: vscode.Uri): Promise<void> => {
    for (const { uri } of vscode.workspace.textDocuments.filter((one) => isDesign(one) && one.isDirty)) {
      const [own] = await filterByDesign(server, design, [uri], (one) => one);
      if (own) await vscode.workspace.save(own);
    }
  };
  return [
    history.onDidChange(updateContext),
    vscode.workspace.onDidChangeTextDocument(updateContext),
    registerCommand(log, commands.undo, 'undo the change', () => history.undo()),
    registerCommand(log, commands.save, 'save the design', (given) => save(designs.pick(given))),
  ];
}
