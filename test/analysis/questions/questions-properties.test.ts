import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { createLimitFinder } from '../../../src/analysis/capacity/limit';
import { useNodes } from '../../../src/analysis/rules/capacity/use-nodes';
import { possibleFaults } from '../../../src/analysis/failures/faults';
import { isGoodPlan } from '../../../src/analysis/maintenance/obstacles';
import { isUnacceptable } from '../../../src/analysis/maintenance/second-failure';
import { withOwners } from '../../../src/analysis/variants/with-owners';
import { cautiousCluster, changesOf } from '../../../src/analysis/questions/cautious-cluster';
import { openGuesses } from '../../../src/analysis/questions/guesses';
import { guessToTry } from '../../../src/analysis/questions/open-questions';
import { checkDesign } from '../../../src/checks/check';
import type { Cluster } from '../../../src/model/cluster';
import type { AnyElement } from '../../../src/model/stated';
import { hasLiveMigration } from '../../../src/model/workgroup';
import type { QuestionView } from '../../../src/protocol/questions';
import { answerEdits } from '../../../src/server/features/questions';
import { present } from '../../../src/util/arrays';
import { runToEnd } from '../../../src/util/slices';
import { expectCompared } from '../../support/compared';
import { clusterOf, designOf, editedDesign } from '../../support/design';
import { propertyRuns } from '../../support/property-runs';
import {
  answersOf,
  capacityOf,
  guessingDesign,
  type GuessingOptions,
  maintenanceOf,
  poolInRacks,
  confirmingAnswer,
  fullNodes,
  twoLocations,
} from '../../support/questions';
import { anyDesignWithTargets } from '../laws/any-targets';
import { withCautiousText } from './cautious-text';

const seconds = (min: number, max: number) => fc.noBias(fc.integer({ min, max })).map((value) => `${value}s`);

/** Each leaves little to spare for one guess. */
const anyShortage = fc.oneof<fc.Arbitrary<GuessingOptions>[]>(
  fc.record({ nodeGb: fc.integer({ min: 42, max: 45 }) }),
  fc.record({ webGb: fc.integer({ min: 35, max: 80 }), maximumGb: fc.integer({ min: 90, max: 200 }) }),
  fc.record({ webRto: seconds(330, 500) }),
  fc.record({ appRto: seconds(420, 620) }),
  fc.record({ sqlRto: seconds(50, 140) }),
  fc.record({ nameRto: seconds(30, 1500) }),
  fc.constantFrom(
    { witness: '//Files/Witness', disasterRto: '30m' },
    { listsDomain: false },
    { reconnect: '' },
    { web: 'generation = 2  guest_os = "Windows 11"' },
  ),
);

const anyTightDesign = fc
  .array(anyShortage, { minLength: 1, maxLength: 2 })
  .map((shortages) => guessingDesign(shortages.reduce((all, next) => ({ ...all, ...next }))));

const anyPoolInRacks = fc
  .tuple(
    fc.constantFrom('AB', 'AABB', 'AAABBB', 'ABC', 'AAABBBCCC'),
    fc.constantFrom('', 'resiliency = two_way_mirror'),
  )
  .map(([racks, volume]) => poolInRacks(racks, '', volume));

const anyUnplacedEquipment = fc.constantFrom('site', 'rack').chain((kind) => {
  const place = fc.constantFrom('', `${kind} = East`, `${kind} = West`);
  return fc
    .tuple(fc.constantFrom('', 'mirrored = true  arbiter = Judge'), place, place)
    .map(([storage, first, second]) =>
      twoLocations(
        kind,
        `${kind} Third\nserver Judge { ${kind} = Third }\nstorage SAN { ${storage} }\nserver DC1 { ${first} }\nserver DC2 { ${second} }`,
      ),
    );
});

/** The arbiter only matters if a site has to be survived, and the takeover if the RTO is short. */
const anyMirror = fc
  .tuple(fc.constantFrom('', 'arbiter = Gate'), fc.constantFrom('node', 'node, site'), fc.constantFrom('1m', '1h'))
  .map(([arbiter, kinds, rto]) =>
    twoLocations(
      'site',
      `site Gate
server DC1 { site = East }
server DC2 { site = West }
storage SAN { mirrored = [East, West]  ${arbiter} }
tier Files { rto = ${rto}  disaster_rto = 1d }
disk Data { storage = SAN  volume "F:" }
group FILES { owner = W  tier = Files  physical_disk Data  generic_service Sync { depends_on = Data } }`,
    ).replace('node, site', kinds),
  );

const anyMachineWithoutHost = fc
  .constantFrom(8, 24, 48, 64)
  .map((gb) => `${fullNodes([[48], [24], [64]])}virtual_machine Loose { memory = ${gb}GB }\n`);

