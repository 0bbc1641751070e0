/** Lists of elements with an index by name, which are updated without indexing everything again. */

import { indexInList, spliced } from '../util/arrays';
import { memoize } from '../util/memoize';
import type { Collection } from './cluster';
import { matchComputer, namesWithDomain, shortNameOf } from './computer-names';

interface Named {
  readonly kind: string;
  readonly name: string;
  readonly key: string;
}

/** A collection with its index, so that replacing a few elements does not require a new index. */
interface Indexed<T> extends Collection<T> {
  readonly keyOf: KeyOf<T>;
  readonly index: ReadonlyMap<string, T>;
  /** Changes since the index was created, by key. undefined: the element was removed. */
  readonly since: ReadonlyMap<string, T | undefined>;
}

/** Returns the key of an element, in lower case. */
export type KeyOf<T> = (one: T) => string;

const ownKey: KeyOf<Named> = ({ key }) => key;

const indexed = new WeakMap<Collection<Named>, Indexed<Named>>();

/** Maximum number of entries in `since` before the index is created again. */
const maxChanges = 512;

/** By the `names` of a collection, which stay the same while other values are edited. */
const keysByShortName = memoize((_names: object, all: readonly Named[]) => namesWithDomain(all.map(ownKey)));

function createIndexed<T extends Named>(
  all: readonly T[],
  names: object,
  index: ReadonlyMap<string, T>,
  since: ReadonlyMap<string, T | undefined>,
  keyOf: KeyOf<T>,
): Collection<T> {
  const get = (key: string | undefined): T | undefined => {
    if (key === undefined) return undefined;
    return since.size > 0 && since.has(key) ? since.get(key) : index.get(key);
  };
  const collection: Indexed<T> = {
    all,
    names,
    index,
    since,
    get,
    keyOf,
    spelling: (key) => get(key)?.name,
    keysWithDomain: (key) => keysByShortName(names, all).get(key) ?? [],
  };
  // The cast is safe, because each collection is stored with its own index.
  indexed.set(collection, collection as unknown as Indexed<Named>);
  return collection;
}

/**
 * Creates a collection. If a name is declared twice, `get` returns the first. `names`: that of an earlier collection
 * with the same names.
 */
export function collectionOf<T extends Named>(
  all: readonly T[],
  names: object = {},
  keyOf: KeyOf<T> = ownKey,
): Collection<T> {
  const index = new Map<string, T>();
  for (const one of all.toReversed()) index.set(keyOf(one), one);
  return createIndexed(all, names, index, new Map<string, T>(), keyOf);
}

/** Returns the element that the name of a computer means. */
export function findComputer<T>(elements: Collection<T>, name: string): T | undefined {
  const key = name.toLowerCase();
  const shortName = shortNameOf(name);
  const found = elements.get(key) ?? elements.get(shortName);
  if (found || key !== shortName) return found;
  return elements.get(matchComputer(key, elements.keysWithDomain(key)));
}

/** Consecutive elements that are replaced by others. */
interface RangeReplacement<T> {
  readonly old: readonly T[];
  readonly fresh: readonly T[];
  /** Returns the first element after the insertion point; undefined at the end. Only called if `old` is empty. */
  readonly next: () => T | undefined;
}

/**
 * Replaces consecutive elements of a collection. undefined if they are not found. Copies the list of elements but not
 * the index.
 */
export function withReplaced<T extends Named>(
  before: Collection<T>,
  { old, fresh, next }: RangeReplacement<T>,
): Collection<T> | undefined {
  if (old.length === 0 && fresh.length === 0) return before;
  const known = indexed.get(before) as Indexed<T> | undefined;
  const keyOf = known?.keyOf ?? ownKey;
  const follower = old.length > 0 ? old[0] : next();
  const start = follower === undefined ? before.all.length : indexInList(before.all, follower);
  if (start === undefined) return undefined;
  const all = spliced(before.all, start, old.length, fresh);
  const keepsNames = sameNames(old, fresh);
  const names = keepsNames ? before.names : {};
  if (!known || known.since.size + old.length + fresh.length > maxChanges) return collectionOf(all, names, keyOf);
  const since = new Map(known.since);
  if (keepsNames) {
    old.forEach((one, place) => {
      const key = keyOf(one);
      if (before.get(key) === one) since.set(key, fresh[place]);
    });
    return createIndexed(all, names, known.index, since, keyOf);
  }
  for (const key of [...old, ...fresh].map(keyOf)) {
    since.set(
      key,
      all.find((one) => keyOf(one) === key),
    );
  }
  return createIndexed(all, names, known.index, since, keyOf);
}

function sameNames(old: readonly Named[], fresh: readonly Named[]): boolean {
  return (
    old.length === fresh.length &&
    old.every((one, place) => one.name === fresh[place]?.name && one.kind === fresh[place].kind)
  );
}
