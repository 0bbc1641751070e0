/** Writes the differences between two texts as a unified diff, in a time that grows with their length and not its square. */

import { diffArrays, FILE_HEADERS_ONLY, formatPatch, type StructuredPatchHunk } from 'diff';

/** A line with its line break, and whether it is kept, removed or added. */
interface MarkedLine {
  readonly mark: ' ' | '-' | '+';
  readonly text: string;
}

/** The search for the shortest diff takes the square of its length, so texts with more changed lines are split. */
const maxChangedLines = 100;

/** Number of unchanged lines before and after a change. */
const contextLines = 4;

function marked(mark: MarkedLine['mark'], lines: readonly string[]): readonly MarkedLine[] {
  return lines.map((text) => ({ mark, text }));
}

/** Returns the index of each line that occurs once. */
function uniqueLines(lines: readonly string[]): ReadonlyMap<string, number> {
  const indexes = new Map(lines.map((line, index) => [line, index]));
  for (const [index, line] of lines.entries()) if (indexes.get(line) !== index) indexes.delete(line);
  return indexes;
}

/** Returns where to split two texts: at a line that occurs once in both, or else in the middle. */
function splitPoint(before: readonly string[], after: readonly string[]): { inBefore: number; inAfter: number } {
  const uniqueAfter = uniqueLines(after);
  const common = [...uniqueLines(before)].flatMap(([line, inBefore]) => {
    const inAfter = uniqueAfter.get(line);
    return inAfter === undefined || inBefore + inAfter === 0 ? [] : { inBefore, inAfter };
  });
  return common[common.length >> 1] ?? { inBefore: before.length >> 1, inAfter: after.length >> 1 };
}

function compareLines(before: string[], after: string[]): readonly MarkedLine[] {
  if (before.length === 0 || after.length === 0) return [...marked('-', before), ...marked('+', after)];
  const changes = diffArrays(before, after, { maxEditLength: maxChangedLines });
  if (changes)
    return changes.flatMap(({ added, removed, value }) => {
      if (added) return marked('+', value);
      return marked(removed ? '-' : ' ', value);
    });
  const { inBefore, inAfter } = splitPoint(before, after);
  return [
    ...compareLines(before.slice(0, inBefore), after.slice(0, inAfter)),
    ...compareLines(before.slice(inBefore), after.slice(inAfter)),
  ];
}

function printedLines({ mark, text }: MarkedLine): readonly string[] {
  return text.endsWith('\n') ? [mark + text.slice(0, -1)] : [mark + text, '\\ No newline at end of file'];
}

function hunksOf(lines: readonly MarkedLine[]): StructuredPatchHunk[] {
  const isShown = new Uint8Array(lines.length);
  for (const [index, { mark }] of lines.entries())
    if (mark !== ' ') isShown.fill(1, Math.max(0, index - contextLines), index + contextLines + 1);
  const hunks: StructuredPatchHunk[] = [];
  let oldStart = 1;
  let newStart = 1;
  for (const [index, line] of lines.entries()) {
    const inOld = line.mark === '+' ? 0 : 1;
    const inNew = line.mark === '-' ? 0 : 1;
    if (isShown[index] && !isShown[index - 1]) hunks.push({ oldStart, oldLines: 0, newStart, newLines: 0, lines: [] });
    const hunk = hunks.at(-1);
    if (isShown[index] && hunk) {
      hunk.lines.push(...printedLines(line));
      hunk.oldLines += inOld;
      hunk.newLines += inNew;
    }
    oldStart += inOld;
    newStart += inNew;
  }
  return hunks;
}

function linesOf(text: string): string[] {
  return text.match(/[^\n]*\n|[^\n]+/g) ?? [];
}

/** Returns the patch that changes the text of a file from `before` to `after`. */
export function unifiedDiff(file: string, before: string, after: string): string {
  const hunks = hunksOf(compareLines(linesOf(before), linesOf(after)));
  return formatPatch({ oldFileName: file, newFileName: file, oldHeader: '', newHeader: '', hunks }, FILE_HEADERS_ONLY);
}
