/** The entry point of the extension in a browser. */

import { Uri, type ExtensionContext } from 'vscode';
import type { MessageTransports } from 'vscode-languageclient';
import { BrowserMessageReader, BrowserMessageWriter, LanguageClient } from 'vscode-languageclient/browser';
import { languageId } from '../protocol/server';
import { registerFeatures } from './extension';

/**
 * Creates the connection explicitly. The client cannot recognize the worker, because the extension host in a browser
 * has its own `Worker` class.
 */
function startWorker(script: string): MessageTransports {
  const worker = new Worker(script);
  return { reader: new BrowserMessageReader(worker), writer: new BrowserMessageWriter(worker) };
}

/** Starts the extension. The language server is a web worker. */
export function activate(context: ExtensionContext): void {
  const script = Uri.joinPath(context.extensionUri, 'dist', 'web', 'server.js').toString(true);
  registerFeatures(
    context,
    (name, options) => new LanguageClient(languageId, name, () => Promise.resolve(startWorker(script)), options),
  );
}
