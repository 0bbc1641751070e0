/** The steps of a build script for disks, and what it leaves to the administrator. */
import { isAtLeast } from '../../../language/schema/version';
import type { Cluster } from '../../../model/cluster';
import type { Disk } from '../../../model/elements';
import { isAssumed } from '../../../model/stated';
import { formatList } from '../../../util/text';
import { withKnownNames, type ScriptPart, type ScriptContext } from './parts';
import { isStorageSpace, volumeName } from './settings';
import { literal } from './text';

/** Disks that the script adds to the cluster. */
export function disksToAdd(script: ScriptContext): readonly Disk[] {
  const { cluster, missing } = script;
  const kindOf = ({ values }: Disk): string | undefined => cluster.storages.get(values.storage?.key)?.values.kind;
  const others = { smb: 'File shares', third_party: 'Disks of third-party storage' } as const;
  for (const [kind, what] of Object.entries(others)) {
    const names = cluster.disks.all.filter((disk) => kindOf(disk) === kind).map(({ name }) => name);
    if (names.length > 0) missing.push(`${what}: ${formatList(names)}.`);
  }
  if (cluster.storages.all.some(({ values }) => values.kind === 'storage_spaces_direct'))
    missing.push(
      'Storage Spaces Direct: enable it and create its volumes. The script stops for this after it has created the racks, and lists the commands.',
    );
  const disks = cluster.disks.all.filter((disk) => disk.values.clustered && !Object.hasOwn(others, kindOf(disk) ?? ''));
  if (disks.length > 0 && !isAtLeast(cluster.version, '2012'))
    missing.push('Disks: add them to the cluster with their names in the design. Get-Disk exists from 2012 on.');
  return withKnownNames(disks, (disk) => isAssumed(disk), 'Disks', script);
}

/** New disks have no volume yet. Disks that virtual machines use directly stay without one on the hosts. */
export function noteVolumes(disks: readonly Disk[], { cluster, missing }: ScriptContext): void {
  const direct = new Set(
    cluster.virtualMachines.all.flatMap(({ passthroughDisks }) => passthroughDisks.map(({ disk }) => disk.key)),
  );
  const formatted = disks.filter((disk) => !direct.has(disk.key) && !isStorageSpace(disk, cluster));
  if (formatted.length === 0) return;
  const drives = formatted.flatMap(({ name, values, volumes }) =>
    values.shared_volume ? [] : volumes.flatMap(({ path }) => (path ? [`${path.text} (${name})`] : [])),
  );
  const letters = drives.length > 0 ? ` Drive letters and mount points: ${formatList(drives)}.` : '';
  missing.push(`Volumes: initialize and format new disks first.${letters}`);
}

export function diskPart(disk: Disk, cluster: Cluster): ScriptPart {
  const path = disk.volumes[0]?.path?.text;
  const name = literal(disk.name);
  const shared = disk.values.shared_volume ? [`Add-SharedVolume ${name} ${literal(path ?? '')}`] : [];
  const add = isStorageSpace(disk, cluster)
    ? `Set-VolumeName ${name} ${literal(volumeName(disk))}`
    : `Add-Disk ${name}`;
  return { element: disk, lines: [add, ...shared] };
}
