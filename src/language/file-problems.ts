/** Reports problems of a file as a whole: it is binary, or it is not Unicode. */

import type { Declaration, Problem } from './declaration';
import { lineStartsOf } from './span';

/** The encoding of files that are not Unicode: the default of older Windows programs in Western Europe and America. */
export const legacyEncoding = 'Windows-1252';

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
    message: 'This is not a text file. Select a .hacluster file.',
    span: { start: 0, end: 0 },
    fix: undefined,
  };
  return { file, text, blocks: [], comments: [], problems: [problem], spellings: [], lineStarts: lineStartsOf(text) };
}

const notAscii = /[^\0-\u007F]/;

/** Reports that a file was read in the legacy encoding, at the first character that this affects. */
export function withEncodingProblem(declarations: readonly Declaration[]): readonly Declaration[] {
  const index = declarations.findIndex(({ text }) => notAscii.test(text));
  return declarations.map((declaration, at) => {
    if (at !== index) return declaration;
    const start = declaration.text.search(notAscii);
    const problem: Problem = {
      code: 'language/encoding',
      severity: 'warning',
      message: `The file is not encoded as UTF-8 and was read as ${legacyEncoding}. Save it as UTF-8.`,
      span: { start, end: start + 1 },
      fix: undefined,
    };
    return { ...declaration, problems: [...declaration.problems, problem] };
  });
}
