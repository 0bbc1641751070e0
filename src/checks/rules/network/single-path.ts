import type { ClusterNode, Network } from '../../../model/elements';
import { shortListOf } from '../../../util/text';
import { networkLinksOf } from '../../queries/nodes';
import type { DesignRule } from '../../rule';
import { mayMissSome } from '../../queries/unparsed';
import { headerOf } from '../../queries/syntax';

/** Finds networks whose failure separates nodes, because no other network carries their heartbeats. */
export const singlePath: DesignRule = {
  code: 'network/single-path',
  severity: 'warning',
  checkAll: (design) => {
    if (mayMissSome(design, 'network')) return [];
    const cut = new Map<Network, Set<ClusterNode>>();
    for (const { nodes, carriers } of networkLinksOf(design.cluster)) {
      const [only, ...others] = carriers;
      if (!only || others.length > 0) continue;
      cut.set(only, new Set([...(cut.get(only) ?? []), ...nodes]));
    }
    return [...cut].map(([network, nodes]) => ({
      message: `${network.name} is the only network for heartbeats between ${shown([...nodes])}: if it fails, the cluster is partitioned, and nodes without quorum stop all their groups. Add a second cluster network.`,
      place: headerOf(network),
    }));
  },
};

/** Maximum number of nodes to name in a message. */
const maxShown = 4;

function shown(nodes: readonly ClusterNode[]): string {
  const names = nodes.map(({ name }) => name);
  return shortListOf(names, maxShown);
}
