import { formatTime } from '../model/duration';
import type { TimedAction } from '../run/input';
import type { TraceEvent, Run } from '../run/trace';

/** Maximum number of consequences in the answer to an action. The debug console and the time line show all. */
const maxConsequenceLines = 8;

/**
 * Returns all direct and indirect consequences of an event, in order. Takes time proportional to the number of later
 * events.
 */
export function eventConsequences({ events }: Run, id: number): readonly TraceEvent[] {
  const reached = new Set([id]);
  const found: TraceEvent[] = [];
  for (let index = id; index < events.length; index += 1) {
    const event = events[index];
    if (!event?.cause || !reached.has(event.cause)) continue;
    reached.add(event.id);
    found.push(event);
  }
  return found;
}

/** Returns the event of an injected action. If there are equal actions at the same time, the last one. */
export function injectedEvent({ events }: Run, { time_ms, text }: TimedAction): TraceEvent | undefined {
  return events.findLast((event) => event.kind === 'action' && event.time_ms === time_ms && event.text === text);
}

/**
 * Returns the step of the first consequence of an action if it happens at the same time, or else the step of the
 * action.
 */
export function firstConsequence({ events }: Run, action: TraceEvent): number {
  const first = events.slice(action.id).find(({ cause }) => cause === action.id);
  return first?.time_ms === action.time_ms ? first.id : action.id;
}

/** Describes the consequences of an action in a few lines. */
export function describeConsequences(run: Run, action: TraceEvent): string {
  const events = eventConsequences(run, action.id);
  const last = events.at(-1);
  const head = `${formatTime(action.time_ms)}  ${action.text}`;
  if (!last) return `${head}\nNo effect.`;
  const lines = events.slice(0, maxConsequenceLines).map(({ time_ms, text }) => `  ${formatTime(time_ms)}  ${text}`);
  const more = events.length - lines.length;
  const rest = more > 0 ? [`  … and ${more} more, until ${formatTime(last.time_ms)}`] : [];
  return [head, ...lines, ...rest].join('\n');
}
