/** The commands that help the user: *Open Manual…*, *Show Log* and *Restart Language Server*. */

import * as vscode from 'vscode';
import { commands, registerCommand } from '../shared/commands';
import { createDisposables } from '../shared/async';
import { manualFolder, manualFolderOf, rulePageScheme, showMarkdown } from '../shared/manual';
import { pagesInIndex } from '../shared/manual-index';
import type { Feature } from '../shared/services';

async function readPage(extensionUri: vscode.Uri, page: string): Promise<string> {
  const bytes = await vscode.workspace.fs.readFile(vscode.Uri.joinPath(manualFolder(extensionUri), page));
  return new TextDecoder().decode(bytes);
}

/** Returns the page the user selects; undefined if none. */
async function choosePage(extensionUri: vscode.Uri): Promise<string | undefined> {
  const pages = pagesInIndex(await readPage(extensionUri, 'README.md'));
  const chosen = await vscode.window.showQuickPick(pages, {
    placeHolder: 'Select a page of the manual',
    matchOnDetail: true,
  });
  return chosen?.page;
}

/**
 * Registers these commands. Also provides the pages of the manual as documents if the editor cannot open them in the
 * folder of the extension.
 */
export const registerManual: Feature = ({ extensionUri, log, server }) => {
  const disposables = createDisposables();
  disposables.add(
    vscode.workspace.registerTextDocumentContentProvider(rulePageScheme, {
      provideTextDocumentContent: ({ path }) => readPage(extensionUri, path),
    }),
  );
  disposables.add(
    registerCommand(log, commands.openManual, 'open the manual', async (given) => {
      const chosen = typeof given === 'string' ? given : await choosePage(extensionUri);
      if (chosen === undefined) return;
      const [page = '', fragment = ''] = chosen.split('#');
      await showMarkdown(vscode.Uri.joinPath(manualFolderOf(extensionUri), page).with({ fragment }));
    }),
  );
  disposables.add(
    registerCommand(log, commands.showLog, 'show the log', () => {
      log.show();
    }),
  );
  disposables.add(registerCommand(log, commands.restartServer, 'restart the language server', () => server.restart()));
  return disposables;
};
