/** Records events. Every change of the visible state belongs to one. */

import type { CurrentState } from './current-state';
import type { EventCode } from './event-codes';
import { EventLog, type Wording } from './event-log';
import type { PlacementRecord } from './placements';
import { propertyIndex, type ClusterState, type MutableClusterState } from './state';
import type { SubjectNumbers } from './subject-table';
import type { TraceDetails, EventKind, StateProperty, StateValue, Subject } from './trace';

export type { Wording } from './event-log';

/** A new value of a property; not recorded if the property has that value already. */
export interface PropertyUpdate {
  readonly subject: Subject;
  readonly property: StateProperty;
  readonly value: StateValue;
}

export interface EventDraft {
  readonly kind: EventKind;
  readonly code: EventCode;
  readonly subject: Subject;
  readonly from?: string | undefined;
  readonly to?: string | undefined;
  readonly node?: string | undefined;
  readonly cause: number | null;
  readonly text: string | Wording;
  readonly details?: TraceDetails | undefined;
  readonly placement?: PlacementRecord | undefined;
  readonly sets?: readonly PropertyUpdate[] | undefined;
}

/** Called with each event about a subject; undefined if nothing follows the subject. */
export type OnEvent = (() => void) | undefined;

/** The only way to change the state of a run: every change belongs to an event. */
export interface Recorder {
  readonly state: ClusterState;
  readonly log: EventLog;
  /** Adds the event at this time with its changes; returns its id. All values are compared before any is changed. */
  record(time_ms: number, draft: EventDraft): number;
  /**
   * Adds an event without creating an object, for events that occur by the thousand: `addDetails` adds details to it,
   * and `set` changes. `subjectNumber` is that of the subject; `from`, `to` and `node` are numbers of words (`wordOf`),
   * `noWord` if there is none.
   */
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
  ): number;
  addDetails(details: TraceDetails | undefined, placement: PlacementRecord | undefined): void;
  /** `property` is its position, one of `propertyIndex`; `word` is the number of the new value. */
  set(subjectNumber: number, property: number, word: number): void;
  valueOf(subjectNumber: number, property: number): StateValue;
  /** Returns the value as the number of a word. */
  wordAt(subjectNumber: number, property: number): number;
  /** Returns the number of a value, the same each time: most values of events occur repeatedly. */
  wordOf(value: StateValue): number;
  /** Returns the number of a subject. */
  subjectNumberOf(subject: Subject): number;
}

/** It is a class because the engine calls it several times with each event. */
class RunRecorder implements Recorder {
  readonly log: EventLog;
  readonly state: CurrentState;
  readonly #followerOf: ((subject: Subject) => OnEvent) | undefined;

  constructor(present: CurrentState, followerOf: ((subject: Subject) => OnEvent) | undefined) {
    this.log = new EventLog(present);
    this.state = present;
    this.#followerOf = followerOf;
  }

  record(time_ms: number, draft: EventDraft): number {
    const { subject, details, placement, sets } = draft;
    this.#followerOf?.(subject)?.();
    const subjectNumber = this.log.numberOf(subject);
    const { words } = this.state;
    const [from, to, node] = [words.numberOf(draft.from), words.numberOf(draft.to), words.numberOf(draft.node)];
    const id = this.log.add(time_ms, draft.kind, draft.code, subjectNumber, from, to, node, draft.cause, draft.text);
    if (details || placement) this.log.addDetails(details, placement);
    if (sets) this.#change(sets);
    return id;
  }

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
    if (this.#followerOf) this.#tell(subjectNumber, this.#followerOf);
    return this.log.add(time_ms, kind, code, subjectNumber, from, to, node, cause, text);
  }

  addDetails(details: TraceDetails | undefined, placement: PlacementRecord | undefined): void {
    this.log.addDetails(details, placement);
  }

  set(subjectNumber: number, property: number, after: number): void {
    const { state, log } = this;
    const before = state.numberAt(subjectNumber, property);
    if (before === after) return;
    log.change(subjectNumber, property, before, after);
    state.put(subjectNumber, property, after);
  }

  valueOf(subjectNumber: number, property: number): StateValue {
    return this.state.valueOf(subjectNumber, property);
  }

  wordAt(subjectNumber: number, property: number): number {
    return this.state.numberAt(subjectNumber, property);
  }

  wordOf(value: StateValue): number {
    return this.state.words.numberOf(value);
  }

  subjectNumberOf(subject: Subject): number {
    return this.state.subjectNumbers.numberOf(subject);
  }

  #tell(subjectNumber: number, followerOf: (subject: Subject) => OnEvent): void {
    const subject = this.state.subjectNumbers.subjectAt(subjectNumber);
    if (subject) followerOf(subject)?.();
  }

  /** Records the values that differ from the state, then changes them. */
  #change(settings: readonly PropertyUpdate[]): void {
    const { state, log } = this;
    const all = settings.map(({ subject, property, value }) => {
      return {
        subjectNumber: state.subjectNumbers.numberOf(subject),
        place: propertyIndex[property],
        word: state.words.numberOf(value),
      };
    });
    for (const { subjectNumber, place, word } of all) {
      const before = state.numberAt(subjectNumber, place);
      if (before !== word) log.change(subjectNumber, place, before, word);
    }
    for (const { subjectNumber, place, word } of all) state.put(subjectNumber, place, word);
  }
}

