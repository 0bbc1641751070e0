import { describe, expect, it } from 'vitest';
import { plainMarkdown } from '../../src/model/markdown';

describe('text in a Markdown document', () => {
  it.each([
    'SQL-1 moved to HV-02 (26.5 s)',
    String.raw`C:\ClusterStorage\Volume1\my_vm\os.vhdx`,
    '5 < 6 & 7 > 3, a ~ b!',
  ])('is readable as it is: %s', (text) => {
    expect(plainMarkdown(text)).toBe(text);
  });

  it.each([
    ['*a* `b` | c', String.raw`\*a\* \`b\` \| c`],
    ['_a_', String.raw`\_a\_`],
    ['<img src=x> [a](b)', String.raw`\<img src=x\> \[a\]\(b\)`],
    [String.raw`\\FS`, String.raw`\\\\FS`],
    ['http://a', String.raw`http\://a`],
    ['SQL$A and SQL$B', String.raw`SQL\$A and SQL\$B`],
    ['# a', String.raw`\# a`],
    ['1. a', String.raw`1\. a`],
    ['a\n# b', 'a # b'],
  ])('never becomes markup: %s', (text, expected) => {
    expect(plainMarkdown(text)).toBe(expected);
  });
});
