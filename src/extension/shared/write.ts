/** Writes a file so that a failure never leaves it half written. */

import type * as vscode from 'vscode';

/** The required functions of VS Code's file system. */
export type WritableFiles = Pick<vscode.FileSystem, 'stat' | 'writeFile' | 'rename' | 'delete'>;

/** Bit of `vscode.FileType` for a symbolic link. */
const symbolicLink = 64;

/**
 * Error codes which mean that no other file can be created in the folder: it is read-only or, in a browser, the user
 * has only granted access to the file.
 */
const refusals: ReadonlySet<unknown> = new Set(['NoPermissions', 'FileNotFound', 'Unavailable']);

/**
 * Writes a file either completely or not at all. VS Code empties a file before it writes, which would destroy it if the
 * disk is full. The content is therefore written to a new file first, which then replaces the old one. Symbolic links
 * are written directly, because they would be replaced.
 */
export async function writeWhole(files: WritableFiles, target: vscode.Uri, bytes: Uint8Array): Promise<void> {
  const type = await typeOf(files, target);
  if (type !== undefined && (type & symbolicLink) !== 0) {
    await files.writeFile(target, bytes);
    return;
  }
  const folder = target.path.slice(0, target.path.lastIndexOf('/') + 1);
  const beside = target.with({ path: `${folder}.hacluster-${Math.random().toString(36).slice(2)}.tmp` });
  try {
    await files.writeFile(beside, bytes);
    await files.rename(beside, target, { overwrite: true });
  } catch (error) {
    await remove(files, beside);
    if (!(error instanceof Error && 'code' in error && refusals.has(error.code))) throw error;
    await files.writeFile(target, bytes);
  }
}

/** Returns the type of a file; undefined if it does not exist. */
async function typeOf(files: WritableFiles, uri: vscode.Uri): Promise<vscode.FileType | undefined> {
  try {
    return (await files.stat(uri)).type;
  } catch {
    return undefined;
  }
}

/** Removes a partly written file, if it exists. */
async function remove(files: WritableFiles, uri: vscode.Uri): Promise<void> {
  try {
    await files.delete(uri);
  } catch {
    // The file does not exist, because nothing could be written.
  }
}
