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

describe('the design of docs/first-design.md', () => {
  const design = newDesignText(defaultAnswers);

  it.each(designsIn('docs/first-design.md'))('is what New Design creates: %s', (part) => {
    expect(design).toContain(part);
  });

  it('reports a virtual machine that is too large', async () => {
    const file = put(folder, 'large.hacluster', design.replace('memory     = 4GB', 'memory     = 60GB'));
    expect((await run(['check', file])).stdout).toMatch(/:40:\d+: error: .*\[capacity\//);
  });
});

describe('the scenario of docs/scenarios.md', () => {
  const design = readFileSync(path.join(root, 'examples/three-node-lab.hacluster'), 'utf8');

  it.each(designsIn('docs/scenarios.md'))('is in the example: %s', (scenario) => {
    expect(design.replace(/^ *#.*\n/gm, '')).toContain(scenario);
  });

  it('fails with an expectation that is too strict', async () => {
    const file = put(folder, 'strict.hacluster', design.replace('within 7m', 'within 6m'));
    expect((await run(['test', file])).stdout).toContain('expected Orders serving within 6m');
  });
});
