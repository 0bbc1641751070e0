import { parentPort } from 'node:worker_threads';
import { createDocument } from '../../language/document';
import { readDesign, type Design } from '../../model/design';
import { runToEnd } from '../../util/slices';
import { testScenario } from './judge';
import type { TrialRequest, TrialResponse } from './wire';

let design: Design | undefined;

function answer({ files, name, coverage }: TrialRequest): TrialResponse {
  try {
    if (files) design = readDesign(files.map(({ file, text }) => createDocument(file, text)));
    if (!design) return { problem: 'The thread of the simulation has no design.' };
    return { result: runToEnd(testScenario({ design, name, coverage })) };
  } catch (error) {
    return { problem: error instanceof Error ? error.message : String(error) };
  }
}

parentPort?.on('message', (request: TrialRequest) => {
  parentPort?.postMessage(answer(request));
});
