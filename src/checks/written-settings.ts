/** Finds the block that sets an attribute, and creates the fixes that change or remove it there. */

import type { Fix } from '../language/declaration';
import type { BoundDeclaration } from '../model/bind/declaration';
import { attributeIn, removeKeepingComments, setAttribute } from './edits/text';
import type { Written } from './queries/syntax';

/** Returns the block of an element, or that in `defaults`, whichever sets the attribute; undefined if neither does. */
export function blockThatSets(
  { defaults }: BoundDeclaration,
  element: Written & { readonly kind: string },
  attribute: string,
): Written | undefined {
  return [element, defaults.blocks.get(element.kind)].find((source) => source && attributeIn(source.block, attribute));
}

/** Not preferred, because the written value can be intended. */
export function changeSetting(source: Written & { readonly name?: string }, attribute: string, value: string): Fix {
  const title = `Set ${attribute}${source.name === undefined ? '' : ` of ${source.name}`} to ${value}`;
  return { title, preferred: false, edits: [setAttribute(source, attribute, value)] };
}

/** No fix if the block does not set the attribute. */
export function removeSetting({ block, declaration }: Written, attribute: string): readonly Fix[] {
  const written = attributeIn(block, attribute);
  if (!written) return [];
  return [
    { title: `Remove ${attribute}`, preferred: false, edits: [removeKeepingComments(declaration, written.span)] },
  ];
}
