/** The last part of an outage, in which a service runs again but its clients still use the old address. */
import type { Member } from '../../model/applications';
import type { Cluster } from '../../model/cluster';
import { memberOutagesIn } from '../../run/applications';
import type { Run } from '../../run/trace';

/** Returns a function that gives that part of the last outage of a member, in ms. An application ends it with one of its services. */
export function reconnectTimesIn(cluster: Cluster, run: Run): (member: Member) => number {
  const byEnd = new Map<number | null | undefined, number>();
  for (const { to_ms, waits } of run.outages) {
    // A guest cluster begins a new wait whenever a member returns.
    const first = waits[waits.findLastIndex(({ why }) => why !== 'reconnect') + 1];
    if (to_ms !== null && first) byEnd.set(to_ms, to_ms - first.from_ms);
  }
  if (byEnd.size === 0) return () => 0;
  return (member) => byEnd.get(memberOutagesIn(cluster, run)(member).at(-1)?.to_ms) ?? 0;
}
