/** The states of what services run on: the cluster, its nodes, networks and storage. These have no outages. */

import { Connectivity, farEnd } from '../../model/cabling';
import type { Cluster } from '../../model/cluster';
import type { Adapter, ClusterNode, Disk, Network, Server, Site, Storage, Switch } from '../../model/elements';
import type { SiteLink } from '../../model/links';
import { mirrorOf } from '../../model/mirrors';
import { isConnected, pathNetworksOf } from '../../model/networks';
import { isPool, serversOf } from '../../model/pools';
import { siteOf } from '../../model/sites';
import { memoize } from '../../util/memoize';
import type { RunInput } from '../input';
import { lastStops, type NodeStop } from '../node-stops';
import { powerLossesAfter, type PowerLossOf } from '../power';
import { notRecorded, type ClusterState } from '../state';
import { adapterSubject, holderOfReplica, replicaSubject } from '../subjects';
import { subjectOf, type Run, type Subject } from '../trace';
import { MirrorStatuses } from './mirrors';
import { actionsUntil, isUntestedAt, observedAt, stateFor, timeOfStep, type Moment } from './moment';
import { PoolStatuses } from './pools';
import { isWorking, serviceLevels, statusFor, type ShownState } from './states';

/** Returns the storage that the nodes use for a disk: its own, or that of its replica after a failover. */
export function sourceStorageIn(cluster: Cluster, state: ClusterState | undefined, disk: Disk): Storage | undefined {
  const replica = cluster.storages.get(disk.replica?.key);
  const role = replica && state?.get('replica', replicaSubject(disk.name, replica.name).name, 'state');
  return role === 'primary' ? replica : cluster.storages.get(disk.values.storage?.key);
}

function disconnections(actions: RunInput['actions']): ReadonlySet<string> {
  const cut = new Set<string>();
  for (const { phrase } of actions) {
    const [verb, kind = ''] = phrase.form.split(' ');
    const key = [kind, ...phrase.arguments.map(({ words }) => words[0]?.text.toLowerCase())].join('\n');
    if (verb === 'disconnect') cut.add(key);
    if (verb === 'connect') cut.delete(key);
  }
  return cut;
}

const outagesWithoutPartner = memoize(({ outages }: Run) =>
  outages.filter(({ waits }) => waits.some(({ why }) => why === 'no_partner')),
);

export class InfrastructureStates {
  /** The connections through the switches and adapters that work. */
  readonly connectivity: Connectivity;
  /** The last stop of each node, by its name. */
  readonly stops: ReadonlyMap<string, NodeStop> | undefined;
  readonly pools: PoolStatuses;
  readonly mirrors: MirrorStatuses;
  readonly #moment: Moment;
  readonly #actions: RunInput['actions'];
  readonly #disconnections: ReadonlySet<string>;
  readonly #powerLossOf: PowerLossOf;

