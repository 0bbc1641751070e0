/** The cabling of a design: where each cable ends, and what is still connected while switches or adapters are down. */
import { present } from '../util/arrays';
import type { Cluster } from './cluster';
import type { Adapter, ClusterNode, Network, Server, Storage, Switch } from './elements';
import { mirrorOf } from './mirrors';
import { adaptersOn, carries, carriesClients, isConnected, pathNetworksOf } from './networks';
import { reaches } from './owners';
import { siteOf } from './sites';
import type { Ref } from './values';

/** A part of the cabling that can fail. An adapter includes its cable and switch port. */
export type CablingPart = Switch | Adapter;

type NetworkKey = Pick<Network, 'key'>;

/** Checks whether any node has an adapter. */
export function hasAdapters({ nodes }: Cluster): boolean {
  return nodes.all.some(({ adapters }) => adapters.length > 0);
}

/** Returns the adapters of all nodes, in node order. */
export function adaptersOf({ nodes }: Cluster): readonly Adapter[] {
  return nodes.all.flatMap(({ adapters }) => adapters);
}

/** The other end of an adapter's cable. */
type FarEnd =
  | { readonly kind: 'switch'; readonly switch: Switch }
  | { readonly kind: 'adapter'; readonly adapter: Adapter }
  | { readonly kind: 'storage'; readonly storage: Storage };

/** Returns the other end of an adapter's cable; undefined for an undeclared switch, or a direct cable without exactly two ends. */
export function farEnd(cluster: Cluster, adapter: Adapter): FarEnd | undefined {
  if (adapter.values.switch) {
    const found = cluster.switches.get(adapter.values.switch.key);
    return found && { kind: 'switch', switch: found };
  }
  const { nodes, storages } = othersOnNetworksOf(cluster, adapter);
  // The arrays of a virtual SAN are reached through the adapters of their nodes.
  const [storage] = storages.filter(({ key }) => nodes.length !== 1 || !mirrorOf(cluster, key)?.isOnNodes);
  if (storage) return storages.length === 1 ? { kind: 'storage', storage } : undefined;
  const [own, [other]] = [cluster.nodes.get(adapter.node), nodes];
  if (!own || !other || nodes.length > 1) return undefined;
  // Several cables between the same two nodes connect their adapters in order.
  const direct = ({ adapters }: ClusterNode): readonly Adapter[] =>
    adapters.filter((one) => !one.values.switch && haveCommonNetwork(one, adapter));
  const peer = direct(other)[direct(own).findIndex(({ key }) => key === adapter.key)];
  return peer && { kind: 'adapter', adapter: peer };
}

/** Returns the other nodes and the storages on the networks of an adapter: the possible ends of a direct cable. */
export function othersOnNetworksOf(
  cluster: Cluster,
  adapter: Adapter,
): { readonly nodes: readonly ClusterNode[]; readonly storages: readonly Storage[] } {
  return {
    nodes: cluster.nodes.all.filter(
      ({ key, adapters }) => key !== adapter.node && adapters.some((one) => haveCommonNetwork(one, adapter)),
    ),
    storages: cluster.storages.all.filter((storage) => pathNetworksOf(storage).some((one) => carries(adapter, one))),
  };
}

/** Checks whether two adapters carry the same network. */
export function haveCommonNetwork(one: Adapter, other: Adapter): boolean {
  return one.values.networks?.some((network) => carries(other, network)) ?? false;
}

/** Returns the adapters of a node that lead to a storage. Each is one path. */
export function storagePaths(node: ClusterNode, storage: Storage): readonly Adapter[] {
  const networks = reaches(node, storage) ? pathNetworksOf(storage) : [];
  return node.adapters.filter((adapter) => networks.some((network) => carries(adapter, network)));
}

/** Returns the switches to which an adapter on one of some networks is connected. */
export function switchesCarrying(cluster: Cluster, networks: readonly NetworkKey[]): readonly Switch[] {
  const adapters = adaptersOf(cluster).filter((adapter) => networks.some((network) => carries(adapter, network)));
  const keys = new Set(adapters.map(({ values }) => values.switch?.key));
  return cluster.switches.all.filter(({ key }) => keys.has(key));
}

/**
 * Returns the switches that a storage is connected to: those it names, else those of its site that carry its networks.
 * If there are none, it counts as connected to every switch that carries them (rule `storage-switches`).
 */
export function switchesOfStorage(
  cluster: Cluster,
  storage: Storage,
  networks: readonly NetworkKey[] = pathNetworksOf(storage),
): readonly Switch[] {
  const { kind, switches } = storage.values;
  if (kind === 'storage_spaces_direct') return [];
  if (switches?.length) return switches.flatMap(({ key }) => cluster.switches.get(key) ?? []);
  const site = siteOf(cluster, storage);
  if (site === undefined) return [];
  return switchesCarrying(cluster, networks).filter((one) => siteOf(cluster, one) === site);
}

