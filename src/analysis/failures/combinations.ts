/** Sets and sequences of faults, and their number. */

/** Number of sets of `size` among `count` elements. If `ordered`, each order counts. */
export function countOfSets(count: number, size: number, ordered = false): number {
  let product = 1;
  for (let taken = 0; taken < size; taken += 1) product = (product * (count - taken)) / (ordered ? 1 : taken + 1);
  return Math.round(product);
}

/** All sets of `size` elements, each in the order of `all`. */
export function* faultCombinations<T>(all: readonly T[], size: number): Generator<readonly T[], void, undefined> {
  if (size > all.length) return;
  const set = all.slice(0, size);
  const places = [...set.keys()];
  for (;;) {
    yield [...set];
    // The last element that can advance does, and those after it follow it.
    let at = size - 1;
    while (at >= 0 && places[at] === all.length - size + at) at -= 1;
    if (at < 0) return;
    let place = places[at] ?? 0;
    for (; at < size; at += 1) {
      place += 1;
      const next = all[place];
      if (next === undefined) return;
      places[at] = place;
      set[at] = next;
    }
  }
}

/** Checks whether any subsequence of a list passes a test, including the empty one and the list itself. */
export function someSubset<T>(list: readonly T[], test: (part: readonly T[]) => boolean): boolean {
  const [first, ...rest] = list;
  if (first === undefined) return test([]);
  return someSubset(rest, test) || someSubset(rest, (part) => test([first, ...part]));
}
