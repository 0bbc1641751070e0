/** The lengths of outages as users notice them: outages that are less than a minute apart count as one. */
import { totalDuration } from './outages';
import type { Outage } from './trace';

type Period = Pick<Outage, 'from_ms' | 'to_ms'>;

/** A service has to be back for this long to end an outage. */
const shortestReturn_ms = 60_000;

export interface JoinedOutage<Part extends Period> {
  readonly from_ms: number;
  /** Infinity if it does not end. */
  readonly to_ms: number;
  readonly parts: readonly [Part, ...Part[]];
}

/** Joins the outages of one service or application, from the first start to the last end. */
export function joinOutages<Part extends Period>(outages: readonly Part[]): readonly JoinedOutage<Part>[] {
  const joined: { from_ms: number; to_ms: number; parts: [Part, ...Part[]] }[] = [];
  for (const outage of outages.toSorted((left, right) => left.from_ms - right.from_ms)) {
    const to_ms = outage.to_ms ?? Infinity;
    const last = joined.at(-1);
    if (last && outage.from_ms - last.to_ms < shortestReturn_ms) {
      last.to_ms = Math.max(last.to_ms, to_ms);
      last.parts.push(outage);
    } else joined.push({ from_ms: outage.from_ms, to_ms, parts: [outage] });
  }
  return joined;
}

/** Returns the length of each joined outage in ms. */
export function joinedLengths(outages: readonly Period[]): readonly number[] {
  return joinOutages(outages).map(({ from_ms, to_ms }) => to_ms - from_ms);
}

/** Returns the length of the longest joined outage in ms; 0 if there is none. */
export function longestOutage(outages: readonly Period[]): number {
  return Math.max(0, ...joinedLengths(outages));
}

/** Returns the sum of the joined outages in ms. This is the time that counts for a failure. */
export function joinedDowntime(outages: readonly Period[]): number {
  return totalDuration(outages.length > 1 ? joinOutages(outages) : outages);
}
