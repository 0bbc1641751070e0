import type { Edit, Related } from '../../language/finding';
import type { Cluster } from '../../model/cluster';
import { isVirtualMachine } from '../../model/elements';
import type { Disk, Group, PassthroughDisk, VirtualMachine, VirtualMachineConfiguration } from '../../model/elements';
import { requires, waitsFor } from '../owners/dependencies';
import { groupsOnDisk, diskHomeOf } from './disks';
import { requireAll } from '../edits/dependency';
import { addDiskResources } from '../edits/resource';
import { filesOf } from './files';
import type { ClusteredFile } from './files';
import type { Checked } from '../rule';
import { isBroken, isUnreadable, labelOf } from '../names/written';

type Stored = VirtualMachine | VirtualMachineConfiguration;

/**
 * A disk that contains files of a resource, or is its pass-through disk, although the resource does not depend on it.
 */
export interface NeededDisk {
  readonly disk: Disk;
  /** Describes what the resource needs the disk for. */
  readonly use: Related;
  /** The name of the disk's resource, which may have to be added. */
  readonly provider: string;
  /** Whether the disk is in Available Storage, so that it must become a resource of the group first. */
  readonly isAvailable: boolean;
}

/**
 * Returns disks that a resource needs without depending on them. Only disks in its own group and in Available Storage.
 */
export function missingDisks(design: Checked, group: Group, resource: Stored): readonly NeededDisk[] {
  const { cluster } = design;
  const result: NeededDisk[] = [];
  for (const [disk, first] of disksUsed(design, resource)) {
    const home = diskHomeOf(cluster, disk);
    const provider = home.kind === 'group' ? home.resource.name : disk.name;
    const isOwn = home.kind === 'group' && home.group === group;
    const isAvailable = home.kind === 'available' && groupsOnDisk(design, disk).length < 2;
    if (!isOwn && !isAvailable) continue;
    if (requires(resource.values.depends_on, provider.toLowerCase())) continue;
    result.push({ disk, use: useOf(first, disk, resource), provider, isAvailable });
  }
  const isUnknown = result.length > 0 && (isBroken(resource.declaration) || isUnreadable(resource, 'depends_on'));
  return isUnknown ? [] : result;
}

/**
 * Returns the disks that a resource uses, each with its first use. Pass-through disks without a resource are left out,
 * because another rule reports them.
 */
function disksUsed(design: Checked, resource: Stored): ReadonlyMap<Disk, ClusteredFile | PassthroughDisk> {
  const { cluster } = design;
  const uses = new Map<Disk, ClusteredFile | PassthroughDisk>();
  for (const file of filesOf(design, resource)) {
    const { resolution } = file;
    if (resolution.kind === 'volume' && !uses.has(resolution.disk)) uses.set(resolution.disk, file);
  }
  const handedOver = isVirtualMachine(resource) ? resource.passthroughDisks : [];
  for (const passthrough of handedOver) {
    const disk = cluster.disks.get(passthrough.disk.key);
    if (!disk || uses.has(disk) || diskHomeOf(cluster, disk).kind !== 'group') continue;
    uses.set(disk, passthrough);
  }
  return uses;
}

function useOf(use: ClusteredFile | PassthroughDisk, disk: Disk, resource: Stored): Related {
  if ('path' in use) return { place: use.path.place, message: `${use.path.text} is on ${disk.name}.` };
  return { place: labelOf(use), message: `${disk.name} is a pass-through disk of ${resource.name}.` };
}

/**
 * Adds the dependency on a disk and, if necessary, the resource of the disk. Undefined if this would create a cycle.
 */
export function addNeededDisk(
  cluster: Cluster,
  group: Group,
  resource: Stored,
  needed: NeededDisk,
): readonly Edit[] | undefined {
  const provider = cluster.resources.get(needed.provider.toLowerCase());
  if (provider && waitsFor(cluster, provider, resource.key)) return undefined;
  return [
    ...(needed.isAvailable ? [addDiskResources(cluster, group, [needed.disk])] : []),
    ...requireAll(resource, [needed.provider]),
  ];
}
