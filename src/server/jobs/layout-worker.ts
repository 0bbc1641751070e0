/** The worker thread of `layout-thread.ts`. It lays out one graph for each message. */

import { parentPort } from 'node:worker_threads';
import { elkEngine } from '../../diagram/layout/engine';
import type { LayoutRequest, LayoutResponse } from './layout-thread';

const engine = elkEngine();

async function answer({ id, graph }: LayoutRequest): Promise<LayoutResponse> {
  try {
    return { id, layout: await engine.layout(graph) };
  } catch (error) {
    return { id, problem: error instanceof Error ? error.message : String(error) };
  }
}

parentPort?.on('message', (request: LayoutRequest) => {
  void answer(request).then((response) => parentPort?.postMessage(response));
});
