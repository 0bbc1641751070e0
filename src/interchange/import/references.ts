import { attributeSchema, blockSchema } from '../../language/schema/schema';
import { plainText } from './draft';
import type { Draft, DraftValue } from './draft';

/** Kinds of elements that are declared at top level, and can be missing in the input while something refers to them. */
const declaredKinds: ReadonlySet<string> = new Set(['node', 'network', 'site', 'rack', 'group']);

function keyOf(kind: string, name: string): string {
  return `${kind} ${plainText(name).toLowerCase()}`;
}

/** Drops references to elements that the design does not declare; what is left of a list is assumed. `onDropped` gets the kind and name of each. */
export function withoutDanglingReferences(
  drafts: readonly Draft[],
  onDropped: (kind: string, name: string) => void,
): readonly Draft[] {
  const declared = new Set(drafts.map(({ keyword, label = '' }) => keyOf(keyword, label)));
  const kept = (kind: string, value: DraftValue): DraftValue | undefined => {
    const names = typeof value === 'string' ? [value] : Array.isArray(value) ? value.map(String) : [];
    const known = names.filter((name) => declared.has(keyOf(kind, name)));
    if (known.length === names.length) return value;
    for (const name of names) if (!known.includes(name)) onDropped(kind, name);
    return typeof value === 'string' || known.length === 0 ? undefined : known;
  };
  const clean = (draft: Draft): Draft => {
    const schema = blockSchema(draft.keyword);
    const values = Object.entries(draft.values ?? {}).map(([name, value]) => {
      const attribute = schema && attributeSchema(schema, name);
      const kind = attribute && 'to' in attribute && declaredKinds.has(attribute.to) ? attribute.to : undefined;
      return [name, kind === undefined || value === undefined ? value : kept(kind, value)] as const;
    });
    const shortened = values.flatMap(([name, value]) =>
      value !== undefined && value !== draft.values?.[name] ? [name] : [],
    );
    const assumed = [...(draft.assumed ?? []), ...shortened];
    return { ...draft, values: Object.fromEntries(values), assumed, blocks: (draft.blocks ?? []).map(clean) };
  };
  return drafts.map(clean);
}
