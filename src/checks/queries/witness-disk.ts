/** Checks whether a disk is suitable as a witness. */

import { sizeUnits, formatSize } from '../../language/schema/units';
import type { Disk } from '../../model/elements';
import { reaches } from '../../model/owners';
import { hostVolumeOf } from '../../model/paths';
import { formatList } from '../../util/text';
import type { Checked } from '../facts/types';
import { diskHomeOf, isPartlyConnected } from './disks';

/** Minimum size of a disk witness in bytes. */
export const minWitnessBytes = 512 * sizeUnits.MB;

/** Checks whether a disk is too small for a witness. Disks without a declared size are accepted. */
export function isTooSmallForWitness({ values }: Disk): boolean {
  return values.size !== undefined && values.size < minWitnessBytes;
}

/** Returns the reasons why a disk cannot be the witness, as ends of a sentence that begins with the disk. */
export function witnessObstaclesOf(design: Checked, disk: Disk): readonly string[] {
  const { cluster, facts } = design;
  const { values } = disk;
  const storage = cluster.storages.get(values.storage?.key);
  const home = diskHomeOf(cluster, disk);
  const machines = [...new Set(facts.filesOnDisk(disk.key).map(({ resource }) => resource.name))];
  const cutOff =
    storage && isPartlyConnected(cluster, storage) ? cluster.nodes.all.filter((node) => !reaches(node, storage)) : [];
  const names = formatList(cutOff.map(({ name }) => name));
  return [
    values.clustered ? undefined : 'is not in the cluster',
    values.shared_volume ? 'is a Cluster Shared Volume' : undefined,
    isTooSmallForWitness(disk)
      ? `has ${formatSize(values.size ?? 0)}, but a witness needs at least ${formatSize(minWitnessBytes)}`
      : undefined,
    home.kind === 'group' ? `is a resource of role ${home.group.name} and moves with it` : undefined,
    machines.length > 0 ? `contains files of ${formatList(machines)}` : undefined,
    hasMountPoint(design, disk) ? 'has a mount point' : undefined,
    cutOff.length > 0 ? `is not accessible from ${names}` : undefined,
    storage?.values.kind === 'storage_spaces_direct' ? 'is on Storage Spaces Direct' : undefined,
  ].filter((obstacle) => obstacle !== undefined);
}

/** Checks whether a volume of the disk is mounted in a folder, or contains a mount point. */
function hasMountPoint({ cluster }: Checked, disk: Disk): boolean {
  return cluster.volumes.some((volume) => {
    if ((volume.path?.text.length ?? 0) <= driveLength) return false;
    const host = hostVolumeOf(cluster, volume);
    return host !== undefined && (volume.disk === disk.key || host.disk === disk.key);
  });
}

/** Length of a drive such as `G:`. */
const driveLength = 2;

/** A larger disk is meant for data, even if the design has none on it yet. */
const maxWitnessBytes = 10 * sizeUnits.GB;

function isMeantAsWitness({ key, values }: Disk): boolean {
  return /witness|quorum/.test(key) || (values.size !== undefined && values.size <= maxWitnessBytes);
}

/** Returns the unused disks that can be the witness and are not meant for data, the smallest first. */
export function freeWitnessDisks(design: Checked): readonly Disk[] {
  const sizeOf = ({ values }: Disk): number => values.size ?? Infinity;
  return design.cluster.disks.all
    .filter(isMeantAsWitness)
    .filter(({ key }) => design.facts.diskUses(key).length === 0)
    .filter((disk) => witnessObstaclesOf(design, disk).length === 0)
    .sort((one, other) => (sizeOf(one) === sizeOf(other) ? 0 : sizeOf(one) - sizeOf(other)));
}
