import { isBlockName } from '../../language/schema/schema';
import type { Block } from '../../language/tree';

/**
 * Returns the keywords of all blocks in a declaration, at any depth, in order and without duplicates, separated by
 * spaces. Most designs have about a dozen different results.
 */
export function kindsIn(blocks: readonly Block[]): string {
  const kinds: string[] = [];
  addKinds(blocks, kinds);
  return kinds.join(' ');
}

function addKinds(blocks: Block['items'], kinds: string[]): void {
  for (const block of blocks) {
    if (block.kind !== 'block') continue;
    const keyword = block.keyword.text;
    if (isBlockName(keyword) && !kinds.includes(keyword)) kinds.push(keyword);
    addKinds(block.items, kinds);
  }
}
