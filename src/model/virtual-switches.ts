/** Virtual switches: which nodes have them, and which networks they connect virtual machines to. */

import type { DeclaredElements } from './bind/declaration';
import { nodesWithoutClients } from './cabling';
import type { Cluster } from './cluster';
import { isOtherRole, type ClusterNode, type Group, type Network, type VirtualMachine } from './elements';
import { carriesClients, isConnected } from './networks';
import { machinesOf } from './owners';

/** Checks whether a node has a virtual switch. Nodes without a list are assumed to have all switches. */
export function hasSwitch({ values }: DeclaredElements['node'], name: string): boolean {
  const switches = values.virtual_switches;
  if (switches === undefined || switches.includes(name)) return true;
  return switches.some((one) => one.toLowerCase() === name.toLowerCase());
}

/** Returns the networks that a virtual switch is on. */
export function networksOfSwitch({ networks }: Cluster, name: string): readonly Network[] {
  const isSame = (other: string): boolean => other.toLowerCase() === name.toLowerCase();
  return networks.all.filter(({ values }) => values.virtual_switches?.some(isSame));
}

/**
 * Returns why virtual machines on a virtual switch cannot run on a node, as the end of a sentence; undefined if they
 * can. A node or network without a list of virtual switches causes no restriction.
 */
export function missingSwitch(cluster: Cluster, node: ClusterNode, name: string): string | undefined {
  if (!hasSwitch(node, name)) return `has no virtual switch ${name}`;
  const networks = networksOfSwitch(cluster, name);
  const [first] = networks;
  if (!first || networks.some((network) => isConnected(node, network))) return undefined;
  return `is not connected to network ${first.name}, which virtual switch ${name} is on`;
}

const nowhere: ReadonlySet<string> = new Set();

/** Checks whether a group uses the client networks of its node, because no virtual switch names its networks. */
export function usesClientNetworks(cluster: Cluster, group: Group): boolean {
  return isOtherRole(group) || machinesOf(group).some((machine) => networksBySwitch(cluster, machine).length === 0);
}

/**
 * Returns a function that finds the nodes that lack a virtual switch of a group, or a client network for it. Its
 * declared owner is never among them.
 */
export function createMissingSwitchFinder(
  cluster: Cluster,
  nodes: readonly ClusterNode[],
): (group: Group) => ReadonlySet<string> {
  const known = new Map<string, ReadonlySet<string>>();
  const without = (name: string): ReadonlySet<string> => {
    const found =
      known.get(name) ??
      new Set(nodes.filter((node) => missingSwitch(cluster, node, name) !== undefined).map(({ key }) => key));
    known.set(name, found);
    return found;
  };
  const withoutClients = nodesWithoutClients(cluster).map(({ key }) => key);
  return (group) => {
    const unreachable = withoutClients.length > 0 && usesClientNetworks(cluster, group) ? withoutClients : [];
    const names = machinesOf(group).flatMap(({ values }) => values.virtual_switches ?? []);
    const all = [...unreachable, ...names.flatMap((name) => [...without(name)])].filter(
      (key) => key !== group.values.owner?.key,
    );
    return all.length === 0 ? nowhere : new Set(all);
  };
}

/** Returns the networks of each virtual switch of a virtual machine: several if switches on different nodes have the same name. */
export function networksBySwitch(cluster: Cluster, { values }: VirtualMachine): readonly (readonly Network[])[] {
  return (values.virtual_switches ?? [])
    .map((name) => networksOfSwitch(cluster, name))
    .filter((some) => some.length > 0);
}

/** Keeps the virtual switches that are on a client network; all of them if none is. */
export function ofClients(networks: readonly (readonly Network[])[]): readonly (readonly Network[])[] {
  const some = networks.filter((own) => own.some(carriesClients));
  return some.length > 0 ? some : networks;
}

/** Returns the networks to which the virtual switches of a virtual machine are connected. */
export function networksOfMachine(cluster: Cluster, machine: VirtualMachine): readonly Network[] {
  const own = networksBySwitch(cluster, machine).flat();
  return cluster.networks.all.filter((network) => own.includes(network));
}
