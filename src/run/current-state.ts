/** The state that the simulation reads and changes during a run, stored as numbers. */

import { InternTable } from './columns';
import type { EventLog } from './event-log';
import { propertiesOf, propertyIndex, propertyNames, type ClusterState } from './state';
import type { SubjectNumbers } from './subject-table';
import type { StateProperty, StateValue, SubjectKind } from './trace';

/**
 * Events store states and node names as numbers (see `CurrentState.words`). This one marks a field that an event leaves
 * empty, such as the node of a role without an owner. It stands for `undefined`.
 */
export const noWord = 0;

/** Marks a property that is not set. It stands for `null`. */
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
  undoChanges(log: EventLog): void {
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
