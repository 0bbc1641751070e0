/** The history of a run: looks up the state at any step without replaying its events. */

import { memoizeSlices, memoizePairs } from '../util/memoize';
import { runToEnd } from '../util/slices';
import { countWhile } from './columns';
import { isSameAction } from './input';
import type { ClusterState } from './state';
import type { Run, StateProperty, StateValue, Subject, SubjectKind, TraceEvent } from './trace';

/** An index of all state changes in a run. Going to a step takes the same time at any distance. */
export interface History {
  /** Returns the state after `step` events. The returned object never changes. */
  at(step: number): ClusterState;
  /**
   * Returns the ids of the events that changed a property, or any property of the subject if none is given, in
   * ascending order.
   */
  changesOf(subject: Subject, property?: StateProperty): readonly number[];
}

/** The values of one property. Each is valid from the step at the same index. */
interface ValueHistory {
  readonly steps: number[];
  readonly values: StateValue[];
}

type Courses = Map<StateProperty, ValueHistory>;

/** Nodes and witnesses of a guest cluster can have the same names as those of the host cluster. */
const reusedNames: ReadonlySet<SubjectKind> = new Set<SubjectKind>(['node', 'witness']);

function keyOf(name: string, kind: SubjectKind, cluster: string | undefined): string {
  return cluster !== undefined && reusedNames.has(kind) ? `${cluster}\n${name}` : name;
}

/** Counts the numbers that are at most `limit`. `ascending` must be sorted. */
export function countUpTo(ascending: readonly number[], limit: number): number {
  return countWhile(ascending.length, (place) => (ascending[place] ?? 0) <= limit);
}

/** The state changes of one element. */
interface ElementHistory {
  readonly courses: Courses;
  /** Cache of the values before the first event: diagrams request those of thousands of elements at each step. */
  readonly first: Partial<Record<StateProperty, StateValue>>;
}

interface Index {
  /** Returns the changes of an element, which are empty if no event has changed it. */
  find(kind: SubjectKind, name: string, cluster: string | undefined): ElementHistory;
  of(subject: Subject): Courses;
}

function createIndex(): Index {
  const kinds = new Map<SubjectKind, Map<string, ElementHistory>>();
  const bySubject = new Map<Subject, Courses>();
  const namesOf = (kind: SubjectKind): Map<string, ElementHistory> => {
    const found = kinds.get(kind);
    if (found) return found;
    const names = new Map<string, ElementHistory>();
    kinds.set(kind, names);
    return names;
  };
  const find: Index['find'] = (kind, name, cluster) => {
    const names = namesOf(kind);
    const key = keyOf(name, kind, cluster);
    const exact = names.get(key);
    if (exact) return exact;
    const lower = key.toLowerCase();
    const found = names.get(lower) ?? { courses: new Map<StateProperty, ValueHistory>(), first: {} };
    // Also store it under this spelling, so that the next lookup needs no conversion to lower case.
    names.set(key, found);
    names.set(lower, found);
    return found;
  };
  return {
    find,
    of: (subject) => {
      const courses = bySubject.get(subject) ?? find(subject.kind, subject.name, subject.cluster).courses;
      bySubject.set(subject, courses);
      return courses;
    },
  };
}

function merged(courses: Courses): readonly number[] {
  const all = new Set([...courses.values()].flatMap(({ steps }) => steps));
  return [...all].sort((one, other) => one - other);
}

/** Number of events to index before other requests can run; takes a few milliseconds. */
const eventsInSlice = 4000;

/** If more events than this are between two steps, a diagram reads all states again. */
const eventsApart = 2000;

type Indexed = Pick<Run, 'events' | 'initial'> & Partial<Pick<Run, 'outages'>>;

/** Returns the subjects that changed between two steps, or undefined if there are too many events. */
function subjectsBetween(events: Indexed['events'], one: number, other: number): readonly Subject[] | undefined {
  const [from, to] = one < other ? [one, other] : [other, one];
  if (to - from > eventsApart) return undefined;
  return events.slice(from, to).flatMap(({ changes }) => changes.map(({ subject }) => subject));
}

/** No event is about an application: it changes with those that begin and end its outages. */
function changesOfApplication({ outages = [] }: Indexed, name: string): readonly number[] {
  return outages
    .filter(({ subject }) => subject.kind === 'application' && subject.name === name)
    .flatMap(({ began, ended }) => [began, ended].filter((step) => step !== null));
}

function historyIn(index: Index, run: Indexed): History {
  const { events, initial } = run;
  const steps = new WeakMap<ClusterState, number>();
  return {
    at: (step) => {
      const state: ClusterState = {
        get: (kind, name, property, cluster) => {
          const { courses, first } = index.find(kind, name, cluster);
          const course = courses.get(property);
          const count = course ? countUpTo(course.steps, step) : 0;
          if (count > 0) return course?.values[count - 1] ?? null;
          const cached = first[property];
          return cached === undefined ? (first[property] = initial.get(kind, name, property, cluster)) : cached;
        },
        changedSince: (other) => {
          const before = steps.get(other);
          return before === undefined ? undefined : subjectsBetween(events, before, step);
        },
      };
      steps.set(state, step);
      return state;
    },
    changesOf: ({ kind, name, cluster }, property) => {
      if (kind === 'application') return changesOfApplication(run, name);
      const { courses } = index.find(kind, name, cluster);
      return property === undefined ? merged(courses) : (courses.get(property)?.steps ?? []);
    },
  };
}

/**
 * Indexes a run in slices and yields the number of events processed so far. Time and memory are proportional to the
 * number of state changes.
 */
export const historyInSlices = memoizeSlices(function* (run: Indexed): Generator<number, History, undefined> {
  const index = createIndex();
  for (const { id, changes } of run.events) {
    for (const { subject, property, after } of changes) {
      const courses = index.of(subject);
      const course = courses.get(property) ?? { steps: [], values: [] };
      courses.set(property, course);
      course.steps.push(id);
      course.values.push(after);
    }
    if (id % eventsInSlice === 0) yield id;
  }
  return historyIn(index, run);
});

/** Returns the index of a run. If it does not exist yet, it is created without interruption. */
export function historyOf(run: Indexed): History {
  return runToEnd(historyInSlices(run));
}

/** Checks whether two events are equal, whatever their wording. */
function isSame(one: TraceEvent | undefined, other: TraceEvent | undefined): boolean {
  if (one === other) return true;
  if (!one || !other) return false;
  return (
    one.time_ms === other.time_ms &&
    one.kind === other.kind &&
    one.subject.kind === other.subject.kind &&
    one.subject.name === other.subject.name &&
    one.to === other.to &&
    one.node === other.node &&
    one.cause === other.cause &&
    isSameAction(one.action, other.action)
  );
}

/** Returns the number of equal events at the beginning of two runs. Cached; takes time proportional to the result. */
export const sharedSteps = memoizePairs((one: Run, other: Run): number => {
  const maxShared = Math.min(one.events.length, other.events.length);
  let shared = one === other ? maxShared : 0;
  while (shared < maxShared && isSame(one.events[shared], other.events[shared])) shared += 1;
  return shared;
});
