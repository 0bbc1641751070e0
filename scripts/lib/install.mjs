// Installs the npm packages of a folder if its node_modules differs from its lock file.
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { withLifeSigns } from './life-signs.mjs';
import { PlainError } from './plain-error.mjs';
import { runNpm } from './run.mjs';

/**
 * @param {string} file a package-lock.json, or npm's record of what it installed
 * @returns {Record<string, { version?: string, optional?: boolean, devOptional?: boolean, link?: boolean }>} packages by path
 */
const packagesIn = (file) => JSON.parse(readFileSync(file, 'utf8')).packages;

/**
 * Compares the lock file with npm's own record (node_modules/.package-lock.json). npm writes it last, so it is missing
 * after an interrupted installation. Optional packages can be missing, because they are for other systems.
 * @param {string} folder
 */
export function isInstalled(folder) {
  const record = path.join(folder, 'node_modules/.package-lock.json');
  if (!existsSync(record)) return false;
  const installed = packagesIn(record);
  return Object.entries(packagesIn(path.join(folder, 'package-lock.json'))).every(([place, { version, optional }]) => {
    if (place === '') return true;
    const found = installed[place];
    return found === undefined ? optional === true : found.version === version;
  });
}

/**
 * No package needs its install script, and that of the project would build it. The last two options are needed if npm
 * runs this script during a global or production installation.
 */
const flags = ['--loglevel=error', '--no-audit', '--no-fund', '--ignore-scripts', '--include=dev', '--no-global'];

/**
 * @param {string} folder contains package.json and package-lock.json
 * @param {string} what describes the packages in messages
 * @throws {PlainError} if npm fails
 */
export function runNpmCi(folder, what) {
  const code = runNpm(['ci', ...flags], folder);
  if (code !== 0) throw new PlainError(`npm could not install ${what} (exit code ${code}); its message is above.`);
}

/** Runs `runNpmCi` if that is needed, and shows its progress. @param {string} folder @param {string} what */
export function ensureInstalled(folder, what) {
  if (isInstalled(folder)) return;
  console.log(`Installing ${what}…`);
  withLifeSigns(path.join(folder, 'node_modules'), () => runNpmCi(folder, what));
}
