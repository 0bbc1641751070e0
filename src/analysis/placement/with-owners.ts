/** A design whose groups start on other nodes, without editing and reading its text. */
import type { Cluster } from '../../model/cluster';
import { collectionOf } from '../../model/collection';
import type { ClusterNode, Group } from '../../model/elements';

/** Returns a cluster in which each group has the owner that `ownerOf` returns. Undefined: the cluster places the group. */
export function withOwners(cluster: Cluster, ownerOf: (group: Group) => ClusterNode | undefined): Cluster {
  const groups = cluster.groups.all.map((group): Group => {
    const node = ownerOf(group);
    if (node?.key === group.values.owner?.key) return group;
    const place = { declaration: group.declaration, span: group.block.header };
    return { ...group, values: { ...group.values, owner: node && { name: node.name, key: node.key, place } } };
  });
  return { ...cluster, groups: collectionOf(groups, cluster.groups.names) };
}
