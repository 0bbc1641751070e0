import type { Cluster } from '../../model/cluster';
import type { Disk, Volume } from '../../model/elements';
import { hostVolumeOf, resolvePath } from '../../model/paths';
import type { Resolution } from '../../model/paths';

/** The volume that contains a mount point: on another disk, or a local drive of the nodes. */
export type MountHost =
  { readonly kind: 'disk'; readonly disk: Disk } | Extract<Resolution, { kind: 'local' | 'unknown' }>;

/**
 * Returns the volume with the folder in which a volume is mounted. Undefined for drive letters, volumes on the same disk, file shares, and
 * Cluster Shared Volumes, whose folder exists on every node.
 */
export function mountHostOf(cluster: Cluster, volume: Volume): MountHost | undefined {
  const path = volume.path?.text;
  if (path === undefined || !/^[a-z]:\\/i.test(path)) return undefined;
  const disk = cluster.disks.get(volume.disk);
  if (!disk || disk.values.shared_volume) return undefined;
  const host = hostVolumeOf(cluster, volume);
  if (host) {
    const other = cluster.disks.get(host.disk);
    return other && other !== disk ? { kind: 'disk', disk: other } : undefined;
  }
  const folder = resolvePath(cluster, path.slice(0, path.lastIndexOf('\\')));
  return folder.kind === 'local' || folder.kind === 'unknown' ? folder : undefined;
}

/** Checks whether only one of a mounted volume and the volume with its mount point is clustered. */
export function isMountFault(cluster: Cluster, volume: Volume): boolean {
  const host = mountHostOf(cluster, volume);
  const isClustered = cluster.disks.get(volume.disk)?.values.clustered;
  if (!host || host.kind === 'unknown' || isClustered === undefined) return false;
  return isClustered !== (host.kind === 'disk' && host.disk.values.clustered);
}
