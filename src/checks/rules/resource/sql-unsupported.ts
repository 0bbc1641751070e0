/** The rule `resource/sql-unsupported`, explained in docs/rules/resource/sql-unsupported.md. */

import { blockHeaderOf } from '../../../language/declaration';
import type { Cluster } from '../../../model/cluster';
import { isDiskResource, isSqlServer, type Group, type Resource } from '../../../model/elements';
import { networkOfAddress } from '../../../model/networks';
import { availabilityGroupOf } from '../../../model/replicas';
import { groupBy, ofEach } from '../../../util/arrays';
import { dependencyTermsOf } from '../../queries/dependencies';
import { allGroupsIn } from '../../queries/elements';
import { isSqlAgent } from '../../queries/expected-providers';
import { possibleCandidates } from '../../queries/owners';
import { hasSyntaxErrors } from '../../queries/syntax';
import type { DeclarationRule, Found } from '../../rule';

/** Finds roles that do not meet the prerequisites of SQL Server. */
export const sqlUnsupported: DeclarationRule = {
  code: 'resource/sql-unsupported',
  severity: 'warning',
  about: ['resource', 'availability_group'],
  oncePerPlace: true,
  check: (bound, { cluster }) =>
    ofEach(allGroupsIn(bound), (group) => [
      ...besideAvailabilityGroup(group),
      ...secondInRole(group),
      ...agentWithoutInstance(group),
      ...ofEach(group.resources.filter(isSqlServer), (instance) => [
        ...onDomainControllers(cluster, group),
        ...ofEach(providersIn(group, instance), (name) => addressesInOneSubnet(cluster, group, name)),
      ]),
    ]),
};

function besideAvailabilityGroup(group: Group): readonly Found[] {
  const database = availabilityGroupOf(group);
  const other = group.resources.find(isSqlServer) ?? group.resources.find(isDiskResource);
  if (!database || !other) return [];
  return [
    {
      message: `${other.name} does not belong in the role of availability group ${database.name}.`,
      detail: 'Each replica has its own instance and disks, which do not move with the primary.',
      place: blockHeaderOf(other),
    },
  ];
}

/** Setup gives each instance a role of its own, with one agent. */
function secondInRole({ name, resources }: Group): readonly Found[] {
  return [isSqlServer, isSqlAgent].flatMap((isOfType) => {
    const [first, second] = resources.filter(isOfType);
    if (!first || !second || (isOfType === isSqlAgent && resources.filter(isSqlServer).length > 1)) return [];
    return {
      message: `Role ${name} already has ${first.name}, so ${second.name} needs a role of its own.`,
      detail: 'Each SQL Server instance has its own role, network name, IP address, disks and agent.',
      place: blockHeaderOf(second),
      related: [{ place: blockHeaderOf(first), message: `${first.name} is here.` }],
    };
  });
}

/** A resource of an unknown type may be the instance. */
function agentWithoutInstance({ name, resources, declaration }: Group): readonly Found[] {
  const agent = resources.find(isSqlAgent);
  if (
    !agent ||
    hasSyntaxErrors(declaration) ||
    resources.some((other) => other.kind === 'resource' && !isSqlAgent(other))
  )
    return [];
  return [
    {
      message: `${agent.name} belongs in the role of its SQL Server instance, but ${name} has none.`,
      place: blockHeaderOf(agent),
    },
  ];
}

function onDomainControllers(cluster: Cluster, group: Group): readonly Found[] {
  const owners = possibleCandidates(cluster, group) ?? [];
  return (cluster.settings?.values.domain_controllers ?? [])
    .filter((controller) => owners.some(({ key }) => key === controller.key))
    .map(({ name, place }) => ({
      message: `${name} is a domain controller, so the SQL Server instance ${group.name} cannot be installed on it.`,
      place,
      related: [{ place: blockHeaderOf(group), message: `${group.name} is here.` }],
    }));
}

function providersIn({ resources }: Group, { values }: Resource): readonly Resource[] {
  const keys = new Set(dependencyTermsOf(values.depends_on).map(({ key }) => key));
  return resources.filter(({ key }) => keys.has(key));
}

/** The restriction is only documented for instances in several subnets, whose addresses are joined by `or`. */
function addressesInOneSubnet(cluster: Cluster, group: Group, name: Resource): readonly Found[] {
  if (name.values.depends_on?.kind !== 'or') return [];
  // A network can have an IPv6 subnet beside its IPv4 subnet.
  const addresses = providersIn(group, name).filter(
    (provider) => provider.kind === 'ip_address' && provider.values.address?.includes(':') === false,
  );
  return [...groupBy(addresses, (address) => networkOfAddress(cluster, address))].flatMap(
    ([network, [first, second]]) =>
      network && second
        ? {
            message: `${first.name} and ${second.name} are both in ${network.name}, but SQL Server supports one address in each subnet.`,
            place: blockHeaderOf(second),
            related: [{ place: blockHeaderOf(first), message: `${first.name} is here.` }],
          }
        : [],
  );
}
