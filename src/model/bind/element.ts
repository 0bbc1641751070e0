/** Converts one block to an element with its name and values. */

import { blocks, type BlockName } from '../../language/schema/schema';
import type { Block } from '../../language/tree';
import type { Element } from '../elements';
import type { ValuesOf } from '../values';
import { windowsPath } from './read-value';
import { readValues, type BlockReadContext } from './read-values';

/** The defaults for a declaration, and the lists to which its references and findings are added. */
export type Binding = BlockReadContext;

/** Blocks whose label is a path. */
const byPath: ReadonlySet<string> = new Set(
  Object.entries(blocks).flatMap(([kind, { label }]) => (label === 'path' || label === 'optional path' ? [kind] : [])),
);

/**
 * Converts a block to an element. Callers that add properties must list all properties explicitly instead of using
 * spread syntax. Spread copies of different objects have different internal types in JavaScript engines, which makes
 * reading thousands of elements much slower.
 */
export function bindElement<B extends BlockName>(kind: B, block: Block, binding: Binding): Element<B> {
  const written = block.label?.text ?? '';
  const name = byPath.has(kind) ? windowsPath(written) : written;
  return {
    kind,
    name,
    key: name.toLowerCase(),
    // The cast is safe, because `readValues` uses the schema from which the type is derived.
    values: readValues(block, binding) as ValuesOf<B>,
    block,
    declaration: binding.reporter.declaration,
  };
}

/** Returns the inner blocks of a block in order, or those with one keyword. */
export function blocksIn(block: Block, keyword?: BlockName): readonly Block[] {
  return block.items.filter(
    (item): item is Block => item.kind === 'block' && (keyword === undefined || item.keyword.text === keyword),
  );
}
