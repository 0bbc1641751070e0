import { Worker } from 'node:worker_threads';
import type { Design } from '../../model/design';
import type { Job, JobTypes } from './jobs';
import type { Running, VerificationService } from './service';
import type { WorkRequest, WorkResponse } from './wire';

function begin<K extends keyof JobTypes>(
  script: string,
  design: Design,
  job: Job<K>,
  onResult: (parts: readonly JobTypes[K]['part'][]) => void,
): Running {
  const worker = new Worker(script);
  let isOver = false;
  let stop = (): void => undefined;
  const end = new Promise<'done' | 'stopped'>((resolve, reject) => {
    const settle = (how: () => void): void => {
      if (isOver) return;
      isOver = true;
      how();
      void worker.terminate();
    };
    const fail = (error: Error): void => {
      settle(() => {
        reject(error);
      });
    };
    stop = () => {
      settle(() => {
        resolve('stopped');
      });
    };
    worker.on('message', (response: WorkResponse<K>) => {
      if (isOver) return;
      if ('parts' in response) onResult(response.parts);
      else if ('problem' in response) fail(new Error(response.problem));
      else
        settle(() => {
          resolve('done');
        });
    });
    worker.on('error', fail);
    worker.on('exit', (code) => {
      fail(new Error(`The thread of the simulation ended with ${String(code)}.`));
    });
  });
  worker.unref();
  const request: WorkRequest<K> = {
    files: design.documents.map((document) => ({ file: document.file, text: document.text() })),
    job,
  };
  worker.postMessage(request);
  return {
    end,
    stop: () => {
      stop();
    },
  };
}

/** Does each piece of work in a thread of its own, which gets the text of the design and ends with the work: a large design takes minutes. */
export function threadVerification(script: string): VerificationService {
  return { begin: (design, job, onResult) => begin(script, design, job, onResult) };
}
