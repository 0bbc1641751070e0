/** The anti-affinity classes of groups, as they are written. */

import type { Place } from '../../language/declaration';
import type { Group } from '../../model/elements';
import { attributeIn } from './text';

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
