/** Runs tables of fixes: each row has a design before and after its fix. */

import { describe, expect, it } from 'vitest';
import { commentsOf, findingOf, findingsOf, fixed } from '../support';

/** A design before and after a fix for its first finding with the code. */
export interface Row {
  readonly code: string;
  readonly what: string;
  readonly before: string;
  readonly after: string;
  /** Start of the fix's title, if it is not the preferred one. */
  readonly title?: string;
  /** Code of an error that the fix causes intentionally, because only the user can resolve it. */
  readonly brings?: string;
}

/** Tests fixes: the finding disappears, there are no new errors, and all comments are kept. */
export function testFixes(rows: readonly Row[]): void {
  describe('fixes', () => {
    it.each(rows.map((row) => [`${row.code}: ${row.what}`, row] as const))('%s', (_, row) => {
      const { document, finding } = findingOf(row.before, row.code);
      const { title } = row;
      const fix = finding.fixes.find((one) => (title === undefined ? one.preferred : one.title.startsWith(title)));
      if (!fix) throw new Error(`no such fix: ${finding.fixes.map((one) => one.title).join(', ')}`);
      const after = fixed(document, fix);
      expect(after).toBe(row.after);
      expect(fix.preferred).toBe(title === undefined);

      const old = findingsOf(row.before).findings.filter(({ code }) => code === row.code);
      const left = findingsOf(after).findings.filter(({ code }) => code === row.code);
      expect(left.length).toBeLessThan(old.length);
      expect(commentsOf(after)).toEqual(commentsOf(row.before));
      const before = countsOf(row.before);
      const fresh = [...countsOf(after)].filter(([code, count]) => count > (before.get(code) ?? 0));
      expect(fresh.map(([code]) => code)).toEqual(row.brings === undefined ? [] : [row.brings]);
    });
  });
}

function countsOf(text: string): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const { code, severity } of findingsOf(text).findings) {
    if (severity === 'error') counts.set(code, (counts.get(code) ?? 0) + 1);
  }
  return counts;
}
