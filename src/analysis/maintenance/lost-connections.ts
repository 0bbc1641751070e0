/** The nodes outside an element that lose a network or a storage when it is switched off. */
import { Connectivity } from '../../model/cabling';
import type { Cluster } from '../../model/cluster';
import type { ClusterNode } from '../../model/elements';
import { arraysOf } from '../../model/mirrors';
import { failsWith } from '../../model/needs/failures';
import { isConnected } from '../../model/networks';
import { subjectKey } from '../../run/trace';
import { distinct, unique } from '../../util/arrays';
import type { LeavingNode } from './measures';
import { nodesIn, type WorkElement } from './work-element';

function nodesThatLose(
  cluster: Cluster,
  { fault }: WorkElement,
  others: readonly ClusterNode[],
): readonly LeavingNode[] {
  if (!fault) return [];
  const { devices, storages } = failsWith(cluster, fault);
  const before = new Connectivity(cluster, () => false);
  const after = new Connectivity(cluster, (part) => devices.includes(part));
  const losesNetwork = (node: ClusterNode, network: Cluster['networks']['all'][number]): boolean =>
    isConnected(node, network) &&
    ((before.hasLink(node, network) && !after.hasLink(node, network)) ||
      (before.reachesOutside(node, network) && !after.reachesOutside(node, network)));
  const remainingStorages = cluster.storages.all.filter((storage) => !storages.includes(storage));
  return others
    .map((node) => ({
      node,
      loses: [
        ...cluster.networks.all.filter((network) => losesNetwork(node, network)),
        ...remainingStorages.filter(
          (storage) => before.reachesStorage(node, storage) && !after.reachesStorage(node, storage),
        ),
      ].map(({ kind, name }) => ({ kind, name })),
    }))
    .filter(({ loses }) => loses.length > 0);
}

/**
 * Returns the sets of nodes that may be worth shutting down too, the smallest first: those that would drop out of the cluster,
 * the other side of that split, those that lose one network or storage, those that lose the most, and each node of a virtual SAN,
 * which could otherwise split. A run shows which losses matter. Each set leaves one of the nodes.
 */
export function nodesToTry(
  cluster: Cluster,
  element: WorkElement,
  droppingOut: readonly string[],
): readonly (readonly LeavingNode[])[] {
  const own = nodesIn(cluster, element);
  const others = cluster.nodes.all.filter((node) => node.values.state !== 'down' && !own.includes(node));
  const losing = nodesThatLose(cluster, element, others);
  const lost = distinct(losing.flatMap(({ loses }) => loses.map(subjectKey)));
  const counts = distinct(losing.map(({ loses }) => loses.length));
  const all = others.map((node) => losing.find((leaving) => leaving.node === node) ?? { node, loses: [] });
  const sets = [
    all.filter(({ node }) => droppingOut.includes(node.name)),
    all.filter(({ node }) => !droppingOut.includes(node.name)),
    ...lost.map((key) => losing.filter(({ loses }) => loses.some((loss) => subjectKey(loss) === key))),
    ...counts.map((count) => losing.filter(({ loses }) => loses.length >= count)),
    ...losing.filter(({ node }) => arraysOf(cluster).some(({ place }) => place === node)).map((own) => [own]),
  ];
  return unique(sets, (set) => set.map(({ node }) => node.key))
    .filter(({ length }) => length > 0 && length < others.length)
    .toSorted((left, right) => left.length - right.length);
}