/** Checks whether each switch of a storage or server is among some failed devices, or has only such uplinks. */
export function losesSwitches(
  cluster: Cluster,
  device: Storage | Server,
  failed: readonly unknown[],
  networks?: readonly NetworkKey[],
): boolean {
  const named = (refs: readonly Ref[] = []): readonly Switch[] =>
    refs.flatMap(({ key }) => cluster.switches.get(key) ?? []);
  const own =
    device.kind === 'storage' ? switchesOfStorage(cluster, device, networks) : named(present(device.values.switch));
  const reached = new Set(own.filter((one) => !failed.includes(one)));
  // The loop also visits what it adds.
  for (const { values } of reached) {
    const uplinks = named(values.uplinks);
    if (uplinks.length === 0) return false;
    for (const one of uplinks) if (!failed.includes(one)) reached.add(one);
  }
  return own.length > 0 && failed.length > 0;
}

const portsByCluster = new WeakMap<Cluster, Map<string, readonly Switch[]>>();

/** Returns the switches of a storage that carry a network; all of them if no node is on these, as with core switches. */
function switchesOfStorageOn(cluster: Cluster, storage: Storage, network: NetworkKey): readonly Switch[] {
  const known = portsByCluster.get(cluster) ?? new Map<string, readonly Switch[]>();
  portsByCluster.set(cluster, known);
  const key = `${storage.key}\n${network.key}`;
  if (!known.has(key)) {
    const all = switchesOfStorage(cluster, storage);
    const own = switchesCarrying(cluster, [network]).filter((one) => all.includes(one));
    known.set(key, own.length > 0 ? own : all);
  }
  return known.get(key) ?? [];
}

/** `PDORemovePeriod` of MPIO. */
const multipathTimeoutMs = 20_000;

/** `SessTimeout` of SMB, and `MaxRequestHoldTime` of iSCSI without MPIO. */
const sessionTimeoutMs = 60_000;

/** Returns how long a node holds I/O after it has lost its last path to a storage. */
export function pathTimeoutMs(node: ClusterNode, storage: Storage): number {
  const { kind, path_timeout } = storage.values;
  const withoutAdapters = pathNetworksOf(storage).filter(
    (one) => !node.adapterNetworks.has(one.key) && isConnected(node, one),
  );
  const paths = storagePaths(node, storage).length + withoutAdapters.length;
  return path_timeout ?? (kind === 'smb' || (kind === 'iscsi' && paths < 2) ? sessionTimeoutMs : multipathTimeoutMs);
}

/** The segment that contains the outside: clients, the witness, and servers without a switch. */
const outside = 0;

/**
 * Answers which devices are connected while some switches and adapters are down. It knows only the cabling: the caller accounts for
 * failed nodes, networks and servers. A network that no adapter lists is always connected. Create a new instance
 * whenever `isDown` changes.
 */
export class Connectivity {
  /** By switch key: a number that working switches share if they are connected. */
  readonly #segments = new Map<string, number>();
  readonly #farEnds = new Map<Adapter, FarEnd | undefined>();

  constructor(
    private readonly cluster: Cluster,
    private readonly isDown: (part: CablingPart) => boolean = () => false,
  ) {
    const working = cluster.switches.all.filter((one) => !isDown(one));
    const neighbors = new Map(working.map(({ key }): [string, string[]] => [key, []]));
    for (const { key, values } of working) {
      for (const uplink of values.uplinks ?? []) {
        neighbors.get(key)?.push(uplink.key);
        neighbors.get(uplink.key)?.push(key);
      }
    }
    const spread = (start: string, segment: number): void => {
      const queue = [start];
      for (const key of queue) {
        const next = neighbors.get(key);
        if (!next || this.#segments.has(key)) continue;
        this.#segments.set(key, segment);
        queue.push(...next);
      }
    };
    for (const one of working) if (isConnectedToOutside(cluster, one)) spread(one.key, outside);
    working.forEach(({ key }, index) => spread(key, index + 1));
  }

  /** Checks whether an adapter, and the switch or adapter at the other end of its cable, work. */
  isLinkUp(adapter: Adapter): boolean {
    if (this.isDown(adapter)) return false;
    if (adapter.values.switch) return this.#segmentOf(adapter) !== undefined;
    const end = this.#farEnd(adapter);
    return end !== undefined && (end.kind !== 'adapter' || !this.isDown(end.adapter));
  }

  /** Checks whether a node has a link on a network, even if that link leads nowhere. */
  hasLink(node: ClusterNode, network: NetworkKey): boolean {
    return this.#throughAdapters(node, network, () => true);
  }

  /** Checks whether two nodes can communicate over a network. */
  shareNetwork(one: ClusterNode, other: ClusterNode, network: NetworkKey): boolean {
    if (!one.adapterNetworks.has(network.key)) return isConnected(one, network) && isConnected(other, network);
    return this.#throughAdapters(one, network, (own) =>
      this.#throughAdapters(other, network, (theirs) => this.#areJoined(own, theirs)),
    );
  }

