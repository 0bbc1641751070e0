/** Fixes that depend on what the names in a value are declared as. */

import type { Fix, Place } from '../../language/declaration';
import { blockSchema } from '../../language/schema/schema';
import type { AttributeSchema, Referring } from '../../language/schema/types';
import { isBareList, itemsInText } from '../../language/spelling/values';
import { isNumber, writeName } from '../../language/tokens';
import type { Attribute, ListValue, Value } from '../../language/tree';
import { namespacesOfAttribute } from '../../model/bind/report';
import { certainAttribute } from '../../model/bind/suggestions';
import type { Cluster } from '../../model/cluster';
import { namespaces } from '../../model/kinds';
import type { BlockAt } from '../edits/text';
import { replaceValue } from '../edits/value-fixes';
import { firstNamed } from '../queries/names';
import { namesInValue } from '../queries/syntax';

function intendedSchema({ block }: BlockAt, { name }: Attribute): AttributeSchema | undefined {
  const schema = blockSchema(block.keyword.text);
  return schema?.attributes[certainAttribute(name.text, schema) ?? ''];
}

/** The nodes of a guest cluster are virtual machines. */
export function canReferTo(cluster: Cluster, schema: Referring, name: string): boolean {
  const key = name.toLowerCase();
  if (schema.to === 'node' && cluster.virtualMachines.get(key)) return true;
  return namespacesOfAttribute(schema).some((kind) => firstNamed(cluster, kind, key));
}

function onlyBareItem(list: ListValue): Value | undefined {
  return isBareList(list) && list.items.length === 1 ? list.items[0] : undefined;
}

/** `N1 N2` and `"N1; N2"` are lists, unless they are one name. */
export function splitNames(cluster: Cluster, at: BlockAt, attribute: Attribute): readonly Fix[] {
  const value = attribute.value?.kind === 'list' ? onlyBareItem(attribute.value) : attribute.value;
  if (value?.kind !== 'string' || !/[ ,;]/.test(value.text)) return [];
  const schema = intendedSchema(at, attribute);
  if (schema?.type !== 'references' || canReferTo(cluster, schema, value.text)) return [];
  const names = itemsInText(value.text.trim()).flatMap((item) =>
    canReferTo(cluster, schema, item) ? item : item.split(/ +/),
  );
  const declared = names.filter((name) => canReferTo(cluster, schema, name));
  if (declared.length === 0) return [];
  const fix = replaceValue({ declaration: at.declaration, span: value.span }, `[${names.map(writeName).join(', ')}]`);
  return [{ ...fix, preferred: declared.length === names.length }];
}

/** Checks whether a value names an element that the intended attribute does not take, such as a site for a server. */
export function namesOtherKind(cluster: Cluster, at: BlockAt, attribute: Attribute): boolean {
  const schema = intendedSchema(at, attribute);
  if (!attribute.value || (schema?.type !== 'reference' && schema?.type !== 'references')) return false;
  return namesInValue(attribute.value).some(
    (name) =>
      !canReferTo(cluster, schema, name) && namespaces.some((kind) => firstNamed(cluster, kind, name.toLowerCase())),
  );
}

/** `rack = 1` and `networks = [10G]` look like quantities, but lack their quotes if an element has this name. */
export function quoteDeclaredName(cluster: Cluster, at: BlockAt, attribute: Attribute, place: Place): readonly Fix[] {
  const schema = intendedSchema(at, attribute);
  const name = place.declaration.text.slice(place.span.start, place.span.end);
  if (!schema || !('to' in schema) || !/^\d/.test(name) || !canReferTo(cluster, schema, name)) return [];
  const lacksBrackets = schema.type === 'references' && attribute.value?.kind !== 'list';
  // `nodes = 2` can also be their number.
  const fix = replaceValue(place, lacksBrackets ? `[${writeName(name)}]` : writeName(name));
  return [{ ...fix, preferred: !lacksBrackets || !isNumber(name) }];
}
