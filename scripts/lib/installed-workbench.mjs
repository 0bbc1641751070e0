// Starts a VS Code server with the packaged extension, as users install it.
import { mkdirSync } from 'node:fs';
import path from 'node:path';
import { scratchFolder } from '../workbench/files.mjs';
import { installExtension, startServer } from '../workbench/server.mjs';
import { inProject } from './project.mjs';
import { writeVsix } from './vsix.mjs';

/**
 * Packages the built extension, installs it in a new folder and starts a VS Code server with it.
 * @param {object} options
 * @param {string} options.purpose name of the log file, out/logs/<purpose>.log
 * @param {number} [options.port]
 * @param {object} [options.settings]
 * @param {readonly string[]} [options.builtIn] folders of the built-in extensions to load; by default all
 * @returns the server, a folder for temporary files, and a function that removes both
 */
export async function startInstalledWorkbench({ purpose, port, settings, builtIn }) {
  const scratch = scratchFolder(purpose);
  try {
    const vsix = path.join(scratch.folder, 'extension.vsix');
    const extensionsFolder = path.join(scratch.folder, 'extensions');
    mkdirSync(extensionsFolder);
    writeVsix(vsix);
    await installExtension(vsix, extensionsFolder);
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
