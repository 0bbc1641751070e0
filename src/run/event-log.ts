/** The events of a run and their changes, kept as numbers. */

import { countWhile, NumberTable, ObjectList, InternTable, rowsInBlock } from './columns';
import type { CurrentState } from './current-state';
import { eventCodes, type EventCode } from './event-codes';
import type { TimedAction } from './input';
import type { PlacementRecord } from './placements';
import { RecordedEvent } from './recorded-event';
import { propertyIndex, propertyNames, type ClusterState } from './state';
import type { SubjectNumbers } from './subject-table';
import type { TraceDetails, Change, Choice, EventKind, StateValue, Subject, TraceEvent } from './trace';

/** The text of events of one sort, created from the event when it is read, which most never are. */
export type Wording = (event: Pick<TraceEvent, 'subject' | 'node' | 'to'>) => string;

/** Details of an event; most have none. */
interface Notes {
  readonly details: TraceDetails | undefined;
  readonly placement: PlacementRecord | undefined;
}

/** The period from one instant with events to the next, and its state. The state object changes with the next period. */
interface StatePeriod {
  readonly from_ms: number;
  /** Infinity for the last period. */
  readonly to_ms: number;
  readonly state: ClusterState;
  /** The id of the last event before it. */
  readonly lastEvent: number;
}

/** No cause, in a column of numbers: an event is never its own cause. */
const noCause = 0;

/** All kinds of events, by their number. */
const kinds: readonly EventKind[] = [
  'resource',
  'group',
  'workload',
  'placement',
  'disk',
  'membership',
  'node',
  'quorum',
  'network',
  'storage',
  'action',
  'expectation',
];

/** How many numbers are reserved for kinds; those of events about `others` follow. */
const kindPlaces = 16;

/** The previous state and the kind share a number, which stays small because there are few states. */
const kindsInFrom = 2 * kindPlaces;

/**
 * The columns of an event. Numbers are small, so that two bytes are enough: a cause is stored as the distance to it,
 * and the first change is counted from the beginning of the block.
 */
const field = {
  instant: 0,
  subjectNumber: 1,
  from: 2,
  to: 3,
  node: 4,
  text: 5,
  cause: 6,
  firstChange: 7,
  code: 8,
} as const;

/** The columns of a change. */
const part = { subjectNumber: 0, property: 1, before: 2, after: 3 } as const;

function textIn(value: StateValue | undefined): string | undefined {
  return typeof value === 'string' ? value : undefined;
}

/**
 * The events of a run and their changes. A long run has hundreds of thousands: columns of numbers need a fraction of
 * the memory and time of objects. `all` returns events as objects that look their values up here.
 */
export class EventLog {
  readonly #words: InternTable<StateValue | undefined>;
  readonly #subjectNumbers: SubjectNumbers;
  /** Subjects that the design does not declare, or not with this spelling. */
  readonly #others: Subject[] = [];
  readonly #texts = new InternTable<string | Wording>();
  /** The times at which events happened, ms. */
  readonly #instants: number[] = [];
  readonly #events = new NumberTable(Object.keys(field).length);
  /** How many changes there were at the beginning of each block of events. */
  readonly #changesBefore: number[] = [];
  readonly #changes = new NumberTable(Object.keys(part).length);
  /** Ids of the events with details, ascending, and the details. */
  readonly #noted = new NumberTable(1);
  readonly #details = new ObjectList<Notes['details']>();
  readonly #placements = new ObjectList<Notes['placement']>();
  /** The actions, by the ids of their events. */
  readonly actions = new Map<number, TimedAction>();
  readonly choices: Choice[] = [];
  readonly #all: TraceEvent[] = [];
  #isFull = true;

  /** `words` is the table of interned values that the log shares with the state. */
  constructor({ subjectNumbers, words }: Pick<CurrentState, 'subjectNumbers' | 'words'>) {
    this.#subjectNumbers = subjectNumbers;
    this.#words = words;
  }

