/** Creates, shows and closes designs in the editor. */

import * as vscode from 'vscode';

/** Returns the folder for designs that the tests create. The open folder is a copy of the examples. */
function folder(): vscode.Uri {
  const [first] = vscode.workspace.workspaceFolders ?? [];
  if (!first) throw new Error('The suite needs a folder to be open.');
  return first.uri;
}

/** Writes a design to the open folder, then shows and focuses it in the first column. */
export async function showFile(name: string, text: string): Promise<vscode.TextEditor> {
  const uri = vscode.Uri.joinPath(folder(), name);
  await vscode.workspace.fs.writeFile(uri, new TextEncoder().encode(text));
  return vscode.window.showTextDocument(await vscode.workspace.openTextDocument(uri), vscode.ViewColumn.One);
}

/** Shows a design that has not been saved to a file. */
export async function showUntitled(text: string): Promise<vscode.TextEditor> {
  const document = await vscode.workspace.openTextDocument({ language: 'hacluster', content: text });
  return vscode.window.showTextDocument(document, vscode.ViewColumn.One);
}

/** Closes all tabs and discards unsaved changes. Files outside the folder, such as the settings, are not changed. */
export async function closeAll(): Promise<void> {
  await vscode.commands.executeCommand('workbench.action.closeAllEditors');
  for (const document of vscode.workspace.textDocuments) {
    if (!document.isDirty || !(document.isUntitled || vscode.workspace.getWorkspaceFolder(document.uri))) continue;
    await vscode.window.showTextDocument(document);
    await vscode.commands.executeCommand('workbench.action.revertAndCloseActiveEditor');
  }
}

/** Replaces a part of a text. Throws if the part is missing, because the test would then check nothing. */
export function withChange(text: string, part: string, other: string): string {
  if (!text.includes(part)) throw new Error(`“${part}” is not in the text.`);
  return text.replace(part, () => other);
}
