import { applyPatch, createTwoFilesPatch, Diff, FILE_HEADERS_ONLY } from 'diff';
import fc from 'fast-check';
import { expect, it, vi } from 'vitest';
import { unifiedDiff } from '../../src/cli/unified-diff';

function texts(maxLength: number): fc.Arbitrary<string> {
  const line = fc.oneof(
    fc.constantFrom('}\n', '\n', 'a\r\n'),
    fc.nat(300).map((number) => `node N${number}\n`),
  );
  const lines = fc.array(line, { maxLength, size: 'max' });
  return fc.tuple(lines, fc.constantFrom('', 'end')).map(([all, last]) => all.join('') + last);
}

it('changes one text into the other', () => {
  fc.assert(
    fc.property(texts(400), texts(400), (before, after) => {
      expect(applyPatch(before, unifiedDiff('a', before, after), { autoConvertLineEndings: false })).toBe(after);
    }),
  );
});

it('is the shortest diff for a small change', () => {
  fc.assert(
    fc.property(texts(15), texts(15), texts(15), texts(15), (start, old, changed, end) => {
      const before = start + old + end + old;
      const after = start + changed + end + changed;
      const shortest = createTwoFilesPatch('a', 'a', before, after, '', '', { headerOptions: FILE_HEADERS_ONLY });
      expect(unifiedDiff('a', before, after)).toBe(shortest);
    }),
  );
});

it('lists only the changed lines of a large text, with a few short searches', () => {
  const count = 2000;
  const nodes = (word: string): string =>
    Array.from({ length: count }, (_, index) => `node N${index} {\n  ${word} = 8GB\n}\n`).join('');
  const searches = vi.spyOn(Diff.prototype, 'diff');
  const diff = unifiedDiff('a', nodes('ram'), `${'# new\n'.repeat(500)}${nodes('memory')}`);
  const calls = [...searches.mock.calls];
  searches.mockRestore();
  expect(diff.match(/^- /gm)).toHaveLength(count);
  expect(diff.match(/^[-+](?:node|})/gm)).toBeNull();
  expect(calls.length).toBeLessThan(count / 10);
  expect(new Set(calls.map((call) => JSON.stringify(call[2])))).toEqual(new Set(['{"maxEditLength":100}']));
});
