/** Writes starting values for `mtbf` into the `defaults` of a design, with their sources. */

import type { Edit } from '../../language/declaration';
import type { Document } from '../../language/document';
import { blocksIn } from '../../model/bind/element';
import { insertAfter } from './new-blocks';
import { attributeIn, insertion, insertStatements, lineBreakOf, lineStartAt, setAttribute, type BlockAt } from './text';

/** Published by large operators, and converted to the time between two failures of one element. None was found for arrays. */
export const failureRates = [
  {
    keyword: 'node',
    mtbf: '660d',
    source: ['1,000 failures among 1,800 servers in', 'their first year (Google, 2008).'],
  },
  { keyword: 'switch', mtbf: '4600d', source: ['2 % fail in three months (Singh, 2021).'] },
] as const;

/** `defaults` only apply in their own file, and only their first block of each kind counts. */
function editsOfFile({ declarations }: Document): readonly Edit[] {
  const blocks = declarations.flatMap((declaration) =>
    declaration.blocks.map((block): BlockAt => ({ block, declaration })),
  );
  const blocksOf = (keyword: string): readonly BlockAt[] =>
    blocks.filter(({ block }) => block.keyword.text === keyword);
  const isStated = (at: BlockAt | undefined): boolean =>
    at !== undefined && attributeIn(at.block, 'mtbf') !== undefined;
  const rates = failureRates
    .map((rate) => ({
      ...rate,
      at: blocksOf('defaults').flatMap((one) =>
        blocksIn(one.block, rate.keyword).map((block) => ({ ...one, block })),
      )[0],
    }))
    .filter(({ keyword, at }) => !isStated(at) && !blocksOf(keyword).every(isStated));
  const first = blocks.findIndex(({ block }) => rates.some(({ keyword }) => keyword === block.keyword.text));
  const neighbor = blocks[Math.max(0, first - 1)];
  if (first < 0 || !neighbor) return [];
  const comments = [
    '# mtbf: estimates. Replace them with your figures.',
    ...rates.flatMap(({ keyword, source }) => source.map((line, at) => `# ${at === 0 ? `${keyword}:` : ' '} ${line}`)),
  ];
  const added = rates.filter(({ at }) => !at).map(({ keyword, mtbf }) => `${keyword} { mtbf = ${mtbf} }`);
  const defaults = blocksOf('defaults').find(({ block }) =>
    rates.some(({ at }) => at && block.items.includes(at.block)),
  );
  if (!defaults)
    return [insertAfter(neighbor, [...comments, 'defaults {', ...added.map((line) => `  ${line}`), '}'], true)];
  const { declaration, block } = defaults;
  const above = comments.map((line) => line + lineBreakOf(declaration)).join('');
  return [
    insertion(declaration, lineStartAt(declaration.text, block.span.start), above),
    ...rates.flatMap(({ at, mtbf }) => (at ? [setAttribute(at, 'mtbf', mtbf)] : [])),
    ...(added.length > 0 ? [insertStatements(defaults, added, block.items.at(-1))] : []),
  ];
}

/** Returns the edits that give every node and switch an estimated `mtbf`, unless it has one. */
export function addFailureRates(documents: readonly Document[]): readonly Edit[] {
  return documents.flatMap(editsOfFile);
}
