/** Compares the outages in the runs of two maintenance plans. */
import type { Outage, Run, Subject } from '../../run/trace';
import { groupBy, sumBy } from '../../util/arrays';

function keyOf({ subject }: Outage): string {
  return `${subject.kind} ${subject.name}`;
}

function lengthOf({ from_ms, to_ms }: Outage): number {
  return Math.round((to_ms ?? Infinity) - from_ms);
}

function longestOf(outages: readonly Outage[]): number {
  return Math.max(0, ...outages.map(lengthOf));
}

/**
 * Returns the subjects that are down for longer than in the baseline, in total or in one outage. Outages are not joined
 * here: a step that only widens the pause between two of them costs no uptime.
 */
export function subjectsDownLonger(run: Run, baseline: Run): readonly Subject[] {
  const known = groupBy(baseline.outages, keyOf);
  return [...groupBy(run.outages, keyOf)].flatMap(([key, outages]) => {
    const before = known.get(key) ?? [];
    const isLonger = sumBy(outages, lengthOf) > sumBy(before, lengthOf) || longestOf(outages) > longestOf(before);
    return isLonger ? outages[0].subject : [];
  });
}
