/** Virtual machines that can fail over into another subnet, where a fixed IP address of the guest does not work. */

import { distinct, unique } from '../util/arrays';
import { memoize } from '../util/memoize';
import { addressInSubnet, readSubnet } from './addresses';
import type { Cluster } from './cluster';
import type { Group, ClusterNode, Network, VirtualMachine } from './elements';
import { carriesClients, isConnected, isPlaced } from './networks';
import { possibleOwners } from './owners';
import { siteOf } from './sites';
import { networksBySwitch, ofClients } from './virtual-switches';

/** Two networks in different subnets, in the order of the nodes that have them. */
type SubnetChange = readonly [Network, Network];

/** A network that states no subnet has one of its own. */
function subnetKey({ key, values }: Network): string {
  const subnet = readSubnet(values.subnet ?? '');
  return subnet ? addressInSubnet(subnet) : key;
}

/** Returns one of some networks whose subnet is not among the others. */
function firstNotIn(networks: readonly Network[], others: readonly Network[]): Network | undefined {
  const subnets = others.map(subnetKey);
  return networks.find((network) => !subnets.includes(subnetKey(network)));
}

/** Returns networks of two nodes that the other node lacks. A virtual machine can be on these, whatever else the nodes share. */
function changeAmong(networks: readonly Network[], nodes: readonly ClusterNode[]): SubnetChange | undefined {
  const ofNodes = unique(
    nodes.map((node) => networks.filter((network) => isConnected(node, network))),
    (own) => own.map(({ key }) => key).join('\n'),
  );
  for (const own of ofNodes)
    for (const other of ofNodes) {
      const from = firstNotIn(own, other);
      const to = firstNotIn(other, own);
      if (from && to) return [from, to];
    }
  return undefined;
}

/** Returns the networks that virtual machines are on if they name none. */
function defaultNetworks({ networks }: Cluster): readonly Network[] {
  const withSwitches = networks.all.filter(({ values }) => values.virtual_switches);
  return withSwitches.length > 0 ? withSwitches : networks.all.filter(carriesClients);
}

/** Returns the networks that a virtual machine can be on, for each of its connections to clients. */
function networksOfConnections(cluster: Cluster, machine: VirtualMachine): readonly (readonly Network[])[] {
  const named = ofClients(networksBySwitch(cluster, machine));
  return named.length > 0 ? named : [defaultNetworks(cluster)];
}

/** Checks whether the design leaves open in which of several subnets a virtual machine is. */
export function hasSeveralSubnets(cluster: Cluster, machine: VirtualMachine): boolean {
  return networksOfConnections(cluster, machine).some((networks) => distinct(networks.map(subnetKey)).length > 1);
}

/**
 * Returns the client networks that count as reaching every site only because they do not say where they are. That is in
 * doubt if none says so, or if only some sites have a network of their own.
 */
export const unplacedSubnets = memoize((cluster: Cluster): readonly Network[] => {
  const networks = cluster.networks.all.filter(carriesClients);
  const sites = distinct(cluster.nodes.all.flatMap((node) => siteOf(cluster, node) ?? []));
  if (sites.length < 2 || distinct(networks.map(subnetKey)).length < 2) return [];
  const unplaced = networks.filter((network) => !isPlaced(cluster, network));
  const withOwn = sites.filter((site) => networks.some(({ values }) => values.site?.key === site));
  const isInDoubt = unplaced.length === networks.length || (withOwn.length > 0 && withOwn.length < sites.length);
  return isInDoubt ? unplaced : [];
});

/** Returns a function that finds the change of a virtual machine; undefined if the networks allow none. */
export function subnetChangeFinder(
  cluster: Cluster,
  ownersOf = (group: Group): readonly ClusterNode[] => possibleOwners(cluster, group),
): ((machine: VirtualMachine) => SubnetChange | undefined) | undefined {
  const networks = defaultNetworks(cluster);
  if (networks.filter((network) => !cluster.nodes.all.every((node) => isConnected(node, network))).length < 2)
    return undefined;
  const known = new Map<string, SubnetChange | undefined>();
  return (machine) => {
    const group = cluster.groups.get(machine.group);
    if (!group) return undefined;
    const owners = ownersOf(group);
    const key = JSON.stringify([
      machine.values.virtual_switches,
      owners !== cluster.nodes.all && owners.map(({ id }) => id),
    ]);
    if (!known.has(key)) {
      const changes = networksOfConnections(cluster, machine).map((some) => changeAmong(some, owners));
      known.set(key, changes.find(Boolean));
    }
    return known.get(key);
  };
}

/** Returns those of some virtual machines that can fail over into another subnet. */
export function changingSubnet(cluster: Cluster, machines: readonly VirtualMachine[]): readonly VirtualMachine[] {
  const changeOf = subnetChangeFinder(cluster);
  return changeOf ? machines.filter(changeOf) : [];
}
