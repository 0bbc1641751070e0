/** Sentences of a phase about guest clusters that lose quorum, and about paused virtual machines. */

import { formatRounded } from '../../model/duration';
import type { Run, TraceEvent } from '../../run/trace';
import { countOf, formatSome } from '../../util/text';
import { withVerb } from '../result/headline';

function guestNameOf({ subject }: TraceEvent): string | undefined {
  return subject.kind === 'guest_cluster' ? subject.name : subject.cluster;
}

/** Says which guest clusters lose quorum in some events; undefined if none does. */
export function describeGuestStops(run: Run, events: readonly TraceEvent[]): string | undefined {
  const stops = events.filter((one) => one.kind === 'quorum' && one.to === 'stopped' && guestNameOf(one) !== undefined);
  const names = [...new Set(stops.flatMap((stop) => guestNameOf(stop) ?? []))];
  const [stop] = stops;
  if (!stop) return undefined;
  if (names.length > 1) return `The guest clusters ${formatSome(names)} lose quorum.`;
  const { votes, present } = stop.details ?? {};
  const count =
    typeof votes === 'number' && typeof present === 'number' ? ` with ${present} of ${countOf(votes, 'vote')}` : '';
  const witness = run.events.findLast(
    ({ id, subject }) => id < stop.id && subject.kind === 'witness' && subject.cluster === names[0],
  );
  const why = witness?.to === 'failed' ? ': its witness is unavailable, too' : '';
  return `The guest cluster ${formatSome(names)} loses quorum${count}${why}.`;
}

/** Returns the events up to a step, and at its time, that pause a virtual machine without its storage. */
export function pausesAt({ events }: Run, step: number): readonly TraceEvent[] {
  const now_ms = events[step - 1]?.time_ms;
  return events.filter(({ id, time_ms, code }) => time_ms === now_ms && id <= step && code === 'paused');
}

/** Says that virtual machines are paused, and when the first is turned off if the run gets there. */
export function describePauses({ events }: Run, pauses: readonly TraceEvent[]): string {
  const ids = new Set<number | null>(pauses.map(({ id }) => id));
  const end = events.find(({ cause, code }) => ids.has(cause) && code === 'turned_off');
  const limit = end ? ` within ${formatRounded(end.time_ms - (pauses[0]?.time_ms ?? 0))}` : '';
  const machines = pauses.map(({ subject }) => subject);
  return `${withVerb(machines, 'is', 'are')} paused, and can resume if the storage returns${limit}.`;
}
