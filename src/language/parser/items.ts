/** Parses blocks and the items in them, and recovers from missing or extra braces. */

import { trimmedToLength } from '../../util/arrays';
import type { Problem, Replacement } from '../declaration';
import { attributeSchema, blockSchema, keyedAttributes, mayContain } from '../schema/schema';
import { isNameWithDigit, quantityWithSeparator } from '../schema/units';
import { coveringSpan, endOfLine, startOfLine, type Span } from '../span';
import { readUnquoted } from '../spelling/values';
import { writeString, type Token } from '../tokens';
import type { Block, Item, Word } from '../tree';
import { parseAttribute, parseRespelledAttribute, parseWithoutEquals } from './attribute';
import { describeToken, indentationAt, isSign, isWord, onSameLine, spanOf, wordOfToken, type Cursor } from './cursor';
import { skipBareNames } from './foreign-list';
import { belongsIn, foreignHeader, type ForeignHeader } from './header';
import { reportPathWithWords } from './phrase';
import { sizeAfterLabel, type SizeAfterLabel } from './quantity';
import { respelledKeyword } from './spelling';
import { parseStatement, skipMisplacedStatement, startsStatement } from './statements';
import { startsItem } from './values';

/** Maximum nesting of blocks. The language itself needs five levels. */
const maxDepth = 100;

interface Surroundings {
  /** Keyword of the surrounding block; undefined at top level. */
  readonly parent: string | undefined;
  /** Indentation of the line with its header. */
  readonly indentation: number;
  readonly depth: number;
  /** Whether a `}` ends the items. */
  readonly inBraces: boolean;
  /** Another token that ends the items: the `)` of a block in parentheses. */
  readonly closer?: Token['kind'] | undefined;
  /** Whether a line that is not indented more than the header also ends the items. */
  readonly byIndentation: boolean;
}

/** The surroundings at top level. */
export const topLevel: Surroundings = {
  parent: undefined,
  indentation: -1,
  depth: 0,
  inBraces: false,
  byIndentation: false,
};

/** Parses the items of a block up to its `}`, which is not read. At top level, parses to the end. */
export function parseItems(cursor: Cursor, around: Surroundings): readonly Item[] {
  const items: Item[] = [];
  const hasStatements = around.parent !== undefined && blockSchema(around.parent)?.statements === true;
  for (;;) {
    const token = cursor.peek();
    if (token.kind === 'end' || (token.kind === '}' && around.inBraces)) return trimmedToLength(items);
    if (token.kind === around.closer || (around.inBraces && cursor.isAtMissingBrace())) return trimmedToLength(items);
    if (around.byIndentation && endsByIndentation(cursor, token, around)) return trimmedToLength(items);
    const respelled = token.kind === 'name' ? parseRespelledAttribute(cursor, around.parent) : undefined;
    if (respelled) {
      items.push(respelled);
      continue;
    }
    if (token.kind === 'name') respellHeader(cursor, around.parent);
    if (!hasStatements && skipMisplacedStatement(cursor, around.parent)) continue;
    if (!hasStatements && skipBareNames(cursor, around.parent)) continue;
    const header = token.kind === ';' ? undefined : foreignHeader(cursor, around.parent);
    const size = hasStatements ? undefined : sizeAfterLabel(cursor);
    if (size) items.push(parseWithSize(cursor, around, size));
    else if (header) items.push(parseForeign(cursor, around, header));
    else if (token.kind === ';') cursor.next();
    else if (hasStatements && startsStatement(cursor)) items.push(parseStatement(cursor));
    else if (token.kind === 'name') {
      const item = parseItem(cursor, around);
      if (item) items.push(item);
    } else if (token.kind === 'string' && isSign(cursor.peek(1)) && onSameLine(cursor.peek(1))) {
      items.push(parseAttribute(cursor, around.parent, undefined));
    } else if (token.kind === '{' && !cursor.lacksClosing && around.depth < maxDepth) {
      items.push(...parseExtraBraces(cursor, around));
    } else skipStray(cursor, token);
  }
}

