// Temporary folders for a test run.
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';

/**
 * @param {string} purpose part of the folder's name
 * @returns {{ folder: string, remove: () => void }} a new, empty folder
 */
export function scratchFolder(purpose) {
  const folder = mkdtempSync(path.join(os.tmpdir(), `hacluster-${purpose}-`));
  // A server that is ending may still write files, so removal is retried.
  return { folder, remove: () => rmSync(folder, { recursive: true, force: true, maxRetries: 5, retryDelay: 200 }) };
}

/**
 * Copies a folder, so that edits in the workbench do not change the repository.
 * @param {string} source
 * @param {string} into an existing folder
 * @returns {string} path of the copy, which has the same name
 */
export function copyInto(source, into) {
  const copy = path.join(into, path.basename(source));
  cpSync(source, copy, { recursive: true });
  return copy;
}
