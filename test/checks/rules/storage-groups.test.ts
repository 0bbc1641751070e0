import { base, testPlaces, vm1, vm2, type Row } from './places';
import { fabric, goodGroup } from '../support';

/** Returns two disks. The second is mounted in a folder of the first. */
const mounted = (volume: string): string => `${fabric}disk LUN1 { storage = SAN1  volume "F:" }
disk LUN2 { storage = SAN1  volume ${volume} }
`;

const folder = '"F:\\Mounts\\M"';

/** A group with both disks, and a virtual machine on the mounted one. */
const together = goodGroup('VM2', 'LUN2', 'F:\\Mounts\\M').replace(
  '  physical_disk LUN2\n',
  '  physical_disk LUN1\n  physical_disk LUN2 { depends_on = LUN1 }\n',
);

const rows: readonly Row[] = [
  { code: 'storage/mount-point-group', what: 'both in one group', text: mounted(folder) + together },
  {
    code: 'storage/mount-point-group',
    what: 'in two groups',
    text: `${mounted(`«${folder}»`)}${vm1}${goodGroup('VM2', 'LUN2', 'F:\\Mounts\\M')}`,
    says: ['Mount point F:\\Mounts\\M joins disks that move separately: LUN1 in role VM1, and LUN2 in role VM2.'],
  },
  {
    code: 'storage/mount-point-group',
    what: 'the host disk is in Available Storage',
    text: `${mounted(`«${folder}»`)}${goodGroup('VM2', 'LUN2', 'F:\\Mounts\\M')}`,
    says: [
      'Mount point F:\\Mounts\\M joins disks that move separately: LUN1 in Available Storage, and LUN2 in role VM2.',
    ],
  },
  {
    code: 'storage/mount-point-group',
    what: 'not if both are in Available Storage, or on one disk',
    text: `${fabric}disk A { storage = SAN1  volume "F:"  volume "F:\\M" }
disk B { storage = SAN1  volume "G:" }
disk C { storage = SAN1  volume "G:\\M" }
`,
  },
  {
    code: 'storage/mount-point-group',
    what: 'not if both groups have files on one of the disks, which has a rule of its own',
    text: `${mounted(folder)}${vm1}${goodGroup('VM2', 'LUN2', 'F:\\Mounts\\M').replace('vhd "F:\\Mounts\\M\\VM2\\os.vhd"', 'vhd "F:\\VM2\\os.vhd"')}`,
    besides: 'storage/shared-disk-groups',
  },
  {
    code: 'storage/mount-point-group',
    what: 'not if the resource of the host disk has a syntax error',
    text: `${mounted(folder)}${together.replace('physical_disk LUN1', 'physical_dsk LUN1')}`,
    besides: 'language/unknown-block',
  },
  {
    code: 'storage/mount-point-group',
    what: 'not for Cluster Shared Volumes, whose folder exists on every node',
    text: `${fabric.replace('2008', '2022')}disk CSV { storage = SAN1  shared_volume = true  volume "C:\\ClusterStorage\\Volume1" }\n`,
  },

  {
    code: 'storage/mount-point-unclustered',
    what: 'a folder on a local drive',
    text: `${mounted('«"C:\\Mounts\\M"»')}${goodGroup('VM2', 'LUN2', 'C:\\Mounts\\M')}`,
    says: ['C:\\Mounts\\M is a folder on C:, a local drive of each node, so it does not move with disk LUN2.'],
  },
  {
    code: 'storage/mount-point-unclustered',
    what: 'a folder on an unclustered disk',
    text: `${mounted(`«${folder}»`).replace('SAN1  volume "F:"', 'SAN1  clustered = false  volume "F:"')}${goodGroup('VM2', 'LUN2', 'F:\\Mounts\\M')}`,
    says: ['disk LUN1, which is not clustered'],
  },
  {
    code: 'storage/mount-point-unclustered',
    what: 'an unclustered disk in a folder of a clustered one, also with files',
    text: `${mounted(`«${folder}»`).replace('SAN1  volume «', 'SAN1  clustered = false  volume «')}${vm1.replace('vhd "F:\\VM1', 'vhd "F:\\Mounts\\M')}`,
    says: ['its own disk LUN2 is not clustered'],
  },
  {
    code: 'storage/mount-point-unclustered',
    what: 'not after a misspelled shared_volume, which has its own error',
    besides: 'language/unknown-attribute',
    text: `${fabric}disk CSV { storage = SAN1  shared_volum = true  volume "C:\\ClusterStorage\\Volume1" }\n`,
  },
  {
    code: 'storage/mount-point-unclustered',
    what: 'not if neither is clustered',
    text: `${fabric}disk U { storage = SAN1  clustered = false  volume "U:"  volume "C:\\U" }\ndisk W { storage = SAN1  clustered = false  volume "U:\\W" }\n`,
  },

  {
    code: 'storage/mount-point-dependency',
    what: 'a mounted disk without a dependency on its host disk',
    text: mounted(folder) + together.replace('physical_disk LUN2 { depends_on = LUN1 }', '«physical_disk LUN2»'),
    says: ['LUN2 is mounted in a folder on disk LUN1'],
  },
  {
    code: 'storage/mount-point-dependency',
    what: 'not with an indirect or reversed dependency',
    text: `${fabric}disk A { storage = SAN1  volume "F:" }
disk B { storage = SAN1  volume "F:\\B" }
disk C { storage = SAN1  volume "F:\\C" }
group G { physical_disk A  physical_disk B { depends_on = A }  physical_disk C { depends_on = B } }
`,
  },

  { code: 'storage/moves-together', what: 'one virtual machine for each group', text: base + vm1 + vm2 },
  {
    code: 'storage/moves-together',
    what: 'two virtual machines in one group',
    text: `${base}${vm1
      .replace('group VM1', '«group VM1»')
      .replace(
        /}\n$/,
        '  virtual_machine_configuration C2 { path = "F:\\2.xml"  depends_on = LUN1 }\n  virtual_machine VM2 { memory = 1GB  configuration = C2  depends_on = C2 }\n}\n',
      )}`,
    says: ['VM1 and VM2 share role VM1'],
  },

  { code: 'storage/disk-in-two-groups', what: 'one resource for each disk', text: base + vm1 + vm2 },
  {
    code: 'storage/disk-in-two-groups',
    what: 'a second resource of any type in another group, and in the same group',
    text: `${base}${vm1.replace('physical_disk LUN1', 'physical_disk LUN1\n  physical_disk «lun1»')}${vm2.replace('physical_disk LUN2', 'physical_disk LUN2\n  physical_disk «LUN1»')}`,
    says: ['has two resources in role VM1', 'has resources in roles VM1 and VM2'],
  },
  {
    code: 'storage/disk-in-two-groups',
    what: 'the resource in the group without files on the disk, even if it comes first',
    text: `${base}${vm2.replace('physical_disk LUN2', 'physical_disk LUN2\n  physical_disk «LUN1»')}${vm1}`,
  },
  {
    code: 'storage/disk-in-two-groups',
    what: 'not if both groups have files on it, which has a rule of its own',
    text: `${base}${vm1}${vm2.replace('physical_disk LUN2', 'physical_disk LUN2\n  physical_disk LUN1').replace('vhd "G:', 'vhd "F:')}`,
    besides: 'storage/shared-disk-groups',
  },
];

testPlaces(rows);
