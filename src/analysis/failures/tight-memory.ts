/** Finds out whether the memory that a failure leaves may only suffice with some owners of the roles. */
import type { Cluster } from '../../model/cluster';
import type { ClusterNode } from '../../model/elements';
import { type FaultKind, locationKinds } from '../../model/kinds';
import { nodeMb } from '../../model/memory';
import { unclusteredMb } from '../../model/unclustered';
import { sumBy } from '../../util/arrays';
import { groupMemoryMb } from '../placement/snapshot';
import { elementsFailedBy, possibleFaults } from './faults';

/** Returns the nodes that remain after the loss of the largest ones, and after that of each site or rack. */
function remainingNodes(
  cluster: Cluster,
  kinds: readonly FaultKind[],
  failures: number,
): readonly (readonly ClusterNode[])[] {
  const nodes = cluster.nodes.all
    .filter(({ values }) => values.state === 'up')
    .sort((left, right) => nodeMb(right) - nodeMb(left));
  const locations = possibleFaults(
    cluster,
    locationKinds.filter((kind) => kinds.includes(kind)),
  );
  const lost = locations.map((location) => elementsFailedBy(cluster, [location]).nodes);
  return [
    ...(kinds.includes('node') && failures > 0 ? [nodes.slice(failures)] : []),
    ...lost.filter(({ size }) => size > 0).map((keys) => nodes.filter(({ key }) => !keys.has(key))),
  ];
}

/** The largest role certainly finds a node if the spare memory cannot all be in smaller gaps on the other nodes. */
export function isMemoryTight(cluster: Cluster, kinds: readonly FaultKind[], failures: number): boolean {
  const roles = cluster.groups.all;
  const neededMb = sumBy(roles, groupMemoryMb);
  const largestMb = roles.reduce((most, role) => Math.max(most, groupMemoryMb(role)), 0);
  const outsideMb = unclusteredMb(cluster);
  return remainingNodes(cluster, kinds, failures).some((nodes) => {
    const spareMb = sumBy(nodes, (node) => nodeMb(node) - outsideMb(node)) - neededMb;
    return spareMb >= 0 && spareMb < largestMb * (nodes.length - 1);
  });
}
