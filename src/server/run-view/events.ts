import { runToEnd } from '../../model/slices';
import type { EventPage, EventRow } from '../../protocol/run';
import type { TraceEvent, Run } from '../../run/trace';
import { eventsInSlices } from './links';

/** Returns the text that a filter searches: text, subject and kind of an event, in lower case. */
function searched({ text, subject, kind }: TraceEvent): string {
  return `${text}\n${subject.kind} ${subject.name} ${subject.cluster ?? ''}\n${kind}`.toLowerCase();
}

const searchedTexts = new WeakMap<Run, readonly string[]>();

/** Returns the searchable texts of all events. They are created in slices when the user first enters a filter. */
export function* textsInSlices(run: Run): Generator<undefined, readonly string[], undefined> {
  const known = searchedTexts.get(run);
  if (known) return known;
  const texts: string[] = [];
  yield* eventsInSlices(run, (event) => {
    texts.push(searched(event));
  });
  searchedTexts.set(run, texts);
  return texts;
}

/** The last filtered list of each run, because its pages are requested one after another. */
const lastLists = new WeakMap<Run, { readonly words: string; readonly events: readonly TraceEvent[] }>();

function wordsIn(filter: string): readonly string[] {
  return filter
    .toLowerCase()
    .split(/\s+/)
    .filter((word) => word !== '');
}

/** Checks whether a filter is empty, so that it matches all events. */
export function leavesAll(filter: string): boolean {
  return wordsIn(filter).length === 0;
}

function filtered(run: Run, words: string): readonly TraceEvent[] {
  const wanted = wordsIn(words);
  if (wanted.length === 0) return run.events;
  const last = lastLists.get(run);
  if (last?.words === words) return last.events;
  const texts = runToEnd(textsInSlices(run));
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
