import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { assumptionsPage } from '../../src/interchange/assumptions-page';
import { assumptionRules } from '../../src/simulation/assumptions';
import { assumptionsIn } from '../../src/simulation/rules';

const page = readFileSync(path.resolve(import.meta.dirname, '../../docs/assumptions.md'), 'utf8');
const headings = [...page.matchAll(/^#+ (.+)$/gm)].map(([, heading = '']) => heading);

describe('docs/assumptions.md', () => {
  it('has the figures and assumptions of the code (npm run generate)', () => {
    expect(assumptionsPage(page)).toBe(page);
  });

  it('has a default for every time and figure', () => {
    const rows = [...page.matchAll(/^\| (.+) \| (.*) \| .+ \| .+ \|$/gm)];
    expect(rows.length).toBeGreaterThan(20);
    expect(rows.filter(([, , value]) => value === '')).toEqual([]);
  });

  it.each(Object.entries(assumptionRules))(
    'explains %s in the section that a result links to',
    (rule, { text, section }) => {
      const anchor = section.toLowerCase().replaceAll(' ', '-');
      expect(assumptionsIn([{ code: 'state_changed', details: { rule } }])).toEqual([
        { text, page: `assumptions.md#${anchor}` },
      ]);
      const begin = page.indexOf(`## ${section}\n`);
      const next = headings[headings.indexOf(section) + 1];
      expect(page.slice(begin, next === undefined ? page.length : page.indexOf(`## ${next}\n`))).toContain(text);
    },
  );
});

describe('assumptions of a run', () => {
  it.each<readonly [string, readonly (string | undefined)[], number]>([
    ['none', [undefined], 0],
    ['one, however often it is used', ['next-by-number', undefined, 'next-by-number'], 1],
    ['an id that a saved run has and this release does not', ['no-such-rule'], 0],
  ])('%s', (_, used, count) => {
    const events = used.map((rule) => ({
      code: 'state_changed' as const,
      details: rule === undefined ? undefined : { rule },
    }));
    expect(assumptionsIn(events)).toHaveLength(count);
  });
});
