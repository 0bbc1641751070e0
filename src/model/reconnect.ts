/** The network names and virtual machines whose clients need time to follow a new address. */
import { distinct, groupBy } from '../util/arrays';
import { memoize } from '../util/memoize';
import type { Cluster } from './cluster';
import type { ClusterNode, Resource } from './elements';
import { allGroups } from './guest-clusters';
import { isPlaced, networkOfAddress } from './networks';
import { siteOf } from './sites';
import { unplacedSubnets } from './subnet-changes';
import { type Dependency, dependencyKeys } from './values';

/** Returns the IP addresses that a dependency names. */
export function addressesIn({ resources }: Cluster, dependency: Dependency | undefined): readonly Resource[] {
  return dependencyKeys(dependency)
    .flatMap((key) => resources.get(key) ?? [])
    .filter(({ kind }) => kind === 'ip_address');
}

/** Returns the network names that can change their address. */
export const namesWithSeveralAddresses = memoize((cluster: Cluster) =>
  allGroups(cluster)
    .flatMap(({ resources }) => resources.filter((resource) => resource.kind === 'network_name'))
    .filter((name) => addressesIn(cluster, name.values.depends_on).length > 1),
);

/** Returns the lists of addresses that `or` joins. */
function alternativesIn(cluster: Cluster, dependency: Dependency | undefined): readonly (readonly Resource[])[] {
  if (!dependency || dependency.kind === 'resource') return [];
  if (dependency.kind === 'or') return [addressesIn(cluster, dependency)];
  return dependency.operands.flatMap((operand) => alternativesIn(cluster, operand));
}

function isIpv6(address: Resource): boolean {
  return address.kind === 'ip_address' && address.values.address?.includes(':') === true;
}

/** Checks whether some addresses may be in different subnets, and the design does not say which nodes have these. */
function areUnplaced(cluster: Cluster, addresses: readonly Resource[]): boolean {
  const networks = distinct(addresses.map((address) => networkOfAddress(cluster, address)));
  if (!networks.every((network) => network !== undefined)) return addresses.length > 1;
  // These count as reaching every site, and an open question says so.
  const areInQuestion = networks.every((network) => unplacedSubnets(cluster).includes(network));
  return networks.length > 1 && !areInQuestion && !networks.every((network) => isPlaced(cluster, network));
}

/** Checks whether a name may change its subnet in a move, although its addresses come online on any node. */
function hasUnplacedAddresses(cluster: Cluster, name: Resource): boolean {
  // `or` also joins the IPv4 and the IPv6 address of one subnet.
  return alternativesIn(cluster, name.values.depends_on)
    .flatMap((addresses) => [...groupBy(addresses, isIpv6).values()])
    .some((addresses) => areUnplaced(cluster, addresses));
}

/** If the design does not place the addresses of a name, only nodes of one site count as sharing a subnet. */
export function mayChangeSubnetBetween(
  cluster: Cluster,
  name: Resource,
  from: ClusterNode | undefined,
  to: ClusterNode | undefined,
): boolean {
  const site = from && siteOf(cluster, from);
  const isInOneSite = site !== undefined && site === (to && siteOf(cluster, to));
  return !isInOneSite && hasUnplacedAddresses(cluster.host ?? cluster, name);
}

/** Returns the time in ms that clients need to find a resource at a new address. */
export function reconnectTimeOf(resource: Resource): number {
  return resource.kind === 'network_name' || resource.kind === 'virtual_machine' ? resource.values.reconnect_time : 0;
}
