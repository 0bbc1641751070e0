import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { sizeCluster, sizingRequest } from '../../../src/analysis/capacity/sizing';
import { FailureSimulator } from '../../../src/analysis/failures/simulator';
import { simulationFindings } from '../../../src/analysis/rules/rules';
import { findCounterexample } from '../../../src/analysis/tolerance/verify';
import { checkDesign } from '../../../src/checks/check';
import { sizeUnits } from '../../../src/language/schema/units';
import { runToEnd } from '../../../src/util/slices';
import { clusterOf, designOf } from '../../support/design';
import { hasFixedCases, propertyRuns } from '../../support/property-runs';

const machine = fc.record({
  memoryGb: fc.constantFrom(2, 4, 8, 16, 24),
  demandGb: fc.constantFrom(0, 0, 5, 20),
  processors: fc.constantFrom(1, 2, 4, 8),
  diskGb: fc.constantFrom(100, 500, 2000),
});

const inventory = fc.record({
  machines: fc.array(machine, { minLength: 1, maxLength: 16, size: 'max' }),
  failures: fc.constantFrom(1, 1, 2),
  ratio: fc.constantFrom(1, 2, 8),
  nodeGb: fc.constantFrom(96, 128, 256),
  processors: fc.constantFrom(8, 16, 32),
  drives: fc.constantFrom<number | undefined>(undefined, 4, 8),
  cacheTb: fc.constantFrom(0, 2),
  resiliency: fc.constantFrom('', 'resiliency = three_way_mirror', 'resiliency = dual_parity'),
});

type Inventory = typeof inventory extends fc.Arbitrary<infer T> ? T : never;

/** Writes the design with a number of nodes, and with all virtual machines and their volume larger by `growth` per cent. */
function designText(plan: Inventory, nodes: number, growth: number): string {
  const grown = (gb: number): string => `${Math.ceil(gb * 1024 * (1 + growth / 100))}MB`;
  const volumeGb = plan.machines.reduce(
    (sum, { diskGb, memoryGb, demandGb }) => sum + diskGb + Math.max(memoryGb, demandGb * 1.2),
    0,
  );
  const pool = `kind = storage_spaces_direct  drives = ${plan.drives ?? 0}  drive_size = 2TB  cache_size = ${plan.cacheTb}TB`;
  return [
    `cluster C { version = "2025"  tolerates = ${plan.failures}  processor_ratio = ${plan.ratio}  quorum { witness = "cloud" } }`,
    'network LAN\nnetwork HB { role = cluster }',
    `defaults { node { memory = ${plan.nodeGb}GB  memory_reserve = 8GB  processors = ${plan.processors} } }`,
    ...Array.from({ length: nodes }, (_, index) => `node N${index}`),
    `storage S { ${plan.drives ? pool : ''} }`,
    `disk V { storage = S  size = ${grown(volumeGb)}  ${plan.drives ? plan.resiliency : ''}  shared_volume = true  volume "C:\\ClusterStorage\\V" }`,
    ...plan.machines.map(({ memoryGb, demandGb, processors, diskGb }, index) => {
      const demand = demandGb > 0 ? `maximum_memory = 1TB  memory_demand = ${grown(demandGb)}` : '';
      const vhd = `vhd "C:\\ClusterStorage\\V\\${index}.vhdx" { size = ${grown(diskGb)} }`;
      return `group M${index} { virtual_machine M${index} { memory = ${grown(memoryGb)}  ${demand}  processors = ${processors}  ${vhd} } }`;
    }),
  ].join('\n');
}

/** Returns the errors of `check`, its findings about sizes, and the failure that `verify` finds. */
function problemsOf(text: string, failures: number): readonly string[] {
  const design = designOf(text);
  const found = checkDesign(design);
  const isAboutSize = /^capacity\/(processors|rule-misses)|overfull|not-tolerant/;
  const codes = [...found, ...runToEnd(simulationFindings(design, found))]
    .filter(({ code, severity }) => severity === 'error' || isAboutSize.test(code))
    .map(({ code }) => code);
  return runToEnd(findCounterexample(new FailureSimulator(design.cluster), failures)) ? [...codes, 'verify'] : codes;
}

describe('a cluster that is built to the answer of capacity', () => {
  it('passes check and verify, before and after its growth, and would not with one node or drive fewer', () => {
    const limits = new Set<string | undefined>();
    fc.assert(
      fc.property(inventory, fc.constantFrom(0, 0, 25, 50), (plan, growth) => {
        const cluster = clusterOf(designText(plan, 4, 0));
        const { count, shortage, totals, addedDrives } = runToEnd(
          sizeCluster(cluster, sizingRequest(cluster, { growth, freeSpace: 0 })),
        ).needed;
        const diskGb = plan.machines.reduce((sum, one) => sum + one.diskGb, 0);
        expect(totals.provisioned).toBe(diskGb * (1 + growth / 100) * sizeUnits.GB);
        if (count === undefined) return;
        limits.add(shortage?.kind);
        const drives = addedDrives[0]?.needed;
        const ordered = { ...plan, drives: drives ?? plan.drives };
        if (drives !== undefined) {
          limits.add('drives');
          expect(problemsOf(designText({ ...plan, drives: drives - 1 }, count, growth), plan.failures)).not.toEqual([]);
        }
        for (const text of new Set([designText(ordered, count, 0), designText(ordered, count, growth)]))
          expect(problemsOf(text, plan.failures), text).toEqual([]);
        const fewer = designText(plan, count - 1, 0);
        // Fewer nodes would change the default resiliency, which `check` accepts.
        const isForDefault = shortage?.kind === 'volume' && plan.resiliency === '';
        if (growth === 0 && shortage && !isForDefault) expect(problemsOf(fewer, plan.failures), fewer).not.toEqual([]);
      }),
      { numRuns: propertyRuns(40) },
    );
    if (hasFixedCases) expect([...limits]).toEqual(expect.arrayContaining(['memory', 'processors', 'pool', 'drives']));
  });
});
