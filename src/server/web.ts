/** Starts the language server in a web worker, for VS Code in the browser. */

import { BrowserMessageReader, BrowserMessageWriter, createConnection } from 'vscode-languageserver/browser';
import { inlineLayout } from '../diagram/layout/engine';
import { InlineRunner } from './jobs/runner';
import { lifeCycle } from './lifecycle';
import { serve } from './server';

declare const self: DedicatedWorkerGlobalScope;

serve(createConnection(new BrowserMessageReader(self), new BrowserMessageWriter(self), lifeCycle()), {
  layout: inlineLayout(),
  createRunner: () => new InlineRunner(),
});
