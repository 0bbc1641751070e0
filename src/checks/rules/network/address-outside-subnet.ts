/** The rule `network/address-outside-subnet`, explained in docs/rules/network/address-outside-subnet.md. */

import type { Fix } from '../../../language/declaration';
import { writeName, writeString } from '../../../language/tokens';
import { ofEach } from '../../../util/arrays';
import { addressInSubnet, readAddress, readSubnet } from '../../../model/addresses';
import type { Cluster } from '../../../model/cluster';
import type { Network, Resource } from '../../../model/elements';
import { carriesClients, isInSubnet, networkOfAddress } from '../../../model/networks';
import { setValue } from '../../edits/value-fixes';
import { groupsIn } from '../../queries/elements';
import { writtenValueOf } from '../../queries/syntax';
import type { DeclarationRule, Found } from '../../rule';

/** Finds IP addresses that are outside the subnet of their network. */
export const addressOutsideSubnet: DeclarationRule = {
  code: 'network/address-outside-subnet',
  severity: 'error',
  about: ['ip_address'],
  check: (bound, { cluster }) =>
    ofEach(groupsIn(bound), ({ resources }) => ofEach(resources, (resource) => findOutsideSubnet(cluster, resource))),
};

/** A network can have IPv6 addresses beside its IPv4 subnet. */
function isOutside(address: string, { values: { subnet = '' } }: Network): boolean {
  return isInSubnet(address, subnet) === false && (subnet.includes(':') || !address.includes(':'));
}

/** Only a warning: the design may lack a network that the cluster has. */
function withoutNetwork({ networks }: Cluster, resource: Resource, address: string): readonly Found[] {
  const forClients = networks.all.filter(carriesClients);
  if (forClients.length === 0 || !forClients.every((network) => isOutside(address, network))) return [];
  return [
    {
      severity: 'warning',
      message: `${resource.name} cannot come online: ${address} is in no subnet of a network for clients.`,
      place: writtenValueOf(resource, 'address'),
    },
  ];
}

/** Returns the finding for an address that is outside its subnet. */
export function findOutsideSubnet(cluster: Cluster, resource: Resource): readonly Found[] {
  if (resource.kind !== 'ip_address' || resource.values.address === undefined) return [];
  const { networks } = cluster;
  const { address, network: ref } = resource.values;
  if (!ref) return networkOfAddress(cluster, resource) ? [] : withoutNetwork(cluster, resource, address);
  const network = networks.get(ref.key);
  const subnet = network?.values.subnet;
  if (!network || subnet === undefined || !isOutside(address, network)) return [];
  const place = writtenValueOf(resource, 'network');
  const other = networks.all.find(({ values }) => isInSubnet(address, values.subnet ?? '') === true);
  const change = other && { title: `Use network ${other.name}`, newText: writeName(other.name) };
  return [
    {
      message: `${resource.name} cannot come online: ${address} is not in ${subnet}, the subnet of network ${network.name}.`,
      place,
      // Not preferred: the address can be the mistake.
      fixes: change
        ? [{ title: change.title, preferred: false, edits: [{ place, newText: change.newText }] }]
        : moveIntoSubnet(resource, address, subnet),
    },
  ];
}

function moveIntoSubnet(resource: Resource, written: string, subnetText: string): readonly Fix[] {
  const [address, subnet] = [readAddress(written), readSubnet(subnetText)];
  if (!subnet || address?.bits !== subnet.bits) return [];
  return [setValue(resource, 'address', writeString(addressInSubnet(subnet, address.parts)))];
}
