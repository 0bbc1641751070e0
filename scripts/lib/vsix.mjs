// Packages the extension. `.vscodeignore` determines the content, "vsce" in package.json the options.
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { scratchFolder } from '../workbench/files.mjs';
import { copyTree } from './file-tree.mjs';
import { PlainError } from './plain-error.mjs';
import { inProject, manifest } from './project.mjs';
import { packageProgram, runQuietly } from './run.mjs';

const ignoreFile = '.vscodeignore';

/** Returns the files and folders at the top of the project from which `.vscodeignore` includes something. */
function includedNames() {
  const included = readFileSync(inProject(ignoreFile), 'utf8').matchAll(/^!([^/\s]+)/gm);
  return new Set([...included].map(([, name]) => name));
}

/**
 * Packages `dist/` and the folders with texts and images. Everything is bundled, so npm packages are not included.
 * vsce runs in a copy of these, because it lists all files before it ignores any, including those of the test workbench.
 * @param {string} file absolute path of the VSIX file to write
 * @returns {string} what vsce has printed
 */
export function writeVsix(file) {
  const vsce = packageProgram('@vscode/vsce', 'vsce');
  const { folder, remove } = scratchFolder('vsix');
  try {
    for (const name of [ignoreFile, ...includedNames()]) copyTree(inProject(name), path.join(folder, name));
    // vsce would run `vscode:prepublish`, but the copy has no sources to build.
    writeFileSync(path.join(folder, 'package.json'), JSON.stringify({ ...manifest(), scripts: undefined }, null, 2));
    const { code, output } = runQuietly(process.execPath, [vsce, 'package', '--out', file], folder);
    if (code !== 0) throw new PlainError(`vsce could not pack the extension (exit code ${code}):\n${output}`);
    return output;
  } finally {
    remove();
  }
}
