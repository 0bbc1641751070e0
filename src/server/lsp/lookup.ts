/**
 * Finds the syntax, name or path at a position, and the references to an element. The language features build on this.
 */

import type { Location } from 'vscode-languageserver';
import {
  resolveReference,
  declaredNameOf,
  nameIndexOf,
  referencesOf,
  type DeclaredName,
  type NameIndex,
  type Reference,
} from '../../checks/queries/names';
import { pathNamesIn, pathNamesOf } from '../../checks/queries/path-names';
import { blockLabelOf } from '../../checks/queries/syntax';
import { isSamePlace, type Declaration, type Place } from '../../language/declaration';
import type { Document } from '../../language/document';
import { resourceKeywords } from '../../language/schema/group';
import { attributeSchema, blockSchema } from '../../language/schema/schema';
import type { AttributeSchema } from '../../language/schema/types';
import { spanTouches, type Position, type Span } from '../../language/span';
import type { Block, Item, Value } from '../../language/tree';
import { windowsPath } from '../../model/bind/read-value';
import { blocksIn } from '../../model/bind/element';
import type { Design } from '../../model/design';
import { namespaces, type Namespace } from '../../model/kinds';
import type { PathElement } from '../../model/shares';

/** A document in its current version, and the design it belongs to. */
export interface NamedSubject {
  readonly document: Document;
  readonly design: Design;
}

/** A position in the syntax tree. */
export interface SyntaxPosition {
  readonly declaration: Declaration;
  readonly offset: number;
  /** The enclosing blocks, outermost first. */
  readonly blocks: readonly Block[];
  /** The attribute or statement at the position. */
  readonly item: Exclude<Item, Block> | undefined;
}

/** Returns the item at `offset`. If two items touch there, the one that begins at `offset` is preferred. */
function at<T extends Item>(items: readonly T[], offset: number): T | undefined {
  const touched = items.filter(({ span }) => spanTouches(span, offset));
  return touched.find(({ span }) => offset < span.end) ?? touched[0];
}

/** Finds a position in the syntax tree. */
export function syntaxAt(document: Document, position: Position): SyntaxPosition {
  const { declaration, offset } = document.spotAt(position);
  const blocks: Block[] = [];
  let item: Item | undefined = at(declaration.blocks, offset);
  while (item?.kind === 'block') {
    blocks.push(item);
    item = at(item.items, offset);
  }
  return { declaration, offset, blocks, item };
}

/** Returns the current location of a place, or undefined if no document of the design contains it any longer. */
export function locationOfPlace({ documents }: Design, place: Place): Location | undefined {
  for (const document of documents) {
    const range = document.rangeOf(place);
    if (range) return { uri: document.file, range };
  }
  return undefined;
}

/** Returns the schema of an attribute in a block with this keyword. */
export function attributeSchemaOf(keyword: string | undefined, name: string): AttributeSchema | undefined {
  const block = keyword === undefined ? undefined : blockSchema(keyword);
  return block && attributeSchema(block, name);
}

/** Checks whether two names are declared at the same position, and so belong to the same element. */
function isSame(one: DeclaredName, other: DeclaredName): boolean {
  return one.place.declaration === other.place.declaration && one.place.span.start === other.place.span.start;
}

const diskResources: ReadonlySet<string> = new Set(['physical_disk', 'storage_class']);

/**
 * Returns the element that has the name. For the resource of a declared disk, that is the disk: both share one name.
 */
export function elementWithName(names: NameIndex, declared: DeclaredName): DeclaredName {
  return diskResources.has(declared.kind) ? (names.find('disk', declared.key) ?? declared) : declared;
}

/** A name at a position, and what it refers to. */
interface NameAt {
  readonly span: Span;
  /** The declaration that the name refers to. At a declaration, it is the name itself. */
  readonly declared: DeclaredName;
  /** In a path: the name as it is written there, which can be a computer name or an address. */
  readonly inPath?: string;
}

/** Blocks with references that are not in attributes: witnesses, and names in statements. */
const withOthers: ReadonlySet<string> = new Set(['cluster', 'guest_cluster', 'scenario']);

/**
 * Returns the references of one declaration. The references of the whole design are only collected if the declaration
 * has some outside attributes.
 */
function referencesIn(design: Design, declaration: Declaration): readonly Reference[] {
  if (declaration.blocks.some(({ keyword }) => withOthers.has(keyword.text))) {
    return referencesOf(design).filter(({ ref }) => ref.place.declaration === declaration);
  }
  return design.bound.find((bound) => bound.declaration === declaration)?.uses ?? [];
}

const resources: ReadonlySet<string> = new Set(resourceKeywords);

/** Returns the namespaces to which the label of a block with this keyword can belong. */
function namespacesOfBlock(keyword: string): readonly Namespace[] {
  return namespaces.filter((one) => one === keyword || (one === 'resource' && resources.has(keyword)));
}

/**
 * Returns the name at a position, in a reference or a declaration, or undefined if there is no name or it is
 * undeclared.
 */
