/** The value of each property of each subject, at any event of a run. */

import { InternTable } from './columns';
import type { EventLog } from './event-log';
import type { Change, StateProperty, StateValue, Subject, SubjectKind, Run } from './trace';

/**
 * The state of a cluster at a point in time: a value for each property of each subject. It only changes by applying
 * or undoing changes, so the state at a step is the same from both directions.
 */
export interface ClusterState {
  /**
   * Returns the value of a property; null if it was never set. Names are case-insensitive. `cluster` names the guest
   * cluster of a node or witness; all other names are unique.
   */
  get(kind: SubjectKind, name: string, property: StateProperty, cluster?: string): StateValue;
  /**
   * Returns the subjects that may differ from another point in time of the same run; undefined if that is unknown, or
   * if there are so many that asking for all is as fast.
   */
  changedSince?(other: ClusterState): readonly Subject[] | undefined;
}

export interface MutableClusterState extends ClusterState {
  set(subject: Subject, property: StateProperty, value: StateValue): void;
}

/** The position of each property. */
export const propertyIndex = {
  state: 0,
  owner: 1,
  status: 2,
  reason: 3,
  votes: 4,
  present: 5,
  needed: 6,
  reachable: 7,
  on: 8,
} as const satisfies Readonly<Record<StateProperty, number>>;

/** Properties by position. */
export const propertyNames = Object.keys(propertyIndex) as readonly StateProperty[];

/** The properties of one subject by position; null for those without a value. */
export type Properties = StateValue[];

/** Returns the properties of a subject that has no values yet. */
export function noProperties(): Properties {
  return [null, null, null, null, null, null, null, null, null];
}

/** Kinds whose names a guest cluster may share with the host cluster. */
const namedAnew: ReadonlySet<SubjectKind> = new Set<SubjectKind>(['node', 'witness']);

/** Values for subjects, by kind and name. */
interface SubjectTable<T> {
  readonly find: (kind: SubjectKind, name: string, cluster: string | undefined) => T | undefined;
  /** Like `find`, without keeping what the source returns. */
  readonly peek: (kind: SubjectKind, name: string, cluster: string | undefined) => T | undefined;
  /** Returns the value for a subject; creates it if there is none. */
  readonly of: (subject: Subject) => T;
}

/** Returns a value that is not in the table yet, by kind and name in lower case. */
export type ValueSource<T> = (kind: SubjectKind, key: string) => T | undefined;

/**
 * Creates an empty table. A value found under a name in lower case is also kept under the spellings that were used.
 * What `source` returns is kept when it is first needed.
 */
export function createTable<T>(make: (subject: Subject) => T, source?: ValueSource<T>): SubjectTable<T> {
  const kinds = new Map<SubjectKind, Map<string, T>>();
  const findIn = (names: Map<string, T>, key: string): T | undefined => {
    const exact = names.get(key);
    if (exact) return exact;
    const found = names.get(key.toLowerCase());
    if (found) names.set(key, found);
    return found;
  };
  const namesOf = (kind: SubjectKind): Map<string, T> => {
    const known = kinds.get(kind);
    if (known) return known;
    const names = new Map<string, T>();
    kinds.set(kind, names);
    return names;
  };
  const keep = (names: Map<string, T>, key: string, one: T): T => {
    names.set(key.toLowerCase(), one);
    names.set(key, one);
    return one;
  };
  const keyOf = (kind: SubjectKind, name: string, cluster: string | undefined): string =>
    cluster !== undefined && namedAnew.has(kind) ? `${cluster}\n${name}` : name;
  return {
    find: (kind, name, cluster) => {
      const key = keyOf(kind, name, cluster);
      const names = namesOf(kind);
      const found = findIn(names, key);
      if (found || !source) return found;
      const taken = source(kind, key.toLowerCase());
      if (taken) keep(names, key, taken);
      return taken;
    },
    peek: (kind, name, cluster) => {
      const key = keyOf(kind, name, cluster);
      return findIn(namesOf(kind), key) ?? source?.(kind, key.toLowerCase());
    },
    of: (subject) => {
      const { kind, name, cluster } = subject;
      const names = namesOf(kind);
      const key = keyOf(kind, name, cluster);
      return findIn(names, key) ?? keep(names, key, source?.(kind, key.toLowerCase()) ?? make(subject));
    },
  };
}

