/** The value of each property of each subject, at any event of a run. */

import { createTable, type SubjectTable, type ValueSource } from './subject-table';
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

/**
 * The `status` of an element of which a saved run knows nothing. Its other properties are those with which the current
 * design starts, so they only say where to draw it.
 */
export const notRecorded = 'not_recorded';

export function isRecorded(state: ClusterState | undefined, { kind, name }: Subject): boolean {
  return state?.get(kind, name, 'status') !== notRecorded;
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
export function propertiesOf(state: ClusterState, subject: Subject): Readonly<Properties> {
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
