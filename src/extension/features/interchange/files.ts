import * as vscode from 'vscode';
import type { ChosenFile } from '../../../protocol/interchange';
import { UserError } from '../../infrastructure/boundary';
import { fileNameOf } from '../../infrastructure/files';

const megabyte = 1024 ** 2;

/** The limits of `hacluster import`. */
const limits = { fileBytes: 64 * megabyte, totalBytes: 256 * megabyte } as const;

const extensions = ['xlsx', 'xlsm', 'json', 'xml', 'clixml', 'csv', 'tsv', 'zip'];

/** Characters that are converted at a time: more arguments than this can exhaust the stack. */
const chunk = 0x8000;

function base64Of(bytes: Uint8Array): string {
  const parts: string[] = [];
  for (let start = 0; start < bytes.length; start += chunk)
    parts.push(String.fromCharCode(...bytes.subarray(start, start + chunk)));
  return btoa(parts.join(''));
}

/** Reads chosen files. */
export async function readAll(addresses: readonly string[]): Promise<readonly ChosenFile[]> {
  const files: ChosenFile[] = [];
  let total = 0;
  for (const address of addresses) {
    const uri = vscode.Uri.parse(address);
    const { size } = await vscode.workspace.fs.stat(uri);
    total += size;
    if (size > limits.fileBytes || total > limits.totalBytes)
      throw new UserError(
        `${fileNameOf(uri)} is too large: a file can have ${limits.fileBytes / megabyte} MB, all together ${limits.totalBytes / megabyte} MB. Export fewer virtual machines at a time.`,
      );
    files.push({ name: fileNameOf(uri), data: base64Of(await vscode.workspace.fs.readFile(uri)) });
  }
  return files;
}

/** Asks for files of a cluster or an inventory; undefined if the user cancels. A command of a test or extension can name them. */
export async function chooseFiles(
  title: string,
  given: unknown,
  others: readonly string[] = [],
): Promise<readonly string[] | undefined> {
  const named = Array.isArray(given) ? given.filter((one) => one instanceof vscode.Uri) : [];
  if (named.length > 0) return named.map(String);
  const chosen = await vscode.window.showOpenDialog({
    title,
    openLabel: 'Open',
    canSelectMany: true,
    filters: { 'RVTools, PowerShell output, diagnostic archives': [...extensions, ...others], 'All files': ['*'] },
  });
  return chosen?.map(String);
}

/** Names of files for a title. */
export function fileNamesOf(files: readonly string[]): string {
  const [first] = files;
  return files.length === 1 && first !== undefined ? fileNameOf(vscode.Uri.parse(first)) : `${files.length} files`;
}
