import { isAtLeast } from '../../language/schema/version';
import type { Version } from '../../language/schema/version';
import type { Disk, VirtualMachine } from '../../model/elements';
import { isInRing } from '../storage/chain';
import { diskResourceKeyword, diskHomeOf } from '../storage/disks';
import { managedPath } from '../storage/managed-path';
import type { Checked } from '../rule';
import { labelOf } from '../names/written';
import { localText } from '../storage/where';
import { looseFilesOf } from './belongings';
import type { LooseFile } from './belongings';
import type { Note } from './confirmation';

/** First release that supports virtual machines with files on a file share. */
const sharesSince: Version = '2012';

/** Checks whether all files and pass-through disks are on storage that moves with the group. */
export function checkStorage(design: Checked, machine: VirtualMachine, note: Note): void {
  for (const file of looseFilesOf(design, machine)) {
    const fault = faultOf(design, file);
    if (fault !== undefined) note('error', `${file.path.text} ${fault}.`, file.path.place);
  }
  for (const vhd of machine.vhds) {
    if (isInRing(vhd, design)) note('error', `The parents of ${vhd.path.text} lead back to it.`, vhd.path.place);
  }
  for (const passthrough of machine.passthroughDisks) {
    const disk = design.cluster.disks.get(passthrough.disk.key);
    const kind = disk && diskHomeOf(design.cluster, disk).kind;
    const isOwnable = kind === 'group' || kind === 'available';
    const fault =
      disk &&
      (isOwnable ? faultOfDisk(design, disk) : (faultOfDisk(design, disk) ?? 'is not a disk that one group can own'));
    if (fault !== undefined) note('error', `Disk ${passthrough.disk.name} ${fault}.`, labelOf(passthrough));
  }
}

/** Returns why a file is not on clustered storage; undefined if it is. */
function faultOf(design: Checked, { path, resolution, role }: LooseFile): string | undefined {
  const { cluster } = design;
  switch (resolution.kind) {
    case 'local':
      return `is on ${localText(cluster, resolution)}. Move it to clustered storage first`;
    case 'unknown':
      return 'is on a volume that the design does not declare';
    case 'share':
      return isAtLeast(cluster.version, sharesSince)
        ? undefined
        : `is on a file share, which virtual machines can use from Windows Server ${sharesSince} on`;
    case 'volume': {
      const fault = faultOfDisk(design, resolution.disk);
      if (fault !== undefined) return `is on disk ${resolution.disk.name}, which ${fault}`;
      const isNameless = resolution.by === 'node_guid' && managedPath(path.text, resolution.volume) === undefined;
      return isNameless && role !== 'ancestor'
        ? 'uses the GUID of a volume on one node, and the design contains no other name of the volume'
        : undefined;
    }
  }
}

/** Returns why a disk cannot belong to a group; undefined if it can. */
function faultOfDisk({ cluster }: Checked, disk: Disk): string | undefined {
  const { kind } = diskHomeOf(cluster, disk);
  if (kind === 'unclustered') return 'is not in the cluster. Add it to the cluster first';
  if (kind === 'reserved') return 'is the witness or belongs to a guest cluster';
  const isThirdParty = kind === 'available' && diskResourceKeyword(cluster, disk) === 'storage_class';
  return isThirdParty
    ? 'is managed by third-party software. Add its storage_class, with the supported releases, to a group first'
    : undefined;
}
