/** The worker thread of the `hacluster` command. It runs one call. */

import { parentPort, workerData } from 'node:worker_threads';
import { runCall } from './commands';
import { isWork, type WorkerMessage } from './worker-messages';

function onProgress(progress: string): void {
  const report: WorkerMessage = { progress };
  parentPort?.postMessage(report);
}

export { runCall };

const work: unknown = workerData;
if (isWork(work)) void runCall(work.call, work.stdin, onProgress).then((outcome) => parentPort?.postMessage(outcome));
