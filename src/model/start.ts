import type { Cluster } from './cluster';
import { isDiskResource, isVirtualMachine } from './elements';
import type { ClusterNode, Group, Resource, VirtualMachine } from './elements';
import { nodesWithPath, possibleOwners, shouldRun } from './owners';
import { lacksProcessors } from './processors';
import type { PlacementPolicy } from './profile';

/**
 * Whether the placement policy selects nodes by number, and not by load. Some policies depend on whether the group has
 * preferred owners.
 */
const goesByNumber: Readonly<Record<PlacementPolicy, (hasPreferred: boolean) => boolean>> = {
  next_in_list: () => true,
  fewest_groups: (hasPreferred) => hasPreferred,
  ranked: () => false,
};

/**
 * Returns the node on which a group starts: its owner, or else the first node in its list that can own it. undefined if
 * the placement policy selects the node by load, because it then depends on other groups.
 */
export function startingNode(cluster: Cluster, group: Group): ClusterNode | undefined {
  const owner = cluster.nodes.get(group.values.owner?.key);
  if (owner) return owner;
  const preferred = (group.values.preferred_owners ?? []).map(({ key }) => cluster.nodes.get(key));
  const byNumber = goesByNumber[cluster.profile.placement](preferred.length > 0);
  if (preferred.length === 0 && !byNumber) return undefined;
  const list = [...preferred, ...(byNumber ? cluster.nodes.all : [])];
  const able = new Set(nodesThatCanTake(cluster, group).map(({ key }) => key));
  return list.find((node) => node?.values.state === 'up' && able.has(node.key));
}

/** Returns the possible owners of a group that have enough processors and a path to its disks, in node order. */
export function nodesThatCanTake(cluster: Cluster, group: Group): readonly ClusterNode[] {
  const possible = possibleOwners(cluster, group);
  const tooSmall = nodesLackingProcessors(possible, group);
  const owners = tooSmall.length === 0 ? possible : possible.filter((node) => !tooSmall.includes(node));
  const disks = group.resources.filter(isDiskResource).map(({ disk }) => cluster.disks.get(disk.key));
  const reached = disks
    .map((disk) => (disk ? nodesWithPath(cluster, disk) : cluster.nodes.all))
    .filter((nodes) => nodes !== cluster.nodes.all);
  return reached.length === 0 ? owners : owners.filter((node) => reached.every((nodes) => nodes.includes(node)));
}

/** Returns those of some nodes that have too few processors for a virtual machine of the group that should run. */
export function nodesLackingProcessors(nodes: readonly ClusterNode[], group: Group): readonly ClusterNode[] {
  const [largest] = startingMachines(group).toSorted((one, other) => other.values.processors - one.values.processors);
  return largest ? nodes.filter((node) => lacksProcessors(node, largest)) : [];
}

/** Returns the virtual machines of a group that are running at the start. */
export function startingMachines(group: Group): readonly VirtualMachine[] {
  return shouldRun(group) ? group.resources.filter(isRunningMachine) : [];
}

function isRunningMachine(resource: Resource): resource is VirtualMachine {
  return isVirtualMachine(resource) && resource.values.state === 'running';
}
