import type { Fix } from '../../language/finding';
import { isVersion } from '../../language/schema/version';
import type { Version } from '../../language/schema/version';
import { writeString } from '../../language/tokens';
import type { Block } from '../../language/tree';
import type { Cluster } from '../../model/cluster';
import type { ClusterSettings, GuestCluster } from '../../model/elements';
import { attributeIn } from '../edits/statement';
import { writtenValueOf } from '../names/written';

/** A cluster with a release: the host cluster or a guest cluster. */
type Released = ClusterSettings | GuestCluster;

/** Returns the name of a release, for example `Windows Server 2008 R2`. */
export function releaseName(version: Version): string {
  return `Windows Server ${version.replace('R2', ' R2')}`;
}

/** Returns the release of a guest cluster. The default is that of the host cluster. */
export function guestRelease(cluster: Cluster, guest: Block): Version {
  const value = attributeIn(guest, 'version')?.value;
  return value?.kind === 'string' && isVersion(value.text) ? value.text : cluster.version;
}

/**
 * Returns the fix that changes the release of a cluster, if it is declared there. Not preferred, because it requires
 * another product.
 */
export function raiseRelease(element: Released | undefined, to: Version): readonly Fix[] {
  if (!element || !attributeIn(element.block, 'version')?.value) return [];
  const edits = [{ place: writtenValueOf(element, 'version'), newText: writeString(to) }];
  return [{ title: `Change the version to ${releaseName(to)}`, preferred: false, edits }];
}
