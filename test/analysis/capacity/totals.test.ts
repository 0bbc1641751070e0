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
  it.each<readonly [string, string, provisionedGb: number, inUseGb: number | undefined, uncounted: number]>([
    ['leaves out a disk that nothing uses, and the witness', '', 0, undefined, 0],
    ['counts the disk of another role whole', 'group FS { physical_disk Data  file_server FS }', 500, undefined, 0],
    ['counts a pass-through disk whole', machine('V', 'passthrough_disk Data'), 500, undefined, 0],
    [
      'counts the files of stopped virtual machines',
      machine('V', 'state = off  vhd "F:\\v.vhdx" { size = 40GB }'),
      40,
      undefined,
      0,
    ],
    [
      'counts a shared file once',
      ['V', 'W'].map((name) => machine(name, 'vhd "F:\\s.vhds" { size = 40GB }')).join(''),
      40,
      undefined,
      0,
    ],
    [
      'counts a file as full unless its use is known',
      machine('V', 'vhd "F:\\a.vhdx" { size = 40GB  used_size = 10GB }  vhd "F:\\b.vhdx" { size = 5GB }'),
      45,
      15,
      0,
    ],
    ['takes the use of a file without a size', machine('V', 'vhd "F:\\a.vhdx" { used_size = 10GB }'), 10, 10, 0],
    ['never takes the size of a volume for that of its files', machine('V', 'vhd "F:\\a.vhdx"'), 0, undefined, 1],
    [
      'nor for a configuration',
      'virtual_machine V { host = A  memory = 1GB  configuration_path = "F:\\V" }',
      0,
      undefined,
      0,
    ],
    [
      'reports a file that it cannot count',
      machine('V', 'vhd "F:\\a.vhdx" { size = 40GB }  vhd "F:\\b.vhdx"'),
      40,
      undefined,
      1,
    ],
  ])('%s', (_, machines, provisionedGb, inUseGb, uncounted) => {
    expect(demandTotalsOf(clusterOf(head + machines))).toMatchObject({
      provisioned: provisionedGb * sizeUnits.GB,
      inUse: inUseGb && inUseGb * sizeUnits.GB,
      uncounted,
    });
  });
});
