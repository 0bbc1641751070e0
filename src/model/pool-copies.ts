/** Whether a volume of a pool works, and how near it is to stopping, from the copies of its data that each node lacks. */

import { formatList } from '../util/text';
import type { Cluster } from './cluster';
import type { ClusterNode, Storage } from './elements';
import { reaches } from './owners';
import { isNested, isPool, volumeSurvives, type PoolServers, type Resiliency } from './pools';

/** How many copies of the same data a node can lack: one for each failed drive, or `allCopies`. */
export type LackingCopies = (server: ClusterNode) => number;

export const allCopies = Infinity;

/** Returns the pool that has the drives of a node; undefined if the node is in none. */
export function poolOfNode({ storages }: Cluster, node: ClusterNode): Storage | undefined {
  return storages.all.find((storage) => isPool(storage) && reaches(node, storage));
}

/** Says why an action cannot name a drive of a node. */
export function describeNodeWithoutPool({ name }: ClusterNode): string {
  return `${name} has no drives in a Storage Spaces Direct pool. For a disk of other storage, use 'fail disk' or 'repair disk'.`;
}

/** Checks whether the drives of a node are in maintenance mode at the start: a paused node counts as drained. */
export function startsInMaintenanceMode({ profile }: Cluster, { values }: ClusterNode): boolean {
  return values.state === 'paused' && profile.poolMaintenanceMode;
}

/** Returns what the nodes lack in the state that the design declares. */
export function lackingAtStart(cluster: Cluster): LackingCopies {
  return (server) => (server.values.state === 'down' || startsInMaintenanceMode(cluster, server) ? allCopies : 0);
}

/** Checks whether each node protects its own copy against one failed drive: with nested resiliency, or as the only node. */
function isResilientWithinNodes(resiliency: Resiliency, { servers }: PoolServers): boolean {
  return servers.length === 1 || isNested(resiliency, { servers });
}

/** Checks whether all data of a volume is available. */
export function volumeWorks(resiliency: Resiliency, pool: PoolServers, lacking: LackingCopies): boolean {
  if (isResilientWithinNodes(resiliency, pool)) return pool.servers.some((server) => lacking(server) < 2);
  return volumeSurvives(resiliency, pool, (server) => lacking(server) > 0);
}

/** The same if the volume lacks `count` further copies, on whichever nodes that is worst. */
export function volumeWorksWithout(
  count: number,
  resiliency: Resiliency,
  pool: PoolServers,
  lacking: LackingCopies,
): boolean {
  if (count === 0) return volumeWorks(resiliency, pool, lacking);
  return pool.servers.every((next) =>
    volumeWorksWithout(count - 1, resiliency, pool, (server) => lacking(server) + (server === next ? 1 : 0)),
  );
}

/** The health of a volume that works. */
export interface VolumeHealth {
  readonly isDegraded: boolean;
  /** The names of the nodes in which the next failed drive can stop it. */
  readonly criticalNodes: readonly string[];
}

export const healthyVolume: VolumeHealth = { isDegraded: false, criticalNodes: [] };

export function volumeHealth(resiliency: Resiliency, pool: PoolServers, lacking: LackingCopies): VolumeHealth {
  const counts = new Map(pool.servers.map((server) => [server, lacking(server)]));
  if ([...counts.values()].every((count) => count === 0)) return healthyVolume;
  const isCritical = (next: ClusterNode): boolean =>
    !volumeWorks(resiliency, pool, (server) => (counts.get(server) ?? 0) + (server === next ? 1 : 0));
  return { isDegraded: true, criticalNodes: pool.servers.filter(isCritical).map(({ name }) => name) };
}

/** More critical nodes are counted. */
const maxNamed = 3;

/** Returns `N1 or N3`, or `any of 14 nodes`. */
export function formatCriticalNodes(names: readonly string[]): string {
  return names.length > maxNamed ? `any of ${names.length} nodes` : formatList(names, 'or');
}
