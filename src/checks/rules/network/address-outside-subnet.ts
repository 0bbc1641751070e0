/** The rule `network/address-outside-subnet`, explained in docs/rules/network/address-outside-subnet.md. */

import { writeName } from '../../../language/tokens';
import { ofEach } from '../../../util/arrays';
import type { Cluster } from '../../../model/cluster';
import type { Resource } from '../../../model/elements';
import { isInSubnet } from '../../../model/networks';
import { groupsIn } from '../../queries/elements';
import { writtenValueOf } from '../../queries/syntax';
import type { DeclarationRule, Found } from '../../rule';

/** Finds IP addresses that are outside the subnet of their network. */
export const addressOutsideSubnet: DeclarationRule = {
  code: 'network/address-outside-subnet',
  severity: 'error',
  about: ['ip_address'],
  check: (bound, { cluster }) =>
    ofEach(groupsIn(bound), ({ resources }) => ofEach(resources, (resource) => misplaced(cluster, resource))),
};

function misplaced({ networks }: Cluster, resource: Resource): readonly Found[] {
  if (resource.kind !== 'ip_address') return [];
  const { address, network: ref } = resource.values;
  const network = networks.get(ref?.key);
  const subnet = network?.values.subnet;
  if (address === undefined || !network || subnet === undefined || isInSubnet(address, subnet) !== false) return [];
  // A network can have IPv6 addresses beside its IPv4 subnet.
  if (address.includes(':') && !subnet.includes(':')) return [];
  const place = writtenValueOf(resource, 'network');
  const other = networks.all.find(({ values }) => isInSubnet(address, values.subnet ?? '') === true);
  const change = other && { title: `Use network ${other.name}`, newText: writeName(other.name) };
  return [
    {
      message: `${resource.name} cannot come online: ${address} is not in ${subnet}, the subnet of network ${network.name}.`,
      place,
      // Not preferred: the address can be the mistake.
      fixes: change ? [{ title: change.title, preferred: false, edits: [{ place, newText: change.newText }] }] : [],
    },
  ];
}
