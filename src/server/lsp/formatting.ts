/** Formats a document, a range, or the lines that the user has just typed. */

import type { Position, Range, TextEdit } from 'vscode-languageserver';
import { createDocument, type Document } from '../../language/document';
import { formatEdits } from '../../language/format/format';
import type { Block } from '../../language/tree';
import { syntaxAt } from './lookup';

/**
 * Returns the edits that format a document or the lines of a range. Editor settings such as the tab size are ignored.
 */
export function formattingOf(document: Document, range?: Range): TextEdit[] {
  return formatEdits(document, range).flatMap(({ place, newText }) => {
    const at = document.rangeOf(place);
    return at ? [{ range: at, newText }] : [];
  });
}

/** Characters after which the editor requests formatting. */
export const layoutTriggers = { first: '}', more: ['\n'] };

/**
 * Number of declarations before and after the edited one that are formatted too. Columns are aligned across neighbors,
 * but formatting a whole file would be slow.
 */
const neighbors = 50;

/** A part of a document as a separate document, and its first line. */
interface Stretch {
  readonly document: Document;
  readonly firstLine: number;
}

function stretchAround(document: Document, position: Position): Stretch {
  const { declaration } = document.spotAt(position);
  const index = document.declarations.indexOf(declaration);
  const first = Math.max(0, index - neighbors);
  const some = document.declarations.slice(first, index + neighbors + 1);
  const firstLine = (some[0] && document.lineOf(some[0])) ?? 0;
  return { document: createDocument(document.file, some.map(({ text }) => text).join('')), firstLine };
}

function moved({ start, end }: Range, lines: number): Range {
  return {
    start: { line: start.line + lines, character: start.character },
    end: { line: end.line + lines, character: end.character },
  };
}

/** Returns the block whose `}` was typed, or in which a line break was typed. */
function blockAt(document: Document, position: Position, typed: string): { block: Block; lines: Range } | undefined {
  const where = syntaxAt(document, position);
  const isMeant = ({ span }: Block): boolean => typed === '\n' || span.end === where.offset;
  const block = where.blocks.findLast(isMeant);
  const lines = block && document.rangeOf({ declaration: where.declaration, span: block.span });
  return block && lines && { block, lines };
}

/**
 * Returns the lines to format: those of the block that `}` ends, or all lines of the block up to the one that was
 * completed.
 */
function linesAfter(document: Document, position: Position, typed: string): Range | undefined {
  const found = blockAt(document, position, typed);
  if (typed === '}') return found?.lines;
  if (position.line === 0) return undefined;
  const before = { line: position.line - 1, character: Number.MAX_SAFE_INTEGER };
  const start = found ? found.lines.start : { line: before.line, character: 0 };
  return start.line > before.line ? undefined : { start, end: before };
}

/**
 * Removes the part of an edit after the end of a line. undefined if nothing remains, or if the edit would join lines.
 */
function cutAt(line: number, document: Document, { range, newText }: TextEdit): TextEdit | undefined {
  if (range.end.line <= line) return { range, newText };
  if (range.start.line < line || !newText.includes('\n')) return undefined;
  const end = document.positionAt(document.offsetAt({ line, character: Number.MAX_SAFE_INTEGER }));
  return { range: { start: range.start, end }, newText: newText.split(/\r?\n/)[0] ?? '' };
}

/**
 * Returns the edits that format the lines completed by `}` or a line break. After a line break, the new line is not
 * changed.
 */
export function editsWhileTyping(document: Document, position: Position, typed: string): TextEdit[] {
  const stretch = stretchAround(document, position);
  const at = { line: position.line - stretch.firstLine, character: position.character };
  const lines = linesAfter(stretch.document, at, typed);
  if (!lines) return [];
  return formattingOf(stretch.document, lines).flatMap((edit) => {
    const cut = cutAt(lines.end.line, stretch.document, edit);
    return cut ? [{ range: moved(cut.range, stretch.firstLine), newText: cut.newText }] : [];
  });
}
