/** The cards of the elements that several views show: networks, nodes, storage, disks, quorum and guest clusters. */

import type { ClusterNode, Disk, Network, Server, Storage, Switch } from '../../model/elements';
import { membersOf } from '../../model/guest-clusters';
import { isConnected } from '../../model/networks';
import { countVotes, majorityOf, quorumSetup } from '../../model/quorum';
import { storagesOf } from '../../model/replicas';
import { siteOf } from '../../model/sites';
import { isStated } from '../../model/stated';
import { formatCount } from '../../util/text';
import { ids, machineClusterId, type MachineCluster } from '../ids';
import type { Card } from '../layout/card';
import type { ShapeKind } from '../diagram';
import { joinDetails } from '../labels';
import { worstState } from '../paint/states';
import { stateFor } from '../state-view';
import { steadyCache, type ViewInput } from './input';
import { isDomainController, roleOf, stateDetail } from './roles';

/** The card of a declared element. */
export function elementCard(id: string, kind: ShapeKind, name: string, state: string | undefined): Card {
  return { id, element: id, kind, name, state };
}

/** Returns the state of a site, rack or cluster from those of its nodes. */
export function stateOfNodes(nodeStates: readonly string[]): string | undefined {
  const states = new Set(nodeStates);
  return !states.has('down') ? worstState([...states]) : states.size === 1 ? 'down' : 'partial_online';
}

/** The role of a network, in words. */
export const networkRoles: Readonly<Record<Network['values']['role'], string>> = {
  none: 'not for the cluster',
  cluster: 'cluster only',
  client: 'clients only',
  cluster_and_client: 'cluster and clients',
};

