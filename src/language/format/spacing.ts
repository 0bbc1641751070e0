import { isComment } from './pieces';
import type { Piece } from './pieces';
import type { TokenRole, Roles } from './structure';

/** Tokens without a space after them, and tokens without a space before them. */
const tightAfter: ReadonlySet<string> = new Set(['[', '(']);
const tightBefore: ReadonlySet<string> = new Set([']', ')', ',']);

/** Number of spaces between two attributes or blocks on one line. */
const betweenItems = 2;

/** Returns the number of spaces between two pieces on one line. */
export function spacesBetween(previous: Piece, piece: Piece, role: TokenRole | undefined): number {
  if (role?.kind === 'item') return previous.kind === '{' || isComment(previous) ? 1 : betweenItems;
  if (role) return 1;
  return tightAfter.has(previous.kind) || tightBefore.has(piece.kind) ? 0 : 1;
}

/** Joins pieces on one line. */
export function inlineText(pieces: readonly Piece[], roles: Roles): string {
  let text = '';
  let previous: Piece | undefined;
  for (const piece of pieces) {
    if (previous) text += ' '.repeat(spacesBetween(previous, piece, roles.get(piece.start)));
    text += piece.text;
    previous = piece;
  }
  return text;
}
