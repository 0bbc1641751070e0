/** The blocks of a text, with their places in it. */
import type { Block } from '../../src/language/tree';
import { documentOf } from './design';

/** A block, and the offset in the text from which its spans count. */
export interface PlacedBlock {
  readonly block: Block;
  readonly parent: Block | undefined;
  readonly offset: number;
}

/** Returns all blocks of a text, nested ones too. */
export function blocksIn(text: string): readonly PlacedBlock[] {
  const document = documentOf(text);
  const placed = (block: Block, parent: Block | undefined, offset: number): readonly PlacedBlock[] => [
    { block, parent, offset },
    ...block.items.flatMap((item) => (item.kind === 'block' ? placed(item, block, offset) : [])),
  ];
  return document.declarations.flatMap((declaration) => {
    const offset = document.offsetAt({ line: document.lineOf(declaration) ?? 0, character: 0 });
    return declaration.blocks.flatMap((block) => placed(block, undefined, offset));
  });
}