  /** Checks whether a node reaches clients and the witness over a network. */
  reachesOutside(node: ClusterNode, network: NetworkKey): boolean {
    return this.#throughAdapters(node, network, (adapter) => this.#segmentOf(adapter) === outside);
  }

  /** Checks whether a node reaches a server over a network. */
  reachesServer(node: ClusterNode, network: NetworkKey, server: Server): boolean {
    const segment = server.values.switch ? this.#segmentOf(server) : outside;
    if (!node.adapterNetworks.has(network.key)) return segment === outside && isConnected(node, network);
    return segment !== undefined && this.#throughAdapters(node, network, (one) => this.#segmentOf(one) === segment);
  }

  /** Checks whether a switch works and has a path to the outside. */
  leadsOutside({ key }: Switch): boolean {
    return this.#segments.get(key) === outside;
  }

  /** Checks whether a server is connected to the outside. */
  isServerConnected(server: Server): boolean {
    return !server.values.switch || this.#segmentOf(server) === outside;
  }

  /** Returns the working paths of a node to a storage. */
  workingPaths(node: ClusterNode, storage: Storage): readonly Adapter[] {
    const leadsThere = (adapter: Adapter): boolean =>
      pathNetworksOf(storage).some((one) => carries(adapter, one) && this.#leadsToStorage(adapter, one, storage));
    return storagePaths(node, storage).filter((adapter) => this.isLinkUp(adapter) && leadsThere(adapter));
  }

  /** Checks whether a node has a working path to a storage. Without networks, one of its switches has to work. */
  reachesStorage(node: ClusterNode, storage: Storage): boolean {
    if (!reaches(node, storage)) return false;
    const networks = pathNetworksOf(storage);
    if (networks.length > 0) return networks.some((network) => this.reachesStorageOver(node, network, storage));
    const switches = switchesOfStorage(this.cluster, storage);
    return switches.length === 0 || switches.some(({ key }) => this.#segments.has(key));
  }

  /** Checks whether a node reaches a storage over one of its networks. */
  reachesStorageOver(node: ClusterNode, network: NetworkKey, storage: Storage): boolean {
    if (node.adapterNetworks.has(network.key))
      return this.#throughAdapters(node, network, (adapter) => this.#leadsToStorage(adapter, network, storage));
    return isConnected(node, network) && this.#hasPortIn(outside, network, storage);
  }

  #leadsToStorage(adapter: Adapter, network: NetworkKey, storage: Storage): boolean {
    const segment = this.#segmentOf(adapter);
    // A direct cable is in no segment.
    return segment === undefined || this.#hasPortIn(segment, network, storage);
  }

  #hasPortIn(segment: number, network: NetworkKey, storage: Storage): boolean {
    const switches = switchesOfStorageOn(this.cluster, storage, network);
    return switches.length === 0 || switches.some(({ key }) => this.#segments.get(key) === segment);
  }

  #throughAdapters(node: ClusterNode, network: NetworkKey, leadsThere: (adapter: Adapter) => boolean): boolean {
    if (!node.adapterNetworks.has(network.key)) return isConnected(node, network);
    return adaptersOn(node, network.key).some((adapter) => this.isLinkUp(adapter) && leadsThere(adapter));
  }

  #areJoined(one: Adapter, other: Adapter): boolean {
    if (one.values.switch) return this.#segmentOf(one) === this.#segmentOf(other);
    const end = this.#farEnd(one);
    return end?.kind === 'adapter' && end.adapter === other;
  }

  /** Undefined without a working switch. An undeclared switch counts as the outside, so that it causes only one finding. */
  #segmentOf({ values }: Adapter | Server): number | undefined {
    if (!values.switch) return undefined;
    return this.cluster.switches.get(values.switch.key) ? this.#segments.get(values.switch.key) : outside;
  }

  #farEnd(adapter: Adapter): FarEnd | undefined {
    if (!this.#farEnds.has(adapter)) this.#farEnds.set(adapter, farEnd(this.cluster, adapter));
    return this.#farEnds.get(adapter);
  }
}

/** Checks whether a switch is connected to the outside without another switch. An undeclared uplink counts as the outside. */
export function isConnectedToOutside({ switches }: Cluster, { values: { uplinks = [] } }: Switch): boolean {
  return uplinks.length === 0 || uplinks.some(({ key }) => !switches.get(key));
}

/** Returns the nodes that no client network connects to the outside, if other nodes are connected to it. */
export function nodesWithoutClients(cluster: Cluster): readonly ClusterNode[] {
  const networks = cluster.networks.all.filter(carriesClients);
  if (networks.length === 0) return [];
  const connectivity = new Connectivity(cluster);
  const nodes = cluster.nodes.all.filter((node) => !networks.some((one) => connectivity.reachesOutside(node, one)));
  return nodes.length < cluster.nodes.all.length ? nodes : [];
}
