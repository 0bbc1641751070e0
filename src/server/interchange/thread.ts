import { Worker } from 'node:worker_threads';
import type { InterchangeTasks, InterchangeWork } from './work';
import type { InterchangeRequest, InterchangeResponse } from './worker';

type Result = InterchangeTasks[keyof InterchangeTasks]['result'];

/**
 * Runs each task in a thread of its own, which ends with it: findings and completion do not wait for an import. A newer task of the same page
 * ends the older one.
 */
export function threadInterchange(script: string): InterchangeWork {
  const running = new Map<string, () => void>();
  const run = (request: InterchangeRequest): Promise<Result> =>
    new Promise((resolve, reject) => {
      const key = `${request.task} ${request.params.uri}`;
      running.get(key)?.();
      const worker = new Worker(script);
      const end = (): void => {
        if (running.get(key) === cancel) running.delete(key);
        void worker.terminate();
      };
      const cancel = (): void => {
        end();
        resolve({ refused: 'A newer request has replaced this one.' });
      };
      const fail = (error: Error): void => {
        end();
        reject(error);
      };
      running.set(key, cancel);
      worker.on('message', (response: InterchangeResponse) => {
        if ('problem' in response) {
          fail(new Error(response.problem));
          return;
        }
        end();
        resolve(response.result);
      });
      worker.on('error', fail);
      worker.on('exit', (code) => {
        fail(new Error(`The thread of the import ended with ${String(code)}.`));
      });
      worker.unref();
      worker.postMessage(request);
    });
  return (task, params) => run({ task, params } as InterchangeRequest);
}
