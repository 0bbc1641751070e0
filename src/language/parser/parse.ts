/** The entry points of the parser: for a declaration, and for an action that the user types. */

import { trimmedToLength } from '../../util/arrays';
import type { Declaration, Problem } from '../declaration';
import { lex } from '../lexer';
import { mergeConflicts } from '../merge-conflicts';
import { lineStartsOf, type Span } from '../span';
import { mayContinueInComment, type Token } from '../tokens';
import type { AtStatement, Block } from '../tree';
import { Cursor, indentationAt, type MissingBraces } from './cursor';
import { parseItems, topLevel } from './items';
import { bestBracePlaces } from './missing-brace';
import { parseActionLine } from './statements';

/**
 * Parses the text of one declaration. Never fails: syntax errors are reported, and the rest is parsed.
 */
export function parseDeclaration(file: string, text: string): Declaration {
  const { tokens, comments, problems } = lex(text);
  const usual = new Cursor(text, tokens);
  const cursor = usual.lacksClosing ? new Cursor(text, tokens, findMissingBraces(text, tokens)) : usual;
  const blocks = blocksOf(cursor);
  const all = problems.length === 0 ? cursor.problems : [...outside(problems, cursor.replaced), ...cursor.problems];
  const checked = all.map((problem) => withCutValueAsGuess(problem, text));
  const conflicts = all.length > 0 ? mergeConflicts(text, comments) : [];
  return {
    file,
    text,
    blocks: trimmedToLength(blocks),
    comments: trimmedToLength(comments),
    problems: conflicts.length > 0 ? conflicts : trimmedToLength(checked.sort((a, b) => a.span.start - b.span.start)),
    spellings: trimmedToLength(cursor.spellings),
    lineStarts: trimmedToLength(lineStartsOf(text)),
  };
}

/** Quotation marks or brackets around a value that a comment may have cut short would hide the rest of it. */
function withCutValueAsGuess(problem: Problem, text: string): Problem {
  const { fix } = problem;
  const mayBeCut = fix !== undefined && /["\]]$/.test(fix.newText) && mayContinueInComment(text, fix.span.end);
  return mayBeCut ? { ...problem, fix: { ...fix, isGuess: true } } : problem;
}

/** The text is parsed again for each missing brace. Further blocks end with the text. */
const maxMissingBraces = 16;

/** Places one missing `}` after the other, until no block is left open. */
function findMissingBraces(text: string, tokens: readonly Token[]): MissingBraces {
  const lineStarts = tokens.filter(({ startsLine }) => startsLine);
  const indentations = new Map(lineStarts.map(({ start }) => [start, indentationAt(text, start)]));
  const offsets: number[] = [];
  // The starts of the items that a brace precedes, and of those that it could precede as well.
  const chosen = new Set<number | undefined>();
  const possible = new Set<number | undefined>();
  while (offsets.length < maxMissingBraces) {
    const cursor = new Cursor(text, tokens, { offsets, isGuess: false });
    const last = blocksOf(cursor).at(-1);
    if (!last || cursor.unclosedBlocks <= offsets.length) return { offsets, isGuess: possible.size > chosen.size };
    const places = bestBracePlaces(text, indentations, last);
    const [best] = places;
    if (!best) break;
    chosen.add(best.next?.span.start);
    for (const { next } of places) possible.add(next?.span.start);
    offsets.push(best.offset);
    offsets.sort((left, right) => left - right);
  }
  return { offsets, isGuess: true };
}

/** Returns the problems, which must be sorted, that do not begin in one of the spans. */
function outside(problems: readonly Problem[], excluded: readonly Span[]): readonly Problem[] {
  const spans = excluded.toSorted((left, right) => left.start - right.start);
  let at = 0;
  return problems.filter(({ span: { start } }) => {
    while (at < spans.length && (spans[at]?.end ?? 0) <= start) at += 1;
    return start < (spans[at]?.start ?? Infinity);
  });
}

function blocksOf(cursor: Cursor): readonly Block[] {
  const blocks: Block[] = [];
  for (const item of parseItems(cursor, topLevel)) {
    if (item.kind === 'block') blocks.push(item);
    else cursor.report('Attributes are only allowed inside a block.', item.span);
  }
  return blocks;
}

/**
 * Parses an action that was typed by the user (`0s fail node HostA`). Returns the statement and its errors, with
 * offsets in `text`.
 */
export function parseAction(text: string): { readonly statement: AtStatement; readonly problems: readonly Problem[] } {
  const lexed = lex(text);
  const cursor = new Cursor(text, lexed.tokens);
  const statement = parseActionLine(cursor);
  return { statement, problems: [...lexed.problems, ...cursor.problems] };
}
