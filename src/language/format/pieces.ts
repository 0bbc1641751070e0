/** Splits a declaration into the tokens and comments that the formatter arranges. */

import type { Comment } from '../declaration';
import { lex } from '../lexer';
import { durationUnits, hasMeaningfulCase, sizeUnits, speedUnits } from '../schema/units';
import type { TokenKind } from '../tokens';

/** A token or a comment. The formatter moves it but never removes it. */
export interface Piece {
  readonly kind: TokenKind | 'line comment' | 'block comment';
  /** Offsets in the original text. */
  readonly start: number;
  readonly end: number;
  /** The formatted text. */
  readonly text: string;
  /** Number of line breaks between the previous piece and this one. */
  readonly breaks: number;
}

const units = new Map(
  [...Object.keys(sizeUnits), ...Object.keys(durationUnits), ...Object.keys(speedUnits)].map((unit) => [
    unit.toLowerCase(),
    unit,
  ]),
);

/** Returns a number with its unit in the usual case: `32gb` becomes `32GB`. */
function canonicalNumber(text: string): string {
  return text.replace(/[A-Za-z]+$/, (unit) =>
    hasMeaningfulCase(unit) ? unit : (units.get(unit.toLowerCase()) ?? unit),
  );
}

/** Whether a piece is a comment. */
export function isComment(piece: Piece): boolean {
  return piece.kind === 'line comment' || piece.kind === 'block comment';
}

/** Whether a piece is a block comment over several lines. */
export function spansLines(piece: Piece): boolean {
  return piece.kind === 'block comment' && /[\r\n]/.test(piece.text);
}

/** Counts the line breaks in a text. CRLF counts as one. */
function countBreaks(text: string): number {
  return text.match(/\r\n|\n|\r/g)?.length ?? 0;
}

function commentPiece({ span, text }: Comment): Unplaced {
  if (text.startsWith('/*')) return { kind: 'block comment', ...span, text };
  return { kind: 'line comment', ...span, text: text.trimEnd() };
}

type Unplaced = Omit<Piece, 'breaks'>;

function inOrder(tokens: readonly Unplaced[], comments: readonly Unplaced[]): readonly Unplaced[] {
  if (comments.length === 0) return tokens;
  // The sort is stable, so the `end` token comes last. Comments and tokens never start at the same offset.
  return [...comments, ...tokens].sort((a, b) => a.start - b.start);
}

/**
 * Returns the pieces of a text in order, followed by an `end` token. `;` is left out, because the layout separates
 * items anyway.
 */
export function formatPiecesOf(text: string): readonly Piece[] {
  const lexed = lex(text);
  const tokens = lexed.tokens
    .filter((token) => token.kind !== ';')
    .map(({ kind, start, end }) => {
      const source = text.slice(start, end);
      return { kind, start, end, text: kind === 'number' ? canonicalNumber(source) : source };
    });
  const ordered = inOrder(tokens, lexed.comments.map(commentPiece));
  let before = 0;
  return ordered.map((piece) => {
    const breaks = countBreaks(text.slice(before, piece.start));
    before = piece.end;
    return { ...piece, breaks };
  });
}
