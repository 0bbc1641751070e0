/** Turns a dependency on another role, which the cluster does not allow, into a start order. */

import type { Fix } from '../../language/declaration';
import { blocks } from '../../language/schema/schema';
import { isAtLeast } from '../../language/schema/version';
import { writeName } from '../../language/tokens';
import type { Cluster } from '../../model/cluster';
import { isVirtualMachine, type Group, type Resource } from '../../model/elements';
import type { Ref } from '../../model/values';
import { dependencyTermsOf } from '../queries/dependencies';
import { removeTerm } from './dependency';
import { addToList, attributeIn, attributeText, insertStatements } from './text';

/** Kinds of resources that another role can wait for. Disks, addresses and names only serve their own role. */
const serviceKinds: ReadonlySet<Resource['kind']> = new Set([
  'virtual_machine',
  'availability_group',
  'file_server',
  'generic_application',
  'generic_service',
  'resource',
]);

/** Returns the other role that a dependency names, directly or by its service. */
export function otherRoleNamed(cluster: Cluster, resource: Resource, { key }: Ref): Group | undefined {
  const provider = cluster.resources.get(key);
  if (provider ? !serviceKinds.has(provider.kind) : cluster.disks.get(key)) return undefined;
  const roleKey = provider?.group ?? key;
  return roleKey === resource.group ? undefined : cluster.groups.get(roleKey);
}

/** Checks whether only dependencies on other roles keep a virtual machine from having the short form. */
export function dependsOnlyOnOtherRoles(cluster: Cluster, resource: Resource): boolean {
  if (!isVirtualMachine(resource) || resource.values.configuration || !resource.values.depends_on) return false;
  return dependencyTermsOf(resource.values.depends_on).every((ref) => otherRoleNamed(cluster, resource, ref));
}

function startsAfter(cluster: Cluster, later: Group, earlier: Group): boolean {
  const keys = new Set([later.key]);
  // The loop also visits the keys that it adds.
  for (const key of keys) for (const ref of cluster.groups.get(key)?.values.starts_after ?? []) keys.add(ref.key);
  return keys.has(earlier.key);
}

/** A start order is weaker than a dependency, so the fix is not preferred. */
export function startOrderFix(cluster: Cluster, resource: Resource, ref: Ref): readonly Fix[] {
  const [group, other] = [cluster.groups.get(resource.group), otherRoleNamed(cluster, resource, ref)];
  const removal = removeTerm(resource, ref.place);
  if (!group || !other || !removal || !isAtLeast(cluster.version, blocks.group.attributes.starts_after.since))
    return [];
  if (startsAfter(cluster, other, group) || startsAfter(cluster, group, other)) return [];
  const list = attributeIn(group.block, 'starts_after')?.value;
  if (list && list.kind !== 'list') return [];
  const names = `[${[...(group.values.starts_after ?? []), other].map(({ name }) => writeName(name)).join(', ')}]`;
  const last = group.block.items.findLast((item) => item.kind === 'attribute');
  const addition = list
    ? addToList(group.declaration, list, [writeName(other.name)])
    : insertStatements(group, [attributeText(group, 'starts_after', names, last)], last);
  const title = `Change to starts_after = ${names} in role ${group.name}`;
  return [{ title, preferred: false, edits: [addition, removal] }];
}
