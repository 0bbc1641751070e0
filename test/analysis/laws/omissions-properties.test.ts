/** Law 2: a design that says less never looks safer. The schema says which attributes are unknown if they are absent. */
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { stateAfterStart } from '../../../src/analysis/placement/after-start';
import { ownerIn } from '../../../src/analysis/placement/snapshot';
import { checkDesign } from '../../../src/checks/check';
import type { UnknownFact } from '../../../src/language/schema/types';
import type { FaultKind } from '../../../src/model/kinds';
import { groupBy } from '../../../src/util/arrays';
import { clusterOf, designOf } from '../../support/design';
import { propertyRuns } from '../../support/property-runs';
import { assumed, errorsIn, omissionsIn } from './changes';
import { anyDesignAndChoices, shuffled, verdictsOn } from './verdicts';

/** The failures that each kind of fact is about. */
const kindsOf: Readonly<Record<UnknownFact, readonly FaultKind[]>> = {
  files: ['disk', 'storage', 'site', 'rack', 'link', 'network'],
  cabling: ['network', 'switch', 'adapter', 'site', 'rack'],
  place: ['site', 'rack', 'link'],
  figure: ['node', 'storage'],
};

/** A role without an owner can start elsewhere if the design says less. Other failures then concern it. */
function startingNodes(text: string): string {
  const cluster = clusterOf(text);
  const state = stateAfterStart(cluster);
  return cluster.groups.all.map((group) => group.values.owner?.key ?? ownerIn(state, group)).join();
}

/** So can a role that does not fit on its owner. */
function isDisplacedElsewhere(text: string, less: string): boolean {
  const cluster = clusterOf(text);
  const before = stateAfterStart(cluster);
  const after = stateAfterStart(clusterOf(less));
  return cluster.groups.all.some((group) => {
    const { owner } = group.values;
    return owner !== undefined && new Set([owner.key, ownerIn(before, group), ownerIn(after, group)]).size === 3;
  });
}

/** Files that are not named count as moving with their role. A path that does not is an error, which goes with it. */
function storageErrorsIn(text: string): number {
  return checkDesign(designOf(text)).filter(({ code, severity }) => severity === 'error' && code.startsWith('storage/'))
    .length;
}

it('a service that stayed down still does, or is not tested, when a fact is left out', () => {
  const property = fc.property(anyDesignAndChoices, ([text, choices]) => {
    const byAttribute = groupBy(shuffled(omissionsIn(text), choices), ({ what }) => what);
    const tried = shuffled([...byAttribute.values()], choices).slice(0, 3);
    const kinds = tried.flatMap(([{ fact }]) => kindsOf[fact]);
    const [before, errors] = [verdictsOn(text, { kinds }), errorsIn(text)];
    const isFatal = (failure: string): boolean => before.failures.get(failure)?.isFatal === true;
    for (const [{ what, fact, text: less }] of tried) {
      if (errorsIn(less) > errors || isDisplacedElsewhere(text, less)) continue;
      if (fact === 'files' && storageErrorsIn(less) < storageErrorsIn(text)) continue;
      if (fact === 'cabling' && startingNodes(less) !== startingNodes(text)) continue;
      const after = verdictsOn(less, { kinds: kindsOf[fact], includes: isFatal });
      const lookingSafer = [...after.failures].flatMap(([failure, { kind, down, notTested }]) => {
        const was = before.failures.get(failure);
        const added = after
          .assumptionsOn(kind)
          .filter((assumption) => !before.assumptionsOn(kind).includes(assumption));
        const isNamed = added.some((assumption) => assumed.test(what) || assumption.includes('no virtual switch, so'));
        if (!was || isNamed) return [];
        const back = was.down.filter((name) => !down.includes(name) && !notTested.includes(name));
        return back.map((name) => `without ${what}, ${name} survives ${failure}`);
      });
      expect(lookingSafer, less).toEqual([]);
    }
  });
  fc.assert(property, { numRuns: propertyRuns(20) });
});
