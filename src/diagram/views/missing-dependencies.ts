/** The dependencies that a group should have according to its findings. */

import type { Finding } from '../../language/declaration';
import { spanTouches } from '../../language/span';
import type { Cluster } from '../../model/cluster';
import { isDiskResource, isVirtualMachine, type Group, type Resource } from '../../model/elements';
import { resolvePath } from '../../model/paths';
import { dependencyKeys } from '../../model/values';
import { groupBy } from '../../util/arrays';
import { machineFilesOf } from '../files';

/** Codes of the rules that report a missing dependency between resources. */
const rules: ReadonlySet<string> = new Set([
  'vm/storage-dependency-missing',
  'vm/configuration-dependency-missing',
  'configuration/storage-dependency-missing',
]);

/** Returns the keys of the disks with files of the resource. */
function disksNeeded(resource: Resource, cluster: Cluster): ReadonlySet<string> {
  const paths =
    resource.kind === 'virtual_machine_configuration'
      ? [resource.values.path?.text ?? '']
      : isVirtualMachine(resource)
        ? machineFilesOf(cluster, resource).map((file) => file.path)
        : [];
  const disks = new Set(
    paths.flatMap((path) => {
      const found = resolvePath(cluster, path);
      return found.kind === 'volume' ? [found.disk.key] : [];
    }),
  );
  if (isVirtualMachine(resource)) for (const { disk } of resource.passthroughDisks) disks.add(disk.key);
  return disks;
}

/** Returns the resources that should be in `depends_on` of the finding's resource, but are not. */
function providersMissing(code: string, resource: Resource, group: Group, cluster: Cluster): readonly Resource[] {
  const named = new Set(dependencyKeys(resource.values.depends_on));
  if (code === 'vm/configuration-dependency-missing') {
    const key = isVirtualMachine(resource) ? resource.values.configuration?.key : undefined;
    return group.resources.filter((other) => other.key === key && !named.has(other.key));
  }
  const needed = disksNeeded(resource, cluster);
  return group.resources.filter(
    (other) => isDiskResource(other) && needed.has(other.disk.key) && !named.has(other.key),
  );
}

/** A dependency between two resources. */
interface MissingDependency {
  readonly from: Resource;
  readonly to: Resource;
}

/** Returns a function that lists the dependencies that the findings report as missing in a group. */
export function missingDependencies(
  cluster: Cluster,
  findings: readonly Finding[],
): (group: Group) => readonly MissingDependency[] {
  const reported = groupBy(
    findings.filter(({ code }) => rules.has(code)),
    ({ place }) => place.declaration,
  );
  return (group) =>
    (reported.get(group.declaration) ?? []).flatMap(({ code, place }) => {
      const resource = group.resources.find(({ block }) => spanTouches(block.span, place.span.start));
      if (!resource) return [];
      return providersMissing(code, resource, group, cluster).map((to) => ({ from: resource, to }));
    });
}
