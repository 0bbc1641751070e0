/** The direction in which the data of replicas flows at the current step. */

import type { ClusterNode, Disk, Storage, VirtualMachine } from '../../model/elements';
import { linkOfSites } from '../../model/links';
import { availabilityGroupOf, storagesOf } from '../../model/replicas';
import { siteOf } from '../../model/sites';
import type { ShownState } from '../../run/status/states';
import { replicaSubject } from '../../run/subjects';
import type { ViewInput } from './input';

/** What holds a copy: a node for an availability group, a storage for a disk. */
export type ReplicaHolder = ClusterNode | Storage;

/** `owner` is the name of the disk or availability group. */
export function replicaState(owner: string, holder: ReplicaHolder | VirtualMachine, input: ViewInput): ShownState {
  return input.statuses.infrastructure.replicaState(replicaSubject(owner, holder.name));
}

function isDisconnected(one: string | undefined, other: string | undefined, input: ViewInput): boolean {
  const link = linkOfSites(input.cluster, one ?? '', other ?? '');
  return link !== undefined && input.statuses.infrastructure.linkState(link) === 'down';
}

/** From the copy that is in use to another one. */
export interface Replication<T extends ReplicaHolder = ReplicaHolder> {
  readonly from: T;
  readonly to: T;
  readonly isStopped: boolean;
}

const working: ReadonlySet<string> = new Set(['primary', 'secondary', 'outdated']);

function replication<T extends ReplicaHolder>(owner: string, from: T, to: T, input: ViewInput): Replication<T> {
  const { cluster } = input;
  const isStopped =
    input.statuses.infrastructure.clusterState() === 'stopped' ||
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
