/** Recognizes lists in the syntax of PowerShell, YAML and other languages, and offers the correct form. */

import { blockSchema, isBlockName, mayContain } from '../schema/schema';
import { coveringSpan } from '../span';
import { mayContinueInComment, writeName, writeString, type Token } from '../tokens';
import type { Value } from '../tree';
import { isSign, isWord, onSameLine, spanOf, type Cursor } from './cursor';
import { belongsIn } from './header';
import { beginsRespelledItem } from './spelling';

/** The brackets of lists in other languages. */
const closers: Readonly<Partial<Record<Token['kind'], Token['kind']>>> = { '(': ')', '{': '}' };

/** The number of tokens in a list, and its items. */
interface Found {
  readonly length: number;
  readonly items: readonly Token[];
}

/** Finds `(A, B)`, `{A, B}` or `@("A")`: lists in the syntax of other languages. A single name in parentheses is not a list. */
function bracketed(cursor: Cursor): Found | undefined {
  const first = cursor.peek().text === '@' ? 1 : 0;
  const closer = closers[cursor.peek(first).kind];
  if (closer === undefined) return undefined;
  const items: Token[] = [];
  let commas = 0;
  for (let at = first + 1; ; at += 1) {
    const token = cursor.peek(at);
    if (token.kind === closer) {
      const isList = items.length > 0 && (commas > 0 || first > 0 || closer === '}');
      return isList ? { length: at + 1, items } : undefined;
    }
    if (token.kind === ',') commas += 1;
    else if (isWord(token)) items.push(token);
    else return undefined;
  }
}

/** Checks whether the token at a distance begins the next attribute or block. */
export function startsNext(cursor: Cursor, at: number): boolean {
  const next = cursor.peek(at + 1);
  if (!onSameLine(next)) return false;
  return isSign(next) || next.kind === '{' || (isWord(next) && isBlockName(cursor.peek(at).text));
}

/** Checks whether a word is a keyword only in other blocks than `parent`, as `site` is in `must_survive = node, site`. */
function isKeywordElsewhere(cursor: Cursor, at: number, parent: string | undefined): boolean {
  return parent !== undefined && isWord(cursor.peek(at + 1)) && !mayContain(parent, cursor.peek(at).text);
}

/**
 * Finds a list without brackets: `A, B`. `canWrap`: it can continue on the line after a comma. `parent`: the block of an
 * attribute that takes a list.
 */
function bare(cursor: Cursor, canWrap: boolean, parent?: string): Found | undefined {
  const items: Token[] = [];
  for (let at = 0; ; at += 2) {
    const token = cursor.peek(at);
    const isInList = onSameLine(token) || (canWrap && at > 0);
    const isNextItem = at > 0 && startsNext(cursor, at) && !isKeywordElsewhere(cursor, at, parent);
    if (!isWord(token) || !isInList || isNextItem) break;
    items.push(token);
    if (cursor.peek(at + 1).kind !== ',') break;
  }
  return items.length > 1 ? { length: items.length * 2 - 1, items } : undefined;
}

/** Finds `A; B` or `A + B`. A word that can begin an attribute or a block ends the list. */
function withOtherSeparators(cursor: Cursor, parent: string | undefined): Found | undefined {
  if (!isWord(cursor.peek()) || !onSameLine(cursor.peek())) return undefined;
  const beginsItem = (at: number): boolean =>
    isSign(cursor.peek(at + 1)) || belongsIn(parent, cursor.peek(at).text) || beginsRespelledItem(cursor, parent, at);
  const isSeparator = (token: Token): boolean => onSameLine(token) && !isWord(token) && /^[,;&+/|]$/.test(token.text);
  const items = [cursor.peek()];
  let hasOtherSeparator = false;
  for (let at = 2; isSeparator(cursor.peek(at - 1)); at += 2) {
    const item = cursor.peek(at);
    const next = cursor.peek(at + 1);
    if (!isWord(item) || !onSameLine(item) || beginsItem(at)) break;
    const endsItem = !onSameLine(next) || next.kind === '}' || isSeparator(next) || beginsItem(at + 1);
    if (!endsItem) break;
    hasOtherSeparator ||= cursor.peek(at - 1).kind !== ',';
    items.push(item);
  }
  return hasOtherSeparator ? { length: items.length * 2 - 1, items } : undefined;
}

