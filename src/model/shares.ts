/** Disks that are SMB file shares, and disks that several nodes use at the same time. */

import type { Cluster } from './cluster';
import type { Disk, Server, VirtualMachine } from './elements';
import { disksOfMachine, machineFilePaths } from './owners';
import { resolvePath } from './paths';

/** Number of parts in a path `\\server\share`: two empty ones, the server and the share. */
const shareParts = 4;

/** Checks whether a disk is a file share that belongs to no group. All connected nodes can use it at the same time. */
export function isShare(cluster: Cluster, { key, values }: Disk): boolean {
  return cluster.storages.get(values.storage?.key)?.values.kind === 'smb' && !cluster.diskResources.get(key);
}

/** Returns the declared file share that contains a path `\\server\share\…`. If several match, the longest one. */
export function shareOfPath({ disks, paths }: Cluster, path: string): Disk | undefined {
  const parts = path.toLowerCase().split('\\');
  for (let count = parts.length; count >= shareParts; count -= 1) {
    const volume = paths.byPath.get(parts.slice(0, count).join('\\'));
    if (volume) return disks.get(volume.disk);
  }
  return undefined;
}

/**
 * Returns the keys of disks with files of the machine that several nodes use at the same time: Cluster Shared Volumes
 * and file shares.
 */
export function sharedDisksOf(cluster: Cluster, machine: VirtualMachine): readonly string[] {
  const shares = machineFilePaths(machine)
    .filter(({ path }) => resolvePath(cluster, path).kind === 'share')
    .map(({ path }) => shareOfPath(cluster, path))
    .filter((disk) => disk !== undefined);
  const disks = disksOfMachine(cluster, machine).filter((disk) => disk.values.shared_volume || isShare(cluster, disk));
  return [...new Set([...disks, ...shares].map(({ key }) => key))];
}

/** Returns the names of the computers whose file shares, declared or not, hold files of the machine. */
export function shareHostsOf(cluster: Cluster, machine: VirtualMachine): readonly string[] {
  return machineFilePaths(machine).flatMap(({ path }) => {
    const found = resolvePath(cluster, path);
    return found.kind === 'share' ? [found.server] : [];
  });
}

/** Returns the declared server with a computer name, which may include its domain. */
export function serverNamed({ servers }: Cluster, host: string): Server | undefined {
  const key = host.toLowerCase();
  return servers.get(key) ?? servers.get(key.split('.')[0]);
}
