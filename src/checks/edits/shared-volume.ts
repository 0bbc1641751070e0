/** The fix for a disk that has the path of a Cluster Shared Volume, but is not declared as one. */

import type { CommonCause, Fix } from '../../language/declaration';
import { blocks } from '../../language/schema/schema';
import { isAtLeast } from '../../language/schema/version';
import type { Cluster } from '../../model/cluster';
import type { Disk } from '../../model/elements';
import { sharedVolumePath } from '../../model/paths';
import { diskHomeOf } from '../queries/disks';
import { blockLabelOf, hasMisspelled, hasSyntaxErrors } from '../queries/syntax';
import { attributeIn, attributeText, insertStatements, setAttribute } from './text';

/** Returns the fix that sets `shared_volume`, if all volumes are under ClusterStorage and no role declares the disk. */
export function sharedVolumeFix(cluster: Cluster, disk: Disk): readonly Fix[] {
  const { volumes, block } = disk;
  const hasSharedPaths = volumes.every(({ path }) => path && sharedVolumePath.exec(path.text)?.[0] === path.text);
  if (volumes.length === 0 || !hasSharedPaths) return [];
  const home = diskHomeOf(cluster, disk);
  const isFree = home.kind === 'available' || (home.kind === 'group' && home.resource.isImplied === true);
  if (!isFree || !isAtLeast(cluster.version, blocks.disk.attributes.shared_volume.since)) return [];
  if (hasSyntaxErrors(disk.declaration) || hasMisspelled(disk, 'shared_volume')) return [];
  const last = block.items.findLast((item) => item.kind === 'attribute');
  const edit = attributeIn(block, 'shared_volume')
    ? setAttribute(disk, 'shared_volume', 'true')
    : insertStatements(disk, [attributeText(disk, 'shared_volume', 'true', last)], last);
  return [{ title: `Set shared_volume to true for ${disk.name}`, preferred: false, edits: [edit] }];
}

/** Returns a missing `shared_volume` as the cause of findings about a disk; undefined if the fix does not apply. */
export function missingSharedVolume(cluster: Cluster, disk: Disk, affected: string): CommonCause | undefined {
  const [fixes, [volume]] = [sharedVolumeFix(cluster, disk), disk.volumes];
  if (fixes.length === 0 || !volume) return undefined;
  const message = `${volume.name} is the path of a Cluster Shared Volume, but disk ${disk.name} is not one: write shared_volume = true in it.`;
  return { message, place: blockLabelOf(volume), affected, fixes };
}
