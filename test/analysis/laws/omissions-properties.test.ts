/** Law 2: a design that says less never looks safer. The schema says which attributes are unknown if they are absent. */
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { checkDesign } from '../../../src/checks/check';
import { blockSchema } from '../../../src/language/schema/schema';
import type { UnknownFact } from '../../../src/language/schema/types';
import type { Item } from '../../../src/language/tree';
import type { FaultKind } from '../../../src/model/kinds';
import { groupBy } from '../../../src/util/arrays';
import { designOf } from '../../support/design';
import { propertyRuns } from '../../support/property-runs';
import { anyDesignAndChoices, blocksIn, shuffled, verdictsOn, without } from './verdicts';

/** The failures that each kind of fact is about. */
const kindsOf: Readonly<Record<UnknownFact, readonly FaultKind[]>> = {
  files: ['disk', 'storage', 'site', 'rack', 'link', 'network'],
  cabling: ['network', 'switch', 'adapter', 'site', 'rack'],
  place: ['site', 'rack', 'link'],
  figure: ['node', 'storage'],
};

/** Equipment without a place or cabling may count as safe, if the verdict names that. */
const assumed = /^(?:cluster\.witness_site|(?:storage|server|switch)\.(?:site|rack|switch|switches))$/;

interface Omission {
  /** `node.site` */
  readonly what: string;
  readonly fact: UnknownFact;
  readonly text: string;
}

function factOf(keyword: string, item: Item): UnknownFact | false {
  if (item.kind === 'block') return item.keyword.text === 'vhd' && 'files';
  const attribute = item.kind === 'attribute' ? blockSchema(keyword)?.attributes[item.name.text] : undefined;
  return attribute !== undefined && 'unknownIfAbsent' in attribute && attribute.unknownIfAbsent;
}

/** Files are left out all at once. A virtual machine with a configuration resource has more of them elsewhere. */
function omissionsIn(text: string): readonly Omission[] {
  return blocksIn(text).flatMap(({ block: { keyword, items }, offset }) => {
    const nameOf = (item: Item): string => (item.kind === 'attribute' ? item.name.text : 'files');
    const unknown = items.filter((item) => factOf(keyword.text, item));
    const hasOtherFiles = items.some((item) => nameOf(item) === 'configuration');
    const parts = groupBy(unknown, (item) => (factOf(keyword.text, item) === 'files' ? 'files' : nameOf(item)));
    return [...parts].flatMap(([name, some]) => {
      const fact = factOf(keyword.text, some[0]);
      const spans = some.map(({ span }) => span);
      if (!fact || (fact === 'files' && hasOtherFiles)) return [];
      return { what: `${keyword.text}.${name}`, fact, text: without(text, offset, spans) };
    });
  });
}

function errorsIn(text: string): number {
  return checkDesign(designOf(text)).filter(({ severity }) => severity === 'error').length;
}

it('a service that stayed down still does, or is not tested, when a fact is left out', () => {
  const property = fc.property(anyDesignAndChoices, ([text, choices]) => {
    const byAttribute = groupBy(shuffled(omissionsIn(text), choices), ({ what }) => what);
    const tried = shuffled([...byAttribute.values()], choices).slice(0, 3);
    const kinds = tried.flatMap(([{ fact }]) => kindsOf[fact]);
    const [before, errors] = [verdictsOn(text, { kinds }), errorsIn(text)];
    const isFatal = (failure: string): boolean => before.failures.get(failure)?.isFatal === true;
    for (const [{ what, fact, text: less }] of tried) {
      if (errorsIn(less) > errors) continue;
      const after = verdictsOn(less, { kinds: kindsOf[fact], includes: isFatal });
      const lookingSafer = [...after.failures].flatMap(([failure, { kind, down, notTested }]) => {
        const was = before.failures.get(failure);
        const isNamed = after.assumptionsOn(kind).some((one) => !before.assumptionsOn(kind).includes(one));
        if (!was || (assumed.test(what) && isNamed)) return [];
        const back = was.down.filter((name) => !down.includes(name) && !notTested.includes(name));
        return back.map((name) => `without ${what}, ${name} survives ${failure}`);
      });
      expect(lookingSafer, less).toEqual([]);
    }
  });
  fc.assert(property, { numRuns: propertyRuns(20), endOnFailure: true });
});
