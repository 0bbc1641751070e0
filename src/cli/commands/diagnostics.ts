/** Formats findings for the terminal, in the form that compilers use. */

import type { Diagnostic, FileDiagnostics, Location, SeverityCounts } from '../../interchange/diagnostics';
import type { Part, Printout } from '../../presentation/printout';
import { formatCount } from '../../util/text';
import { escapeControlsInLine } from '../output';

/** Returns `file:line:column`, counted from 1. */
function placeOf({ file, range }: Location): string {
  return `${escapeControlsInLine(file)}:${range.start.line + 1}:${range.start.character + 1}`;
}

/** The line that the problem matchers of editors read. */
function findingLine(file: string, { range, severity, message, code }: Diagnostic): Part {
  return { kind: 'finding', place: placeOf({ file, range }), severity, text: `${message} [${code}]` };
}

function relatedLines(file: string, { range, related }: Diagnostic): Printout {
  const place = placeOf({ file, range });
  return related.map((one) => (placeOf(one) === place ? `  ${one.message}` : `  ${placeOf(one)}: ${one.message}`));
}

/** Returns one line for each finding of a file, with its related information below it. */
export function diagnosticLines({ file: listed, diagnostics }: FileDiagnostics): Printout {
  return diagnostics.flatMap((diagnostic) => {
    const { file = listed } = diagnostic;
    return [findingLine(file, diagnostic), ...relatedLines(file, diagnostic)];
  });
}

function sourceLine({ range: { start, end }, severity }: Diagnostic, lines: readonly string[]): Printout {
  const text = lines[start.line] ?? '';
  if (text.trim() === '') return [];
  const last = end.line === start.line ? end.character : text.trimEnd().length;
  return [{ kind: 'source', number: start.line + 1, text, start: start.character, end: last, severity }];
}

/** More fixes to choose from are only offered in the editor. */
const maxChoices = 3;

function fixLines({ fixes }: Diagnostic): Printout {
  const preferred = fixes.find((fix) => fix.preferred);
  if (preferred) return [`  Fix: ${preferred.title}`];
  return fixes.slice(0, maxChoices).map(({ title }) => `  Possible fix: ${title}`);
}

/** Like `diagnosticLines`, with the line of each finding in `text`, its fix and an empty line. */
export function annotatedDiagnosticLines({ file, diagnostics }: FileDiagnostics, text: string): Printout {
  const lines = text.split(/\r\n?|\n/);
  return diagnostics.flatMap((diagnostic) => [
    findingLine(file, diagnostic),
    ...sourceLine(diagnostic, lines),
    ...relatedLines(file, diagnostic),
    ...fixLines(diagnostic),
    '',
  ]);
}

/** Returns a summary such as `1 error, 2 warnings`. Counts of zero are left out. */
export function countsLine({ error, warning, info, hint }: SeverityCounts, files: number): string {
  const counted = [
    { count: error, words: formatCount(error, 'error') },
    { count: warning, words: formatCount(warning, 'warning') },
    { count: info, words: formatCount(info, 'info') },
    { count: hint, words: formatCount(hint, 'hint') },
  ].filter(({ count }) => count > 0);
  const sum = counted.length === 0 ? 'Nothing found' : counted.map(({ words }) => words).join(', ');
  return `${sum} in ${formatCount(files, 'file')}.`;
}

/** Says that a file has no `cluster` block, so that most rules were skipped. */
export function describePart(file: string): string {
  return `${escapeControlsInLine(file)} is only a part of a design, so most checks were skipped. Name the file that includes it.`;
}
