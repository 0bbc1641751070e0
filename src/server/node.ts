import { join } from 'node:path';
import { ProposedFeatures, createConnection } from 'vscode-languageserver/node';
import { nodeFiles } from './workspace/node-files';
import { threadInterchange } from './interchange/thread';
import { threadLate } from './late/thread';
import { threadLayout } from './jobs/layout-thread';
import { lifeCycle } from './lifecycle';
import { threadTrials } from './scenarios/thread';
import { serve } from './server';
import { threadVerification } from './verification/thread';

serve(
  createConnection(ProposedFeatures.all, lifeCycle()),
  threadLayout(join(__dirname, 'layout-worker.js')),
  nodeFiles,
  threadLate(join(__dirname, 'late-worker.js')),
  threadTrials(join(__dirname, 'trial-worker.js')),
  threadVerification(join(__dirname, 'verification-worker.js')),
  threadInterchange(join(__dirname, 'interchange-worker.js')),
);
