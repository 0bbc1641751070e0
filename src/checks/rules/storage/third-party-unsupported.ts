/** The rule `storage/third-party-unsupported`, explained in docs/rules/storage/third-party-unsupported.md. */

import { blockHeaderOf } from '../../../language/declaration';
import type { Version } from '../../../language/schema/version';
import { isDiskResource, type DiskResource } from '../../../model/elements';
import { guestOf } from '../../../model/guest-clusters';
import { allGroupsIn } from '../../queries/elements';
import { guestRelease, releaseName } from '../../queries/releases';
import { isUnreadable, writtenValueOf } from '../../queries/syntax';
import type { DeclarationRule, Found } from '../../rule';

/** Finds third-party disk resources that are not declared to support the release of the cluster. */
export const thirdPartyUnsupported: DeclarationRule = {
  code: 'storage/third-party-unsupported',
  severity: 'error',
  about: ['storage_class'],
  check: (declaration, { cluster }) =>
    allGroupsIn(declaration).flatMap((group) => {
      const disks = group.resources.filter(isDiskResource);
      const guest = guestOf(cluster, group);
      if (!guest) return disks.flatMap((resource) => unsupported(cluster.version, resource));
      // Only a warning: the release of a guest cluster is often left out.
      return disks
        .flatMap((resource) => unsupported(guestRelease(cluster, guest.block), resource))
        .map((found): Found => ({ ...found, severity: 'warning' }));
    }),
};

function unsupported(version: Version, resource: DiskResource): readonly Found[] {
  if (resource.kind !== 'storage_class' || isUnreadable(resource, 'supports')) return [];
  const { supports } = resource.values;
  if (supports?.some((one) => plain(one) === plain(version)) === true) return [];
  const release = releaseName(version);
  const message = `The third-party disk resource ${resource.name} is not declared to support ${release}.`;
  const detail = 'After a failure its disk may not come online on another node. Ask the vendor.';
  return [{ message, detail, place: supports ? writtenValueOf(resource, 'supports') : blockHeaderOf(resource) }];
}

/** Simplifies the name of a release for comparison: `Windows Server 2008 R2` equals `2008R2`. */
function plain(text: string): string {
  return text.toLowerCase().replaceAll(/windows|server|[^a-z0-9]/g, '');
}
