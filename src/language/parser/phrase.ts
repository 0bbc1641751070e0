/** Reads a value of several words without quotation marks, so that no word of it is taken for an attribute or a block. */

import { isBlockName, mayContain } from '../schema/schema';
import { knownUnit } from '../schema/units';
import type { Token } from '../tokens';
import type { Value } from '../tree';
import { isSign, isWord, onSameLine, type Cursor } from './cursor';
import { belongsIn } from './header';
import { beginsRespelledItem } from './spelling';
import { isOperator } from './values';

type Phrase = Extract<Value, { kind: 'name' | 'string' }>;

function isQuoted(cursor: Cursor, { start }: Token): boolean {
  return cursor.text[start] === '"';
}

/** The lexer reads `3-way` and `22:00` as texts that lack their quotation marks. */
function isPlainWord(cursor: Cursor, token: Token): boolean {
  return onSameLine(token) && (isWord(token) || token.kind === 'number') && !isQuoted(cursor, token);
}

function followsOneSpace(cursor: Cursor, at: number): boolean {
  const token = cursor.peek(at);
  return onSameLine(token) && token.start === cursor.peek(at - 1).end + 1;
}

/** Checks whether the word at a distance begins an attribute or a block, also one with a mistake of its own. */
function beginsItem(cursor: Cursor, parent: string | undefined, at: number): boolean {
  const { text } = cursor.peek(at);
  const next = cursor.peek(at + 1);
  if (mayContain(parent, text) || text.includes('_') || next.kind === '{') return true;
  if ((isSign(next) && onSameLine(next)) || beginsRespelledItem(cursor, parent, at)) return true;
  const hasArgument = followsOneSpace(cursor, at + 1) && next.kind !== '}' && !belongsIn(parent, next.text);
  if (!hasArgument) return false;
  const hasLabel = isQuoted(cursor, next) || cursor.peek(at + 2).kind === '{';
  return hasLabel || belongsIn(parent, text) || (isBlockName(text) && /^[A-Z]/.test(next.text));
}

function wordsAhead(cursor: Cursor, parent: string | undefined): readonly Token[] {
  const words = [cursor.peek()];
  while (followsOneSpace(cursor, words.length)) {
    const token = cursor.peek(words.length);
    if (!isPlainWord(cursor, token) || beginsItem(cursor, parent, words.length)) break;
    words.push(token);
  }
  return words;
}

/** The value of an unknown attribute can also be a quantity, an expression or several names, which are read elsewhere. */
function isProse([first, second, ...others]: readonly Token[]): boolean {
  if (!first || !second || isOperator(second, 'and') || isOperator(second, 'or')) return false;
  if (first.kind === 'number' && (others.length === 0 || knownUnit(second.text) !== undefined)) return false;
  return [second, ...others].some(({ text }) => /^[a-z]+$/.test(text));
}

/**
 * Reads `fibre channel` or `between 22 and 5` as one text, which the caller or the conversion of the attribute reports.
 * `type`: that of the attribute, if it is known. Undefined for any other value.
 */
export function parsePhrase(cursor: Cursor, parent: string | undefined, type: string | undefined): Phrase | undefined {
  const first = cursor.peek();
  const takesWords = type === 'keyword' || type === 'boolean' || (type === 'string' && first.kind === 'name');
  if (!(takesWords || type === undefined) || !followsOneSpace(cursor, 1) || !isPlainWord(cursor, first))
    return undefined;
  const words = wordsAhead(cursor, parent);
  if (takesWords ? words.length === 1 : !isProse(words)) return undefined;
  cursor.skip(words.length);
  const span = { start: first.start, end: cursor.lastEnd() };
  cursor.replaceReports(span);
  return { kind: 'string', span, text: cursor.text.slice(span.start, span.end) };
}
