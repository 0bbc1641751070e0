/** Edits of the anti-affinity classes of groups. */

import type { Edit, Fix, Place } from '../../language/declaration';
import { writeString } from '../../language/tokens';
import type { Group } from '../../model/elements';
import { formatList } from '../../util/text';
import { addToList, attributeIn, attributeText, insertStatements } from './text';

/** Returns the anti-affinity classes of a group. */
export function antiAffinityClassesOf(group: Group): readonly string[] {
  return group.values.anti_affinity_class_names ?? [];
}

/** Returns a class as it is written in the block of a group; undefined if the group inherits it. */
export function writtenClassOf(
  group: Group,
  key: string,
): { readonly text: string; readonly place: Place } | undefined {
  const value = attributeIn(group.block, 'anti_affinity_class_names')?.value;
  for (const item of value?.kind === 'list' ? value.items : []) {
    if ((item.kind === 'string' || item.kind === 'name') && item.text.toLowerCase() === key)
      return { text: item.text, place: { declaration: group.declaration, span: item.span } };
  }
  return undefined;
}

/** Returns the anti-affinity classes of a group in lower case, without duplicates. */
export function classKeysOf(group: Group): readonly string[] {
  const classes = antiAffinityClassesOf(group);
  return classes.length === 0 ? classes : [...new Set(classes.map((name) => name.toLowerCase()))];
}

/** Puts groups into one anti-affinity class: an existing one that two of them share, or a new one. */
export function putInOneClass(groups: readonly Group[], fresh: string): Fix {
  const name = sharedClass(groups) ?? fresh;
  const title = `Put ${formatList(groups.map((group) => group.name))} into anti-affinity class ${name}`;
  // Not preferred: the roles fail over to other nodes, where they can take the memory that another one needs.
  return { title, preferred: false, edits: groups.flatMap((group) => addClass(group, name)) };
}

function sharedClass(groups: readonly Group[]): string | undefined {
  const all = groups.flatMap((group) => antiAffinityClassesOf(group));
  return all.find((name, index) => all.findIndex((one) => one.toLowerCase() === name.toLowerCase()) < index);
}

/** Adds a class to a group. A group that inherits its classes from `defaults` gets a list of its own. */
function addClass(group: Group, name: string): readonly Edit[] {
  const classes = antiAffinityClassesOf(group);
  if (classes.some((one) => one.toLowerCase() === name.toLowerCase())) return [];
  const written = attributeIn(group.block, 'anti_affinity_class_names')?.value;
  if (written?.kind === 'list') return [addToList(group.declaration, written, [writeString(name)])];
  const above = group.block.items.filter((item) => item.kind === 'attribute').at(-1);
  const list = `[${[...classes, name].map((one) => writeString(one)).join(', ')}]`;
  return [insertStatements(group, [attributeText(group, 'anti_affinity_class_names', list, above)], above)];
}
