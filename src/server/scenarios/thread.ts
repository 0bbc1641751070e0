import { Worker } from 'node:worker_threads';
import type { Design } from '../../model/design';
import type { ScenarioRun, ScenarioRunResult } from './judge';
import type { TrialService } from './trials';
import type { TrialRequest, TrialResponse } from './wire';

interface Waiting {
  readonly trial: ScenarioRun;
  readonly resolve: (result: ScenarioRunResult | 'cancelled') => void;
  readonly reject: (error: Error) => void;
}

/**
 * Runs scenarios in a worker thread. The thread keeps the last design for the next scenario. Canceling a running
 * scenario terminates the thread; the next scenario starts a new one.
 */
export function threadTrials(script: string): TrialService {
  const waiting: Waiting[] = [];
  let worker: Worker | undefined;
  let current: Waiting | undefined;
  /** The design that was sent to the thread. */
  let sent: Design | undefined;

  const end = (): Waiting | undefined => {
    const [ended, left] = [worker, current];
    worker = undefined;
    current = undefined;
    sent = undefined;
    void ended?.terminate();
    return left;
  };
  const start = (): Worker => {
    const started = new Worker(script);
    const fail = (error: Error): void => {
      if (worker !== started) return;
      end()?.reject(error);
      next();
    };
    started.on('message', (response: TrialResponse) => {
      if (worker !== started || !current) return;
      const { resolve, reject } = current;
      current = undefined;
      if ('problem' in response) reject(new Error(response.problem));
      else resolve(response.result);
      next();
    });
    started.on('error', fail);
    started.on('exit', (code) => {
      fail(new Error(`The thread of the simulation ended with ${String(code)}.`));
    });
    started.unref();
    return started;
  };
  const next = (): void => {
    if (current) return;
    current = waiting.shift();
    if (!current) return;
    const { design, name, coverage } = current.trial;
    worker ??= start();
    const files =
      design === sent
        ? undefined
        : design.documents.map((document) => ({ file: document.file, text: document.text() }));
    const request: TrialRequest = { files, name, coverage };
    sent = design;
    worker.postMessage(request);
  };

  return {
    begin: (trial) => {
      let own: Waiting | undefined;
      const result = new Promise<ScenarioRunResult | 'cancelled'>((resolve, reject) => {
        own = { trial, resolve, reject };
        waiting.push(own);
      });
      next();
      return {
        result,
        cancel: () => {
          const position = own ? waiting.indexOf(own) : -1;
          if (position >= 0) waiting.splice(position, 1);
          if (own === current) {
            end();
            next();
          }
          own?.resolve('cancelled');
        },
      };
    },
    dispose: () => {
      const left = end();
      for (const one of [...(left ? [left] : []), ...waiting.splice(0)]) one.resolve('cancelled');
    },
  };
}
