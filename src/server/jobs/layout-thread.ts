/** Runs elkjs on its own thread, so that a large layout does not delay other requests. */

import { Worker } from 'node:worker_threads';
import { cachedLayout, type LayoutEngine, type LayoutGraph, type GraphLayout } from '../../diagram/layout/engine';

interface Waiting {
  readonly resolve: (layout: GraphLayout) => void;
  readonly reject: (error: Error) => void;
}

/** Computes layouts in a worker thread. It is started for the first graph, and again after a crash. */
export function threadLayout(script: string): LayoutEngine {
  const waiting = new Map<number, Waiting>();
  let worker: Worker | undefined;
  let lastId = 0;

  const fail = (error: Error): void => {
    worker = undefined;
    for (const { reject } of waiting.values()) reject(error);
    waiting.clear();
  };
  const receive = (response: LayoutResponse): void => {
    const request = waiting.get(response.id);
    waiting.delete(response.id);
    if ('layout' in response) request?.resolve(response.layout);
    else request?.reject(new Error(response.problem));
  };
  const start = (): Worker => {
    const started = new Worker(script);
    started.on('message', receive);
    started.on('error', (error: Error) => {
      fail(error);
    });
    started.on('exit', (code) => {
      if (worker === started) fail(new Error(`The layout thread ended with ${code}.`));
    });
    started.unref();
    return started;
  };

  const engine: LayoutEngine = {
    layout: (graph) =>
      new Promise((resolve, reject) => {
        worker ??= start();
        const id = (lastId += 1);
        waiting.set(id, { resolve, reject });
        const request: LayoutRequest = { id, graph };
        worker.postMessage(request);
      }),
  };
  return cachedLayout(engine);
}

/** Message to the layout worker. Its answer has the same `id`. */
export interface LayoutRequest {
  readonly id: number;
  readonly graph: LayoutGraph;
}
export type LayoutResponse =
  { readonly id: number; readonly layout: GraphLayout } | { readonly id: number; readonly problem: string };
