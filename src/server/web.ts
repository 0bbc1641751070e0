import { BrowserMessageReader, BrowserMessageWriter, createConnection } from 'vscode-languageserver/browser';
import { inlineLayout } from '../diagram/layout/engine';
import { lifeCycle } from './lifecycle';
import { serve } from './server';

declare const self: DedicatedWorkerGlobalScope;

serve(createConnection(new BrowserMessageReader(self), new BrowserMessageWriter(self), lifeCycle()), inlineLayout());