/** Lets the parser read the standard keyword of the block that comes next, and a path without quotation marks. */
function respellHeader(cursor: Cursor, parent: string | undefined): void {
  const keyword = respelledKeyword(cursor, parent);
  if (keyword) {
    cursor.replaceTokens(0, keyword.length, { ...cursor.peek(), end: keyword.span.end, text: keyword.text });
    cursor.respell({ span: keyword.span, newText: keyword.text });
  }
  const isReadable = isUnquotedPath(cursor, parent) && !joinPathWithWords(cursor, parent);
  const label = cursor.peek(1);
  const path = isReadable ? readUnquoted(cursor.text, { ...wordOfToken(label), kind: 'string' }) : undefined;
  if (path) {
    cursor.replaceReports(path.span);
    cursor.respell({ span: path.span, newText: writeString(path.text) });
  }
  if (!keyword && !path) return;
  const last = isWord(label) && onSameLine(label) ? label : cursor.peek();
  cursor.endStatement({ start: cursor.peek().start, end: last.end });
}

/** Makes one token of a label such as `C:\SQL Data`. Returns whether the path has such further words. */
function joinPathWithWords(cursor: Cursor, parent: string | undefined): boolean {
  const length = reportPathWithWords(cursor, parent, 1);
  if (length === undefined) return false;
  const path = cursor.peek(1);
  const { end } = cursor.peek(length);
  cursor.replaceTokens(1, length, { ...path, end, text: cursor.text.slice(path.start, end) });
  return true;
}

function isUnquotedPath(cursor: Cursor, parent: string | undefined): boolean {
  const label = cursor.peek(1);
  if (label.kind !== 'string' || cursor.text[label.start] === '"' || !onSameLine(label)) return false;
  const { text } = cursor.peek();
  return mayContain(parent, text) && /path|file/.test(blockSchema(text)?.label ?? '');
}

/** Checks whether a line ends a block without a closing brace, because it is not indented more than the header. */
function endsByIndentation(cursor: Cursor, token: Token, around: Surroundings): boolean {
  return token.startsLine && indentationAt(cursor.text, token.start) <= around.indentation;
}

function strayMessage(token: Token): string {
  return `Unexpected ${describeToken(token)}. Expected an attribute (name = value) or a block.`;
}

/**
 * Parses unnecessary braces: `{{ … }}`, or those around a whole JSON file. Their content is parsed as if they were
 * missing.
 */
function parseExtraBraces(cursor: Cursor, around: Surroundings): readonly Item[] {
  const open = cursor.next();
  const items = parseItems(cursor, { ...around, depth: around.depth + 1, inBraces: true });
  const close = cursor.peek();
  const closing = close.kind === '}' ? { closing: { span: spanOf(cursor.next()), newText: '' } } : {};
  cursor.report(strayMessage(open), spanOf(open), {
    title: 'Remove the extra braces',
    span: spanOf(open),
    newText: '',
    ...closing,
  });
  return items;
}

function skipStray(cursor: Cursor, token: Token): void {
  cursor.next();
  if (token.kind === 'bad') return;
  const message = token.kind === '}' ? "Unexpected '}': no block is open here." : strayMessage(token);
  const isValue = ({ kind }: Token): boolean => kind === 'number' || kind === 'string';
  const next = cursor.peek();
  cursor.report(message, spanOf(token), {
    title: `Remove ${describeToken(token)}`,
    isGuess: isValue(token) || (onSameLine(next) && (isValue(next) || token.kind === '[' || token.kind === '(')),
    span: spanOf(token),
    newText: '',
  });
  if (token.kind === '}') return;
  while (onSameLine(cursor.peek()) && !endsStray(cursor)) cursor.next();
}

/** Checks whether an unexpected part ends here: at an item, a `}` or a `;`. */
function endsStray(cursor: Cursor): boolean {
  const { kind } = cursor.peek();
  return kind === '}' || kind === ';' || startsItem(cursor);
}

/** Checks for a block without a body, such as `storage 3PAR`. */
function isLabelWithDigit(cursor: Cursor, { parent }: Surroundings): boolean {
  return mayContain(parent, cursor.peek().text) && isNameWithDigit(cursor.peek(1).text);
}

function parseItem(cursor: Cursor, around: Surroundings): Item | undefined {
  const token = cursor.peek();
  const next = cursor.peek(1);
  const sameLine = onSameLine(next);
  if (isSign(next) && sameLine) return parseAttribute(cursor, around.parent, undefined);
  if (next.kind === '{') return parseBlock(cursor, around, undefined);
  if (sameLine && next.kind === 'number' && (cursor.peek(2).kind === '{' || isLabelWithDigit(cursor, around))) {
    cursor.report(`'${next.text}' needs quotation marks: a name without them starts with a letter.`, spanOf(next), {
      title: 'Add quotation marks',
      span: spanOf(next),
      newText: `"${next.text}"`,
    });
    return parseBlock(cursor, around, next);
  }
  if (sameLine && isWord(next)) return parseWithWord(cursor, around, token, next);
  if (sameLine && (next.kind === 'number' || next.kind === '[' || next.kind === '(')) {
    return parseWithoutEquals(cursor, token);
  }
  if (blockSchema(token.text)) return parseBlock(cursor, around, undefined);
  cursor.next();
  cursor.report(`Expected '=' and a value, or a block, after '${token.text}'.`, spanOf(token));
  return undefined;
}