const anySizes = fc.array(fc.tuple(fc.constantFrom(32, 40, 48), fc.constantFrom(8, 16, 24)), {
  minLength: 3,
  maxLength: 4,
});

const anyFullNodes = fc
  .tuple(anySizes, fc.constantFrom(['2022', ''], ['2022', 'priority = high'], ['2008R2', '']))
  .map(([sizes, [version, role]]) => fullNodes(sizes, version, role));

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

/**
 * Each checks that one answer, if it is green without a question, is still green with the cautious values.
 * It returns whether there was such an answer.
 */
const laws = Object.entries({
  'verify and targets'(text: string, choice: number): boolean {
    const design = designOf(text);
    const today = answersOf(design.cluster);
    const survives = today.survives && today.survivedFailures > 0 && today.ofSurvival.length === 0;
    if (survives) expect(answersOf(withCautiousText(design, choice, false).cluster).survives).toBe(true);
    const meetsTargets = today.metWithoutDoubt.length > 0 && today.ofTargets.length === 0;
    if (meetsTargets)
      expect(answersOf(withCautiousText(design, choice).cluster).met).toEqual(
        expect.arrayContaining(today.metWithoutDoubt),
      );
    return survives || meetsTargets;
  },
  maintenance(text: string, choice: number): boolean {
    const design = designOf(text);
    const today = maintenanceOf(design.cluster);
    if (!today.plan.isPossible || today.questions.length > 0) return false;
    const { cluster } = withCautiousText(design, choice);
    const { plan } = maintenanceOf(cluster);
    const harmOf = ({ missedRtos, interrupted }: typeof plan): string[] => [
      ...missedRtos.map(({ name }) => `${name} is late`),
      ...interrupted.map(({ service }) => `${service.name} is interrupted`),
    ];
    expect(plan.isPossible).toBe(true);
    if (isGoodPlan(design.cluster, today.plan))
      expect(plan.steps.filter(({ risk }) => isUnacceptable(cluster, risk))).toEqual([]);
    expect(harmOf(today.plan)).toEqual(expect.arrayContaining(harmOf(plan)));
    return true;
  },
  capacity(text: string, choice: number): boolean {
    const design = designOf(text);
    const { needed, questions } = capacityOf(design.cluster);
    if (needed.count === undefined || questions.length > 0) return false;
    const used = runToEnd(useNodes(design, needed));
    if (!('design' in used)) return false;
    const cautious = withCautiousText(used.design, choice, false);
    const { cluster } = cautious;
    const findLimit = createLimitFinder({ failures: needed.failures, kinds: needed.kinds });
    const limit = runToEnd(findLimit(cluster));
    // The answer is a number of nodes. Memory that only the old owners lack does not change it.
    const unplaced = withOwners(cluster, () => undefined);
    const isOvercommitted = checkDesign(cautious).some(({ code }) => code === 'capacity/node-overcommitted');
    expect(
      limit && (limit.why === 'memory' || isOvercommitted) ? runToEnd(findLimit(unplaced)) : limit,
    ).toBeUndefined();
    return true;
  },
});

/** Returns the number of designs that the law has compared. */
function checkLaw(
  law: (text: string, choice: number) => boolean,
  anyText: fc.Arbitrary<string>,
  numRuns: number,
): number {
  let compared = 0;
  const property = fc.property(anyText, fc.nat(99), (text, choice) => {
    if (law(text, choice)) compared++;
  });
  fc.assert(property, { numRuns });
  return compared;
}

/** Returns the elements of all collections, and those inside them. */
function elementsOf(cluster: Cluster): readonly AnyElement[] {
  const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null;
  const within = (value: unknown): readonly AnyElement[] => {
    if (Array.isArray(value)) return value.flatMap(within);
    if (!isObject(value)) return [];
    if ('all' in value) return within(value.all);
    return 'block' in value && 'values' in value ? [value as AnyElement, ...within(Object.values(value))] : [];
  };
  return within(Object.values(cluster));
}

/** The choices that have the same effect as what is counted. */
const asCounted: Readonly<Record<string, string>> = {
  rack_aware: 'true',
  witness_site: '',
  arbiter: '',
  site: '',
  virtual_tpm: 'off',
};

/** These answers change the design. */
const changing: Readonly<Record<string, string>> = {
  failover_mode: 'manual',
  anti_affinity_class_names: '',
  priority: '',
  owner: '',
  host: 'N0',
};

const actions = {
  value: 'keepValue',
  choice: 'setValue',
  computers: 'noDomain',
  sites: 'setSites',
  apart: 'keepApart',
  locations: 'setLocations',
  change: 'addMemory',
} as const;

/** If no change of the design ends a question, it only has advice. */
function canBeAnswered({ form }: QuestionView): boolean {
  return form.kind !== 'change' || form.offers.length > 0;
}

