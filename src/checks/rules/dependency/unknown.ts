/** The rule `dependency/unknown`, explained in docs/rules/dependency/unknown.md. */

import type { Fix } from '../../../language/declaration';
import type { Cluster } from '../../../model/cluster';
import { isDiskResource, type Resource } from '../../../model/elements';
import { nameInRole } from '../../../model/share-names';
import type { Ref } from '../../../model/values';
import { ofEach } from '../../../util/arrays';
import { isMisspeltName, nearest } from '../../../util/text';
import { removeTerm, writeTerm } from '../../edits/dependency';
import { addDiskResources } from '../../edits/resources';
import { otherRoleNamed, startOrderFix } from '../../edits/start-order';
import type { Checked } from '../../facts/types';
import { dependencyTermsOf, waitsFor } from '../../queries/dependencies';
import { diskHomeOf, groupsOnDisk, isBuiltIn } from '../../queries/disks';
import { standaloneMachinesIn, resourcesIn } from '../../queries/elements';
import { nameIndexOf } from '../../queries/names';
import { hasSyntaxErrors } from '../../queries/syntax';
import { mayBeUnread } from '../../queries/unparsed';
import type { DeclarationRule, Found } from '../../rule';

/** Finds names in `depends_on` that no resource has: the resource waits for something that never comes online. */
export const unknownDependency: DeclarationRule = {
  code: 'dependency/unknown',
  severity: 'error',
  about: ['group', 'virtual_machine'],
  oncePerPlace: true,
  check: (bound, design) => {
    const { cluster } = design;
    if (hasSyntaxErrors(bound.declaration)) return [];
    const reported = new Set<string>();
    const loose = standaloneMachinesIn(bound);
    return ofEach(loose.length === 0 ? resourcesIn(bound) : [...resourcesIn(bound), ...loose], (resource) =>
      dependencyTermsOf(resource.values.depends_on)
        .filter(
          (ref) =>
            !cluster.resources.get(ref.key) &&
            !isSharedVolume(cluster, ref) &&
            !isDanglingConfiguration(resource, ref) &&
            !isPassedThrough(design, resource, ref) &&
            !mayBeUnread(design, ref.key, resource.declaration) &&
            isNewFault(cluster, resource, ref, reported),
        )
        .map((ref) => unknown(design, resource, ref)),
    );
  },
};

/** Another rule reports unnecessary dependencies on Cluster Shared Volumes. */
function isSharedVolume(cluster: Cluster, ref: Ref): boolean {
  const disk = cluster.disks.get(ref.key);
  return disk !== undefined && diskHomeOf(cluster, disk).kind === 'shared';
}

/** An undeclared configuration is reported in the `configuration` attribute of the virtual machine. */
function isDanglingConfiguration(resource: Resource, ref: Ref): boolean {
  return resource.kind === 'virtual_machine' && resource.values.configuration?.key === ref.key;
}

/** Another rule reports pass-through disks that are not resources of the group. */
function isPassedThrough({ cluster, facts }: Checked, { group }: Resource, { key }: Ref): boolean {
  return cluster.disks.get(key) !== undefined && facts.passthroughUsers(key).some((machine) => machine.group === group);
}

/** Reports a disk without a resource once for each group. */
function isNewFault(cluster: Cluster, { group }: Resource, { key }: Ref, reported: Set<string>): boolean {
  if (!cluster.disks.get(key)) return true;
  const id = JSON.stringify([group, key]);
  const isNew = !reported.has(id);
  reported.add(id);
  return isNew;
}

function unknown(design: Checked, resource: Resource, ref: Ref): Found {
  const { cluster } = design;
  const disk = cluster.disks.get(ref.key);
  const problem = `${resource.name} can never come online: it depends on ${ref.name}`;
  if (!disk) {
    const isRole = otherRoleNamed(cluster, resource, ref) !== undefined;
    const startOrder = startOrderFix(cluster, resource, ref);
    return {
      message: `${problem}, which ${isRole ? 'is a role, not a resource' : 'does not exist'}.`,
      place: ref.place,
      fixes: startOrder.length > 0 ? startOrder : replacement(cluster, resource, ref),
    };
  }
  const home = diskHomeOf(cluster, disk);
  const group = cluster.groups.get(resource.group);
  const groupName = resource.group === '' ? undefined : nameIndexOf(design).spelling('group', resource.group);
  const others = otherTerms(cluster, resource, ref);
  const why =
    home.kind === 'unclustered'
      ? `disk ${disk.name} is not clustered`
      : home.kind === 'reserved'
        ? `disk ${disk.name} is the witness`
        : `disk ${disk.name} has no resource in ${groupName === undefined ? 'any role' : `role ${groupName}`}`;
  const fix: Fix | undefined =
    home.kind === 'available' && group && groupsOnDisk(design, disk).every((one) => one === group)
      ? {
          title: `Add disk ${disk.name} to role ${group.name}`,
          preferred: isBuiltIn(cluster, disk),
          edits: [addDiskResources(cluster, group, [disk])],
        }
      : undefined;
  return {
    message: `${problem}, but ${why}.`,
    place: ref.place,
    related: others.map((one) => ({ place: one.ref.place, message: `${one.resource.name} depends on it, too.` })),
    fixes: fix ? [fix] : [],
  };
}

/** Returns the other references to the same disk in the group. */
function otherTerms(
  cluster: Cluster,
  resource: Resource,
  ref: Ref,
): readonly { readonly resource: Resource; readonly ref: Ref }[] {
  const resources = cluster.groups.get(resource.group)?.resources ?? [];
  return resources
    .filter((one) => one !== resource)
    .flatMap((one) => dependencyTermsOf(one.values.depends_on).map((term) => ({ resource: one, ref: term })))
    .filter((one) => one.ref.key === ref.key);
}

/**
 * Replaces a misspelt name by the most similar resource of the group on which it may depend. If that is already in the
 * expression, removes the name; that is not preferred, because a second resource can be meant.
 */
function replacement(cluster: Cluster, resource: Resource, ref: Ref): readonly Fix[] {
  const resources = cluster.groups.get(resource.group)?.resources ?? [];
  const canonical = (one: Resource): string =>
    (isDiskResource(one) ? cluster.disks.get(one.disk.key)?.name : undefined) ?? nameInRole(one, resources);
  const candidates = resources.filter((one) => one !== resource && !waitsFor(cluster, one, resource.key));
  const names = candidates.map(canonical);
  const meant = nearest(ref.name, names);
  if (meant === undefined) return [];
  const isThere = dependencyTermsOf(resource.values.depends_on).some((one) => one.key === meant.toLowerCase());
  if (!isThere) {
    const edits = [{ place: ref.place, newText: writeTerm(meant) }];
    return [{ title: `Change to ${meant}`, preferred: isMisspeltName(ref.name, meant, names), edits }];
  }
  const edit = removeTerm(resource, ref.place);
  return edit ? [{ title: `Remove ${ref.name}: ${meant} is already listed`, preferred: false, edits: [edit] }] : [];
}
