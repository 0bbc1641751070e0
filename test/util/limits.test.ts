// @module-tag slow

import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { blockingFindings } from '../../src/checks/check';
import { fileLimits, importLimits, maxScenarioActions, sizeLimitOf, traceLimits } from '../../src/util/limits';
import { formatNumber } from '../../src/util/text';
import { designOf } from '../support/design';

describe('the limits', () => {
  it('are all documented in the manual', () => {
    const page = readFileSync(new URL('../../docs/limits.md', import.meta.url), 'utf8');
    const { fileBytes, totalBytes, ...counts } = importLimits;
    const sizes = [fileLimits.bytes, traceLimits.bytes, fileBytes, totalBytes].map(
      (bytes) => `${bytes / 1024 ** 2} MB`,
    );
    for (const figure of [...sizes, ...[...Object.values(counts), maxScenarioActions].map(formatNumber)])
      expect(page).toContain(`| ${figure} `);
  });

  it.each([
    ['file:///a.hacluster', '32 MB'],
    ['file:///a.hatrace', '256 MB'],
  ])('allow %s to have %s', (uri, shown) => {
    expect(sizeLimitOf(uri).shown).toBe(shown);
  });

  it.each([
    [10_000, []],
    [10_001, ['A scenario can have at most 10,000 actions. Split it into several.']],
  ])('allow or refuse a scenario of %i actions', (count, messages) => {
    const text = `cluster C { }\nnode A { memory = 8GB }\nscenario S {\n${'at 0s fail node A\n'.repeat(count)}}\n`;
    expect(blockingFindings(designOf(text)).map(({ message }) => message)).toEqual(messages);
  });
});
