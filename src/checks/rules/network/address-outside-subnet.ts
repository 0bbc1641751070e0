/** The rule `network/address-outside-subnet`, explained in docs/rules/network/address-outside-subnet.md. */

import { writeName } from '../../../language/tokens';
import { whyOutsideSubnet } from '../../../model/address-problems';
import { ofEach } from '../../../util/arrays';
import type { Cluster } from '../../../model/cluster';
import type { Resource } from '../../../model/elements';
import { carriesClients, isInSubnet, networkOfAddress } from '../../../model/networks';
import { useAddressIn } from '../../edits/value-fixes';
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

function findOutsideSubnet(cluster: Cluster, resource: Resource): readonly Found[] {
  const why = whyOutsideSubnet(cluster, resource);
  if (why === undefined || resource.kind !== 'ip_address') return [];
  const { networks } = cluster;
  const { address = '' } = resource.values;
  const message = `${resource.name} cannot come online: ${why}.`;
  const network = networkOfAddress(cluster, resource);
  if (!network)
    return [
      {
        message,
        detail: 'Correct the address, or declare its network.',
        place: writtenValueOf(resource, 'address'),
        fixes: networks.all.filter(carriesClients).flatMap((other) => useAddressIn(cluster, resource, other)),
      },
    ];
  const place = writtenValueOf(resource, 'network');
  const other = networks.all.find(({ values }) => isInSubnet(address, values.subnet ?? '') === true);
  // Not preferred: the address can be the mistake.
  const fixes = other
    ? [{ title: `Use network ${other.name}`, preferred: false, edits: [{ place, newText: writeName(other.name) }] }]
    : useAddressIn(cluster, resource, network);
  return [{ message, place, fixes }];
}
