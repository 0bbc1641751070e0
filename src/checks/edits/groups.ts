/** Edits that merge and split groups, and move blocks with their comments. */

import type { Declaration, Edit, Place } from '../../language/declaration';
import type { Document } from '../../language/document';
import { endOfLine, type Span } from '../../language/span';
import { standardText } from '../../language/spelling/edits';
import { writeName } from '../../language/tokens';
import type { Block } from '../../language/tree';
import {
  commentsIn,
  declarationBefore,
  deeperIndentation,
  editedText,
  indentationOf,
  innerIndentation,
  insertion,
  isBlank,
  leadingComments,
  lineBreakOf,
  removal,
  lineStartAt,
  startOfNextLine,
  type BlockAt,
} from './text';

/**
 * Moves the resources of groups into another group and removes the empty groups. Their attributes are lost, as when an
 * administrator moves resources in Windows. All comments are moved too, including those above and after a group.
 * `changes` are other edits, which are also applied to moved text. Resources in `dropped` are removed, but their
 * comments are kept.
 */
export function mergeGroups(
  documents: readonly Document[],
  target: BlockAt,
  sources: readonly BlockAt[],
  changes: readonly Edit[],
  dropped: ReadonlySet<Block> = new Set(),
): readonly Edit[] {
  const indentation = innerIndentation(target);
  const lines = sources.flatMap((source) => movedLines(documents, source, indentation, changes, dropped));
  const kept = changes.filter(({ place }) => !sources.some((source) => lies(place, source)));
  return [
    ...kept,
    ...(lines.length > 0 ? [insertAtEnd(target, lines)] : []),
    ...sources.flatMap((source) => removeBlock(documents, source)),
  ];
}

function lies(place: Place, { declaration, block }: BlockAt): boolean {
  return place.declaration === declaration && place.span.start >= block.span.start && place.span.end <= block.span.end;
}

/**
 * Returns the lines to move: the inner blocks, and the other comments on separate lines. A comment at the end of a
 * block's line stays there.
 */
function movedLines(
  documents: readonly Document[],
  source: BlockAt,
  indentation: string,
  changes: readonly Edit[],
  dropped: ReadonlySet<Block>,
): readonly string[] {
  const { block, declaration } = source;
  const { text } = declaration;
  const blocks = block.items.filter((item): item is Block => item.kind === 'block' && !dropped.has(item));
  const end = endWithComments(source);
  const comments = commentsIn(declaration, { start: block.span.start, end }).filter(
    ({ span }) => !blocks.some((inner) => inner.span.start <= span.start && span.end <= inner.span.end),
  );
  const parts = [
    ...blocks.map(({ span }) => ({ span, text: editedText(declaration, span, changes), isBlock: true })),
    ...comments.map(({ span, text: comment }) => ({ span, text: comment, isBlock: false })),
  ].sort((a, b) => a.span.start - b.span.start);

  const lines: string[] = leadingLines(documents, source).map((line) => indentation + line);
  const sourceIndentation = innerIndentation(source);
  let last: { readonly span: Span; readonly isBlock: boolean } | undefined;
  for (const part of parts) {
    const gap = last ? text.slice(last.span.end, part.span.start) : '';
    if (last?.isBlock === true && !part.isBlock && /^[ \t]*$/.test(gap)) {
      lines.push((lines.pop() ?? '') + gap + part.text);
    } else {
      if (/^\s*\n[ \t]*\r?\n\s*$/.test(gap)) lines.push('');
      lines.push(...reindented(part.text, sourceIndentation, indentation));
    }
    last = part;
  }
  return lines;
}

function reindented(text: string, from: string, to: string): readonly string[] {
  const [first = '', ...rest] = text.split(/\r?\n/);
  return [to + first, ...rest.map((line) => (line.startsWith(from) ? to + line.slice(from.length) : line))];
}

/**
 * Moves blocks of a group into a new group after it, with their comments. The new group has the attributes of the old one. Undefined if one of
 * the lines also contains something else.
 */
export function splitGroup(group: BlockAt, name: string, blocks: readonly Block[]): readonly Edit[] | undefined {
  const { block, declaration } = group;
  const { text } = declaration;
  const lines = blocks.map((one) => linesOf(group, one));
  const lineEnd = endOfLine(text, block.span.end);
  if (lines.some((one) => one === undefined) || !hasOnlyComments(group, { start: block.span.end, end: lineEnd }))
    return undefined;
  const lineBreak = lineBreakOf(declaration);
  const outer = indentationOf(text, block.span.start);
  const attributes = block.items.flatMap((item) =>
    item.kind === 'attribute' ? [deeperIndentation(outer) + standardText(declaration, item.span)] : [],
  );
  const moved = lines.flatMap((one) => (one ? [one] : []));
  const from = innerIndentation(group);
  const inner = moved.flatMap(({ start, end }) => text.slice(start, end).trimEnd().split(/\r?\n/));
  const reindented = inner.map((line) =>
    line.startsWith(from) ? deeperIndentation(outer) + line.slice(from.length) : line,
  );
  const fresh = ['', `${outer}group ${writeName(name)} {`, ...attributes, ...reindented, `${outer}}`];
  return [
    ...moved.map((span) => removal(declaration, span)),
    insertion(declaration, lineEnd, fresh.map((line) => lineBreak + line).join('')),
  ];
}

