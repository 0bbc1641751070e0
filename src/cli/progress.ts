import type { Progress } from '../analysis/progress';
import { runToEnd } from '../model/slices';
import type { OnProgress } from './call';

/** Number of progress messages for a whole task. */
const messages = 200;

/** Completes a long task and reports its progress, for example `12 of 80 moves tested`. */
export function runWithProgress<T>(work: Generator<Progress, T, undefined>, what: string, onProgress: OnProgress): T {
  let reported = -1;
  return runToEnd(work, ({ done, total }) => {
    const share = Math.floor((done * messages) / Math.max(total, 1));
    if (share !== reported) onProgress(`${String(done)} of ${String(total)} ${what}`);
    reported = share;
  });
}
