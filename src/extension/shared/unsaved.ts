/** Lets every command see the changes that the user has not saved, in files of any kind. */

import * as vscode from 'vscode';
import type { BaseLanguageClient } from 'vscode-languageclient';
import { unsavedFileNotification } from '../../protocol/files';
import { languageId } from '../../protocol/server';
import { isSameFile } from '../../util/file-key';
import type { Disposable } from './async';

/**
 * Returns the text of a file in the editor, if it has unsaved changes. Call it before reading a file of the user.
 * Without changes, the file itself counts: the editor may have decoded it wrongly.
 */
export function unsavedText(uri: vscode.Uri): string | undefined {
  const unsaved = vscode.workspace.textDocuments.filter(({ isDirty, isUntitled }) => isDirty || isUntitled);
  return unsaved.find((document) => isSameFile(document.uri.toString(), uri.toString()))?.getText();
}

/**
 * Reports unsaved changes to the server for files that the client does not synchronize, such as an included `vms.txt`.
 * The server then asks for the text if it needs it.
 */
export function reportUnsavedFiles(client: BaseLanguageClient): Disposable {
  const reported = new Set<string>();
  const send = (document: vscode.TextDocument, isUnsaved: boolean): void => {
    const uri = document.uri.toString();
    if (!client.isRunning() || (!isUnsaved && !reported.delete(uri))) return;
    if (isUnsaved) reported.add(uri);
    // The client logs a failure itself.
    client.sendNotification(unsavedFileNotification, { uri, isUnsaved }).catch(() => undefined);
  };
  const report = (document: vscode.TextDocument): void => {
    send(document, document.isDirty && document.languageId !== languageId);
  };
  return vscode.Disposable.from(
    client.onDidChangeState(() => vscode.workspace.textDocuments.forEach(report)),
    vscode.workspace.onDidOpenTextDocument(report),
    vscode.workspace.onDidChangeTextDocument(({ document }) => report(document)),
    vscode.workspace.onDidCloseTextDocument((document) => send(document, false)),
  );
}
