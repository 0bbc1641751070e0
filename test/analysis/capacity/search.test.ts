import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { findBoundary } from '../../../src/analysis/capacity/search';
import { runToEnd } from '../../../src/util/slices';

describe('findBoundary', () => {
  it('returns a value that survives and whose neighbor does not, in whatever order they survive', () => {
    const guesses = fc.option(fc.integer({ min: -50, max: 50 }), { nil: undefined });
    fc.assert(
      fc.property(
        fc.array(fc.boolean(), { maxLength: 40 }),
        guesses,
        fc.constantFrom(1, -1),
        (others, guess, direction) => {
          const survives = [true, ...others];
          const range = { known: 0, last: others.length * direction, ...(guess !== undefined && { guess }) };
          const { value, failure } = runToEnd(
            findBoundary(range, function* (tried) {
              yield;
              return survives[Math.abs(tried)] ? undefined : Math.abs(tried);
            }),
          );
          const distance = Math.abs(value);
          expect([survives[distance], failure]).toEqual([true, distance === others.length ? undefined : distance + 1]);
        },
      ),
      { seed: 1 },
    );
  });
});