/** A state that gives access to all properties of a subject at once. */
interface SubjectState extends MutableClusterState {
  readonly find: SubjectTable<Properties>['find'];
  /** Returns the properties of a subject, for reading and writing. */
  readonly of: SubjectTable<Properties>['of'];
  readonly peek: SubjectTable<Properties>['peek'];
}

function stateOver(
  find: SubjectState['find'],
  of: SubjectState['of'],
  peek: SubjectState['find'] = find,
): SubjectState {
  return {
    find,
    of,
    peek,
    get: (kind, name, property, cluster) => peek(kind, name, cluster)?.[propertyIndex[property]] ?? null,
    set: (subject, property, value) => {
      of(subject)[propertyIndex[property]] = value;
    },
  };
}

/** Creates a state without values, except for what `source` returns for a subject when it is first needed. */
export function emptyState(source?: ValueSource<Properties>): SubjectState {
  const { find, of, peek } = createTable(noProperties, source);
  return stateOver(find, of, peek);
}

function isSubjectState(state: ClusterState): state is SubjectState {
  return 'find' in state && 'of' in state;
}

function copyOf(state: ClusterState, { kind, name, cluster }: Subject): Properties {
  return propertyNames.map((property) => state.get(kind, name, property, cluster));
}

/** Returns all properties of a subject by position, for reading only. */
function propertiesOf(state: ClusterState, subject: Subject): Readonly<Properties> {
  if (!isSubjectState(state)) return copyOf(state, subject);
  return state.peek(subject.kind, subject.name, subject.cluster) ?? noProperties();
}

/** Creates a state that begins as `base` and changes on its own; `base` must not change. Only subjects that are written are copied. */
export function overlay(base: ClusterState): SubjectState {
  if (!isSubjectState(base)) {
    const { find, of } = createTable((subject) => copyOf(base, subject));
    const read: SubjectState['find'] = (kind, name, cluster) =>
      find(kind, name, cluster) ?? copyOf(base, { kind, name, ...(cluster === undefined ? {} : { cluster }) });
    return stateOver(read, of);
  }
  const copies = new Map<Properties, Properties>();
  const others = createTable(noProperties);
  return stateOver(
    (kind, name, cluster) => {
      const own = base.find(kind, name, cluster);
      return own ? (copies.get(own) ?? own) : others.find(kind, name, cluster);
    },
    (subject) => {
      const own = base.find(subject.kind, subject.name, subject.cluster);
      if (!own) return others.of(subject);
      const known = copies.get(own) ?? [...own];
      copies.set(own, known);
      return known;
    },
  );
}

/** Applies changes to a state. Time: proportional to their number. */
export function applyChanges(state: MutableClusterState, changes: readonly Change[]): void {
  for (const change of changes) state.set(change.subject, change.property, change.after);
}

/** Returns the state at the end of a run, or after some of its events. Time: proportional to the changes of its events. */
export function endState(run: Pick<Run, 'events' | 'initial'> & Partial<Pick<Run, 'final'>>): ClusterState {
  if (run.final) return run.final;
  const state = overlay(run.initial);
  for (const { changes } of run.events) applyChanges(state, changes);
  return state;
}

interface Numbered {
  readonly number: number;
}

/**
 * The subjects of all runs over a design, each with the same number in every run: values for a subject are found by
 * its number, not by its name.
 */
export class SubjectNumbers {
  readonly #subjects: Subject[] = [];
  readonly #table = createTable((subject): Numbered => ({ number: this.#subjects.push(subject) - 1 }));

  get size(): number {
    return this.#subjects.length;
  }

