/**
 * Works like `flatMap`, but is several times faster if `find` returns an empty list for most items: a new list is only
 * created when there are two results to combine.
 */
export function ofEach<T, R>(list: readonly T[], find: (one: T) => readonly R[]): readonly R[] {
  let first: readonly R[] = none;
  let all: R[] | undefined;
  const { length } = list;
  // For lists of so many types, `for … of` would create an iterator and an object for each entry.
  for (let at = 0; at < length; at += 1) {
    const found = find(list[at] as T);
    if (found.length === 0) continue;
    if (first.length === 0) {
      first = found;
      continue;
    }
    all ??= [...first];
    for (const each of found) all.push(each);
  }
  return all ?? first;
}

/** Concatenates lists. If only one of them has items, it is returned without copying. */
export function together<R>(...lists: readonly (readonly R[])[]): readonly R[] {
  return ofEach(lists, (list) => list);
}

/** Removes repeated items. Most lists have only one, and need no set. */
export function distinct<T>(items: readonly T[]): readonly T[] {
  return items.length < 2 ? items : [...new Set(items)];
}

const none: readonly never[] = [];
