/** Basic edits of attributes, lists and statements, in the layout of the surrounding text. */

import type { Comment, Declaration, Edit, Place } from '../../language/declaration';
import type { Document } from '../../language/document';
import { lex } from '../../language/lexer';
import { blockSchema } from '../../language/schema/schema';
import { endOfLine, startOfContents, type Span } from '../../language/span';
import { standardText, withStandardSpelling } from '../../language/spelling/edits';
import type { Attribute, Block, Item, ListValue, Value } from '../../language/tree';

/** Indentation of one level, if the surrounding text has no tabs. */
const indentationStep = '  ';

/** Returns the line break that a declaration uses. */
export function lineBreakOf(declaration: Declaration): string {
  return declaration.text.includes('\r\n') ? '\r\n' : '\n';
}

/** Returns the start of the line that contains `offset`. */
export function lineStartAt(text: string, offset: number): number {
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
  const start = lineStartAt(text, offset);
  return /^[ \t]*/.exec(text.slice(start, endOfLine(text, start)))?.[0] ?? '';
}

/** Returns the indentation one level deeper. */
export function deeperIndentation(indentation: string): string {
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
function sortEdits(edits: readonly Edit[]): readonly Edit[] {
  return [...edits].sort((a, b) => a.place.span.start - b.place.span.start || a.place.span.end - b.place.span.end);
}

/** Returns the text of a span after the edits inside it, in the standard spelling. */
export function editedText(declaration: Declaration, span: Span, edits: readonly Edit[]): string {
  const isInside = ({ place }: Edit): boolean =>
    place.declaration === declaration && place.span.start >= span.start && place.span.end <= span.end;
  let text = '';
  let at = span.start;
  for (const { place, newText } of sortEdits(withStandardSpelling(edits.filter(isInside), span))) {
    if (place.span.start < at) continue;
    text += standardText(declaration, { start: at, end: place.span.start }) + newText;
    at = place.span.end;
  }
  return text + standardText(declaration, { start: at, end: span.end });
}

/** Returns the comments of a declaration inside the span. */
export function commentsIn(declaration: Declaration, span: Span): readonly Comment[] {
  return declaration.comments.filter((comment) => comment.span.start >= span.start && comment.span.end <= span.end);
}

/** Checks whether the span contains a comment. */
export function containsComment(declaration: Declaration, span: Span): boolean {
  return declaration.comments.some((comment) => comment.span.start >= span.start && comment.span.end <= span.end);
}

/**
 * Finds the comment lines directly above a block, which describe it. They may belong to the previous declaration. Undefined if there are none.
 */
export function leadingComments(
  documents: readonly Document[],
  declaration: Declaration,
  block: Block,
): Place | undefined {
  const start = lineStartAt(declaration.text, block.span.start);
  if (start > 0) return linesAbove(declaration, start);
  const before = declarationBefore(documents, declaration);
  return before && linesAbove(before, before.text.length);
}

/** Returns the previous declaration in the same file; undefined for the first one. */
export function declarationBefore(documents: readonly Document[], declaration: Declaration): Declaration | undefined {
  for (const { declarations } of documents) {
    const index = declarations.indexOf(declaration);
    if (index > 0) return declarations[index - 1];
  }
  return undefined;
}

function linesAbove(declaration: Declaration, offset: number): Place | undefined {
  const { text, comments } = declaration;
  let top = offset;
  while (top > 0) {
    const start = lineStartAt(text, top - (text.startsWith('\r\n', top - 2) ? 2 : 1));
    const end = endOfLine(text, start);
    const first = start + (/^[ \t]*/.exec(text.slice(start, end))?.[0].length ?? 0);
    const own = comments.some(
      ({ span }) => span.start === first && text.slice(span.end, end).trim() === '' && span.end <= end,
    );
    if (!own) break;
    top = start;
  }
  return top === offset ? undefined : { declaration, span: { start: top, end: offset } };
}

/**
 * Sets an attribute of a block. `value` is inserted unchanged. If the attribute is missing, it becomes the first
 * statement.
 */
export function setAttribute(at: BlockAt, name: string, value: string): Edit {
  const written = attributeIn(at.block, name)?.value;
  if (written) return { place: { declaration: at.declaration, span: written.span }, newText: value };
  const below = at.block.items.find((item) => item.kind === 'attribute');
  return insertStatements(at, [attributeText(at, name, value, below)], undefined);
}

/** Adds items to the end of a list. They are inserted unchanged. */
export function addToList(declaration: Declaration, list: ListValue, items: readonly string[]): Edit {
  const last = list.items.at(-1);
  const joined = items.join(', ');
  return last
    ? insertion(declaration, last.span.end, `, ${joined}`)
    : insertion(declaration, list.span.start + 1, joined);
}

/** Returns the offset of the first comma in a span that is not part of a comment. */
function commaIn(declaration: Declaration, span: Span): number | undefined {
  const comments = commentsIn(declaration, span);
  for (let at = span.start; at < span.end; at += 1) {
    if (declaration.text[at] === ',' && !comments.some((one) => one.span.start <= at && at < one.span.end)) return at;
  }
  return undefined;
}

/** Extends an item of a list to the comma before it. Undefined if it has none, or if a comment is between the two. */
function withCommaBefore(declaration: Declaration, list: ListValue, item: Value): Span | undefined {
  const { start, end } = item.span;
  const previous = list.items[list.items.indexOf(item) - 1];
  const comma = previous && commaIn(declaration, { start: previous.span.end, end: start });
  return comma !== undefined && isBlank(declaration.text, { start: comma + 1, end: start })
    ? { start: comma, end }
    : undefined;
}

/** Extends an item of a list to the comma after it, unless a comment is between the two. */
function withCommaAfter({ text }: Declaration, list: ListValue, { span }: Value): Span | undefined {
  const comma = /^\s*,[ \t]*/.exec(text.slice(span.end, list.span.end));
  return comma ? { start: span.start, end: span.end + comma[0].length } : undefined;
}

/** Removes an item and one comma from a list. Undefined if there is a comment between the two. */
export function removeFromList(declaration: Declaration, list: ListValue, item: Value): Edit | undefined {
  if (list.items.length === 1) return removal(declaration, withCommaAfter(declaration, list, item) ?? item.span);
  const span = withCommaAfter(declaration, list, item) ?? withCommaBefore(declaration, list, item);
  return span && removal(declaration, span);
}

/**
 * Removes all items of a list but `kept`, each with the comma after it or, at the end of the list, with the one before
 * it. Comments stay. The edits of neighbors can overlap.
 */
export function keepInList(declaration: Declaration, list: ListValue, kept: readonly Value[]): readonly Edit[] {
  const lastKept = list.items.findLastIndex((item) => kept.includes(item));
  return list.items.flatMap((item, index) => {
    if (kept.includes(item)) return [];
    const before = index > lastKept ? withCommaBefore(declaration, list, item) : undefined;
    const whole = before ?? withCommaAfter(declaration, list, item);
    if (whole) return [removal(declaration, whole)];
    const comma = commaIn(declaration, {
      start: item.span.end,
      end: list.items[index + 1]?.span.start ?? list.span.end,
    });
    const spans = comma === undefined ? [item.span] : [item.span, { start: comma, end: comma + 1 }];
    return spans.map((span) => removal(declaration, span));
  });
}

/** A block and its declaration. */
export interface BlockAt {
  readonly block: Block;
  readonly declaration: Declaration;
}

/** Returns the first attribute of this name directly in the block, which is the one that counts. */
export function attributeIn(block: Block, name: string): Attribute | undefined {
  return block.items.find((item): item is Attribute => item.kind === 'attribute' && item.name.text === name);
}

/** Writes `name = value`, with its `=` aligned to the attribute above if the block is aligned. */
export function attributeText(at: BlockAt, name: string, value: string, above?: Item): string {
  const { block, declaration } = at;
  if (above?.kind !== 'attribute' || !block.body || isOneLine(declaration.text, block.body))
    return `${name} = ${value}`;
  const column = signColumn(at, above);
  const others = block.items.filter((item) => item.kind === 'attribute' && item !== above);
  const isColumn =
    column > above.name.text.length + 1 ||
    others.some((item) => item.kind === 'attribute' && signColumn(at, item) === column);
  return `${isColumn ? name.padEnd(column - 1) : name} = ${value}`;
}

/** Returns the number of characters from the start of an attribute to its `=`. */
function signColumn({ declaration }: BlockAt, { name, span }: Attribute): number {
  const gap = /^[ \t]*/.exec(declaration.text.slice(name.span.end, span.end))?.[0].length ?? 0;
  return name.span.end - name.span.start + gap;
}

/**
 * Inserts statements into a block, in its style: on separate lines, or on the only line of the block. They are inserted
 * after `after`; by default at the start. Inner lines of a statement must be given without indentation.
 */
export function insertStatements(at: BlockAt, statements: readonly string[], after: Item | undefined): Edit {
  const { block, declaration } = at;
  const { text } = declaration;
  if (block.body && isOneLine(text, block.body)) return insertInLine(at, block.body, statements, after);
  const indentation = innerIndentation(at);
  const lineBreak = lineBreakOf(declaration);
  const lines = statements.flatMap((statement) => statement.split(/\r?\n/));
  const added = lines.map((line) => lineBreak + (line && indentation + line)).join('');
  if (block.body) {
    const offset = endOfStatementLine(at, block.body, after ? after.span.end : startOfContents(text, block.body));
    return insertion(declaration, offset, added);
  }
  const end = lineBreak + indentationOf(text, block.span.start);
  return insertion(
    declaration,
    block.header.end,
    lines.length > 1 ? ` {${added}${end}}` : ` { ${inOneLine(at, lines)} }`,
  );
}

/** An action or expectation reaches to the end of its line, unless a semicolon ends it. */
function needsSemicolons({ block }: BlockAt): boolean {
  return blockSchema(block.keyword.text)?.statements === true;
}

/** Puts the lines of a statement on one, with two spaces between the items of a block and no aligned signs. */
function joinLines(statement: string): string {
  const { tokens } = lex(statement);
  const pieces = tokens.map(({ kind, start, end }, index) => {
    const before = tokens[index - 1];
    const gap = statement.slice(before?.end ?? start, start);
    const own = statement.slice(start, end);
    if (kind === '=') return ` ${own}`;
    if (!gap.includes('\n')) return gap + own;
    const continues = kind === '}' || ['{', 'and', 'or'].includes(statement.slice(before?.start, before?.end));
    return (continues ? ' ' : '  ') + own;
  });
  return pieces.join('');
}

/** Joins statements for a block on one line. One with a comment keeps its lines, because the comment would hide the rest. */
function inOneLine(at: BlockAt, statements: readonly string[]): string {
  const { block, declaration } = at;
  const newLine = lineBreakOf(declaration) + indentationOf(declaration.text, block.span.start);
  const written = statements.map((statement) => {
    const last = lex(statement).comments.at(-1);
    if (!last) return joinLines(statement);
    return statement.replace(/\r?\n/g, newLine) + (last.span.end === statement.length ? newLine : '');
  });
  return written.join(needsSemicolons(at) ? '; ' : '  ');
}

function insertInLine(at: BlockAt, body: Span, statements: readonly string[], after: Item | undefined): Edit {
  const { declaration } = at;
  const joined = inOneLine(at, statements);
  const separator = needsSemicolons(at) ? ';' : ' ';
  if (after) {
    const { end } = withSemicolon(declaration, after.span);
    return insertion(declaration, end, end > after.span.end ? ` ${joined};` : `${separator} ${joined}`);
  }
  const start = startOfContents(declaration.text, body);
  const closes = start === body.end - 1;
  const isEmpty = isBlank(declaration.text, { start, end: body.end - 1 });
  return insertion(declaration, start, ` ${joined}${closes ? ' ' : isEmpty ? '' : separator}`);
}

/**
 * Returns the indentation of the items in a block: that of the first item on its own line, or else one level more than
 * the header.
 */
export function innerIndentation({ block, declaration }: BlockAt): string {
  const { text } = declaration;
  const own = block.items.find((item) =>
    isBlank(text, { start: lineStartAt(text, item.span.start), end: item.span.start }),
  );
  if (own) return indentationOf(text, own.span.start);
  return deeperIndentation(indentationOf(text, block.keyword.span.start));
}

/**
 * Returns where a new line can begin after `offset`: at the end of the line, after all statements and comments that begin on it, but before the
 * `}` of the block.
 */
function endOfStatementLine({ block, declaration }: BlockAt, body: Span, offset: number): number {
  const { text, comments } = declaration;
  const close = text[body.end - 1] === '}' ? body.end - 1 : body.end;
  for (let at = offset; ;) {
    const end = endOfLine(text, at);
    const starts = (span: Span): boolean => span.start >= at && span.start < end;
    const next = block.items.find((item) => starts(item.span))?.span ?? comments.find(({ span }) => starts(span))?.span;
    if (next && next.start < close) {
      at = next.end;
      continue;
    }
    return end > close ? at : end;
  }
}

/** Extends a statement to the semicolon that ends it. One after a comment ends the statement before that. */
function withSemicolon({ text }: Declaration, { start, end }: Span): Span {
  const semicolon = /[#/]/.test(text[start] ?? '') ? undefined : /^[ \t]*;/.exec(text.slice(end, endOfLine(text, end)));
  return { start, end: end + (semicolon?.[0].length ?? 0) };
}

/** Replaces a span. The comments in it follow the new text. */
export function replaceKeepingComments(declaration: Declaration, span: Span, text: string): Edit {
  const comments = commentsIn(declaration, span).map((comment) => comment.text);
  const newLine = lineBreakOf(declaration) + indentationOf(declaration.text, span.start);
  const endsLine = isBlank(declaration.text, { start: span.end, end: endOfLine(declaration.text, span.end) });
  const kept = comments.length === 0 ? '' : ` ${comments.join(newLine)}${endsLine ? '' : newLine}`;
  return { place: { declaration, span }, newText: (text + kept).trimStart() };
}

/** Removes a statement, but not the comments in it. The last one of a line takes the semicolon before it along. */
export function removeKeepingComments(declaration: Declaration, statement: Span): Edit {
  const { text } = declaration;
  if (containsComment(declaration, statement))
    return replaceKeepingComments(declaration, withSemicolon(declaration, statement), '');
  const { start, end } = statement;
  const isLast = /^[ \t]*(?:$|[}#]|\/\/)/.test(text.slice(end, endOfLine(text, end)));
  const before = isLast ? /;[ \t]*$/.exec(text.slice(lineStartAt(text, start), start))?.[0] : undefined;
  return removeStatement(declaration, { start: start - (before?.length ?? 0), end });
}

/** Removes a statement with its semicolon, and its whole line if nothing else is on it. */
export function removeStatement(declaration: Declaration, statement: Span): Edit {
  const { text } = declaration;
  const span = withSemicolon(declaration, statement);
  const start = lineStartAt(text, span.start);
  const end = endOfLine(text, span.end);
  const alone = isBlank(text, { start, end: span.start }) && isBlank(text, { start: span.end, end });
  if (alone) return removal(declaration, { start, end: startOfNextLine(text, span.end) });
  const isSpace = (character: string | undefined): boolean => character === ' ' || character === '\t';
  let from = span.start;
  let to = span.end;
  while (isSpace(text[from - 1])) from -= 1;
  if (from > start) return removal(declaration, { start: from, end: to });
  while (isSpace(text[to])) to += 1;
  return removal(declaration, { start: span.start, end: to });
}
