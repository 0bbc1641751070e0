import { countOfSets, setsOf } from './combinations';
import type { StructureFunction } from './cut-structure';
import type { Fault } from './fault';
import type { Progress } from './verify';

/** A fault with its position among all. */
interface Member {
  readonly fault: Fault;
  readonly position: number;
}

/** A set by the class of each of its faults, in ascending order: all sets with the same classes have the same answer. */
type Pattern = readonly number[];

type Classes = readonly (readonly Member[])[];

function classesOf(faults: readonly Fault[], classOf: StructureFunction['classOf']): Classes {
  const classes = new Map<string, Member[]>();
  for (const [position, fault] of faults.entries()) {
    const name = classOf(fault);
    const members = classes.get(name) ?? [];
    members.push({ fault, position });
    classes.set(name, members);
  }
  return [...classes.values()];
}

/** All patterns of `size` faults, with no more of a class than it has members. */
function* patternsOf(classes: Classes, size: number, from = 0): Generator<Pattern, void, undefined> {
  if (size === 0) {
    yield [];
    return;
  }
  for (let first = from; first < classes.length; first += 1) {
    const most = Math.min(size, classes[first]?.length ?? 0);
    for (let count = most; count > 0; count -= 1) {
      const own = Array.from({ length: count }, () => first);
      for (const rest of patternsOf(classes, size - count, first + 1)) yield [...own, ...rest];
    }
  }
}

/** All sets of a pattern, each in the order of the faults. */
function* setsLike(classes: Classes, pattern: Pattern): Generator<readonly Member[], void, undefined> {
  const [first] = pattern;
  if (first === undefined) return;
  const count = pattern.lastIndexOf(first) + 1;
  const others = pattern.slice(count);
  for (const own of setsOf(classes[first] ?? [], count)) {
    if (others.length === 0) yield own;
    else for (const rest of setsLike(classes, others)) yield merged(own, rest);
  }
}

function countLike(classes: Classes, pattern: Pattern): number {
  return [...new Set(pattern)].reduce((product, one) => {
    const count = pattern.lastIndexOf(one) - pattern.indexOf(one) + 1;
    return product * countOfSets(classes[one]?.length ?? 0, count);
  }, 1);
}

/** Joins two sets that are in the order of the faults. Mostly one follows the other. */
function merged(one: readonly Member[], other: readonly Member[]): readonly Member[] {
  const all = one.concat(other);
  const isInOrder = (one.at(-1)?.position ?? 0) < (other[0]?.position ?? 0);
  return isInOrder ? all : all.sort((first, second) => first.position - second.position);
}

/** Compares sets of the same size by the first fault that differs. */
function byFaults(one: readonly Member[], other: readonly Member[]): number {
  for (let index = 0; index < one.length; index += 1) {
    const order = (one[index]?.position ?? 0) - (other[index]?.position ?? 0);
    if (order !== 0) return order;
  }
  return 0;
}

/** Ascending rows of numbers that were found, to leave out what contains one of them. A tree: rows with the same beginning share it. */
class Found {
  readonly #next = new Map<number, Found>();
  #isEnd = false;

  add([first, ...rest]: readonly number[]): void {
    if (first === undefined) this.#isEnd = true;
    else {
      const next = this.#next.get(first) ?? new Found();
      this.#next.set(first, next);
      next.add(rest);
    }
  }

  /** Checks whether a row contains one that was found. */
  hasPartOf(row: readonly number[], from = 0): boolean {
    // A repeated number leads to nothing new.
    const goesOn = (one: number, at: number): boolean =>
      at >= from && (at === from || one !== row[at - 1]) && this.#next.get(one)?.hasPartOf(row, at + 1) === true;
    return this.#isEnd || row.some(goesOn);
  }

  get isEmpty(): boolean {
    return this.#next.size === 0;
  }
}

/**
 * Returns the smallest sets of faults that are not survived, small ones first, in the order of the faults. The structure function decides all
 * sets of a pattern at once; where it cannot, each of them is simulated. Sets that contain another one are left out.
 */
export function* smallestSets(
  faults: readonly Fault[],
  sizes: readonly number[],
  structure: StructureFunction,
  simulate: (faults: readonly Fault[]) => boolean,
  total: number,
): Generator<Progress, readonly (readonly Fault[])[], undefined> {
  const classes = classesOf(faults, structure.classOf);
  const [patterns, simulated] = [new Found(), new Found()];
  const found: (readonly Fault[])[] = [];
  const faultsIn = (set: readonly Member[]): readonly Fault[] => set.map(({ fault }) => fault);
  const positionsIn = (set: readonly Member[]): readonly number[] => set.map(({ position }) => position);
  let done = 0;
  for (const size of sizes) {
    const ofSize: (readonly Member[])[] = [];
    for (const pattern of patternsOf(classes, size)) {
      yield { done, total };
      const [first = []] = setsLike(classes, pattern);
      const survives = patterns.hasPartOf(pattern) || structure.survives(faultsIn(first));
      if (survives === true) {
        done += countLike(classes, pattern);
        continue;
      }
      if (survives === false) patterns.add(pattern);
      for (const set of setsLike(classes, pattern)) {
        if (survives === undefined) yield { done, total };
        done += 1;
        if (!simulated.isEmpty && simulated.hasPartOf(positionsIn(set))) continue;
        if (survives === undefined) {
          if (simulate(faultsIn(set))) continue;
          simulated.add(positionsIn(set));
        }
        ofSize.push(set);
      }
    }
    for (const set of ofSize.sort(byFaults)) found.push(faultsIn(set));
  }
  return found;
}