/**
 * Parses an item that begins with two words: an attribute with a key, a block with a label, or an attribute without
 * `=`.
 */
function parseWithWord(cursor: Cursor, around: Surroundings, token: Token, next: Token): Item | undefined {
  const third = cursor.peek(2);
  const isBlock = blockSchema(token.text) !== undefined;
  if (
    third.kind === '=' &&
    onSameLine(third) &&
    (keyedAttributes.has(token.text) || (!isBlock && next.kind === 'string'))
  ) {
    return parseAttribute(cursor, around.parent, next);
  }
  const parent = around.parent === undefined ? undefined : blockSchema(around.parent);
  if (third.kind !== '{' && !isBlock && parent && attributeSchema(parent, token.text)) {
    return parseWithoutEquals(cursor, token);
  }
  if (third.kind === '=' && onSameLine(third) && !isBlock) {
    cursor.next();
    cursor.report(`Expected '=' and a value, or a block, after '${token.text}'.`, spanOf(token));
    return undefined;
  }
  return parseBlock(cursor, around, next);
}

/** The header of a block, after correcting errors. */
interface Header {
  readonly keyword: Word;
  readonly label: Word | undefined;
  readonly span: Span;
  /** Indentation of its line. */
  readonly indentation: number;
}

function blockOf({ keyword, label, span }: Header, body: Block['body'], items: readonly Item[]): Block {
  const whole = { start: keyword.span.start, end: body?.end ?? span.end };
  return { kind: 'block', span: whole, keyword, label, header: span, body, items };
}

function parseBlock(cursor: Cursor, around: Surroundings, labelToken: Token | undefined): Block {
  const beginsLine = cursor.peek().startsLine;
  const indentation = indentationAt(cursor.text, cursor.peek().start);
  const keyword = wordOfToken(cursor.next());
  const label = labelToken ? wordOfToken(cursor.next()) : undefined;
  const header = { keyword, label, span: label ? coveringSpan(keyword.span, label.span) : keyword.span, indentation };
  const open = cursor.peek();
  if (open.kind === '{') {
    cursor.next();
    return parseBody(cursor, around, header, open.start);
  }
  const lacksBrace = onSameLine(open)
    ? startsInside(cursor, around.parent, keyword.text)
    : beginsLine && lacksOpeningBrace(cursor, around, open, indentation);
  if (!lacksBrace) return blockOf(header, undefined, []);
  const { start, end } = header.span;
  return parseWithoutBrace(cursor, around, header, {
    message: `Expected '{' after '${cursor.text.slice(start, end)}'.`,
    span: header.span,
    fix: { title: "Insert the missing '{'", span: { start: end, end }, newText: ' {' },
  });
}