/** A network is without a link if every node on it is down or has lost its link. */
export function networkCard(network: Network, input: ViewInput): Card {
  const { name } = network;
  const own = input.observed('network', name) ?? 'up';
  const nodes = input.source.run ? input.cluster.nodes.all.filter((node) => isConnected(node, network)) : [];
  const isLinked = (node: ClusterNode): boolean =>
    input.nodeState(node) !== 'down' && isOnNetwork(node, network, input);
  const linked = nodes.filter(isLinked);
  if (linked.length > 0 && linked.every((node) => input.source.run?.countsAsFailed(name, node.name)))
    return elementCard(ids.network(name), 'network', name, 'counts_as_failed');
  const isUnlinked = own === 'up' && nodes.length > 0 && linked.length === 0;
  return elementCard(ids.network(name), 'network', name, isUnlinked ? 'no_link' : own);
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

/** Returns the state that is shown for a storage: the observed one, or `unreachable`. */
export function storageState({ name, key }: Storage, input: ViewInput): string {
  const own = input.observed('storage', name) ?? 'online';
  return own !== 'failed' && input.unreachableStorages.has(key) ? 'unreachable' : own;
}

export function storageCard(storage: Storage, input: ViewInput): Card {
  const { name, values } = storage;
  const state = storageState(storage, input);
  const site = input.cluster.sites.get(siteOf(input.cluster, storage));
  return {
    ...elementCard(ids.storage(name), 'storage', name, state),
    detail: joinDetails(isStated(input.cluster, storage, 'kind') ? storageKinds[values.kind] : undefined, site?.name),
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
  readonly state: string;
}

/** Returns a disk with its current owner and state. */
export function ownedDisk(disk: Disk, input: ViewInput): OwnedDisk {
  const { cluster, stateView, initialView } = input;
  const id = ids.disk(disk.name);
  const assigned = input.source.sharedDisks?.get('disk', disk.name, 'owner');
  const owner = typeof assigned === 'string' ? assigned : stateView.ownerOfDisk(disk);
  const first = initialView?.ownerOfDisk(disk);
  const isWitness = cluster.quorum?.values.witness?.key === disk.key;
  const storage = stateView.sourceStorageOf(disk);
  const hasFailed = isWitness && input.observed('witness', disk.name) === 'failed';
  const own = hasFailed ? 'failed' : (input.observed('disk', disk.name) ?? stateView.diskState(disk));
  const isLost = own === 'failed' || (own === 'online' && input.failedDisks.has(disk.key));
  const isCut = storage !== undefined && storageState(storage, input) === 'unreachable';
  const state = isCut && (isLost || own === 'offline') ? 'unreachable' : isLost ? 'failed' : own;
  return {
    id,
    name: disk.name,
    kind: isWitness ? 'witness' : disk.values.shared_volume ? 'shared_volume' : 'disk',
    disk,
    storage,
    owner,
    from: owner === undefined || first === owner ? undefined : first,
    state,
  };
}

const mapDisks = steadyCache<OwnedDisk>();

/** Returns all disks with their current owners and states. */
export function ownedDisksOf(input: ViewInput): readonly OwnedDisk[] {
  const { disks, diskResources } = input.cluster;
  if (input.failedDisks.size > 0) return disks.all.map((disk) => ownedDisk(disk, input));
  const isSteady = (
    { disk: { key, replica }, storage, owner = '' }: OwnedDisk,
    changing: ReadonlySet<string>,
  ): boolean =>
    !replica &&
    ![key, storage?.key, owner.toLowerCase(), diskResources.get(key)?.key, diskResources.get(key)?.group].some((one) =>
      changing.has(one ?? ''),
    );
  return mapDisks(input, disks.all, (disk) => ownedDisk(disk, input), isSteady);
}

/** Returns the noun for disks, in the singular. */
export function diskNoun(disks: readonly OwnedDisk[]): string {
  return disks.every(({ kind }) => kind === 'shared_volume') ? 'CSV' : 'disk';
}

/** Returns a text such as "3 CSVs". */
export function countDisks(disks: readonly OwnedDisk[]): string {
  return formatCount(disks.length, diskNoun(disks));
}

interface ShownVotes {
  readonly present: number;
  readonly total: number;
  readonly needed: number;
  /** A dynamic witness has no vote while the nodes have an odd number. */
  readonly hasWitnessVote: boolean;
  readonly hasQuorum: boolean;
  /** Whether it only runs because an administrator has forced quorum. */
  readonly isForced: boolean;
  /** Such as "3 of 3 votes", with a word on why the figures differ from those of the design. */
  readonly text: string;
}

function countedVotes({ cluster, source }: ViewInput): Omit<ShownVotes, 'isForced' | 'text'> {
  const state = stateFor(cluster.name, source.state, source.deviations);
  const setup = quorumSetup(cluster);
  if (state) {
    const read = (property: 'present' | 'votes' | 'needed'): number =>
      Number(state.get('cluster', cluster.name, property));
    const hasQuorum = state.get('cluster', cluster.name, 'state') === 'running';
    const hasWitnessVote = state.get('witness', setup.witness ?? '', 'votes') === 1;
    return { present: read('present'), total: read('votes'), needed: read('needed'), hasWitnessVote, hasQuorum };
  }
  const { nodes, witness } = countVotes(
    cluster,
    setup,
    cluster.nodes.all.map(({ key }) => key),
    true,
  );
  const total = [...nodes.values()].reduce((sum, votes) => sum + votes, witness);
  return { present: total, total, needed: majorityOf(total), hasWitnessVote: witness > 0, hasQuorum: total > 0 };
}

/** Returns the current votes of the cluster. */
export function votesOf(input: ViewInput): ShownVotes {
  const { cluster, run, state } = input.source;
  const votes = countedVotes(input);
  const { present, total, needed, hasQuorum } = votes;
  const isForced =
    hasQuorum && present < needed && run?.actions.some(({ phrase }) => phrase.form === 'force quorum') === true;
  const isRecounted =
    run !== undefined &&
    (run.initial.get('cluster', cluster.name, 'votes') !== total ||
      cluster.nodes.all.some(
        ({ name }) => run.initial.get('node', name, 'votes') !== state?.get('node', name, 'votes'),
      ));
  const count = `${isRecounted ? 'now ' : ''}${present} of ${formatCount(total, 'vote')}`;
  return { ...votes, isForced, text: isForced ? 'forced quorum' : count };
}

/** Whether a guest cluster has stopped in a run, which its members do not show. */
export function lacksQuorum({ kind, name }: MachineCluster, { source: { run, state } }: ViewInput): boolean {
  return kind === 'guest_cluster' && run !== undefined && state?.get(kind, name, 'state') === 'stopped';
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
    detail: joinDetails(
      lacksQuorum(service, input) ? 'no quorum' : state === 'roles_down' ? stateDetail(state)?.detail : kind,
      count,
    ),
  };
}
