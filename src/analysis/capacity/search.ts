/** Finds the point at which a design stops surviving, with few verifications. */

/** Verifies the design for a value. Returns why it fails; undefined if it survives. */
type ValueVerifier<S, F> = (value: number) => Generator<S, F | undefined, undefined>;

/** A value with which the design survives, and why it fails with the next value that was tried. */
export interface SearchBoundary<F> {
  readonly value: number;
  /** The neighbor of `value`, unless the search has a `resolution`. */
  readonly next: number;
  /** Undefined if `value` is the last of the range. */
  readonly failure: F | undefined;
}

export interface SearchRange {
  /** A value with which the design is known to survive, or the value before the range. It is not tried. */
  readonly known: number;
  /** The end of the range. It can be smaller than `known`, to search downwards. */
  readonly last: number;
  /** A value that is probably near the result. */
  readonly guess?: number;
  /** The search ends when a value that fails is at most this far from one that survives. Default: 1. */
  readonly resolution?: number;
}

/**
 * Searches from `known` towards `last`: in growing steps away from the guess, then by bisection. Placement is not
 * monotonic, so the search proves only the result and its neighbor, not the values before or beyond them.
 */
export function* findBoundary<S, F>(
  { known, last, guess, resolution = 1 }: SearchRange,
  verifier: ValueVerifier<S, F>,
): Generator<S, SearchBoundary<F>, undefined> {
  const direction = last < known ? -1 : 1;
  // Distances from `known`.
  const end = Math.abs(last - known) + 1;
  let [survived, failed] = [0, end];
  let failure: F | undefined;
  let next = guess === undefined ? end >> 1 : (guess - known) * direction;
  const isOpen = (): boolean => failed - survived > (failed === end ? 1 : resolution);
  for (let step = guess === undefined ? end : resolution; isOpen(); step *= 3) {
    const distance = Math.min(Math.max(next, survived + 1), failed - 1);
    const found = yield* verifier(known + distance * direction);
    if (found === undefined) survived = distance;
    else [failed, failure] = [distance, found];
    const middle = (survived + failed) >> 1;
    next = found === undefined ? Math.min(survived + step, middle) : Math.max(failed - step, middle);
  }
  return { value: known + survived * direction, next: known + failed * direction, failure };
}
