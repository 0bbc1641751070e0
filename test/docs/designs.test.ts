import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { defaultAnswers } from '../../src/extension/features/new-design/choices';
import { newDesignText } from '../../src/extension/features/new-design/design-text';
import { put, run, temporaryFolder } from '../cli/run';

const root = path.resolve(import.meta.dirname, '../..');
const folder = temporaryFolder();

/** Returns the designs on a page. */
function designsIn(page: string): readonly string[] {
  const text = readFileSync(path.join(root, page), 'utf8');
  return [...text.matchAll(/^```hacluster\n([^]*?)^```/gm)].map(([, design = '']) => design);
}

describe('the design of the README', () => {
  const [design = '', fix = ''] = designsIn('README.md');
  const broken = put(folder, 'broken.hacluster', design);
  const fixed = put(folder, 'fixed.hacluster', design.replace(/^cluster .*\n/, fix));

  it.each<readonly [string, readonly string[], number, RegExp]>([
    [
      'has the findings that are explained',
      ['check', broken],
      0,
      /^[^\n]*\[quorum\/model-unsuitable\]\n {2}.*\n[^\n]*\[design\/single-point-of-failure\]\n {2}.*\n1 warning, 1 info in/,
    ],
    ['does not survive the failure', ['test', broken], 1, /expected SQL online within 6m: offline/],
    [
      'has no warning with the fix',
      ['check', fixed],
      0,
      /^[^\n]*\[design\/single-point-of-failure\]\n {2}.*\n1 info in/,
    ],
    ['survives with the fix', ['test', fixed], 0, /1 scenario passed, 0 failed/],
    [
      'is online when the page says',
      ['simulate', fixed, '--scenario', 'HV-01 fails'],
      0,
      /online on HV-02 \(still booting\) at 4 min 41 s/,
    ],
  ])('%s', async (_, call, status, output) => {
    const result = await run(call);
    expect(result.stdout).toMatch(output);
    expect(result.status).toBe(status);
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
