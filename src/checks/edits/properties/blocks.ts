/** The blocks that forms show, with the blocks around and inside them, and where their attributes are stated. */

import { blockSchema } from '../../../language/schema/schema';
import type { FieldSchema, BlockSchema } from '../../../language/schema/types';
import type { Attribute, Block } from '../../../language/tree';
import { blocksIn } from '../../../model/bind/element';
import type { Defaults } from '../../../model/bind/read-values';
import type { Design } from '../../../model/design';
import type { BlockAt } from '../text';

/** A block of the design, or one that a change would write: a missing `quorum`, or an adapter that a node inherits. */
export interface FormBlock {
  readonly keyword: string;
  readonly label: string;
  readonly schema: BlockSchema;
  readonly parent: FormBlock | undefined;
  /** Undefined if the block is not written. */
  readonly own: BlockAt | undefined;
  /** The block in `defaults` that it inherits from. */
  readonly common: BlockAt | undefined;
  readonly defaults: Defaults;
}

/** An attribute of a block. `key` is the name before the `=` of a keyed attribute. */
export interface FormAttribute {
  readonly name: string;
  readonly key?: string | undefined;
  readonly schema: FieldSchema;
}

function formBlockOf(own: BlockAt, parent: FormBlock | undefined, defaults: Defaults): FormBlock | undefined {
  const keyword = own.block.keyword.text;
  const schema = blockSchema(keyword);
  const common = parent?.keyword === 'defaults' ? undefined : defaults.blocks.get(keyword);
  return schema && { keyword, label: own.block.label?.text ?? '', schema, parent, own, common, defaults };
}

function hasLabel({ label }: Block, text: string): boolean {
  return label?.text.toLowerCase() === text.toLowerCase();
}

/** Returns the blocks directly inside a block. Those of a node include the adapters that it inherits. */
export function innerBlocksOf(parent: FormBlock): readonly FormBlock[] {
  const { own, common, defaults } = parent;
  const written = own
    ? blocksIn(own.block).flatMap(
        (block) => formBlockOf({ block, declaration: own.declaration }, parent, defaults) ?? [],
      )
    : [];
  if (parent.keyword !== 'node' || !common) return written;
  const adapters = blocksIn(common.block, 'adapter');
  const inherited = adapters.flatMap((block) => {
    const at = { block, declaration: common.declaration };
    const adapter = formBlockOf(at, parent, defaults);
    const override = written.find(({ label }) => hasLabel(block, label));
    return adapter ? [{ ...adapter, own: override?.own, common: at }] : [];
  });
  return [...inherited, ...written.filter(({ label }) => !adapters.some((block) => hasLabel(block, label)))];
}

/** Returns the blocks that a block can contain only once, such as `quorum`, whether or not they are written. */
export function singleBlocksOf(parent: FormBlock): readonly FormBlock[] {
  return (parent.schema.blocks ?? []).flatMap((keyword) => {
    const schema = blockSchema(keyword);
    if (schema?.single !== true) return [];
    const missing = {
      keyword,
      label: '',
      schema,
      parent,
      own: undefined,
      common: undefined,
      defaults: parent.defaults,
    };
    return innerBlocksOf(parent).find((inner) => inner.keyword === keyword) ?? missing;
  });
}

/** Finds the block of an element, with the blocks around it. Undefined if the design does not contain it. */
export function findFormBlock({ bound }: Design, { block, declaration }: BlockAt): FormBlock | undefined {
  // All declarations of a file have the same defaults.
  const defaults = bound.find((one) => one.declaration.file === declaration.file)?.defaults;
  if (!defaults) return undefined;
  const isAround = ({ span }: Block): boolean => span.start <= block.span.start && block.span.end <= span.end;
  let found: FormBlock | undefined;
  for (let next = declaration.blocks.find(isAround); next; next = blocksIn(next).find(isAround)) {
    found = formBlockOf({ block: next, declaration }, found, defaults);
  }
  return found;
}

/** Returns the attribute in a block that counts: the first with this name and key. */
export function writtenAttribute(at: BlockAt | undefined, { name, key }: FormAttribute): Attribute | undefined {
  return at?.block.items.find(
    (item): item is Attribute =>
      item.kind === 'attribute' && item.name.text === name && item.key?.text.toLowerCase() === key?.toLowerCase(),
  );
}

/** Where an attribute gets its value. */
interface StatedAttribute {
  readonly at: BlockAt;
  readonly item: Attribute;
  readonly isInherited: boolean;
}

/** Finds an attribute in a block or else in its `defaults`; undefined if neither states it. */
export function statedAttribute({ own, common }: FormBlock, attribute: FormAttribute): StatedAttribute | undefined {
  const written = writtenAttribute(own, attribute);
  if (own && written) return { at: own, item: written, isInherited: false };
  const item = writtenAttribute(common, attribute);
  return common && item && { at: common, item, isInherited: true };
}

/** Checks whether an element besides the selected ones inherits an attribute from this block in `defaults`. */
export function hasOtherHeirs(
  { bound }: Design,
  common: BlockAt,
  attribute: FormAttribute,
  selected: readonly FormBlock[],
): boolean {
  const identityOf = ({ own, parent }: FormBlock): Block | undefined => (own ?? parent?.own)?.block;
  const known = new Set(selected.map(identityOf));
  const isOtherHeir = (one: FormBlock): boolean =>
    one.common?.block === common.block
      ? !known.has(identityOf(one)) && !writtenAttribute(one.own, attribute)
      : one.keyword !== 'defaults' && innerBlocksOf(one).some(isOtherHeir);
  const keyword = common.block.keyword.text;
  return bound.some(
    ({ declaration, defaults, parts }) =>
      declaration.file === common.declaration.file &&
      (parts.resources.some(({ kind, isImplied }) => isImplied === true && kind === keyword) ||
        declaration.blocks.some((block) => {
          const top = formBlockOf({ block, declaration }, undefined, defaults);
          return top !== undefined && isOtherHeir(top);
        })),
  );
}

/** Returns the block itself or the nearest one around it that has this keyword. */
export function enclosingBlock(block: FormBlock | undefined, keyword: string): FormBlock | undefined {
  return !block || block.keyword === keyword ? block : enclosingBlock(block.parent, keyword);
}
