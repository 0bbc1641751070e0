import type { Declaration } from '../../language/declaration';
import type { Edit } from '../../language/finding';
import { endOfLine } from '../../language/lines';
import type { Span } from '../../language/span';

/** Indentation of one level, if the surrounding text has no tabs. */
const indentationStep = '  ';

/** Returns the line break that a declaration uses. */
export function lineBreakOf(declaration: Declaration): string {
  return declaration.text.includes('\r\n') ? '\r\n' : '\n';
}

/** Returns the start of the line that contains `offset`. */
export function startOfLine(text: string, offset: number): number {
  let start = offset;
  while (start > 0 && text[start - 1] !== '\n' && text[start - 1] !== '\r') start -= 1;
  return start;
}

/** Returns the start of the next line after `offset`. */
export function startOfNextLine(text: string, offset: number): number {
  const end = endOfLine(text, offset);
  return text.startsWith('\r\n', end) ? end + 2 : Math.min(end + 1, text.length);
}

/** Returns the white space at the start of the line that contains `offset`. */
export function indentationOf(text: string, offset: number): string {
  const start = startOfLine(text, offset);
  return /^[ \t]*/.exec(text.slice(start, endOfLine(text, start)))?.[0] ?? '';
}

/** Returns the indentation one level deeper. */
export function deeper(indentation: string): string {
  return indentation.includes('\t') ? `${indentation}\t` : indentation + indentationStep;
}

/** Checks whether the span contains only white space. */
export function isBlank(text: string, span: Span): boolean {
  return text.slice(span.start, span.end).trim() === '';
}

/** Checks whether the span is on one line. */
export function isOneLine(text: string, span: Span): boolean {
  return !/[\r\n]/.test(text.slice(span.start, span.end));
}

/** Creates an edit that inserts text. */
export function insertion(declaration: Declaration, offset: number, newText: string): Edit {
  return { place: { declaration, span: { start: offset, end: offset } }, newText };
}

/** Creates an edit that removes text. */
export function removal(declaration: Declaration, span: Span): Edit {
  return { place: { declaration, span }, newText: '' };
}

/** Sorts edits by position. Edits at the same position keep their order. */
export function sortEdits(edits: readonly Edit[]): readonly Edit[] {
  return [...edits].sort((a, b) => a.place.span.start - b.place.span.start || a.place.span.end - b.place.span.end);
}

/** Returns the text of a span after the edits inside it. */
export function editedText(declaration: Declaration, span: Span, edits: readonly Edit[]): string {
  let text = '';
  let at = span.start;
  for (const { place, newText } of sortEdits(edits)) {
    if (place.declaration !== declaration || place.span.start < at || place.span.end > span.end) continue;
    text += declaration.text.slice(at, place.span.start) + newText;
    at = place.span.end;
  }
  return text + declaration.text.slice(at, span.end);
}
