/** The rule `storage/drive-letter-conflict`, explained in docs/rules/storage/drive-letter-conflict.md. */

import type { Fix } from '../../../language/declaration';
import { writeString } from '../../../language/tokens';
import type { Cluster } from '../../../model/cluster';
import type { Disk, Volume } from '../../../model/elements';
import { UnusedValues } from '../../edits/unused-values';
import type { Checked } from '../../facts/types';
import { isLettered, nodesOfDisk } from '../../queries/disks';
import { ofVolumePaths } from '../../queries/elements';
import { formatSomeNames } from '../../phrases';
import type { DeclarationRule, Found } from '../../rule';
import { blockLabelOf, writtenValueOf } from '../../queries/syntax';

/** Finds volumes with the same path that one node can bring online, and volumes with the letter of a local drive. */
export const driveLetterConflict: DeclarationRule = {
  code: 'storage/drive-letter-conflict',
  severity: 'error',
  about: ['volume'],
  check: (declaration, design) =>
    ofVolumePaths(declaration, design.cluster, (disk, volume) =>
      conflict(design.cluster, disk, volume).map((found) => ({ ...found, fixes: useFreePath(design, disk, volume) })),
    ),
};

/** No fix if files of virtual machines or mount points would lose their volume. */
function useFreePath({ cluster, facts }: Checked, disk: Disk, volume: Volume): readonly Fix[] {
  if (facts.storedOnDisk(disk.key).length + facts.mountedOn(disk.key).length > 0) return [];
  const unused = new UnusedValues(cluster);
  const path = isLettered(volume) ? unused.driveLetter() : unused.volume(volume.path?.text);
  if (path === undefined) return [];
  const edits = [{ place: blockLabelOf(volume), newText: writeString(path) }];
  return [{ title: `Change to ${path}`, preferred: false, edits }];
}

function conflict(cluster: Cluster, disk: Disk, volume: Volume): readonly Found[] {
  const { path } = volume;
  if (!path || path.text.startsWith('\\\\')) return [];
  const key = path.text.toLowerCase();
  const all = cluster.paths.allByPath.get(key) ?? [];
  const earlier = all.slice(0, all.indexOf(volume));
  for (const other of earlier) {
    const nodes = nodesOfBoth(cluster, disk, other);
    if (nodes.length > 0) return [between(cluster, disk, volume, other, formatSomeNames(nodes))];
  }
  return withLocalDrive(cluster, disk, volume, key);
}

/**
 * Returns the nodes that can bring both volumes online. For volumes on the same disk, these are all nodes that can own
 * the disk.
 */
function nodesOfBoth(cluster: Cluster, disk: Disk, other: Volume): readonly { readonly name: string }[] {
  const otherDisk = cluster.disks.get(other.disk);
  const nodes = nodesOfDisk(cluster, disk);
  if (!otherDisk) return [];
  const others = nodesOfDisk(cluster, otherDisk);
  return nodes.filter((node) => others.includes(node));
}

function between(cluster: Cluster, disk: Disk, volume: Volume, other: Volume, nodes: string): Found {
  const otherName = cluster.disks.get(other.disk)?.name ?? '';
  const disks = otherName === disk.name ? `two volumes of disk ${disk.name}` : `disks ${otherName} and ${disk.name}`;
  return {
    message: `${volume.name} is used by ${disks}, but only one of them can get it.`,
    detail: `${nodes} can have both online, and files on the other cannot be found.`,
    place: blockLabelOf(volume),
    related: [{ place: blockLabelOf(other), message: `${other.name} is on disk ${otherName} here.` }],
  };
}

function withLocalDrive(cluster: Cluster, disk: Disk, volume: Volume, key: string): readonly Found[] {
  const keys = cluster.paths.drives.get(key) ?? [];
  const nodes = nodesOfDisk(cluster, disk).filter((node) => keys.includes(node.key));
  if (nodes.length === 0) return [];
  return [
    {
      message: `${formatSomeNames(nodes)} already ${nodes.length > 1 ? 'have' : 'has'} a drive ${volume.name}, so volume ${volume.name} of disk ${disk.name} is not available there.`,
      place: blockLabelOf(volume),
      related: nodes.map((node) => ({
        place: writtenValueOf(node, 'local_volumes'),
        message: `${node.name} lists its local drives here.`,
      })),
    },
  ];
}
