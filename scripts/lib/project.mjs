// Paths in the project. Imports only Node.js modules, because this file is used before packages are installed.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';

/** The absolute path of the project. */
export const root = path.resolve(path.dirname(fileURLToPath(import.meta.url)), '../..');

/**
 * @param {...string} parts
 * @returns {string} an absolute path inside the project
 */
export const inProject = (...parts) => path.join(root, ...parts);

/** The VS Code host: a separate npm package, installed only by `npm start` and `npm test`. */
export const workbenchFolder = inProject('scripts/workbench');

/** The example designs. */
export const examplesFolder = inProject('examples');

/** @returns {{ name: string, version: string, displayName: string, engines: { vscode: string } }} */
export const manifest = () => JSON.parse(readFileSync(inProject('package.json'), 'utf8'));

/** @returns {string} the absolute path of the VSIX file that `npm run package` creates */
export function vsixFile() {
  const { name, version } = manifest();
  return inProject(`${name}-${version}.vsix`);
}
