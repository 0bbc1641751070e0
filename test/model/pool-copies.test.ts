import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { allCopies, volumeHealth, volumeWorks, type LackingCopies } from '../../src/model/pool-copies';
import { poolsOf, type Resiliency } from '../../src/model/pools';
import { clusterOf } from '../support/design';
import { propertyRuns } from '../support/property-runs';

const resiliencies: readonly Resiliency[] = [
  'two_way_mirror',
  'three_way_mirror',
  'nested_two_way_mirror',
  'mirror_accelerated_parity',
  'dual_parity',
  'four_copies',
];

/** The nodes in each rack. A single number is a pool without racks. */
const layouts = [[1], [2], [3], [4], [7], [16], [1, 1], [2, 2], [1, 3], [4, 4], [1, 1, 1], [2, 2, 2], [1, 2, 3, 4]];

const pools = layouts.flatMap((sizes) => {
  const racks = sizes.flatMap((size, rack) => Array<string>(size).fill(sizes.length > 1 ? `rack = R${rack}` : ''));
  const cluster = clusterOf(
    [
      'cluster C { version = "2025" }',
      ...sizes.map((_, rack) => `rack R${rack}`),
      ...racks.map((rack, index) => `node N${index} { ${rack} }`),
      'storage Pool { kind = storage_spaces_direct }',
    ].join('\n'),
  );
  return poolsOf(cluster, cluster.nodes.all);
});

const anyState = fc.record({
  pool: fc.constantFrom(...pools),
  resiliency: fc.constantFrom(...resiliencies),
  counts: fc.array(fc.constantFrom(0, 0, 0, 1, 1, 2, allCopies), { minLength: 16, maxLength: 16 }),
});

describe('a volume in any state of a pool', () => {
  it('never becomes available by one more lacking copy, and names the nodes in which that stops it', () => {
    fc.assert(
      fc.property(anyState, ({ pool, resiliency, counts }) => {
        const lacking: LackingCopies = (server) => counts[pool.servers.indexOf(server)] ?? 0;
        const works = volumeWorks(resiliency, pool, lacking);
        const { criticalNodes } = volumeHealth(resiliency, pool, lacking);
        for (const next of pool.servers) {
          const worksWith = (more: number): boolean =>
            volumeWorks(resiliency, pool, (server) => lacking(server) + (server === next ? more : 0));
          expect(works || !worksWith(1)).toBe(true);
          expect(worksWith(1) || !worksWith(allCopies)).toBe(true);
          if (works) expect(criticalNodes.includes(next.name)).toBe(!worksWith(1));
        }
      }),
      { numRuns: propertyRuns(1000) },
    );
  });
});
