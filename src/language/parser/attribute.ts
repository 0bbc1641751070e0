/** Parses an attribute, `name = value`. */

import { attributeSchema, blockSchema } from '../schema/schema';
import { coveringSpan } from '../span';
import { writeName, type Token } from '../tokens';
import type { Attribute, Value, Word } from '../tree';
import { isSign, onSameLine, spanOf, wordOfToken, type Cursor } from './cursor';
import { parseForeignList } from './foreign-list';
import { parseValue } from './values';

/**
 * Parses `name = value`. The syntax of other languages (`"name": value`, `$name = value`, `name => value`) is reported
 * as a single error.
 */
export function parseAttribute(cursor: Cursor, parent: string | undefined, key: Token | undefined): Attribute {
  const first = cursor.next();
  const name: Word = { span: spanOf(first), text: first.text, quoted: false };
  const keyWord: Word | undefined = key ? wordOfToken(cursor.next()) : undefined;
  const firstSign = cursor.next();
  let sign = firstSign;
  while (isSign(cursor.peek()) && onSameLine(cursor.peek())) sign = cursor.next();
  const span = coveringSpan(name.span, spanOf(sign));
  const isNameWrong = first.kind !== 'name';
  const isSignWrong = sign !== firstSign || sign.text !== '=';
  if (isNameWrong || isSignWrong) cursor.replaceReports(span);
  const isEmpty = startsNextAttribute(cursor);
  const value = isEmpty ? undefined : (parseForeignList(cursor) ?? parseValue(cursor, `${name.text} =`));
  if (isEmpty) cursor.report(`Expected a value after '${name.text} ='.`, span);
  else if (value !== undefined && (isNameWrong || isSignWrong)) {
    const meant = `${name.text}${keyWord ? ` ${writeName(keyWord.text)}` : ''} =`;
    const space = value.span.start === span.end ? ' ' : '';
    cursor.report(
      `Expected '${meant}', found '${cursor.text.slice(span.start, span.end)}'.`,
      { start: isNameWrong ? span.start : firstSign.start, end: isSignWrong ? span.end : first.end },
      { title: `Change to ${meant}`, span, newText: `${meant}${space}` },
    );
  }
  // Replaces the report about missing quotation marks. An attribute with a number would still be wrong with them, and
  // is reported elsewhere.
  if (value?.kind === 'string' && isNumeric(parent, name.text)) cursor.replaceReports(value.span);
  return attribute(cursor, name, keyWord, value, sign);
}

const numeric: ReadonlySet<string> = new Set(['integer', 'number', 'size', 'duration', 'speed', 'percentage']);

function isNumeric(parent: string | undefined, name: string): boolean {
  const schema = parent === undefined ? undefined : blockSchema(parent);
  return numeric.has((schema && attributeSchema(schema, name)?.type) ?? '');
}

/** Checks for a missing value before another attribute: `memory = processors = 8`. */
function startsNextAttribute(cursor: Cursor): boolean {
  return (
    cursor.peek().kind === 'name' &&
    onSameLine(cursor.peek()) &&
    cursor.peek(1).kind === '=' &&
    onSameLine(cursor.peek(1))
  );
}

/** Parses `name value` without `=`. */
export function parseWithoutEquals(cursor: Cursor, token: Token): Attribute {
  const name = wordOfToken(cursor.next());
  cursor.report(`Expected '=' after '${name.text}'.`, spanOf(token), {
    title: "Insert the missing '='",
    span: { start: token.end, end: token.end },
    newText: ' =',
  });
  return attribute(cursor, name, undefined, parseValue(cursor, name.text), token);
}

function attribute(
  cursor: Cursor,
  name: Word,
  key: Word | undefined,
  value: Value | undefined,
  last: Token,
): Attribute {
  const end = value?.span.end ?? last.end;
  const comma = cursor.peek();
  if (comma.kind === ',' && onSameLine(comma)) {
    cursor.next();
    cursor.report("Unexpected ','. Separate attributes with a space or ';'.", spanOf(comma), {
      title: "Remove the ','",
      span: spanOf(comma),
      newText: '',
    });
  }
  return { kind: 'attribute', span: { start: name.span.start, end }, name, key, value };
}
