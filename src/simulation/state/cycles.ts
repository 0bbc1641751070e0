/**
 * Detects a run that only repeats itself. A retry knows that it is futile while nothing else changes
 * (groups/restart-policy.ts), but retries can keep changing each other's conditions, for example by preemption.
 *
 * A round is complete when the run is back in an earlier state, and all tasks that were planned then are over.
 */
import type { EventLog } from '../../run/event-log';
import { timings } from '../rules';
import type { Task, TaskQueue } from './planning';

/** A state in which the run has been since its last action. */
interface SeenState {
  readonly first_ms: number;
  rounds: number;
  lastRoundStart_ms: number;
  /** When the current round began, and how many tasks had been planned by then. */
  roundStart_ms: number;
  plannedTasks: number;
}

/** The first round can change something that no state shows, which only takes effect in the second. */
const roundsToEnd = 2;

/** A run should not end while something starts or stops. If retries overlap for this long, it has to. */
const maxOverlap_ms = 24 * timings.hour;

/** The final step of MurmurHash3. */
function mixBits(value: number): number {
  const first = Math.imul(value ^ (value >>> 16), 0x85ebca6b);
  const second = Math.imul(first ^ (first >>> 13), 0xc2b2ae35);
  return second ^ (second >>> 16);
}

export class CycleDetector {
  readonly #seen = new Map<number, SeenState>();
  #actions = 0;
  /** A hash of the state after the event `#lastEvent`. Changes that undo each other leave it the same. */
  #hash = 0;
  #lastEvent: number | undefined;

  constructor(
    readonly log: EventLog,
    readonly queue: TaskQueue,
  ) {}

  /** Notes the state before a repetition. If the run can end in it, returns when the round began that would repeat. */
  findCycle({ time_ms }: Task): number | undefined {
    const state = this.#currentState(time_ms);
    if (state.first_ms === time_ms) return undefined;
    const pending = this.queue.pending();
    const isInNextRound = ({ sequence, repetition }: Task): boolean =>
      (sequence > state.plannedTasks && time_ms - state.roundStart_ms > (repetition?.blockedFor_ms ?? 0)) ||
      repetition?.settled() === true;
    if (pending.every(isInNextRound)) {
      state.rounds += 1;
      state.lastRoundStart_ms = state.roundStart_ms;
      state.roundStart_ms = time_ms;
      state.plannedTasks = this.queue.planned();
    }
    if (state.rounds < roundsToEnd || state.plannedTasks < this.queue.planned()) return undefined;
    const isQuiet = pending.every(({ repetition }) => repetition);
    return isQuiet || time_ms - state.first_ms >= maxOverlap_ms ? state.lastRoundStart_ms : undefined;
  }

  #currentState(time_ms: number): SeenState {
    const { log } = this;
    if (log.actions.size > this.#actions) this.#seen.clear();
    this.#actions = log.actions.size;
    log.eachChangeBetween(this.#lastEvent ?? log.length, log.length, (place, before, after) => {
      this.#hash ^= mixBits(mixBits(place) + before) ^ mixBits(mixBits(place) + after);
    });
    this.#lastEvent = log.length;
    const state = this.#seen.get(this.#hash) ?? {
      first_ms: time_ms,
      rounds: 0,
      lastRoundStart_ms: time_ms,
      roundStart_ms: time_ms,
      plannedTasks: this.queue.planned(),
    };
    this.#seen.set(this.#hash, state);
    return state;
  }
}
