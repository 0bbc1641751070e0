import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { removeTree } from '../../scripts/lib/file-tree.mjs';
import { buildScript } from '../../src/interchange/export/powershell/script';
import { designOf } from '../support/design';
import { hardwareOf } from './lab';
import { isInstalled, readText, runScript } from './powershell';

const text = `
cluster C { version = "2022" }
network LAN { subnet = "10.0.0.0/24" }
node A { memory = 64GB }
node B { memory = 64GB }
storage SAN { kind = iscsi }
disk "Disk 1" { storage = SAN  size = 1TB  shared_volume = true  volume "C:\\ClusterStorage\\V" }
disk "Disk 2" { storage = SAN  size = 2GB }
disk "Disk 3" { storage = SAN  size = 3GB }
disk "Disk 4" { storage = SAN  size = 4GB }
group WEB { owner = A  virtual_machine WEB { memory = 1GB  generation = 2  vhd "C:\\ClusterStorage\\V\\web.vhdx" { size = 1GB } } }
group ERP {
  owner = B
  virtual_machine APP { memory = 1GB  possible_owners = [B]  vhd "C:\\ClusterStorage\\V\\app.vhdx" { size = 1GB } }
  virtual_machine DB { memory = 1GB  vhd "C:\\ClusterStorage\\V\\db.vhdx" { size = 1GB } }
}
group FILES {
  owner = A
  preferred_owners = [A, B]
  auto_failback = true
  physical_disk "Disk 3"
  ip_address IP { address = "10.0.0.9"  network = LAN  possible_owners = [A] }
}
group PRINT { owner = B  generic_service Spooler { service_name = "Spooler"  possible_owners = [B] } }
`;

interface Result {
  readonly Error: string | null;
  /** The steps that `-WhatIf` lists, and those of the run that follows. */
  readonly Planned: readonly string[];
  readonly Run: readonly string[];
  /** The warnings of `-WhatIf`, and those of the run. */
  readonly Foreseen: readonly string[];
  readonly Warnings: readonly string[];
  readonly Machines: readonly string[];
}

const find = (name: string): string => `($Lab.Machines | Where-Object { $_.Name -eq '${name}' })`;
const usual = ['WEB on A', 'APP on B', 'DB on B'];

const web = 'C:\\ClusterStorage\\V\\web.vhdx';
const rename = 'Rename that virtual machine, or correct the design';
const unanswered = 'was not found, but B did not answer. Start these nodes';
const missing = (name: string, line: number, why: string): string =>
  `test.hacluster:${line} - virtual machine ${name} ${why}, then run the script again`;
const misplaced = (group: string): string =>
  `resource Disk 3 is in group ${group}, not in FILES. Move it yourself, or correct the design (test.hacluster:17)`;
const renamed = (disk: number): string =>
  `the disk ID${disk} for Disk ${disk} is in the cluster already, as Gold. Rename it, or correct the design`;

