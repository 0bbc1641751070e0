/** Finds the values in a declaration for which the schema has constraints. */

import type { Place } from '../../language/declaration';
import { blocks, type BlockName } from '../../language/schema/schema';
import type { AttributeSchema, BlockSchema, Constraints } from '../../language/schema/types';
import type { BoundDeclaration } from '../../model/bind/declaration';
import type { SchemaWord } from '../../model/bind/written-words';
import { distinct, groupBy } from '../../util/arrays';
import { blockStating } from './elements';
import { blockLabelOf, writtenValueOf, type Written } from './syntax';

/** An element of any kind. */
export interface AnyElement extends Written {
  readonly kind: BlockName;
  readonly name: string;
  readonly key: string;
  readonly group?: string;
  readonly values: Readonly<Record<string, unknown>>;
}

type ValueSchema = Constraints & { readonly type?: AttributeSchema['type']; readonly unless?: string };

/** The value of an attribute, or the label of an element. */
export interface ConstrainedValue {
  readonly element: AnyElement;
  /** Undefined for the label. */
  readonly attribute: string | undefined;
  readonly schema: ValueSchema;
  readonly value: unknown;
  readonly defaults: BoundDeclaration['defaults'];
}

/** Returns where a value is written. */
export function placeOfValue(value: ConstrainedValue): Place {
  const { element, attribute } = value;
  return attribute === undefined
    ? blockLabelOf(element)
    : writtenValueOf(blockStating(value, element, attribute) ?? element, attribute);
}

/** The label or an attribute of a kind of block. */
type Selected = Pick<ConstrainedValue, 'attribute' | 'schema'> & { readonly kind: string; readonly word: SchemaWord };

/** The labels and attributes of all blocks whose schema meets a condition. */
export class ValueSelection {
  readonly about: readonly SchemaWord[];
  readonly #selected: readonly Selected[];
  /** Thousands of declarations use the same few words. */
  readonly #byWords = new WeakMap<BoundDeclaration['words'], ReadonlyMap<string, readonly Selected[]>>();

  constructor(isSelected: (schema: ValueSchema) => boolean) {
    // The casts are safe, because the words are those of the schema.
    this.#selected = Object.entries<BlockSchema>(blocks)
      .flatMap(([kind, { labelConstraints = {}, attributes }]): Selected[] => [
        { kind, attribute: undefined, schema: labelConstraints, word: kind as SchemaWord },
        ...Object.entries(attributes).map(([attribute, schema]) => ({
          kind,
          attribute,
          schema,
          word: `${attribute}=` as SchemaWord,
        })),
      ])
      .filter(({ schema }) => isSelected(schema));
    this.about = distinct(this.#selected.map(({ word }) => word));
  }

  /** Returns what `check` finds for each selected value in a declaration. */
  find<R>(bound: BoundDeclaration, check: (value: ConstrainedValue) => readonly R[]): readonly R[] {
    const { words, defaults } = bound;
    let byKind = this.#byWords.get(words);
    if (!byKind) {
      const used = this.#selected.filter(({ word }) => words.has(word));
      byKind = groupBy(used, ({ kind }) => kind);
      this.#byWords.set(words, byKind);
    }
    const found: R[] = [];
    visitElements(bound, (element) => {
      const selected = byKind.get(element.kind);
      if (!selected) return;
      for (const { attribute, schema } of selected) {
        const value = attribute === undefined ? labelOf(element, schema) : element.values[attribute];
        if (value === undefined) continue;
        for (const result of check({ element, attribute, schema, value, defaults })) found.push(result);
      }
    });
    return found;
  }
}

/** If an attribute can replace the label, a label with spaces is only a description, such as `SQL Network Name`. */
function labelOf({ name, block, values }: AnyElement, { unless }: ValueSchema): string | undefined {
  const isReplaced = unless !== undefined && (values[unless] !== undefined || name.includes(' '));
  return block.label && !isReplaced ? name : undefined;
}

function visitElements({ declared, parts }: BoundDeclaration, visit: (element: AnyElement) => void): void {
  for (const { element } of declared) visit(element);
  for (const resource of parts.resources) {
    if (!resource.isImplied) visit(resource);
    if (resource.kind === 'availability_group') resource.replicas.forEach(visit);
  }
  for (const { vhds } of parts.virtualMachines) vhds.forEach(visit);
  for (const { groups } of parts.guestClusters) groups.forEach(visit);
  for (const { replica } of parts.disks) if (replica) visit(replica);
  parts.adapters.forEach(visit);
  parts.volumes.forEach(visit);
  parts.workloads.forEach(visit);
}
