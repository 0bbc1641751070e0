/**
 * Returns a function that computes its result once for each object, and keeps it as long as that object lives. Further
 * arguments are not compared, so they must follow from the first.
 */
export function memoize<Key extends object, Value, Rest extends unknown[] = []>(
  compute: (key: Key, ...rest: Rest) => Value,
): (key: Key, ...rest: Rest) => Value {
  const cache = new WeakMap<Key, Value>();
  return (key, ...rest) => {
    const cached = cache.get(key);
    if (cached !== undefined || cache.has(key)) return cached as Value;
    const value = compute(key, ...rest);
    cache.set(key, value);
    return value;
  };
}

/** The same for work in slices. Nothing is kept of work that was canceled. */
export function memoizeSlices<Key extends object, Slice, Value extends object, Rest extends unknown[] = []>(
  compute: (key: Key, ...rest: Rest) => Generator<Slice, Value, undefined>,
): (key: Key, ...rest: Rest) => Generator<Slice, Value, undefined> {
  const cache = new WeakMap<Key, Value>();
  return function* (key, ...rest) {
    const value = cache.get(key) ?? (yield* compute(key, ...rest));
    cache.set(key, value);
    return value;
  };
}

/** The same for a function of two objects. Results are kept as long as the first one lives. */
export function memoizePairs<Owner extends object, Key extends object, Value>(
  compute: (owner: Owner, key: Key) => Value,
): (owner: Owner, key: Key) => Value {
  const cacheOf = memoize((owner: Owner) => memoize((key: Key) => compute(owner, key)));
  return (owner, key) => cacheOf(owner)(key);
}

/** Returns a function that computes a value when it is first called. */
export function lazy<Value>(compute: () => Value): () => Value {
  let computed: { readonly value: Value } | undefined;
  return () => (computed ??= { value: compute() }).value;
}
