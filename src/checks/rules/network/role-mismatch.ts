/** The rule `network/role-mismatch`, explained in docs/rules/network/role-mismatch.md. */

import { blockHeaderOf } from '../../../language/declaration';
import { whyClosedToClients } from '../../../model/address-problems';
import type { Cluster } from '../../../model/cluster';
import type { Network, Resource } from '../../../model/elements';
import { carriesClients, carriesHeartbeats, isConnected, networkOfAddress } from '../../../model/networks';
import { isPool } from '../../../model/pools';
import { ofEach } from '../../../util/arrays';
import { attributeIn } from '../../edits/text';
import { setValueOf } from '../../edits/value-fixes';
import type { Checked } from '../../facts/types';
import { elementsIn, groupsIn } from '../../queries/elements';
import { blockStorageOn, hasVirtualSwitches, storagesOn } from '../../queries/network-uses';
import { hasMisspelled, writtenValueOf } from '../../queries/syntax';
import { mayMissSome } from '../../queries/unparsed';
import type { DeclarationRule, Found } from '../../rule';

/** Finds networks whose role does not fit what the design uses them for. */
export const networkRoleMismatch: DeclarationRule = {
  code: 'network/role-mismatch',
  severity: 'error',
  about: ['network', 'ip_address'],
  oncePerPlace: true,
  check: (bound, design) => [
    ...ofEach(elementsIn(bound, 'network'), (network) => [
      ...closedToPool(design.cluster, network),
      ...sharedWithStorage(design.cluster, network),
      ...withoutClients(design, network),
    ]),
    ...ofEach(groupsIn(bound), ({ resources }) =>
      ofEach(resources, (address) => closedToAddress(design.cluster, address)),
    ),
  ],
};

function closedToPool(cluster: Cluster, network: Network): readonly Found[] {
  const pool = storagesOn(cluster, network).find(isPool);
  if (!pool || network.values.role !== 'none') return [];
  return [
    {
      severity: 'warning',
      message: `Pool ${pool.name} cannot use network ${network.name}: its role is none.`,
      detail: 'Unlike iSCSI, Storage Spaces Direct only uses networks that allow cluster communication.',
      place: writtenValueOf(network, 'role'),
      related: [{ place: writtenValueOf(pool, 'networks'), message: `${pool.name} lists it here.` }],
      fixes: [setValueOf(network, 'role', 'cluster')],
    },
  ];
}

function sharedWithStorage(cluster: Cluster, network: Network): readonly Found[] {
  const storage = blockStorageOn(cluster, network);
  if (!storage || !carriesHeartbeats(network) || hasMisspelled(network, 'role')) return [];
  // Without a kind of its own, it may be meant as a pool, which needs this role.
  if (!attributeIn(storage.block, 'kind')) return [];
  // Guests reach their storage through a virtual switch, and a design with one network leaves out such details.
  const ofGuests = cluster.guestClusters.all.flatMap(({ values }) => values.storage ?? []);
  if (ofGuests.some(({ key }) => key === storage.key) || cluster.networks.all.length === 1) return [];
  const canReplaceIt = (other: Network): boolean =>
    other.values.role === 'cluster_and_client' &&
    !blockStorageOn(cluster, other) &&
    cluster.nodes.all.every((node) => isConnected(node, other));
  const isDedicated = !hasVirtualSwitches(network) && cluster.networks.all.some(canReplaceIt);
  return [
    {
      message: `Network ${network.name} leads to storage ${storage.name}, but its role also allows cluster communication.`,
      detail: 'Storage needs networks of its own, with the role none.',
      severity: isDedicated ? 'warning' : 'info',
      place: writtenValueOf(network, 'role'),
      related: [{ place: writtenValueOf(storage, 'networks'), message: `${storage.name} lists it here.` }],
      fixes: isDedicated ? [setValueOf(network, 'role', 'none')] : [],
    },
  ];
}

/** Reports the network that is most likely meant for clients. Another rule reports a design without heartbeats. */
function withoutClients(design: Checked, network: Network): readonly Found[] {
  const { cluster } = design;
  const { all } = cluster.networks;
  if (all.some(carriesClients) || !all.some(carriesHeartbeats) || mayMissSome(design, 'network')) return [];
  const candidates = all.filter((other) => storagesOn(cluster, other).length === 0);
  if (network !== (all.find(hasVirtualSwitches) ?? candidates[0] ?? all[0])) return [];
  const others = candidates.filter((other) => other !== network);
  // Without an address in one of these networks, the design may only lack the network of the clients.
  const address = cluster.groups.all
    .flatMap(({ resources }) => resources)
    .find((resource) => resource.kind === 'ip_address' && networkOfAddress(cluster, resource));
  return [
    {
      severity: address ? 'error' : 'warning',
      message: address
        ? `No network allows clients, so ${address.name} cannot come online.`
        : 'No network allows clients, so no IP address of the cluster or a role can come online.',
      detail: 'Give the network of the clients the role cluster_and_client, or declare it.',
      place: writtenValueOf(network, 'role'),
      related: others.map((other) => ({ place: blockHeaderOf(other), message: `${other.name} is closed to clients.` })),
      fixes: [network, ...others].map((candidate) => setValueOf(candidate, 'role', 'cluster_and_client')),
    },
  ];
}

function closedToAddress(cluster: Cluster, resource: Resource): readonly Found[] {
  const network = networkOfAddress(cluster, resource);
  const why = whyClosedToClients(cluster, resource);
  if (resource.kind !== 'ip_address' || !network || why === undefined) return [];
  const { role } = network.values;
  return [
    {
      message: `${resource.name} cannot come online: ${why}.`,
      detail: `Use an address in a network for clients, or change the role of ${network.name}.`,
      place: writtenValueOf(resource, resource.values.network ? 'network' : 'address'),
      related: [{ place: writtenValueOf(network, 'role'), message: `${network.name} has the role ${role}.` }],
      fixes: blockStorageOn(cluster, network) ? [] : [setValueOf(network, 'role', 'cluster_and_client')],
    },
  ];
}
