/** Long work is written as a generator that yields between slices, so that a caller can pause or cancel it. */

/** Runs all slices without a pause and returns the result. `onProgress` receives the value of each slice. */
export function runToEnd<S, T>(work: Iterator<S, T>, onProgress?: (slice: S) => void): T {
  for (;;) {
    const slice = work.next();
    if (slice.done === true) return slice.value;
    onProgress?.(slice.value);
  }
}

/** Runs the slices of `work` as a part of other work, and yields what `progressOf` makes of each. */
export function* mapProgress<S, P, T>(work: Iterator<S, T>, progressOf: (slice: S) => P): Generator<P, T, undefined> {
  for (;;) {
    const slice = work.next();
    if (slice.done === true) return slice.value;
    yield progressOf(slice.value);
  }
}
