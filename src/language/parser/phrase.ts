/** Reads a value of several words without quotation marks, so that no word of it is taken for an attribute or a block. */

import { fileExtension } from '../lexer-recovery';
import { isDocumentation } from '../schema/description';
import { isBlockName, mayContain } from '../schema/schema';
import { knownUnit } from '../schema/units';
import { coveringSpan, type Span } from '../span';
import { attributeVocabulary, booleanVocabulary, spellingKey } from '../spelling/vocabulary';
import { writeString, type Token } from '../tokens';
import type { Value } from '../tree';
import { isSign, isWord, onSameLine, type Cursor } from './cursor';
import { belongsIn } from './header';
import { beginsRespelledItem, respelledAttribute } from './spelling';
import { isOperator, numberOfToken } from './values';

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

/** Returns the number of tokens in a word, in `& word` or in `(some words)` at a distance; 0 for anything else. */
function lengthOfWord(cursor: Cursor, at: number): number {
  const token = cursor.peek(at);
  if (isPlainWord(cursor, token)) return 1;
  if (token.kind === 'bad' && /^[&+-]$/.test(token.text)) return isPlainWord(cursor, cursor.peek(at + 1)) ? 2 : 0;
  if (token.kind !== '(') return 0;
  let end = at + 1;
  while (isPlainWord(cursor, cursor.peek(end))) end += 1;
  return cursor.peek(end).kind === ')' ? end + 1 - at : 0;
}

/** `isFreeText`: it can contain signs and parentheses. */
function wordsAhead(cursor: Cursor, parent: string | undefined, isFreeText: boolean): readonly Token[] {
  let count = 1;
  while (followsOneSpace(cursor, count)) {
    const length = lengthOfWord(cursor, count);
    if (length === 0 || (length > 1 && !isFreeText) || beginsItem(cursor, parent, count)) break;
    count += length;
  }
  return Array.from({ length: count }, (_, at) => cursor.peek(at));
}

/** Checks whether the word at a distance is a statement or a size, and not a part of the path before it. */
function endsPath(cursor: Cursor, parent: string | undefined, at: number): boolean {
  const token = cursor.peek(at);
  const next = cursor.peek(at + 1);
  if (token.kind === 'number') return knownUnit(numberOfToken(token).unit ?? next.text) !== undefined;
  if (mayContain(parent, token.text) || beginsRespelledItem(cursor, parent, at)) return true;
  if (!onSameLine(next)) return false;
  if (isSign(next) && next.text !== '-') return true;
  const attribute = attributeVocabulary(parent).get(spellingKey(token.text));
  const hasValue = isWord(next) || next.kind === 'number' || next.kind === '[';
  return attribute !== undefined && attribute !== 'witness' && hasValue;
}

/**
 * Joins a path without quotation marks and the words that end its last folder, as in `\\FILES\Cluster Witness$`, and
 * reports it. `at`: the distance of the path. Returns the number of its tokens, if it has further words.
 */
export function reportPathWithWords(cursor: Cursor, parent: string | undefined, at: number): number | undefined {
  const path = cursor.peek(at);
  if (path.kind !== 'string' || isQuoted(cursor, path) || !/^(?:[a-z]:|\\)\\/i.test(path.text)) return undefined;
  if (fileExtension.test(path.text)) return undefined;
  let end = at + 1;
  while (followsOneSpace(cursor, end) && lengthOfWord(cursor, end) > 0 && !endsPath(cursor, parent, end))
    end += lengthOfWord(cursor, end);
  if (end === at + 1) return undefined;
  const last = cursor.peek(end - 1);
  const span = { start: path.start, end: last.end };
  const text = cursor.text.slice(span.start, span.end);
  // In `\\FILES\Witness Drain 0`, the last words can be a setting.
  const isGuess = end > at + 2 && (last.text === '0' || booleanVocabulary().has(last.text.toLowerCase()));
  cursor.replaceReports(span);
  const fix = { title: 'Add quotation marks', span, newText: writeString(text), isGuess };
  cursor.report(`'${text}' needs quotation marks, because it contains spaces.`, span, fix);
  return end - at;
}

/** Checks whether the token at a distance is a part of the text before it. In free text, any word can be. */
function continuesText(cursor: Cursor, parent: string | undefined, at: number, isFreeText: boolean): boolean {
  const token = cursor.peek(at);
  const next = cursor.peek(at + 1);
  if (token.kind === ',') return onSameLine(token);
  if (!isPlainWord(cursor, token) || token.start > cursor.peek(at - 1).end + 1) return false;
  if (!isFreeText && cursor.peek(at - 1).kind !== ',') return !beginsItem(cursor, parent, at);
  return !onSameLine(next) || !(isSign(next) || next.kind === '{' || isQuoted(cursor, next));
}

/** Checks whether `name =` follows at a distance, with nothing but one space to set it apart. */
function isSettingAfterSpace(cursor: Cursor, parent: string | undefined, at: number): boolean {
  const sign = cursor.peek(at + 1);
  const isStandard = belongsIn(parent, cursor.peek(at).text) && onSameLine(sign) && isSign(sign);
  return followsOneSpace(cursor, at) && (isStandard || respelledAttribute(cursor, parent, at) !== undefined);
}

