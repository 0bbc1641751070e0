import type { Declaration } from '../declaration';
import type { Document } from '../document';
import { lineUp } from './columns';
import { layOut } from './layout';
import type { Layout } from './layout';
import type { FormattedLine } from './line';
import { saysTheSame } from './meaning';

const byteOrderMark = '\uFEFF';

/** Returns the line break of a document, which is that of the first line with text. */
function lineBreakOf(document: Document): string {
  for (const { text } of document.declarations) {
    const line = /\S[^\n]*\n?/.exec(text)?.[0];
    if (line?.endsWith('\n')) return line.endsWith('\r\n') ? '\r\n' : '\n';
  }
  return '\n';
}

function write(lines: readonly FormattedLine[], lineBreak: string): string {
  return lines
    .map(({ indent, blankBefore, text }) => `${blankBefore ? lineBreak : ''}${' '.repeat(indent)}${text}${lineBreak}`)
    .join('');
}

/** Writes the lines of a generated design, with columns aligned. */
export function writeLines(lines: readonly FormattedLine[]): string {
  return write(lineUp(lines), '\n');
}

/**
 * Returns the layout of a declaration. undefined if it must not be changed, because it has syntax errors or formatting
 * would change its meaning.
 */
function layoutOf(declaration: Declaration): Layout | undefined {
  if (declaration.problems.length > 0) return undefined;
  const layout = layOut(declaration);
  const plain = layout.lines.map((line) => ({ ...line, text: line.text + (line.comment ? `  ${line.comment}` : '') }));
  return saysTheSame(declaration, write(plain, '\n')) ? layout : undefined;
}

/** Returns the formatted text of each declaration, in order. */
export function formatDeclarations(document: Document): readonly string[] {
  const lineBreak = lineBreakOf(document);
  const layouts = document.declarations.map(layoutOf);
  const texts: string[] = [];
  let run: Layout[] = [];
  const endRun = (isLast: boolean): void => {
    texts.push(...writeRun(run, lineBreak, isLast));
    run = [];
  };
  for (const [index, layout] of layouts.entries()) {
    if (layout) run.push(layout);
    else {
      endRun(false);
      texts.push(document.declarations[index]?.text ?? '');
    }
  }
  endRun(true);
  const [first = '', ...others] = texts;
  const marked = document.declarations[0]?.text.startsWith(byteOrderMark) === true && layouts[0] !== undefined;
  return [marked ? byteOrderMark + first : first, ...others];
}

/**
 * Returns the texts of consecutive declarations, with columns aligned across them. A blank line at the end of the file
 * is removed.
 */
function writeRun(run: readonly Layout[], lineBreak: string, isLast: boolean): readonly string[] {
  const lines = run.flatMap((layout, index) => {
    const blank = run[index - 1]?.blankAfter === true;
    return layout.lines.map((line, at) => (at === 0 && blank ? { ...line, blankBefore: true } : line));
  });
  const linedUp = lineUp(lines);
  let from = 0;
  return run.map((layout, index) => {
    const to = from + layout.lines.length;
    const own = linedUp.slice(from, to).map((line, at) => (at === 0 ? { ...line, blankBefore: false } : line));
    from = to;
    const blank = layout.blankAfter && layout.lines.length > 0 && !(isLast && index === run.length - 1);
    return write(own, lineBreak) + (blank ? lineBreak : '');
  });
}

/**
 * Formats a document: two spaces of indentation, one item for each line, at most one blank line in a row, and aligned columns (see `lineUp`).
 * A block stays on one line if it was, fits and has no statements; a value stays on several lines if it was. `;` is removed, and units get
 * their usual case. Comments stay on their line. Declarations with syntax errors are not changed. Line breaks are those of the first line.
 * Formatting a second time changes nothing.
 */
export function format(document: Document): string {
  return formatDeclarations(document).join('');
}
