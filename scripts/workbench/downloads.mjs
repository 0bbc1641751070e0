// Keeps the programs that npm does not provide in out/downloads, where each is either complete or missing.
import { existsSync, mkdirSync, mkdtempSync, readdirSync, renameSync } from 'node:fs';
import path from 'node:path';
import { removeTree } from '../lib/file-tree.mjs';
import { withLifeSigns } from '../lib/life-signs.mjs';
import { PlainError } from '../lib/plain-error.mjs';
import { inProject } from '../lib/project.mjs';
import { runQuietly } from '../lib/run.mjs';

/** @param {string} name @returns {string} the folder of a program for this system */
export const downloadFolder = (name) => inProject('out/downloads', `${name}-${process.platform}-${process.arch}`);

/**
 * Fills a temporary folder, and gives it its name only when it is complete.
 * @param {string} folder
 * @param {(scratch: string) => string} fill returns the folder within `scratch` that is kept
 */
export function download(folder, fill) {
  const [parent, prefix] = [path.dirname(folder), `${path.basename(folder)}.partial-`];
  mkdirSync(parent, { recursive: true });
  const scratch = mkdtempSync(path.join(parent, prefix));
  try {
    withLifeSigns(scratch, () => renameSync(fill(scratch), folder));
  } catch (error) {
    // Another process can have finished first.
    if (!existsSync(folder)) throw error;
  } finally {
    removeTree(scratch);
  }
  // Left by downloads that were interrupted.
  for (const name of readdirSync(parent)) if (name.startsWith(prefix)) removeTree(path.join(parent, name));
}

/**
 * Runs one step of a download.
 * @param {string} program
 * @param {readonly string[]} args
 * @param {NodeJS.ProcessEnv} [env] added to the environment
 * @throws {PlainError} with the last lines of its output, if it fails
 */
export function runStep(program, args, env = {}) {
  const { code, output } = runQuietly(program, args, undefined, { ...process.env, ...env });
  if (code === 0) return;
  const lastLines = output.trimEnd().split('\n').slice(-5).join('\n  ');
  throw new PlainError(`${path.basename(program)} ended with exit code ${code}:\n  ${lastLines}`);
}
