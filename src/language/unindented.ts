/** Joins the declarations into which a block was split because blocks inside it are not indented. */

import { memoize } from '../util/memoize';
import type { Declaration } from './declaration';
import { lex } from './lexer';
import { countOpenBraces, indentationAt } from './parser/cursor';
import { blockSchema, isLocatedIn, topKeywords } from './schema/schema';

const countBracesIn = memoize(({ text }: Declaration) => countOpenBraces(lex(text).tokens));

function openBracesOf(declaration: Declaration): number {
  return declaration.problems.length === 0 ? 0 : countBracesIn(declaration);
}

/** Checks whether the second line is indented. The indentation then shows that the block ends with the declaration. */
const isIndented = memoize(({ text }: Declaration) => {
  const second = lex(text).tokens.find(({ kind, startsLine }, index) => index > 0 && startsLine && kind !== 'end');
  return second !== undefined && indentationAt(text, second.start) > 0;
});

/** Returns the keywords of the blocks that people write inside those of a declaration, at any depth. */
function keywordsInside({ blocks }: Declaration): ReadonlySet<string> {
  const inside = new Set(
    blocks.flatMap(({ keyword: { text } }) => [
      ...(blockSchema(text)?.blocks ?? []),
      ...[...topKeywords].filter((keyword) => isLocatedIn(keyword, text)),
    ]),
  );
  // The loop also visits what it adds.
  for (const next of inside) for (const inner of blockSchema(next)?.blocks ?? []) inside.add(inner);
  return inside;
}

/**
 * Returns the declarations from `start` to the one that closes its block. If none does, returns all that can be a part
 * of the block, and the parser decides where it ends. Undefined if there is nothing to join.
 */
function piecesOfBlock(declarations: readonly Declaration[], start: number): readonly Declaration[] | undefined {
  const first = declarations[start];
  if (!first || openBracesOf(first) <= 0) return undefined;
  const inside = keywordsInside(first);
  const pieces = [first];
  for (let open = openBracesOf(first); open > 0;) {
    const next = declarations[start + pieces.length];
    if (!next || !inside.has(next.blocks[0]?.keyword.text ?? '')) break;
    pieces.push(next);
    open += openBracesOf(next);
    if (open === 0) return pieces;
  }
  if (isIndented(first)) return undefined;
  // The blocks in `defaults` have no names.
  const isDefaults = first.blocks.some(({ keyword }) => keyword.text === 'defaults');
  const named = isDefaults ? pieces.findIndex((piece) => piece !== first && piece.blocks[0]?.label) : -1;
  const possible = named < 0 ? pieces : pieces.slice(0, named);
  return possible.length > 1 ? possible : undefined;
}

/** Checks whether a declaration can be only a piece of a block. Without one, there is nothing to join. */
export function mayBePiece(declaration: Declaration): boolean {
  const open = openBracesOf(declaration);
  return open < 0 || (open > 0 && keywordsInside(declaration).size > 0 && !isIndented(declaration));
}

/** Returns the same list if there is nothing to join. */
export function joinUnindented(
  declarations: readonly Declaration[],
  parse: (text: string) => Declaration,
): readonly Declaration[] {
  if (!declarations.some(mayBePiece)) return declarations;
  const joined: Declaration[] = [];
  let next = 0;
  for (const [index, declaration] of declarations.entries()) {
    if (index < next) continue;
    const pieces = piecesOfBlock(declarations, index);
    joined.push(pieces ? parse(pieces.map(({ text }) => text).join('')) : declaration);
    next = index + (pieces?.length ?? 1);
  }
  return joined.length < declarations.length ? joined : declarations;
}
