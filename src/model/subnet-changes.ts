/** Virtual machines that can fail over into another subnet, where a fixed IP address of the guest does not work. */

import { unique } from '../util/arrays';
import { addressInSubnet, readSubnet } from './addresses';
import type { Cluster } from './cluster';
import type { Group, ClusterNode, Network, VirtualMachine } from './elements';
import { carriesClients, isConnected } from './networks';
import { possibleOwners } from './owners';
import { networksBySwitch, ofClients } from './virtual-switches';

/** Two networks in different subnets, in the order of the nodes that have them. */
type SubnetChange = readonly [Network, Network];

/** A network that states no subnet has one of its own. */
function subnetKey({ key, values }: Network): string {
  const subnet = readSubnet(values.subnet ?? '');
  return subnet ? addressInSubnet(subnet) : key;
}

/** Returns the networks of two nodes that have some of these networks, but share no subnet among them. */
function changeAmong(networks: readonly Network[], nodes: readonly ClusterNode[]): SubnetChange | undefined {
  const ofNodes = unique(
    nodes.map((node) => networks.filter((network) => isConnected(node, network))),
    (own) => own.map(({ key }) => key).join('\n'),
  );
  for (const own of ofNodes) {
    const subnets = own.map(subnetKey);
    const other = ofNodes.find((some) => some.length > 0 && !some.some((one) => subnets.includes(subnetKey(one))));
    if (own[0] && other?.[0]) return [own[0], other[0]];
  }
  return undefined;
}

/** Returns the networks that virtual machines are on if they name none. */
function defaultNetworks({ networks }: Cluster): readonly Network[] {
  const withSwitches = networks.all.filter(({ values }) => values.virtual_switches);
  return withSwitches.length > 0 ? withSwitches : networks.all.filter(carriesClients);
}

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
      const named = ofClients(networksBySwitch(cluster, machine));
      known.set(key, (named.length > 0 ? named : [networks]).map((some) => changeAmong(some, owners)).find(Boolean));
    }
    return known.get(key);
  };
}

/** Returns those of some virtual machines that can fail over into another subnet. */
export function changingSubnet(cluster: Cluster, machines: readonly VirtualMachine[]): readonly VirtualMachine[] {
  const changeOf = subnetChangeFinder(cluster);
  return changeOf ? machines.filter(changeOf) : [];
}
