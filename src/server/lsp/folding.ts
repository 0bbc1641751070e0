/** Folding ranges and selection ranges, both from the syntax tree. */

import { memoize } from '../../util/memoize';
import { FoldingRangeKind, type FoldingRange, type SelectionRange } from 'vscode-languageserver';
import type { Declaration } from '../../language/declaration';
import type { Document } from '../../language/document';
import { spanTouches, type Position, type Range, type Span } from '../../language/span';
import type { Item } from '../../language/tree';
import { syntaxItemsOf, syntaxValuesOf, syntaxAt } from './lookup';

/** Returns the line of an offset, from 0 at the start of the declaration. */
function lineAt({ lineStarts }: Declaration, offset: number): number {
  let low = 0;
  let high = lineStarts.length - 1;
  while (low < high) {
    const middle = (low + high + 1) >> 1;
    if ((lineStarts[middle] ?? 0) <= offset) low = middle;
    else high = middle - 1;
  }
  return low;
}

function startsItsLine(declaration: Declaration, offset: number): boolean {
  const start = declaration.lineStarts[lineAt(declaration, offset)] ?? 0;
  return declaration.text.slice(start, offset).trim() === '';
}

/** Returns the range of a block or list. A closing bracket on its own line remains visible. */
function bracketed(declaration: Declaration, start: number, { end }: Span): FoldingRange {
  const last = end - 1;
  const isBracket = declaration.text[last] === '}' || declaration.text[last] === ']';
  const endLine = lineAt(declaration, last) - (isBracket && startsItsLine(declaration, last) ? 1 : 0);
  return { startLine: lineAt(declaration, start), endLine };
}

/** Returns the ranges of consecutive comment lines. */
function commentRuns(declaration: Declaration): FoldingRange[] {
  const runs: { startLine: number; endLine: number; kind: FoldingRangeKind }[] = [];
  for (const { span } of declaration.comments) {
    if (!startsItsLine(declaration, span.start)) continue;
    const startLine = lineAt(declaration, span.start);
    const endLine = lineAt(declaration, Math.max(span.start, span.end - 1));
    const last = runs.at(-1);
    if (last && last.endLine + 1 >= startLine) last.endLine = endLine;
    else runs.push({ startLine, endLine, kind: FoldingRangeKind.Comment });
  }
  return runs;
}

function rangesIn(declaration: Declaration): FoldingRange[] {
  const ranges = commentRuns(declaration);
  for (const item of syntaxItemsOf(declaration.blocks)) {
    if (item.kind === 'block' && item.body) ranges.push(bracketed(declaration, item.keyword.span.start, item.body));
    if (item.kind !== 'attribute') continue;
    for (const value of syntaxValuesOf(item.value)) {
      if (value.kind === 'list') ranges.push(bracketed(declaration, value.span.start, value.span));
    }
  }
  return ranges.filter(({ startLine, endLine }) => endLine > startLine);
}

const rangesOf = memoize(rangesIn);

/** Returns the foldable ranges: blocks, lists and comments of several lines. */
export function foldingOf(document: Document): FoldingRange[] {
  return document.declarations.flatMap((declaration) => {
    const ranges = rangesOf(declaration);
    const first = document.lineOf(declaration) ?? 0;
    return ranges.map((range) => ({
      ...range,
      startLine: range.startLine + first,
      endLine: range.endLine + first,
    }));
  });
}

/** Returns the parts of an item that can be selected separately. */
function partsOf(item: Item, text: string): readonly Span[] {
  switch (item.kind) {
    case 'block': {
      const { keyword, label, header, body, span } = item;
      const inside = body &&
        text[body.start] === '{' && { start: body.start + 1, end: Math.max(body.start + 1, body.end - 1) };
      return [keyword.span, header, span, ...(label ? [label.span] : []), ...(body && inside ? [inside, body] : [])];
    }
    case 'attribute': {
      const { name, key, value, span } = item;
      return [name.span, ...(key ? [key.span] : []), ...[...syntaxValuesOf(value)].map((one) => one.span), span];
    }
    case 'at': {
      const { span, time, action } = item;
      const words = action?.arguments.flatMap((one) => one.words.map((word) => word.span)) ?? [];
      return [span, ...(time ? [time.span] : []), ...(action ? [action.span] : []), ...words];
    }
    case 'expect': {
      const { span, term } = item;
      const subject = term && 'subject' in term ? [term.subject.name.span] : [];
      const owner =
        term?.kind === 'owned' ? [term.by.span] : term?.kind === 'state' && term.on ? [term.on.name.span] : [];
      return [span, ...subject, ...owner];
    }
  }
}

function chain(ranges: readonly Range[], whole: Range): SelectionRange {
  return ranges.reduce<SelectionRange>((parent, range) => ({ range, parent }), { range: whole });
}

/** Returns for each position the ranges that contain it, from the word to the whole text. */
export function selectionRangesAt(document: Document, positions: readonly Position[]): SelectionRange[] {
  const whole = { start: { line: 0, character: 0 }, end: document.positionAt(document.length) };
  return positions.map((position) => {
    const { declaration, offset, blocks, item } = syntaxAt(document, position);
    const spans = [...blocks, ...(item ? [item] : [])]
      .flatMap((part) => partsOf(part, declaration.text))
      .filter((span) => spanTouches(span, offset))
      .sort((a, b) => b.end - b.start - (a.end - a.start) || a.start - b.start);
    // If several spans touch each other at the position, only one of them can be used.
    const nested = spans.reduce<readonly Span[]>((row, span) => {
      const last = row.at(-1);
      const fits =
        !last || (last.start <= span.start && span.end <= last.end && last.end - last.start > span.end - span.start);
      return fits ? [...row, span] : row;
    }, []);
    return chain(
      nested.flatMap((span) => document.rangeOf({ declaration, span }) ?? []),
      whole,
    );
  });
}
