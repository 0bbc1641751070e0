/** The rule `dependency/cross-group`, explained in docs/rules/dependency/cross-group.md. */

import type { Fix } from '../../../language/declaration';
import type { BoundDeclaration } from '../../../model/bind/declaration';
import type { Cluster } from '../../../model/cluster';
import { isDiskResource, isVirtualMachine, type Disk, type Resource } from '../../../model/elements';
import { hostVolumeOf } from '../../../model/paths';
import type { Ref } from '../../../model/values';
import { ofEach } from '../../../util/arrays';
import { removeTerm, writeTerm } from '../../edits/dependency';
import { mergeFix } from '../../edits/merge-fix';
import { dependsOnlyOnOtherRoles, startOrderFix } from '../../edits/start-order';
import type { Checked } from '../../facts/types';
import { dependencyTermsOf, waitsFor } from '../../queries/dependencies';
import { groupsOnDisk } from '../../queries/disks';
import { resourcesIn } from '../../queries/elements';
import { filesOfResource } from '../../queries/files';
import { nameIndexOf } from '../../queries/names';
import { blockLabelOf } from '../../queries/syntax';
import type { DeclarationRule, Found } from '../../rule';

/** Finds dependencies on a resource in another group, which can be on another node. */
export const crossGroupDependency: DeclarationRule = {
  code: 'dependency/cross-group',
  severity: 'error',
  about: ['group'],
  oncePerPlace: true,
  check: (bound, design) => ofEach(resourcesIn(bound), (resource) => crossGroupTerms(bound, design, resource)),
};

/** Reports each provider once, at the first reference to it. */
function crossGroupTerms(bound: BoundDeclaration, design: Checked, resource: Resource): readonly Found[] {
  const { cluster } = design;
  let seen: Set<string> | undefined;
  return ofEach(dependencyTermsOf(resource.values.depends_on), (ref) => {
    const provider = cluster.resources.get(ref.key);
    if (!provider || provider.group === resource.group || seen?.has(ref.key) === true) return [];
    (seen ??= new Set()).add(ref.key);
    // A resource with the name of an earlier one is already reported, so its group does not matter.
    if (resourcesIn(bound).some((one) => one.key === ref.key && one.group === resource.group)) return [];
    if (waitsFor(cluster, provider, resource.key) || isReportedElsewhere(design, resource, provider)) return [];
    return [stray(bound, design, resource, provider, ref)];
  });
}

function stray(bound: BoundDeclaration, design: Checked, resource: Resource, provider: Resource, ref: Ref): Found {
  const names = nameIndexOf(design);
  const groupOf = (one: Resource): string => names.spelling('group', one.group) ?? one.group;
  const isOrder = isVirtualMachine(resource) && isVirtualMachine(provider);
  const advice = isOrder
    ? 'For a start order, give the role starts_after instead.'
    : 'A resource can only depend on resources in its own role.';
  return {
    message: `${resource.name} cannot depend on ${provider.name}, which is in role ${groupOf(provider)}, not in ${groupOf(resource)}.`,
    detail: advice,
    place: ref.place,
    related: [{ place: blockLabelOf(provider), message: `${provider.name} is declared here.` }],
    fixes: [
      ...useOwnResource(bound, design.cluster, resource, provider, ref),
      ...startOrderFix(design.cluster, resource, ref),
      ...withoutTerm(resource, ref),
      ...together(design, resource, provider),
    ],
  };
}

const maxOffered = 3;

/** A copied role keeps the names of the original. Returns a fix for each resource of that type in its own role. */
function useOwnResource(
  bound: BoundDeclaration,
  cluster: Cluster,
  resource: Resource,
  provider: Resource,
  ref: Ref,
): readonly Fix[] {
  if (isVirtualMachine(provider) || ref.place.declaration !== resource.declaration) return [];
  const typeOf = (other: Resource): string | undefined =>
    other.kind === 'resource' ? other.values.type?.toLowerCase() : other.kind;
  const named = new Set([resource, ...dependencyTermsOf(resource.values.depends_on)].map(({ key }) => key));
  return resourcesIn(bound)
    .filter((own) => own.group === resource.group && typeOf(own) === typeOf(provider) && !named.has(own.key))
    .slice(0, maxOffered)
    .filter((own) => !waitsFor(cluster, own, resource.key))
    .map(({ name }) => ({
      title: `Change to ${name}`,
      preferred: false,
      edits: [{ place: ref.place, newText: writeTerm(name) }],
    }));
}

function withoutTerm(resource: Resource, ref: Ref): readonly Fix[] {
  const edit = removeTerm(resource, ref.place);
  return edit
    ? [{ title: `Remove ${ref.name} from the dependencies of ${resource.name}`, preferred: false, edits: [edit] }]
    : [];
}

/** Returns the fix that merges the groups, if both belong to the host cluster. */
function together(design: Checked, resource: Resource, provider: Resource): readonly Fix[] {
  // In one role, the virtual machine would lack its configuration.
  if (dependsOnlyOnOtherRoles(design.cluster, resource)) return [];
  const groups = [provider, resource].map(({ group }) => design.cluster.groups.get(group));
  const own = groups.filter((group) => group !== undefined);
  return own.length < groups.length ? [] : mergeFix(design, own, []);
}

/** Checks whether another finding already reports why the resource needs this provider. */
function isReportedElsewhere(design: Checked, resource: Resource, provider: Resource): boolean {
  const { cluster } = design;
  if (isVirtualMachine(resource) && resource.values.configuration?.key === provider.key) return true;
  const disk = isDiskResource(provider) ? cluster.disks.get(provider.disk.key) : undefined;
  if (!disk) return false;
  if (isDiskResource(resource)) return isMounted(design, cluster.disks.get(resource.disk.key), disk);
  if (groupsOnDisk(design, disk).some(({ key }) => key === resource.group)) return true;
  return needsDisk(design, resource, disk);
}

function isMounted({ cluster }: Checked, one: Disk | undefined, other: Disk): boolean {
  const isOn = (mounted: Disk, host: Disk): boolean =>
    mounted.volumes.some((volume) => hostVolumeOf(cluster, volume)?.disk === host.key);
  return one !== undefined && (isOn(one, other) || isOn(other, one));
}

/** Checks whether the resource uses the disk as a pass-through disk or for a parent of its virtual hard disks. */
function needsDisk(design: Checked, resource: Resource, disk: Disk): boolean {
  if (!design.cluster.groups.get(resource.group) || !isVirtualMachine(resource)) return false;
  return (
    resource.passthroughDisks.some((passthrough) => passthrough.disk.key === disk.key) ||
    filesOfResource(design, resource).some(({ resolution }) => resolution.kind === 'volume' && resolution.disk === disk)
  );
}
