import { describe, expect, it } from 'vitest';
import { checkDesign, blockingFindings, errorFindings } from '../../src/checks/check';
import { blocksSimulation } from '../../src/checks/codes';
import { designOf } from '../support/design';
import { ruleExamples } from '../support/rule-pages';
import { sampleOf } from '../support/sample';

/** A text, and the same cut off inside a name, a block and a value. */
function variants(text: string): readonly string[] {
  return [text, ...[0.3, 0.5, 0.8].map((share) => text.slice(0, Math.floor(text.length * share)))];
}

describe('findings that block a simulation, and errors', () => {
  const examples = sampleOf(ruleExamples()).flatMap(({ code, incorrect, correct }) =>
    [incorrect, correct].flatMap(variants).map((text): [string, string] => [code, text]),
  );

  it('occur in some examples', () => {
    expect(examples.filter(([, text]) => blockingFindings(designOf(text)).length > 0).length).toBeGreaterThan(20);
  });

  it.each(examples)('are the same as in a full check (example of %s)', (_, text) => {
    const design = designOf(text);
    expect(blockingFindings(design)).toEqual(checkDesign(design).filter(({ code }) => blocksSimulation(code)));
    expect(errorFindings(design)).toEqual(checkDesign(design).filter(({ severity }) => severity === 'error'));
  });
});
