// Installs packages, builds the project and creates the folder of designs, before other scripts run.
import { existsSync, mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { copyTree } from './file-tree.mjs';
import { ensureInstalled } from './install.mjs';
import { examplesFolder, inProject, root, workbenchFolder } from './project.mjs';
import { PlainError } from './plain-error.mjs';
import { runScript } from './run.mjs';

export const installProject = () => ensureInstalled(root, "the project's packages");

export const installWorkbench = () =>
  ensureInstalled(workbenchFolder, 'a VS Code workbench (300 MB, once; it takes a minute or two)');

/** @throws {PlainError} */
export function buildProject() {
  console.log('Building the extension…');
  const code = runScript('scripts/build.mjs', ['--quiet']);
  if (code !== 0) throw new PlainError('The build failed; its messages are above.');
}

/**
 * `activationEvents` in package.json names this file too. VS Code gives up its search for other designs after 7 s, but
 * it finds a file name without a search.
 */
const startupDesign = 'three-node-lab.hacluster';

/** Adds the setting as text, which keeps the user's comments. @param {string} file */
function addStartupSetting(file) {
  const key = '"hacluster.startupDesign"';
  const text = existsSync(file) ? readFileSync(file, 'utf8') : '';
  if (text.includes(key)) return;
  const setting = `${key}: "${startupDesign}"`;
  mkdirSync(path.dirname(file), { recursive: true });
  writeFileSync(file, text.trim() === '' ? `{ ${setting} }\n` : text.replace(/^\s*\{/m, `$&\n  ${setting},`));
}

/**
 * Creates the folder in which users keep their designs, with a copy of the examples and the setting that shows one of
 * them at the start. Existing files are kept, and missing examples are copied again.
 * @param {string} [folder]
 * @returns {string} the folder
 */
export function prepareDesigns(folder = inProject('designs')) {
  // expected.json is for the tests.
  const isWanted = (source, target) =>
    statSync(source).isDirectory() || !(source.endsWith('.json') || existsSync(target));
  copyTree(examplesFolder, folder, isWanted);
  addStartupSetting(path.join(folder, '.vscode/settings.json'));
  return folder;
}
