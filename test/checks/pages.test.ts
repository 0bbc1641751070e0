// @module-tag slow

import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { readRulePages, ruleIndexFile } from '../../scripts/lib/rule-pages.mjs';
import { simulationFindings } from '../../src/analysis/rules/rules';
import { failedExpectations } from '../../src/analysis/rules/scenario/failed-expectation';
import { checkDesign } from '../../src/checks/check';
import { knownCodes, blocksSimulation, rulePageFile } from '../../src/checks/codes';
import type { Finding } from '../../src/language/declaration';
import { runToEnd } from '../../src/util/slices';
import { designOf } from '../support/design';
import { ruleExamples } from '../support/rule-pages';

const root = path.resolve(import.meta.dirname, '../..');
const pages = readRulePages();

/** Whatever does not fit into a message belongs in its detail. */
const maxWords = 25;

/** All findings in a design, including those that need simulations. */
function allFindingsOf(text: string): readonly Finding[] {
  const design = designOf(text);
  const findings = checkDesign(design);
  return [...findings, ...runToEnd(simulationFindings(design, findings)), ...runToEnd(failedExpectations(design))];
}

describe('the pages of the rules', () => {
  it('exist for every code, and for no other', () => {
    expect(pages.map(({ code }) => code)).toEqual(knownCodes.map(({ code }) => code));
    expect(pages.map(({ file }) => file)).toEqual(pages.map(({ code }) => rulePageFile(code)));
  });

  it.each(ruleExamples().map((example) => [example.code, example] as const))(
    'the example of %s has a short finding before the change, and no longer after it',
    (code, { severity, incorrect, correct }) => {
      const before = allFindingsOf(incorrect);
      expect(before.filter((one) => one.code === code).map((one) => one.severity)).toContain(severity);
      // An expectation that cannot hold also fails.
      const expectedErrors = code.startsWith('scenario/') ? [code, 'scenario/failed-expectation'] : [code];
      expect(before.filter((one) => one.severity === 'error' && !expectedErrors.includes(one.code))).toEqual([]);
      expect(before.map(({ message }) => message).filter((text) => text.split(' ').length > maxWords)).toEqual([]);
      const after = allFindingsOf(correct);
      expect(after.filter((one) => one.code === code || one.severity === 'error')).toEqual([]);
    },
  );

  it.each(pages.map(({ file, code }) => [file, code] as const))(
    '%s says what happens, how to fix it, whether it can be hidden, and where this is documented',
    (file, code) => {
      const text = readFileSync(path.join(root, 'docs/rules', file), 'utf8');
      expect(text.match(/(?<=^## ).*/gm)).toEqual(['Why it matters', 'How to fix it', 'Example', 'Sources']);
      expect(text).toMatch(/## Sources\n\n(?:- )?\[[^\]]+\]\(<?(?:https:|\.\.\/\.\.\/language\.md)/);
      expect(text.includes('It cannot be hidden or lowered.')).toBe(blocksSimulation(code));
    },
  );

  it('are listed in their index (npm run generate)', () => {
    const { path: file, text } = ruleIndexFile();
    expect(readFileSync(path.join(root, file), 'utf8')).toBe(text);
  });
});
