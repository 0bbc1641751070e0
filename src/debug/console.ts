import type { DebugProtocol } from '@vscode/debugprotocol';
import { formatTime } from '../model/duration';
import type { Logged } from './breakpoints/breakpoints';
import { outputEvent } from './events';
import type { Playback } from './playback';
import { closingLines, eventLines } from './report';
import type { ConsoleLine } from './report';

/** Writes the events of a run to the debug console. Stepping back and forth does not write an event twice. */
export interface RunConsole {
  write(line: ConsoleLine): void;
  /**
   * Writes the events after a step up to the current one, with the messages of logpoints, and the results at the end of
   * the run.
   */
  writeFrom(playback: Playback, after: number, logged: readonly Logged[]): void;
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
  const writeLogged = (logged: Logged | undefined, playback: Playback): void => {
    const event = logged && playback.recording.run.events[logged.step - 1];
    if (event) write({ text: `${formatTime(event.time_ms)}  ${logged.text}`, category: 'console', event }, playback);
  };
  const writeFrom = (playback: Playback, after: number, logged: readonly Logged[]): void => {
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
