import type { Cluster } from '../../model/cluster';
import type { Disk, Group, VirtualMachine } from '../../model/elements';
import { chainOf } from '../storage/chain';
import { resolvePath } from '../../model/paths';
import type { Resolution } from '../../model/paths';
import type { PathValue } from '../../model/values';
import { groupsOnDisk, diskHomeOf } from '../storage/disks';
import { mountHostOf } from '../storage/mounts';
import type { Checked } from '../rule';

/** A file of a virtual machine outside groups. */
export interface LooseFile {
  readonly path: PathValue;
  /** `ancestor`: the parent of a parent, whose path is stored in another virtual hard disk. */
  readonly role: 'vhd' | 'parent' | 'ancestor' | 'configuration';
  readonly resolution: Resolution;
}

/** Everything that must be in the same group as a virtual machine, because only one node at a time can own a disk. */
export interface GroupContents {
  /** The selected machine comes first. */
  readonly machines: readonly VirtualMachine[];
  /** For each additional machine: the disk that it shares with an earlier one. */
  readonly shared: ReadonlyMap<VirtualMachine, Disk>;
  /** Disks of Available Storage. */
  readonly disks: readonly Disk[];
  /** Groups that contain one of the disks, or have files on it. */
  readonly groups: readonly Group[];
}

/**
 * Returns the files of a virtual machine outside groups: its disks, all their ancestors, and its configuration if
 * declared.
 */
export function looseFilesOf(design: Checked, { vhds, values }: VirtualMachine): readonly LooseFile[] {
  const { cluster } = design;
  const file = (path: PathValue | undefined, role: LooseFile['role']): readonly LooseFile[] =>
    path ? [{ path, role, resolution: resolvePath(cluster, path.text) }] : [];
  return [
    ...vhds.flatMap((vhd) => [
      ...file(vhd.path, 'vhd'),
      ...chainOf(vhd, design).flatMap((link) => file(link.values.parent, link === vhd ? 'parent' : 'ancestor')),
    ]),
    ...file(values.configuration_path, 'configuration'),
  ];
}

/** Returns the disks with files of the virtual machine and its pass-through disks, each once. */
export function disksOfContents(design: Checked, machine: VirtualMachine): readonly Disk[] {
  const disks = new Set<Disk>();
  for (const { resolution } of looseFilesOf(design, machine))
    if (resolution.kind === 'volume') disks.add(resolution.disk);
  for (const { disk: ref } of machine.passthroughDisks) {
    const disk = design.cluster.disks.get(ref.key);
    if (disk) disks.add(disk);
  }
  return [...disks];
}

/** Finds everything that must be in the same group as a virtual machine, including disks connected by mount points. */
export function groupContentsOf(design: Checked, machine: VirtualMachine): GroupContents {
  const { cluster, facts } = design;
  const machines = new Set<VirtualMachine>();
  const shared = new Map<VirtualMachine, Disk>();
  const seen = new Set<Disk>();
  const available = new Set<Disk>();
  const groups = new Set<Group>();
  const openMachines = [machine];
  const takeDisk = (start: Disk): void => {
    const open = [start];
    for (let disk = open.pop(); disk; disk = open.pop()) {
      const home = diskHomeOf(cluster, disk);
      if (seen.has(disk) || (home.kind !== 'group' && home.kind !== 'available')) continue;
      seen.add(disk);
      if (home.kind === 'available') available.add(disk);
      for (const group of groupsOnDisk(design, disk)) groups.add(group);
      for (const other of facts.looseOnDisk(disk.key)) {
        if (!machines.has(other) && !shared.has(other) && other !== machine) {
          shared.set(other, disk);
          openMachines.push(other);
        }
      }
      if (home.kind === 'available') open.push(...neighbours(cluster, design, disk));
    }
  };
  for (let one = openMachines.shift(); one; one = openMachines.shift()) {
    machines.add(one);
    for (const disk of disksOfContents(design, one)) takeDisk(disk);
  }
  return { machines: [...machines], shared, disks: [...available], groups: [...groups] };
}

/**
 * Returns the disks that must be in the same group as a disk: those on which its volumes are mounted, and those mounted
 * on it.
 */
function neighbours(cluster: Cluster, { facts }: Checked, disk: Disk): readonly Disk[] {
  const hosts = disk.volumes.flatMap((volume) => {
    const host = mountHostOf(cluster, volume);
    return host?.kind === 'disk' ? [host.disk] : [];
  });
  return [...hosts, ...facts.mountedOn(disk.key)];
}
