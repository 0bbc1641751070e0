/** Holds the outages of a run to the RTOs of the design. Each failure has the whole RTO for itself, and so has each joined outage. */

import type { Cluster } from '../../model/cluster';
import { tierHoldersOf, type TierHolder } from '../../model/tiers';
import { memberOfSubject, memberOutagesIn } from '../../run/applications';
import { scopeBetween, timeOfFailure } from '../../run/failure-scope';
import { joinedDowntime, joinOutages } from '../../run/joined-outages';
import { totalDuration } from '../../run/outages';
import type { Run, Subject } from '../../run/trace';
import { groupBy } from '../../util/arrays';
import { memoize } from '../../util/memoize';
import { missedRtoOf, targetsOfHolder } from '../failures/scope';

/** The time for which one failure keeps something down, and the RTO for that failure. */
export interface TimedDowntime {
  readonly holder: TierHolder;
  readonly outage_ms: number;
  readonly rto_ms: number;
  readonly isMissed: boolean;
  /** Whether it includes short times between outages. */
  readonly isJoined: boolean;
}

const tiersByHolder = memoize(tierHoldersOf);

function largestExcessFirst(left: TimedDowntime, right: TimedDowntime): number {
  return right.outage_ms - right.rto_ms - (left.outage_ms - left.rto_ms);
}

/** Returns the downtime that comes closest to its RTO, or exceeds it most. What stays down has none. */
function worstDowntime(cluster: Cluster, run: Run, holder: TierHolder): TimedDowntime | undefined {
  const tier = tiersByHolder(cluster).get(holder);
  const outages = memberOutagesIn(cluster, run)(holder);
  if (!tier || outages.length === 0 || totalDuration(outages) === Infinity) return undefined;
  const caused = outages.flatMap(({ began, from_ms, to_ms }) => {
    const failed_ms = timeOfFailure(run.events, { began, from_ms });
    return failed_ms === undefined ? [] : { from_ms, to_ms, failed_ms };
  });
  const byFailure = groupBy(caused, ({ failed_ms }) => failed_ms).values();
  const joined = joinOutages(caused)
    .map(({ parts }) => parts)
    .filter((parts) => parts.length > 1);
  const downtimes = [...byFailure, ...joined].flatMap((parts) => {
    const scope = scopeBetween(cluster, run.events, parts[0].failed_ms, parts.at(-1)?.to_ms ?? Infinity);
    const outage_ms = joinedDowntime(parts);
    const { rto_ms } = targetsOfHolder(cluster, holder, tier, scope);
    const isMissed = missedRtoOf(cluster, holder, scope, outage_ms) !== undefined;
    const isJoined = outage_ms > totalDuration(parts);
    return rto_ms < Infinity ? { holder, outage_ms, rto_ms, isMissed, isJoined } : [];
  });
  return downtimes.sort(largestExcessFirst)[0];
}

/** Returns what is back later than its RTO allows, the largest excess first. */
export const exceededRtos = memoize((run: Run, cluster: Cluster): readonly TimedDowntime[] =>
  [...tiersByHolder(cluster).keys()]
    .flatMap((holder) => worstDowntime(cluster, run, holder) ?? [])
    .filter(({ isMissed }) => isMissed)
    .sort(largestExcessFirst),
);

/** Returns whose tier applies to a subject. A workload has the tier of its virtual machine. */
export function tierHolderOf(cluster: Cluster, subject: Subject): TierHolder | undefined {
  if (subject.kind === 'workload')
    return cluster.virtualMachines.get(cluster.workloads.get(subject.name.toLowerCase())?.machine);
  const member = memberOfSubject(cluster, subject);
  const isHolder = member?.kind === 'application' || member?.kind === 'virtual_machine' || member?.kind === 'group';
  return isHolder ? member : undefined;
}

/** Checks whether a subject is back within an RTO that applies to its outages. */
export function meetsRto(cluster: Cluster, run: Run, subject: Subject): boolean {
  const holder = tierHolderOf(cluster, subject);
  return holder !== undefined && worstDowntime(cluster, run, holder)?.isMissed === false;
}

/**
 * Returns the RTO in ms with which the sum of the outages of a subject is compared. Undefined if it has none, if it stays
 * down, or if its outages follow from several failures.
 */
export function rtoOfSubject(cluster: Cluster, run: Run, subject: Subject): number | undefined {
  const holder = tierHolderOf(cluster, subject);
  const downtime = holder && worstDowntime(cluster, run, holder);
  const isWhole = holder && downtime?.outage_ms === totalDuration(memberOutagesIn(cluster, run)(holder));
  return isWhole ? downtime.rto_ms : undefined;
}
