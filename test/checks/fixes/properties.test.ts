import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Finding } from '../../../src/language/declaration';
import { codes, groupIndex, kinds, plans, render } from '../designs';
import { commentsOf, errorsOf, findingsOf, fixText, fixed } from '../support';

function count(findings: readonly Finding[], code: string): number {
  return findings.filter((finding) => finding.code === code).length;
}

/** Mistakes whose fix can be a guess, and is then not preferred. */
const guessed: ReadonlySet<string> = new Set([
  'term misspelt',
  'data on the disk of another group',
  'an NLB cluster without anti-affinity',
]);

describe('generated designs', () => {
  it('have no findings at first', () => {
    fc.assert(
      fc.property(plans, (plan) => {
        expect(errorsOf(render(plan, undefined))).toEqual([]);
      }),
      { numRuns: 30 },
    );
  });

  it.each(kinds)('%s: the fix resolves the finding, causes no error and keeps all comments', (kind) => {
    fc.assert(
      fc.property(plans, groupIndex, (plan, group) => {
        const text = render(plan, { kind, group });
        const code = codes[kind];
        const { document, findings } = findingsOf(text);
        const fix = findings.find((one) => one.code === code)?.fixes.find((one) => one.preferred || guessed.has(kind));
        if (!fix) throw new Error(`no such fix for ${code} in\n${text}`);
        const after = fixed(document, fix);
        const left = findingsOf(after).findings;
        expect(count(left, code), after).toBeLessThan(count(findings, code));
        for (const { code: error } of left.filter(({ severity }) => severity === 'error')) {
          expect(count(left, error), `${error} in\n${after}`).toBeLessThanOrEqual(count(findings, error));
        }
        expect(commentsOf(after)).toEqual(commentsOf(text));
      }),
      { numRuns: 15 },
    );
  });

  it.each(kinds.filter((kind) => !guessed.has(kind)))(
    '%s: no errors remain after all fixes, and a second run changes nothing',
    (kind) => {
      fc.assert(
        fc.property(plans, groupIndex, (plan, group) => {
          const text = render(plan, { kind, group });
          const once = fixText(text);
          expect(errorsOf(once.text), once.text).toEqual([]);
          expect(once.applied).toContain(codes[kind]);
          expect(commentsOf(once.text)).toEqual(commentsOf(text));
          expect(fixText(once.text)).toEqual({ text: once.text, applied: [] });
        }),
        { numRuns: 8 },
      );
    },
  );
});
