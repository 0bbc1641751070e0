/** Formats findings for the terminal, in the form that compilers use. */

import type { Diagnostic, FileDiagnostics, Location, SeverityCounts } from '../../interchange/diagnostics';
import { countOf } from '../../util/text';
import { escapeControlsInLine } from '../output';

/** Returns `file:line:column`, counted from 1. */
function placeOf({ file, range }: Location): string {
  return `${escapeControlsInLine(file)}:${range.start.line + 1}:${range.start.character + 1}`;
}

function linesOf(listed: string, diagnostic: Diagnostic): readonly string[] {
  const { file = listed, range, severity, message, code, related } = diagnostic;
  const place = placeOf({ file, range });
  return [
    `${place}: ${severity}: ${message} [${code}]`,
    ...related.map((one) => (placeOf(one) === place ? `  ${one.message}` : `  ${placeOf(one)}: ${one.message}`)),
  ];
}

/** Returns one line for each finding of a file, with its related information below it. */
export function diagnosticLines({ file, diagnostics }: FileDiagnostics): readonly string[] {
  return diagnostics.flatMap((diagnostic) => linesOf(file, diagnostic));
}

/** Returns a summary such as `1 error, 2 warnings`. Counts of zero are left out. */
export function countsLine({ error, warning, info, hint }: SeverityCounts, files: number): string {
  const counted = [
    { count: error, words: countOf(error, 'error') },
    { count: warning, words: countOf(warning, 'warning') },
    { count: info, words: countOf(info, 'info') },
    { count: hint, words: countOf(hint, 'hint') },
  ].filter(({ count }) => count > 0);
  const sum = counted.length === 0 ? 'Nothing found' : counted.map(({ words }) => words).join(', ');
  return `${sum} in ${countOf(files, 'file')}.`;
}
