/** The rule `storage/mount-point-group`, explained in docs/rules/storage/mount-point-group.md. */

import type { Fix } from '../../../language/declaration';
import type { Disk, Group, Volume } from '../../../model/elements';
import { mergeFix } from '../../edits/merge-fix';
import { addDiskResources } from '../../edits/resources';
import type { Checked } from '../../facts/types';
import { diskHomeOf, groupMovingDisk, groupsOnDisk, isBuiltIn, mountHostOf } from '../../queries/disks';
import { ofVolumePaths } from '../../queries/elements';
import { blockLabelOf } from '../../queries/syntax';
import { mayBeUnread } from '../../queries/unparsed';
import type { DeclarationRule, Found } from '../../rule';

/** Finds volumes that are mounted on a disk of another group, or of no group. */
export const mountPointGroup: DeclarationRule = {
  code: 'storage/mount-point-group',
  severity: 'error',
  about: ['volume'],
  check: (declaration, design) =>
    ofVolumePaths(declaration, design.cluster, (disk, volume) => parted(design, disk, volume)),
};

function parted(design: Checked, disk: Disk, volume: Volume): readonly Found[] {
  const { cluster } = design;
  const found = mountHostOf(cluster, volume);
  if (found?.kind !== 'disk' || !isForGroups(design, disk) || !isForGroups(design, found.disk)) return [];
  const host = found.disk;
  const group = groupMovingDisk(design, disk);
  const hostGroup = groupMovingDisk(design, host);
  if (group === hostGroup || shareDiskForFiles(design, [disk, host], [group, hostGroup])) return [];
  const where = (one: Group | undefined): string => (one ? `in role ${one.name}` : 'in Available Storage');
  return [
    {
      message: `Mount point ${volume.name} joins disks that move separately: ${host.name} ${where(hostGroup)}, and ${disk.name} ${where(group)}.`,
      detail: 'If one moves without the other, files in the folder cannot be found.',
      place: blockLabelOf(volume),
      related: [{ place: blockLabelOf(host), message: `Disk ${host.name} contains the folder.` }],
      fixes: bringTogether(design, { disk, group }, { disk: host, group: hostGroup }),
    },
  ];
}

/**
 * Checks whether a disk is in a group or can be added to one. A disk that may have a resource in text with syntax
 * errors is ignored.
 */
function isForGroups(design: Checked, disk: Disk): boolean {
  const { kind } = diskHomeOf(design.cluster, disk);
  return kind === 'group' || (kind === 'available' && !mayBeUnread(design, disk.key, disk.declaration));
}

/** Checks whether both groups have files on one of the disks. Then that is the cause, and merging the groups resolves both findings. */
function shareDiskForFiles(design: Checked, disks: readonly Disk[], groups: readonly (Group | undefined)[]): boolean {
  return disks.some((disk) => {
    const torn = groupsOnDisk(design, disk);
    return groups.every((group) => group !== undefined && torn.includes(group));
  });
}

interface Placed {
  readonly disk: Disk;
  readonly group: Group | undefined;
}

/**
 * Returns the fix that merges the groups, because moving only the disk would separate it from its virtual machine. A
 * disk in Available Storage is added to the group.
 */
function bringTogether(design: Checked, mounted: Placed, host: Placed): readonly Fix[] {
  const { cluster } = design;
  const loose = [mounted, host]
    .filter(({ disk }) => diskHomeOf(cluster, disk).kind === 'available')
    .map(({ disk }) => disk);
  if (mounted.group && host.group) return mergeFix(design, [host.group, mounted.group], loose);
  const group = host.group ?? mounted.group;
  const [disk] = loose.filter((one) => groupMovingDisk(design, one) === undefined);
  if (!group || !disk) return [];
  const edits = [addDiskResources(cluster, group, [disk])];
  return [{ title: `Add disk ${disk.name} to role ${group.name}`, preferred: isBuiltIn(cluster, disk), edits }];
}