export function nameAt({ design }: NamedSubject, { declaration, offset, blocks }: SyntaxPosition): NameAt | undefined {
  const names = nameIndexOf(design);
  const reference = referencesIn(design, declaration).find(({ ref }) => spanTouches(ref.place.span, offset));
  const meaning = reference && resolveReference(names, reference);
  if (reference && meaning) return { span: reference.ref.place.span, declared: meaning };
  const inPath = pathNamesIn(design.cluster, declaration).find(({ place }) => spanTouches(place.span, offset));
  const [computer] = inPath?.elements ?? [];
  if (inPath && computer)
    return { span: inPath.place.span, declared: declaredNameOf(design.cluster, computer), inPath: inPath.name };
  const block = blocks.at(-1);
  const label = block?.label;
  if (!label || !spanTouches(label.span, offset)) return undefined;
  // The adapters of one name are one element, in `defaults` and in all nodes.
  const adapter = block.keyword.text === 'adapter' ? names.find('adapter', label.text.toLowerCase()) : undefined;
  if (adapter) return { span: label.span, declared: adapter };
  const isHere = ({ place }: DeclaredName): boolean =>
    place.declaration === declaration && place.span.start === label.span.start;
  for (const namespace of namespacesOfBlock(block.keyword.text)) {
    const first = names.find(namespace, label.text.toLowerCase());
    const declared = first && isHere(first) ? first : names.all(namespace).find(isHere);
    if (declared) return { span: label.span, declared };
  }
  return undefined;
}

/** Returns the names of all `adapter` blocks as references. */
function adapterLabels({ bound }: Design): readonly Reference[] {
  return bound.flatMap(({ declaration }) =>
    declaration.blocks
      .flatMap((block) => (block.keyword.text === 'defaults' ? blocksIn(block, 'node') : [block]))
      .flatMap((node) => blocksIn(node, 'adapter').flatMap(({ label }) => label ?? []))
      .map(({ text, span }) => ({
        ref: { name: text, key: text.toLowerCase(), place: { declaration, span } },
        namespaces: ['adapter'],
        attribute: 'adapter',
      })),
  );
}

/** An element and all references to it. */
export interface ElementUses {
  readonly declared: DeclaredName;
  readonly references: readonly Reference[];
}

/**
 * Finds all references to the element that a name refers to. A disk and its resource count as one element because they
 * share a name.
 */
export function usesOf(design: Design, declared: DeclaredName): ElementUses {
  const names = nameIndexOf(design);
  const bearer = elementWithName(names, declared);
  const means = (reference: Reference): boolean => {
    const found = resolveReference(names, reference);
    return found !== undefined && isSame(elementWithName(names, found), bearer);
  };
  const all = bearer.kind === 'adapter' ? [...adapterLabels(design), ...referencesOf(design)] : referencesOf(design);
  const references = all.filter((reference) => reference.ref.key === bearer.key && means(reference));
  return { declared: bearer, references };
}

/**
 * Returns the namespaces that contain the name of an element. A clustered virtual machine is also a resource, and a
 * disk can have a resource.
 */
export function namespacesOf(design: Design, { declared }: ElementUses): readonly Namespace[] {
  const names = nameIndexOf(design);
  return namespaces.filter((namespace) =>
    names.all(namespace).some((one) => one.key === declared.key && isSame(elementWithName(names, one), declared)),
  );
}

/** Returns the places where the name of an element is written alone, its declaration first, without duplicates. */
export function placesOfName({ declared, references }: ElementUses): readonly Place[] {
  const others = references
    .map(({ ref }) => ref.place)
    .filter(
      (place) => place.declaration !== declared.place.declaration || place.span.start !== declared.place.span.start,
    );
  return [declared.place, ...others];
}

/** Returns a function that checks whether an element is the one with a declared name. */
export function isDeclaredAs({ place }: DeclaredName): (element: PathElement) => boolean {
  return (element) => isSamePlace(blockLabelOf(element), place);
}

/** Returns every place that names an element, also in paths. Its declaration comes first. */
export function placesOfElement(design: Design, declared: DeclaredName): readonly Place[] {
  const inPaths = pathNamesOf(design).filter(({ elements }) => elements.some(isDeclaredAs(declared)));
  return [...placesOfName(usesOf(design, declared)), ...inPaths.map(({ place }) => place)];
}

/** Yields every item of a syntax tree. Outer items come first. */
export function* syntaxItemsOf(items: readonly Item[]): Generator<Item> {
  for (const item of items) {
    yield item;
    if (item.kind === 'block') yield* syntaxItemsOf(item.items);
  }
}

/** Yields a value and all values inside it. Outer values come first. */
export function* syntaxValuesOf(value: Value | undefined): Generator<Value> {
  if (!value) return;
  yield value;
  const inside = value.kind === 'list' ? value.items : 'operands' in value ? value.operands : [];
  for (const one of inside) yield* syntaxValuesOf(one);
}

/** A Windows path in the text. */
interface PathAt {
  readonly text: string;
  readonly span: Span;
}

function textOf(value: Value | undefined): PathAt | undefined {
  return value?.kind === 'string' ? { text: value.text, span: value.span } : undefined;
}

/** Returns the path at a position, in a value or in the label of a file; undefined if there is none. */
export function pathAt({ blocks, item, offset }: SyntaxPosition): PathAt | undefined {
  const block = blocks.at(-1);
  if (!block) return undefined;
  if (item?.kind === 'attribute') {
    const isPath = attributeSchemaOf(block.keyword.text, item.name.text)?.type === 'path';
    const path = isPath ? textOf(item.value) : undefined;
    return path && spanTouches(path.span, offset) ? { text: windowsPath(path.text), span: path.span } : undefined;
  }
  const { label } = block;
  const isPath = blockSchema(block.keyword.text)?.label === 'path';
  return isPath && label && spanTouches(label.span, offset)
    ? { text: windowsPath(label.text), span: label.span }
    : undefined;
}
