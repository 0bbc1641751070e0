/**
 * Completes work that is divided into slices, without interruption, and returns its result. `tell` is called with the
 * value of each slice.
 */
export function runToEnd<S, T>(work: Iterator<S, T>, tell?: (slice: S) => void): T {
  for (;;) {
    const slice = work.next();
    if (slice.done === true) return slice.value;
    tell?.(slice.value);
  }
}
