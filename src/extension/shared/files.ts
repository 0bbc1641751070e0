/** Reads and finds files for the language server. */

import * as vscode from 'vscode';
import type { BaseLanguageClient } from 'vscode-languageclient';
import {
  findFilesRequest,
  readFileRequest,
  designPattern,
  type FindFilesParams,
  type FindFilesResult,
  type ReadFileParams,
  type ReadFileResult,
} from '../../protocol/files';
import { describeTooLarge, sizeLimitOf } from '../../util/limits';
import type { Disposable } from './async';
import { errorMessageOf } from './errors';
import { reportUnsavedFiles, unsavedText } from './unsaved';

/** Messages for common errors of file systems. */
const reasons: Readonly<Record<string, string>> = {
  FileNotFound: 'there is no such file: check the path.',
  FileIsADirectory: 'it is a directory: name a .hacluster file in it.',
  NoPermissions: 'access is denied: check the permissions of the file.',
};

/** Returns the file name in a URI. */
export function fileNameOfUri(uri: vscode.Uri): string {
  return uri.path.slice(uri.path.lastIndexOf('/') + 1);
}

/** Returns the name of a design: that of its file, without the extension. */
export function designNameOfUri(uri: vscode.Uri): string {
  return fileNameOfUri(uri).replace(/\.hacluster$/i, '');
}

/** Reads a file like an editor: with its unsaved changes, and the encoding from the user's settings. */
async function readFile({ uri }: ReadFileParams): Promise<ReadFileResult> {
  const file = vscode.Uri.parse(uri);
  try {
    const unsaved = unsavedText(file);
    const size = unsaved?.length ?? (await vscode.workspace.fs.stat(file)).size;
    const limit = sizeLimitOf(uri);
    if (size > limit.bytes) return { missing: describeTooLarge(limit) };
    if (unsaved !== undefined) return { text: unsaved };
    return { text: await vscode.workspace.decode(await vscode.workspace.fs.readFile(file), { uri: file }) };
  } catch (error) {
    const code = error instanceof vscode.FileSystemError ? error.code : '';
    return { missing: reasons[code] ?? `${errorMessageOf(error)}.` };
  }
}

async function findFiles({ folders, maxFiles: most }: FindFilesParams): Promise<FindFilesResult> {
  const found: string[] = [];
  for (const folder of folders) {
    const pattern = new vscode.RelativePattern(vscode.Uri.parse(folder), designPattern);
    const uris = await vscode.workspace.findFiles(pattern, undefined, most - found.length);
    found.push(...uris.map((uri) => uri.toString()));
    if (found.length >= most) break;
  }
  return found;
}

/**
 * Answers the server's requests for files. The server may not have access itself, for example in a browser or a virtual
 * file system.
 */
export function answerFileRequests(client: BaseLanguageClient): readonly Disposable[] {
  return [
    client.onRequest(readFileRequest, readFile),
    client.onRequest(findFilesRequest, findFiles),
    reportUnsavedFiles(client),
  ];
}
