/** Writes events, consequences and the summary of a run to the debug console. */

import type { DebugProtocol } from '@vscode/debugprotocol';
import { formatDuration, formatTime } from '../model/duration';
import { labelOfKind } from '../model/kinds';
import { isSameAction, type TimedAction } from '../run/input';
import { isOfApplication, outageReasons } from '../run/outages';
import type { Outage, Run, TraceEvent } from '../run/trace';
import { assumptionsIn } from '../simulation/rules';
import { capitalised } from '../util/text';
import type { LoggedMessage } from './breakpoints/breakpoints';
import { outputEvent, type ConsoleLine } from './events';
import type { Playback } from './playback';

/** Writes the events of a run to the debug console. Stepping back and forth does not write an event twice. */
interface RunConsole {
  write(line: ConsoleLine): void;
  /**
   * Writes the events after a step up to the current one, with the messages of logpoints, and the results at the end of
   * the run.
   */
  writeFrom(playback: Playback, after: number, logged: readonly LoggedMessage[]): void;
  /** Writes all events. */
  writeRun(playback: Playback): void;
  /** Call this when the events after a step have changed, so that the new ones are written. */
  forgetAfter(step: number): void;
}

/** Creates a console to which nothing was written yet. */
export function createConsole(send: (event: DebugProtocol.Event) => void): RunConsole {
  let written = new Set<number>();
  let isClosed = false;

  const write = (line: ConsoleLine, playback?: Playback): void => {
    send(outputEvent(line, line.event && playback?.recording.locate(line.event)));
  };
  const writeLogged = (logged: LoggedMessage | undefined, playback: Playback): void => {
    const event = logged && playback.recording.run.events[logged.step - 1];
    if (event) write({ text: `${formatTime(event.time_ms)}  ${logged.text}`, category: 'console', event }, playback);
  };
  const writeFrom = (playback: Playback, after: number, logged: readonly LoggedMessage[]): void => {
    const { run } = playback.recording;
    const fresh = run.events.slice(after, playback.step).filter((event) => !written.has(event.id));
    for (const event of fresh) written.add(event.id);
    const left = [...logged];
    for (const line of eventLines(fresh)) {
      const next = line.event?.id ?? 0;
      while (left[0] && left[0].step < next) writeLogged(left.shift(), playback);
      write(line, playback);
    }
    for (const one of left) writeLogged(one, playback);
    if (playback.step < playback.steps || isClosed) return;
    isClosed = true;
    for (const line of closingLines(run)) write(line);
  };
  return {
    write,
    writeFrom,
    writeRun: (playback) => {
      writeFrom(playback, 0, []);
    },
    forgetAfter: (step) => {
      written = new Set([...written].filter((id) => id <= step));
      isClosed = false;
    },
  };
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
  const is = reason ? outageReasons[reason] : 'down';
  const who = `${capitalised(labelOfKind(subject.kind))} ${subject.name}`;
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
function closingLines(run: Run): readonly ConsoleLine[] {
  const passed = run.verdicts.filter((verdict) => verdict.passed).length;
  return [
    { text: `End of the run at ${formatTime(run.end_ms)}.`, category: 'stdout' },
    ...outageLines(run.outages.filter(isOfApplication)),
    ...outageLines(run.outages.filter((outage) => !isOfApplication(outage))),
    ...run.verdicts.map(({ text, passed: held, detail }): ConsoleLine => ({
      text: `${held ? 'passed' : 'failed'}: ${text} (${detail})`,
      category: held ? 'stdout' : 'stderr',
    })),
    ...(run.verdicts.length > 0
      ? [{ text: `${passed} of ${run.verdicts.length} expectations passed.`, category: 'stdout' } as const]
      : []),
    ...assumptionsIn(run.events, run.choices).map(({ text, page }): ConsoleLine => ({
      text: `Assumption: ${text} (manual: ${page})`,
      category: 'stdout',
    })),
    ...run.waiting.map((text): ConsoleLine => ({ text: `Repeats indefinitely: ${text}`, category: 'console' })),
    ...(run.bounded
      ? [{ text: 'The run was stopped: it reached the maximum number of events.', category: 'stderr' } as const]
      : []),
  ];
}

/** Maximum number of consequences in the answer to an action. The debug console and the time line show all. */
const maxConsequenceLines = 8;

/**
 * Returns all direct and indirect consequences of an event, in order. Takes time proportional to the number of later
 * events.
 */
function eventConsequences({ events }: Run, id: number): readonly TraceEvent[] {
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
export function injectedEvent({ events }: Run, injected: TimedAction): TraceEvent | undefined {
  return events.findLast(({ action }) => isSameAction(action, injected));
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
