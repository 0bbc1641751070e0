import type { Progress } from '../analysis/progress';
import { finished } from '../model/slices';
import type { Tell } from './call';

/** Number of progress messages for a whole task. */
const messages = 200;

/** Completes a long task and reports its progress, for example `12 of 80 moves tested`. */
export function finish<T>(work: Generator<Progress, T, undefined>, what: string, tell: Tell): T {
  let reported = -1;
  return finished(work, ({ done, total }) => {
    const share = Math.floor((done * messages) / Math.max(total, 1));
    if (share !== reported) tell(`${String(done)} of ${String(total)} ${what}`);
    reported = share;
  });
}
