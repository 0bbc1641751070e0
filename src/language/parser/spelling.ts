/** Finds keywords and names of attributes in another spelling, so that the syntax tree only gets the standard words. */

import type { Span } from '../span';
import { attributeSchema, blockSchema, keyedAttributes, mayContain } from '../schema/schema';
import { attributeVocabulary, blockVocabulary, spellingKey, type Vocabulary } from '../spelling/vocabulary';
import { isSign, isWord, onSameLine, type Cursor } from './cursor';

/** A word of the language in another spelling. */
export interface RespelledWord {
  readonly text: string;
  readonly span: Span;
  /** Number of its tokens: spaces can separate its parts, as in `boot time`. */
  readonly length: number;
}

/** `automatic_critical_error_action_timeout` has the most parts. */
const maxParts = 5;

/** Finds the longest word of a vocabulary at a distance. `fits`: checks the distance of the token after it. */
function findWord(
  cursor: Cursor,
  at: number,
  vocabulary: Vocabulary,
  fits: (word: string, after: number) => boolean,
): RespelledWord | undefined {
  const { start } = cursor.peek(at);
  let found: RespelledWord | undefined;
  for (let length = 1; length <= maxParts && cursor.peek(at + length - 1).kind === 'name'; length += 1) {
    const { end } = cursor.peek(at + length - 1);
    const text = vocabulary.get(spellingKey(cursor.text.slice(start, end)));
    if (text !== undefined && fits(text, at + length)) found = { text, span: { start, end }, length };
    if (cursor.peek(at + length).start !== end + 1) break;
  }
  return found;
}

function isSignAt(cursor: Cursor, at: number): boolean {
  return isSign(cursor.peek(at)) && onSameLine(cursor.peek(at));
}

/** Finds the name of an attribute of `parent` at a distance, if it does not have the standard spelling. */
export function respelledAttribute(cursor: Cursor, parent: string | undefined, at = 0): RespelledWord | undefined {
  const schema = parent === undefined ? undefined : blockSchema(parent);
  if (!schema) return undefined;
  const { text } = cursor.peek(at);
  if (attributeSchema(schema, text) ? isSignAt(cursor, at + 1) : schema.blocks?.includes(text)) return undefined;
  const found = findWord(cursor, at, attributeVocabulary(parent), (name, after) =>
    keyedAttributes.has(name) ? isWord(cursor.peek(after)) && isSignAt(cursor, after + 1) : isSignAt(cursor, after),
  );
  return found?.text === text ? undefined : found;
}

/** In `switch Core Switch A`, the third word is rather a part of the name. */
function mayContinueName(cursor: Cursor, at: number): boolean {
  const before = cursor.peek(at - 1);
  const token = cursor.peek(at);
  return before.kind === 'name' && onSameLine(token) && token.start === before.end + 1;
}

/** Finds the keyword of a block in `parent` at a distance, if it does not have the standard spelling. */
export function respelledKeyword(cursor: Cursor, parent: string | undefined, at = 0): RespelledWord | undefined {
  if (isSignAt(cursor, at + 1)) return undefined;
  if (mayContain(parent, cursor.peek(at).text)) return undefined;
  const found = findWord(cursor, at, blockVocabulary(parent), (_, after) => !isSignAt(cursor, after));
  if (!found) return undefined;
  // Inside a block, the name before it is usually a value.
  const isPath = cursor.peek(at + found.length).kind === 'string';
  const isNested = parent !== undefined && (isPath || cursor.peek(at + found.length + 1).kind === '{');
  return mayContinueName(cursor, at) && !isNested ? undefined : found;
}

/** Checks whether an attribute or a block in another spelling begins at a distance. */
export function beginsRespelledItem(cursor: Cursor, parent: string | undefined, at: number): boolean {
  return (respelledAttribute(cursor, parent, at) ?? respelledKeyword(cursor, parent, at)) !== undefined;
}
