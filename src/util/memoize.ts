/** Returns a function that computes its result once for each object, and keeps it as long as that object lives. */
export function memoize<Key extends object, Value>(compute: (key: Key) => Value): (key: Key) => Value {
  const cache = new WeakMap<Key, Value>();
  return (key) => {
    const cached = cache.get(key);
    if (cached !== undefined) return cached;
    const value = compute(key);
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
