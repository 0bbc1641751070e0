import { formatDuration } from '../../model/duration';
import type { TraceEvent } from '../../run/trace';
import { fewLines } from './variable';
import type { Lines } from './variable';

/** Maximum number of timers to list. */
const maxTimers = 100;

/**
 * Returns the events that are already planned at a step: later events with a cause that has happened. Timers that are
 * canceled before they expire are left out.
 */
export function pendingEvents(events: readonly TraceEvent[], step: number): readonly TraceEvent[] {
  const now = events[step - 1]?.time_ms ?? 0;
  const pending: TraceEvent[] = [];
  for (let index = step; index < events.length && pending.length < maxTimers; index += 1) {
    const event = events[index];
    if (event?.cause !== null && event && event.cause <= step && event.time_ms > now) pending.push(event);
  }
  return pending;
}

/** Returns the active timers at a step. */
export function pendingLines(events: readonly TraceEvent[], step: number): Lines {
  const now = events[step - 1]?.time_ms ?? 0;
  return fewLines(() =>
    pendingEvents(events, step).map(({ time_ms, text }) => ({
      name: `in ${formatDuration(time_ms - now)}`,
      value: text,
    })),
  );
}
