/** The drives that the nodes of a pool need. More drives cost less than another node, so they come first. */
import { sizeUnits } from '../../language/schema/units';
import type { Cluster } from '../../model/cluster';
import { collectionOf } from '../../model/collection';
import type { Storage } from '../../model/elements';
import { maximumRawTb, minimumDrives, missingSpace, poolSpace, type SizedPool } from '../../model/pool-space';
import { isPool } from '../../model/pools';
import { neededPools } from './resources';
import type { DemandTotals } from './totals';
import { storageGaps, uncountedIn } from './uncounted';

/** Our own choice: the drive bays of a usual server. */
const maxDrivesInNode = 24;

function withDrives(storage: Storage, drives: number): Storage {
  return { ...storage, values: { ...storage.values, drives } };
}

/** The efficiency of nested parity depends on the number of drives, so each number is tried. */
function withFittingDrives(cluster: Cluster, pool: SizedPool): Storage {
  const supported = maximumRawTb(cluster);
  const nodeTb = Math.min(supported.node, supported.pool / pool.servers.length);
  let { storage } = pool;
  for (;;) {
    const space = poolSpace({ ...pool, storage });
    if (!space || missingSpace(space) <= 0) return storage;
    const drives = Math.max(space.drives + 1, minimumDrives);
    if (drives > maxDrivesInNode || drives * space.driveSize > nodeTb * sizeUnits.TB) return storage;
    storage = withDrives(storage, drives);
  }
}

/** Gives each pool that is too small the fewest drives that are enough, or else as many as its nodes can have. */
export function withEnoughDrives(cluster: Cluster, totals: DemandTotals): Cluster {
  if (drivesInEachNode(cluster) === undefined) return cluster;
  const pools = new Map(neededPools(cluster, totals).map((pool) => [pool.storage, withFittingDrives(cluster, pool)]));
  return { ...cluster, storages: collectionOf(cluster.storages.all.map((storage) => pools.get(storage) ?? storage)) };
}

/** Returns the capacity drives of a node in the pool that has the most; undefined if no pool states its drives. */
export function drivesInEachNode({ storages }: Cluster): number | undefined {
  const counts = storages.all
    .filter(isPool)
    .flatMap(({ values: { drives, drive_size } }) => (drive_size === undefined ? [] : (drives ?? [])));
  return counts.length > 0 ? Math.max(...counts) : undefined;
}

/** A pool that gets more drives in each node. */
export interface AddedDrives {
  readonly pool: string;
  readonly today: number;
  readonly needed: number;
}

/** Returns the pools that have more drives in a variant of a design. */
export function addedDrivesIn(variant: Cluster, design: Cluster): readonly AddedDrives[] {
  return variant.storages.all.flatMap(({ key, name, values: { drives: needed = 0 } }) => {
    const today = design.storages.get(key)?.values.drives ?? 0;
    return needed > today ? { pool: name, today, needed } : [];
  });
}

/** A pool that has more drives in each node than its volumes and its reserve need. */
export interface OversizedPool {
  readonly pool: SizedPool;
  readonly stated: number;
  readonly enough: number;
}

/** Returns the pools for which fewer drives would be enough; none unless the size of all data is known. */
export function oversizedPools(cluster: Cluster, totals: DemandTotals): readonly OversizedPool[] {
  const oversized = neededPools(cluster, totals).flatMap((pool) => {
    const { storage, volumes, sizeOf } = pool;
    const stated = storage.values.drives ?? 0;
    if (volumes.length === 0 || volumes.some(({ disk }) => sizeOf(disk) === 0)) return [];
    for (let enough = minimumDrives; enough < stated; enough += 1) {
      const space = poolSpace({ ...pool, storage: withDrives(storage, enough) });
      if (space && missingSpace(space) <= 0) return [{ pool, stated, enough }];
    }
    return [];
  });
  return uncountedIn(cluster, totals).some(({ missing }) => storageGaps.has(missing)) ? [] : oversized;
}

/** Returns the pools that do not state their drives. */
export function unsizedPools(cluster: Cluster, totals: DemandTotals): readonly SizedPool[] {
  return neededPools(cluster, totals).filter((pool) => !poolSpace(pool));
}
