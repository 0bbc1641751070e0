/** Which outages of a run a failure or a maintenance plan has caused. */
import type { Member } from '../../model/applications';
import type { Cluster } from '../../model/cluster';
import { memberOutagesIn, type OutagesOfMember } from '../../run/applications';
import { joinedDowntime } from '../../run/joined-outages';
import { type Outage, type Run, subjectKey } from '../../run/trace';
import { memoize } from '../../util/memoize';
import { obstacleDuring } from './losses';

function outageKey({ subject, from_ms, to_ms }: Outage): string {
  return `${subjectKey(subject)} ${from_ms} ${to_ms ?? ''}`;
}

function isLateStart(outage: Outage): boolean {
  return outage.to_ms !== null && !obstacleDuring(outage);
}

const lateStartKeysOf = memoize((atRest: readonly Outage[]) => new Set(atRest.filter(isLateStart).map(outageKey)));

/**
 * Returns the outages except the late starts that are exactly the same `atRest`, in the run without any action. A late
 * start that a failure changes counts in full.
 */
export function causedOutages(outages: readonly Outage[], atRest: readonly Outage[]): readonly Outage[] {
  if (atRest.length === 0) return outages;
  const lateStartKeys = lateStartKeysOf(atRest);
  return outages.filter((outage) => !lateStartKeys.has(outageKey(outage)));
}

/** Returns a function that finds the caused outages of any member. Without `atRest`, it finds all. */
export function causedOutagesIn(cluster: Cluster, run: Run, atRest: Run | undefined): OutagesOfMember {
  const outagesOf = memberOutagesIn(cluster, run);
  const outagesAtRestOf = atRest && memberOutagesIn(cluster, atRest);
  return (member) => causedOutages(outagesOf(member), outagesAtRestOf?.(member) ?? []);
}

/** Returns a function that gives the downtime of any member in ms. */
export function downtimesIn(cluster: Cluster, run: Run, atRest: Run | undefined): (member: Member) => number {
  const outagesOf = causedOutagesIn(cluster, run, atRest);
  return (member) => joinedDowntime(outagesOf(member));
}
