/** The worker thread of a `ThreadRunner`. It runs one job for each message. */

import { parentPort } from 'node:worker_threads';
import { createDocument } from '../../language/document';
import { readDesign, type Design } from '../../model/design';
import { runToEnd } from '../../util/slices';
import { loadJob, type JobName, type JobParams, type ProgressListener } from './jobs';
import type { JobMessage, JobReply } from './thread-runner';

/** The design of the last job that had one. */
let design: Design | undefined;

function reply(message: JobReply<JobName>): void {
  parentPort?.postMessage(message);
}

async function runJob({ name, params, files, reportsProgress }: JobMessage): Promise<void> {
  if (files) design = readDesign(files.map(({ file, text }) => createDocument(file, text)));
  const onProgress: ProgressListener<JobName> = (progress) => reply({ progress });
  const all = { ...params, design } as JobParams<JobName>;
  reply(runToEnd(await loadJob(name, all, reportsProgress ? onProgress : undefined)));
}

parentPort?.on('message', (message: JobMessage) => {
  runJob(message).catch((error: unknown) => {
    reply({ error: error instanceof Error ? error.message : String(error) });
  });
});
