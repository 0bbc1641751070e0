/** Reads the texts of an attribute, and writes statements in its place or beside a block. */

import type { Edit } from '../../language/declaration';
import type { Attribute, Value } from '../../language/tree';
import { endWithComments } from '../edits/groups';
import { indentationOf, insertion, isBlank, lineBreakOf, lineStartAt, type BlockAt } from '../edits/text';

/** Returns the texts of a name or a list of names. None for any other value. */
export function textsOf(value: Value | undefined): readonly string[] {
  const items = value?.kind === 'list' ? value.items : [value];
  const texts = items.flatMap((item) => (item?.kind === 'name' || item?.kind === 'string' ? item.text : []));
  return texts.length === items.length ? texts : [];
}

/** Returns what separates statements at an offset: a new line if the statement there begins one. */
function separatorAt({ declaration }: BlockAt, offset: number): string {
  const { text } = declaration;
  const beginsLine = isBlank(text, { start: lineStartAt(text, offset), end: offset });
  return beginsLine ? lineBreakOf(declaration) + indentationOf(text, offset) : '  ';
}

/** Replaces an attribute by statements in the same place. */
export function replaceBy(at: BlockAt, { span }: Attribute, statements: readonly string[]): Edit {
  return { place: { declaration: at.declaration, span }, newText: statements.join(separatorAt(at, span.start)) };
}

/** Inserts statements after a block, at its level. */
export function insertBeside(at: BlockAt, statements: readonly string[]): Edit {
  const separator = separatorAt(at, at.block.span.start);
  const offset = separator.includes('\n') ? endWithComments(at) : at.block.span.end;
  return insertion(at.declaration, offset, statements.map((text) => separator + text).join(''));
}
