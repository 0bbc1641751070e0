/** Decides which blocks stay on one line, and how many spaces the formatter puts between tokens. */

import type { Block, Item } from '../tree';
import { isComment, type Piece } from './pieces';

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
export function inlineText(pieces: readonly Piece[], roles: TokenRoles): string {
  let text = '';
  let previous: Piece | undefined;
  for (const piece of pieces) {
    if (previous) text += ' '.repeat(spacesBetween(previous, piece, roles.get(piece.start)));
    text += piece.text;
    previous = piece;
  }
  return text;
}

/** Number of spaces of one level of indentation. */
export const indentWidth = 2;

/** Maximum width of a line, if the layout has a choice. */
export const maxLineWidth = 120;

/** The function of a piece in the layout. Words inside a value have no role. */
export type TokenRole =
  /** The first piece of an item. `inline`: its block is on one line. */
  | { readonly kind: 'item'; readonly item: Item; readonly depth: number; readonly inline: boolean }
  /** The `{` or `}` of a block. `inline`: the block is on one line. */
  | { readonly kind: 'open' | 'close'; readonly depth: number; readonly inline: boolean };

/** Roles by the start offset of their piece. */
export type TokenRoles = ReadonlyMap<number, TokenRole>;

/** Finds the pieces of a declaration by offset. */
export interface PieceIndex {
  readonly pieces: readonly Piece[];
  /** Returns the pieces between two offsets. */
  between(start: number, end: number): readonly Piece[];
}

/** Creates an index. `pieces` must be in order. */
export function indexPieces(pieces: readonly Piece[]): PieceIndex {
  const indexes = new Map(pieces.map((piece, index) => [piece.start, index]));
  return {
    pieces,
    between: (start, end) => {
      const from = indexes.get(start) ?? 0;
      let to = from;
      for (let piece = pieces[to]; piece && piece.end <= end && piece.kind !== 'end'; piece = pieces[to]) to += 1;
      return pieces.slice(from, to);
    },
  };
}

function holdsStatements(block: Block): boolean {
  return block.items.some((item) =>
    item.kind === 'block' ? holdsStatements(item) : item.kind === 'at' || item.kind === 'expect',
  );
}

/**
 * Checks whether a block is on one line and can stay there: it is short enough and contains no statements. Empty blocks
 * always stay on one line.
 */
function staysOnOneLine(block: Block, body: NonNullable<Block['body']>, depth: number, index: PieceIndex): boolean {
  const inside = index.between(body.start, body.end).slice(1);
  if (inside.length === 1) return true;
  const hasBreak = inside.some((piece) => piece.breaks > 0 || /[\r\n]/.test(piece.text));
  if (hasBreak || holdsStatements(block)) return false;
  return (
    depth * indentWidth + inlineText(index.between(block.span.start, block.span.end), inlineRoles(block)).length <=
    maxLineWidth
  );
}

function inlineRoles(block: Block): TokenRoles {
  const roles = new Map<number, TokenRole>();
  addBlock(roles, block, 0, true, () => true);
  return roles;
}

type Fits = (block: Block, body: NonNullable<Block['body']>, depth: number) => boolean;

function addItems(
  roles: Map<number, TokenRole>,
  items: readonly Item[],
  depth: number,
  inline: boolean,
  fits: Fits,
): void {
  for (const item of items) {
    roles.set(item.span.start, { kind: 'item', item, depth, inline });
    if (item.kind === 'block') addBlock(roles, item, depth, inline, fits);
  }
}

function addBlock(roles: Map<number, TokenRole>, block: Block, depth: number, inline: boolean, fits: Fits): void {
  const { body } = block;
  if (!body) return;
  const inside = inline || fits(block, body, depth);
  roles.set(body.start, { kind: 'open', depth, inline: inside });
  roles.set(body.end - 1, { kind: 'close', depth, inline: inside });
  addItems(roles, block.items, depth + 1, inside, fits);
}

/** Returns the role of each piece in a declaration without syntax errors. */
export function tokenRolesOf(blocks: readonly Block[], index: PieceIndex): TokenRoles {
  const roles = new Map<number, TokenRole>();
  addItems(roles, blocks, 0, false, (block, body, depth) => staysOnOneLine(block, body, depth, index));
  return roles;
}
