/** Finds problems of a file as a whole: it is binary, or it has letters that could not be decoded. */

import type { Declaration, Problem } from './declaration';
import { isBlockName } from './schema/schema';
import { lineStartsOf, type Span } from './span';
import { lostBytes } from './tokens';

/**
 * Control characters except tabs, line breaks and the escape character, which text copied from a terminal has. Those after ASCII are letters in
 * legacy encodings.
 */
const controlCharacters = new RegExp(`[^\\t-\\r${String.fromCharCode(0x1b)} -~\\u0080-\\uFFFF]+`, 'g');

/**
 * Minimum number of control characters in a binary file, absolute and relative to its length. Files with fewer are
 * texts with errors, which are reported individually.
 */
const binary = { minCount: 8, share: 0.001 } as const;

/** Checks whether a file contains an image, a program or an archive instead of text. */
export function isBinary(text: string): boolean {
  const minCount = Math.max(binary.minCount, text.length * binary.share);
  controlCharacters.lastIndex = 0;
  let found = 0;
  for (let run = controlCharacters.exec(text); run && found < minCount; run = controlCharacters.exec(text))
    found += run[0].length;
  return found >= minCount;
}

/** Creates a declaration for a binary file, with one error. */
export function binaryDeclaration(file: string, text: string): Declaration {
  const problem: Problem = {
    code: 'language/syntax',
    severity: 'error',
    message: "This is not a text file. Select a .hacluster file. If it is one in UTF-16, run 'hacluster fix --write'.",
    span: { start: 0, end: 0 },
    fix: undefined,
  };
  return { file, text, blocks: [], comments: [], problems: [problem], spellings: [], lineStarts: lineStartsOf(text) };
}

/** Returns the offset of the first letter outside the comments that could not be decoded; undefined if there is none. */
export function lostLetterInStatement({ text, comments }: Declaration): number | undefined {
  let at = text.indexOf(lostBytes);
  for (const { span } of comments) if (span.start <= at && at < span.end) at = text.indexOf(lostBytes, span.end);
  return at < 0 ? undefined : at;
}

/** What UTF-16 makes of pairs of ASCII characters. Asian scripts are in this range, too. */
const pairsOfAscii = /[\u0900-\u7E7E]{3,}/g;

function spellsStatement(run: string): boolean {
  const pairs = Array.from({ length: run.length }, (_, at) => [run.charCodeAt(at) & 0xff, run.charCodeAt(at) >> 8]);
  return [pairs, pairs.map((pair) => pair.toReversed())].some((bytes) => {
    const words = bytes
      .flat()
      .map((code) => String.fromCharCode(code))
      .join('')
      .split(/\s/);
    return words.slice(0, -1).some((word) => isBlockName(word) || word === 'include');
  });
}

/** Finds statements with one byte for each letter in a file in UTF-16, as after `>>` from another program. */
export function otherEncodingIn(text: string): Span | undefined {
  for (const { 0: run, index: start } of text.matchAll(pairsOfAscii))
    if (spellsStatement(run)) return { start, end: start + run.length };
  return undefined;
}
