import type { Design } from '../../model/design';
import type { Job, JobTypes } from './jobs';

/** Work that has begun. */
export interface Running {
  /** 'stopped' if it was canceled. Rejected if it failed. */
  readonly end: Promise<'done' | 'stopped'>;
  stop(): void;
}

/** Does long work on designs, wherever that is; `hear` receives parts of the result in their order. */
export interface VerificationService {
  begin<K extends keyof JobTypes>(
    design: Design,
    job: Job<K>,
    onResult: (parts: readonly JobTypes[K]['part'][]) => void,
  ): Running;
}
