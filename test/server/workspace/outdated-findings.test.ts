import { describe, expect, it } from 'vitest';
import type { Finding } from '../../../src/language/declaration';
import { createDocument } from '../../../src/language/document';
import { outdatedFindings } from '../../../src/server/workspace/outdated-findings';
import { marked } from '../../support/markers';

/** Has a finding at the marked range, sends the whole new text, and returns that text with the finding marked. */
function followed(source: string, newText: string): string {
  const { text, ranges } = marked(source);
  const { start = 0, end = 0 } = ranges[0] ?? {};
  const before = createDocument('a', text);
  const after = before.change({ start: before.positionAt(0), end: before.positionAt(text.length) }, newText);
  const { declaration, offset } = before.spotAt(before.positionAt(start));
  const place = { declaration, span: { start: offset, end: offset + end - start } };
  const finding: Finding = { code: '', severity: 'error', message: '', place, related: [], fixes: [] };
  const [outdated] = outdatedFindings([finding], [before], [after]);
  if (!outdated) return newText;
  const range = after.rangeOf(outdated.place);
  if (!range) return 'a place outside the file';
  const from = after.offsetAt(range.start);
  const to = after.offsetAt(range.end);
  return `${newText.slice(0, from)}‹${newText.slice(from, to)}›${newText.slice(to)}`;
}

describe('an outdated finding', () => {
  it.each([
    ['a block is added above', '‹node A›\n', 'node B\n‹node A›\n'],
    ['a digit is typed after it', '‹node A› { memory = 1GB }', '‹node A› { memory = 12GB }'],
    ['text is typed before it', 'node A { memory = ‹1GB› }', 'node AB { memory = ‹1GB› }'],
    ['a digit is typed in it', 'node A { memory = ‹1GB› }', 'node A { memory = ‹12GB› }'],
    ['its value is typed over', 'cluster C { tolerate = ‹1› }', 'cluster C { tolerate = ‹2› }'],
    ['lines around it change', 'node A {\n a = 1\n ‹b› = 2\n c = 3\n}', 'node A {\n a = 11\n ‹b› = 2\n}'],
    [
      'several blocks change',
      'node A { a = 1 }\nsite S\n‹node B› { a = 1 }',
      'node A { a = 22 }\nsite S\n‹node B› { a = 22 }',
    ],
    ['a similar block is deleted', 'node N1\n‹node N2›\n', '‹node N2›\n'],
    ['its block is deleted', '‹node N1›\nnode N2\n', 'node N2\n'],
    ['its block is deleted and the next one edited', '‹node N1›\nnode N2 { a = 1 }\n', 'node N2 { a = 2 }\n'],
    ['its line is deleted', 'group G {\n ‹vhd "a1"›\n vhd "a2"\n}', 'group G {\n vhd "a2"\n}'],
    ['its entry of a list is deleted', 'group G { a = [‹N1›, N2] }', 'group G { a = [N2] }'],
    ['its value is deleted', 'node A { memory = ‹1GB› }', 'node A { memory =  }'],
    ['its line becomes a comment', 'site S\n‹node A›\n', 'site S\n# node A\n'],
  ])('is at its text, or gone with it, if %s', (_, source, expected) => {
    expect(followed(source, marked(expected).text)).toBe(expected);
  });
});