  /** Returns the number of a subject, in any spelling; a new one if it has none. */
  numberOf(subject: Subject): number {
    return this.#table.of(subject).number;
  }

  /** Returns the number of a subject; undefined if it has none. */
  find(kind: SubjectKind, name: string, cluster: string | undefined): number | undefined {
    return this.#table.find(kind, name, cluster)?.number;
  }

  /** Returns the subject of a number, in its first spelling. */
  subjectAt(number: number): Subject | undefined {
    return this.#subjects[number];
  }
}

/** The number of `undefined`: an event does not have this value. */
export const noWord = 0;

/** The number of `null`: a subject does not have this property. */
export const noValue = 1;

/** Marks values that were not read yet: no property has the value `undefined`. */
const notRead = noWord;

/**
 * The current state of a run: a number for each subject, in one array for each property. The garbage collector does
 * not scan these arrays, and the few that change often fit into the processor's cache. After a run the state can be
 * reset to the start and used for the next one.
 */
export class CurrentState implements ClusterState {
  /** The interned values of properties and events. They are called words: there are few, and they occur repeatedly. */
  readonly words = new InternTable<StateValue | undefined>();
  readonly #initial: ClusterState;
  #numbers = propertyNames.map(() => new Int32Array(0));
  /** The numbers at the beginning of the run. */
  #atStart = this.#numbers;

  /** `initial` is the state at the beginning of a run; it is read when a subject is first needed. */
  constructor(
    initial: ClusterState,
    readonly subjectNumbers: SubjectNumbers,
  ) {
    this.#initial = initial;
    for (const value of [undefined, null]) this.words.numberOf(value);
  }

  /** Returns the value of a property of a subject, by their numbers; null if there is none. */
  valueOf(subjectNumber: number, property: number): StateValue {
    return this.words.valueOf(this.numberAt(subjectNumber, property)) ?? null;
  }

  /** Returns the value as the number of a word. */
  numberAt(subjectNumber: number, property: number): number {
    const known = this.#numbers[property]?.[subjectNumber];
    return known === undefined || known === notRead ? this.#ask(subjectNumber, property) : known;
  }

  /** Sets a property to the word of this number. */
  put(subjectNumber: number, property: number, word: number): void {
    const column = this.#numbers[property];
    if (column) column[subjectNumber] = word;
  }

  get(kind: SubjectKind, name: string, property: StateProperty, cluster?: string): StateValue {
    const subjectNumber = this.subjectNumbers.find(kind, name, cluster);
    return subjectNumber === undefined
      ? this.#initial.get(kind, name, property, cluster)
      : this.valueOf(subjectNumber, propertyIndex[property]);
  }

  /** Undoes all changes in the log of the run. Time: proportional to the number of changes or of subjects, whichever is smaller. */
  takeBack(log: EventLog): void {
    if (log.changes > this.subjectNumbers.size)
      this.#atStart.forEach((column, place) => this.#numbers[place]?.set(column));
    else
      log.eachChangeBack((subjectNumber, property, before) => {
        this.put(subjectNumber, property, before);
      });
  }

  #ask(subjectNumber: number, property: number): number {
    if (this.#numbers[property]?.[subjectNumber] === undefined) this.#grow();
    const subject = this.subjectNumbers.subjectAt(subjectNumber);
    for (const [place, value] of (subject ? propertiesOf(this.#initial, subject) : []).entries()) {
      const word = this.words.numberOf(value);
      this.put(subjectNumber, place, word);
      const column = this.#atStart[place];
      if (column) column[subjectNumber] = word;
    }
    return this.#numbers[property]?.[subjectNumber] ?? notRead;
  }

  /** Subjects may be added during a run, so there is space for more. */
  #grow(): void {
    const grown = (column: Int32Array): Int32Array<ArrayBuffer> => {
      const longer = new Int32Array(Math.ceil(1.25 * this.subjectNumbers.size));
      longer.set(column);
      return longer;
    };
    this.#numbers = this.#numbers.map(grown);
    this.#atStart = this.#atStart.map(grown);
  }
}
