/** The list of events of a run: filtering, paging, and the links from each event to its consequences. */

import type { EventPage, EventRow } from '../../protocol/timeline';
import type { Run, TraceEvent } from '../../run/trace';
import { memoizeSlices } from '../../util/memoize';
import { runToEnd } from '../../util/slices';

/** Returns the text that a filter searches: text, subject and kind of an event, in lower case. */
function searched({ text, subject, kind }: TraceEvent): string {
  return `${text}\n${subject.kind} ${subject.name} ${subject.cluster ?? ''}\n${kind}`.toLowerCase();
}

/** Returns the searchable texts of all events. They are created in slices when the user first enters a filter. */
export const searchTextsInSlices = memoizeSlices(function* (
  run: Run,
): Generator<undefined, readonly string[], undefined> {
  const texts: string[] = [];
  yield* eventsInSlices(run, (event) => {
    texts.push(searched(event));
  });
  return texts;
});

/** The last filtered list of each run, because its pages are requested one after another. */
const lastLists = new WeakMap<Run, { readonly words: string; readonly events: readonly TraceEvent[] }>();

function wordsIn(filter: string): readonly string[] {
  return filter
    .toLowerCase()
    .split(/\s+/)
    .filter((word) => word !== '');
}

/** Checks whether a filter is empty, so that it matches all events. */
export function isEmptyFilter(filter: string): boolean {
  return wordsIn(filter).length === 0;
}

function filtered(run: Run, words: string): readonly TraceEvent[] {
  const wanted = wordsIn(words);
  if (wanted.length === 0) return run.events;
  const last = lastLists.get(run);
  if (last?.words === words) return last.events;
  const texts = runToEnd(searchTextsInSlices(run));
  const events = run.events.filter((_, index) => wanted.every((word) => texts[index]?.includes(word)));
  lastLists.set(run, { words, events });
  return events;
}

function rowOf({ id, time_ms, kind, to, text }: TraceEvent): EventRow {
  return { id, time_ms, action: kind === 'action', state: to ?? null, text };
}

/** Returns `count` of the events that contain every word in text, subject or kind, starting at position `first`. */
export function eventPage(
  run: Run,
  words: string,
  first: number,
  count: number,
): Pick<EventPage, 'words' | 'first' | 'total' | 'rows'> {
  const events = filtered(run, words);
  return { words, first, total: events.length, rows: events.slice(first, first + count).map(rowOf) };
}

/** The consequences of each event. */
export interface EventLinks {
  /** Returns the number of direct consequences of an event, and the first `max` of them in order. */
  consequencesOf(id: number, max: number): { readonly count: number; readonly first: readonly TraceEvent[] };
}

/** Number of events to process before other requests can run; takes a few milliseconds. */
export const eventsInSlice = 5000;

/** Calls `each` for every event of a run, and yields regularly so that other requests can run. */
function* eventsInSlices(
  { events }: Pick<Run, 'events'>,
  each: (event: TraceEvent) => void,
): Generator<undefined, void, undefined> {
  for (const event of events) {
    each(event);
    if (event.id % eventsInSlice === 0) yield;
  }
}

function* computeLinks(run: Run): Generator<undefined, EventLinks, undefined> {
  const { events } = run;
  // The ids of all consequences are in one array, grouped by cause. `places` contains the index at which each group
  // begins.
  const places = new Int32Array(events.length + 2);
  yield* eventsInSlices(run, ({ cause }) => {
    if (cause !== null) places[cause + 1] = (places[cause + 1] ?? 0) + 1;
  });
  for (let id = 1; id < places.length; id += 1) places[id] = (places[id] ?? 0) + (places[id - 1] ?? 0);
  const row = new Int32Array(events.length);
  const next = places.slice();
  yield* eventsInSlices(run, ({ id, cause }) => {
    if (cause === null) return;
    const place = next[cause] ?? 0;
    row[place] = id;
    next[cause] = place + 1;
  });
  return {
    consequencesOf: (id, max) => {
      const from = places[id] ?? 0;
      const to = places[id + 1] ?? from;
      const ids = [...row.subarray(from, Math.min(to, from + max))];
      return { count: to - from, first: ids.flatMap((one) => events[one - 1] ?? []) };
    },
  };
}

/** Computes the links of a run in slices, once for each run. Takes time proportional to the number of events. */
export const linksInSlices = memoizeSlices(computeLinks);

/**
 * Returns the time in ms up to which all events have happened: that of the current event or, if more events at that
 * time will follow, a time just before it.
 */
export function settledTime({ events, end_ms }: Pick<Run, 'events' | 'end_ms'>, step: number): number {
  if (step >= events.length) return end_ms;
  const now = events[step - 1]?.time_ms ?? 0;
  const next = events[step]?.time_ms ?? end_ms;
  return next > now ? next - 1 : now - 1;
}
