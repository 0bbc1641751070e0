import { describe, expect, it } from 'vitest';
import { checkDesign, checkMeaning } from '../../src/checks/check';
import { blocksSimulation } from '../../src/checks/codes';
import { designOf } from '../support/design';
import { ruleExamples } from '../support/rule-pages';

/** A text, and the same cut off inside a name, a block and a value. */
function variants(text: string): readonly string[] {
  return [text, ...[0.3, 0.5, 0.8].map((share) => text.slice(0, Math.floor(text.length * share)))];
}

describe('what leaves the meaning of a design unclear', () => {
  const examples = ruleExamples().flatMap(({ code, incorrect, correct }) =>
    [incorrect, correct].flatMap(variants).map((text): [string, string] => [code, text]),
  );

  it('is found in some examples', () => {
    expect(examples.filter(([, text]) => checkMeaning(designOf(text)).length > 0).length).toBeGreaterThan(20);
  });

  it.each(examples)('is found as by all rules (example of %s)', (_, text) => {
    const design = designOf(text);
    expect(checkMeaning(design)).toEqual(checkDesign(design).filter(({ code }) => blocksSimulation(code)));
  });
});
