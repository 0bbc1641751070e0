// Packages the extension. `.vscodeignore` determines the content, "vsce" in package.json the options.
import { cpSync } from 'node:fs';
import path from 'node:path';
import { scratchFolder } from '../../test/workbench/files.mjs';
import { PlainError } from './plain-error.mjs';
import { root } from './project.mjs';
import { packageProgram, runQuietly } from './run.mjs';

/** Folders with many files, none of which is packaged. Other test suites write to `out` at the same time. */
const leftOut = new Set(['node_modules', '.git', 'out']);

/**
 * Runs vsce in a copy of the project: in the project itself, it first lists every file of the test workbench, which takes
 * longer than packaging.
 * @param {readonly string[]} args
 * @returns {string} what it has printed
 */
export function runVsce(args) {
  const { folder, remove } = scratchFolder('vsix');
  try {
    cpSync(root, folder, {
      recursive: true,
      filter: (source) => !leftOut.has(path.basename(path.relative(root, source))),
    });
    const { code, output } = runQuietly(process.execPath, [packageProgram('@vscode/vsce', 'vsce'), ...args], folder);
    if (code !== 0) throw new PlainError(`vsce ${args[0]} failed (exit code ${code}):\n${output}`);
    return output;
  } finally {
    remove();
  }
}

/**
 * Packages `dist/` and the folders with texts and images. Everything is bundled, so npm packages are not included.
 * @param {string} file absolute path of the VSIX file to write
 * @returns {string} what vsce has printed
 */
export const writeVsix = (file) => runVsce(['package', '--out', file]);
