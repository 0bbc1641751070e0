/** Fixes that move what has no effect in `defaults` to a block where it counts. */

import type { Edit, Fix } from '../../language/declaration';
import { blocks, mayContain } from '../../language/schema/schema';
import type { AttributeSchema, BlockSchema } from '../../language/schema/types';
import { standardText } from '../../language/spelling/edits';
import type { Attribute, Block, Item } from '../../language/tree';
import type { BoundDeclaration } from '../../model/bind/declaration';
import { readValue } from '../../model/bind/read-value';
import { createReporter, type ReferenceUse } from '../../model/bind/report';
import { certainAttribute } from '../../model/bind/suggestions';
import type { Cluster } from '../../model/cluster';
import { collectionOfKind, namespaces } from '../../model/kinds';
import { present } from '../../util/arrays';
import { firstNamed } from '../queries/names';
import {
  attributeIn,
  containsComment,
  insertion,
  insertStatements,
  lineBreakOf,
  removeStatement,
  type BlockAt,
} from './text';

/** A kind of block that has an attribute, and the name of the attribute there. */
interface AttributePlace {
  readonly kind: string;
  readonly name: string;
  readonly schema: AttributeSchema;
}

/** The kinds that most defaults are for, the most usual one last. */
const usualKinds = ['node', 'virtual_machine', 'group'];

/** Returns the blocks that have an attribute, the likely ones first. Other words for it only count if none has this name. */
export function placesOfAttribute(written: string): readonly AttributePlace[] {
  const places = Object.entries<BlockSchema>(blocks).flatMap(([kind, block]) => {
    const name = certainAttribute(written, block) ?? '';
    return present(block.attributes[name]).map((schema) => ({ kind, name, schema }));
  });
  const exact = places.filter(({ name }) => name === written);
  return (exact.length > 0 ? exact : places).sort(
    (left, right) => usualKinds.indexOf(right.kind) - usualKinds.indexOf(left.kind),
  );
}

function textOf({ declaration }: Pick<BlockAt, 'declaration'>, { span }: Item): string {
  return standardText(declaration, span);
}

function appendTo(target: BlockAt, statements: readonly string[]): Edit {
  return insertStatements(target, statements, target.block.items.at(-1));
}

/** Returns the block of a kind in `defaults`, or all blocks of a kind that cannot be there. */
function blocksToSet({ defaults }: BoundDeclaration, cluster: Cluster, kind: string): readonly BlockAt[] {
  if (mayContain('defaults', kind)) return present(defaults.blocks.get(kind));
  if (kind === 'cluster') return present(cluster.settings);
  if (kind === 'quorum' || kind === 'rules') return present<BlockAt>(cluster[kind]);
  const namespace = namespaces.find((other) => other === kind && mayContain(undefined, kind));
  return namespace ? collectionOfKind(cluster, namespace).all : [];
}

function isValidIn(
  bound: BoundDeclaration,
  cluster: Cluster,
  { key, value }: Attribute,
  place: AttributePlace,
): boolean {
  if (!value || key || place.schema.keyed) return false;
  const reporter = createReporter(bound.declaration);
  const uses: ReferenceUse[] = [];
  readValue(place.schema, value, { name: place.name, reporter, uses });
  return (
    reporter.findings.length === 0 &&
    uses.every((use) => use.namespaces.some((kind) => firstNamed(cluster, kind, use.ref.key)))
  );
}

/** Returns a fix for each kind of block that has an attribute. A value that is there already is never replaced. */
export function moveDefaultAttribute(bound: BoundDeclaration, cluster: Cluster, attribute: Attribute): readonly Fix[] {
  const { declaration } = bound;
  const { span } = attribute;
  const places = placesOfAttribute(attribute.name.text);
  return places.flatMap((place) => {
    const { kind, name } = place;
    const text = name + declaration.text.slice(attribute.name.span.end, span.end);
    const targets = blocksToSet(bound, cluster, kind);
    const title = `Set ${name} for ${kind === 'cluster' || mayContain('cluster', kind) ? 'the' : 'every'} ${kind}`;
    const preferred = places.length === 1 && isValidIn(bound, cluster, attribute, place);
    if (targets.length === 0 && mayContain('defaults', kind))
      return { title, preferred, edits: [{ place: { declaration, span }, newText: `${kind} { ${text} }` }] };
    const edits = targets.filter(({ block }) => !attributeIn(block, name)).map((target) => appendTo(target, [text]));
    return edits.length > 0 ? { title, preferred, edits: [...edits, removeStatement(declaration, span)] } : [];
  });
}

/** Two items with the same identity cannot be in one block. */
function identityOf(item: Item): string {
  if (item.kind === 'attribute') return `${item.name.text} ${item.key?.text ?? ''} =`.toLowerCase();
  return item.kind === 'block' ? `${item.keyword.text} ${item.label?.text ?? ''}`.toLowerCase() : '';
}

/** Checks whether a block has its own version of an attribute or inner block. */
export function hasItemLike({ items }: Block, item: Item): boolean {
  return items.some((other) => identityOf(other) === identityOf(item));
}

/**
 * Copies a default into the `defaults` of other files. `others` has a declaration of each. The original stays, because
 * another design can include its file, and would lose its warning.
 */
export function copyDefaultToFiles(source: BlockAt, item: Item, others: readonly BoundDeclaration[]): Fix {
  const kind = source.block.keyword.text;
  const text = textOf(source, item);
  const edits = others.map(({ declaration, defaults }) => {
    const target = defaults.blocks.get(kind);
    if (target) return appendTo(target, [text]);
    return insertion(declaration, 0, `defaults { ${kind} { ${text} } }${lineBreakOf(declaration)}`);
  });
  const name = item.kind === 'attribute' ? item.name.text : 'it';
  return { title: `Copy ${name} to each file with ${kind} blocks`, preferred: false, edits };
}

/** Moves the contents of a block into another one. Not preferred if they replace a different value there. */
export function mergeDefaults(source: BlockAt, target: BlockAt): readonly Fix[] {
  const { block, declaration } = source;
  if (containsComment(declaration, block.span)) return [];
  const added: string[] = [];
  const replacements: Edit[] = [];
  for (const item of block.items) {
    const newText = textOf(source, item);
    const old = target.block.items.find((other) => identityOf(other) === identityOf(item));
    if (!old) added.push(newText);
    else if (containsComment(target.declaration, old.span)) return [];
    else if (textOf(target, old) !== newText)
      replacements.push({ place: { declaration: target.declaration, span: old.span }, newText });
  }
  const preferred = replacements.length === 0;
  const title = `${preferred ? 'Move its contents into' : 'Replace the values in'} the first ${block.keyword.text} block`;
  const additions = added.length > 0 ? [appendTo(target, added)] : [];
  return [{ title, preferred, edits: [...replacements, ...additions, removeStatement(declaration, block.span)] }];
}

/** Makes the attributes of a nested block the defaults of its kind. Not preferred, because its name is lost. */
export function moveNestedDefaults(
  defaults: BlockAt,
  outer: Block,
  { keyword, body, items, span }: Block,
): readonly Fix[] {
  const { declaration } = defaults;
  if (!body || items.length === 0 || !mayContain('defaults', keyword.text)) return [];
  const text = `${keyword.text} ${declaration.text.slice(body.start, body.end)}`;
  const edits = [removeStatement(declaration, span), insertStatements(defaults, [text], outer)];
  return [{ title: `Set its attributes for every ${keyword.text}`, preferred: false, edits }];
}