/** Returns the lines of a block with the comments above it; undefined if they also contain something else. */
function linesOf(group: BlockAt, { span, ...rest }: Block): Span | undefined {
  const { declaration } = group;
  const { text } = declaration;
  const start = lineStartAt(text, span.start);
  const end = startOfNextLine(text, span.end);
  if (!isBlank(text, { start, end: span.start }) || !hasOnlyComments(group, { start: span.end, end })) return undefined;
  // The header of the group is above, so comments cannot belong to another declaration.
  const above = leadingComments([], declaration, { span, ...rest });
  return { start: above?.declaration === declaration ? above.span.start : start, end };
}

/** Checks whether the span contains only comments. */
function hasOnlyComments({ declaration }: BlockAt, span: Span): boolean {
  let text = declaration.text.slice(span.start, span.end);
  for (const comment of commentsIn(declaration, span)) text = text.replace(comment.text, '');
  return text.trim() === '';
}

/** Inserts whole lines before the `}` of a block. */
export function insertAtEnd({ block, declaration }: BlockAt, lines: readonly string[]): Edit {
  const { text } = declaration;
  const lineBreak = lineBreakOf(declaration);
  const joined = lines.join(lineBreak);
  if (!block.body) return insertion(declaration, block.header.end, ` {${lineBreak}${joined}${lineBreak}}`);
  const close = block.body.end - 1;
  const start = lineStartAt(text, close);
  if (isBlank(text, { start, end: close })) return insertion(declaration, start, joined + lineBreak);
  return insertion(declaration, close, lineBreak + joined + lineBreak + indentationOf(text, block.keyword.span.start));
}

/** The comment lines above a block, without indentation. */
export function leadingLines(documents: readonly Document[], { block, declaration }: BlockAt): readonly string[] {
  const place = leadingComments(documents, declaration, block);
  if (!place) return [];
  return place.declaration.text
    .slice(place.span.start, place.span.end)
    .split(/\r?\n/)
    .map((line) => line.trim())
    .filter((line) => line !== '');
}

/**
 * Returns the end of a block including comments after its `}`. If another block follows on the same line, returns the
 * end of the block only.
 */
export function endWithComments({ block, declaration }: BlockAt): number {
  const { text, comments } = declaration;
  let end = block.span.end;
  const lineEnd = endOfLine(text, end);
  for (const { span } of comments) {
    if (span.start < end || span.end > lineEnd) continue;
    if (!isBlank(text, { start: end, end: span.start })) return end;
    end = span.end;
  }
  return end;
}

/**
 * Removes a block with the comments above and after it. If this would leave two consecutive blank lines, one is
 * removed.
 */
export function removeBlock(documents: readonly Document[], source: BlockAt): readonly Edit[] {
  const { block, declaration } = source;
  const { text } = declaration;
  const leading = leadingComments(documents, declaration, block);
  const start = isBlank(text, { start: lineStartAt(text, block.span.start), end: block.span.start })
    ? lineStartAt(text, block.span.start)
    : block.span.start;
  const end = endWithComments(source);
  const whole = isBlank(text, { start: end, end: endOfLine(text, end) });
  const from = leading?.declaration === declaration ? leading.span.start : start;
  const to = whole ? endOfBlankLine(documents, declaration, leading, from, startOfNextLine(text, end)) : end;
  return [
    ...(leading && leading.declaration !== declaration ? [removal(leading.declaration, leading.span)] : []),
    removal(declaration, { start: from, end: to }),
  ];
}

function endOfBlankLine(
  documents: readonly Document[],
  declaration: Declaration,
  leading: Place | undefined,
  from: number,
  to: number,
): number {
  const { text } = declaration;
  const before = from > 0 ? declaration : (leading?.declaration ?? declarationBefore(documents, declaration));
  const above = before?.text.slice(0, from > 0 ? from : (leading?.span.start ?? before.text.length)) ?? '';
  const blankAbove = above === '' || /\n[ \t]*\r?\n$/.test(above);
  const blankBelow = isBlank(text, { start: to, end: endOfLine(text, to) });
  return blankAbove && blankBelow ? startOfNextLine(text, to) : to;
}