/** What happened in the cluster since it was built, and what the next run of the script says, does and leaves. */
const cases: readonly (readonly [string, change: string, Partial<Result>])[] = [
  ['nothing', '', {}],
  [
    'a virtual machine was deleted',
    `Get-ClusterGroup -Name WEB | Remove-WithMachine`,
    {
      Run: ['Create virtual machine WEB', 'Add virtual machine WEB to the cluster, group WEB'],
      Machines: ['APP on B', 'DB on B', 'WEB on A'],
    },
  ],
  [
    'a virtual machine moved to a node that was added',
    `$Lab.Hosts['New'] = $Lab.Hosts['A']; Add-ClusterNode -Name New; ${find('WEB')}.ComputerName = 'New'`,
    { Machines: ['WEB on New', 'APP on B', 'DB on B'] },
  ],
  [
    'a virtual machine was renamed',
    `${find('WEB')}.Name = 'SHOP'`,
    {
      Warnings: [missing('WEB', 11, `was not found, but SHOP on A has its disk ${web}. ${rename}`)],
      Machines: ['SHOP on A', 'APP on B', 'DB on B'],
    },
  ],
  [
    'a virtual machine was renamed, and has a checkpoint',
    `${find('WEB')} | ForEach-Object { $_.Name = 'SHOP'; $_.HardDrives[0].Path = '${web.replace('.vhdx', '_0A1B2C3D-0000-4000-8000-00000000000F.avhdx')}' }; Get-ClusterGroup -Name WEB | ForEach-Object { $_.Name = 'SHOP' }`,
    {
      Warnings: [missing('WEB', 11, `was not found, but SHOP on A has its disk ${web}. ${rename}`)],
      Machines: ['SHOP on A', 'APP on B', 'DB on B'],
    },
  ],
  [
    'a virtual machine was renamed, and its disk moved',
    `${find('DB')} | ForEach-Object { $_.Name = 'SQL'; $_.HardDrives = @() }`,
    {
      Warnings: [missing('DB', 12, `was not found, but group ERP has SQL. ${rename}`)],
      Machines: ['WEB on A', 'APP on B', 'SQL on B'],
    },
  ],
  [
    'a group was stopped with the configuration of its virtual machine',
    `Get-ClusterGroup -Name WEB | Get-ClusterResource | Stop-ClusterResource`,
    {
      Warnings: [
        missing(
          'WEB',
          11,
          'is not on any node, but the cluster has Virtual Machine WEB in group WEB. Start the configuration of that virtual machine',
        ),
      ],
    },
  ],
  [
    'a virtual machine was deleted while a node is down',
    `Get-ClusterGroup -Name WEB | Remove-WithMachine; $Lab.Down = 'B'`,
    {
      Warnings: [missing('WEB', 11, unanswered), ...['APP', 'DB'].map((name) => missing(name, 12, unanswered))],
      Machines: ['APP on B', 'DB on B'],
    },
  ],
  [
    'a virtual machine with the same name was created',
    `[void] (New-VM -ComputerName B -Name WEB -Path C:\\VMs -NoVHD)`,
    {
      Warnings: [
        'test.hacluster:11 - virtual machine WEB exists on A and B. Rename all but the right one, then run the script again',
      ],
      Machines: [...usual, 'WEB on B'],
    },
  ],
  [
    'a role was stopped',
    `Get-ClusterGroup -Name FILES | ForEach-Object { $_.State = 'Offline' }`,
    {
      Warnings: ['test.hacluster:17 - group FILES is offline. If it should run, start it with Start-ClusterGroup'],
    },
  ],
  [
    'a running role moved to a node that it must not use, and its owners were changed',
    `(Get-ClusterResource -Name IP).Owners = @(); Get-ClusterGroup -Name FILES | Move-ClusterGroup -Node B`,
    {
      Warnings: [
        'test.hacluster:17 - the possible owners of IP are not set, because it runs on B. Move group FILES to A when it may be interrupted, then run the script again',
      ],
    },
  ],
  [
    'a virtual machine moved to a node that it must not use, and its owners were changed',
    `(Get-ClusterResource -Name 'Virtual Machine APP').Owners = @(); Get-ClusterGroup -Name ERP | Move-ClusterGroup -Node A`,
    { Run: ['Move group ERP to B by live migration', 'Resource Virtual Machine APP - owners B'] },
  ],
  ...[`${find('DB')}.TpmEnabled = $true`, `${find('APP')}.Devices = @('GPU')`, "$Lab.Unreadable = @('APP')"].map(
    (tie): (typeof cases)[number] => [
      `such a virtual machine can be tied to that node: ${tie}`,
      `(Get-ClusterResource -Name 'Virtual Machine APP').Owners = @(); Get-ClusterGroup -Name ERP | Move-ClusterGroup -Node A; ${tie}`,
      {
        Warnings: [
          expect.stringContaining('a virtual TPM or a device can tie it to A. Move group ERP to B when') as string,
        ],
      },
    ],
  ),
  [
    'a running role moved to another node, but its owners are as designed',
    `Get-ClusterGroup -Name FILES | Move-ClusterGroup -Node B`,
    {},
  ],
  [
    'a disk was put into another running role',
    `(Get-ClusterResource -Name 'Disk 3').OwnerGroup = Get-ClusterGroup -Name PRINT`,
    { Error: misplaced('PRINT') },
  ],
  [
    'a virtual machine was put into another group',
    `Get-ClusterResource -VMId ${find('DB')}.Id | ForEach-Object { $_.OwnerGroup = Get-ClusterGroup -Name WEB }`,
    {
      Warnings: [
        'test.hacluster:12 - virtual machine DB is in group WEB, not in ERP. Move it yourself, or correct the design, then run the script again',
      ],
    },
  ],
  [
    'the group of a virtual machine was renamed',
    `(Get-ClusterGroup -Name WEB).Name = 'Shop'`,
    { Run: ['Rename group Shop to WEB'] },
  ],
  [
    'the folder of a volume was renamed',
    `Rename-Item -LiteralPath 'C:\\ClusterStorage\\V' -NewName 'W'; $Lab.Files = 'C:\\ClusterStorage\\W\\shares'`,
    {
      Warnings: [
        'test.hacluster:7 - the folder C:\\ClusterStorage\\W is not renamed to C:\\ClusterStorage\\V, because it has files. Correct the design: until then, no virtual machines are created',
      ],
    },
  ],
  [
    'the folder of a volume was renamed, and a node does not say which virtual machines it has',
    `Rename-Item -LiteralPath 'C:\\ClusterStorage\\V' -NewName 'W'; $Lab.Files = 'C:\\ClusterStorage\\W\\shares'; $Lab.Down = 'B'`,
    {
      Warnings: expect.arrayContaining([
        expect.stringContaining('the folder C:\\ClusterStorage\\W is not renamed'),
      ]) as string[],
    },
  ],
  ['a running role was renamed', `(Get-ClusterGroup -Name FILES).Name = 'Shares'`, { Error: misplaced('Shares') }],
  [
    'a disk was removed, and another one chosen for it',
    `[void] $Lab.Resources.Remove((Get-ClusterResource -Name 'Disk 2')); $build.Disk.Remove('Disk 99'); $build.Disk['Disk 2'] = 'ID99'; $Lab.Disks[-1].Size = 50GB`,
    {
      Error: 'the disk ID99 for Disk 2 has 50 GB, but 2 GB in the design. Choose another one, or correct the design',
    },
  ],
  ['a disk was renamed', `(Get-ClusterResource -Name 'Disk 2').Name = 'Gold'`, { Error: renamed(2) }],
  ['a Cluster Shared Volume was renamed', `(Get-ClusterResource -Name 'Disk 1').Name = 'Gold'`, { Error: renamed(1) }],
];

