/** The worker thread of the `hacluster` command. It runs one call. */

import { setFlagsFromString } from 'node:v8';
import { parentPort, workerData } from 'node:worker_threads';
import { runCall } from './commands';
import { restrictReading } from './io/folders';
import { isWork, type WorkerMessage } from './worker-messages';

// Node.js 20 spends a third of a command on optimizing code that soon ends. Later versions do not have this flag.
if (process.versions.node.startsWith('20.')) setFlagsFromString('--interrupt-budget=1000000');

function senderOf(kind: WorkerMessage['kind']): (text: string) => void {
  return (text) => parentPort?.postMessage({ kind, text } satisfies WorkerMessage);
}

export { runCall };

const work: unknown = workerData;
if (isWork(work)) {
  if (work.folders) restrictReading(work.folders);
  void runCall(work.call, work.stdin, senderOf('progress'), work.display, senderOf('output')).then((outcome) =>
    parentPort?.postMessage(outcome),
  );
}
