/** Keeps the results of analyses, so that a page does not wait again for values that it has had. */
import type { Progress } from '../../analysis/progress';

type Work<T> = Generator<Progress, T, undefined>;

/** Returns a function that does some work once for each key. Keys are compared as JSON. */
export function createCache<T>(): (key: unknown, work: () => Work<T>) => Work<T> {
  const results = new Map<string, { readonly value: T }>();
  return function* (key, work) {
    const text = JSON.stringify(key);
    const result = results.get(text) ?? { value: yield* work() };
    results.set(text, result);
    return result.value;
  };
}
