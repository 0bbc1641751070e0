/** The cards of the elements that several views show: networks, nodes, storage, disks, quorum and guest clusters. */

import type { ClusterNode, Disk, Network, Server, Storage, Switch } from '../../model/elements';
import { membersOf } from '../../model/guest-clusters';
import { countVotes, majorityOf, quorumSetup } from '../../model/quorum';
import { storagesOf } from '../../model/replicas';
import { formatCount } from '../../util/text';
import { ids, machineClusterId, type MachineCluster } from '../ids';
import type { Card } from '../layout/card';
import type { ShapeKind } from '../diagram';
import { joinDetails } from '../labels';
import { steadyCache, type ViewInput } from './input';
import { isDomainController, roleOf, stateDetail } from './roles';

/** The card of a declared element. */
export function elementCard(id: string, kind: ShapeKind, name: string, state: string | undefined): Card {
  return { id, element: id, kind, name, state };
}

/** The role of a network, in words. */
export const networkRoles: Readonly<Record<Network['values']['role'], string>> = {
  none: 'not used',
  cluster: 'cluster only',
  client: 'clients only',
  cluster_and_client: 'cluster and clients',
};

export function networkCard({ name }: Network, input: ViewInput): Card {
  return elementCard(ids.network(name), 'network', name, input.observed('network', name) ?? 'up');
}

/** Whether a node has a link on a network now. */
export function isOnNetwork(node: ClusterNode, network: Network, input: ViewInput): boolean {
  return input.connectivity.hasLink(node, network) && !input.isDisconnected(node.key, 'network', network.key);
}

/** Whether a node has a working path to a storage now. */
export function hasWorkingPath(node: ClusterNode, storage: Storage | undefined, input: ViewInput): boolean {
  if (!storage) return true;
  return input.connectivity.reachesStorage(node, storage) && !input.isDisconnected(node.key, 'storage', storage.key);
}

/** Whether a node has a path to a disk or to its replica. */
export function hasPathToCopy(node: ClusterNode, disk: Disk, input: ViewInput): boolean {
  const storages = storagesOf(input.cluster, disk);
  return storages.length === 0 || storages.some((storage) => hasWorkingPath(node, storage, input));
}

/** The card of a switch or server. The detail says what has happened to it, or what a server is for. */
export function deviceCard(device: Switch | Server, { cluster, stateView }: ViewInput): Card {
  const { kind, name } = device;
  const state = stateView.deviceState(device);
  const isWitness = quorumSetup(cluster).witness?.toLowerCase().startsWith(`\\\\${device.key}\\`) === true;
  const uses = joinDetails(
    isDomainController(cluster, device) ? 'domain controller' : undefined,
    isWitness ? 'witness' : undefined,
  );
  const detail = kind === 'server' && uses !== '' ? uses : undefined;
  return { ...elementCard(ids[kind](name), kind, name, state), detail, ...stateDetail(state) };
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
  const site = input.cluster.sites.get(values.site?.key);
  return {
    ...elementCard(ids.storage(name), 'storage', name, state),
    detail: joinDetails(storageKinds[values.kind], site?.name),
  };
}

/** A disk with its current owner. */
export interface OwnedDisk {
  readonly id: string;
  readonly name: string;
  readonly kind: 'disk' | 'shared_volume' | 'witness';
  readonly disk: Disk;
  /** The storage that is its source. */
  readonly storage: Storage | undefined;
  /** Name of a node, or of a virtual machine if a guest cluster uses the disk. */
  readonly owner: string | undefined;
  /** The owner at the start of the run, if that is another one. */
  readonly from: string | undefined;
  readonly state: string | undefined;
}

/** Returns a disk with its current owner and state. */
export function ownedDisk(disk: Disk, input: ViewInput): OwnedDisk {
  const { cluster, stateView, initialView, invalid } = input;
  const id = ids.disk(disk.name);
  const assigned = input.source.sharedDisks?.get('disk', disk.name, 'owner');
  const owner = typeof assigned === 'string' ? assigned : stateView.ownerOfDisk(disk);
  const first = initialView?.ownerOfDisk(disk);
  const isWitness = cluster.quorum?.values.witness?.key === disk.key;
  const hasFailed = isWitness && input.observed('witness', disk.name) === 'failed';
  const state = hasFailed ? 'failed' : (input.observed('disk', disk.name) ?? stateView.diskState(disk));
  return {
    id,
    name: disk.name,
    kind: isWitness ? 'witness' : disk.values.shared_volume ? 'shared_volume' : 'disk',
    disk,
    storage: stateView.sourceStorageOf(disk),
    owner,
    from: owner === undefined || first === owner ? undefined : first,
    state: state === 'online' && invalid.has(id) ? undefined : state,
  };
}

const mapDisks = steadyCache<OwnedDisk>();

/** Returns all disks with their current owners and states. */
export function ownedDisksOf(input: ViewInput): readonly OwnedDisk[] {
  const { disks, diskResources } = input.cluster;
  const isSteady = ({ disk: { key, replica }, owner = '' }: OwnedDisk, changing: ReadonlySet<string>): boolean =>
    !replica &&
    ![key, owner.toLowerCase(), diskResources.get(key)?.key, diskResources.get(key)?.group].some((one) =>
      changing.has(one ?? ''),
    );
  return mapDisks(input, disks.all, (disk) => ownedDisk(disk, input), isSteady);
}

/** Returns the noun for disks, in the singular. */
export function diskNoun(disks: readonly OwnedDisk[]): string {
  return disks.every(({ kind }) => kind === 'shared_volume') ? 'shared volume' : 'disk';
}

/** Returns a text such as "3 shared volumes". */
export function countDisks(disks: readonly OwnedDisk[]): string {
  return formatCount(disks.length, diskNoun(disks));
}

export interface ShownVotes {
  readonly present: number;
  readonly total: number;
  readonly needed: number;
  readonly hasQuorum: boolean;
}

/** Returns the current votes of the cluster. */
export function votesOf({ cluster, source: { state } }: ViewInput): ShownVotes {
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
  return { present: total, total, needed: majorityOf(total), hasQuorum: total > 0 };
}

/** The detail names the members, or says how many of them run. */
export function serviceCard(service: MachineCluster, input: ViewInput): Card {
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
  return {
    ...elementCard(machineClusterId(service), service.kind, service.name, state),
    detail: joinDetails(kind, count),
  };
}
