/** Splits the text of a declaration into tokens and comments. */

import type { Comment, Problem } from './declaration';
import { lexHidden, lexInvalid, wordBefore, type PushToken, type ReportProblem } from './lexer-recovery';
import { allKeywords } from './schema/schema';
import { endOfLine } from './span';
import { endOf, isNumber, matchAt, punctuation, type Token, type TokenKind } from './tokens';

/** The tokens of a text, followed by an `end` token, its comments, and its errors. */
interface LexResult {
  readonly tokens: readonly Token[];
  readonly comments: readonly Comment[];
  readonly problems: readonly Problem[];
}

const name = /[A-Za-z_][A-Za-z0-9_-]*/y;
/** A string up to its next quotation mark or the end of the line. */
const stringPart = /[^"\r\n]*/y;
const numberRun = /-?[0-9][0-9A-Za-z_.%]*/y;
const lineBreak = /\r\n|\n|\r/g;

/**
 * Splits the text of a declaration into tokens. Never fails: invalid characters become `bad` tokens and are reported.
 */
export function lex(text: string): LexResult {
  const tokens: Token[] = [];
  const comments: Comment[] = [];
  const problems: Problem[] = [];
  let at = 0;
  let startsLine = true;

  const push: PushToken = (kind, start, end, value, begins = startsLine) => {
    tokens.push({ kind, start, end, text: value, startsLine: begins });
    startsLine = false;
  };
  const report = (message: string, start: number, end: number, fix?: Problem['fix']): void => {
    problems.push({ code: 'language/syntax', severity: 'error', message, span: { start, end }, fix });
  };

  while (at < text.length) {
    const code = text.charCodeAt(at);
    if (code === 32) {
      at += 1;
      continue;
    }
    const character = text.charAt(at);
    if (isWordStart(code)) {
      const end = endOf(name, text, at);
      push('name', at, end, wordAt(text, at, end));
      at = end;
    } else if (character === '\n' || character === '\r') {
      startsLine = true;
      at += 1;
    } else if (character === '"') {
      at = lexString(text, at, push, report);
    } else if (punctuation.has(character)) {
      push(character as TokenKind, at, at + 1, character);
      at += 1;
    } else if (character === '\t' || character === '\uFEFF' || character === '\u00A0') {
      at += 1;
    } else if (character === '#' || (character === '/' && text[at + 1] === '/')) {
      const end = endOfLine(text, at);
      comments.push({ span: { start: at, end }, text: text.slice(at, end) });
      at = end;
    } else if (character === '/' && text[at + 1] === '*') {
      const close = text.indexOf('*/', at + 2);
      const end = close < 0 ? text.length : close + 2;
      if (close < 0) report("The comment is not closed. Expected '*/'.", at, endOfLine(text, at));
      const comment = text.slice(at, end);
      comments.push({ span: { start: at, end }, text: comment });
      if (comment.search(lineBreak) >= 0) startsLine = true;
      at = end;
    } else if (character === '<' && text[at + 1] === '#') {
      at = lexPowerShellComment(text, at, comments, report);
    } else {
      const number = matchAt(numberRun, text, at);
      if (isNumber(number) && !wordBefore(at, tokens)) {
        push('number', at, at + number.length, number);
        at += number.length;
      } else at = lexInvalid(text, at, tokens, push, report);
    }
  }
  push('end', text.length, text.length, '');
  return { tokens, comments, problems };
}

function isWordStart(code: number): boolean {
  return (code >= 97 && code <= 122) || (code >= 65 && code <= 90) || code === 95;
}

/** The keywords of blocks and attributes, by their length and first letter. */
const keywords = new Map<number, string[]>();

const shapeOf = (text: string, start: number, end: number): number => (end - start) * 128 + text.charCodeAt(start);

for (const word of allKeywords) {
  const shape = shapeOf(word, 0, word.length);
  keywords.set(shape, [...(keywords.get(shape) ?? []), word]);
}

/** Returns a part of the text; for a keyword, the string of the schema, which needs no memory and is compared and looked up faster. */
function wordAt(text: string, start: number, end: number): string {
  const word = text.slice(start, end);
  return keywords.get(shapeOf(text, start, end))?.find((keyword) => keyword === word) ?? word;
}

/** Reads a PowerShell comment (`<# … #>`) as a comment and reports it. Returns the offset after it. */
function lexPowerShellComment(text: string, start: number, comments: Comment[], report: ReportProblem): number {
  const close = text.indexOf('#>', start + 2);
  const end = close < 0 ? endOfLine(text, start) : close + 2;
  const closing =
    close < 0 ? { span: { start: end, end }, newText: ' */' } : { span: { start: close, end }, newText: '*/' };
  const span = { start, end: start + 2 };
  comments.push({ span: { start, end }, text: text.slice(start, end) });
  report("Expected '/*', found '<#'.", start, start + 2, { title: 'Write /* … */', span, newText: '/*', closing });
  return end;
}

function lexString(text: string, start: number, push: PushToken, report: ReportProblem): number {
  let at = endOf(stringPart, text, start + 1);
  let doubled = false;
  while (text.startsWith('""', at)) {
    doubled = true;
    at = endOf(stringPart, text, at + 2);
  }
  if (text.startsWith('"', at)) {
    const inner = lexHidden(text.slice(start + 1, at), start + 1, report);
    push('string', start, at + 1, doubled ? inner.replaceAll('""', '"') : inner);
    return at + 1;
  }
  const inner = withoutBraces(text.slice(start + 1, at).trimEnd());
  const end = start + 1 + inner.length;
  report("The string is not closed. Expected '\"' at its end.", start, end, {
    title: "Insert the missing '\"'",
    span: { start: end, end },
    newText: '"',
  });
  push('string', start, end, inner);
  return end;
}

/** Returns the part of a line that belongs to a string without an end: a brace after a space opens or closes a block instead. */
function withoutBraces(line: string): string {
  const open = line.indexOf(' {');
  const text = open < 0 ? line : line.slice(0, open).trimEnd();
  let end = text.length;
  for (;;) {
    const closer = text[end - 1];
    const apart = text[end - 2];
    if ((closer !== '}' && closer !== ';') || (apart !== ' ' && apart !== '\t')) return text.slice(0, end);
    end -= 2;
    while (text[end - 1] === ' ' || text[end - 1] === '\t') end -= 1;
  }
}
