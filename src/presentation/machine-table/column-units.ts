/** Gives all plain numbers in a column of sizes the same unit. */

import { inventoryFields, type InventoryUnit } from '../../interchange/import/inventory/columns';
import { NumberColumn, wholeNumberIn } from '../../interchange/import/inventory/numbers';
import type { RowChange } from '../../protocol/machine-table';
import { distinct } from '../../util/arrays';
import { roundedMb } from './columns';

const isPlainNumber = (text: string): boolean => /^[\d\s.,'’]*\d\s*$/.test(text);

/** Gives a plain number a unit. */
export function withUnit(text: string, unit: InventoryUnit | undefined): string {
  if (unit === undefined || !isPlainNumber(text)) return text;
  const bytes = unit === 'bytes' ? wholeNumberIn(text) : NaN;
  return Number.isNaN(bytes) ? `${text} ${unit}` : `${roundedMb(bytes)} MB`;
}

/** Returns the unit that an import would take. Undefined if the numbers mean the same when they are typed one by one. */
export function unitOfColumn(key: string, texts: readonly string[]): InventoryUnit | undefined {
  const plain = distinct(texts.filter(isPlainNumber));
  if (plain.length < 2) return undefined;
  const { usual } = inventoryFields.machines[key === 'storage' ? 'storage' : 'memory'];
  const numbers = new NumberColumn(plain, undefined);
  const units = numbers.plausibleUnits(usual, numbers.shownSign ?? numbers.signIfThousands);
  if (units.length === 1) return units[0];
  // A typed memory of 1024 or more is in MB.
  return key !== 'storage' && plain.some((text) => wholeNumberIn(text) >= 1024) ? 'MB' : undefined;
}

/** `keys`: those of the columns with sizes. */
export function withColumnUnits(changes: readonly RowChange[], keys: readonly string[]): readonly RowChange[] {
  const textsOf = (key: string): readonly string[] => changes.flatMap(({ texts }) => texts[key] ?? []);
  const units = new Map(keys.map((key) => [key, unitOfColumn(key, textsOf(key))]));
  return changes.map((change) => ({
    ...change,
    texts: Object.fromEntries(Object.entries(change.texts).map(([key, text]) => [key, withUnit(text, units.get(key))])),
  }));
}
