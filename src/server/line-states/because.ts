import { declaredKeys } from '../../analysis/scenarios';
import { countUpTo } from '../../run/history';
import type { History } from '../../run/history';
import { formatTime } from '../../model/duration';
import { causesOf } from '../../run/trace';
import type { Subject, TraceEvent, Run } from '../../run/trace';

/** Maximum number of causes in a hover. From a longer chain, the latest causes and the first one are shown. */
const maxCauses = 8;

/** Returns the keys of the elements that an event changed. */
export function changedBy({ changes }: TraceEvent): ReadonlySet<string> {
  return new Set(changes.flatMap(({ subject }) => declaredKeys(subject)));
}

function causeLines(events: readonly TraceEvent[], event: TraceEvent): readonly string[] {
  const chain = causesOf(events, event).map(({ time_ms, text }) => `${formatTime(time_ms)}  ${text}`);
  return chain.length <= maxCauses ? chain : [...chain.slice(0, maxCauses - 1), '…', ...chain.slice(-1)];
}

/** Returns the last event up to a step that changed one of these subjects, and its causes. Empty if there is none. */
export function lastChange(
  { events }: Pick<Run, 'events'>,
  history: History,
  step: number,
  subjects: readonly Subject[],
): readonly string[] {
  const last = Math.max(
    0,
    ...subjects.map((subject) => {
      const steps = history.changesOf(subject);
      return steps[countUpTo(steps, step) - 1] ?? 0;
    }),
  );
  const event = events[last - 1];
  return event ? causeLines(events, event) : [];
}
