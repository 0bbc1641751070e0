/** Finds the attempts after a retry period that end as they began: with a failed resource. */

import type { Run } from '../../run/trace';
import { memoize } from '../../util/memoize';
import { reliesOn } from './event-facts';

interface Attempt {
  /** The resource that has failed in it, unless the cluster has tried something else since. */
  failed?: string | undefined;
  /** The subject of its first decision. Others are about the roles that it preempts. */
  role?: string;
}

/** Returns the ids of all events that follow from such an attempt. */
export const futileRetries = memoize(({ events }: Run): ReadonlySet<number> => {
  const attempts = new Map<number, Attempt>();
  for (const event of events) {
    const { id, kind, code, subject, to, cause } = event;
    const attempt: Attempt | undefined = reliesOn(event, 'retry-series') ? {} : attempts.get(cause ?? 0);
    if (!attempt) continue;
    attempts.set(id, attempt);
    if (kind === 'placement') attempt.role ??= subject.name;
    const hasNewNode = code === 'placed' && subject.name === attempt.role;
    if (kind === 'resource' && to === 'failed') attempt.failed = subject.name;
    else if (hasNewNode || (to === 'online_pending' && subject.name === attempt.failed)) attempt.failed = undefined;
  }
  return new Set([...attempts].flatMap(([id, { failed }]) => (failed === undefined ? [] : id)));
});
