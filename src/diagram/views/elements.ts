/** The cards of the elements that several views show: networks, nodes, storage, disks, quorum and guest clusters. */

import type { ClusterNode, Disk, Network, Storage } from '../../model/elements';
import { membersOf } from '../../model/guest-clusters';
import { isConnected } from '../../model/networks';
import { reaches } from '../../model/owners';
import { countVotes, neededOf, quorumSetup } from '../../model/quorum';
import { formatCount } from '../../util/text';
import { ids, serviceId, type Service } from '../ids';
import type { Card } from '../layout/card';
import type { ShapeKind } from '../diagram';
import { line } from '../labels';
import { steadyCache, type ViewInput } from './input';
import { roleOf } from './roles';

/** The card of a declared element. */
export function elementCard(id: string, kind: ShapeKind, name: string, state: string | undefined): Card {
  return { id, element: id, kind, name, state };
}

export const networkRoles: Readonly<Record<Network['values']['role'], string>> = {
  none: 'not used',
  cluster: 'cluster only',
  client: 'clients only',
  cluster_and_client: 'cluster and clients',
};

export function networkCard({ name }: Network, input: ViewInput): Card {
  return elementCard(ids.network(name), 'network', name, input.observed('network', name) ?? 'up');
}

export function isOnNetwork(node: ClusterNode, network: Network, input: ViewInput): boolean {
  return isConnected(node, network) && !input.isDisconnected(node.key, 'network', network.key);
}

export function hasPath(node: ClusterNode, storage: Storage | undefined, input: ViewInput): boolean {
  return reaches(node, storage) && !(storage && input.isDisconnected(node.key, 'storage', storage.key));
}

const storageKinds: Readonly<Record<Storage['values']['kind'], string>> = {
  fibre_channel: 'Fibre Channel',
  iscsi: 'iSCSI',
  sas: 'SAS',
  smb: 'SMB',
  storage_spaces_direct: 'Storage Spaces Direct',
  third_party: 'third party',
};

export function storageCard({ name, values }: Storage, input: ViewInput): Card {
  const state = input.observed('storage', name) ?? 'online';
  return { ...elementCard(ids.storage(name), 'storage', name, state), detail: storageKinds[values.kind] };
}

/** A disk with its current owner. */
export interface OwnedDisk {
  readonly id: string;
  readonly name: string;
  readonly kind: 'disk' | 'shared_volume' | 'witness';
  readonly disk: Disk;
  /** Name of a node, or of a virtual machine if a guest cluster uses the disk. */
  readonly owner: string | undefined;
  /** The owner at the start of the run, if that is another one. */
  readonly from: string | undefined;
  readonly state: string | undefined;
}

export function ownedDisk(disk: Disk, input: ViewInput): OwnedDisk {
  const { cluster, standing, former, invalid } = input;
  const id = ids.disk(disk.name);
  const assigned = input.source.sharedDisks?.get('disk', disk.name, 'owner');
  const owner = typeof assigned === 'string' ? assigned : standing.ownerOfDisk(disk);
  const first = former?.ownerOfDisk(disk);
  const isWitness = cluster.quorum?.values.witness?.key === disk.key;
  const hasFailed = isWitness && input.observed('witness', disk.name) === 'failed';
  const state = hasFailed ? 'failed' : (input.observed('disk', disk.name) ?? standing.diskState(disk));
  return {
    id,
    name: disk.name,
    kind: isWitness ? 'witness' : disk.values.shared_volume ? 'shared_volume' : 'disk',
    disk,
    owner,
    from: owner === undefined || first === owner ? undefined : first,
    state: state === 'online' && invalid.has(id) ? undefined : state,
  };
}

const mapDisks = steadyCache<OwnedDisk>();

export function disksOf(input: ViewInput): readonly OwnedDisk[] {
  const { disks, diskResources } = input.cluster;
  const isSteady = ({ disk: { key }, owner = '' }: OwnedDisk, changing: ReadonlySet<string>): boolean =>
    ![key, owner.toLowerCase(), diskResources.get(key)?.key, diskResources.get(key)?.group].some((one) =>
      changing.has(one ?? ''),
    );
  return mapDisks(input, disks.all, (disk) => ownedDisk(disk, input), isSteady);
}

export function diskNoun(disks: readonly OwnedDisk[]): string {
  return disks.every(({ kind }) => kind === 'shared_volume') ? 'shared volume' : 'disk';
}

export function countDisks(disks: readonly OwnedDisk[]): string {
  return formatCount(disks.length, diskNoun(disks));
}

export interface VoteCount {
  readonly present: number;
  readonly total: number;
  readonly needed: number;
  readonly hasQuorum: boolean;
}

export function votesOf({ cluster, source: { state } }: ViewInput): VoteCount {
  if (state) {
    const read = (property: 'present' | 'votes' | 'needed'): number =>
      Number(state.get('cluster', cluster.name, property));
    const hasQuorum = state.get('cluster', cluster.name, 'state') === 'running';
    return { present: read('present'), total: read('votes'), needed: read('needed'), hasQuorum };
  }
  const { nodes, witness } = countVotes(
    cluster,
    quorumSetup(cluster),
    cluster.nodes.all.map(({ key }) => key),
    true,
  );
  const total = [...nodes.values()].reduce((sum, votes) => sum + votes, witness);
  return { present: total, total, needed: neededOf(total), hasQuorum: total > 0 };
}

/** The detail names the members, or says how many of them run. */
export function serviceCard(service: Service, input: ViewInput): Card {
  const members = membersOf(input.cluster, service);
  const running = members.filter((machine) => {
    const group = input.cluster.groups.get(machine.group);
    return (input.observed('virtual_machine', machine.name) ?? roleOf(group ?? machine, input).state) === 'online';
  }).length;
  const declared = running === members.length && running > 0 ? 'online' : running > 0 ? 'partial_online' : 'offline';
  const state = input.observed(service.kind, service.name) ?? declared;
  const kind = service.kind === 'guest_cluster' ? 'guest cluster' : 'NLB cluster';
  const all = formatCount(members.length, 'member');
  const count =
    running < members.length
      ? `${running} of ${all} running`
      : members.length > 4
        ? all
        : members.map(({ name }) => name).join(', ');
  return { ...elementCard(serviceId(service), service.kind, service.name, state), detail: line(kind, count) };
}