const folder = mkdtempSync(path.join(tmpdir(), 'hacluster-reruns-'));
afterAll(() => {
  removeTree(folder);
});

describe.runIf(isInstalled)('a build script that runs again after', () => {
  beforeAll(() => {
    const design = designOf(text);
    writeFileSync(
      path.join(folder, 'build.ps1'),
      buildScript(design).text.replace('#Requires -RunAsAdministrator', ''),
    );
    writeFileSync(path.join(folder, 'lab.json'), JSON.stringify(hardwareOf(design.cluster)));
    cases.forEach(([, change], index) => {
      writeFileSync(path.join(folder, `${index}.change.ps1`), change);
    });
    const { status, stderr } = runScript('reruns.ps1', folder);
    expect([status, stderr]).toEqual([0, '']);
  }, 300_000);

  it.each(cases.map(([name, , expected], index) => [name, index, expected] as const))('%s', (_, index, expected) => {
    const result = JSON.parse(readText(folder, `${index}.change.ps1.json`)) as Result;
    expect(result).toMatchObject({ Error: null, Warnings: [], Run: [], Machines: usual, ...expected });
    if (result.Error === null) expect([result.Planned, result.Foreseen]).toEqual([result.Run, result.Warnings]);
    else expect(result.Foreseen).toContain(`A run stops here: ${result.Error}`);
  });
});
