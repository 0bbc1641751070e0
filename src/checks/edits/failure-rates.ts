/** Reads failure rates as a user types them, and writes them into a design. */

import type { Edit } from '../../language/declaration';
import { reliabilityAttributes } from '../../language/schema/fabric';
import type { Cluster } from '../../model/cluster';
import { unique } from '../../util/arrays';
import { readTyped } from './properties/typed-values';
import { attributeIn, attributeText, insertStatements, setAttribute, type BlockAt } from './text';

/** Published by large operators, and converted to the time between two failures of one element. None was found for arrays. */
export const failureRates = [
  {
    keyword: 'node',
    mtbf: '660d',
    source: ['1,000 failures among 1,800 servers in', 'their first year (Google, 2008).'],
  },
  { keyword: 'switch', mtbf: '4600d', source: ['2 % fail in three months (Singh, 2021).'] },
] as const;

/** Returns a time above zero as the language writes it: `3650d` for `10 years`. Undefined for any other text. */
export function readRateTime(cluster: Cluster, text: string): string | undefined {
  const schema = { ...reliabilityAttributes.mtbf, min: 1 };
  const value = readTyped(text, schema, { cluster, keyword: 'node', candidates: [] });
  return 'refused' in value ? undefined : value.written;
}

/** Returns the edits that give some blocks the same values. Adapters that nodes inherit share one block. */
export function writeRates(
  blocks: readonly BlockAt[],
  values: readonly (readonly [string, string])[],
): readonly Edit[] {
  return unique(blocks, ({ block }) => block).flatMap((at) => {
    const stated = values.filter(([name]) => attributeIn(at.block, name));
    const last = at.block.items.findLast((item) => item.kind === 'attribute' && item.name.text !== 'assumed');
    const added = values
      .filter((one) => !stated.includes(one))
      .map(([name, value]) => attributeText(at, name, value, last));
    return [
      ...stated.map(([name, value]) => setAttribute(at, name, value)),
      ...(added.length > 0 ? [insertStatements(at, added, last)] : []),
    ];
  });
}
