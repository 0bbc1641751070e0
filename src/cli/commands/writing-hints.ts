/** Hints about the way in which a design is written. A first draft has many, so `check` and `fix` only count them. */

import type { Diagnostic } from '../../interchange/diagnostics';
import { formatCount, formatList } from '../../util/text';

const nouns: ReadonlyMap<string, string> = new Map([
  ['language/spelling', 'nonstandard spelling'],
  ['language/unused-fact', 'unused fact'],
]);

export function isAboutWriting(code: string): boolean {
  return nouns.has(code);
}

/** A design can give these findings another severity. They are then listed like any other. */
export function isWritingHint({ code, severity }: Diagnostic): boolean {
  return severity === 'hint' && isAboutWriting(code);
}

/** Returns a phrase such as `12 nonstandard spellings and 1 unused fact`. */
export function countWritingHints(hints: readonly { readonly code: string }[]): string {
  const counts = [...nouns].flatMap(([code, noun]) => {
    const { length } = hints.filter((hint) => hint.code === code);
    return length === 0 ? [] : formatCount(length, noun);
  });
  return formatList(counts);
}
