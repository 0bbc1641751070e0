/** Validates the values of the form for the new nodes of an import. */
import type { SizingValues } from '../../protocol/capacity';
import { numbersWithin } from './plan-page';

const limits = { failures: [0, 4], growth: [0, 1000], perCore: [1, 64] } as const;

/** Returns the values that are valid, from a message or from saved state. */
export function parseSizingValues(values: Readonly<Record<string, unknown>>): SizingValues {
  const { kinds } = values;
  const known = Array.isArray(kinds) ? (['node', 'site', 'rack'] as const).filter((one) => kinds.includes(one)) : [];
  return { ...numbersWithin(values, limits), ...(known.length > 0 && { kinds: known }) };
}
