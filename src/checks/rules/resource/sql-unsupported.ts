/** The rule `resource/sql-unsupported`, explained in docs/rules/resource/sql-unsupported.md. */

import { blockHeaderOf, type Fix } from '../../../language/declaration';
import { mayContain } from '../../../language/schema/schema';
import type { Cluster } from '../../../model/cluster';
import { folderOf, isDiskResource, isSqlServer, type Group, type Resource } from '../../../model/elements';
import { sharedPlacesOf } from '../../../model/needs/unnamed-files';
import { networkOfAddress } from '../../../model/networks';
import { availabilityGroupOf } from '../../../model/replicas';
import { groupBy, ofEach } from '../../../util/arrays';
import { requireAll } from '../../edits/dependency';
import { addDiskResources } from '../../edits/resources';
import type { Checked } from '../../facts/types';
import { dependencyTermsOf } from '../../queries/dependencies';
import { diskHomeOf } from '../../queries/disks';
import { allGroupsIn, groupsIn } from '../../queries/elements';
import { isSqlAgent } from '../../queries/expected-providers';
import { possibleCandidates } from '../../queries/owners';
import { hasSyntaxErrors, isUnreadable } from '../../queries/syntax';
import type { DeclarationRule, Found } from '../../rule';

/** Finds roles that do not meet the prerequisites of SQL Server. */
export const sqlUnsupported: DeclarationRule = {
  code: 'resource/sql-unsupported',
  severity: 'warning',
  about: ['resource', 'availability_group'],
  oncePerPlace: true,
  check: (bound, design) =>
    ofEach(allGroupsIn(bound), (group) => [
      ...besideAvailabilityGroup(group),
      ...secondInRole(group),
      ...agentWithoutInstance(group),
      ...ofEach(group.resources.filter(isSqlServer), (instance) => [
        ...(groupsIn(bound).includes(group) ? withoutStorage(design, group, instance) : []),
        ...onDomainControllers(design.cluster, group),
        ...ofEach(providersIn(group, instance), (name) => addressesInOneSubnet(design.cluster, group, name)),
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

/**
 * A resource of another type can be a third-party volume, a name outside the role a Cluster Shared Volume, and text
 * that cannot be read a disk.
 */
function mayNameStorage({ resources, declaration, block }: Group, instance: Resource): boolean {
  const isOutside = (name: string): boolean => !resources.some(({ key }) => key === name);
  return (
    resources.some((one) => isDiskResource(one) || (one.kind === 'resource' && one !== instance && !isSqlAgent(one))) ||
    resources.some(({ values }) => dependencyTermsOf(values.depends_on).some(({ key }) => isOutside(key))) ||
    folderOf(instance) !== undefined ||
    isUnreadable(instance, 'path') ||
    isUnreadable(instance, 'depends_on') ||
    hasSyntaxErrors(declaration) ||
    block.items.some((item) => item.kind === 'block' && !mayContain('group', item.keyword.text))
  );
}

/** The databases can be on a Cluster Shared Volume or a share. If there is only one place, they count as there. */
function withoutStorage(design: Checked, group: Group, instance: Resource): readonly Found[] {
  if (availabilityGroupOf(group) || mayNameStorage(group, instance)) return [];
  const { all, only } = sharedPlacesOf(design.cluster);
  if (only) return [];
  return [
    {
      message: `${instance.name} needs shared storage, but has no path, and role ${group.name} has no disk.`,
      detail: 'Add a disk to the role and depend on it, or set path to a folder on a Cluster Shared Volume or share.',
      severity: all.length > 0 ? 'hint' : 'warning',
      place: blockHeaderOf(instance),
      fixes: addFreeDisk(design, group, instance),
    },
  ];
}

const maxDisks = 5;

/** Not preferred, because only the user knows which disks have the databases. */
function addFreeDisk({ cluster, facts }: Checked, group: Group, instance: Resource): readonly Fix[] {
  return cluster.disks.all
    .filter((disk) => diskHomeOf(cluster, disk).kind === 'available')
    .filter(({ key }) => facts.diskUses(key).length === 0 && !cluster.resources.get(key))
    .slice(0, maxDisks)
    .map((disk) => ({
      title: `Add disk ${disk.name} to role ${group.name} and make ${instance.name} depend on it`,
      preferred: false,
      edits: [addDiskResources(cluster, group, [disk]), ...requireAll(instance, [disk.name])],
    }));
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
