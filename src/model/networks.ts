import type { DeclaredElements } from './bind/declaration';
import type { Cluster } from './cluster';
import type { ClusterNode, Group, Network, Resource, VirtualMachine } from './elements';
import { machinesOf } from './owners';

/** Checks whether a network carries heartbeats. Its role is 1 or 3 in Windows. */
export function carriesHeartbeats({ values }: Network): boolean {
  return values.role === 'cluster' || values.role === 'cluster_and_client';
}

/** Checks whether clients can use a network. Its role is 2 or 3 in Windows. */
export function carriesClients({ values }: Network): boolean {
  return values.role === 'client' || values.role === 'cluster_and_client';
}

/** Checks whether a node is connected to a network. Nodes without a list are connected to all networks. */
export function isConnected({ values }: ClusterNode, { key }: Pick<Network, 'key'>): boolean {
  return values.networks?.some((ref) => ref.key === key) ?? true;
}

/** An IP address, split at its dots or colons. */
interface Address {
  readonly parts: readonly number[];
  /** Number of bits in each part: 8 for IPv4, 16 for IPv6. */
  readonly bits: 8 | 16;
}

const octet = /^(?:25[0-5]|2[0-4]\d|[01]?\d?\d)$/;
const hextet = /^[\da-f]{1,4}$/i;

/** Parses an IPv4 or IPv6 address; undefined if it is invalid. */
function readAddress(text: string): Address | undefined {
  if (!text.includes(':')) {
    const parts = text.split('.');
    return parts.length === 4 && parts.every((part) => octet.test(part))
      ? { parts: parts.map(Number), bits: 8 }
      : undefined;
  }
  // `::` replaces all missing zeros. It can occur only once.
  const [before = [], after, ...more] = text.split('::').map((half) => (half === '' ? [] : half.split(':')));
  const missing = 8 - before.length - (after?.length ?? 0);
  const isComplete = after ? missing > 0 : missing === 0;
  const parts = [...before, ...Array.from({ length: Math.max(missing, 0) }, () => '0'), ...(after ?? [])];
  if (more.length > 0 || !isComplete || !parts.every((part) => hextet.test(part))) return undefined;
  return { parts: parts.map((part) => Number.parseInt(part, 16)), bits: 16 };
}

/** Checks whether an address is in a subnet such as `10.0.0.0/24`; undefined if one of them is invalid. */
export function isInSubnet(address: string, subnet: string): boolean | undefined {
  const [start = '', length = ''] = subnet.trim().split('/');
  const [own, first] = [readAddress(address.trim()), readAddress(start)];
  if (!own || !first || !/^\d{1,3}$/.test(length) || Number(length) > first.parts.length * first.bits) return undefined;
  if (own.bits !== first.bits) return false;
  return own.parts.every((part, index) => {
    const free = Math.min(Math.max((index + 1) * own.bits - Number(length), 0), own.bits);
    return part >> free === (first.parts[index] ?? 0) >> free;
  });
}

/** Returns the network of an IP address: the declared one, or else the first whose subnet contains it. */
export function networkOfAddress({ networks }: Cluster, resource: Resource): Network | undefined {
  if (resource.kind !== 'ip_address') return undefined;
  const { network, address } = resource.values;
  if (network) return networks.get(network.key);
  if (address === undefined) return undefined;
  return networks.all.find(({ values }) => values.subnet !== undefined && isInSubnet(address, values.subnet) === true);
}

/** Checks whether two subnets are valid and the same, however they are written. */
export function isSameSubnet(one: string, other: string): boolean {
  const [start = '', length] = one.trim().split('/');
  return Number(length) === Number(other.split('/')[1]) && isInSubnet(start, other) === true;
}

/** Checks whether a node has a virtual switch. Nodes without a list are assumed to have all switches. */
export function hasSwitch({ values }: DeclaredElements['node'], name: string): boolean {
  const switches = values.virtual_switches;
  return switches === undefined || switches.some((one) => one.toLowerCase() === name.toLowerCase());
}

/** Returns the networks that a virtual switch is on. */
export function networksOfSwitch({ networks }: Cluster, name: string): readonly Network[] {
  const isSame = (other: string): boolean => other.toLowerCase() === name.toLowerCase();
  return networks.all.filter(({ values }) => values.virtual_switches?.some(isSame));
}

/**
 * Returns why virtual machines on a virtual switch cannot run on a node, as the end of a sentence: it does not have the switch, or is on none of the
 * networks of the switch. undefined if they can; what is not declared counts as there.
 */
export function missingSwitch(cluster: Cluster, node: ClusterNode, name: string): string | undefined {
  if (!hasSwitch(node, name)) return `has no virtual switch ${name}`;
  const networks = networksOfSwitch(cluster, name);
  const [first] = networks;
  if (!first || networks.some((network) => isConnected(node, network))) return undefined;
  return `is not connected to network ${first.name}, which virtual switch ${name} is on`;
}

const nowhere: ReadonlySet<string> = new Set();

/** Returns a function that finds the nodes on which virtual machines of a group cannot run. On its declared owner they can. */
export function unpluggedFinder(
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
  return (group) => {
    const names = machinesOf(group).flatMap(({ values }) => values.virtual_switches ?? []);
    const all = names.flatMap((name) => [...without(name)]).filter((key) => key !== group.values.owner?.key);
    return all.length === 0 ? nowhere : new Set(all);
  };
}

/** Returns the networks of each virtual switch of a virtual machine: several if switches on different nodes have the same name. */
export function networksBySwitch(cluster: Cluster, { values }: VirtualMachine): readonly (readonly Network[])[] {
  return (values.virtual_switches ?? [])
    .map((name) => networksOfSwitch(cluster, name))
    .filter((some) => some.length > 0);
}

/** Returns those of the networks by switch that clients use; all of them if none is for clients. */
export function ofClients(networks: readonly (readonly Network[])[]): readonly (readonly Network[])[] {
  const some = networks.filter((own) => own.some(carriesClients));
  return some.length > 0 ? some : networks;
}

/** Returns the networks to which the virtual switches of a virtual machine are connected. */
export function networksOfMachine(cluster: Cluster, machine: VirtualMachine): readonly Network[] {
  const own = networksBySwitch(cluster, machine).flat();
  return cluster.networks.all.filter((network) => own.includes(network));
}
