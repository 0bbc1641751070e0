import type { BlockAt } from '../../../src/checks/edits/text';
import { blocksIn } from '../../../src/model/bind/element';
import type { Design } from '../../../src/model/design';

function withInner({ block, declaration }: BlockAt): readonly BlockAt[] {
  return [{ block, declaration }, ...blocksIn(block).flatMap((inner) => withInner({ block: inner, declaration }))];
}

/** Returns all blocks of a design, nested ones included, except those in `defaults`. */
export function blocksOf({ documents }: Design): readonly BlockAt[] {
  return documents
    .flatMap(({ declarations }) => declarations)
    .flatMap((declaration) => declaration.blocks.map((block) => ({ block, declaration })))
    .filter(({ block }) => block.keyword.text !== 'defaults')
    .flatMap(withInner);
}
