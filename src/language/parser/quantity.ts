/** Reads quantities that are not just one number with its unit, so that no part of them is taken for something else. */

import { attributeSchema, blockSchema } from '../schema/schema';
import { bytesOf, knownUnit } from '../schema/units';
import { endOf } from '../tokens';
import type { Value } from '../tree';
import { isSign, isWord, onSameLine, type Cursor } from './cursor';

const product = /\d+ *[x×*] *\d(?:[.,]?\d)*[a-z]*(?: +(?:[mgt]i?b|nvme|ssd|hdd|sas|sata)s?\b(?! *[=:]))*/iy;

const withForeignUnit =
  /\d(?:[.,]?\d)*(?: *[kmgt]i?b[a-z]*\/s(?:ec)?| +[mg]b(?:its?|e)| +(?:week|month|year)s?)\b(?! *[=:])(?: +\d+ *[a-z]+\b(?! *[=:]))*/iy;

const timeSpan = /\( *New-TimeSpan\b[\w .$-]*\)|New-TimeSpan(?: +-[a-z]+ +[\w.$]+)+/iy;

/** The lexer reads these as one word: `8-32`, `8GB..32GB`, `x2`, `1.048.576`. */
const figures = /^(?:x\d+|[+/×]\d\w*|\d{1,3}(?:\.\d{3}){2}[a-z]*|\d+[a-z]*(?:(?:[-–+/]|\.\.)\d+[a-z]*)+)$/i;

const joint = /^(?:and|or|to|in|per|plus|x|[-–+*×/,]|\.{2,3})$/i;

/** Returns the number of tokens in the figure and its unit at a distance; 0 if there is none. */
function lengthOfPart(cursor: Cursor, at: number): number {
  const token = cursor.peek(at);
  const next = cursor.peek(at + 1);
  const isFigure = token.kind === 'number' || figures.test(cursor.text.slice(token.start, token.end));
  if (!onSameLine(token) || !isFigure || next.kind === '=') return 0;
  const mayBeUnit = next.kind === 'name' && onSameLine(next) && cursor.peek(at + 2).kind !== '=';
  return mayBeUnit && knownUnit(next.text) !== undefined ? 2 : 1;
}

/** Returns the end of a value with several figures; undefined for any other value. */
function endOfParts(cursor: Cursor): number | undefined {
  const first = cursor.peek();
  for (const pattern of [product, withForeignUnit, timeSpan]) {
    const end = endOf(pattern, cursor.text, first.start);
    if (end > first.start) return end;
  }
  const ofFirst = first.kind === 'name' ? 0 : lengthOfPart(cursor, 0);
  if (ofFirst === 0) return undefined;
  let length = ofFirst;
  for (;;) {
    const next = cursor.peek(length);
    const ofJoint = Number(onSameLine(next) && next.kind !== 'string' && joint.test(next.text));
    const ofPart = lengthOfPart(cursor, length + ofJoint);
    if (ofPart === 0) break;
    length += ofJoint + ofPart;
  }
  if (length === ofFirst && first.kind === 'number') return undefined;
  const { end } = cursor.peek(length - 1);
  const hasDecimalComma = /^-?\d+,\d+ *[a-z%]*$/i.test(cursor.text.slice(first.start, end));
  return hasDecimalComma ? undefined : end;
}

/** Reads `1h 45m`, `8GB - 32GB` or `6 x 3.84TB NVMe` as one text, which is reported when the attribute is converted. */
export function parseParts(cursor: Cursor): Value | undefined {
  const first = cursor.peek();
  const end = onSameLine(first) ? endOfParts(cursor) : undefined;
  if (end === undefined) return undefined;
  while (cursor.peek().kind !== 'end' && cursor.peek().start < end) cursor.next();
  const span = { start: first.start, end: cursor.lastEnd() };
  cursor.replaceReports(span);
  return { kind: 'string', span, text: cursor.text.slice(span.start, span.end) };
}

/** A size in the header of a block. `length`: the number of its tokens. */
export interface SizeAfterLabel {
  readonly attribute: string;
  readonly text: string;
  readonly length: number;
}

/** Finds the size in `vhd "…" 8TB` or `node A 64 GB`, with the cursor at the keyword. */
export function sizeAfterLabel(cursor: Cursor): SizeAfterLabel | undefined {
  const opener = cursor.peek(2).kind;
  const at = opener === ',' || opener === '(' ? 3 : 2;
  const first = cursor.peek(at);
  if (first.kind !== 'number' || cursor.peek().kind !== 'name') return undefined;
  if (!isWord(cursor.peek(1)) || !onSameLine(cursor.peek(1))) return undefined;
  const schema = blockSchema(cursor.peek().text);
  const attribute = ['size', 'memory'].find((name) => schema && attributeSchema(schema, name));
  const end = at + lengthOfPart(cursor, at);
  const [, digits = '', word = ''] =
    /^([\d.]+) *([a-z]+)$/i.exec(cursor.text.slice(first.start, cursor.peek(end - 1).end)) ?? [];
  const unit = knownUnit(word) ?? '';
  const next = cursor.peek(end);
  const continues = onSameLine(next) && (isSign(next) || joint.test(next.text) || lengthOfPart(cursor, end) > 0);
  if (attribute === undefined || bytesOf(unit) === undefined || continues) return undefined;
  if ((opener === '(') !== (next.kind === ')')) return undefined;
  return { attribute, text: digits + unit, length: end - 2 + Number(opener === '(') };
}
