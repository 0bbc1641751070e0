import type { Adapter, ClusterNode, Network } from './elements';

/** Checks whether a network carries heartbeats. Its role is 1 or 3 in Windows. */
export function carriesHeartbeats({ values }: Network): boolean {
  return values.role === 'cluster' || values.role === 'cluster_and_client';
}

/** Checks whether clients can use a network. Its role is 2 or 3 in Windows. */
export function carriesClients({ values }: Network): boolean {
  return values.role === 'client' || values.role === 'cluster_and_client';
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
 * Checks whether a node is connected to a network by design. If any adapter lists the network, the node needs such an
 * adapter. Otherwise its list of networks decides; without one, it is connected.
 */
export function isConnected(node: ClusterNode, network: Pick<Network, 'key'>): boolean {
  if (node.adapterNetworks.has(network.key)) return node.adapters.some((adapter) => carries(adapter, network));
  return node.values.networks?.some((ref) => ref.key === network.key) ?? true;
}
