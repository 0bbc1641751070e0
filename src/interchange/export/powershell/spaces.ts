import { writeSize } from '../../../language/schema/units';
import type { Cluster } from '../../../model/cluster';
import type { Disk } from '../../../model/elements';
import { defaultResiliency, isPool, serversOf } from '../../../model/pools';
import type { Resiliency } from '../../../model/pools';
import { literal } from './text';

/** Whether a disk is a volume of Storage Spaces Direct. */
export function isSpace({ values }: Disk, { storages }: Cluster): boolean {
  const storage = storages.get(values.storage?.key);
  return storage !== undefined && isPool(storage);
}

/** The name of a volume: Windows names its disk in the cluster `Cluster Virtual Disk (NAME)`, in the language of the server. */
export function volumeName({ name }: Disk): string {
  return /^Cluster Virtual Disk \((.+)\)$/i.exec(name)?.[1] ?? name;
}

/**
 * Parameters of `New-Volume` ("Create volumes", "Nested resiliency" and "Rack aware cluster" by Microsoft). Some volumes consist of storage
 * tiers, whose names depend on the drives and on the release: `Get-StorageTier` lists them.
 */
const layouts: Readonly<Record<Resiliency, (size: string) => string>> = {
  two_way_mirror: (size) => `-ResiliencySettingName Mirror -PhysicalDiskRedundancy 1 -Size ${size}`,
  three_way_mirror: (size) => `-ResiliencySettingName Mirror -PhysicalDiskRedundancy 2 -Size ${size}`,
  four_copies: (size) => `-ResiliencySettingName Mirror -PhysicalDiskRedundancy 3 -Size ${size}`,
  dual_parity: (size) => `-ResiliencySettingName Parity -PhysicalDiskRedundancy 2 -Size ${size}`,
  nested_two_way_mirror: (size) =>
    `-StorageTierFriendlyNames (Read-Host 'Tier for nested mirrors') -StorageTierSizes ${size}`,
  mirror_accelerated_parity: () =>
    "-StorageTierFriendlyNames (Read-Host 'Tier for mirrors'), (Read-Host 'Tier for parity') -StorageTierSizes (Read-Host 'Size of the mirror'), (Read-Host 'Size of the rest')",
};

/** The name of the pool: `S2D on CLUSTER` unless somebody has changed it, and another one on Azure Local. */
const poolName =
  '(Get-CimInstance -Namespace root/Microsoft/Windows/Storage -ClassName MSFT_StoragePool | Where-Object { $_.IsClustered -and -not $_.IsPrimordial }).FriendlyName';

/** The command that creates a volume and adds it to the cluster. */
export function newVolume(disk: Disk, cluster: Cluster): string {
  const { size, shared_volume: isShared, storage, resiliency } = disk.values;
  const pool = cluster.storages.get(storage?.key);
  const layout = layouts[resiliency ?? (pool ? defaultResiliency(serversOf(cluster, pool)) : 'two_way_mirror')];
  const system = isShared ? 'CSVFS_ReFS' : 'ReFS';
  const sizeText = size === undefined ? '(Read-Host Size)' : writeSize(size);
  return `New-Volume -StoragePoolFriendlyName ${poolName} -FriendlyName ${literal(volumeName(disk))} -FileSystem ${system} ${layout(sizeText)}`;
}
