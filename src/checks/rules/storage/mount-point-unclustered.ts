/** The rule `storage/mount-point-unclustered`, explained in docs/rules/storage/mount-point-unclustered.md. */

import type { Cluster } from '../../../model/cluster';
import type { Disk, Volume } from '../../../model/elements';
import { addToCluster } from '../../edits/resources';
import { missingSharedVolume } from '../../edits/shared-volume';
import { ofVolumePaths } from '../../queries/elements';
import { isMountHalfClustered, mountHostOf } from '../../queries/disks';
import type { DeclarationRule, Found } from '../../rule';
import { describeLocalDrive } from '../../queries/files';
import { hasMisspelled, blockLabelOf } from '../../queries/syntax';

/**
 * Finds mount points that connect a clustered volume with one that is not clustered. Only one of them moves to another
 * node.
 */
export const mountPointUnclustered: DeclarationRule = {
  code: 'storage/mount-point-unclustered',
  severity: 'error',
  about: ['volume'],
  check: (declaration, { cluster }) =>
    ofVolumePaths(declaration, cluster, (disk, volume) => half(cluster, disk, volume)),
};

function half(cluster: Cluster, disk: Disk, volume: Volume): readonly Found[] {
  const host = mountHostOf(cluster, volume);
  if (!host || host.kind === 'unknown' || !isMountHalfClustered(cluster, volume)) return [];
  if (hasMisspelled(disk, 'shared_volume')) return [];
  const cause = missingSharedVolume(cluster, disk, disk.name);
  if (cause) return [{ message: cause.message, place: blockLabelOf(volume), fixes: cause.fixes, cause }];
  const onDisk = host.kind === 'disk' ? host.disk : undefined;
  const stays = disk.values.clustered
    ? host.kind === 'disk'
      ? `disk ${host.disk.name}, which is not clustered`
      : describeLocalDrive(cluster, host)
    : `clustered disk ${onDisk?.name ?? ''}, but its own disk ${disk.name} is not clustered`;
  const consequence = disk.values.clustered
    ? `If disk ${disk.name} moves to another node, its files cannot be found`
    : 'If the folder moves to another node, its files stay behind';
  return [
    {
      message: `${volume.name} is a folder on ${stays}${disk.values.clustered ? `, so it does not move with disk ${disk.name}` : ''}.`,
      detail: `${consequence}.`,
      place: blockLabelOf(volume),
      related: onDisk ? [{ place: blockLabelOf(onDisk), message: `Disk ${onDisk.name} contains the folder.` }] : [],
      fixes: [disk, onDisk]
        .filter((one) => one?.values.clustered === false)
        .flatMap((one) => (one ? [addToCluster(one)] : [])),
    },
  ];
}
