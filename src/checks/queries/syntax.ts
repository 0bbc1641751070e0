/** Finds the place in the text at which a finding about an element is shown. */

import { blockHeaderOf, type Declaration, type Place } from '../../language/declaration';
import { blockSchema, topKeywords } from '../../language/schema/schema';
import type { Span } from '../../language/span';
import type { Attribute, Block, Value } from '../../language/tree';
import { blocksIn } from '../../model/bind/element';
import { isUnusedFact } from '../../model/bind/unused-facts';
import { elementKinds, labelOfKind } from '../../model/kinds';
import { nearest } from '../../util/text';
import { attributeIn } from '../edits/text';

/** An element's block and the declaration that contains it. */
export interface Written {
  readonly block: Block;
  readonly declaration: Declaration;
}

/** Returns the label of a block, or its keyword if it has no label. */
export function blockLabelOf({ block, declaration }: Written): Place {
  return { declaration, span: (block.label ?? block.keyword).span };
}

/** Returns the place of an attribute's value, or the header of the block if the attribute is set elsewhere. */
export function writtenValueOf(element: Written, name: string): Place {
  const span = attributeIn(element.block, name)?.value?.span;
  return span ? { declaration: element.declaration, span } : blockHeaderOf(element);
}

/**
 * Returns the scenario that contains a place, or that a stray `}` follows. Undefined if it may have taken in other
 * declarations, because a brace or the end of a comment is missing.
 */
export function scenarioAt({ declaration, span }: Place): Block | undefined {
  const { blocks, comments, text } = declaration;
  const block = blocks.findLast((one) => one.span.start <= span.start);
  if (block?.keyword.text !== 'scenario' || (span.start > block.span.end && text[span.start] !== '}')) return undefined;
  const hidesOthers =
    block.items.some((item) => item.kind === 'block' && topKeywords.has(item.keyword.text)) ||
    comments.some((comment) => comment.text.startsWith('/*') && !comment.text.endsWith('*/'));
  return hidesOthers ? undefined : block;
}

/** Returns the blocks that contain a place, the outermost first. */
export function blocksAround({ declaration, span }: Place): readonly Block[] {
  const containsPlace = (block: Block): boolean => block.span.start <= span.start && span.start < block.span.end;
  const around: Block[] = [];
  for (let block = declaration.blocks.find(containsPlace); block; block = blocksIn(block).find(containsPlace))
    around.push(block);
  return around;
}

/** Returns the innermost element with a name that contains a place: `role SQL`. */
export function elementNameAt(place: Place): string | undefined {
  const block = blocksAround(place).findLast(
    ({ keyword, label }) => label && Object.hasOwn(elementKinds, keyword.text),
  );
  return block?.label && `${labelOfKind(block.keyword.text)} ${block.label.text}`;
}

/** Checks whether a declaration has syntax errors. Elements or attributes that seem to be missing may then exist. */
export function hasSyntaxErrors(declaration: Declaration): boolean {
  return declaration.problems.some((problem) => problem.severity === 'error');
}

/**
 * Checks whether an attribute of the block, possibly misspelt, has no valid value. This is reported elsewhere, so
 * findings that follow from it should be suppressed.
 */
export function isUnreadable(
  element: Written & { readonly values: Readonly<Record<string, unknown>> },
  name: string,
): boolean {
  if (element.values[name] !== undefined) return false;
  return attributeIn(element.block, name) !== undefined || hasMisspelled(element, name);
}

/** Checks whether the block has an unknown attribute that is probably a misspelling of `name`. */
export function hasMisspelled({ block }: Written, name: string): boolean {
  const words = Object.keys(blockSchema(block.keyword.text)?.attributes ?? {});
  return block.items.some((item) => {
    if (item.kind !== 'attribute' || words.includes(item.name.text)) return false;
    return nearest(item.name.text, words) === name && !isUnusedFact(item, block.keyword.text);
  });
}

/** Finds the attribute at an offset, with its block. Undefined outside attributes. */
export function attributeAt(
  blocks: readonly Block[],
  offset: number,
): { readonly attribute: Attribute; readonly block: Block } | undefined {
  const inside = (span: Span): boolean => span.start <= offset && offset < span.end;
  const block = blocks.find((one) => inside(one.span));
  if (!block) return undefined;
  for (const item of block.items) {
    if (item.kind === 'attribute' && inside(item.span)) return { attribute: item, block };
  }
  return attributeAt(
    block.items.filter((item) => item.kind === 'block'),
    offset,
  );
}

/** Returns the names in a value such as `A and B` or `[A, B]`. */
export function namesInValue(value: Value): readonly string[] {
  if (value.kind === 'list') return value.items.flatMap(namesInValue);
  if (value.kind === 'and' || value.kind === 'or') return value.operands.flatMap(namesInValue);
  return value.kind === 'name' || value.kind === 'string' ? [value.text] : [];
}
