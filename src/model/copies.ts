/** Copies outside the cluster: which replications and backups hold the data of a virtual machine or role. */
import { durationUnits } from '../language/schema/units';
import { isAtLeast } from '../language/schema/version';
import { distinct, present } from '../util/arrays';
import type { Cluster } from './cluster';
import {
  type Backup,
  type Group,
  isOtherRole,
  type Replication,
  type Server,
  type Storage,
  type VirtualMachine,
} from './elements';
import { allGroups, membersOf } from './guest-clusters';
import { runningMemory } from './memory';
import { disksUsedBy } from './needs/storage';

export type Copy = Replication | Backup;

/** What has data of its own: a virtual machine, or a role without one. */
export type DataOwner = VirtualMachine | Group;

/** Returns all virtual machines, and the roles without one, also those of guest clusters. */
export function dataOwnersOf(cluster: Cluster): readonly DataOwner[] {
  return [...cluster.virtualMachines.all, ...allGroups(cluster).filter(isOtherRole)];
}

/** Returns the role itself, or that of a clustered virtual machine. */
export function roleOfOwner({ groups }: Cluster, owner: DataOwner): Group | undefined {
  return owner.kind === 'group' ? owner : groups.get(owner.group);
}

/** Returns the copies that `protected_by` names, whether they can hold the data or not. */
export function namedCopiesOf(cluster: Cluster, owner: DataOwner): readonly Copy[] {
  const names = owner.values.protected_by ?? roleOfOwner(cluster, owner)?.values.protected_by ?? [];
  return distinct(names.flatMap(({ key }) => present<Copy>(cluster.replications.get(key) ?? cluster.backups.get(key))));
}

/** Returns where a copy is; undefined if that is not declared. */
export function destinationOf(cluster: Cluster, { kind, values }: Copy): Server | Storage | VirtualMachine | undefined {
  const key = values.destination?.key;
  const server = cluster.servers.get(key);
  return kind === 'replication' ? server : (server ?? cluster.storages.get(key) ?? cluster.virtualMachines.get(key));
}

/** Why a copy cannot hold all the data of something. */
export type NotCopied = 'passthrough_disk' | 'shared_disk' | 'guest_cluster' | 'no_machine';

/** Hyper-V Replica and backups of a host only copy the files that a virtual machine has to itself. */
export function whyNotCopied(
  cluster: Cluster,
  kind: Copy['kind'],
  owner: DataOwner,
  guestClusters = cluster.guestClusters.all,
): NotCopied | undefined {
  if (owner.kind === 'group') return kind === 'replication' ? 'no_machine' : undefined;
  if (owner.passthroughDisks.length > 0) return 'passthrough_disk';
  const guests = guestClusters.filter(({ values }) => values.members?.some(({ key }) => key === owner.key));
  const others = guests.flatMap((guest) => membersOf(cluster, guest)).filter(({ key }) => key !== owner.key);
  const isShared = (file: string): boolean =>
    file.endsWith('.vhds') || others.some(({ vhds }) => vhds.some(({ key }) => key === file));
  if (owner.vhds.some(({ key }) => isShared(key))) return 'shared_disk';
  return kind === 'replication' && guests.length > 0 ? 'guest_cluster' : undefined;
}

/** Returns the intervals of Hyper-V Replica in a release, in ms. */
export function replicationIntervals({ version }: Cluster): readonly number[] {
  const { s, m } = durationUnits;
  if (isAtLeast(version, '2012R2')) return [30 * s, 5 * m, 15 * m];
  return isAtLeast(version, '2012') ? [5 * m] : [];
}

/** Returns the interval of a copy in ms. One that Windows does not have counts as the next longer one. */
export function intervalOf(cluster: Cluster, { kind, values: { interval } }: Copy): number {
  return kind === 'backup' ? interval : (replicationIntervals(cluster).find((ms) => ms >= interval) ?? interval);
}

/** Returns the copies that hold all the data of something. */
export function copiesOf(cluster: Cluster, owner: DataOwner): readonly Copy[] {
  return namedCopiesOf(cluster, owner).filter(
    (copy) =>
      destinationOf(cluster, copy) !== undefined &&
      whyNotCopied(cluster, copy.kind, owner) === undefined &&
      (copy.kind === 'backup' || replicationIntervals(cluster).length > 0),
  );
}

/** Returns the first replication of a virtual machine: Hyper-V sends it to one server only. */
export function replicationOf(cluster: Cluster, owner: DataOwner): Copy | undefined {
  return copiesOf(cluster, owner).find(({ kind }) => kind === 'replication');
}

/** Returns the files of a virtual machine or the disks of another role, with the bytes that a restore copies. */
export function dataSizesOf(cluster: Cluster, owner: DataOwner) {
  if (owner.kind === 'virtual_machine')
    return owner.vhds.map((element) => {
      const { parent, used_size, size } = element.values;
      // The parent of a differencing disk has to be restored too.
      return { element, bytes: parent ? size : (used_size ?? size) };
    });
  const disks = distinct(owner.resources.flatMap((resource) => disksUsedBy(cluster, resource)));
  return disks.map((element) => ({ element, bytes: element.values.size }));
}

const priorities = ['high', 'medium', 'low', 'no_auto_start'] as const;

/** Groups virtual machines and roles in the order in which they are started or restored: by priority, the highest first. */
export function byPriority<T extends DataOwner>(cluster: Cluster, owners: readonly T[]): readonly (readonly T[])[] {
  return priorities
    .map((priority) =>
      owners.filter((owner) => (roleOfOwner(cluster, owner)?.values.priority ?? 'medium') === priority),
    )
    .filter((same) => same.length > 0);
}

/** Returns the replicas that start on a server: those of a priority do if all of them fit beside the higher ones. */
export function replicasThatFit(
  cluster: Cluster,
  server: Server,
  machines: readonly VirtualMachine[],
): readonly VirtualMachine[] {
  let free = server.values.memory ?? Infinity;
  return byPriority(cluster, machines).flatMap((same) => {
    free -= same.reduce((sum, machine) => sum + runningMemory(machine), 0);
    return free >= 0 ? same : [];
  });
}
