/** The entry point of the extension on the desktop. */

import './without-eval';
import type { ExtensionContext } from 'vscode';
import { LanguageClient, TransportKind } from 'vscode-languageclient/node';
import { languageId } from '../protocol/server';
import { registerFeatures } from './extension';
import { registerMcp } from './features/mcp';

/** Starts the extension. The language server is a separate process. */
export function activate(context: ExtensionContext): void {
  const server = { module: context.asAbsolutePath('dist/server.js'), transport: TransportKind.ipc };
  // Node.js keeps the compiled code of the server there, so that it starts a fifth faster the next time.
  const run = { ...server, options: { env: { NODE_COMPILE_CACHE: context.globalStorageUri.fsPath } } };
  const debug = { ...server, options: { execArgv: ['--nolazy', '--inspect=6019'] } };
  registerFeatures(context, (name, options) => new LanguageClient(languageId, name, { run, debug }, options), [
    registerMcp,
  ]);
}
