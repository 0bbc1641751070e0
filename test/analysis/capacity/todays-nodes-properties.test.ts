import fc from 'fast-check';
import { expect, it } from 'vitest';
import { createLimitFinder } from '../../../src/analysis/capacity/limit';
import { findUnmetTargets } from '../../../src/analysis/capacity/missed-targets';
import { resourceShortages } from '../../../src/analysis/capacity/resources';
import { areNodesEnough, explainSizing, smallestPurchase } from '../../../src/analysis/capacity/sizing';
import { demandTotalsOf, withGrownMemory } from '../../../src/analysis/capacity/totals';
import { FailureSimulator } from '../../../src/analysis/failures/simulator';
import { withOwners } from '../../../src/analysis/variants/with-owners';
import { sizeUnits } from '../../../src/language/schema/units';
import type { Cluster } from '../../../src/model/cluster';
import { processorLimitOf } from '../../../src/model/processors';
import { runToEnd } from '../../../src/util/slices';
import { clusterOf } from '../../support/design';
import { hasFixedCases, propertyRuns } from '../../support/property-runs';

interface Hardware {
  readonly nodes: readonly { readonly gb: number; readonly reserve: number; readonly cores: number }[];
  readonly drives: number;
}

const anyNode = fc.record({
  gb: fc.constantFrom(64, 96, 128, 256),
  reserve: fc.constantFrom(4, 16),
  cores: fc.constantFrom(4, 8, 16),
});

const anyHardware = fc.record({
  nodes: fc.oneof(
    fc.array(anyNode, { minLength: 2, maxLength: 4 }),
    anyNode.map((node) => [node, node, node]),
  ),
  drives: fc.constantFrom(4, 6, 10),
});

const anyMachine = fc.record({
  gb: fc.constantFrom(8, 16, 24, 40),
  processors: fc.constantFrom(2, 4, 10),
  priority: fc.constantFrom('low', 'medium', 'high'),
});

/** A design as a function of its hardware. */
const anyLoad = fc
  .record({
    machines: fc.array(anyMachine, { minLength: 2, maxLength: 8 }),
    growth: fc.constantFrom(0, 25, 60),
    tier: fc.constantFrom('', 'tier Gold { rto = 6m }\ndefaults { group { tier = Gold } }'),
    hasOwners: fc.boolean(),
  })
  .map(
    ({ machines, growth, tier, hasOwners }) =>
      ({ nodes, drives }: Hardware) =>
        [
          `cluster C { growth = ${growth}  processors_per_core = 4  quorum { witness = "cloud" } }`,
          tier,
          ...nodes.map(
            ({ gb, reserve, cores }, at) =>
              `node N${at} { memory = ${gb}GB  memory_reserve = ${reserve}GB  cores = ${cores} }`,
          ),
          `storage S { kind = storage_spaces_direct  drives = ${drives}  drive_size = 2TB }`,
          'disk V { storage = S  shared_volume = true  volume "C:/ClusterStorage/V" }',
          ...machines.map(
            ({ gb, processors, priority }, at) =>
              `group V${at} { ${hasOwners && !tier ? `owner = N${at % 2}` : ''}  priority = ${priority}  virtual_machine V${at} { memory = ${gb}GB  processors = ${processors}  vhd "C:/ClusterStorage/V/${at}.vhdx" { size = 800GB } } }`,
          ),
        ].join('\n'),
  );

function hardwareOf({ nodes, storages }: Cluster): Hardware {
  return {
    nodes: nodes.all.map(({ values: { memory = 0, memory_reserve, cores = 0 } }) => ({
      gb: memory / sizeUnits.GB,
      reserve: memory_reserve / sizeUnits.GB,
      cores,
    })),
    drives: storages.all[0]?.values.drives ?? 0,
  };
}

/** Tests the nodes of a design as they are written, without any search. `today` has the targets to meet. */
function passes(cluster: Cluster, today: Cluster | undefined): boolean {
  const tolerance = { failures: 1, kinds: ['node'] } as const;
  const growth = cluster.settings?.values.growth ?? 0;
  const totals = demandTotalsOf(cluster, { growth, freeSpace: 20 });
  if (resourceShortages(cluster, totals, { ...tolerance, ...processorLimitOf(cluster) }).length > 0) return false;
  const unplaced = withOwners(cluster, () => undefined);
  return [unplaced, withGrownMemory(unplaced, growth)].every(
    (variant) =>
      !runToEnd(createLimitFinder(tolerance)(variant)) &&
      (!today || runToEnd(findUnmetTargets({ today, kinds: undefined }, new FailureSimulator(variant))).length === 0),
  );
}

it('orders nothing more if today’s nodes pass, and otherwise nodes that do', () => {
  const seen = new Set<boolean>();
  fc.assert(
    fc.property(anyLoad, anyHardware, (textWith, hardware) => {
      const text = textWith(hardware);
      const today = clusterOf(text);
      const sizing = runToEnd(explainSizing(clusterOf(text)));
      const { count, built, lostTargets } = smallestPurchase(sizing);
      const isEnough = passes(today, today);
      seen.add(isEnough);
      expect(areNodesEnough(sizing), text).toBe(isEnough && !sizing.limit);
      if (isEnough) expect(hardwareOf(built), text).toEqual(hardware);
      else if (count !== undefined) {
        const ordered = clusterOf(textWith(hardwareOf(built)));
        expect(passes(ordered, lostTargets.length === 0 ? today : undefined), text).toBe(true);
      }
    }),
    { numRuns: propertyRuns(40) },
  );
  if (hasFixedCases) expect(seen.size).toBe(2);
});
