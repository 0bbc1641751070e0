import fc from 'fast-check';
import { expect, it } from 'vitest';
import { clusterOf } from '../../support/design';
import { propertyRuns } from '../../support/property-runs';
import { answersOf, fullNodes } from '../../support/questions';
import { anySizes } from '../any-guesses';

// Before 2012, roles move in the order of the file, so the text can state the other order.
it('a design that survives asks about the order exactly if it fails with the smallest role first', () => {
  const isAskedIfItMatters = (sizes: readonly (readonly number[])[], version: string): void => {
    const { survives, ofSurvival } = answersOf(clusterOf(fullNodes(sizes, version)));
    fc.pre(survives);
    const reversed = answersOf(
      clusterOf(
        fullNodes(
          sizes.map((own) => own.toReversed()),
          version,
        ),
      ),
    );
    const asked = ofSurvival.map(({ attribute }) => attribute).filter((attribute) => attribute !== 'owner');
    expect(asked).toEqual(reversed.survives ? [] : ['priority']);
  };
  fc.assert(fc.property(anySizes, fc.constantFrom('2008', '2008R2'), isAskedIfItMatters), {
    numRuns: propertyRuns(60),
  });
});
