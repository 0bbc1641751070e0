import { describe, expect, it } from 'vitest';
import {
  defaultResiliency,
  serversOf,
  volumeSurvives,
  whyResiliencyUnsupported,
  type PoolServers,
  type Resiliency,
} from '../../src/model/pools';
import { clusterOf } from '../support/design';

/** Creates a pool with the nodes A, B, C and so on. Each character of `racks` is the rack of one node. */
function poolOf(count: number, racks = '', version = '2025'): PoolServers {
  const nodes = ['A', 'B', 'C', 'D', 'E', 'F'].slice(0, count).map((name, index) => {
    const rack = racks.charAt(index).trim();
    return `node ${name} { memory = 8GB ${rack === '' ? '' : `rack = ${rack}`} }`;
  });
  const declared = ['W', 'X', 'Y', 'Z'].filter((rack) => racks.includes(rack)).map((rack) => `rack ${rack} { }`);
  const head = `cluster C { version = "${version}" }\nstorage Pool { kind = storage_spaces_direct }`;
  const cluster = clusterOf([head, ...declared, ...nodes].join('\n'));
  const [pool] = cluster.storages.all;
  if (!pool) throw new Error('no pool');
  return serversOf(cluster, pool);
}

describe('volumes of Storage Spaces Direct', () => {
  it.each<readonly [Resiliency, pool: PoolServers, survived: string, lost: string]>([
    ['two_way_mirror', poolOf(2), 'A B', 'AB'],
    ['two_way_mirror', poolOf(4), 'A D', 'AB CD'],
    ['three_way_mirror', poolOf(5), 'AB CE', 'ABC'],
    ['nested_two_way_mirror', poolOf(2), 'A B', 'AB'],
    ['mirror_accelerated_parity', poolOf(2), 'A', 'AB'],
    ['mirror_accelerated_parity', poolOf(4), 'AB', 'ABC'],
    ['dual_parity', poolOf(4), 'AD', 'ABC'],
    // Each rack has one or two copies of all data.
    ['two_way_mirror', poolOf(4, 'XXYY'), 'AB CD A', 'AC ABD'],
    ['three_way_mirror', poolOf(4, 'XXYY'), 'AB CD AC', 'ABC BCD'],
    ['four_copies', poolOf(4, 'XXYY'), 'AB CD AC ABC BCD', 'ABCD'],
    ['four_copies', poolOf(6, 'XXXYYY'), 'ABC ABCD ADE', 'ABDE ABCDE'],
    ['two_way_mirror', poolOf(2, 'XY'), 'A B', 'AB'],
    // Three racks count instead of servers, unless they are too few or a server is in none.
    ['two_way_mirror', poolOf(6, 'XXYYZZ', '2016'), 'AB EF', 'AC'],
    ['three_way_mirror', poolOf(6, 'XXYYZZ'), 'ABC ABCD AF', 'ACE'],
    ['dual_parity', poolOf(6, 'XXYYZZ'), 'AB AC', 'ABC'],
    ['dual_parity', poolOf(6, 'WWXXYZ'), 'ABCD', 'AEF'],
    ['three_way_mirror', poolOf(6, 'XXYYZ'), 'AB', 'ABC'],
  ])('%s: %#', (resiliency, pool, survived, lost) => {
    const after = (servers: string): boolean => volumeSurvives(resiliency, pool, ({ name }) => servers.includes(name));
    expect(survived.split(' ').filter((servers) => !after(servers))).toEqual([]);
    expect(lost.split(' ').filter(after)).toEqual([]);
  });

  it.each<readonly [what: string, pool: PoolServers, expected: Resiliency]>([
    ['two servers', poolOf(2), 'two_way_mirror'],
    ['three servers', poolOf(3), 'three_way_mirror'],
    ['two racks', poolOf(4, 'XXYY'), 'four_copies'],
    ['two racks with one server each', poolOf(2, 'XY'), 'two_way_mirror'],
    ['two racks before 2025', poolOf(4, 'XXYY', '2022'), 'three_way_mirror'],
    ['three racks', poolOf(4, 'XXYZ'), 'three_way_mirror'],
    ['a server in no rack', poolOf(4, 'XXY'), 'three_way_mirror'],
  ])('with %s have the default %#', (_, pool, expected) => {
    expect(defaultResiliency(pool)).toBe(expected);
    expect(whyResiliencyUnsupported(expected, pool)).toBeUndefined();
  });

  it.each<readonly [Resiliency, pool: PoolServers, reason: string | undefined]>([
    ['three_way_mirror', poolOf(2), 'at least 3 servers'],
    ['nested_two_way_mirror', poolOf(3), 'exactly 2 servers'],
    ['mirror_accelerated_parity', poolOf(3), '2 servers, or at least 4'],
    ['dual_parity', poolOf(4, 'XXYY'), 'only mirrors'],
    ['four_copies', poolOf(4), 'two racks'],
    ['three_way_mirror', poolOf(4, 'XXYY'), undefined],
  ])('cannot be a %s: %#', (resiliency, pool, reason) => {
    if (reason === undefined) expect(whyResiliencyUnsupported(resiliency, pool)).toBeUndefined();
    else expect(whyResiliencyUnsupported(resiliency, pool)).toContain(reason);
  });
});
