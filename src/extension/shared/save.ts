import * as vscode from 'vscode';
import type { ReportOptions } from '../../protocol/result';
import { fileNameOf } from './files';

/** Asks where to save a text that was made from a design, beside it at first, and saves it. Returns whether it was saved. */
export async function saveBeside(
  design: vscode.Uri,
  { label, ending }: { readonly label: string; readonly ending: string },
  text: string,
): Promise<boolean> {
  const name = fileNameOf(design).replace(/\.hacluster$/i, '');
  const folder = vscode.workspace.workspaceFolders?.[0]?.uri;
  const beside = design.scheme === 'untitled' ? folder : vscode.Uri.joinPath(design, '..');
  const target = await vscode.window.showSaveDialog({
    ...(beside && { defaultUri: vscode.Uri.joinPath(beside, `${name}${ending}`) }),
    filters: { [label]: [ending.split('.').at(-1) ?? ''] },
  });
  if (target) await writeWhole(vscode.workspace.fs, target, new TextEncoder().encode(text));
  return target !== undefined;
}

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

const filters = { 'HTML page': ['html'], Markdown: ['md'] };

/** Asks where to save a report: at first beside the design or, if it was never saved, in the workspace. */
export async function askForReportFile(design: vscode.Uri, ending: string): Promise<vscode.Uri | undefined> {
  const name = `${fileNameOf(design).replace(/\.hacluster$/, '')}-${ending}.html`;
  const folder =
    design.scheme === 'untitled' ? vscode.workspace.workspaceFolders?.[0]?.uri : vscode.Uri.joinPath(design, '..');
  const beside = folder && { defaultUri: vscode.Uri.joinPath(folder, name) };
  return vscode.window.showSaveDialog({ title: 'Save Report', filters, ...beside });
}

/** Returns how a report for this file is written. */
export function reportOptions(target: vscode.Uri, version: string): ReportOptions {
  return {
    format: /\.(?:md|markdown)$/i.test(target.path) ? 'markdown' : 'html',
    origin: `Made with HA Cluster Designer ${version} on ${new Date().toISOString().slice(0, 10)}.`,
  };
}

async function offerToOpen(target: vscode.Uri): Promise<void> {
  const open = 'Open';
  const chosen = await vscode.window.showInformationMessage(`Saved ${fileNameOf(target)}.`, open);
  if (chosen === open) await vscode.env.openExternal(target);
}

/** Saves a report, and offers to open it. */
export async function saveReportFile(target: vscode.Uri, text: string): Promise<void> {
  await writeWhole(vscode.workspace.fs, target, new TextEncoder().encode(text));
  void offerToOpen(target);
}
