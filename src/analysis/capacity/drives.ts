/** The drives that the nodes of a pool need. More drives cost less than another node, so they come first. */
import { realSizeOf } from '../../checks/queries/drive-labels';
import { sizeUnits } from '../../language/schema/units';
import type { Cluster } from '../../model/cluster';
import { collectionOf } from '../../model/collection';
import type { Storage } from '../../model/elements';
import { maximumRawTb, minimumDrives, missingSpace, poolSpace, type SizedPool } from '../../model/pool-space';
import { isPool } from '../../model/pools';
import { isSameList } from '../../util/arrays';
import { neededPools } from './resources';
import type { DemandTotals } from './totals';
import { storageGaps, uncountedIn } from './uncounted';

/** Our own choice: the drive bays of a usual server. */
const maxDrivesInNode = 24;

function withDrives(storage: Storage, drives: number): Storage {
  return { ...storage, values: { ...storage.values, drives } };
}

/** A `drive_size` that was copied from a label is a tenth too large. Counting with it would order too few drives. */
export function withRealDriveSizes(cluster: Cluster): Cluster {
  const storages = cluster.storages.all.map((storage) => {
    const size = realSizeOf(storage.values.drive_size ?? 0);
    return size === undefined ? storage : { ...storage, values: { ...storage.values, drive_size: size } };
  });
  return isSameList(storages, cluster.storages.all) ? cluster : { ...cluster, storages: collectionOf(storages) };
}

/** How the number of drives that a pool states may change. */
interface DriveChanges {
  readonly mayAdd: boolean;
  readonly mayRemove: boolean;
}

/** The efficiency of nested parity depends on the number of drives, so each number is tried. */
function withFittingDrives(cluster: Cluster, pool: SizedPool, { mayAdd, mayRemove }: DriveChanges): Storage {
  const { storage, servers } = pool;
  const { drives: stated, drive_size: driveSize } = storage.values;
  if (driveSize === undefined) return storage;
  const fits = (drives: number): boolean => {
    const space = poolSpace({ ...pool, storage: withDrives(storage, drives) });
    return space !== undefined && missingSpace(space) <= 0;
  };
  if (stated !== undefined && !(fits(stated) ? mayRemove && stated > minimumDrives : mayAdd)) return storage;
  const supported = maximumRawTb(cluster);
  const nodeSize = Math.min(supported.node, supported.pool / servers.length) * sizeUnits.TB;
  const most = Math.max(stated ?? minimumDrives, Math.min(maxDrivesInNode, Math.floor(nodeSize / driveSize)));
  let drives = Math.min(minimumDrives, most);
  while (drives < most && !fits(drives)) drives += 1;
  return withDrives(storage, drives);
}

/**
 * Gives each pool with a drive size the fewest drives that are enough, or else as many as its nodes can have. A pool only
 * loses drives if the size of all data is known.
 */
export function withFewestDrives(cluster: Cluster, totals: DemandTotals, changes: DriveChanges): Cluster {
  if (cluster.storages.all.every(({ values }) => values.drive_size === undefined)) return cluster;
  const isAllCounted = !uncountedIn(cluster, totals).some(({ missing }) => storageGaps.has(missing));
  const pools = new Map(
    neededPools(cluster, totals).map((pool) => {
      const isSized =
        isAllCounted && pool.volumes.length > 0 && pool.volumes.every(({ disk }) => pool.sizeOf(disk) > 0);
      return [pool.storage, withFittingDrives(cluster, pool, { ...changes, mayRemove: changes.mayRemove && isSized })];
    }),
  );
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

/** Returns the pools that have more drives in a variant than the design states. */
export function addedDrivesIn(variant: Cluster, design: Cluster): readonly AddedDrives[] {
  return variant.storages.all.flatMap(({ key, name, values: { drives: needed = 0 } }) => {
    const today = design.storages.get(key)?.values.drives ?? needed;
    return needed > today ? { pool: name, today, needed } : [];
  });
}

/** Returns the pools that do not state their drives. */
export function unsizedPools(cluster: Cluster, totals: DemandTotals): readonly SizedPool[] {
  return neededPools(cluster, totals).filter((pool) => !poolSpace(pool));
}
