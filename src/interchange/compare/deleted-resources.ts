/** Finds the services and network names that a role has in the design, but not in the real cluster. */

import { isService, type Group, type Resource } from '../../model/elements';

/** A role does not serve without one of these. A longer type, such as Distributed Network Name, counts by its end. */
const essentialTypes = ['sql server', 'availability group', 'file server', 'network name'];

function typeOf(resource: Resource): string {
  const type = resource.kind === 'resource' ? (resource.values.type ?? '') : resource.kind.replaceAll('_', ' ');
  const key = type.toLowerCase();
  return essentialTypes.find((essential) => key.endsWith(essential)) ?? key;
}

function isNetworkName(resource: Resource): boolean {
  return typeOf(resource) === 'network name';
}

/** A share is not a resource of a real cluster. */
function isRealService(resource: Resource): boolean {
  return isService(resource) && !isNetworkName(resource) && resource.kind !== 'file_share';
}

/** A design often names a service like its real network name. */
function isSameResource(left: Resource, right: Resource): boolean {
  return left.key === right.key && isNetworkName(left) === isNetworkName(right);
}

function onlyIn(role: Group, other: Group): readonly Resource[] {
  return role.resources.filter((resource) => !other.resources.some((candidate) => isSameResource(resource, candidate)));
}

/** A resource counts as renamed if the real role has a further one of its type. */
export function deletedResources(designed: Group, real: Group): readonly Resource[] {
  const furtherTypes = new Set(onlyIn(real, designed).map(typeOf));
  return onlyIn(designed, real)
    .filter((resource) => isRealService(resource) || isNetworkName(resource))
    .filter((resource) => !furtherTypes.has(typeOf(resource)));
}

/** Returns a deleted resource without which the role does not serve. */
export function deletedEssentialResource(designed: Group, real: Group): Resource | undefined {
  const hasService = real.resources.some(isRealService);
  return deletedResources(designed, real).find((resource) => !hasService || essentialTypes.includes(typeOf(resource)));
}
