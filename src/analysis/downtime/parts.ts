/** Where the time of a downtime goes: its periods, summed for each reason and element. */

import type { Member } from '../../model/applications';
import type { Cluster } from '../../model/cluster';
import type { RunOutages } from '../../run/applications';
import type { Outage } from '../../run/trace';
import type { WaitReason } from '../../run/waits';
import { groupBy, sumBy } from '../../util/arrays';
import { waitPeriods, type WaitPeriod } from './periods';

export interface OutagePart {
  readonly why: WaitReason;
  readonly member: Member;
  readonly ms: number;
  readonly periods: readonly [WaitPeriod, ...WaitPeriod[]];
}

function reasonOf({ wait }: WaitPeriod): WaitReason {
  return wait?.why ?? 'down';
}

export function longestPeriod({ periods }: OutagePart): WaitPeriod {
  return periods.reduce((longest, next) =>
    next.to_ms - next.from_ms >= longest.to_ms - longest.from_ms ? next : longest,
  );
}

/** Returns parts that add up to some ended outages of a member, in the order of their longest periods. */
export function outageParts(
  cluster: Cluster,
  run: RunOutages,
  member: Member,
  outages: readonly Outage[],
): readonly OutagePart[] {
  const alike = groupBy(
    waitPeriods(cluster, run, member, outages),
    (period) => `${reasonOf(period)} ${period.member.kind} ${period.member.key}`,
  );
  return Array.from(alike.values(), (periods) => ({
    why: reasonOf(periods[0]),
    member: periods[0].member,
    ms: sumBy(periods, ({ from_ms, to_ms }) => to_ms - from_ms),
    periods,
  })).sort((left, right) => longestPeriod(left).from_ms - longestPeriod(right).from_ms);
}