/**
 * Creates the recorder of a run that begins with the state `present`. `followerOf` returns the listener for the events
 * of a subject. Ids count from 1.
 */
export function createRecorder(present: CurrentState, followerOf?: (subject: Subject) => OnEvent): Recorder {
  return new RunRecorder(present, followerOf);
}

/** Returns a subject of a guest cluster as the whole run names it: with the name of the guest cluster. */
function inGuest(guest: string, subject: Subject): Subject {
  return subject.kind === 'cluster'
    ? { kind: 'guest_cluster', name: guest }
    : { kind: subject.kind, name: subject.name, cluster: guest };
}

/** Returns the state as the run of the guest cluster sees it. */
function readGuest(guest: string, state: ClusterState): ClusterState {
  return {
    get: (kind, name, property) => {
      const subject = inGuest(guest, { kind, name });
      return state.get(subject.kind, subject.name, property, subject.cluster);
    },
  };
}

/** Returns a writable view of the guest cluster's part of the state. */
export function guestViewOf(guest: string, state: MutableClusterState): MutableClusterState {
  return {
    ...readGuest(guest, state),
    set: (subject, property, value) => {
      state.set(inGuest(guest, subject), property, value);
    },
  };
}

/** Keeps only the name and the text: the log of a run keeps this function, and must not keep the engine with it. */
function prefixedWording(guest: string, text: Wording): Wording {
  return (event) => `${guest}: ${text(event)}`;
}

/** Records the events of a guest cluster in the log of the whole run, with the name of the guest cluster. */
class GuestRecorder implements Recorder {
  readonly state: ClusterState;
  readonly log: EventLog;
  readonly #guest: string;
  readonly #whole: Recorder;
  readonly #subjectNumbers: SubjectNumbers;
  /** Numbers of subjects in the whole run, by their numbers in the guest cluster. */
  readonly #numbers: number[] = [];
  readonly #wordings = new Map<Wording, Wording>();

  constructor(guest: string, subjectNumbers: SubjectNumbers, whole: Recorder) {
    this.#guest = guest;
    this.#subjectNumbers = subjectNumbers;
    this.#whole = whole;
    this.log = whole.log;
    this.state = readGuest(guest, whole.state);
  }

  record(time_ms: number, draft: EventDraft): number {
    const { sets } = draft;
    const subject = inGuest(this.#guest, draft.subject);
    const from = this.#leftBy(subject, draft.from);
    const text = this.#prefixed(draft.text);
    const own = sets?.map(({ subject: of, property, value }) => ({
      subject: inGuest(this.#guest, of),
      property,
      value,
    }));
    return this.#whole.record(time_ms, { ...draft, subject, from, text, sets: own });
  }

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
    return this.#whole.add(
      time_ms,
      kind,
      code,
      this.#inWhole(subjectNumber),
      from,
      to,
      node,
      cause,
      this.#prefixed(text),
    );
  }

  addDetails(details: EventDraft['details'], placement: EventDraft['placement']): void {
    this.#whole.addDetails(details, placement);
  }

  set(subjectNumber: number, property: number, word: number): void {
    this.#whole.set(this.#inWhole(subjectNumber), property, word);
  }

  valueOf(subjectNumber: number, property: number): StateValue {
    return this.#whole.valueOf(this.#inWhole(subjectNumber), property);
  }

  wordAt(subjectNumber: number, property: number): number {
    return this.#whole.wordAt(this.#inWhole(subjectNumber), property);
  }

  wordOf(value: StateValue): number {
    return this.#whole.wordOf(value);
  }

  subjectNumberOf(subject: Subject): number {
    return this.#subjectNumbers.numberOf(subject);
  }

  #inWhole(subjectNumber: number): number {
    const known = this.#numbers[subjectNumber];
    if (known !== undefined) return known;
    const subject = this.#subjectNumbers.subjectAt(subjectNumber) ?? { kind: 'cluster', name: this.#guest };
    const number = this.#whole.subjectNumberOf(inGuest(this.#guest, subject));
    this.#numbers[subjectNumber] = number;
    return number;
  }

  /** A guest cluster that was available leaves that state, not the state *running*. */
  #leftBy({ kind, name, cluster }: Subject, from: string | undefined): string | undefined {
    if (kind !== 'guest_cluster' || from === undefined) return from;
    return String(this.#whole.state.get(kind, name, 'state', cluster) ?? from);
  }

  #prefixed(text: string | Wording): string | Wording {
    if (typeof text === 'string') return `${this.#guest}: ${text}`;
    const known = this.#wordings.get(text);
    if (known) return known;
    const wording = prefixedWording(this.#guest, text);
    this.#wordings.set(text, wording);
    return wording;
  }
}

/** Returns a recorder for the run of a guest cluster; `subjectNumbers` are those of its run. */
export function recordGuest(guest: string, subjectNumbers: SubjectNumbers, recorder: Recorder): Recorder {
  return new GuestRecorder(guest, subjectNumbers, recorder);
}