  constructor(moment: Moment) {
    const { cluster, at } = moment;
    this.#moment = moment;
    this.#actions = at ? actionsUntil(at) : [];
    this.#disconnections = disconnections(this.#actions);
    this.#powerLossOf = powerLossesAfter(
      cluster,
      this.#actions.map(({ phrase }) => phrase),
    );
    this.pools = new PoolStatuses(moment);
    this.mirrors = new MirrorStatuses(moment, (node) => this.nodeState(node));
    this.stops = at && lastStops(at.run, at.step);
    this.connectivity = new Connectivity(cluster, (part) => this.isDeviceDown(part));
  }

  /** `forced` if the cluster only runs because an administrator has forced quorum. */
  clusterState(): ShownState {
    const { cluster, state, deviations } = this.#moment;
    const observed = observedAt(this.#moment, subjectOf('cluster', cluster.name));
    const votes = (property: 'present' | 'needed'): number =>
      Number(stateFor(cluster.name, state, deviations)?.get('cluster', cluster.name, property));
    const wasForced = this.#actions.some(({ phrase }) => phrase.form === 'force quorum');
    return observed === 'running' && wasForced && votes('present') < votes('needed') ? 'forced' : observed;
  }

  /** The cluster reports a node without quorum as down, although its host runs. */
  nodeState(node: ClusterNode): ShownState {
    const observed = observedAt(this.#moment, node);
    if (observed !== 'down') return observed;
    // A node that the design declares as up, and that has never stopped, could not form the cluster.
    const lacksQuorum = this.stops?.get(node.name)?.lacksQuorum ?? node.values.state !== 'down';
    return lacksQuorum ? 'no_quorum' : observed;
  }

  /** The state of a site, a rack or any other set of nodes. */
  stateOfNodes(nodes: readonly ClusterNode[]): ShownState {
    const states = new Set(nodes.map((node) => this.nodeState(node)));
    if (states.size > 1 && states.has('down')) return 'partial_online';
    return [...states].find((state) => state !== 'up') ?? 'up';
  }

  /** A run records no state of a site, so the actions say whether the whole site has failed or is switched off. */
  isSiteDown(site: Site): boolean {
    return this.#powerLossOf(site) !== undefined;
  }

  /** Whether the configuration gives a node a vote. Dynamic quorum can still take it away. */
  hasWeight({ name, values }: ClusterNode): boolean {
    const { at } = this.#moment;
    const mayHaveChanged = this.#actions.some(({ phrase }) => phrase.form.endsWith(' vote'));
    const changes = (at && mayHaveChanged ? at.run.events.slice(0, at.step) : []).filter(
      ({ code, subject }) => code === 'quorum_changed' && subject.kind === 'node' && subject.name === name,
    );
    // Each change reverses the weight.
    return (values.node_weight !== 0) === (changes.length % 2 === 0);
  }

  isDeviceDown(device: Switch | Server | Adapter): boolean {
    const node = device.kind === 'adapter' ? this.#moment.cluster.nodes.get(device.node) : undefined;
    return observedAt(this.#moment, node ? adapterSubject(node.name, device.name) : device) === 'down';
  }

  adapterState(adapter: Adapter): ShownState {
    if (this.isDeviceDown(adapter)) return 'failed';
    const end = farEnd(this.#moment.cluster, adapter);
    if (end?.kind === 'switch' && this.isDeviceDown(end.switch)) return 'no_link';
    return end?.kind === 'adapter' && this.isDeviceDown(end.adapter) ? 'no_link' : 'up';
  }

  /** Whether an action has disconnected a node from a network or storage. */
  isDisconnected(node: ClusterNode, { kind, key }: Network | Storage): boolean {
    return this.#disconnections.size > 0 && this.#disconnections.has(`${kind}\n${node.key}\n${key}`);
  }

  hasLink(node: ClusterNode, network: Network): boolean {
    return this.connectivity.hasLink(node, network) && !this.isDisconnected(node, network);
  }

  /** Whether the cables and networks from a node to a storage work. Either end can be down itself. */
  hasPath(node: ClusterNode, storage: Storage): boolean {
    const mirror = mirrorOf(this.#moment.cluster, storage.key);
    if (mirror && this.#moment.at && this.mirrors.isCutOff(node, mirror)) return false;
    if (mirror?.arrays.some(({ place }) => place === node)) return !this.isDisconnected(node, storage);
    const networks = pathNetworksOf(storage).flatMap(({ key }) => this.#moment.cluster.networks.get(key) ?? []);
    const works = (network: Network): boolean =>
      isConnected(node, network) && observedAt(this.#moment, network) !== 'down' && !this.isDisconnected(node, network);
    const hasNetwork = networks.length === 0 || networks.some(works);
    return hasNetwork && this.connectivity.reachesStorage(node, storage) && !this.isDisconnected(node, storage);
  }

  /** Whether a role is down because no other node can confirm that a network works on this node. */
  countsAsFailed(network: Network, node: ClusterNode): boolean {
    const { at } = this.#moment;
    if (!at) return false;
    return outagesWithoutPartner(at.run).some(({ waits, ended }) => {
      const { why, names = [] } = waits.findLast(({ from_ms }) => from_ms <= timeOfStep(at)) ?? {};
      const isCurrent = at.step < (ended ?? Infinity) && why === 'no_partner';
      return isCurrent && names[0] === network.name && names[1] === node.name;
    });
  }

  /** A network is without a link if every node on it is down or has lost its link. */
  networkState(network: Network): ShownState {
    const { cluster, at } = this.#moment;
    const observed = observedAt(this.#moment, network);
    const nodes = at ? cluster.nodes.all.filter((node) => isConnected(node, network)) : [];
    const linked = nodes.filter((node) => this.nodeState(node) !== 'down' && this.hasLink(node, network));
    if (linked.length > 0 && linked.every((node) => this.countsAsFailed(network, node))) return 'counts_as_failed';
    return observed === 'up' && nodes.length > 0 && linked.length === 0 ? 'no_link' : observed;
  }

  /** `unreachable` if all nodes of one of its sites are down. */
  linkState(link: SiteLink): ShownState {
    const { cluster } = this.#moment;
    if (observedAt(this.#moment, link) === 'down') return 'down';
    const isLost = ({ key }: Site): boolean =>
      this.stateOfNodes(cluster.nodes.all.filter((node) => siteOf(cluster, node) === key)) === 'down';
    return link.sites.some(isLost) ? 'unreachable' : 'up';
  }

  /** `down` if it is switched off. `unreachable` if the storage works, but no running host has a path to it any more, or only the other side of its mirror has. */
  readonly storageState = memoize((storage: Storage): ShownState => {
    const { cluster, at } = this.#moment;
    const observed = observedAt(this.#moment, storage);
    if (observed === 'failed' && this.#powerLossOf(storage) === 'shutdown') return 'down';
    if (observed === 'failed' || observed === notRecorded) return observed;
    if (at && this.servesOtherSide(storage)) return 'unreachable';
    if (!at || cluster.nodes.all.some((node) => this.#canUse(node, storage))) {
      if (isUntestedAt(this.#moment, storage)) return 'not_tested';
      return this.#lacksCopies(storage) ? 'degraded' : observed;
    }
    const designed = new Connectivity(cluster);
    return cluster.nodes.all.some((node) => designed.reachesStorage(node, storage)) ? 'unreachable' : observed;
  });

  /** Whether a mirror only serves nodes outside the cluster. */
  servesOtherSide(storage: Storage): boolean {
    return mirrorOf(this.#moment.cluster, storage.key) !== undefined && this.#isOnOtherSide(storage);
  }

  #lacksCopies(storage: Storage): boolean {
    const arrays = mirrorOf(this.#moment.cluster, storage.key)?.arrays;
    if (arrays) return arrays.some((array) => !['online', notRecorded].includes(this.mirrors.arrayState(array)));
    if (!isPool(storage)) return false;
    return serversOf(this.#moment.cluster, storage).servers.some((node) => {
      const { missing, isInMaintenanceMode, isOutdated } = this.pools.drivesOf(storage, node);
      return missing > 0 || isInMaintenanceMode || isOutdated || !this.isInPool(node, storage);
    });
  }

  /** Whether the drives of a node are available to its pool. */
  isInPool(node: ClusterNode, pool: Storage): boolean {
    return isWorking(statusFor(this.nodeState(node))) && !this.isDisconnected(node, pool);
  }

  #canUse(node: ClusterNode, storage: Storage): boolean {
    return this.nodeState(node) !== 'down' && this.hasPath(node, storage);
  }

  /** Whether the cluster runs, but only nodes outside it can use a storage. */
  #isOnOtherSide(storage: Storage): boolean {
    const { all } = this.#moment.cluster.nodes;
    // A node that a saved run has not recorded can be a member.
    const members = all.filter((node) => isWorking(statusFor(this.nodeState(node))));
    const canUse = (node: ClusterNode): boolean => this.#canUse(node, storage);
    return members.length > 0 && !members.some(canUse) && all.some(canUse);
  }

  /** A disk is lost with its storage, although the cluster notices that later. */
  diskState(disk: Disk): ShownState {
    const { cluster, state } = this.#moment;
    const isWitness = cluster.quorum?.values.witness?.key === disk.key;
    const isFailedWitness = isWitness && observedAt(this.#moment, subjectOf('witness', disk.name)) === 'failed';
    const observed = isFailedWitness ? 'failed' : observedAt(this.#moment, disk);
    if (observed === notRecorded) return observed;
    const storage = sourceStorageIn(cluster, state, disk);
    const ofStorage = storage && this.storageState(storage);
    if ((ofStorage === 'unreachable' || ofStorage === 'down') && observed !== 'down') return 'unreachable';
    if (observed === 'failed' && storage && ofStorage !== 'failed' && this.#isOnOtherSide(storage))
      return 'unreachable';
    if (observed !== 'online') return observed;
    if (ofStorage === 'failed' || ofStorage === 'not_tested') return ofStorage;
    return this.pools.healthOf(storage, disk).isDegraded ? 'degraded' : observed;
  }

  /** A witness is lost with its disk, although the cluster notices that later. */
  witnessState(witness: Subject): ShownState {
    const observed = observedAt(this.#moment, witness);
    const disk = this.#moment.cluster.disks.get(witness.name.toLowerCase());
    if (!disk || observed !== 'online') return observed;
    const ofDisk = this.diskState(disk);
    return this.isDiskLost(disk) || ofDisk === 'not_tested' ? ofDisk : observed;
  }

  /** Whether a disk has failed in the run, or its source storage has failed or is unreachable. */
  isDiskLost(disk: Disk): boolean {
    const { cluster, state, at } = this.#moment;
    if (!at) return false;
    const storage = sourceStorageIn(cluster, state, disk);
    const ofStorage = storage && this.storageState(storage);
    return (
      (ofStorage !== undefined && serviceLevels[ofStorage] === 'unavailable') ||
      state?.get('disk', disk.name, 'state') === 'failed'
    );
  }

  /** The copy of a disk or availability group. On a node without quorum it is intact, but `offline`. */
  replicaState(replica: Subject): ShownState {
    const { cluster, state } = this.#moment;
    const holder = holderOfReplica(cluster, replica.name);
    const storage = holder?.kind === 'storage' ? cluster.storages.get(holder.name.toLowerCase()) : undefined;
    if (storage && ['unreachable', 'down'].includes(this.storageState(storage))) return 'unreachable';
    const node = holder?.kind === 'node' ? cluster.nodes.get(holder.name.toLowerCase()) : undefined;
    if (!node || this.nodeState(node) !== 'no_quorum') return observedAt(this.#moment, replica);
    return state?.get('replica', replica.name, 'state') === 'outdated' ? 'outdated' : 'offline';
  }
}
