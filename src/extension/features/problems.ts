/** Keeps the findings of a design in the Problems view while only a page shows it. The client drops them with the tab of the text. */

import * as vscode from 'vscode';
import { createDisposables, latestOnly } from '../shared/async';
import { filesInTabs, filterByDesign, isDesign, sameUri } from '../shared/designs';
import { errorMessageOf } from '../shared/errors';
import type { Feature } from '../shared/services';

/** Events within this time lead to one update, in ms. */
const pause_ms = 150;

function hasTab({ uri }: vscode.TextDocument): boolean {
  return filesInTabs().some((file) => sameUri(file, uri));
}

export const registerProblems: Feature = ({ designs, log, server }) => {
  const disposables = createDisposables();
  const collection = disposables.add(vscode.languages.createDiagnosticCollection('hacluster.pages'));

  /** The findings in the open files of a design that have no tab. The server pushes those of closed files. */
  const findingsOf = async (design: vscode.Uri): Promise<[vscode.TextDocument, readonly vscode.Diagnostic[]][]> => {
    const found: [vscode.TextDocument, readonly vscode.Diagnostic[]][] = [];
    try {
      // VS Code closes a document that no editor shows.
      if (design.scheme !== 'untitled') await vscode.workspace.openTextDocument(design);
      for (const document of vscode.workspace.textDocuments.filter((one) => isDesign(one) && !hasTab(one))) {
        const [own] = await filterByDesign(server, design, [document], ({ uri }) => uri);
        if (own) found.push([own, await server.diagnostics(own)]);
      }
    } catch (error) {
      // The page of the design says why it cannot be read.
      log.warn(`The findings of ${design.toString()}: ${errorMessageOf(error)}`);
    }
    return found;
  };
  const update = latestOnly(async () => {
    const all = await Promise.all(designs.inPanels().map(findingsOf));
    const found = new Map(all.flat().filter(([document]) => !hasTab(document)));
    const files = [...found.keys()].map(({ uri }) => uri);
    for (const [uri] of [...collection]) if (!files.some((file) => sameUri(file, uri))) collection.delete(uri);
    for (const [{ uri }, diagnostics] of found) collection.set(uri, diagnostics);
  });

  let timer: ReturnType<typeof setTimeout> | undefined;
  const updateAfterPause = (): void => {
    clearTimeout(timer);
    timer = setTimeout(update, pause_ms);
  };
  const followDocument = (document: vscode.TextDocument): void => {
    if (isDesign(document)) updateAfterPause();
  };
  const listeners = [
    vscode.window.tabGroups.onDidChangeTabs(updateAfterPause),
    vscode.workspace.onDidOpenTextDocument(followDocument),
    vscode.workspace.onDidCloseTextDocument(followDocument),
    vscode.workspace.onDidChangeTextDocument(({ document }) => followDocument(document)),
    server.onDiagnosticsOutdated(updateAfterPause),
    { dispose: () => clearTimeout(timer) },
  ];
  for (const listener of listeners) disposables.add(listener);
  return disposables;
};
