/** An event of the log as an object. */

import type { EventCode } from './event-codes';
import type { EventLog } from './event-log';
import type { TimedAction } from './input';
import type { PlacementRecord } from './placements';
import type { TraceDetails, Change, EventKind, Subject, TraceEvent } from './trace';

/**
 * An event that reads its values from the log; text and changes are created when they are read. It is a class because
 * objects with getters of their own would be many times as large.
 */
export class RecordedEvent implements TraceEvent {
  readonly id: number;
  readonly #log: EventLog;

  constructor(log: EventLog, id: number) {
    this.#log = log;
    this.id = id;
  }

  get time_ms(): number {
    return this.#log.timeOf(this.id);
  }

  get kind(): EventKind {
    return this.#log.kindOf(this.id);
  }

  get code(): EventCode {
    return this.#log.codeOf(this.id);
  }

  get action(): TimedAction | undefined {
    return this.#log.actions.get(this.id);
  }

  get subject(): Subject {
    return this.#log.subjectOf(this.id);
  }

  get from(): string | undefined {
    return this.#log.fromOf(this.id);
  }

  get to(): string | undefined {
    return this.#log.toOf(this.id);
  }

  get node(): string | undefined {
    return this.#log.nodeOf(this.id);
  }

  get cause(): number | null {
    return this.#log.causeOf(this.id);
  }

  get details(): TraceDetails | undefined {
    return this.#log.notesOf(this.id)?.details;
  }

  get placement(): PlacementRecord | undefined {
    return this.#log.notesOf(this.id)?.placement;
  }

  get text(): string {
    const words = this.#log.wordsOf(this.id);
    return typeof words === 'string' ? words : words(this);
  }

  get changes(): readonly Change[] {
    return this.#log.changesOf(this.id);
  }
}
