/** Parses the value of an attribute: a name, text, number, list or dependency expression. */

import { trimmedToLength } from '../../util/arrays';
import { knownUnit } from '../schema/units';
import { coveringSpan } from '../span';
import { matchAt, type Token } from '../tokens';
import type { NumberValue, Value } from '../tree';
import { describeToken, isWord, onSameLine, spanOf, type Cursor } from './cursor';

/** Maximum nesting of parentheses. */
const maxDepth = 1000;

const leadingDigits = /-?[0-9.]+/y;

/** Splits a number token into number and unit. */
export function numberOfToken(token: Token): NumberValue {
  const digits = matchAt(leadingDigits, token.text, 0) || '0';
  const unit = token.text.slice(digits.length);
  return {
    kind: 'number',
    span: spanOf(token),
    value: Number(digits),
    unit: unit === '' ? undefined : unit,
    text: token.text,
  };
}

/** Parses a value on the line of the `=`. Reports a problem and returns undefined if there is none. */
export function parseValue(cursor: Cursor, after: string): Value | undefined {
  const token = cursor.peek();
  if (!onSameLine(token) || !startsValue(token)) {
    cursor.report(`Expected a value after '${after}'.`, { start: cursor.lastEnd(), end: cursor.lastEnd() });
    return undefined;
  }
  return parseOr(cursor, 0);
}

function startsValue(token: Token): boolean {
  return isWord(token) || token.kind === 'number' || token.kind === '[' || token.kind === '(' || token.kind === 'bad';
}

/**
 * Parses operands with `and` and `or`; `and` binds tighter. A single function for both operators needs less stack for
 * each level of parentheses.
 */
function parseOr(cursor: Cursor, depth: number): Value | undefined {
  const first = parsePrimary(cursor, depth);
  let operator = takeOperator(cursor);
  if (operator === undefined) return first;
  const alternatives: Value[] = [];
  let together = first ? [first] : [];
  const close = (): void => {
    const joined = join('and', together);
    if (joined) alternatives.push(joined);
    together = [];
  };
  for (; operator; operator = takeOperator(cursor)) {
    if (operator === 'or') close();
    const operand = parsePrimary(cursor, depth);
    if (operand) together.push(operand);
  }
  close();
  return join('or', alternatives);
}

/** Reads the next operator if an operand follows. An operator without one is reported. */
function takeOperator(cursor: Cursor): 'and' | 'or' | undefined {
  const sign = cursor.peek();
  const operator = isOperator(sign, 'and') ? 'and' : 'or';
  if (operator === 'or' && !isOperator(sign, 'or')) return undefined;
  cursor.next();
  if (startsValue(cursor.peek())) return operator;
  cursor.report(`Expected a name after '${operator}'.`, spanOf(sign));
  return undefined;
}

function join(kind: 'and' | 'or', operands: readonly Value[]): Value | undefined {
  const [first] = operands;
  const last = operands.at(-1);
  if (!first || !last || first === last) return first;
  return { kind, span: coveringSpan(first.span, last.span), operands: trimmedToLength(operands), parenthesized: false };
}

export function isOperator(token: Token, operator: string): boolean {
  return token.kind === 'name' && token.text.length === operator.length && token.text.toLowerCase() === operator;
}

function parsePrimary(cursor: Cursor, depth: number): Value | undefined {
  passOperators(cursor);
  const token = cursor.peek();
  if (token.kind === '(') return parseParentheses(cursor, depth + 1);
  if (token.kind === '[') return parseList(cursor, depth + 1);
  cursor.next();
  if (token.kind === 'name' || token.kind === 'string')
    return { kind: token.kind, span: spanOf(token), text: token.text };
  if (token.kind !== 'number') return undefined;
  const whole = depth === 0 ? takeDecimals(cursor, token) : token;
  const isAmbiguous = whole !== token && mayBeThousands(whole);
  const number = parseNumber(cursor, whole, isAmbiguous);
  return isAmbiguous ? { ...number, isAmbiguous: true } : number;
}

/** Skips and reports operators in place of a name, as in `= and B` or `A and or B`. */
function passOperators(cursor: Cursor): void {
  for (let token = cursor.peek(); isOperator(token, 'and') || isOperator(token, 'or'); token = cursor.peek()) {
    const next = cursor.peek(1);
    if (!onSameLine(next) || !startsValue(next)) return;
    cursor.next();
    const fix = { title: `Remove '${token.text}'`, span: { start: token.start, end: next.start }, newText: '' };
    cursor.report(`Expected a name before '${token.text}'.`, spanOf(token), fix);
  }
}

function mayBeThousands({ text }: Token): boolean {
  return /\.[0-9]{3}(?![0-9])/.test(text);
}

/** Reads a number with a decimal comma, such as `1,5TB`, and reports it. In a list, commas separate items. */
function takeDecimals(cursor: Cursor, token: Token): Token {
  const comma = cursor.peek();
  const decimals = cursor.peek(1);
  const follow = comma.kind === ',' && comma.start === token.end && decimals.start === comma.end;
  if (!follow || !/^-?[0-9]+$/.test(token.text) || !/^[0-9]+(?:[A-Za-z]+|%)?$/.test(decimals.text)) return token;
  cursor.next();
  cursor.next();
  const whole: Token = { ...token, end: decimals.end, text: `${token.text}.${decimals.text}` };
  const span = spanOf(whole);
  const thousands = mayBeThousands(whole) ? `${token.text}${decimals.text}` : undefined;
  if (thousands === undefined) {
    const fix = { title: `Change to ${whole.text}`, span, newText: whole.text };
    cursor.report(`Use '.' for decimals, not ',': ${whole.text}.`, span, fix);
  } else cursor.report(`Numbers do not contain ','. Write ${thousands}, or ${whole.text} for a fraction.`, span);
  return whole;
}

