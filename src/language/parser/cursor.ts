/** The position of the parser in the tokens, and small tests of tokens. */

import type { Problem, Replacement, Spelling } from '../declaration';
import { startOfLine, type Span } from '../span';
import type { Token } from '../tokens';
import type { Word } from '../tree';

/** The places at which the parser reads a `}` that the text lacks. */
export interface MissingBraces {
  /** Sorted. */
  readonly offsets: readonly number[];
  /** Whether other places would fit as well, and give another design. */
  readonly isGuess: boolean;
}

const noMissingBraces: MissingBraces = { offsets: [], isGuess: false };

/** How far a cursor has read, and how much it has collected. */
interface CursorState {
  readonly index: number;
  readonly problems: number;
  readonly replaced: number;
  readonly replacements: number;
}

/** Reads tokens from left to right and collects syntax errors. */
export class Cursor {
  readonly problems: Problem[] = [];
  /** The spans passed to `replaceReports`. */
  readonly replaced: Span[] = [];
  readonly spellings: Spelling[] = [];
  /** The standard words for the statement that is being read. */
  private readonly replacements: Replacement[] = [];
  /** A copy of the tokens, once one of them is replaced. */
  private ownTokens: Token[] | undefined;
  /** Whether the text has more `{` than `}`. */
  readonly lacksClosing: boolean;
  /** Whether the text has more `}` than `{`. */
  readonly lacksOpening: boolean;
  /** Number of blocks that have ended without a `}`. */
  unclosedBlocks = 0;
  private readonly end: Token;
  private index = 0;

  /** The last token must be the `end` token. */
  constructor(
    readonly text: string,
    private tokens: readonly Token[],
    readonly missingBraces = noMissingBraces,
  ) {
    const open = countOpenBraces(tokens);
    this.lacksClosing = open > 0;
    this.lacksOpening = open < 0;
    this.end = tokens.at(-1) ?? { kind: 'end', start: text.length, end: text.length, text: '', startsLine: true };
  }

  /** Returns the token at a distance (0: the next one). After the end, returns the `end` token. */
  peek(ahead = 0): Token {
    return this.tokens[this.index + ahead] ?? this.end;
  }

  next(): Token {
    const token = this.peek();
    if (token !== this.end) this.index += 1;
    return token;
  }

  /** Checks whether a `}` is missing before the next token. */
  isAtMissingBrace(): boolean {
    return this.lacksClosing && this.peek().start >= (this.missingBraces.offsets[this.unclosedBlocks] ?? Infinity);
  }

  /** Skips tokens. The `end` token must not be among them. */
  skip(count: number): void {
    this.index += count;
  }

  /** Returns the end of the last token that was read; 0 at the beginning. */
  lastEnd(): number {
    return this.index === 0 ? 0 : this.peek(-1).end;
  }

  report(message: string, span: Span, fix?: Problem['fix'], code: Problem['code'] = 'language/syntax'): void {
    this.problems.push({ code, severity: 'error', message, span, fix });
  }

  /** Removes errors that the lexer reports in a span, because the parser reports the same problem. */
  replaceReports(span: Span): void {
    this.replaced.push(span);
  }

  /** Removes the errors in a span that has just been read. */
  accept(span: Span): void {
    this.replaceReports(span);
    while ((this.problems.at(-1)?.span.start ?? -1) >= span.start) this.problems.pop();
  }

  /** Removes the errors that the parser has reported in a span, also if it has read further. */
  withdrawReports({ start, end }: Span): void {
    const first = this.problems.findLastIndex(({ span }) => span.start < start) + 1;
    this.problems.push(...this.problems.splice(first).filter(({ span }) => span.start >= end));
  }

  /** Notes the standard spelling for a part of the current statement. */
  respell(replacement: Replacement): void {
    this.replacements.push(replacement);
  }

  /** Ends a statement. It is recorded if it does not have the standard spelling. */
  endStatement(statement: Span, bareList?: Span): void {
    if (this.replacements.length === 0 && !bareList) return;
    const replacements = this.replacements.splice(0).sort((left, right) => left.span.start - right.span.start);
    this.spellings.push({ statement, replacements, bareList });
  }

  /** Reads `token` in place of `count` tokens at a distance. */
  replaceTokens(ahead: number, count: number, token: Token): void {
    this.ownTokens ??= [...this.tokens];
    this.ownTokens.splice(this.index + ahead, count, token);
    this.tokens = this.ownTokens;
  }

  state(): CursorState {
    const { index, problems, replaced, replacements } = this;
    return { index, problems: problems.length, replaced: replaced.length, replacements: replacements.length };
  }

  /** Returns to an earlier state within the current statement. */
  restore({ index, problems, replaced, replacements }: CursorState): void {
    this.index = index;
    this.problems.length = problems;
    this.replaced.length = replaced;
    this.replacements.length = replacements;
  }
}

/** The span of a token. */
export function spanOf(token: Token): Span {
  return { start: token.start, end: token.end };
}

/** Converts a name or string token to a word of the syntax tree. */
export function wordOfToken(token: Token): Word {
  return { span: spanOf(token), text: token.text, quoted: token.kind === 'string' };
}

/** Whether a token is a name, bare or quoted. */
export function isWord(token: Token): boolean {
  return token.kind === 'name' || token.kind === 'string';
}

/** Checks whether a token assigns a value, here (`=`) or in other languages (`:`, `=>`). */
export function isSign({ kind, text }: Token): boolean {
  return kind === '=' || (kind === 'bad' && /^[=:<>~-]+$/.test(text));
}

/** Checks whether the next token is on the line of the last one. */
export function onSameLine(token: Token): boolean {
  return !token.startsLine && token.kind !== 'end';
}

/** Describes a token for error messages. */
export function describeToken(token: Token): string {
  if (token.kind === 'end') return 'the end of the declaration';
  if (token.kind === 'string') return `"${token.text}"`;
  return `'${token.text}'`;
}

/** Returns the width of the white space at the start of the line that contains `offset`. A tab counts as one. */
export function indentationAt(text: string, offset: number): number {
  const start = startOfLine(text, offset);
  let end = start;
  while (text[end] === ' ' || text[end] === '\t') end += 1;
  return end - start;
}

/** Returns how many more `{` than `}` there are. */
export function countOpenBraces(tokens: readonly Token[]): number {
  return tokens.reduce((sum, { kind }) => sum + Number(kind === '{') - Number(kind === '}'), 0);
}