  /** Leaves out texts and details from now on: most of the memory of a run, and of the time that collecting it takes. */
  keepOnlyChanges(): void {
    this.#isFull = false;
  }

  /** Whether events keep their texts and details. */
  get isFull(): boolean {
    return this.#isFull;
  }

  /** Number of events so far, which is the id of the last. */
  get length(): number {
    return this.#events.length;
  }

  /** Number of changes made by the events so far. */
  get changes(): number {
    return this.#changes.length;
  }

  /** Returns the number of a subject; a negative one if the design does not declare it. */
  numberOf(subject: Subject): number {
    const { kind, name, cluster } = subject;
    const subjectNumber = this.#subjectNumbers.find(kind, name, cluster);
    return subjectNumber !== undefined && this.#subjectNumbers.subjectAt(subjectNumber)?.name === name
      ? subjectNumber
      : -this.#others.push(subject);
  }

  /** Adds an event about a subject (`numberOf`); returns its id. `from`, `to` and `node` are numbers of words. */
  add(
    time_ms: number,
    kind: EventKind,
    code: EventCode,
    subjectNumber: number,
    from: number,
    to: number,
    node: number,
    cause: number | null,
    text: string | Wording,
  ): number {
    const instants = this.#instants;
    if (instants.length === 0 || instants[instants.length - 1] !== time_ms) instants.push(time_ms);
    const events = this.#events;
    const id = events.length + 1;
    const changes = this.#changes.length;
    if (events.length % rowsInBlock === 0) this.#changesBefore.push(changes);
    const instant = instants.length - 1;
    const subject = subjectNumber < 0 ? -subjectNumber - 1 : subjectNumber;
    const place = kinds.indexOf(kind) + (subjectNumber < 0 ? kindPlaces : 0);
    // Texts that name a subject rarely occur twice: looking them up would take longer than keeping each.
    const words = !this.#isFull ? 0 : typeof text === 'string' ? this.#texts.add(text) : this.#texts.numberOf(text);
    const left = from * kindsInFrom + place;
    const back = cause === null || cause === 0 ? noCause : id - cause;
    const firstChange = changes - (this.#changesBefore[this.#changesBefore.length - 1] ?? 0);
    events.add(instant | subject | left | to | node | words | back | firstChange);
    events.put(field.instant, instant);
    events.put(field.subjectNumber, subject);
    events.put(field.from, left);
    events.put(field.to, to);
    events.put(field.node, node);
    events.put(field.text, words);
    events.put(field.cause, back);
    events.put(field.firstChange, firstChange);
    events.put(field.code, eventCodes.indexOf(code));
    return id;
  }

  /** Adds details to the last event. */
  addDetails(details: Notes['details'], placement: Notes['placement']): void {
    if (!this.#isFull) return;
    this.#noted.add(this.length);
    this.#noted.put(0, this.length);
    this.#details.push(details);
    this.#placements.push(placement);
  }

  /** Adds a change to the last event; both values as numbers of words. */
  change(subjectNumber: number, property: number, before: number, after: number): void {
    const changes = this.#changes;
    changes.add(subjectNumber | property | before | after);
    changes.put(part.subjectNumber, subjectNumber);
    changes.put(part.property, property);
    changes.put(part.before, before);
    changes.put(part.after, after);
  }

  timeOf(id: number): number {
    return this.#instants[this.#events.at(id - 1, field.instant) ?? 0] ?? 0;
  }

  kindOf(id: number): EventKind {
    return kinds[(this.#events.at(id - 1, field.from) ?? 0) % kindPlaces] ?? 'node';
  }

  codeOf(id: number): EventCode {
    return eventCodes[this.#events.at(id - 1, field.code) ?? 0] ?? 'unknown';
  }

  subjectOf(id: number): Subject {
    const subjectNumber = this.#events.at(id - 1, field.subjectNumber) ?? 0;
    const isOther = (this.#events.at(id - 1, field.from) ?? 0) % kindsInFrom >= kindPlaces;
    return (isOther ? this.#others[subjectNumber] : this.subjectAt(subjectNumber)) ?? { kind: 'cluster', name: '' };
  }

  fromOf(id: number): string | undefined {
    return textIn(this.#words.valueOf(Math.floor((this.#events.at(id - 1, field.from) ?? 0) / kindsInFrom)));
  }

  toOf(id: number): string | undefined {
    return this.#wordAt(id, field.to);
  }

  nodeOf(id: number): string | undefined {
    return this.#wordAt(id, field.node);
  }

  causeOf(id: number): number | null {
    const back = this.#events.at(id - 1, field.cause) ?? noCause;
    return back === noCause ? null : id - back;
  }

  wordsOf(id: number): string | Wording {
    return this.#texts.valueOf(this.#events.at(id - 1, field.text)) ?? '';
  }

  notesOf(id: number): Notes | undefined {
    const position = this.#noted.find(0, id);
    return position === undefined
      ? undefined
      : { details: this.#details.at(position), placement: this.#placements.at(position) };
  }

  /** Returns the changes of an event in order, as a new array each time. */
  changesOf(id: number): readonly Change[] {
    const changes: Change[] = [];
    const end = this.#firstChangeOf(id + 1);
    for (let index = this.#firstChangeOf(id); index < end; index += 1) {
      const subject = this.subjectAt(this.#changes.at(index, part.subjectNumber));
      const property = propertyNames[this.#changes.at(index, part.property) ?? 0];
      if (!subject || !property) continue;
      changes.push({
        subject,
        property,
        before: this.#words.valueOf(this.#changes.at(index, part.before)) ?? null,
        after: this.#words.valueOf(this.#changes.at(index, part.after)) ?? null,
      });
    }
    return changes;
  }

  /** Returns the subject of a number. */
  subjectAt(subjectNumber: number | undefined): Subject | undefined {
    return subjectNumber === undefined ? undefined : this.#subjectNumbers.subjectAt(subjectNumber);
  }

  /** Visits all changes of two properties, by their positions, without creating objects for them. */
  eachChangeOf(
    [one, other]: readonly [number, number],
    call: (id: number, subjectNumber: number, property: number, before: StateValue, after: StateValue) => void,
  ): void {
    const changes = this.#changes;
    let id = 0;
    let end = 0;
    for (let index = 0; index < changes.length; index += 1) {
      while (index >= end) {
        id += 1;
        end = this.#firstChangeOf(id + 1);
      }
      const property = changes.at(index, part.property);
      if (property !== one && property !== other) continue;
      const before = this.#words.valueOf(changes.at(index, part.before)) ?? null;
      const after = this.#words.valueOf(changes.at(index, part.after)) ?? null;
      call(id, changes.at(index, part.subjectNumber) ?? 0, property, before, after);
    }
  }

  /**
   * Visits the changes after one event and up to another. `place` is a number for a property of a subject, and the values
   * are numbers of words.
   */
  eachChangeBetween(from: number, to: number, call: (place: number, before: number, after: number) => void): void {
    const changes = this.#changes;
    const end = this.#firstChangeOf(to + 1);
    for (let index = this.#firstChangeOf(from + 1); index < end; index += 1)
      call(this.#placeOfChange(index), changes.at(index, part.before) ?? 0, changes.at(index, part.after) ?? 0);
  }

  #placeOfChange(index: number): number {
    const changes = this.#changes;
    return (
      (changes.at(index, part.subjectNumber) ?? 0) * propertyNames.length + (changes.at(index, part.property) ?? 0)
    );
  }

  /** Returns the state after all events. Time: proportional to their changes, and less than applying them one by one. */
  stateAfter(initial: ClusterState): ClusterState {
    const words = new Map<number, number>();
    this.#apply(words, 0, this.#changes.length);
    return this.#stateWith(words, initial);
  }

  /**
   * Returns the state after all events of each instant, beginning with 0 ms. The times of events never decrease.
   * `onRead` gets the place of each property that is read from these states.
   */
  *periods(initial: ClusterState, onRead?: (place: number) => void): Generator<StatePeriod> {
    const words = new Map<number, number>();
    const state = this.#stateWith(words, initial, onRead);
    for (let from_ms = 0, applied = 0; from_ms < Infinity;) {
      const now = from_ms;
      const next = countWhile(this.length, (index) => this.timeOf(index + 1) <= now) + 1;
      const end = this.#firstChangeOf(next);
      this.#apply(words, applied, end);
      const to_ms = next <= this.length ? this.timeOf(next) : Infinity;
      yield { from_ms, to_ms, state, lastEvent: next - 1 };
      [from_ms, applied] = [to_ms, end];
    }
  }

  /** Returns a function that gives the state after a number of events. The numbers must never decrease. */
  replay(initial: ClusterState): (step: number) => ClusterState {
    const words = new Map<number, number>();
    const state = this.#stateWith(words, initial);
    let applied = 0;
    return (step) => {
      const end = this.#firstChangeOf(step + 1);
      this.#apply(words, applied, end);
      applied = end;
      return state;
    };
  }

  /** Writes the new values of the changes from `first` to before `end` into `words`, by subject and property. */
  #apply(words: Map<number, number>, first: number, end: number): void {
    for (let index = first; index < end; index += 1)
      words.set(this.#placeOfChange(index), this.#changes.at(index, part.after) ?? 0);
  }

  /** Returns a state that has the values in `words`, and otherwise those of `initial`. */
  #stateWith(
    words: ReadonlyMap<number, number>,
    initial: ClusterState,
    onRead?: (place: number) => void,
  ): ClusterState {
    return {
      get: (kind, name, property, cluster) => {
        const number = this.#subjectNumbers.find(kind, name, cluster);
        if (number === undefined) return initial.get(kind, name, property, cluster);
        const place = number * propertyNames.length + propertyIndex[property];
        onRead?.(place);
        const word = words.get(place);
        return word === undefined ? initial.get(kind, name, property, cluster) : (this.#words.valueOf(word) ?? null);
      },
      changedSince: (other) => {
        if (other !== initial) return undefined;
        const numbers = new Set([...words.keys()].map((place) => Math.floor(place / propertyNames.length)));
        return [...numbers].map((number) => this.subjectAt(number)).filter((subject) => subject !== undefined);
      },
    };
  }

  /** Visits all changes, the last first, with the previous value as the number of a word. */
  eachChangeBack(call: (subjectNumber: number, property: number, before: number) => void): void {
    const changes = this.#changes;
    for (let index = changes.length - 1; index >= 0; index -= 1) {
      call(
        changes.at(index, part.subjectNumber) ?? 0,
        changes.at(index, part.property) ?? 0,
        changes.at(index, part.before) ?? 0,
      );
    }
  }

  /** Returns the position of the first change of an event; for the event after the last, the number of changes. */
  #firstChangeOf(id: number): number {
    const place = this.#events.at(id - 1, field.firstChange);
    return place === undefined
      ? this.#changes.length
      : place + (this.#changesBefore[Math.floor((id - 1) / rowsInBlock)] ?? 0);
  }

  #wordAt(id: number, column: number): string | undefined {
    return textIn(this.#words.valueOf(this.#events.at(id - 1, column)));
  }

  /** Returns the id of the last event whose subject passes the test; null if there is none. */
  lastAbout(test: (subject: Subject) => boolean): number | null {
    for (let id = this.length; id > 0; id -= 1) if (test(this.subjectOf(id))) return id;
    return null;
  }

  /** Returns the events so far, in order; the same array each time. */
  all(): readonly TraceEvent[] {
    for (let id = this.#all.length + 1; id <= this.length; id += 1) this.#all.push(new RecordedEvent(this, id));
    return this.#all;
  }
}
