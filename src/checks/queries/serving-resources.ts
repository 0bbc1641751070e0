/** The resources that are offered for the needs of an application. */
import type { Cluster } from '../../model/cluster';
import { isOtherRole, isService, type Group, type Resource } from '../../model/elements';
import { allGroups } from '../../model/guest-clusters';
import { findMember } from '../../model/member-names';
import { isSqlAgent } from './expected-providers';

/** In `needs`, any other element with the name of a resource comes before it. */
function canBeNamed(cluster: Cluster, resource: Resource): boolean {
  return findMember(cluster, resource.key) === resource;
}

/** Returns the services of all roles without virtual machines. */
export function offeredResources(cluster: Cluster): readonly Resource[] {
  return allGroups(cluster)
    .filter(isOtherRole)
    .flatMap(({ resources }) => resources.filter((resource) => isService(resource) && canBeNamed(cluster, resource)));
}

/** Returns the resource that the clients of a role use; undefined if there are several. */
export function servingResourceOf(cluster: Cluster, role: Group): Resource | undefined {
  const [only, second] = role.resources.filter((resource) => isService(resource) && !isSqlAgent(resource));
  return only && !second && isOtherRole(role) && canBeNamed(cluster, only) ? only : undefined;
}
