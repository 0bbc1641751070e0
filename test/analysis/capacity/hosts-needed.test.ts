import { describe, expect, it } from 'vitest';
import { hostsNeeded, isForQuorum, smallestHostMb } from '../../../src/analysis/capacity/hosts-needed';
import { mbPerGb } from '../../../src/model/memory';
import { runToEnd } from '../../../src/util/slices';
import { clusterOf } from '../../support/design';
import { smallDesign } from '../small-design';

const pool = (resiliency: string, nodes = ''): string => `storage S { kind = storage_spaces_direct  ${nodes} }
disk V { storage = S  shared_volume = true  resiliency = ${resiliency}  volume "C:\\ClusterStorage\\V" }
group VM { virtual_machine VM { memory = 8GB  vhd "C:\\ClusterStorage\\V\\vm.vhdx" } }`;

const apart = smallDesign(4, ['4@H1', '4@H2', '4@H3'])
  .replaceAll('owner =', 'anti_affinity_class_names = ["A"]  owner =')
  .replace('quorum', 'cluster_enforced_anti_affinity = true  quorum');

const onSan = (name: string): string =>
  `disk ${name} { storage = SAN  volume "${name}:" }
group ${name} { physical_disk ${name}  virtual_machine VM-${name} { memory = 40GB  vhd "${name}:\\vm.vhdx"  depends_on = ${name} } }`;

describe('hostsNeeded', () => {
  it.each<readonly [string, string, failures: number, count: number | undefined, shortage: string | undefined]>([
    ['one, and one in reserve', smallDesign(3, ['10', '10']), 1, 2, undefined],
    ['as many as the sum needs', smallDesign(3, ['30', '30', '30']), 1, 3, 'memory'],
    ['no reserve', smallDesign(3, ['40', '40', '40']), 0, 3, 'failure: memory'],
    ['as the cluster places them', smallDesign(3, ['24@H1', '24@H1', '40@H2']), 1, 4, 'failure: memory'],
    ['one is larger than a node', smallDesign(3, ['70']), 1, undefined, 'failure: memory'],
    ['quorum', smallDesign(3, ['8']), 2, 4, 'failure: quorum'],
    ['enforced anti-affinity', apart, 1, 4, 'failure: affinity'],
    ['a volume needs servers', smallDesign(4, [], pool('dual_parity')), 1, 4, 'volume'],
    ['a two-way mirror and two failures', smallDesign(4, [], pool('two_way_mirror')), 2, undefined, 'failure: disk'],
    [
      'possible owners are kept',
      smallDesign(
        4,
        [],
        ['H1, H2', 'H3, H4']
          .map((owners, at) => `group G${at} { file_server F${at} { possible_owners = [${owners}] } }`)
          .join('\n'),
      ),
      1,
      4,
      'named',
    ],
    [
      'further nodes get the paths of the present ones',
      smallDesign(2, [], ['storage SAN { nodes = [H1, H2] }', onSan('E'), onSan('F')].join('\n')),
      1,
      3,
      'memory',
    ],
  ])('%s', (_, text, failures, count, why) => {
    const needed = runToEnd(hostsNeeded(clusterOf(text), 64 * mbPerGb, failures));
    const { shortage } = needed;
    expect([needed.count, shortage?.kind === 'failure' ? `failure: ${shortage.limit.why}` : shortage?.kind]).toEqual([
      count,
      why,
    ]);
    expect(isForQuorum(needed)).toBe(why === 'failure: quorum');
  });

  it('finds the smallest memory with the placement of the cluster, not with the best one', () => {
    const cluster = clusterOf(smallDesign(3, ['16', '16', '32']));
    const needed = runToEnd(hostsNeeded(cluster, 64 * mbPerGb, 1));
    expect([needed.count, runToEnd(smallestHostMb(cluster, needed))]).toEqual([3, 51 * mbPerGb]);
  });
});
