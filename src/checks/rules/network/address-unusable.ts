/** The rule `network/address-unusable`, explained in docs/rules/network/address-unusable.md. */

import { whyOutsideSubnet, reservedUseOf } from '../../../model/address-problems';
import { readAddress, readSubnet, subnetContains } from '../../../model/addresses';
import type { BoundDeclaration } from '../../../model/bind/declaration';
import type { Cluster } from '../../../model/cluster';
import type { Group, Resource } from '../../../model/elements';
import { networkOfAddress } from '../../../model/networks';
import { ofEach } from '../../../util/arrays';
import { setValue, useAddressIn } from '../../edits/value-fixes';
import { blockStating, allGroupsIn } from '../../queries/elements';
import { writtenValueOf } from '../../queries/syntax';
import type { DeclarationRule, Found } from '../../rule';

/** Finds addresses that no computer can have, and prefix lengths that differ from that of the network. */
export const addressUnusable: DeclarationRule = {
  code: 'network/address-unusable',
  severity: 'error',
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
  if (!address || (group.guestCluster === undefined && whyOutsideSubnet(cluster, resource) !== undefined)) return [];
  const network = networkOfAddress(cluster, resource);
  const reserved = reservedUseOf(cluster, resource);
  if (reserved !== undefined)
    return [
      {
        message: `${resource.name} cannot use ${text}: it is ${reserved}.`,
        place: writtenValueOf(resource, 'address'),
        fixes: network ? useAddressIn(cluster, resource, network) : [],
      },
    ];
  const subnet = readSubnet(network?.values.subnet ?? '');
  if (!network || !subnet || !subnetContains(subnet, address)) return [];
  // Behind a load balancer, as in Azure, an address has a prefix of its full length.
  if (length === undefined || length === subnet.prefixLength || length === address.parts.length * address.bits)
    return [];
  const source = blockStating(bound, resource, 'prefix_length') ?? resource;
  return [
    {
      severity: 'warning',
      message: `${resource.name} has the prefix length ${length}, but network ${network.name} has ${subnet.prefixLength}.`,
      detail: 'Address and mask must match the subnet of the network.',
      place: writtenValueOf(source, 'prefix_length'),
      related: [{ place: writtenValueOf(network, 'subnet'), message: 'The subnet is declared here.' }],
      fixes: [setValue(source, 'prefix_length', `${subnet.prefixLength}`)],
    },
  ];
}
