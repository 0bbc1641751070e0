import { parentPort } from 'node:worker_threads';
import { simulationFindings } from '../../analysis/rules/rules';
import { createDocument } from '../../language/document';
import { readDesign } from '../../model/design';
import { runToEnd } from '../../util/slices';
import { toWire, type LateRequest, type LateResponse } from './wire';

function answer({ id, files }: LateRequest): LateResponse {
  try {
    const design = readDesign(files.map(({ file, text }) => createDocument(file, text)));
    return { id, findings: runToEnd(simulationFindings(design)).map((finding) => toWire(design, finding)) };
  } catch (error) {
    return { id, problem: error instanceof Error ? error.message : String(error) };
  }
}

parentPort?.on('message', (request: LateRequest) => {
  parentPort?.postMessage(answer(request));
});
