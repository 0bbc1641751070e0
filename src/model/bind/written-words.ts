import { blocks } from '../../language/schema/schema';
import type { BlockName } from '../../language/schema/schema';
import type { Block, Item } from '../../language/tree';
import type { Defaults } from './read-values';

type AttributeName = { [B in BlockName]: keyof (typeof blocks)[B]['attributes'] }[BlockName];

/** The keyword of a block, or the name of an attribute with `=`: `storage` is the block, `storage=` the attribute of a disk. */
export type SchemaWord = BlockName | `${AttributeName}=`;

/** The words that a declaration uses. Declarations with the same words in the same order share one set, so it can be the key of a cache. */
export type WrittenWords = ReadonlySet<string>;

const blockWords: ReadonlyMap<string, string> = new Map(Object.keys(blocks).map((keyword) => [keyword, keyword]));

const attributeWords: ReadonlyMap<string, string> = new Map(
  Object.values(blocks).flatMap(({ attributes }) => Object.keys(attributes).map((name) => [name, `${name}=`])),
);

const shared = new Map<string, WrittenWords>();

/** Maximum number of shared sets. Most designs have a few dozen. */
const mostShared = 1000;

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
  if (shared.size >= mostShared) shared.clear();
  const made = new Set(words);
  shared.set(key, made);
  return made;
}

function addWords(items: readonly Item[], words: string[]): void {
  for (const item of items) {
    if (item.kind !== 'block' && item.kind !== 'attribute') continue;
    const word = item.kind === 'block' ? blockWords.get(item.keyword.text) : attributeWords.get(item.name.text);
    if (word !== undefined && !words.includes(word)) words.push(word);
    if (item.kind === 'block') addWords(item.items, words);
  }
}
