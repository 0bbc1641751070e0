/** Starts the language server in Node.js. */

import { join } from 'node:path';
import { ProposedFeatures, createConnection } from 'vscode-languageserver/node';
import { threadLayout } from './jobs/layout-thread';
import { ThreadRunner } from './jobs/thread-runner';
import { lifeCycle } from './lifecycle';
import { serve } from './server';
import { nodeFiles } from './workspace/node-files';

serve(createConnection(ProposedFeatures.all, lifeCycle()), {
  layout: threadLayout(join(__dirname, 'layout-worker.js')),
  createRunner: () => new ThreadRunner(join(__dirname, 'job-worker.js')),
  files: nodeFiles,
});
