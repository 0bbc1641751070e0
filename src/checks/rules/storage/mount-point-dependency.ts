/** The rule `storage/mount-point-dependency`, explained in docs/rules/storage/mount-point-dependency.md. */

import { blockHeaderOf } from '../../../language/declaration';
import type { Cluster } from '../../../model/cluster';
import { isDiskResource, type Disk, type DiskResource, type Group, type Resource } from '../../../model/elements';
import { distinct, ofEach } from '../../../util/arrays';
import { requireAll } from '../../edits/dependency';
import { waitsFor } from '../../queries/dependencies';
import { diskHomeOf, mountHostOf } from '../../queries/disks';
import { ofResources } from '../../queries/elements';
import { hasSyntaxErrors, isUnreadable } from '../../queries/syntax';
import type { DeclarationRule, Found } from '../../rule';

/**
 * Finds mounted disks that do not depend on the disk with the mount point. Since 2008, Windows starts them in the right
 * order anyway, but the design does not show it.
 */
export const mountPointDependency: DeclarationRule = {
  code: 'storage/mount-point-dependency',
  severity: 'info',
  about: ['physical_disk', 'storage_class'],
  check: (declaration, { cluster }) =>
    hasSyntaxErrors(declaration.declaration)
      ? []
      : ofResources(declaration, isDiskResource, (resource, group) => independent(cluster, group, resource)),
};

function independent(cluster: Cluster, group: Group, resource: DiskResource): readonly Found[] {
  if (resource.isImplied === true) return [];
  return hostsOf(cluster, group, resource).flatMap(({ host, provider }) => {
    if (waitsFor(cluster, resource, provider.key) || isUnreadable(resource, 'depends_on')) return [];
    const edits = requireAll(resource, [provider.name]);
    const title = `Make ${resource.name} depend on ${provider.name}`;
    return {
      message: `${resource.name} is mounted in a folder on disk ${host.name}, but does not depend on it.`,
      detail: 'The cluster brings them online in the right order anyway.',
      place: blockHeaderOf(resource),
      fixes: waitsFor(cluster, provider, resource.key) ? [] : [{ title, preferred: true, edits }],
    };
  });
}

interface MountHost {
  readonly host: Disk;
  readonly provider: Resource;
}

/** Returns the disks of the same group on which volumes of a disk are mounted, without duplicates. */
function hostsOf(cluster: Cluster, group: Group, { disk: ref }: DiskResource): readonly MountHost[] {
  const hosts = ofEach(cluster.disks.get(ref.key)?.volumes ?? [], (volume) => {
    const host = mountHostOf(cluster, volume);
    return host?.kind === 'disk' ? [host.disk] : [];
  });
  return distinct(hosts).flatMap((host) => {
    const home = diskHomeOf(cluster, host);
    return home.kind === 'group' && home.group === group ? [{ host, provider: home.resource }] : [];
  });
}
