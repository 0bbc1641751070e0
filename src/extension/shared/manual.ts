/** Finds the pages of the manual, and shows Markdown rendered. */

import * as vscode from 'vscode';
import { columnOfPages } from './page-panel';

/** URI scheme of pages that the extension provides to the editor. */
export const rulePageScheme = 'hacluster-rule';

/** Returns the folder of the manual. */
export function manualFolder(extensionUri: vscode.Uri): vscode.Uri {
  return vscode.Uri.joinPath(extensionUri, 'docs');
}

/**
 * Returns the URI with which links to the manual begin. In a browser, the extension can be on a web server, and such
 * links would leave the editor. The pages then have a URI scheme of their own.
 */
export function manualFolderOf(extensionUri: vscode.Uri): vscode.Uri {
  const isOnServer = ['http', 'https'].includes(extensionUri.scheme);
  return isOnServer ? vscode.Uri.from({ scheme: rulePageScheme, path: '/' }) : manualFolder(extensionUri);
}

/** Returns the URI with which links to rule pages begin. */
export function rulePagesOf(extensionUri: vscode.Uri): vscode.Uri {
  return vscode.Uri.joinPath(manualFolderOf(extensionUri), 'rules');
}

/** Shows a Markdown file rendered, beside the design. */
export async function showMarkdown(file: vscode.Uri): Promise<void> {
  // Only the preview command scrolls to a heading, but it does not take a column.
  if (file.fragment !== '') await vscode.commands.executeCommand('markdown.showPreviewToSide', file);
  else await vscode.commands.executeCommand('vscode.openWith', file, 'vscode.markdown.preview.editor', columnOfPages());
}
