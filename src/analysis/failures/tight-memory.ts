/** Finds out whether the memory that a failure leaves may only suffice with some owners of the roles, or in some order. */
import type { Cluster } from '../../model/cluster';
import type { ClusterNode } from '../../model/elements';
import { type FaultKind, locationKinds } from '../../model/kinds';
import { nodeMb, machineMb } from '../../model/memory';
import { unclusteredMb, machinesWithoutHost } from '../../model/unclustered';
import { sumBy, groupBy } from '../../util/arrays';
import { createReach } from '../placement/reach';
import { groupMemoryMb } from '../placement/snapshot';
import { elementsFailedBy, possibleFaults } from './faults';

function largestFirst({ nodes }: Cluster): readonly ClusterNode[] {
  return nodes.all.filter(({ values }) => values.state === 'up').sort((left, right) => nodeMb(right) - nodeMb(left));
}

/** Returns the nodes that remain after the loss of the largest ones, and after that of each site or rack. */
function remainingNodes(
  cluster: Cluster,
  kinds: readonly FaultKind[],
  failures: number,
): readonly (readonly ClusterNode[])[] {
  const nodes = largestFirst(cluster);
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

/** Checks whether the roles that fail over first can leave none of its nodes to a later one. */
export function canRunOutOfMemory(cluster: Cluster, kinds: readonly FaultKind[], failures: number): boolean {
  const roles = cluster.groups.all;
  const neededMb = sumBy(roles, groupMemoryMb) + sumBy(machinesWithoutHost(cluster), machineMb);
  const outsideMb = unclusteredMb(cluster);
  const reachOf = createReach(cluster, () => undefined);
  const afterLocations = remainingNodes(cluster, kinds, 0).map((nodes) => ({ nodes, further: failures - 1 }));
  const losses = [{ nodes: largestFirst(cluster), further: failures }, ...afterLocations];
  return [...groupBy(roles, (role) => reachOf(role).nodes)].some(([able, alike]) => {
    const largestMb = alike.reduce((most, role) => Math.max(most, groupMemoryMb(role)), 0);
    if (largestMb === 0 || able.length < 2) return false;
    return losses.some(({ nodes, further }) => {
      const own = nodes.filter((node) => able.includes(node));
      const left = own.slice(Math.max(0, Math.min(further, own.length - 1)));
      const spareMb = sumBy(left, (node) => nodeMb(node) - outsideMb(node)) - neededMb;
      return left.length > 0 && spareMb < largestMb * (left.length - 1);
    });
  });
}
