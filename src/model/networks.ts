/** What networks carry, which nodes are connected to them, and which addresses belong to them. */

import { readAddress, readSubnet, subnetContains } from './addresses';
import type { Cluster } from './cluster';
import type { Adapter, ClusterNode, Network, Resource, Storage } from './elements';
import { siteOf } from './sites';
import type { Ref } from './values';

/** Checks whether a network carries heartbeats. Its role is 1 or 3 in Windows. */
export function carriesHeartbeats({ values }: Network): boolean {
  return values.role === 'cluster' || values.role === 'cluster_and_client';
}

/** Checks whether clients can use a network. Its role is 2 or 3 in Windows. */
export function carriesClients({ values }: Network): boolean {
  return values.role === 'client' || values.role === 'cluster_and_client';
}

/** Returns the networks that lead to a storage. A pool has none: Storage Spaces Direct uses any cluster network. */
export function pathNetworksOf({ values }: Storage): readonly Ref[] {
  return (values.kind === 'storage_spaces_direct' ? undefined : values.networks) ?? [];
}

/** Checks whether an adapter carries a network. */
export function carries({ values }: Adapter, { key }: Pick<Network, 'key'>): boolean {
  return values.networks?.some((ref) => ref.key === key) ?? false;
}

/** Returns the adapters of a node that carry a network. Several are a team. */
export function adaptersOn({ adapters }: ClusterNode, key: string): readonly Adapter[] {
  return adapters.filter((adapter) => carries(adapter, { key }));
}

/**
 * Checks whether a node is connected to a network by design. It never is to a network of another site. If any adapter
 * lists the network, the node needs such an adapter. Otherwise its list of networks decides; without one, it is connected.
 */
export function isConnected(node: ClusterNode, network: Pick<Network, 'key'>): boolean {
  if (node.remoteNetworks.includes(network.key)) return false;
  if (node.adapterNetworks.has(network.key)) return node.adapters.some((adapter) => carries(adapter, network));
  return node.values.networks?.some((ref) => ref.key === network.key) ?? true;
}

/** Checks whether the design says for each node whether it has a network. */
export function isPlaced({ nodes }: Cluster, { key, values }: Network): boolean {
  const decides = (node: ClusterNode): boolean => node.values.networks !== undefined || node.adapterNetworks.has(key);
  return values.site !== undefined || nodes.all.every(decides);
}

/** Checks whether the guests on a node lack a network. They can use one that no node has, unless it is in another site. */
export function guestsLack({ nodes }: Cluster, node: ClusterNode, network: Network): boolean {
  if (isConnected(node, network)) return false;
  return node.remoteNetworks.includes(network.key) || nodes.all.some((other) => isConnected(other, network));
}

/** Returns the node with its `remoteNetworks`; the same object if they are right. Undeclared sites are ignored. */
export function withRemoteNetworks(
  cluster: Pick<Cluster, 'networks' | 'sites' | 'racks'>,
  node: ClusterNode,
): ClusterNode {
  const { networks, sites } = cluster;
  const site = siteOf(cluster, node);
  const isDeclared = site === undefined || sites.get(site) !== undefined;
  const remoteNetworks = networks.all
    .filter(({ values }) => isDeclared && values.site && values.site.key !== site && sites.get(values.site.key))
    .map(({ key }) => key);
  return remoteNetworks.join('\n') === node.remoteNetworks.join('\n') ? node : { ...node, remoteNetworks };
}

/** Checks whether an address is in a subnet such as `10.0.0.0/24`; undefined if one of them is invalid. */
export function isInSubnet(address: string, subnet: string): boolean | undefined {
  const [own, range] = [readAddress(address.trim()), readSubnet(subnet)];
  return own && range && subnetContains(range, own);
}

/** Returns the network of an IP address: the declared one, or else the first whose subnet contains it. */
export function networkOfAddress({ networks }: Cluster, resource: Resource): Network | undefined {
  if (resource.kind !== 'ip_address') return undefined;
  const { network, address } = resource.values;
  if (network) return networks.get(network.key);
  if (address === undefined) return undefined;
  return networks.all.find(({ values }) => values.subnet !== undefined && isInSubnet(address, values.subnet) === true);
}

/** Returns the network of an IP address in a guest cluster, if some hosts lack it. */
export function networkOfSomeHosts(host: Cluster, resource: Resource): Network | undefined {
  const network = networkOfAddress(host, resource);
  return network && host.nodes.all.some((node) => guestsLack(host, node, network)) ? network : undefined;
}

/**
 * Returns the network that an IP address needs: its own, or else the only one for clients. A guest cluster follows the
 * faults of networks through its hosts, so it only needs a network that some hosts lack by design.
 */
export function networkNeededBy(cluster: Cluster, resource: Resource): Network | undefined {
  if (cluster.host) return networkOfSomeHosts(cluster.host, resource);
  const own = networkOfAddress(cluster, resource);
  if (own !== undefined || resource.kind !== 'ip_address' || resource.values.network) return own;
  const [only, other] = cluster.networks.all.filter(carriesClients);
  return other ? undefined : only;
}

/** Checks whether two subnets are valid and the same, however they are written. */
function isSameSubnet(one: string, other: string): boolean {
  const [start = '', length] = one.trim().split('/');
  return Number(length) === Number(other.split('/')[1]) && isInSubnet(start, other) === true;
}

/**
 * Checks whether the cluster makes one network of two, because they have the same subnet. Several iSCSI networks can share
 * a subnet: the cluster does not use them.
 */
export function areOneNetwork(one: Network, other: Network): boolean {
  const isUsed = carriesHeartbeats(one) || carriesHeartbeats(other);
  return isUsed && isSameSubnet(one.values.subnet ?? '', other.values.subnet ?? '');
}

/** Returns the networks that fail and return with a network, itself included. */
export function networksFailingWith({ networks }: Cluster, network: Network): readonly Network[] {
  const first = networks.all.find((other) => carriesHeartbeats(other) && areOneNetwork(other, network));
  return first ? networks.all.filter((other) => areOneNetwork(first, other)) : [network];
}
