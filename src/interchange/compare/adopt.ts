/** Writes the edits with which a design takes over a setting or element of the other cluster. */

import { endWithComments, insertAtEnd } from '../../checks/edits/groups';
import {
  attributeIn,
  editedText,
  innerIndentation,
  insertion,
  insertStatements,
  lineBreakOf,
  removeStatement,
  setAttribute,
  type BlockAt,
} from '../../checks/edits/text';
import type { Edit } from '../../language/declaration';
import { isDocumentation } from '../../language/schema/description';
import { attributeSchema, blockSchema } from '../../language/schema/schema';
import { recoveryAttributes } from '../../language/schema/targets';
import type { AttributeSchema } from '../../language/schema/types';
import { atVersion } from '../../language/schema/version';
import { writeName, writeString } from '../../language/tokens';
import type { Attribute, Value, Word } from '../../language/tree';
import type { Cluster } from '../../model/cluster';
import { writeValue } from '../import/draft';
import type { ComparedElement } from './elements';
import { nameInOtherCluster, pathInOtherCluster, type OtherNames } from './other-names';
import type { ShownValue } from './setting';

/** Settings whose values are names that exist on only one side. */
const ownNames: ReadonlySet<string> = new Set(['name', 'depends_on', 'configuration']);

/** A value of the other cluster as the language writes it; undefined for one that is more than a word, a number or a list. */
function written({ type }: AttributeSchema, value: ShownValue): string | undefined {
  if (value === null) return undefined;
  if (type === 'references' || type === 'strings') {
    const write = type === 'references' ? writeName : writeString;
    return typeof value === 'object' ? `[${value.map(write).join(', ')}]` : undefined;
  }
  if (typeof value === 'object' || type === 'dependency' || type === 'witness') return undefined;
  if (type === 'reference') return writeName(String(value));
  return type === 'string' || type === 'path' ? writeString(String(value)) : String(value);
}

/** The edit that gives a setting of the design the value that the other cluster has. `isDefault`: it has the default. */
export function adoptSetting(
  adoption: Adoption,
  own: ComparedElement,
  other: ComparedElement,
  setting: string,
  value: { readonly shown: ShownValue; readonly isDefault: boolean },
): Edit | undefined {
  const label = own.source?.block.label;
  if (own.source && label && setting === 'name' && own.kind === 'vhd')
    return {
      place: { declaration: own.source.declaration, span: label.span },
      newText: writeString(pathInOtherCluster(adoption.names, other.name)),
    };
  const schema = blockSchema(own.kind);
  const attribute = schema && attributeSchema(schema, setting);
  if (!own.source || !attribute || attribute.keyed || ownNames.has(setting)) return undefined;
  if (value.isDefault && !isInherited(adoption, own.kind, setting)) {
    const item = attributeIn(own.source.block, setting);
    return item && removeStatement(own.source.declaration, item.span);
  }
  const item = other.source && attributeIn(other.source.block, setting);
  const text = item
    ? attributeToText(adoption, other.source, attribute, item)
    : value.isDefault
      ? defaultText(adoption, attribute)
      : written(attribute, value.shown);
  return text === undefined ? undefined : setAttribute(own.source, setting, text);
}

/** The edit that adds an element of the other cluster to the design: to the element around it, or behind the last one of its kind. */
export function adoptElement(
  adoption: Adoption,
  element: ComparedElement,
  around: ComparedElement | undefined,
  siblings: readonly ComparedElement[],
): Edit | undefined {
  const text = element.source && blockToText(adoption, element.source);
  if (text === undefined) return undefined;
  const lines = text.split('\n');
  if (around) {
    if (!around.source) return undefined;
    const indentation = innerIndentation(around.source);
    const surplus = /^ */.exec(lines.at(-1) ?? '')?.[0].length ?? 0;
    return insertAtEnd(
      around.source,
      lines.map((line, index) => indentation + (index === 0 ? line : line.slice(surplus))),
    );
  }
  const last = siblings.findLast(({ kind, source }) => kind === element.kind && source) ?? siblings.at(-1);
  if (!last?.source) return undefined;
  const { declaration } = last.source;
  const lineBreak = lineBreakOf(declaration);
  return insertion(declaration, endWithComments(last.source), lineBreak + lines.join(lineBreak));
}

/** The blocks in `defaults`, by keyword. Each file can have its own. */
type Defaults = ReadonlyMap<string, readonly BlockAt[]>;

/** A design that takes over text from another cluster. The text must mean the same in the design. */
export interface Adoption {
  readonly design: Cluster;
  readonly other: Cluster;
  /** The names in the design of what is named differently in the other cluster. */
  readonly names: OtherNames;
  readonly defaults: Defaults;
  readonly otherDefaults: Defaults;
  /** An import knows no tiers and copies, so what is taken from it gets those in the `defaults` of the design. */
  readonly isFromImport: boolean;
}

function defaultsOf({ bound }: Cluster): Defaults {
  const found = new Map<string, BlockAt[]>();
  for (const { declaration } of bound)
    for (const { keyword, items } of declaration.blocks) {
      if (keyword.text !== 'defaults') continue;
      for (const block of items)
        if (block.kind === 'block')
          found.set(block.keyword.text, [...(found.get(block.keyword.text) ?? []), { declaration, block }]);
    }
  return found;
}

export function adoptionOf(design: Cluster, other: Cluster, names: OtherNames, isFromImport: boolean): Adoption {
  // A disk gets the storage of the design if there is only one.
  const [storage, ...more] = design.storages.all;
  const storages = other.storages.all.flatMap(({ key }) =>
    storage && more.length === 0 && storage.key !== key ? [[`storage ${key}`, storage.name] as const] : [],
  );
  return {
    design,
    other,
    names: new Map([...names, ...storages]),
    defaults: defaultsOf(design),
    otherDefaults: defaultsOf(other),
    isFromImport,
  };
}

