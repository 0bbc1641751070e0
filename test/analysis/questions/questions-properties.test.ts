import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { withValues } from '../../../src/checks/edits/new-blocks';
import type { Design } from '../../../src/model/design';
import { isSqlServer } from '../../../src/model/elements';
import { bytesPerMb, recommendedReserve } from '../../../src/model/memory';
import { isPool } from '../../../src/model/pools';
import { type AnyElement, isStated } from '../../../src/model/stated';
import { answerEdits } from '../../../src/server/features/questions';
import { present } from '../../../src/util/arrays';
import { designOf, editedDesign } from '../../support/design';
import { propertyRuns } from '../../support/property-runs';
import { answersOf, guessingDesign, type GuessingOptions, poolInRacks } from '../../support/questions';
import { anyDesignWithTargets } from '../laws/any-targets';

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
    { domain: '' },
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

/** Writes the cautious values of the manual into the text. It does not read the table of guesses. */
function withCautiousText(design: Design): Design {
  const { cluster } = design;
  const { nodes, virtualMachines, workloads, resources, storages, disks } = cluster;
  const write = (element: AnyElement, values: Record<string, string>) =>
    withValues(
      element,
      Object.fromEntries(Object.entries(values).filter(([name]) => !isStated(cluster, element, name))),
    );
  const size = (bytes: number): string => `${bytes / bytesPerMb}MB`;
  return editedDesign(design, [
    ...nodes.all.flatMap((node) =>
      write(node, {
        boot_time: '5m',
        memory_reserve: size(Math.max(node.values.memory_reserve, recommendedReserve(node.values.memory ?? 0))),
      }),
    ),
    ...virtualMachines.all.flatMap((machine) => {
      const { memory = 0, maximum_memory = 0 } = machine.values;
      const demand = maximum_memory > memory && { memory_demand: size(Math.min(2 * memory, maximum_memory)) };
      const tpm = machine.values.guest_os === 'Windows 11' && { virtual_tpm: 'local' };
      return write(machine, { boot_time: '3m', reconnect_time: '80m', ...demand, ...tpm });
    }),
    ...(cluster.quorum?.values.witness?.text.includes('Files') ? present(cluster.settings) : []).flatMap((settings) =>
      write(settings, { witness_site: 'East' }),
    ),
    ...(cluster.groups.get('web') && cluster.sites.get('west') ? present(cluster.settings) : []).flatMap((settings) =>
      write(settings, { domain_controllers: '[WEB]' }),
    ),
    ...storages.all
      .filter(isPool)
      .filter(() => disks.all.every(({ values }) => values.resiliency !== 'four_copies'))
      .flatMap((pool) => write(pool, { rack_aware: 'false' })),
    ...workloads.all.flatMap((workload) => write(workload, { online_time: '2m' })),
    ...resources.all.filter(isSqlServer).flatMap((instance) => write(instance, { online_time: '1m' })),
    ...resources.all
      .filter(({ kind }) => kind === 'network_name')
      .flatMap((name) => write(name, { reconnect_time: '20m' })),
  ]);
}

/** The choices that have the same effect as what is counted. */
const asCounted: Readonly<Record<string, string>> = { rack_aware: 'true', witness_site: '', virtual_tpm: 'off' };

describe.each([
  ['with little to spare', anyTightDesign, 120],
  ['with a pool in racks', anyPoolInRacks, 16],
  ['of any kind', anyDesignWithTargets.map(([text]) => text), 20],
])('a random design %s', (_, anyText, runs) => {
  it('stays green with the cautious values, if it has no open question', () => {
    const staysGreen = (text: string): void => {
      const design = designOf(text);
      const today = answersOf(design.cluster);
      const cautious = answersOf(withCautiousText(design).cluster);
      if (today.survives && today.ofSurvival.length === 0) expect(cautious.survives).toBe(true);
      if (today.ofTargets.length === 0) expect(cautious.met).toEqual(expect.arrayContaining(today.met));
    };
    fc.assert(fc.property(anyText, staysGreen), { numRuns: propertyRuns(runs) });
  });

  it('no longer has a question that was answered', () => {
    const losesQuestion = (text: string): void => {
      const design = designOf(text);
      const actions = { value: 'keepValue', choice: 'setValue', computers: 'noDomain', sites: 'setSites' } as const;
      const today = answersOf(design.cluster);
      for (const question of [...today.ofSurvival, ...today.ofTargets]) {
        const texts = present(asCounted[question.attribute]);
        const change = answerEdits(design, { ...question, action: actions[question.form.kind], texts });
        const after = answersOf(editedDesign(design, 'edits' in change ? change.edits : []).cluster);
        const askedAgain = [...after.ofSurvival, ...after.ofTargets]
          .filter(({ kind, attribute }) => kind === question.kind && attribute === question.attribute)
          .flatMap(({ names }) => names.filter((name) => question.names.includes(name)));
        expect(askedAgain).toEqual([]);
        expect([after.survives, after.met]).toEqual([today.survives, today.met]);
      }
    };
    fc.assert(fc.property(anyText, losesQuestion), { numRuns: propertyRuns(runs / 2) });
  });
});
