/** A template says how a new element of one kind is filled in and written. */

import type { Edit } from '../../language/declaration';
import { createDocument } from '../../language/document';
import { attributeSchema, blocks, type BlockName } from '../../language/schema/schema';
import type { AttributeSchema } from '../../language/schema/types';
import { bytesOf } from '../../language/schema/units';
import { writeName } from '../../language/tokens';
import type { Value } from '../../language/tree';
import type { Cluster } from '../../model/cluster';
import type { Design } from '../../model/design';
import type { NewBlock, NewTopBlock, WrittenValues } from './new-blocks';
import { attributeIn, type BlockAt } from './text';
import type { UnusedValues } from './unused-values';

export interface Refusal {
  readonly refused: string;
}

/** Something that the user is asked about a new element. */
export interface NewField {
  /** Its key among the values; usually the name of an attribute. */
  readonly name: string;
  readonly schema: AttributeSchema;
  /** Set if the label of the attribute does not fit. */
  readonly label?: string;
  /** What is usual in this design, as it is written there. */
  readonly value?: string | undefined;
  /** What happens without a value, such as "the emptiest node". */
  readonly automatic?: string;
  /** Set if only these values are possible. */
  readonly choices?: readonly { readonly value: string; readonly label: string }[];
}

/** What one new element adds to the text. */
export interface NewText {
  readonly blocks?: readonly NewTopBlock[];
  /** Blocks for the end of the parent. */
  readonly inner?: readonly NewBlock[];
  /** Inserts the element as a copy of a top-level block. */
  readonly copy?: Edit;
  readonly edits?: readonly Edit[];
  /** Set if the element did not get the name that was asked for. */
  readonly name?: string;
}

export interface Template {
  /** The usual label; undefined if the block has none. */
  readonly name: string | undefined;
  /** Set if the label must be one of these. */
  readonly nameChoices?: readonly string[];
  /** How many can be added in one step. The default is one. */
  readonly maxCount?: number;
  readonly fields: readonly NewField[];
  /** Is called once for each new element. Values that two elements cannot share only apply to the first. */
  readonly write: (name: string, values: WrittenValues, isFirst: boolean) => NewText | Refusal;
}

export interface TemplateContext {
  readonly design: Design;
  readonly cluster: Cluster;
  /** The block that gets the new one; undefined at the top level. */
  readonly parent: BlockAt | undefined;
  /** Returns the name of the element from which the addition was started, if it is of this kind. */
  readonly near: (kind: string) => string | undefined;
  /** Ids of the selected elements. */
  readonly selected: readonly string[];
  /** For the values in the form. */
  readonly offered: UnusedValues;
  /** For the values that are written. */
  readonly unused: UnusedValues;
}

export type TemplateOf = (context: TemplateContext) => Template | Refusal;

/** The most elements in one step, unless the kind has a lower limit. */
export const many = 500;

export function field<B extends BlockName>(
  block: B,
  name: keyof (typeof blocks)[B]['attributes'] & string,
  value?: string,
): NewField {
  return { name, value, schema: attributeSchema(blocks[block], name) ?? { type: 'string', doc: '' } };
}

/** Returns the fields for the site and rack, if the design has any. */
export function locationFields({ cluster, near }: TemplateContext): readonly NewField[] {
  const usual = (kind: string): string | undefined => writeOptionalName(near(kind));
  return [
    ...(cluster.sites.all.length > 0 ? [field('node', 'site', usual('site'))] : []),
    ...(cluster.racks.all.length > 0 ? [field('node', 'rack', usual('rack'))] : []),
  ];
}

/** Returns those values that are attributes of a block. */
export function attributesOf(block: BlockName, values: WrittenValues): WrittenValues {
  return Object.fromEntries(Object.entries(values).filter(([name]) => attributeSchema(blocks[block], name)));
}

export function writeOptionalName(name: string | undefined): string | undefined {
  return name === undefined ? undefined : writeName(name);
}

export function writeNames(elements: readonly { readonly name: string }[]): string {
  return `[${elements.map(({ name }) => writeName(name)).join(', ')}]`;
}

/** Parses a written value; undefined unless the text is one value and nothing else. */
export function parseValue(written: string | undefined): Value | undefined {
  const [declaration] = createDocument('', `node N { value = ${written ?? ''} }`).declarations;
  const block = declaration?.blocks[0];
  const value = block && attributeIn(block, 'value')?.value;
  return value && value.span.end - value.span.start === written?.length ? value : undefined;
}

/** Returns the name or text in a written value, or those in a list. */
export function textsIn(written: string | undefined): readonly string[] {
  const value = parseValue(written);
  return (value?.kind === 'list' ? value.items : [value]).flatMap((one) => (one && 'text' in one ? one.text : []));
}

export function keyIn(written: string | undefined): string | undefined {
  return textsIn(written)[0]?.toLowerCase();
}

/** Returns the bytes of a written size; 0 for other values. */
export function bytesIn(written: string | undefined): number {
  const value = parseValue(written);
  return value?.kind === 'number' ? value.value * (bytesOf(value.unit ?? '') ?? 0) : 0;
}

/** Returns the key of the name of a block. */
export function keyOf(at: BlockAt | undefined): string | undefined {
  return at?.block.label?.text.toLowerCase();
}

/** Returns the item with the lowest score; the first of several. */
export function lowest<T>(items: readonly T[], scoreOf: (item: T) => number): T | undefined {
  return items.map((item) => ({ item, score: scoreOf(item) })).sort((one, other) => one.score - other.score)[0]?.item;
}

/** Returns the name of the last element if it ends in a number or letter that can be continued, or else `first`. */
export function nameLike(elements: readonly { readonly name: string }[], first: string): string {
  return elements.findLast(({ name }) => /(?:\d|[^A-Z][A-Y])$/.test(name))?.name ?? first;
}
