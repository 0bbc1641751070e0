/** Writes a file so that a failure never loses both its old and its new content. */

import type * as vscode from 'vscode';
import { describePendingWrite, pendingSuffix } from '../../io/pending-write';
import { capitalised, paragraph } from '../../util/text';

/** The required functions of VS Code's file system. */
export type WritableFiles = Pick<vscode.FileSystem, 'stat' | 'readFile' | 'writeFile' | 'rename' | 'delete'>;

/**
 * Error codes which mean that no other file can be created in the folder: it is read-only or, in a browser, the user
 * has only granted access to the file.
 */
const refusals: ReadonlySet<unknown> = new Set(['NoPermissions', 'FileNotFound', 'Unavailable']);

const pendingCopyOf = (target: vscode.Uri): vscode.Uri => target.with({ path: target.path + pendingSuffix });

const nameOf = ({ path }: vscode.Uri): string => path.slice(path.lastIndexOf('/') + 1);

/** Says that a write has left its copy beside a file; undefined if none has. */
export async function describeUnfinished(files: WritableFiles, target: vscode.Uri): Promise<string | undefined> {
  const copy = pendingCopyOf(target);
  return (await exists(files, copy)) ? capitalised(describePendingWrite(nameOf(target), nameOf(copy))) : undefined;
}

/**
 * VS Code empties a file before it writes, so the new content is first written beside it. That copy is not renamed over
 * an existing file: VS Code would delete the file first, and its access list would be lost.
 */
export async function writeWhole(files: WritableFiles, target: vscode.Uri, bytes: Uint8Array): Promise<void> {
  const unfinished = await describeUnfinished(files, target);
  if (unfinished !== undefined) throw new Error(unfinished);
  const first = (await exists(files, target)) ? pendingCopyOf(target) : target;
  if (!(await createWhole(files, first, bytes))) return files.writeFile(target, bytes);
  if (first === target) return;
  const old = await contentOf(files, target);
  try {
    await files.writeFile(target, bytes);
  } catch (error) {
    if ((await contentOf(files, target)) === old) await files.delete(first);
    const reason = error instanceof Error ? `${error.message.replace(/\.$/, '')}.` : undefined;
    throw new Error(paragraph(reason, await describeUnfinished(files, target)), { cause: error });
  }
  await files.delete(first);
}

/** Creates a file either completely or not at all. Returns false if its folder takes no other file. */
async function createWhole(files: WritableFiles, uri: vscode.Uri, bytes: Uint8Array): Promise<boolean> {
  const folder = uri.path.slice(0, uri.path.lastIndexOf('/') + 1);
  const temporary = uri.with({ path: `${folder}.hacluster-${Math.random().toString(36).slice(2)}.tmp` });
  try {
    await files.writeFile(temporary, bytes);
    await files.rename(temporary, uri);
    return true;
  } catch (error) {
    if (await exists(files, temporary)) await files.delete(temporary);
    if (error instanceof Error && 'code' in error && refusals.has(error.code)) return false;
    throw error;
  }
}

/** Returns a text that is equal for equal bytes; undefined while another program locks the file. */
function contentOf(files: WritableFiles, uri: vscode.Uri): Thenable<string | undefined> {
  return files.readFile(uri).then(
    (bytes) => new TextDecoder('latin1').decode(bytes),
    () => undefined,
  );
}

function exists(files: WritableFiles, uri: vscode.Uri): Thenable<boolean> {
  return files.stat(uri).then(
    () => true,
    () => false,
  );
}
