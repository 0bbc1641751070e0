import fc from 'fast-check';
import { expect, it } from 'vitest';
import { findAlternatives } from '../../../src/analysis/capacity/alternatives';
import { drivesInEachNode } from '../../../src/analysis/capacity/drives';
import { hostsNeeded } from '../../../src/analysis/capacity/hosts-needed';
import { keepsAll } from '../../../src/analysis/capacity/purchase';
import { sizingRequest, type SizingChoices } from '../../../src/analysis/capacity/sizing';
import { sizeUnits } from '../../../src/language/schema/units';
import { serverMemoryGb } from '../../../src/model/memory';
import { minimumDrives } from '../../../src/model/pool-space';
import { runToEnd } from '../../../src/util/slices';
import { clusterOf } from '../../support/design';
import { hasFixedCases, propertyRuns } from '../../support/property-runs';

const anyMachine = fc.record({
  gb: fc.constantFrom(8, 24, 48, 100, 180, 300),
  processors: fc.constantFrom(4, 16, 24, 32, 40),
  tb: fc.integer({ min: 1, max: 4 }),
  priority: fc.constantFrom('medium', 'medium', 'high', 'low'),
});

/** A design whose load needs nodes of several sizes, as a function of the drives that its pool states. */
const anyLoad = fc
  .record({
    machines: fc.array(anyMachine, { minLength: 4, maxLength: 10 }),
    nodes: fc.integer({ min: 2, max: 4 }),
    layout: fc.constantFrom('pool', 'pool', 'san', 'sites'),
    growth: fc.constantFrom(0, 0, 25),
    quorum: fc.constantFrom('quorum { witness = "cloud" }', ''),
    tier: fc.constantFrom('', 'tier Gold { rto = 6m  rpo = 0s }\ndefaults { group { tier = Gold } }'),
  })
  .map(({ machines, nodes, layout, growth, quorum, tier }) => (drives: number | undefined) => {
    const pool = `kind = storage_spaces_direct  drive_size = 2TB  ${drives ? `drives = ${drives}` : ''}`;
    return [
      `cluster C { version = "2025"  growth = ${growth}  ${quorum} }`,
      tier,
      layout === 'sites' ? 'site S0\nsite S1' : '',
      ...Array.from(
        { length: nodes },
        (_, at) => `node N${at} { memory = 768GB  cores = 24  ${layout === 'sites' ? `site = S${at % 2}` : ''} }`,
      ),
      `storage S { ${layout === 'pool' ? pool : ''} }`,
      'disk V { storage = S  shared_volume = true  volume "C:/ClusterStorage/V" }',
      ...machines.map(
        ({ gb, processors, tb, priority }, at) =>
          `group V${at} { priority = ${priority}  virtual_machine V${at} { memory = ${gb}GB  processors = ${processors}  vhd "C:/ClusterStorage/V/${at}.vhdx" { size = ${tb}TB } } }`,
      ),
    ].join('\n');
  });

it('no alternative still passes with the next smaller size of memory, cores or drives', () => {
  const tried = new Set<string>();
  fc.assert(
    fc.property(anyLoad, fc.constantFrom(undefined, 4, 12), (textWith, stated) => {
      // Read twice, so that the check shares no runs with the search.
      const cluster = clusterOf(textWith(stated));
      for (const alternative of runToEnd(findAlternatives(clusterOf(textWith(stated)), {}))) {
        const { count = 0, built } = alternative;
        const { memory, cores = 0 } = alternative.node;
        const passesWith = (change: SizingChoices, design = cluster): boolean => {
          for (const name of Object.keys(change)) tried.add(name);
          const answer = runToEnd(
            hostsNeeded(design, sizingRequest(design, { memory, cores, isNew: true, ...change })),
          );
          return (answer.count ?? Infinity) <= count && (keepsAll(answer) || !keepsAll(alternative));
        };
        const lessGb = serverMemoryGb.findLast((gb) => gb * sizeUnits.GB < memory);
        const fewerCores = cores > 16 ? cores - 4 : undefined;
        const drives = drivesInEachNode(built) ?? 0;
        const passes = {
          asOffered: passesWith({}),
          memory: lessGb !== undefined && passesWith({ memory: lessGb * sizeUnits.GB }),
          cores: fewerCores !== undefined && passesWith({ cores: fewerCores }),
          drives: drives > minimumDrives && passesWith({ keepsDrives: true }, clusterOf(textWith(drives - 1))),
        };
        const offer = `${count} nodes of ${memory / sizeUnits.GB} GB and ${cores} cores for\n${textWith(stated)}`;
        expect(passes, offer).toEqual({ asOffered: true, memory: false, cores: false, drives: false });
      }
    }),
    { numRuns: propertyRuns(8) },
  );
  if (hasFixedCases) expect(tried).toEqual(new Set(['memory', 'cores', 'keepsDrives']));
});
