import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { defaultAnswers } from '../../src/templates/choices';
import { newDesignText } from '../../src/templates/design-text';
import { put, run, temporaryFolder } from '../cli/run';

const root = path.resolve(import.meta.dirname, '../..');
const folder = temporaryFolder();

/** Returns the designs on a page. */
function designsIn(page: string): readonly string[] {
  const text = readFileSync(path.join(root, page), 'utf8');
  return [...text.matchAll(/^```hacluster\n([^]*?)^```/gm)].map(([, design = '']) => design);
}

describe('the design of the README', () => {
  it('has only the finding that the page names', async () => {
    const [design = ''] = designsIn('README.md');
    const { stdout } = await run(['check', put(folder, 'hv.hacluster', design)]);
    expect(stdout).toMatch(/^[^\n]*\[design\/single-point-of-failure\]\n {2}.*\n1 info in/);
  });
});

describe('the design of docs/first-design.md', () => {
  const design = newDesignText(defaultAnswers);

  it.each(designsIn('docs/first-design.md'))('is what New Design creates: %s', (part) => {
    expect(design).toContain(part);
  });

  it.each<readonly [string, string, string, RegExp]>([
    ['a virtual machine that is too large', 'memory     = 4GB', 'memory     = 60GB', /:40:\d+: error: .*\[capacity\//],
    ['an expectation that is too strict', 'within 10m', 'within 4m', /expected all services serving within 4m/],
  ])('reports %s', async (name, before, after, output) => {
    const file = put(folder, `${name}.hacluster`, design.replace(before, after));
    const outcomes = [await run(['check', file]), await run(['test', file])];
    expect(outcomes.map(({ stdout }) => stdout).join('')).toMatch(output);
  });
});
