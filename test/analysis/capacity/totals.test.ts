import { describe, expect, it } from 'vitest';
import { demandTotalsOf } from '../../../src/analysis/capacity/totals';
import { sizeUnits } from '../../../src/language/schema/units';
import { clusterOf } from '../../support/design';

const head = `cluster C { version = "2022"  quorum { witness = Witness } }
node A { memory = 64GB }
storage SAN
disk Witness { storage = SAN  size = 1GB }
disk Data { storage = SAN  size = 500GB  volume "F:" }
`;

const machine = (name: string, inner: string): string =>
  `group ${name} { virtual_machine ${name} { memory = 1GB  ${inner} } }\n`;

describe('the disk space of a design', () => {
  it.each<readonly [string, string, provisionedGb: number, inUseGb: number | undefined]>([
    ['leaves out a disk that nothing uses, and the witness', '', 0, undefined],
    ['counts the disk of another role whole', 'group FS { physical_disk Data  file_server FS }', 500, undefined],
    ['counts a pass-through disk whole', machine('V', 'passthrough_disk Data'), 500, undefined],
    [
      'counts the files of stopped virtual machines',
      machine('V', 'state = off  vhd "F:\\v.vhdx" { size = 40GB }'),
      40,
      undefined,
    ],
    [
      'counts a shared file once',
      ['V', 'W'].map((name) => machine(name, 'vhd "F:\\s.vhds" { size = 40GB }')).join(''),
      40,
      undefined,
    ],
    [
      'counts a file as full unless its use is known',
      machine('V', 'vhd "F:\\a.vhdx" { size = 40GB  used_size = 10GB }  vhd "F:\\b.vhdx" { size = 5GB }'),
      45,
      15,
    ],
    ['takes the use of a file without a size', machine('V', 'vhd "F:\\a.vhdx" { used_size = 10GB }'), 10, 10],
    ['never takes the size of a volume for that of its files', machine('V', 'vhd "F:\\a.vhdx"'), 0, undefined],
    [
      'nor for a configuration',
      'virtual_machine V { host = A  memory = 1GB  configuration_path = "F:\\V" }',
      0,
      undefined,
    ],
    [
      'leaves out a file without a size',
      machine('V', 'vhd "F:\\a.vhdx" { size = 40GB }  vhd "F:\\b.vhdx"'),
      40,
      undefined,
    ],
  ])('%s', (_, machines, provisionedGb, inUseGb) => {
    expect(demandTotalsOf(clusterOf(head + machines))).toMatchObject({
      provisioned: provisionedGb * sizeUnits.GB,
      inUse: inUseGb && inUseGb * sizeUnits.GB,
    });
  });
});

describe('the storage to buy', () => {
  const sites = `site E\nsite W\nstorage SE { site = E }\nstorage SW { site = W }\n`;
  const onDisk = (inDisk: string): string =>
    `${sites}disk D { ${inDisk}  volume "G:" }\n${machine('V', 'vhd "G:\\v.vhdx" { size = 79GB }')}`;
  const onShare = `site E\nstorage NAS { kind = smb  site = E }\n${machine('V', String.raw`vhd "\\NAS\s\v.vhdx" { size = 79GB }`)}`;

  it.each<readonly [string, string, growth: number, toBuyGb: number, sites: string]>([
    ['keeps the free space', onDisk('storage = SAN'), 0, 100, ''],
    ['grows', onDisk('storage = SE'), 50, 150, 'E 150'],
    ['has each replica', onDisk('storage = SE  replica SW'), 0, 200, 'E 100, W 100'],
    ['has a replica without a site', onDisk('storage = SE  replica SAN'), 0, 200, 'E 100'],
    ['is in the site of a share', onShare, 0, 100, 'E 100'],
    ['grows a pass-through disk, without free space', machine('V', 'passthrough_disk Data'), 50, 750, ''],
    ['grows the disk of another role', 'group FS { physical_disk Data  file_server FS }', 100, 1000, ''],
  ])('%s', (_, blocks, growth, toBuyGb, inSites) => {
    const totals = demandTotalsOf(clusterOf(head + blocks), { growth, freeSpace: 20 });
    const said = totals.sites.map(({ site, toBuy }) => `${site} ${toBuy / sizeUnits.GB}`).join(', ');
    expect([totals.toBuy / sizeUnits.GB, said]).toEqual([toBuyGb, inSites]);
  });
});

it.each<readonly [string, dataGb: number, otherGb: number, declaredGb: number]>([
  ['', 41, 0, 500],
  ['state = saved', 41, 0, 500],
  ['state = off', 40, 0, 500],
  ['assigned_devices = ["GPU"]', 40, 0, 500],
  ['configuration = Files', 40, 1, 600],
])('saved memory is with the configuration: %j', (inner, ...expected) => {
  const cluster = clusterOf(`${head}disk Other { storage = SAN  size = 100GB  volume "G:" }
group V {
  ${expected[1] > 0 ? 'virtual_machine_configuration Files { path = "G:/V" }' : ''}
  virtual_machine V { memory = 1GB  ${inner}  vhd "F:/v.vhdx" { size = 40GB } }
}`);
  const { byDisk, declared } = demandTotalsOf(cluster);
  expect([byDisk.get('data'), byDisk.get('other'), declared].map((bytes = 0) => bytes / sizeUnits.GB)).toEqual(
    expected,
  );
});