/** Whether an element of the design without the attribute can get it from `defaults`. */
export function isInherited({ defaults }: Adoption, keyword: string, name: string): boolean {
  return defaults.get(keyword)?.some(({ block }) => attributeIn(block, name)) === true;
}

/**
 * The kind of element that an attribute refers to; resources can have the names of disks. `path`: it is the path of a
 * file.
 */
function kindNamed(schema: AttributeSchema): string | undefined {
  if (schema.type === 'path') return 'path';
  if ('to' in schema) return schema.to === 'resource' ? 'disk' : schema.to;
  return schema.type === 'witness' ? 'disk' : undefined;
}

type Named = Pick<Word, 'span' | 'text'>;

function namesIn(value: Value): readonly Named[] {
  if (value.kind === 'string' || value.kind === 'name') return [value];
  if (value.kind === 'number') return [];
  return (value.kind === 'list' ? value.items : value.operands).flatMap(namesIn);
}

/** Replaces names that the design does not know. */
function renamed(
  { names }: Adoption,
  { declaration }: BlockAt,
  kind: string | undefined,
  all: readonly Named[],
): Edit[] {
  return all.flatMap(({ span, text }) => {
    const name =
      kind === undefined
        ? text
        : kind === 'path'
          ? pathInOtherCluster(names, text)
          : nameInOtherCluster(names, kind, text);
    return name === text ? [] : [{ place: { declaration, span }, newText: writeName(name) }];
  });
}

/** The value of an attribute of the other cluster, as text for the design. */
function attributeToText(
  adoption: Adoption,
  at: BlockAt,
  schema: AttributeSchema,
  { value }: Attribute,
): string | undefined {
  if (!value) return undefined;
  return editedText(at.declaration, value.span, renamed(adoption, at, kindNamed(schema), namesIn(value)));
}

/** Writes the value that an attribute has by default; undefined if nothing can be written for it. */
export function defaultText({ design, other }: Adoption, schema: AttributeSchema): string | undefined {
  const { default: known, defaultText: text } = schema;
  if (known !== undefined)
    return writeValue(schema, typeof known === 'object' ? atVersion(known, other.version) : known);
  if (schema.type !== 'strings' && schema.type !== 'references') return undefined;
  const all = { 'every node': design.nodes, 'every network': design.networks }[text ?? '']?.all ?? [];
  return `[${all.map(({ name }) => writeName(name)).join(', ')}]`;
}

/**
 * Attributes that a block of the other cluster must state in the design, because the `defaults` of the two clusters
 * differ.
 */
function statedDefaults(adoption: Adoption, { block }: BlockAt): readonly string[] | undefined {
  const keyword = block.keyword.text;
  const schema = blockSchema(keyword);
  const common = [adoption.defaults, adoption.otherDefaults].flatMap((one) => one.get(keyword) ?? []);
  const names = common.flatMap((one) =>
    one.block.items.flatMap((item) => (item.kind === 'attribute' ? item.name.text : [])),
  );
  const statements = [...new Set(names)].flatMap((name) => {
    const attribute = schema && attributeSchema(schema, name);
    if (isDocumentation(name)) return [];
    if (!attribute || attributeIn(block, name) || (adoption.isFromImport && name in recoveryAttributes)) return [];
    const own = adoption.otherDefaults.get(keyword)?.find((one) => attributeIn(one.block, name));
    const item = own && attributeIn(own.block, name);
    const value = item ? attributeToText(adoption, own, attribute, item) : defaultText(adoption, attribute);
    return [value && `${name} = ${value}`];
  });
  const complete = statements.filter((one) => one !== undefined);
  return complete.length === statements.length ? complete : undefined;
}

/** Blocks whose label is the name of a disk. */
const disks: ReadonlySet<string> = new Set(['physical_disk', 'storage_class', 'passthrough_disk']);

function editsOf(adoption: Adoption, at: BlockAt): readonly Edit[] | undefined {
  const { declaration, block } = at;
  const schema = blockSchema(block.keyword.text);
  const stated = statedDefaults(adoption, at);
  if (!stated) return undefined;
  const edits: Edit[] = [
    ...(block.label && disks.has(block.keyword.text) ? renamed(adoption, at, 'disk', [block.label]) : []),
    ...(block.label && block.keyword.text === 'vhd' ? renamed(adoption, at, 'path', [block.label]) : []),
    ...(stated.length > 0 ? [insertStatements(at, stated, undefined)] : []),
  ];
  for (const item of block.items) {
    const attribute = item.kind === 'attribute' && schema && attributeSchema(schema, item.name.text);
    if (attribute && item.value) edits.push(...renamed(adoption, at, kindNamed(attribute), namesIn(item.value)));
    const inner = item.kind === 'block' ? editsOf(adoption, { declaration, block: item }) : [];
    if (!inner) return undefined;
    edits.push(...inner);
  }
  return edits;
}

/** The text of a block of the other cluster for the design; undefined if it would mean something else there. */
function blockToText(adoption: Adoption, at: BlockAt): string | undefined {
  const storage = at.block.keyword.text === 'disk' ? attributeIn(at.block, 'storage')?.value : undefined;
  const isKnown = ({ text }: Named): boolean =>
    adoption.design.storages.get(nameInOtherCluster(adoption.names, 'storage', text).toLowerCase()) !== undefined;
  if (storage && !namesIn(storage).every(isKnown)) return undefined;
  const edits = editsOf(adoption, at);
  return edits && editedText(at.declaration, at.block.span, edits).replace(/\r\n/g, '\n');
}
