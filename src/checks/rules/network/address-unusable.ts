/** The rule `network/address-unusable`, explained in docs/rules/network/address-unusable.md. */

import { readAddress, readSubnet, reservedPurposeOf, subnetBoundary, subnetContains } from '../../../model/addresses';
import type { BoundDeclaration } from '../../../model/bind/declaration';
import type { Cluster } from '../../../model/cluster';
import type { Group, Resource } from '../../../model/elements';
import { networkOfAddress } from '../../../model/networks';
import { ofEach } from '../../../util/arrays';
import { setValue } from '../../edits/value-fixes';
import { blockStating, allGroupsIn } from '../../queries/elements';
import { writtenValueOf } from '../../queries/syntax';
import type { DeclarationRule, Found } from '../../rule';
import { findOutsideSubnet } from './address-outside-subnet';

/** Finds addresses that no computer can have, and prefix lengths that differ from that of the network. */
export const addressUnusable: DeclarationRule = {
  code: 'network/address-unusable',
  severity: 'warning',
  about: ['ip_address'],
  oncePerPlace: true,
  check: (bound, { cluster }) =>
    ofEach(allGroupsIn(bound), (group) =>
      ofEach(group.resources, (resource) => unusable(bound, cluster, group, resource)),
    ),
};

function unusable(bound: BoundDeclaration, cluster: Cluster, group: Group, resource: Resource): readonly Found[] {
  if (resource.kind !== 'ip_address') return [];
  const { address: text = '', prefix_length: length } = resource.values;
  const address = readAddress(text.trim());
  if (!address || (group.guestCluster === undefined && findOutsideSubnet(cluster, resource).length > 0)) return [];
  const refuse = (reason: string): readonly Found[] => [
    { message: `${resource.name} cannot use ${text}: it is ${reason}.`, place: writtenValueOf(resource, 'address') },
  ];
  const network = networkOfAddress(cluster, resource);
  const subnet = readSubnet(network?.values.subnet ?? '');
  if (!network || !subnet || !subnetContains(subnet, address)) {
    const purpose = reservedPurposeOf(address);
    return purpose === undefined ? [] : refuse(`reserved for ${purpose}`);
  }
  const boundary = subnetBoundary(subnet, address);
  if (boundary) return refuse(`the ${boundary} address of ${network.name}`);
  // Behind a load balancer, as in Azure, an address has a prefix of its full length.
  if (length === undefined || length === subnet.prefixLength || length === address.parts.length * address.bits)
    return [];
  const source = blockStating(bound, resource, 'prefix_length') ?? resource;
  return [
    {
      message: `${resource.name} has the prefix length ${length}, but network ${network.name} has ${subnet.prefixLength}.`,
      detail: 'Address and mask must match the subnet of the network.',
      place: writtenValueOf(source, 'prefix_length'),
      related: [{ place: writtenValueOf(network, 'subnet'), message: 'The subnet is declared here.' }],
      fixes: [setValue(source, 'prefix_length', `${subnet.prefixLength}`)],
    },
  ];
}
