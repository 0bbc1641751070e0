import { formatDuration, formatTime } from '../model/duration';
import { capitalised, formatState } from '../model/words';
import type { Outage, TraceEvent, Run } from '../run/trace';
import { assumptionsIn } from '../simulation/rules';

/** One line of the debug console. */
export interface ConsoleLine {
  readonly text: string;
  /** VS Code shows `stdout` as plain text, `console` as a warning, and `stderr` as an error. */
  readonly category: 'stdout' | 'console' | 'stderr' | 'important';
  readonly event?: TraceEvent;
}

/** Maximum number of events to write at once. If there are more, only the first and the last ones are written. */
const maxLines = 500;

function eventLine(event: TraceEvent): ConsoleLine {
  return { text: `${formatTime(event.time_ms)}  ${event.text}`, category: 'stdout', event };
}

/** Formats events for the debug console, with their time. */
export function eventLines(events: readonly TraceEvent[]): readonly ConsoleLine[] {
  if (events.length <= maxLines) return events.map(eventLine);
  const half = maxLines / 2;
  const left = events.length - maxLines;
  return [
    ...events.slice(0, half).map(eventLine),
    { text: `… ${left} events are not listed here.`, category: 'stdout' },
    ...events.slice(-half).map(eventLine),
  ];
}

function outageLine({ subject, from_ms, to_ms, reason }: Outage): ConsoleLine {
  const is = reason ? 'cut off from clients' : 'down';
  const who = `${capitalised(formatState(subject.kind))} ${subject.name}`;
  if (to_ms === null)
    return { text: `${who} is ${is} from ${formatTime(from_ms)} until the end of the run.`, category: 'stderr' };
  return { text: `${who} was ${is} for ${formatDuration(to_ms - from_ms)}.`, category: 'console' };
}

function outageLines(outages: readonly Outage[]): readonly ConsoleLine[] {
  const more = outages.length - maxLines;
  if (more <= 0) return outages.map(outageLine);
  return [
    ...outages.slice(0, maxLines).map(outageLine),
    { text: `… ${more} more outages are not listed here.`, category: 'console' },
  ];
}

/** Returns the summary at the end of a run: outages, expectations, and whether the run was stopped early. */
export function closingLines(run: Run): readonly ConsoleLine[] {
  const passed = run.verdicts.filter((verdict) => verdict.passed).length;
  return [
    { text: `End of the run at ${formatTime(run.end_ms)}.`, category: 'stdout' },
    ...outageLines(run.outages),
    ...run.verdicts.map(({ text, passed: held, detail }): ConsoleLine => ({
      text: `${held ? 'passed' : 'failed'}: ${text} (${detail})`,
      category: held ? 'stdout' : 'stderr',
    })),
    ...(run.verdicts.length > 0
      ? [{ text: `${passed} of ${run.verdicts.length} expectations passed.`, category: 'stdout' } as const]
      : []),
    ...assumptionsIn(run.events).map(({ text, page }): ConsoleLine => ({
      text: `Assumption: ${text} (manual: ${page})`,
      category: 'stdout',
    })),
    ...run.waiting.map((text): ConsoleLine => ({ text: `Repeats indefinitely: ${text}`, category: 'console' })),
    ...(run.bounded
      ? [{ text: 'The run was stopped: it reached the maximum number of events.', category: 'stderr' } as const]
      : []),
  ];
}
