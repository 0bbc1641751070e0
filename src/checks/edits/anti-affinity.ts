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
  return { title, preferred: false, edits: groups.flatMap((group) => addClasses(group, [name])) };
}

/** Keeps each group of one set apart from each of another, but not from those of its own set. Each pair gets a class. */
export function keepSetsApart(set: readonly Group[], otherSet: readonly Group[]): Fix {
  const pairs = set.flatMap((group) => otherSet.map((other) => [group, other]));
  const classesOf = (group: Group): readonly string[] =>
    pairs.filter((pair) => pair.includes(group)).map((pair) => pair.map(({ name }) => name).join('-'));
  const [names, otherNames] = [set, otherSet].map((groups) => formatList(groups.map(({ name }) => name)));
  return {
    title: `Keep ${names} apart from ${otherNames} with anti-affinity classes`,
    preferred: false,
    edits: [...set, ...otherSet].flatMap((group) => addClasses(group, classesOf(group))),
  };
}

function sharedClass(groups: readonly Group[]): string | undefined {
  const all = groups.flatMap((group) => antiAffinityClassesOf(group));
  return all.find((name, index) => all.findIndex((one) => one.toLowerCase() === name.toLowerCase()) < index);
}

/** Adds classes to a group. A group that inherits its classes from `defaults` gets a list of its own. */
function addClasses(group: Group, names: readonly string[]): readonly Edit[] {
  const classes = antiAffinityClassesOf(group);
  const added = names.filter((name) => !classKeysOf(group).includes(name.toLowerCase()));
  if (added.length === 0) return [];
  const written = attributeIn(group.block, 'anti_affinity_class_names')?.value;
  if (written?.kind === 'list')
    return [
      addToList(
        group.declaration,
        written,
        added.map((name) => writeString(name)),
      ),
    ];
  const above = group.block.items.filter((item) => item.kind === 'attribute').at(-1);
  const list = `[${[...classes, ...added].map((one) => writeString(one)).join(', ')}]`;
  return [insertStatements(group, [attributeText(group, 'anti_affinity_class_names', list, above)], above)];
}
