import { describe, expect, it } from 'vitest';
import { sizeUnits } from '../../src/language/schema/units';
import { footprintFactor, missingSpace, poolSpace, poolsWithReplicas } from '../../src/model/pool-space';
import type { Resiliency } from '../../src/model/pools';
import { clusterOf } from '../support/design';

/** Returns raw space, reserve, footprint, usable and missing space in TB. `volumes`: the resiliency of each volume of 12 TB. */
function stepsTb(nodes: number, volumes: readonly Resiliency[], racks = ''): readonly number[] {
  const cluster = clusterOf(
    [
      'cluster C { version = "2025" }',
      ...Array.from(
        { length: nodes },
        (_, index) => `node N${index} { memory = 64GB  ${racks && `rack = ${racks.charAt(index)}`} }`,
      ),
      ...Array.from(new Set(racks), (rack) => `rack ${rack}`),
      'storage Pool { kind = storage_spaces_direct  drives = 16  drive_size = 2TB  drive_type = hdd  cache_size = 3TB }',
      ...volumes.map(
        (resiliency, index) => `disk V${index} { storage = Pool  size = 12TB  resiliency = ${resiliency} }`,
      ),
    ].join('\n'),
  );
  return poolsWithReplicas(cluster)
    .flatMap((pool) => poolSpace(pool) ?? [])
    .flatMap((space) => [space.raw, space.reserve, space.footprint, space.usable, missingSpace(space)])
    .map((bytes) => bytes / sizeUnits.TB);
}

describe('the space of a pool', () => {
  it.each<readonly [string, number, readonly Resiliency[], readonly number[]]>([
    [
      'the example of "Plan volumes" is exactly full',
      4,
      ['three_way_mirror', 'three_way_mirror', 'dual_parity', 'dual_parity'],
      [128, 8, 120, 48, 0],
    ],
    ['two nodes reserve two drives, and mirror twice', 2, [], [64, 4, 0, 30, -60]],
    ['more than four nodes still reserve four drives', 7, ['three_way_mirror'], [224, 8, 36, 72, -180]],
  ])('%s', (_, nodes, volumes, expected) => {
    expect(stepsTb(nodes, volumes)).toEqual(expected);
  });

  it.each<readonly [racks: string, Resiliency, footprint: number]>([
    ['AABBCC', 'three_way_mirror', 36],
    // Each rack has one copy, so one node of A stays empty.
    ['AABC', 'three_way_mirror', 48],
    ['AABC', 'two_way_mirror', 24],
    ['AAAABC', 'two_way_mirror', 36],
    ['AABB', 'four_copies', 48],
    ['AAB', 'two_way_mirror', 36],
    ['AAB', 'three_way_mirror', 36],
    ['AAAB', 'three_way_mirror', 48],
    // Eight servers alone would need 18 TB.
    ['AABBCCDD', 'dual_parity', 24],
  ])('in the racks %s, a %s of 12 TB takes %i TB', (racks, resiliency, footprint) => {
    expect(stepsTb(racks.length, [resiliency], racks)[2]).toBe(footprint);
  });

  it.each<
    readonly [Resiliency, servers: number, drives: number, isAllFlash: boolean, mirrorShare: number, percent: number]
  >([
    ['two_way_mirror', 2, 4, true, 0, 50],
    ['three_way_mirror', 3, 4, true, 0, 33.3],
    ['nested_two_way_mirror', 2, 4, true, 0, 25],
    ['four_copies', 4, 4, true, 0, 25],
    ['dual_parity', 6, 4, false, 0, 50],
    ['dual_parity', 7, 4, false, 0, 66.7],
    ['dual_parity', 11, 4, false, 0, 66.7],
    ['dual_parity', 12, 4, false, 0, 72.7],
    ['dual_parity', 8, 4, true, 0, 66.7],
    ['dual_parity', 9, 4, true, 0, 75],
    ['dual_parity', 16, 4, true, 0, 80],
    ['mirror_accelerated_parity', 4, 4, true, 0.2, 45.5],
    ['mirror_accelerated_parity', 2, 4, true, 0.2, 34.1],
    ['mirror_accelerated_parity', 2, 7, true, 0.2, 37.5],
    ['mirror_accelerated_parity', 2, 12, true, 0.2, 37.5],
  ])(
    '%s on %i servers with %i drives (all flash: %s, mirrored: %d) has an efficiency of %d per cent',
    (resiliency, servers, drives, isAllFlash, share, percent) => {
      expect(100 / footprintFactor(resiliency, { servers, drives, isAllFlash }, share)).toBeCloseTo(percent, 1);
    },
  );

  it('gives the volume of 100 GB in "Nested resiliency" a footprint of 256 GB', () => {
    expect(
      100 * footprintFactor('mirror_accelerated_parity', { servers: 2, drives: 6, isAllFlash: true }, 0.1),
    ).toBeCloseTo(256);
  });
});