/** Finds a list with `-` at the start of each line, as in YAML. */
function dashed(cursor: Cursor): Found | undefined {
  const items: Token[] = [];
  for (let at = 0; ; at += 2) {
    const [dash, item] = [cursor.peek(at), cursor.peek(at + 1)];
    if (!dash.startsLine || dash.text !== '-' || !isWord(item) || !onSameLine(item)) {
      return at > 0 ? { length: at, items } : undefined;
    }
    items.push(item);
  }
}

function valueOf(token: Token): Value {
  return { kind: token.kind === 'string' ? 'string' : 'name', span: spanOf(token), text: token.text };
}

/** Returns the attribute that lists the members of a block, such as the `groups` of an affinity rule. */
function listOfMembers(keyword: string | undefined): string | undefined {
  const attributes = Object.entries(blockSchema(keyword ?? '')?.attributes ?? {});
  return attributes.find(([, { type, required }]) => type === 'references' && required)?.[0];
}

/** Skips and reports `A, B` in place of an attribute. Returns whether such a list came next. */
export function skipBareNames(cursor: Cursor, parent: string | undefined): boolean {
  const found = parent !== undefined && cursor.peek(1).kind === ',' ? bare(cursor, false) : undefined;
  if (!found) return false;
  const span = coveringSpan(spanOf(cursor.peek()), spanOf(cursor.peek(found.length - 1)));
  cursor.skip(found.length);
  const written = cursor.text.slice(span.start, span.end);
  const attribute = listOfMembers(parent);
  const newText = `${attribute ?? 'ATTRIBUTE'} = [${written}]`;
  const fix = attribute === undefined ? undefined : { title: `Change to ${newText}`, span, newText };
  cursor.report(`A list needs an attribute. Write ${newText}.`, span, fix);
  return true;
}

/** What an attribute takes: a list, names joined by `and` and `or`, or one value. */
export type Takes = 'list' | 'expression' | 'single';

/**
 * Parses a list in the syntax of another language and reports it once; undefined if there is none. A list that only
 * lacks its brackets is not reported. `takes`: what the
 * attribute takes, if it is known. For a single value, brackets would not help.
 */
export function parseForeignList(
  cursor: Cursor,
  parent: string | undefined,
  takes: Takes | undefined,
): Value | undefined {
  const separated = takes === 'list' ? withOtherSeparators(cursor, parent) : undefined;
  // Nearly all values are one word or number on the line of the `=`.
  const next = cursor.peek();
  const isOneToken = (isWord(next) || next.kind === 'number') && next.text !== '@' && cursor.peek(1).kind !== ',';
  if (!separated && isOneToken && onSameLine(next)) return undefined;
  const withoutBrackets = bare(
    cursor,
    takes === 'list' || takes === 'expression',
    takes === 'list' ? parent : undefined,
  );
  const found = separated ?? withoutBrackets ?? bracketed(cursor) ?? dashed(cursor);
  if (!found) return undefined;
  const before = cursor.lastEnd();
  const first = cursor.peek();
  const last = cursor.peek(found.length - 1);
  cursor.skip(found.length);
  const span = coveringSpan(spanOf(first), spanOf(last));
  const values = found.items.map(valueOf);
  const isEndClear = last.kind === 'string' || !mayContinueInComment(cursor.text, span.end);
  if (found === withoutBrackets && isEndClear && (takes === 'list' || takes === undefined))
    return { kind: 'list', span, items: values };
  const items = found.items.map(({ kind, text }) => (kind === 'string' ? writeString(text) : writeName(text)));
  const meant = takes === 'expression' ? items.join(' and ') : `[${items.join(', ')}]`;
  const written = cursor.text.slice(span.start, span.end).replaceAll(/\s+/g, ' ');
  // Items on separate lines are moved to the line of the `=`.
  const fix = first.startsLine
    ? { span: { start: before, end: span.end }, newText: ` ${meant}` }
    : { span, newText: meant };
  // The commas in a dependency can also mean `or`, and `R & D` can be one name.
  const isGuess = takes === 'expression' || (separated !== undefined && /[&+/|]/.test(written));
  cursor.replaceReports(span);
  if (takes === 'single') cursor.report(`Expected one value, found '${written}'.`, span);
  else
    cursor.report(`Expected '${meant}', found '${written}'.`, span, { title: `Change to ${meant}`, isGuess, ...fix });
  if (takes === 'expression') return { kind: 'and', span, operands: values, parenthesized: false };
  return { kind: 'list', span, items: values };
}
