/** Why an IP address cannot come online on any node. The rules report it, and the simulation lets the address fail. */

import { readAddress, readSubnet, reservedPurposeOf, subnetBoundary, subnetContains } from './addresses';
import type { Cluster } from './cluster';
import type { Network, Resource } from './elements';
import { findGroup } from './guest-clusters';
import { carriesClients, isInSubnet, networkOfAddress } from './networks';

/** A network can have IPv6 addresses beside its IPv4 subnet. */
function isOutside(address: string, { values: { subnet = '' } }: Network): boolean {
  return isInSubnet(address, subnet) === false && (subnet.includes(':') || !address.includes(':'));
}

/** Returns a clause if an address is outside its network or, without one, outside all networks for clients. */
export function whyOutsideSubnet(cluster: Cluster, resource: Resource): string | undefined {
  if (resource.kind !== 'ip_address' || resource.values.address === undefined) return undefined;
  const { address } = resource.values;
  const network = networkOfAddress(cluster, resource);
  if (network && isOutside(address, network))
    return `${address} is not in ${network.values.subnet ?? ''}, the subnet of network ${network.name}`;
  if (network ?? resource.values.network) return undefined;
  const forClients = cluster.networks.all.filter(carriesClients);
  const isOutsideAll = forClients.length > 0 && forClients.every((other) => isOutside(address, other));
  return isOutsideAll ? `${address} is in no subnet of a network for clients` : undefined;
}

/** Returns a clause if the network of an address does not allow clients, although another network does. */
export function whyClosedToClients(cluster: Cluster, resource: Resource): string | undefined {
  const network = networkOfAddress(cluster, resource);
  if (resource.kind !== 'ip_address' || !network || carriesClients(network)) return undefined;
  if (isInSubnet(resource.values.address ?? '', network.values.subnet ?? '') === false) return undefined;
  return cluster.networks.all.some(carriesClients) ? `network ${network.name} does not allow clients` : undefined;
}

/** Returns what an address is if no computer can have it, such as `the broadcast address of LAN`. */
export function reservedUseOf(cluster: Cluster, resource: Resource): string | undefined {
  const address = resource.kind === 'ip_address' ? readAddress(resource.values.address?.trim() ?? '') : undefined;
  if (!address) return undefined;
  const network = networkOfAddress(cluster, resource);
  const subnet = readSubnet(network?.values.subnet ?? '');
  if (network && subnet && subnetContains(subnet, address)) {
    const boundary = subnetBoundary(subnet, address);
    return boundary && `the ${boundary} address of ${network.name}`;
  }
  const purpose = reservedPurposeOf(address);
  return purpose && `reserved for ${purpose}`;
}

/** Returns the first of these problems as a clause; undefined if the resource has none. */
export function addressProblemOf(cluster: Cluster, resource: Resource): string | undefined {
  if (resource.kind !== 'ip_address') return undefined;
  const design = cluster.host ?? cluster;
  const reserved = reservedUseOf(design, resource);
  if (reserved !== undefined) return `${resource.values.address ?? ''} is ${reserved}`;
  // A guest cluster can use networks that its hosts do not have.
  if (findGroup(design, resource.group)?.guestCluster !== undefined) return undefined;
  return whyOutsideSubnet(design, resource) ?? whyClosedToClients(design, resource);
}