// The last column has the least number of designs that each law compares. Maintenance always asks for a missing host.
describe.each([
  ['with little to spare', anyTightDesign, 60, [30, 20, 30]],
  ['with a pool in racks', anyPoolInRacks, 12, [2, 8, 8]],
  ['with equipment in no location', anyUnplacedEquipment, 12, [1, 8, 1]],
  ['with a mirror', anyMirror, 12, [2, 8, 2]],
  ['with full nodes', anyFullNodes, 12, [2, 3, 8]],
  ['with a virtual machine on no host', anyMachineWithoutHost, 12, [2, 0, 8]],
  ['of any kind', anyDesignWithTargets.map(([text]) => text), 30, [12, 10, 5]],
])('a random design %s', (_, anyText, runs, leastCompared) => {
  const cases = laws.map(([name, law], index) => [name, law, leastCompared[index] ?? runs] as const);
  it.each(cases)('stays green in %s with the cautious values, if it has no open question', (_name, law, atLeast) => {
    expectCompared(checkLaw(law, anyText, propertyRuns(runs)), atLeast);
  });

  it('gets every cautious value that is tried', () => {
    const isApplied = (text: string): void => {
      const cluster = clusterOf(text);
      for (const tried of openGuesses(cluster).flatMap((open) => guessToTry(cluster, open).alternatives ?? open)) {
        const elements = elementsOf(cautiousCluster(cluster, [tried]));
        for (const { element, attribute, value } of changesOf(cluster, tried)) {
          const copies = elements.filter(({ kind, block }) => kind === element.kind && block === element.block);
          expect(copies, `${element.kind} ${element.name}`).not.toEqual([]);
          for (const { values } of copies) expect(Reflect.get(values, attribute), attribute).toEqual(value);
        }
      }
    };
    fc.assert(fc.property(anyText, isApplied), { numRuns: propertyRuns(runs) });
  });

  it('no longer has a question that was answered', () => {
    const losesQuestion = (text: string): void => {
      const design = designOf(text);
      const today = answersOf(design.cluster);
      const { ofSurvival, ofTargets } = today;
      for (const question of [...ofSurvival, ...ofTargets].filter(canBeAnswered)) {
        const texts = present(asCounted[question.attribute] ?? changing[question.attribute]);
        const change = answerEdits(design, {
          ...question,
          action: actions[question.form.kind],
          texts,
          ...confirmingAnswer(question),
        });
        const { cluster } = editedDesign(design, 'edits' in change ? change.edits : []);
        const after = answersOf(cluster);
        const isAlike = ({ kind, attribute }: typeof question): boolean =>
          kind === question.kind && attribute === question.attribute;
        // Both answers can ask about the owners. Each then offers the change that ends its own question.
        const hasOwnOffer = (asked: readonly (typeof question)[]): boolean =>
          question.form.kind === 'change' && !asked.includes(question) && asked.some(isAlike);
        const askedAgain = [
          ...(hasOwnOffer(ofSurvival) ? [] : after.ofSurvival),
          ...(hasOwnOffer(ofTargets) ? [] : after.ofTargets),
        ]
          .filter(isAlike)
          .flatMap(({ names }) => names.filter((name) => question.names.includes(name)));
        expect(askedAgain, question.question).toEqual([]);
        if (question.attribute in changing || hasLiveMigration(cluster) !== hasLiveMigration(design.cluster)) continue;
        // A site or server that the answer declares can be lost, which is one more failure.
        const lost = after.unmetAfter(
          ({ kind, key }) => !possibleFaults(design.cluster, [kind]).some((known) => known.key === key),
        );
        const stillMet = today.met.filter((target) => !lost.includes(target));
        // The same attribute can also be the fact that an unknown target lacks.
        const newlyKnown = today.unknownWithout(question.attribute);
        // A mirror also keeps the data that one array would lose.
        const addsMirror = confirmingAnswer(question)?.action === 'setMirrored';
        const mayBeGained = (target: string): boolean =>
          newlyKnown.includes(target) || (addsMirror && !today.met.includes(target));
        const met = after.met.filter((target) => !mayBeGained(target));
        expect([after.survives, met], question.question).toEqual([today.survives, stillMet]);
      }
    };
    fc.assert(fc.property(anyText, losesQuestion), { numRuns: propertyRuns(runs / 2) });
  });
});

const examples = path.resolve(import.meta.dirname, '../../../examples');

describe.each(readdirSync(examples).filter((file) => file.endsWith('.hacluster')))('%s', (file) => {
  it.each(laws)('stays green in %s with the cautious values', (_name, staysGreen) => {
    const text = fc.constant(readFileSync(path.join(examples, file), 'utf8'));
    checkLaw(staysGreen, text, 1);
  });
});
