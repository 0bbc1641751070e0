/** What the Storage view says about a Storage Spaces Direct pool and its volumes. */

import type { Cluster } from '../../../model/cluster';
import type { Storage } from '../../../model/elements';
import { formatCriticalNodes } from '../../../model/pool-copies';
import { poolSpace, poolsWithReplicas } from '../../../model/pool-space';
import { defaultResiliency, isPool, resiliencyNames, serversOf } from '../../../model/pools';
import { formatUsage } from '../../labels';
import type { OwnedDisk } from '../elements';
import type { ViewInput } from '../input';

/** Returns how much of its drives the volumes of a pool take; undefined for other storage, or without sizes. */
export function describePoolSpace(cluster: Cluster, storage: Storage | undefined): string | undefined {
  const pool = storage && isPool(storage) && poolsWithReplicas(cluster).find((other) => other.storage === storage);
  const space = pool ? poolSpace(pool) : undefined;
  return space && space.footprint > 0 ? formatUsage(space.footprint, space.raw) : undefined;
}

/** Returns undefined for a disk that is in no pool. */
export function describeResiliency({ disk, storage }: OwnedDisk, { cluster }: ViewInput): string | undefined {
  if (!storage || !isPool(storage)) return undefined;
  return resiliencyNames[disk.values.resiliency ?? defaultResiliency(serversOf(cluster, storage))];
}

/** Says how near a degraded volume is to stopping; undefined for any other disk. */
export function describeDegraded({ disk, storage, state }: OwnedDisk, { statuses }: ViewInput): string | undefined {
  if (state !== 'degraded') return undefined;
  const { criticalNodes } = statuses.infrastructure.pools.healthOf(storage, disk);
  return criticalNodes.length === 0
    ? 'Degraded, but it can lose another drive.'
    : `Degraded: the next failed drive in ${formatCriticalNodes(criticalNodes)} can stop it.`;
}
