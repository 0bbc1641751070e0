// Starts a VS Code server with the packaged extension, as users install it.
import { mkdirSync } from 'node:fs';
import path from 'node:path';
import { scratchFolder } from '../workbench/files.mjs';
import { installExtension, startServer } from '../workbench/server.mjs';
import { copyTree, removeTree } from './file-tree.mjs';
import { inProject } from './project.mjs';
import { writeVsix } from './vsix.mjs';

/** Packages the built extension, and installs it. @param {string} extensionsFolder is emptied first */
export async function packageAndInstall(extensionsFolder) {
  const vsix = `${extensionsFolder}.vsix`;
  removeTree(extensionsFolder);
  mkdirSync(extensionsFolder, { recursive: true });
  writeVsix(vsix);
  await installExtension(vsix, extensionsFolder);
}

/**
 * Starts a VS Code server with the built extension, installed in a new folder.
 * @param {object} options
 * @param {string} options.purpose name of the log file, out/logs/<purpose>.log
 * @param {number} [options.port]
 * @param {object} [options.settings]
 * @param {readonly string[]} [options.builtIn] folders of the built-in extensions to load; by default all
 * @param {string} [options.installed] a folder of `packageAndInstall` to copy, instead of packaging again
 * @returns the server, a folder for temporary files, and a function that removes both
 */
export async function startInstalledWorkbench({ purpose, port, settings, builtIn, installed }) {
  const scratch = scratchFolder(purpose);
  try {
    const extensionsFolder = path.join(scratch.folder, 'extensions');
    if (installed) copyTree(installed, extensionsFolder);
    else await packageAndInstall(extensionsFolder);
    const logFile = inProject('out/logs', `${purpose}.log`);
    const server = await startServer({ logFile, extensionsFolder, port, settings, builtIn });
    const stop = async () => {
      await server.stop();
      scratch.remove();
    };
    return { server, scratchFolder: scratch.folder, stop };
  } catch (error) {
    scratch.remove();
    throw error;
  }
}
