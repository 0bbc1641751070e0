/** Runs the background jobs of `jobs.ts`. `ThreadRunner` does it on a thread; `InlineRunner` where there are none. */

import { loadJob, type JobName, type JobParams, type JobResult, type ProgressListener } from './jobs';
import { inSlices } from './scheduling';

interface JobOptions<N extends JobName> {
  /** Cancels the job, whether it waits or runs. */
  readonly signal?: AbortSignal;
  readonly onProgress?: ProgressListener<N>;
}

/** Runs jobs one after another. */
export abstract class JobRunner {
  private previous: Promise<unknown> = Promise.resolve();
  private readonly disposal = new AbortController();

  /** Disposes of this runner when the signal is aborted. */
  disposeOn(signal: AbortSignal): this {
    if (signal.aborted) this.dispose();
    else signal.addEventListener('abort', () => this.dispose(), { signal: this.disposal.signal });
    return this;
  }

  /** Resolves to the result of the job, or to 'canceled'. Rejects if the job throws. */
  run<N extends JobName>(
    name: N,
    params: JobParams<N>,
    { signal, onProgress }: JobOptions<N> = {},
  ): Promise<JobResult<N> | 'canceled'> {
    const either = AbortSignal.any([this.disposal.signal, ...(signal ? [signal] : [])]);
    const result = this.previous.then(() =>
      either.aborted ? 'canceled' : this.execute(name, params, either, onProgress),
    );
    // The caller of the failed job gets its error.
    this.previous = result.catch(() => undefined);
    return result;
  }

  /** Runs one job and disposes of the runner, so that the memory of its thread is freed. */
  runOnce<N extends JobName>(
    name: N,
    params: JobParams<N>,
    options?: JobOptions<N>,
  ): Promise<JobResult<N> | 'canceled'> {
    return this.run(name, params, options).finally(() => {
      this.dispose();
    });
  }

  /** Cancels all jobs, also later ones. */
  dispose(): void {
    this.disposal.abort();
  }

  protected abstract execute<N extends JobName>(
    name: N,
    params: JobParams<N>,
    signal: AbortSignal,
    onProgress: ProgressListener<N> | undefined,
  ): Promise<JobResult<N> | 'canceled'>;
}

/** Runs jobs in this thread, in slices, so that requests are answered in between. For the browser and for tests. */
export class InlineRunner extends JobRunner {
  protected async execute<N extends JobName>(
    name: N,
    params: JobParams<N>,
    signal: AbortSignal,
    onProgress: ProgressListener<N> | undefined,
  ): Promise<JobResult<N> | 'canceled'> {
    const steps = await loadJob(name, params, onProgress);
    const end = await inSlices(
      () => steps,
      () => !signal.aborted,
    );
    return end ? end.result : 'canceled';
  }
}
