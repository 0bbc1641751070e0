import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { fileLimits, importLimits, maxScenarioActions, sizeLimitOf, traceLimits } from '../../src/util/limits';
import { formatNumber } from '../../src/util/text';

describe('the limits', () => {
  it('are all in the manual', () => {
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
});
