/** Positions and ranges in a text, and where its lines begin and end. */

/** A range of UTF-16 offsets, counted from the start of the declaration. `end` is exclusive. */
export interface Span {
  readonly start: number;
  readonly end: number;
}

/** Line and character, both from 0. Characters are UTF-16 code units, as in the Language Server Protocol. */
export interface Position {
  readonly line: number;
  readonly character: number;
}

/** A range between two positions in a file. `end` is exclusive. */
export interface Range {
  readonly start: Position;
  readonly end: Position;
}

/** Returns the smallest span that contains both. */
export function coveringSpan(first: Span, last: Span): Span {
  return { start: Math.min(first.start, last.start), end: Math.max(first.end, last.end) };
}

/** Checks whether `offset` is in the span or at one of its ends. */
export function spanTouches(span: Span, offset: number): boolean {
  return span.start <= offset && offset <= span.end;
}

/** Returns the start of the line that contains `offset`. */
export function startOfLine(text: string, offset: number): number {
  let start = offset;
  while (start > 0 && text.charCodeAt(start - 1) !== 10 && text.charCodeAt(start - 1) !== 13) start -= 1;
  return start;
}

/** Returns the end of the line that contains `offset`, before its line break. */
export function endOfLine(text: string, offset: number): number {
  let end = offset;
  while (end < text.length && text.charCodeAt(end) !== 10 && text.charCodeAt(end) !== 13) end += 1;
  return end;
}

/** Returns the offsets at which lines begin. LF, CRLF and CR end a line, as in the Language Server Protocol. */
export function lineStartsOf(text: string): number[] {
  const starts = [0];
  lineBreak.lastIndex = 0;
  while (lineBreak.test(text)) starts.push(lineBreak.lastIndex);
  return starts;
}

const lineBreak = /\r\n?|\n/g;

/** Returns where the contents of the body of a block begin: after its `{`, unless that is missing. */
export function startOfContents(text: string, body: Span): number {
  return text[body.start] === '{' ? body.start + 1 : body.start;
}
