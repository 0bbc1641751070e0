import { expect } from 'vitest';
import { hasFixedCases } from './property-runs';

/** A law that skips designs would also pass if it skipped all. Only the number for the usual cases is known. */
export function expectCompared(count: number, atLeast: number): void {
  if (hasFixedCases) expect(count, 'cases that were compared').toBeGreaterThanOrEqual(atLeast);
}
