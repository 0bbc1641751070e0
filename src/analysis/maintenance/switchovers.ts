/** Finds the replicas that have to take over before an element and some nodes are switched off. */
import type { Cluster } from '../../model/cluster';
import type { ClusterNode, Disk, Group, Storage } from '../../model/elements';
import { failsWith } from '../../model/needs/failures';
import { reaches } from '../../model/owners';
import { availabilityGroupOf, storagesOf } from '../../model/replicas';
import type { ClusterState } from '../../run/state';
import { leavingNodes, type Measures, type Switchover } from './measures';
import { isGroupOnline, ownerOf } from './plan-run';
import { isPrimary } from './quorum-and-replicas';

export function switchoversFor(cluster: Cluster, state: ClusterState, measures: Measures): readonly Switchover[] {
  const leaving = leavingNodes(measures);
  // A paused node keeps what it has, but takes nothing over.
  const running = cluster.nodes.all.filter((node) => node.values.state !== 'down' && !leaving.includes(node));
  const remaining = running.filter((node) => node.values.state === 'up');
  const { fault } = measures.element;
  const off = fault ? failsWith(cluster, fault).storages : [];
  const serves = (storage: Storage, nodes: readonly ClusterNode[]): boolean =>
    !off.includes(storage) && nodes.some((node) => reaches(node, storage));

  const ofDisk = (disk: Disk): readonly Switchover[] => {
    const copies = storagesOf(cluster, disk);
    const from = copies.find(({ name }) => isPrimary(state, disk.name, name));
    const to = copies.find((copy) => copy !== from);
    return from && to && !serves(from, running) && serves(to, remaining)
      ? [{ of: 'disk', name: disk.name, from: from.name, to: to.name }]
      : [];
  };
  // A synchronous replica comes first: it need not wait for the last writes.
  const ofGroup = (group: Group): readonly Switchover[] => {
    const database = availabilityGroupOf(group);
    const from = ownerOf(state, group);
    if (!database || !isGroupOnline(state, group) || !leaving.some(({ name }) => name === from)) return [];
    const [to] = database.replicas
      .toSorted((left, right) => Number(right.isSynchronous) - Number(left.isSynchronous))
      .flatMap(({ key }) => remaining.filter((node) => node.key === key));
    return to ? [{ of: 'availability_group', name: database.name, from, to: to.name }] : [];
  };
  return [
    ...cluster.disks.all.filter(({ replica }) => replica).flatMap(ofDisk),
    ...cluster.groups.all.flatMap(ofGroup),
  ];
}