/** Parses a number. A unit after a space (`32 GB`) is accepted and reported. */
function parseNumber(cursor: Cursor, token: Token, isAmbiguous: boolean): NumberValue {
  const number = numberOfToken(token);
  const unit = cursor.peek();
  if (number.unit !== undefined || unit.kind !== 'name' || !onSameLine(unit) || cursor.peek(1).kind === '=')
    return number;
  const known = knownUnit(unit.text);
  if (known === undefined) return number;
  cursor.next();
  const span = { start: number.span.start, end: unit.end };
  const joined = `${number.text}${known}`;
  if (!isAmbiguous)
    cursor.report(`Write the unit without a space: ${joined}.`, span, {
      title: `Change to ${joined}`,
      span,
      newText: joined,
    });
  return { ...number, span, unit: known, text: joined };
}

function parseParentheses(cursor: Cursor, depth: number): Value | undefined {
  const open = cursor.next();
  if (depth > maxDepth) {
    cursor.report(`Too many nested parentheses: at most ${maxDepth} are allowed.`, spanOf(open));
    return skipNested(cursor, open);
  }
  const inner = startsValue(cursor.peek()) ? parseOr(cursor, depth) : undefined;
  if (!inner) cursor.report("Expected a name after '('.", spanOf(open));
  const close = cursor.peek();
  if (close.kind === ')') cursor.next();
  else if (inner) {
    const at = cursor.lastEnd();
    cursor.report("The parenthesis is not closed. Expected ')'.", spanOf(open), {
      title: "Insert the missing ')'",
      span: { start: at, end: at },
      newText: ')',
    });
  }
  if (!inner) return undefined;
  const span = { start: open.start, end: cursor.lastEnd() };
  return inner.kind === 'and' || inner.kind === 'or' ? { ...inner, span, parenthesized: true } : inner;
}

/**
 * Skips what is nested too deeply, up to the end of `open`, so that it is reported once and parsing continues after it. Returns an empty value.
 */
function skipNested(cursor: Cursor, open: Token): Value {
  let depth = 1;
  while (depth > 0 && onSameLine(cursor.peek())) {
    const { kind } = cursor.next();
    if (kind === '(' || kind === '[') depth += 1;
    if (kind === ')' || kind === ']') depth -= 1;
  }
  return { kind: 'list', span: { start: open.start, end: cursor.lastEnd() }, items: [] };
}

function parseList(cursor: Cursor, depth: number): Value | undefined {
  const open = cursor.next();
  if (depth > maxDepth) {
    cursor.report(`Too many nested lists: at most ${maxDepth} are allowed.`, spanOf(open));
    return skipNested(cursor, open);
  }
  const items: Value[] = [];
  for (;;) {
    const token = cursor.peek();
    if (token.kind === ']') {
      cursor.next();
      break;
    }
    if (token.kind === ',') {
      cursor.next();
      cursor.report("Expected a value before ','.", spanOf(token));
      continue;
    }
    if (!startsValue(token) || (token.startsLine && startsItem(cursor))) {
      reportOpenList(cursor, spanOf(open));
      break;
    }
    const item = parseOr(cursor, depth);
    if (item) items.push(item);
    parseSeparator(cursor);
  }
  return { kind: 'list', span: { start: open.start, end: cursor.lastEnd() }, items: trimmedToLength(items) };
}

/** Parses the separator between two items of a list. A missing comma is reported, and the list continues. */
function parseSeparator(cursor: Cursor): void {
  const token = cursor.peek();
  if (token.kind === ',') cursor.next();
  else if (token.kind === ';' && isLastOfItem(cursor, 1)) {
    const span = spanOf(cursor.next());
    cursor.report("Separate the items of a list with ',', not ';'.", span, {
      title: "Change to ','",
      span,
      newText: ',',
    });
  } else if (startsValue(token) && !(token.startsLine && startsItem(cursor))) {
    const at = cursor.lastEnd();
    cursor.report(`Expected ',' before ${describeToken(token)}.`, spanOf(token), {
      title: "Insert the missing ','",
      span: { start: at, end: at },
      newText: ',',
    });
  }
}

/** Checks for a word before a separator or the end of a list. */
function isLastOfItem(cursor: Cursor, at: number): boolean {
  return isWord(cursor.peek(at)) && [',', ';', ']'].includes(cursor.peek(at + 1).kind);
}

function reportOpenList(cursor: Cursor, open: { start: number; end: number }): void {
  const at = cursor.lastEnd();
  cursor.report("The list is not closed. Expected ']'.", open, {
    title: "Insert the missing ']'",
    span: { start: at, end: at },
    newText: ']',
  });
}

/** Checks whether an attribute or block begins here, so that a previous list or value must have ended. */
export function startsItem(cursor: Cursor): boolean {
  const token = cursor.peek();
  if (token.kind !== 'name') return false;
  const next = cursor.peek(1);
  if (next.kind === '=' || next.kind === '{') return true;
  return isWord(next) && onSameLine(next) && (cursor.peek(2).kind === '{' || cursor.peek(2).kind === '=');
}
