/** The blocks and attributes that a declaration uses. Rules that are about other words skip the declaration. */

import { blocks, isBlockName, type BlockName } from '../../language/schema/schema';
import type { Block, Item } from '../../language/tree';
import type { Defaults } from './read-values';

type AttributeName = { [B in BlockName]: keyof (typeof blocks)[B]['attributes'] }[BlockName];

/** The keyword of a block, or the name of an attribute with `=`: `storage` is the block, `storage=` the attribute of a disk. */
export type SchemaWord = BlockName | `${AttributeName}=`;

/** The words that a declaration uses. Declarations with the same words in the same order share one set, so it can be the key of a cache. */
export type WrittenWords = ReadonlySet<string>;

const attributeWords: ReadonlyMap<string, string> = new Map(
  Object.values(blocks).flatMap(({ attributes }) => Object.keys(attributes).map((name) => [name, `${name}=`])),
);

const shared = new Map<string, WrittenWords>();

/** Maximum number of shared sets. Most designs have a few dozen. */
const maxShared = 1000;

/** Returns the blocks and attributes of a declaration, at any depth, and the attributes in the `defaults` of its file. */
export function wordsIn(own: readonly Block[], defaults: Defaults): WrittenWords {
  const words: string[] = [];
  addWords(own, words);
  for (const { block } of defaults.blocks.values()) addWords(block.items, words);
  return writtenWords(words);
}

/** Returns the shared set of these words. */
export function writtenWords(words: readonly string[]): WrittenWords {
  const key = words.join(' ');
  const known = shared.get(key);
  if (known) return known;
  if (shared.size >= maxShared) shared.clear();
  const made = new Set(words);
  shared.set(key, made);
  return made;
}

function addWords(items: readonly Item[], words: string[]): void {
  for (const item of items) {
    const word = wordOf(item);
    if (word !== undefined && !words.includes(word)) words.push(word);
    if (item.kind === 'block') addWords(item.items, words);
  }
}

/** Undefined for statements, and for words that the language does not have. */
function wordOf(item: Item): string | undefined {
  if (item.kind === 'attribute') return attributeWords.get(item.name.text);
  return item.kind === 'block' && isBlockName(item.keyword.text) ? item.keyword.text : undefined;
}
