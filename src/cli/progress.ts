/** Words the progress of a command, which can consist of several tasks. */

import { formatCount } from '../util/text';
import type { OnProgress, OnProgressMessage, TaskProgress } from './call';

/**
 * Reports `12 of 80 moves tested` during the first task. How much work follows it is not known beforehand, so the
 * count then continues without a total, and never starts again.
 */
export function countProgress(report: OnProgressMessage): OnProgress {
  let previous: TaskProgress | undefined;
  let steps = 0;
  let isTotalKnown = true;
  return (progress) => {
    const { done, total, what } = progress;
    const before = previous ?? { ...progress, done: 0 };
    const isSameTask = what === before.what && done >= before.done;
    steps += isSameTask ? done - before.done : done;
    isTotalKnown &&= isSameTask && total === before.total;
    previous = progress;
    report(isTotalKnown ? `${done} of ${total} ${what}` : `${formatCount(steps, 'step')} done`);
  };
}
