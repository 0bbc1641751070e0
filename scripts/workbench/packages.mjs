// Provides the packages that the VS Code server imports. The install script of code-server, which would compile some of
// them, is not run.
import { existsSync, lstatSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { removeTree } from '../lib/file-tree.mjs';
import { PlainError } from '../lib/plain-error.mjs';

/**
 * The dependencies of VS Code are in our `node_modules`. VS Code expects them in its own folder, and the browser loads
 * some from there. One link serves both. It is relative, so that the project can be moved.
 * @param {string} packages the node_modules folder that contains code-server
 * @returns {string} the folder of VS Code
 */
export function linkPackages(packages) {
  const vscode = path.join(packages, 'code-server/lib/vscode');
  const link = path.join(vscode, 'node_modules');
  if (existsSync(link)) return vscode;
  try {
    // A broken link does not exist for `existsSync`, but would prevent the new link.
    if (lstatSync(link, { throwIfNoEntry: false }) && !existsSync(link)) removeTree(link);
    symlinkSync(path.relative(vscode, packages), link, 'junction');
  } catch (error) {
    // Test suites start at the same time, so another one can have created it.
    if (existsSync(link)) return vscode;
    throw new PlainError(
      `The VS Code server needs the link ${link}, which could not be created (${error.code}). ` +
        'Move the project to a local drive that allows links, or use "npm run desktop".',
    );
  }
  return vscode;
}

/**
 * On Windows the server ends without `@vscode/windows-registry`, and installing that package takes a C++ compiler. The
 * server only reads an id for telemetry and the Windows version from it, and does without both.
 * @param {string} packages
 */
function addEmptyRegistry(packages) {
  const folder = path.join(packages, '@vscode/windows-registry');
  mkdirSync(folder, { recursive: true });
  writeFileSync(path.join(folder, 'package.json'), '{ "type": "module", "exports": "./index.js" }\n');
  writeFileSync(
    path.join(folder, 'index.js'),
    'export function GetStringRegKey() {}\nexport function GetDWORDRegKey() {}\n',
  );
}

/** @returns {string} the server's main script, ready to run */
export function serverScript() {
  const packages = path.join(createRequire(import.meta.url).resolve('code-server/package.json'), '../..');
  if (process.platform === 'win32') addEmptyRegistry(packages);
  return path.join(linkPackages(packages), 'out/server-main.js');
}
