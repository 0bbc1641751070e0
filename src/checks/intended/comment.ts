/** The fix that keeps a fact as a comment, if the language has no word for it. */

import type { Declaration, Fix } from '../../language/declaration';
import { endOfLine } from '../../language/span';
import type { Attribute, Block } from '../../language/tree';
import { indentationOf, isBlank, isOneLine, lineBreakOf } from '../edits/text';

function commentText(declaration: Declaration, { span }: Attribute | Block): string {
  const { text } = declaration;
  const written = text.slice(span.start, span.end);
  const rest = { start: span.end, end: endOfLine(text, span.end) };
  const endsLine = isBlank(text, rest) || /^\s*(?:#|\/\/)/.test(text.slice(rest.start, rest.end));
  if (!endsLine && isOneLine(text, span) && !written.includes('*/')) return `/* ${written} */`;
  const indentation = indentationOf(text, span.start);
  const newLine = lineBreakOf(declaration) + indentation;
  const lines = written
    .split(/\r\n?|\n/)
    .map((line) => `# ${line.replace(new RegExp(`^${indentation}`), '')}`.trimEnd());
  return lines.join(newLine) + (endsLine ? '' : newLine);
}

/** Returns the fix that makes an attribute or a block a comment. None while a syntax error leaves open where it ends. */
export function asComment(declaration: Declaration, item: Attribute | Block, preferred: boolean): readonly Fix[] {
  const { text, problems } = declaration;
  const lineEnd = endOfLine(text, item.span.end);
  const isCutShort = problems.some(({ span }) => item.span.end <= span.start && span.start < lineEnd);
  const isOpen = item.kind === 'block' ? item.body !== undefined && text[item.span.end - 1] !== '}' : !item.value;
  if (isCutShort || isOpen) return [];
  const edits = [{ place: { declaration, span: item.span }, newText: commentText(declaration, item) }];
  return [{ title: 'Keep it as a comment', preferred, edits }];
}
