/** Queries about what is installed on nodes, and which networks connect them. */

import type { Edit } from '../../language/declaration';
import { isBareName, writeString } from '../../language/tokens';
import type { DeclaredElements } from '../../model/bind/declaration';
import type { Cluster } from '../../model/cluster';
import type { ClusterNode, Network } from '../../model/elements';
import type { Installed } from '../../model/installed';
import { carriesHeartbeats, isConnected } from '../../model/networks';
import { hasKnownNetworks } from '../../model/single-paths';
import { addToList, attributeIn, attributeText, insertStatements } from '../edits/text';

/** A node as declared. */
type NodeDeclaration = DeclaredElements['node'];

/** Adds items to a list of a node. A node that inherits the list from `defaults` gets a list of its own. */
export function addInstalled(node: NodeDeclaration, list: Installed, items: readonly string[]): Edit {
  const write = (text: string): string => (isBareName(text) && list === 'features' ? text : writeString(text));
  const written = attributeIn(node.block, list)?.value;
  if (written?.kind === 'list') return addToList(node.declaration, written, items.map(write));
  const all = [...(node.values[list] ?? []), ...items].map(write);
  const last = node.block.items.at(-1);
  return insertStatements(node, [attributeText(node, list, `[${all.join(', ')}]`, last)], last);
}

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
    ({ values, adapters }) =>
      (values.networks ?? []).every(({ key }) => cluster.networks.get(key)) &&
      adapters.every((adapter) => hasKnownNetworks(cluster, adapter)),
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
