/** Edits `starts_after`: for *Depends On…*, and in place of a dependency on another role, which is not allowed. */

import type { Fix } from '../../language/declaration';
import { blocks } from '../../language/schema/schema';
import { isAtLeast } from '../../language/schema/version';
import { writeName } from '../../language/tokens';
import type { Cluster } from '../../model/cluster';
import { isVirtualMachine, type Group, type Resource } from '../../model/elements';
import { findGroup, guestOf } from '../../model/guest-clusters';
import type { Ref } from '../../model/values';
import { append, unique } from '../../util/arrays';
import { dependencyTermsOf } from '../queries/dependencies';
import type { DesignEdit } from './change-element';
import { removeTerm } from './dependency';
import {
  addToList,
  attributeIn,
  attributeText,
  insertStatements,
  removeKeepingComments,
  replaceKeepingComments,
  setAttribute,
} from './text';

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
  for (const key of keys) for (const ref of findGroup(cluster, key)?.values.starts_after ?? []) keys.add(ref.key);
  return keys.has(earlier.key);
}

/** A start order is weaker than a dependency, so the fix is not preferred. */
export function startOrderFix(cluster: Cluster, resource: Resource, ref: Ref): readonly Fix[] {
  const [group, other] = [cluster.groups.get(resource.group), otherRoleNamed(cluster, resource, ref)];
  const removal = removeTerm(resource, ref.place);
  if (!group || !other || !removal || !supportsStartOrder(cluster, group)) return [];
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

/** Checks whether the release of the role's cluster has start orders. */
export function supportsStartOrder(cluster: Cluster, role: Group): boolean {
  const versions = [cluster.version, guestOf(cluster, role)?.values.version ?? cluster.version];
  return versions.every((version) => isAtLeast(version, blocks.group.attributes.starts_after.since));
}

/** Returns the names that a role starts after, right or wrong, and then the roles of its cluster that make no cycle. */
export function possibleEarlierRoles(cluster: Cluster, role: Group): readonly Pick<Group, 'key' | 'name'>[] {
  const roles = guestOf(cluster, role)?.groups ?? cluster.groups.all;
  const followers = new Map<string, string[]>();
  for (const { key, values } of roles) for (const ref of values.starts_after ?? []) append(followers, ref.key, key);
  const later = new Set([role.key]);
  // The loop also visits the keys that it adds.
  for (const key of later) for (const follower of followers.get(key) ?? []) later.add(follower);
  const others = roles.filter(({ key }) => !later.has(key));
  return unique([...(role.values.starts_after ?? []), ...others], ({ key }) => key);
}

/** Makes a role start after exactly these roles. */
export function setStartOrder(cluster: Cluster, role: Group, names: readonly string[]): DesignEdit {
  const { name, block, declaration } = role;
  const wanted = new Set(names.map((other) => other.toLowerCase()));
  const earlier = possibleEarlierRoles(cluster, role).filter(({ key }) => wanted.has(key));
  if (earlier.length < wanted.size) return { refused: `${name} can no longer start after all of these roles.` };
  const summary = `Changed the start order of ${name}.`;
  const list = `[${earlier.map((other) => writeName(other.name)).join(', ')}]`;
  const attribute = attributeIn(block, 'starts_after');
  if (!attribute?.value) return { summary, edits: [setAttribute(role, 'starts_after', list)] };
  const defaults = cluster.bound.find((bound) => bound.declaration === declaration)?.defaults.blocks.get('group');
  const hasDefault = defaults !== undefined && attributeIn(defaults.block, 'starts_after') !== undefined;
  if (earlier.length === 0 && !hasDefault)
    return { summary, edits: [removeKeepingComments(declaration, attribute.span)] };
  return { summary, edits: [replaceKeepingComments(declaration, attribute.value.span, list)] };
}
