/** The rule `storage/too-few-racks`, explained in docs/rules/storage/too-few-racks.md. */

import type { Cluster } from '../../../model/cluster';
import type { Disk } from '../../../model/elements';
import { defaultResiliency, isInTwoRacks, isPool, lacksRacks, serversOf } from '../../../model/pools';
import { ofEach } from '../../../util/arrays';
import { disksIn } from '../../queries/elements';
import { writtenValueOf } from '../../queries/syntax';
import type { DeclarationRule, Found } from '../../rule';

/** Finds three-way mirrors in a pool whose servers are in two racks, and parity in three. */
export const tooFewRacks: DeclarationRule = {
  code: 'storage/too-few-racks',
  severity: 'warning',
  about: ['disk'],
  oncePerPlace: true,
  check: (bound, { cluster }) => ofEach(disksIn(bound), (disk) => inTooFewRacks(cluster, disk)),
};

function inTooFewRacks(cluster: Cluster, disk: Disk): readonly Found[] {
  const storage = cluster.storages.get(disk.values.storage?.key);
  if (!storage || !isPool(storage)) return [];
  const pool = serversOf(cluster, storage);
  const resiliency = disk.values.resiliency ?? defaultResiliency(pool);
  const place = writtenValueOf(disk, 'resiliency');
  if (lacksRacks(resiliency, pool)) {
    const message = `Disk ${disk.name} has parity, which needs four fault domains, but pool ${storage.name} is in three racks.`;
    const detail = 'Windows will probably refuse to create it. Use three_way_mirror.';
    return [{ message, detail, place }];
  }
  // Fewer than three servers are reported by storage/resiliency-unsupported.
  if (resiliency !== 'three_way_mirror' || pool.servers.length < 3 || !isInTwoRacks(pool)) return [];
  const advice = pool.racks
    ? `Windows will probably refuse to create it. Use ${defaultResiliency(pool)}.`
    : `On Windows Server ${cluster.version}, the pool has to keep the server as its fault domain, so one rack can hold several copies of the same data.`;
  return [
    {
      message: `Disk ${disk.name} is a three-way mirror, which needs three fault domains, but pool ${storage.name} is in two racks.`,
      detail: advice,
      place,
    },
  ];
}
