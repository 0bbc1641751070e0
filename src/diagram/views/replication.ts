/** The state of replicas and of the links between sites, and the direction in which data flows at the current step. */

import type { ClusterNode, Disk, Site, Storage } from '../../model/elements';
import { linkOfSites } from '../../model/links';
import { availabilityGroupOf, storagesOf } from '../../model/replicas';
import { siteOf } from '../../model/sites';
import { replicaSubject } from '../../run/subjects';
import { storageState } from './elements';
import type { ViewInput } from './input';

/** What holds a copy: a node for an availability group, a storage for a disk. */
export type ReplicaHolder = ClusterNode | Storage;

/** Returns the state of the copy of a disk or availability group. On a node without quorum it is intact, but `offline`. */
export function replicaState(owner: string, holder: ReplicaHolder, input: ViewInput): string {
  const held = holder.kind === 'node' ? input.nodeState(holder) : storageState(holder, input);
  if (held === 'down' || held === 'failed') return 'down';
  if (held === 'unreachable') return held;
  const own = input.source.state?.get('replica', replicaSubject(owner, holder.name).name, 'state') ?? 'secondary';
  return held === 'no_quorum' && own !== 'outdated' ? 'offline' : String(own);
}

function isDisconnected(one: string | undefined, other: string | undefined, input: ViewInput): boolean {
  const link = linkOfSites(input.cluster, one ?? '', other ?? '');
  return link !== undefined && input.observed('link', link.name) === 'down';
}

/** Returns `down` for a link that has failed, `unreachable` if all nodes of one of its sites are down, and else `up`. */
export function linkState(one: Site, other: Site, input: ViewInput): string {
  const { cluster } = input;
  if (isDisconnected(one.key, other.key, input)) return 'down';
  const isLost = ({ key }: Site): boolean =>
    cluster.nodes.all.every((node) => siteOf(cluster, node) !== key || input.nodeState(node) === 'down');
  return isLost(one) || isLost(other) ? 'unreachable' : 'up';
}

/** From the copy that is in use to another one. */
export interface Replication<T extends ReplicaHolder = ReplicaHolder> {
  readonly from: T;
  readonly to: T;
  readonly isStopped: boolean;
}

const working: ReadonlySet<string> = new Set(['primary', 'secondary', 'outdated']);

function replication<T extends ReplicaHolder>(owner: string, from: T, to: T, input: ViewInput): Replication<T> {
  const { cluster, source } = input;
  const isStopped =
    source.state?.get('cluster', cluster.name, 'state') === 'stopped' ||
    ![from, to].every((holder) => working.has(replicaState(owner, holder, input))) ||
    isDisconnected(siteOf(cluster, from), siteOf(cluster, to), input);
  return { from, to, isStopped };
}

/** Returns the replication of a disk; undefined if it has no replica. */
export function diskReplication(disk: Disk, input: ViewInput): Replication<Storage> | undefined {
  const from = disk.replica && input.stateView.sourceStorageOf(disk);
  const to = from && storagesOf(input.cluster, disk).find((storage) => storage !== from);
  if (!from || !to) return undefined;
  const own = replication(disk.name, from, to, input);
  return { ...own, isStopped: own.isStopped || input.failedDisks.has(disk.key) };
}

/** Returns the replications of all disks and availability groups of the host cluster. */
export function replicationsOf(input: ViewInput): readonly Replication[] {
  const { cluster, stateView } = input;
  const ofGroups = cluster.groups.all.flatMap((group) => {
    const availabilityGroup = availabilityGroupOf(group);
    const primary = availabilityGroup && cluster.nodes.get(stateView.ownerOf(group)?.toLowerCase());
    if (!availabilityGroup || !primary) return [];
    const others = availabilityGroup.replicas.flatMap(({ key }) => cluster.nodes.get(key) ?? []);
    return others.flatMap((node) =>
      node === primary ? [] : replication(availabilityGroup.name, primary, node, input),
    );
  });
  return [...cluster.disks.all.flatMap((disk) => diskReplication(disk, input) ?? []), ...ofGroups];
}