/** Parses `vhd "…" 8TB`. The size of a virtual machine can also be that of its disk, so its fix is a guess. */
function parseWithSize(cursor: Cursor, around: Surroundings, { attribute, text, length }: SizeAfterLabel): Block {
  const indentation = indentationAt(cursor.text, cursor.peek().start);
  const keyword = wordOfToken(cursor.next());
  const label = wordOfToken(cursor.next());
  const header = { keyword, label, span: coveringSpan(keyword.span, label.span), indentation };
  const wrong = coveringSpan(spanOf(cursor.peek()), spanOf(cursor.peek(length - 1)));
  cursor.skip(length);
  const open = cursor.peek().kind === '{' ? cursor.next() : undefined;
  const span = { start: label.span.end, end: cursor.lastEnd() };
  const block = open ? parseBody(cursor, around, header, open.start) : blockOf(header, undefined, []);
  const statement = `${attribute} = ${text}`;
  const isTaken = block.items.some((item) => item.kind === 'attribute' && item.name.text === attribute);
  const hasComment = /[#/]/.test(cursor.text.slice(span.start, span.end));
  const fix = {
    title: `Write ${statement}`,
    span,
    newText: ` { ${statement} ${open ? '' : '}'}`,
    isGuess: (attribute === 'memory' && keyword.text !== 'node') || quantityWithSeparator.test(text),
  };
  cursor.report(`Write the size inside the block: { ${statement} }.`, wrong, isTaken || hasComment ? undefined : fix);
  return block;
}

/**
 * Parses a block with a header in the syntax of another language. The header is reported once, and the block is parsed
 * as intended.
 */
function parseForeign(cursor: Cursor, around: Surroundings, foreign: ForeignHeader): Block {
  const { keyword, label, span, wrong, meant, body } = foreign;
  const header = {
    keyword,
    label,
    span: label ? coveringSpan(keyword.span, label.span) : keyword.span,
    indentation: indentationAt(cursor.text, span.start),
  };
  cursor.skip(foreign.length);
  const written = cursor.text.slice(span.start, span.end).replaceAll(/\s+/g, ' ');
  if (foreign.otherNames.length > 0) return parseSeveralNames(cursor, around, header, foreign);
  const problem = {
    message: `Expected '${meant}', found '${written}'.`,
    span: wrong,
    fix: { title: `Change to ${meant}`, span, newText: meant, isGuess: foreign.isGuess },
  };
  cursor.replaceReports(span);
  if (body === 'indented') return parseWithoutBrace(cursor, around, header, problem, foreign.closer);
  cursor.report(problem.message, problem.span, problem.fix);
  return body === 'none' ? blockOf(header, undefined, []) : parseBody(cursor, around, header, span.end - 1);
}

/** Parses `node A, B { … }` as the block of the first name. Its fix repeats the block for each other name. */
function parseSeveralNames(cursor: Cursor, around: Surroundings, header: Header, foreign: ForeignHeader): Block {
  const { span, wrong, meant, otherNames, body, isGuess } = foreign;
  const keyword = header.keyword.text;
  const message = `Each ${keyword} needs a block of its own. Values that they share can go into defaults.`;
  cursor.replaceReports(span);
  if (body === 'indented') {
    const newText = meant.replace(/ \{$/, () => `, ${otherNames.join(', ')} {`);
    const fix = { title: `Change to ${newText}`, span, newText, isGuess, declaresBlocks: true } as const;
    return parseWithoutBrace(cursor, around, header, { message, span: wrong, fix }, foreign.closer);
  }
  const block = body === 'none' ? blockOf(header, undefined, []) : parseBody(cursor, around, header, span.end - 1);
  const end = block.body?.end ?? span.end;
  const bodyText = block.body ? ` {${cursor.text.slice(span.end, end)}` : '';
  const newLine = (cursor.text.includes('\r\n') ? '\r\n' : '\n') + ' '.repeat(header.indentation);
  const copies = otherNames.map((name) => `${newLine}${keyword} ${name}${bodyText}`).join('');
  const title = `Write ${otherNames.length + 1} ${keyword} blocks`;
  const closing = { span: { start: end, end }, newText: copies };
  const isClosed = !block.body || bodyText.endsWith('}');
  cursor.report(
    message,
    wrong,
    isClosed ? { title, span, newText: meant, closing, isGuess, declaresBlocks: true } : undefined,
  );
  return block;
}

/** Checks for a body without `{`, such as `node A memory = 32GB }`: the attribute can only belong to this block. */
function startsInside(cursor: Cursor, parent: string | undefined, keyword: string): boolean {
  const { text } = cursor.peek();
  const schema = blockSchema(keyword);
  if (!schema || !attributeSchema(schema, text)) return false;
  return parent === undefined ? isSign(cursor.peek(1)) : !belongsIn(parent, text);
}

/**
 * Checks whether a block header lacks its `{`: the next line is indented more. This is not the case if the line may belong to the surrounding
 * block and the file has no extra `}`. At the top level an attribute cannot belong to anything else.
 */
function lacksOpeningBrace(cursor: Cursor, around: Surroundings, token: Token, indentation: number): boolean {
  if (!token.startsLine || token.kind !== 'name') return false;
  if (around.parent === undefined && cursor.peek(1).kind === '=') return true;
  if (indentationAt(cursor.text, token.start) <= indentation) return false;
  return cursor.lacksOpening || !belongsIn(around.parent, token.text);
}

interface MissingBrace {
  readonly message: string;
  readonly span: Span;
  readonly fix: NonNullable<Problem['fix']>;
}

/** Parses a block without `{`. Its indentation determines where it ends. A missing `}` is not reported separately. */
function parseWithoutBrace(
  cursor: Cursor,
  around: Surroundings,
  header: Header,
  problem: MissingBrace,
  closer?: Token['kind'],
): Block {
  if (around.depth >= maxDepth) return tooDeep(cursor, header, undefined);
  const { indentation } = header;
  const start = cursor.lastEnd();
  const byIndentation = indentationAt(cursor.text, cursor.peek().start) > indentation;
  const items = parseItems(cursor, { ...insideOf(header, around, byIndentation), closer });
  const close = cursor.peek();
  const end = Math.max(cursor.lastEnd(), start + 1);
  const isOwn = close.kind === '}' && cursor.lacksOpening && !endsOuter(cursor, close, indentation);
  const isForeign = close.kind === closer;
  if (isOwn || isForeign) cursor.next();
  const closing = isForeign
    ? { span: spanOf(close), newText: '}' }
    : { span: { start: end, end }, newText: `\n${' '.repeat(indentation)}}` };
  cursor.report(problem.message, problem.span, isOwn ? problem.fix : { ...problem.fix, closing });
  return blockOf(header, { start, end: isOwn || isForeign ? close.end : end }, items);
}

function insideOf({ keyword, indentation }: Header, { depth }: Surroundings, byIndentation: boolean): Surroundings {
  return { parent: keyword.text, indentation, depth: depth + 1, inBraces: true, byIndentation };
}

/** Skips a block that is nested too deeply. `start` is the offset of its `{`, if it has one. */
function tooDeep(cursor: Cursor, header: Header, start: number | undefined): Block {
  cursor.report(`Too many nested blocks: at most ${maxDepth} are allowed.`, header.span);
  if (start === undefined) return blockOf(header, undefined, []);
  skipBody(cursor);
  return blockOf(header, { start, end: cursor.lastEnd() }, []);
}

/** Parses the items of a block and its `}`, with the cursor after the `{` at `start`. */
function parseBody(cursor: Cursor, around: Surroundings, header: Header, start: number): Block {
  const { span } = header;
  if (around.depth >= maxDepth) return tooDeep(cursor, header, start);
  const items = parseItems(cursor, insideOf(header, around, false));
  const close = cursor.peek();
  if (close.kind === '}' && !cursor.isAtMissingBrace()) {
    cursor.next();
    return blockOf(header, { start, end: close.end }, items);
  }
  const end = Math.max(cursor.lastEnd(), start + 1);
  cursor.unclosedBlocks += 1;
  const before = close.kind === 'end' || close.kind === '}' ? '' : ` before ${describeToken(close)}`;
  cursor.report(`The block '${cursor.text.slice(span.start, span.end)}' is not closed. Expected '}'${before}.`, span, {
    title: "Insert the missing '}'",
    isGuess: cursor.missingBraces.isGuess,
    declaresBlocks: true,
    ...closingBrace(cursor, header, { start, end }),
  });
  return blockOf(header, { start, end }, items);
}

/** Writes the `}` of a body. A comment stays on the line of the last item, whose value it can mark as assumed. */
function closingBrace(cursor: Cursor, header: Header, { start, end }: Span): Replacement {
  const { text } = cursor;
  if (endOfLine(text, start) >= end || onSameLine(cursor.peek())) return { span: { start: end, end }, newText: ' }' };
  const comments = /^(?:[ \t]*(?:\/\*.*?\*\/|(?:#|\/\/).*))*/.exec(text.slice(end, endOfLine(text, end)));
  const offset = end + (comments?.[0].length ?? 0);
  const lineStart = startOfLine(text, header.span.start);
  const newLine = (text.includes('\r\n') ? '\r\n' : '\n') + text.slice(lineStart, lineStart + header.indentation);
  return { span: { start: offset, end: offset }, newText: `${newLine}}` };
}

/** Checks whether a `}` closes an outer block, because it is indented less than the header of the open block. */
function endsOuter(cursor: Cursor, close: Token, indentation: number): boolean {
  return close.startsLine && indentationAt(cursor.text, close.start) < indentation;
}

function skipBody(cursor: Cursor): void {
  for (let open = 1; open > 0 && cursor.peek().kind !== 'end';) {
    const token = cursor.next();
    if (token.kind === '{') open += 1;
    if (token.kind === '}') open -= 1;
  }
}
