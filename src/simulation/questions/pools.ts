/** Questions about pools of Storage Spaces Direct: which copies of the data each node lacks. */
import type { ClusterNode } from '../../model/elements';
import type { EffectivePool } from '../../model/implied/volume';
import { allCopies, volumeWorks, volumeWorksWithout } from '../../model/pool-copies';
import type { Engine } from '../state/engine';
import type { NodeRun } from '../state/records';
import { isUp } from './nodes';
import { pathKey } from './storage';

export type PoolVolume = EffectivePool['volumes'][number];

export function poolsOfNode({ structure }: Engine, { node }: NodeRun): readonly EffectivePool[] {
  return structure.pools.filter(({ servers }) => servers.includes(node));
}

/** Checks whether the drives of a node are available to its pool: its cluster service runs, and it has its path. */
export function isServerAvailable(engine: Engine, { storage }: EffectivePool, { key }: ClusterNode): boolean {
  const node = engine.nodes.get(key);
  const { paths } = engine.faults;
  return node !== undefined && isUp(node) && (paths.size === 0 || !paths.has(pathKey(key, storage.key)));
}

/** Checks whether a pool reads from and writes to the drives of a node. In maintenance mode they only vote. */
export function isServerInUse(engine: Engine, pool: EffectivePool, server: ClusterNode): boolean {
  return isServerAvailable(engine, pool, server) && engine.nodes.get(server.key)?.isInMaintenanceMode === false;
}

/** Returns the key of the copies of a volume on a server in the table of outdated ones. */
export function copyKey(server: ClusterNode, { disk }: Pick<PoolVolume, 'disk'>): string {
  return `${server.key} ${disk.key}`;
}

/** Counts the failed drives of a node whose data is not rebuilt yet. */
export function countMissingDrives({ failedDrives }: Engine, pool: EffectivePool, server: ClusterNode): number {
  return failedDrives.filter((drive) => drive.pool === pool && drive.server === server && !drive.isRebuilt).length;
}

/** Returns how many copies of the newest data of a volume the drives of a node can lack, even if the node is up. */
export function copiesMissingOnDrives(
  engine: Engine,
  pool: EffectivePool,
  volume: PoolVolume,
  server: ClusterNode,
): number {
  if (engine.destroyedVolumes.has(volume.disk.key) || engine.outdatedCopies.has(copyKey(server, volume)))
    return allCopies;
  return countMissingDrives(engine, pool, server);
}

/** Returns how many copies of the same data of a volume a node can lack now. */
export function lackingCopies(engine: Engine, pool: EffectivePool, volume: PoolVolume, server: ClusterNode): number {
  return isServerInUse(engine, pool, server) ? copiesMissingOnDrives(engine, pool, volume, server) : allCopies;
}

export function hasAllData(engine: Engine, pool: EffectivePool, volume: PoolVolume): boolean {
  const count = engine.cluster.condition?.lackingCopies.get(volume.disk.key) ?? 0;
  return volumeWorksWithout(count, volume.resiliency, pool, (server) => lackingCopies(engine, pool, volume, server));
}

/** Checks whether the failed drives alone are too many for a volume. */
export function lacksTooManyDrives(engine: Engine, pool: EffectivePool, { resiliency }: PoolVolume): boolean {
  return !volumeWorks(resiliency, pool, (server) => countMissingDrives(engine, pool, server));
}

export function hasOutdatedCopies(engine: Engine, server: ClusterNode, volumes: readonly PoolVolume[]): boolean {
  return volumes.some((volume) => engine.outdatedCopies.has(copyKey(server, volume)));
}

/** Returns why a pool cannot count on another of its nodes; undefined if it can. */
function whyServerIsOut(engine: Engine, pool: EffectivePool, server: ClusterNode): string | undefined {
  const { name, key } = server;
  const node = engine.nodes.get(key);
  if (!isServerAvailable(engine, pool, server)) return `lacks ${name}`;
  if (node?.isInMaintenanceMode === true) return `has the drives of ${name} in maintenance mode`;
  if (node?.drain && engine.cluster.profile.poolMaintenanceMode)
    return `is about to lack ${name}, which is being drained`;
  return hasOutdatedCopies(engine, server, pool.volumes) ? `has not repaired the data on ${name} yet` : undefined;
}

/** Returns why the pool of a node does not let it be drained (rule `pool-drain`); undefined if it does. */
export function whyPoolRefusesDrain(engine: Engine, node: NodeRun): string | undefined {
  for (const pool of poolsOfNode(engine, node)) {
    for (const server of pool.servers) {
      if (countMissingDrives(engine, pool, server) > 0)
        return `pool ${pool.storage.name} has not rebuilt the data of a failed drive in ${server.name}`;
      const why = server === node.node ? undefined : whyServerIsOut(engine, pool, server);
      if (why !== undefined) return `pool ${pool.storage.name} ${why}`;
    }
  }
  return undefined;
}
