/** Runs background jobs on a worker thread, whose code is `worker.ts`. */

import { Worker } from 'node:worker_threads';
import type { Design } from '../../model/design';
import { jobStates, type JobName, type JobParams, type JobProgress, type JobResult } from './jobs';
import { JobRunner, type RunningJob } from './runner';
import { idleInterval_ms, trackWork } from './scheduling';

/** Message to the thread. A design cannot be sent, so the thread reads it again from the text of its files. */
export interface JobMessage {
  readonly name: JobName;
  /** Without `design`. */
  readonly params: object;
  /** Left out if the job has no design, or the same as the job before. */
  readonly files?: readonly { readonly file: string; readonly text: string }[];
  readonly reportsProgress: boolean;
  /** One of `jobStates`. It is shared with the thread, which reads it before each step. */
  readonly state: Int32Array;
}

/** Message from the thread. */
export type JobReply<N extends JobName> =
  | { readonly progress: readonly JobProgress<N>[] }
  | { readonly result: JobResult<N> | 'canceled' }
  | { readonly error: string };

/** Jobs that keep results in their thread. Canceling one stops it at its next step, and leaves the thread running. */
const cachingJobs: ReadonlySet<JobName> = new Set(['effects', 'failureHovers']);

/** The thread starts with the first job. Canceling a running job ends the thread; the next job starts a new one. */
export class ThreadRunner extends JobRunner {
  private worker: Worker | undefined;
  /** The design that the thread already has. */
  private design: Design | undefined;

  constructor(private readonly script: string) {
    super();
  }

  override dispose(): void {
    this.endThread();
    super.dispose();
  }

  override createSharedNumber(): Int32Array {
    return new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
  }

  protected execute<N extends JobName>(
    name: N,
    params: JobParams<N>,
    { signal, onProgress, isIdle }: RunningJob<N>,
  ): Promise<JobResult<N> | 'canceled'> {
    const worker = (this.worker ??= new Worker(this.script));
    const state = this.createSharedNumber();
    const setState = (next: number): void => {
      Atomics.store(state, 0, next);
      Atomics.notify(state, 0);
    };
    const tracked = trackWork(isIdle);
    const pauseOrContinue = (): void => {
      if (!signal.aborted) setState(tracked.mustPause() ? jobStates.paused : jobStates.running);
    };
    const timer = isIdle && setInterval(pauseOrContinue, idleInterval_ms).unref();
    pauseOrContinue();
    return new Promise<JobResult<N> | 'canceled'>((resolve, reject) => {
      const stopListening = (): void => {
        signal.removeEventListener('abort', cancel);
        worker.off('message', receive).off('error', fail).off('exit', exit);
      };
      const cancel = (): void => {
        if (cachingJobs.has(name) && this.worker === worker) {
          setState(jobStates.stopped);
          return;
        }
        stopListening();
        this.endThread();
        resolve('canceled');
      };
      const fail = (error: Error): void => {
        stopListening();
        this.endThread();
        reject(error);
      };
      const exit = (code: number): void => {
        if (signal.aborted && this.worker !== worker) cancel();
        else fail(new Error(`The thread of a background job ended with code ${code}.`));
      };
      const receive = (reply: JobReply<N>): void => {
        if ('progress' in reply) return onProgress?.(reply.progress);
        if ('error' in reply) return fail(new Error(reply.error));
        stopListening();
        resolve(signal.aborted ? 'canceled' : reply.result);
      };
      signal.addEventListener('abort', cancel);
      worker.on('message', receive).on('error', fail).on('exit', exit);
      // A job must not keep the server alive. This follows the listeners, because adding one undoes it.
      worker.unref();
      worker.postMessage({ ...this.messageFor(name, params, onProgress !== undefined), state });
    }).finally(() => {
      clearInterval(timer);
      tracked.end();
    });
  }

  private messageFor(name: JobName, all: object, reportsProgress: boolean): Omit<JobMessage, 'state'> {
    const { design, ...params }: { readonly design?: Design } = all;
    if (!design || design === this.design) return { name, params, reportsProgress };
    this.design = design;
    const files = design.documents.map((document) => ({ file: document.file, text: document.text() }));
    return { name, params, files, reportsProgress };
  }

  private endThread(): void {
    // An error that is on its way belongs to a job that has ended. Without a listener it would end the server.
    void this.worker?.on('error', () => undefined).terminate();
    this.worker = undefined;
    this.design = undefined;
  }
}
