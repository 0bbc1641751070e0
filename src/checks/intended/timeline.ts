/** Finds the times of the lines of a scenario that is written as a script, in which one line follows the other. */

import { durationUnits, writeDuration } from '../../language/schema/units';
import type { LooseLine, Time } from './words';

/** Time until an action without a time that has to follow another. Most failovers have ended by then. */
const usualPause_ms = 10 * durationUnits.m;

function isFromStart({ after }: Time): boolean {
  return after !== 'after' && after !== 'within';
}

/** An expectation sees the actions at its end, so a repair at that time could make it true. */
function nextWholeMinute(ms: number): number {
  return (Math.floor(ms / durationUnits.m) + 1) * durationUnits.m;
}

export interface ActionTime {
  readonly ms: number;
  readonly text: string;
  /** Whether no line says how long after the one above it the action happens. */
  readonly isGuess: boolean;
}

/** What the lines above a line have done. An action without a time depends on it. */
export class EarlierLines {
  last_ms: number | undefined;
  /** When the expectations with a time since the last action or wait end; undefined if there are none. */
  private expected_ms: number | undefined;
  /** Whether there is an expectation without a time since the last action. */
  private hasOpenExpectation = false;
  /** The sum of the waits since the last action; undefined if there are none. */
  waited_ms: number | undefined;
  /** False after a line that may let time pass, but was not understood, and after a time that is a guess. */
  isTimeKnown = true;
  /** Whether the last action is on an element that an earlier one was on, as a repair is. */
  isSecondAction = false;
  private readonly actions = new Map<string, { readonly verb: string; readonly time_ms: number }>();

  actionOn({ names }: LooseLine): { readonly verb: string; readonly time_ms: number } | undefined {
    return this.actions.get(names[0]?.key ?? '');
  }

  /** Without a time, an action happens together with the one above, unless that must have its effect first. */
  timeOf(line: LooseLine): ActionTime {
    const known = (ms: number): ActionTime => ({ ms, text: writeDuration(ms), isGuess: false });
    const [time] = line.times;
    if (time && (isFromStart(time) || this.now_ms === 0)) return { ...time, isGuess: false };
    if (time) return known(this.now_ms + time.ms);
    if (this.last_ms === undefined) return known(this.now_ms);
    if (this.expected_ms !== undefined && this.expected_ms >= this.now_ms)
      return known(nextWholeMinute(this.expected_ms));
    if (this.waited_ms !== undefined) return known(this.now_ms);
    const needsPause = this.hasOpenExpectation || this.actionOn(line)?.time_ms === this.last_ms;
    return needsPause ? { ...known(this.last_ms + usualPause_ms), isGuess: true } : known(this.last_ms);
  }

  /** The time of the last action, with the waits after it. */
  get now_ms(): number {
    return (this.last_ms ?? 0) + (this.waited_ms ?? 0);
  }

  addWait(ms: number): void {
    this.waited_ms = (this.waited_ms ?? 0) + ms;
    this.expected_ms = undefined;
  }

  addAction(line: LooseLine, verb: string, { ms, isGuess }: ActionTime): void {
    if (line.times.some(isFromStart)) this.isTimeKnown = true;
    if (isGuess) this.isTimeKnown = false;
    this.waited_ms = undefined;
    this.isSecondAction = this.actionOn(line) !== undefined;
    this.actions.set(line.names[0]?.key ?? '', { verb, time_ms: ms });
    this.last_ms = ms;
    this.expected_ms = undefined;
    this.hasOpenExpectation = false;
  }

  addExpectation({ keywords, times: [time] }: LooseLine): void {
    // The limit of an outage says less about the time of the next action than a wait.
    if (keywords.includes('outage') && this.waited_ms !== undefined) return;
    if (!time) {
      this.hasOpenExpectation = true;
      return;
    }
    const isAbsolute = time.after === 'at' || time.after === 'by';
    this.expected_ms = Math.max(isAbsolute ? time.ms : (this.last_ms ?? 0) + time.ms, this.expected_ms ?? 0);
  }
}

/** The position of an expectation among the actions and waits. */
export interface Position {
  /** The time of the action above it. */
  readonly since_ms: number;
  /** The sum of the waits between that action and it; undefined if there are none. */
  readonly waited_ms: number | undefined;
  /** Whether the action above it follows another on the same element. */
  readonly isSecondAction: boolean;
  /** The time of the action below it; undefined if there is none. */
  readonly next_ms: number | undefined;
}

/** `at` sees what the actions at that time have done, so an expectation above such an action is checked a second earlier. */
function periodAt(ms: number, { next_ms }: Position): string {
  const isWithAction = ms === next_ms && ms > durationUnits.s;
  return ` at ${writeDuration(isWithAction ? ms - durationUnits.s : ms)}`;
}

/**
 * Returns the time for a state that is expected without one: after the waits above it, or else before the next action.
 * Without it, the state would be checked at the end of the run, when a later repair has made it true.
 */
export function impliedPeriod(position: Position): string {
  const { since_ms, waited_ms, next_ms } = position;
  if (waited_ms !== undefined) return periodAt(since_ms + waited_ms, position);
  return next_ms !== undefined && next_ms > since_ms ? periodAt(next_ms, position) : '';
}

/** Returns the ends of an expectation that say when it is checked, and whether the line can only mean the first. */
export function intendedPeriods(
  { keywords, times: [time] }: LooseLine,
  position: Position,
): { readonly periods: readonly string[]; readonly isCertain: boolean } {
  const certain = (...periods: readonly string[]) => ({ periods, isCertain: true });
  const choice = (...periods: readonly string[]) => ({ periods, isCertain: false });
  const { since_ms, waited_ms } = position;
  if (keywords.includes('always')) return time ? choice() : certain(' always');
  if (!time) {
    const implied = impliedPeriod(position);
    return implied === '' || waited_ms !== undefined ? certain(implied) : choice(implied, '');
  }
  switch (time.after) {
    case 'at':
    case 'within':
      return certain(` ${time.after} ${time.text}`);
    case 'by':
      // `within` counts from the action above, and `by` from the start.
      return time.ms > since_ms ? certain(` within ${writeDuration(time.ms - since_ms)}`) : choice();
    case 'after':
      // It can also be meant from then on.
      return choice(periodAt(since_ms + (waited_ms ?? 0) + time.ms, position));
    case undefined:
      return choice(` at ${time.text}`, ` within ${time.text}`);
    default:
      return choice();
  }
}
