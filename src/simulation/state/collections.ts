/**
 * Lists for the state of a run, made for large designs: thousands of groups are only created, sorted or visited if they
 * change.
 */
import { countWhile } from '../../run/columns';
import type { PlacementOrder } from '../questions/groups';
import type { GroupPart } from '../structure/groups';
import type { GroupRun } from './records';

/** An element of the design; its position counts from 0. */
interface Part {
  readonly position: number;
}

/**
 * The records of a run for the parts of a design, each created when it is first needed. It is a class so that groups,
 * virtual machines and workloads share one shape.
 */
export class OnDemand<P extends Part, T extends object> {
  readonly #parts: ReadonlyMap<string, P>;
  readonly #make: (part: P) => T;
  readonly #made: (T | undefined)[];

  constructor(parts: ReadonlyMap<string, P>, make: (part: P) => T) {
    this.#parts = parts;
    this.#make = make;
    // It has its full length from the start: it is filled in any order, and arrays with gaps are slow to read.
    this.#made = new Array<T | undefined>(parts.size);
  }

  get size(): number {
    return this.#parts.size;
  }

  /** Returns the part of the run for an element of the design. */
  of(part: P): T {
    return (this.#made[part.position] ??= this.#make(part));
  }

  has(key: string): boolean {
    return this.#parts.has(key);
  }

  get(key: string): T | undefined {
    const part = this.#parts.get(key);
    return part && this.of(part);
  }

  /** Returns all of them in the order of the design; creates those that do not exist yet. */
  *values(): Iterable<T> {
    for (const part of this.#parts.values()) yield this.of(part);
  }

  /** Returns those that exist, in the order of the design. The others are still as they were at the start. */
  existing(): readonly T[] {
    return this.#made.filter((made) => made !== undefined);
  }
}

/**
 * Groups in the order in which they were added. Hundreds are added and removed when a node fails, mostly in that
 * order: an array needs a fraction of the memory of a set.
 */
export class GroupList implements Iterable<GroupRun> {
  readonly #groups: GroupRun[] = [];

  get size(): number {
    return this.#groups.length;
  }

  /** Adds a group that is not in the list yet. */
  add(group: GroupRun): void {
    this.#groups.push(group);
  }

  /** Removes a group if it is in the list. */
  delete(group: GroupRun): void {
    const place = this.#groups.indexOf(group);
    if (place === 0) this.#groups.shift();
    else if (place > 0) this.#groups.splice(place, 1);
  }

  [Symbol.iterator](): Iterator<GroupRun> {
    return this.#groups[Symbol.iterator]();
  }
}

/**
 * The groups of a node, in the order in which it came to own them. Those that it owns at the start are only created
 * when they are visited; every placement asks for their number, which is known without that.
 */
export class OwnedGroups implements Iterable<GroupRun> {
  readonly #position: number;
  readonly #first: readonly GroupPart[];
  readonly #groups: OnDemand<GroupPart, GroupRun>;
  #gone = 0;
  readonly #added = new GroupList();

  /** Creates the groups of the node at a position, which begins with `first`. */
  constructor(position: number, first: readonly GroupPart[], groups: OnDemand<GroupPart, GroupRun>) {
    this.#position = position;
    this.#first = first;
    this.#groups = groups;
  }

  get size(): number {
    return this.#first.length - this.#gone + this.#added.size;
  }

  add(group: GroupRun): void {
    if (!this.#isFirst(group)) this.#added.add(group);
  }

  delete(group: GroupRun): void {
    if (!this.#isFirst(group)) {
      this.#added.delete(group);
      return;
    }
    group.hasLeftFirstOwner = true;
    this.#gone += 1;
  }

  /** Visits the current groups. */
  [Symbol.iterator](): Iterator<GroupRun> {
    const all: GroupRun[] = [];
    for (const part of this.#first) {
      const group = this.#groups.of(part);
      if (!group.hasLeftFirstOwner) all.push(group);
    }
    for (const group of this.#added) all.push(group);
    return all[Symbol.iterator]();
  }

  #isFirst({ firstOwner, hasLeftFirstOwner }: GroupRun): boolean {
    return firstOwner === this.#position && !hasLeftFirstOwner;
  }
}

const none: readonly never[] = [];

/** Groups in the order in which they were added. Most tasks affect one group, which has an array of its own. */
class GroupBatch {
  #groups: readonly GroupRun[] = none;
  /** The same array once it has more than one group. */
  #several: GroupRun[] | undefined;

  get size(): number {
    return this.#groups.length;
  }

  add(group: GroupRun): void {
    if (this.#several) this.#several.push(group);
    else if (this.#groups.length === 0) this.#groups = group.asList;
    else this.#groups = this.#several = [...this.#groups, group];
  }

  /** Returns all groups and clears the list. */
  take(): readonly GroupRun[] {
    const taken = this.#groups;
    this.#groups = none;
    this.#several = undefined;
    return taken;
  }
}

/**
 * Groups that were affected by a task, each once, in order. The group itself notes that it is in the list, because
 * this is asked with every event. It is a class because each cluster of a run has one.
 */
export class AffectedGroups {
  readonly #groups = new GroupBatch();
  readonly #unreported = new GroupBatch();

  /** How many have not been taken yet. */
  get size(): number {
    return this.#groups.size;
  }

  add(group: GroupRun): void {
    if (group.isAffected) return;
    group.isAffected = true;
    this.#groups.add(group);
    if (group.isUnreported) return;
    group.isUnreported = true;
    this.#unreported.add(group);
  }

  /** Returns the groups affected since the last call. */
  take(): readonly GroupRun[] {
    const taken = this.#groups.take();
    for (const group of taken) group.isAffected = false;
    return taken;
  }

  /** Returns all groups affected since the last call of this method. */
  takeUnreported(): readonly GroupRun[] {
    const taken = this.#unreported.take();
    for (const group of taken) group.isUnreported = false;
    return taken;
  }
}

/**
 * Groups on a node with a virtual machine that waits to start, in the order of placement, each once (*Understanding
 * Hyper-V Virtual Machine Failover Policies*). Hundreds may wait: the list stays sorted because the first is needed
 * whenever a virtual machine has started.
 */
export class WaitingStarts {
  readonly #order: PlacementOrder;
  readonly #groups: GroupRun[] = [];

  constructor(order: PlacementOrder) {
    this.#order = order;
  }

  get size(): number {
    return this.#groups.length;
  }

  add(group: GroupRun): void {
    const groups = this.#groups;
    const last = groups.at(-1);
    if (!last || this.#order(last, group) < 0) {
      groups.push(group);
      return;
    }
    const place = countWhile(groups.length, (one) => {
      const other = groups[one];
      return other !== undefined && this.#order(other, group) < 0;
    });
    if (groups[place] !== group) groups.splice(place, 0, group);
  }

  /** Removes the group that is placed first; undefined if none waits. */
  takeFirst(): GroupRun | undefined {
    return this.#groups.shift();
  }
}

/**
 * Guest clusters or NLB clusters by position in the file: each is created when it is first needed, and reviewed only
 * after a task that affected it.
 */
export interface NestedClusters<T> {
  /** All of them, in the order of the file. */
  all(): readonly T[];
  /** Those that have been needed so far. The others are as they were at the start. */
  existing(): readonly T[];
  /** Marks it for a review at the end of this task. */
  markAffected(position: number): void;
  markAllAffected(): void;
  /** Returns those marked since the last call, in the order of the file. */
  takeAffected(): readonly T[];
}

/** Creates the list for `parts`, none of them marked. */
export function createNestedClusters<P, T extends object>(
  parts: readonly P[],
  make: (part: P, position: number) => T,
): NestedClusters<T> {
  const made: (T | undefined)[] = parts.map(() => undefined);
  const existing: T[] = [];
  const affected = new Set<number>();
  const at = (part: P, position: number): T => {
    const known = made[position];
    if (known) return known;
    const one = make(part, position);
    made[position] = one;
    existing.push(one);
    return one;
  };
  return {
    all: () => parts.map(at),
    existing: () => existing,
    markAffected: (position) => {
      affected.add(position);
    },
    markAllAffected: () => {
      for (const position of parts.keys()) affected.add(position);
    },
    takeAffected: () => {
      if (affected.size === 0) return none;
      const positions = [...affected].toSorted((left, right) => left - right);
      affected.clear();
      return positions.flatMap((position) => {
        const part = parts[position];
        return part === undefined ? [] : [at(part, position)];
      });
    },
  };
}
