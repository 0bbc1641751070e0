import { writeSize } from '../../language/schema/units';
import type { Cluster } from '../../model/cluster';
import type { Disk } from '../../model/elements';
import { isSpace, newVolume, volumeName } from '../export/powershell/spaces';
import { literal } from '../export/powershell/text';

/** Disks that the cmdlets cannot add. */
const others: Readonly<Record<string, string>> = {
  smb: '# Create the file share on its server: it is not a disk of the cluster.',
  third_party: '# Add the disk with the software of its storage: Windows has no command for it.',
};

/** Makes `$disk` a Cluster Shared Volume with the folder in the design. It has no files yet, so it can be renamed. */
function share(name: string, folder: string | undefined): readonly string[] {
  return [
    '$disk | Add-ClusterSharedVolume',
    ...(folder === undefined
      ? []
      : [
          `$folder = @((Get-ClusterSharedVolume | Where-Object Name -eq ${name}).SharedVolumeInfo)[0].FriendlyVolumeName`,
          `if ($folder -ne ${literal(folder)}) { Rename-Item -LiteralPath $folder -NewName ${literal(folder.split('\\').at(-1) ?? '')} }`,
        ]),
  ];
}

/** Adds a disk to the cluster. Only the administrator knows which one it is, so the command lists those that are free. */
export function newDisk(disk: Disk, design: Cluster): string {
  const { size, storage, shared_volume: isShared } = disk.values;
  const byHand = others[design.storages.get(storage?.key)?.values.kind ?? ''];
  if (byHand !== undefined) return byHand;
  const name = literal(disk.name);
  const sizeText = size === undefined ? '' : `, ${writeSize(size)}`;
  const folder = disk.volumes[0]?.path?.text;
  const create = isSpace(disk, design)
    ? [
        '$before = @(Get-ClusterResource; Get-ClusterSharedVolume).Name',
        newVolume(disk, design),
        `$disk = @(Get-ClusterResource; Get-ClusterSharedVolume) | Where-Object { $before -notcontains $_.Name -and $_.Name.EndsWith(${literal(` (${volumeName(disk)})`)}) } | Select-Object -First 1`,
      ]
    : [
        'Get-ClusterAvailableDisk | Format-Table Name, Number, Size | Out-Host',
        `$number = Read-Host ${literal(`Number of the disk for ${disk.name}${sizeText}`)}`,
        '$disk = Get-ClusterAvailableDisk | Where-Object Number -eq $number | Add-ClusterDisk',
        "if (-not $disk) { throw 'No free disk has this number.' }",
      ];
  return [
    `if (@(Get-ClusterResource; Get-ClusterSharedVolume).Name -notcontains ${name}) {`,
    ...[...create, `$disk.Name = ${name}`, ...(isShared && !isSpace(disk, design) ? share(name, folder) : [])].map(
      (line) => `    ${line}`,
    ),
    '}',
  ].join('\n');
}
