/** The table of all blocks and attributes, and lookups in it. */

import { clusterBlocks } from './cluster';
import { fabricBlocks } from './fabric';
import { fileBlocks } from './file';
import { groupBlocks } from './group';
import { guestBlocks } from './guest';
import { infrastructureBlocks } from './infrastructure';
import { machineBlocks } from './machine';
import { resourceBlocks } from './resource';
import { storageBlocks } from './storage';
import { targetBlocks } from './targets';
import type { AttributeSchema, BlockSchema } from './types';

/**
 * All blocks and attributes of the language. Validation, model types, completion, hovers and the reference are derived
 * from this table.
 */
export const blocks = {
  ...clusterBlocks,
  ...fabricBlocks,
  ...storageBlocks,
  ...infrastructureBlocks,
  ...groupBlocks,
  ...resourceBlocks,
  ...machineBlocks,
  ...guestBlocks,
  ...targetBlocks,
  ...fileBlocks,
} as const;

export type BlockName = keyof typeof blocks;

const table: ReadonlyMap<string, BlockSchema> = new Map(Object.entries(blocks));

/** Returns the schema of a block by its keyword, or undefined for other words. */
export function blockSchema(keyword: string): BlockSchema | undefined {
  return table.get(keyword);
}

/** Checks whether a word is the keyword of a block. */
export function isBlockName(keyword: string): keyword is BlockName {
  return table.has(keyword);
}

/** Returns the schema of an attribute in a block; undefined if the block has no such attribute. */
export function attributeSchema(block: BlockSchema, name: string): AttributeSchema | undefined {
  return Object.hasOwn(block.attributes, name) ? block.attributes[name] : undefined;
}

/** The keywords of all blocks and the names of all attributes. */
export const allKeywords: ReadonlySet<string> = new Set(
  [...table].flatMap(([keyword, schema]) => [keyword, ...Object.keys(schema.attributes)]),
);

/** Keywords that start a declaration at top level. */
export const topKeywords: ReadonlySet<string> = new Set(
  [...table].filter(([, schema]) => schema.top === true).map(([keyword]) => keyword),
);

type TopKeyword = { [B in BlockName]: (typeof blocks)[B] extends { readonly top: true } ? B : never }[BlockName];

/** Checks whether a word starts a declaration at top level. */
export function isTopKeyword(word: string): word is TopKeyword {
  return topKeywords.has(word);
}

/** Names of attributes with a key before the `=`. */
export const keyedAttributes: ReadonlySet<string> = new Set(
  [...table.values()].flatMap((schema) =>
    Object.entries(schema.attributes)
      .filter(([, attribute]) => attribute.keyed !== undefined)
      .map(([name]) => name),
  ),
);

/** Checks whether `keyword` is allowed in a block of kind `parent` (undefined: at the top level). */
export function mayContain(parent: string | undefined, keyword: string): boolean {
  if (parent === undefined) return topKeywords.has(keyword);
  return blockSchema(parent)?.blocks?.includes(keyword) ?? false;
}

/** Checks whether `place` is a site or rack that a block can name as its location. */
export function isLocatedIn(keyword: string, place: string): boolean {
  return (place === 'site' || place === 'rack') && blockSchema(keyword)?.attributes[place] !== undefined;
}
