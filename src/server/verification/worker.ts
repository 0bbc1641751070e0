import { parentPort } from 'node:worker_threads';
import { createDocument } from '../../language/document';
import { readDesign } from '../../model/design';
import { runToEnd } from '../../util/slices';
import { workOn } from './jobs';
import type { WorkRequest, WorkResponse } from './wire';

function onProgress(response: WorkResponse): void {
  parentPort?.postMessage(response);
}

parentPort?.on('message', ({ files, job }: WorkRequest) => {
  try {
    const design = readDesign(files.map(({ file, text }) => createDocument(file, text)));
    runToEnd(
      workOn(design, job, (parts) => {
        onProgress({ parts });
      }),
    );
    onProgress({ end: true });
  } catch (error) {
    onProgress({ problem: error instanceof Error ? error.message : String(error) });
  }
});
