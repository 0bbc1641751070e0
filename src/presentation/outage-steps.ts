/** Divides an outage into steps, so that a report can say where its time goes. */
import { causesOf, type Outage, type Run } from '../run/trace';

/** An event that leads to the end of an outage. */
interface OutageStep {
  /** Time since the outage began. */
  readonly after_ms: number;
  readonly text: string;
}

/** A shorter wait counts as a part of the next one. */
const shortestWait_ms = 2000;

/** Retries can make a chain of causes long: then only the longest waits are named. */
const maxSteps = 8;

/**
 * Returns the events that led to the end of an outage and had to be waited for, in their order. Empty if it does not
 * end.
 */
export function outageSteps({ events }: Run, { subject, from_ms, to_ms, ended }: Outage): readonly OutageStep[] {
  const end = events.findLast(({ id, time_ms, changes }) =>
    subject.kind === 'application'
      ? id === ended
      : time_ms === to_ms &&
        changes.some(
          (one) => one.property === 'state' && one.subject.kind === subject.kind && one.subject.name === subject.name,
        ),
  );
  if (!end) return [];
  const waits: (OutageStep & { readonly wait_ms: number })[] = [];
  for (const event of causesOf(events, end).toReversed()) {
    const after_ms = event.time_ms - from_ms;
    const wait_ms = event === end ? Infinity : after_ms - (waits.at(-1)?.after_ms ?? 0);
    if (wait_ms >= shortestWait_ms) waits.push({ after_ms, text: event.text, wait_ms });
  }
  const longest = new Set(waits.toSorted((one, other) => other.wait_ms - one.wait_ms).slice(0, maxSteps));
  return waits.filter((one) => longest.has(one)).map(({ after_ms, text }) => ({ after_ms, text }));
}
