/** The network names and virtual machines whose clients need time to follow a new address. */
import { distinct, groupBy } from '../util/arrays';
import { memoize } from '../util/memoize';
import type { Cluster } from './cluster';
import type { Resource } from './elements';
import { allGroups } from './guest-clusters';
import { isPlaced, networkOfAddress } from './networks';
import { unplacedSubnets } from './subnet-changes';
import { type Dependency, dependencyKeys } from './values';

function addressesIn({ resources }: Cluster, dependency: Dependency | undefined): readonly Resource[] {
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

/**
 * Checks whether a name has addresses for several subnets, but the design does not say which nodes have these. Subnets
 * without a site in a cluster with sites are left to their open question.
 */
export function hasUnplacedAddresses(cluster: Cluster, name: Resource): boolean {
  const isUnplaced = (address: Resource): boolean => {
    const network = networkOfAddress(cluster, address);
    return !network || !(isPlaced(cluster, network) || unplacedSubnets(cluster).includes(network));
  };
  const areInOneNetwork = (addresses: readonly Resource[]): boolean => {
    const [network, ...others] = distinct(addresses.map((address) => networkOfAddress(cluster, address)));
    return network !== undefined && others.length === 0;
  };
  // `or` also joins the IPv4 and the IPv6 address of one subnet.
  return alternativesIn(cluster, name.values.depends_on)
    .flatMap((addresses) => [...groupBy(addresses, isIpv6).values()])
    .some((addresses) => addresses.length > 1 && !areInOneNetwork(addresses) && addresses.some(isUnplaced));
}

/** Returns the time in ms that clients need to find a resource at a new address. */
export function reconnectTimeOf(resource: Resource): number {
  return resource.kind === 'network_name' || resource.kind === 'virtual_machine' ? resource.values.reconnect_time : 0;
}
