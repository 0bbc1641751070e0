/** The rule `replica/address-missing`, explained in docs/rules/replica/address-missing.md. */

import type { Fix } from '../../../language/declaration';
import { writeName } from '../../../language/tokens';
import type { Cluster } from '../../../model/cluster';
import type { Group } from '../../../model/elements';
import { carriesClients, isConnected, networkOfAddress } from '../../../model/networks';
import { availabilityGroupOf } from '../../../model/replicas';
import { ofEach } from '../../../util/arrays';
import { capitalised } from '../../../util/text';
import { addAlternatives, addressDependencyOf } from '../../edits/alternatives';
import { insertStatements } from '../../edits/text';
import { missingAddressOf } from '../../queries/addresses';
import { allGroupsIn } from '../../queries/elements';
import { connectedOwners, type OwnerCandidate } from '../../queries/owners';
import { blockLabelOf } from '../../queries/syntax';
import type { DeclarationRule, Found } from '../../rule';

/** Finds replicas on nodes for whose network the listener has no IP address. */
export const replicaAddressMissing: DeclarationRule = {
  code: 'replica/address-missing',
  severity: 'warning',
  mayReportErrors: true,
  about: ['availability_group'],
  check: (bound, { cluster }) => ofEach(allGroupsIn(bound), (group) => withoutAddress(cluster, group)),
};

function withoutAddress(cluster: Cluster, group: Group): readonly Found[] {
  const database = availabilityGroupOf(group);
  if (!database) return [];
  const { possible, nodes } = connectedOwners(cluster, group);
  // With fewer, `group/single-possible-owner` or `group/no-possible-owner` reports it.
  if (nodes.length < 2) return [];
  const excluded = possible.filter((owner) => !nodes.includes(owner));
  const missing = missingAddressOf(cluster, group, excluded);
  if (!missing) return [];
  const isAutomatic = (owner: OwnerCandidate): boolean =>
    database.replicas.some((replica) => replica.key === owner.key && replica.isAutomatic);
  const preventsAutomaticFailover = excluded.some(isAutomatic) && nodes.filter(isAutomatic).length < 2;
  return [
    {
      severity: preventsAutomaticFailover ? 'error' : 'warning',
      message: `Role ${missing.problem}.`,
      detail: `${capitalised(missing.remedy)}.`,
      place: blockLabelOf(database),
      fixes: addAddress(cluster, group, excluded),
    },
  ];
}

/** Adds an address from DHCP, for each network that would serve all excluded nodes. */
export function addAddress(cluster: Cluster, group: Group, excluded: readonly OwnerCandidate[]): readonly Fix[] {
  const [dependency, second] = group.resources.flatMap((name) => addressDependencyOf(group, name) ?? []);
  if (!dependency || second || dependency.kind === 'and') return [];
  const addresses = group.resources.filter(({ kind }) => kind === 'ip_address');
  const nodes = excluded.flatMap(({ key }) => cluster.nodes.get(key) ?? []);
  return cluster.networks.all
    .filter((network) => carriesClients(network) && nodes.every((node) => isConnected(node, network)))
    .filter((network) => addresses.every((address) => networkOfAddress(cluster, address) !== network))
    .flatMap((network) => {
      const name = `${group.name}-${network.name}`;
      if (cluster.resources.get(name.toLowerCase())) return [];
      const statement = `ip_address ${writeName(name)} { network = ${writeName(network.name)} }`;
      const edits = [
        insertStatements(group, [statement], addresses.at(-1)?.block),
        addAlternatives(dependency, [name]),
      ];
      return { title: `Add an IP address in ${network.name}`, preferred: false, edits };
    });
}