/** Reports the text in `span`, which the setting at the cursor can belong to. The fix makes no setting of any word. */
function reportSettingAfterText(cursor: Cursor, span: Span, name: string): void {
  const first = cursor.peek().kind === ',' ? 1 : 0;
  let last = first + 1;
  while (isWordOfText(cursor, last + 1)) last += 1;
  const whole = { start: span.start, end: cursor.peek(last).end };
  const rest = cursor.text.slice(cursor.peek(first).start, whole.end);
  const newText = writeString(cursor.text.slice(whole.start, whole.end));
  const fix = { title: `Make '${rest}' a part of the ${name}`, span: whole, newText, isGuess: true };
  const text = cursor.text.slice(span.start, span.end);
  cursor.report(
    `'${rest}' can be a setting, or belong to the ${name}. For a setting, put '${text}' in quotation marks.`,
    span,
    fix,
  );
}

function isWordOfText(cursor: Cursor, at: number): boolean {
  const token = cursor.peek(at);
  return isPlainWord(cursor, token) && token.start <= cursor.peek(at - 1).end + 1 && !isSign(cursor.peek(at + 1));
}

/** The value of an unknown attribute is free text, unless it is a quantity, a list or an expression. */
function beginsWords(cursor: Cursor): boolean {
  const second = cursor.peek(1);
  const isOperated = isOperator(second, 'and') || isOperator(second, 'or');
  const isQuantity = cursor.peek().kind === 'number' && !isWordOfText(cursor, 2);
  return isWordOfText(cursor, 1) && !isOperated && !isQuantity;
}

/**
 * Reads `lab system, state off` as one text, so that no fix removes its comma or makes a setting of its words. The same
 * goes for free text that contains a setting, or runs into one. Undefined for any other value, and for a list of single words.
 */
export function parseAmbiguousText(
  cursor: Cursor,
  parent: string | undefined,
  name: string,
  type: string | undefined,
): Phrase | undefined {
  if (!isPlainWord(cursor, cursor.peek())) return undefined;
  const isFreeText = type === undefined ? beginsWords(cursor) : isDocumentation(name);
  if (!isFreeText && type !== 'string' && type !== 'strings' && type !== 'path') return undefined;
  let count = 1;
  while (continuesText(cursor, parent, count, isFreeText)) count += 1;
  while (cursor.peek(count - 1).kind === ',') count -= 1;
  const tokens = Array.from({ length: count }, (_, at) => cursor.peek(at));
  const span = { start: cursor.peek().start, end: cursor.peek(count - 1).end };
  const text = cursor.text.slice(span.start, span.end);
  const mayBeginSetting = (at: number): boolean => isFreeText || tokens[at - 1]?.kind === ',';
  const setting = tokens
    .slice(0, -1)
    .find((token, at) => at > 0 && mayBeginSetting(at) && belongsIn(parent, token.text));
  const hasCommaAndWords = tokens.some(({ kind }) => kind === ',') && /[^,] [^,]/.test(text);
  const commas = cursor.peek(count).kind === ',' ? 1 : 0;
  const isSentence = isFreeText || (type === 'string' && isProse(tokens));
  const mayContinue = isSentence && count > 1 && isSettingAfterSpace(cursor, parent, count + commas);
  if (!setting && !mayContinue && (!hasCommaAndWords || type === undefined)) return undefined;
  cursor.skip(count);
  cursor.replaceReports(span);
  // A list of texts is reported when it is converted, with both meanings.
  if (type === 'strings') return { kind: 'string', span, text };
  if (mayContinue) {
    reportSettingAfterText(cursor, span, name);
    cursor.skip(commas);
    return { kind: 'string', span, text };
  }
  const advice = setting ? ` If ${setting.text} begins a setting, write '=' after it.` : '';
  const isGuess = type === 'path' || setting !== undefined;
  const fix = { title: 'Add quotation marks', span, newText: writeString(text), isGuess };
  cursor.report(`'${text}' needs quotation marks, because it contains spaces.${advice}`, span, fix);
  return { kind: 'string', span, text };
}

/** In a list of texts, words with only a space between them can be one item or several. */
export function reportSpacedItems(cursor: Cursor, items: readonly Value[]): void {
  const runs: Value[][] = [];
  for (const item of items) {
    const run = runs.at(-1) ?? [];
    const last = run.at(-1);
    const isWordAfterName = run[0]?.kind === 'name' && (item.kind === 'name' || item.kind === 'number');
    if (last && isWordAfterName && cursor.text.slice(last.span.end, item.span.start) === ' ') run.push(item);
    else runs.push([item]);
  }
  for (const [first, ...others] of runs) {
    const last = others.at(-1);
    if (!first || !last) continue;
    const span = coveringSpan(first.span, last.span);
    const text = cursor.text.slice(span.start, span.end);
    cursor.withdrawReports(span);
    const fix = { title: 'Add quotation marks', span, newText: writeString(text), isGuess: true };
    cursor.report(`'${text}' can be one item or several. Add quotation marks, or commas between the items.`, span, fix);
  }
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
  const takesWords =
    type === 'keyword' || type === 'boolean' || (type === 'string' && /^[\p{L}_][^:]*$/u.test(first.text));
  if (!(takesWords || type === undefined) || !followsOneSpace(cursor, 1) || !isPlainWord(cursor, first))
    return undefined;
  const words = wordsAhead(cursor, parent, type === 'string');
  if (takesWords ? words.length === 1 : !isProse(words)) return undefined;
  cursor.skip(words.length);
  const span = { start: first.start, end: cursor.lastEnd() };
  cursor.replaceReports(span);
  return { kind: 'string', span, text: cursor.text.slice(span.start, span.end) };
}
