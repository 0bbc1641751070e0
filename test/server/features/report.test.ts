import { describe, expect, it } from 'vitest';
import { simulationFindings } from '../../../src/analysis/rules/rules';
import { checkDesign } from '../../../src/checks/check';
import type { Finding } from '../../../src/language/declaration';
import { createDocument } from '../../../src/language/document';
import { readDesign, type Design } from '../../../src/model/design';
import { simulateForReport } from '../../../src/presentation/report/report';
import { runToEnd } from '../../../src/util/slices';
import { soundDesign } from '../../cli/run';

const tooLarge = soundDesign.replaceAll(/memory( +)= 2GB/g, 'memory$1= 5GB');

function codesOf(design: Design, found: readonly Finding[], hidden?: ReadonlySet<string>): readonly string[] {
  const { diagnostics = [] } = runToEnd(simulateForReport(design, found, hidden));
  return diagnostics.map(({ code }) => code).toSorted();
}

describe('the findings in a report', () => {
  it.each<readonly [string, string, readonly string[]]>([
    ['that require simulations', tooLarge, ['capacity/not-tolerant', 'design/single-point-of-failure']],
    ['of a sound design', soundDesign, ['design/single-point-of-failure']],
  ])('are those of the editor: %s', (_, text, codes) => {
    const design = readDesign([createDocument('a.hacluster', text)]);
    const found = checkDesign(design);
    expect(codesOf(design, found)).toEqual(codes);
    expect(codesOf(design, [...found, ...runToEnd(simulationFindings(design, found))])).toEqual(codes);
  });

  it('leave out rules that the user has turned off', () => {
    const design = readDesign([createDocument('a.hacluster', tooLarge)]);
    expect(codesOf(design, [], new Set(['capacity/not-tolerant']))).toEqual(['design/single-point-of-failure']);
  });
});
