import type { Cluster } from '../../model/cluster';
import type { ClusterNode, Network } from '../../model/elements';
import { carriesHeartbeats, isConnected } from '../../model/networks';

/** A pair of nodes with their common networks. */
export interface NetworkLink {
  readonly nodes: readonly [ClusterNode, ClusterNode];
  /** The networks that connect both nodes and carry cluster communication. */
  readonly carriers: readonly Network[];
}

/**
 * Returns all pairs of nodes; none if the design declares no networks. Nodes with an undeclared network in their list
 * are left out, because their connections are unknown.
 */
export function networkLinksOf(cluster: Cluster): readonly NetworkLink[] {
  if (cluster.networks.all.length === 0) return [];
  const nodes = cluster.nodes.all.filter(
    ({ values }) => values.networks?.every(({ key }) => cluster.networks.get(key)) ?? true,
  );
  const networks = cluster.networks.all.filter(carriesHeartbeats);
  const ends = nodes.map((node) => ({ node, carriers: networks.filter((network) => isConnected(node, network)) }));
  return ends.flatMap((one, index) =>
    ends.slice(index + 1).map((other): NetworkLink => ({
      nodes: [one.node, other.node],
      carriers: one.carriers.filter((network) => other.carriers.includes(network)),
    })),
  );
}
