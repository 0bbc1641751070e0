/** Tables with an entry for each subject of a run, found by kind and name in any spelling. */

import type { Subject, SubjectKind } from './trace';

/** Kinds whose names a guest cluster may share with the host cluster. */
const kindsNamedPerCluster: ReadonlySet<SubjectKind> = new Set<SubjectKind>(['node', 'witness']);

/** Values for subjects, by kind and name. */
export interface SubjectTable<T> {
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
  /** The last value of each kind that was peeked at: a reader asks for one property after the other. */
  const peeked = new Map<SubjectKind, { readonly key: string; readonly value: T }>();
  const keep = (names: Map<string, T>, key: string, one: T): T => {
    if (peeked.size > 0) peeked.clear();
    names.set(key.toLowerCase(), one);
    return one;
  };
  const keyOf = (kind: SubjectKind, name: string, cluster: string | undefined): string =>
    cluster !== undefined && kindsNamedPerCluster.has(kind) ? `${cluster}\n${name}` : name;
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
      const last = peeked.get(kind);
      if (last?.key === key) return last.value;
      const value = findIn(namesOf(kind), key) ?? source?.(kind, key.toLowerCase());
      if (value) peeked.set(kind, { key, value });
      return value;
    },
    of: (subject) => {
      const { kind, name, cluster } = subject;
      const names = namesOf(kind);
      const key = keyOf(kind, name, cluster);
      return findIn(names, key) ?? keep(names, key, source?.(kind, key.toLowerCase()) ?? make(subject));
    },
  };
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
