/** Reads the attributes of an element by the marks that the schema gives them (`NeedMark`). */
import { blocks, type BlockName } from '../../language/schema/schema';
import type { AttributeSchema, BlockSchema, NeedMark, RefKind } from '../../language/schema/types';
import type { PathValue, Ref } from '../values';

/** Any element of a design, as far as its marks are concerned. */
interface WithValues {
  readonly kind: BlockName;
  readonly values: Readonly<Record<string, unknown>>;
}

/** An attribute that names elements or holds a path. */
export type MarkedAttribute = Extract<AttributeSchema, { readonly need: NeedMark }> & { readonly name: string };

const schemas: Readonly<Record<BlockName, BlockSchema>> = blocks;

const byKind = new Map(
  Object.entries(schemas).map(([kind, { attributes }]) => [
    kind,
    Object.entries(attributes).flatMap(([name, one]) =>
      'need' in one && one.need !== 'none' ? [{ ...one, name }] : [],
    ),
  ]),
);

/** Returns the attributes of a kind of block that lead to something it needs. */
export function markedAttributes(kind: BlockName): readonly MarkedAttribute[] {
  return byKind.get(kind) ?? [];
}

/** Returns the names in an attribute of type `reference` or `references`. */
export function referencesIn({ values }: WithValues, { name }: MarkedAttribute): readonly Ref[] {
  // The schema determines the type of each value (values.ts).
  return [(values[name] as Ref | readonly Ref[] | undefined) ?? []].flat();
}

/** Returns the value of an attribute of type `path`. */
export function pathIn({ values }: WithValues, { name }: MarkedAttribute): PathValue | undefined {
  return values[name] as PathValue | undefined;
}

/** Returns the names in all attributes of an element that have a mark, each with its namespace. */
export function referencesMarked(
  element: WithValues,
  mark: NeedMark,
): readonly { readonly to: RefKind; readonly key: string }[] {
  return markedAttributes(element.kind).flatMap((attribute) =>
    attribute.need === mark && (attribute.type === 'reference' || attribute.type === 'references')
      ? referencesIn(element, attribute).map(({ key }) => ({ to: attribute.to, key }))
      : [],
  );
}
