import { endOfLine, startOfLine } from './lines';
import { topKeywords } from './schema/schema';

/** The positions at which the declarations of a text begin. */
export interface Split {
  /** Offsets. The first is always 0, even if the text begins with comments. */
  readonly starts: readonly number[];
  /** Whether a block comment is open at the end. Text that is added later could close it and change the result. */
  readonly openComment: boolean;
}

/** Keywords that older designs may use as names at the start of a line, in a list or a dependency. */
const alsoNames: readonly string[] = ['switch', 'server'];

/** A name, then the body or the end of the line. */
const restOfHeader = /[ \t]+(?!(?:and|or|AND|OR|And|Or)(?![\w-]))(?:"[^\r\n]*"|[^\s,=\])}#/"]+)[ \t]*(?:[{;#/\r\n]|$)/;

const header = new RegExp(
  `(?:(?:${[...topKeywords].filter((word) => !alsoNames.includes(word)).join('|')})(?![A-Za-z0-9_-]|[ \\t]*=)` +
    `|(?:${alsoNames.join('|')})(?=${restOfHeader.source}))`,
);

/** The line break before a header, or the start of a block comment. */
const headerOrComment = new RegExp(`[\\r\\n](?=${header.source})|/\\*`, 'g');

/** Strings and line comments, in which `/*` means nothing, the start of a block comment, and the end of a line. */
const inLine = /"[^"\r\n]*"?|(?:#|\/\/)[^\r\n]*|\/\*|[\r\n]|$/g;

/**
 * Splits a text where a line starts a top-level block at column 1; blocks that are still open end there. Lines inside a block comment do
 * not count, unless the comment is never closed.
 */
export function splitDeclarations(text: string): Split {
  const starts = [0];
  let openComment = false;
  for (headerOrComment.lastIndex = 0; headerOrComment.test(text);) {
    const end = headerOrComment.lastIndex;
    if (text[end - 1] !== '*') {
      starts.push(end);
      continue;
    }
    const line = readLine(text, startOfLine(text, end));
    openComment ||= line.openComment;
    headerOrComment.lastIndex = line.end;
  }
  return { starts, openComment };
}

/** Finds the end of a line. Block comments that begin in it extend it to the line on which they end. */
function readLine(text: string, start: number): { readonly end: number; readonly openComment: boolean } {
  inLine.lastIndex = start;
  for (let found = inLine.exec(text); found; found = inLine.exec(text)) {
    const [part] = found;
    if (part.trim() === '') return { end: found.index, openComment: false };
    if (part !== '/*') continue;
    const close = text.indexOf('*/', inLine.lastIndex);
    if (close < 0) return { end: endOfLine(text, found.index), openComment: true };
    inLine.lastIndex = close + 2;
  }
  return { end: text.length, openComment: false };
}
