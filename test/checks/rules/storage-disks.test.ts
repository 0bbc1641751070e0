import { base, good, machineOf, testPlaces, vm1, vm2, type Row } from './places';
import { fabric, goodGroup } from '../support';

/** A virtual machine with the pass-through disk LUN4, which is a resource of its group. */
const handed = machineOf(`${good} and LUN4\n    passthrough_disk «LUN4»`).replace(
  'physical_disk LUN1',
  'physical_disk LUN1\n  physical_disk LUN4',
);
const handedRight = handed.replaceAll(/[«»]/g, '');

const csv = `${fabric.replace('2008', '2022')}disk CSV { storage = SAN1  shared_volume = true  volume "C:\\ClusterStorage\\Volume1" }
disk CSV2 { storage = SAN1  shared_volume = true  volume "C:\\ClusterStorage\\Volume2" }
`;

const sized = (kind: string, size = '100GB'): string =>
  base.replace('disk LUN1 { storage = SAN1', `disk LUN1 { storage = SAN1  size = ${size}`) +
  vm1.replace('{ size = 40GB }', `{ size = 60GB }\n    vhd "F:\\VM1\\data.vhd" { size = 50GB  ${kind} }`);

const pool = (resiliency: string, kind = 'storage_spaces_direct', servers = 2): string =>
  `cluster C { version = "2022"  tolerates = 0 }
${Array.from({ length: servers }, (_, index) => `node N${String(index)} { memory = 8GB }`).join('\n')}
storage Pool { kind = ${kind} }
disk Volume { storage = Pool  shared_volume = true  resiliency = ${resiliency} }\n`;
const resiliency = 'storage/resiliency-unsupported';

/** A pool with one server for each letter, which is its rack. */
const inRacks = (racks: string, version: string, disk: string): string =>
  `cluster C { version = "${version}"  tolerates = 0 }\nrack A\nrack B\nrack C
${Array.from(racks, (rack, index) => `node N${String(index)} { memory = 8GB  rack = ${rack} }`).join('\n')}
storage Pool { kind = storage_spaces_direct }
${disk}\n`;
const mirror = (resiliency: string): string => `disk V { storage = Pool  resiliency = ${resiliency} }`;
const fewRacks = 'storage/too-few-racks';

const rows: readonly Row[] = [
  {
    code: fewRacks,
    what: 'for a three-way mirror',
    text: inRacks('AABB', '2025', mirror('«three_way_mirror»')),
    says: ['in two racks. Windows will probably refuse to create it. Use four_copies'],
  },
  {
    code: fewRacks,
    what: 'for parity in three racks',
    text: inRacks('AABBC', '2022', mirror('«dual_parity»')),
    says: [['three racks', 'three_way_mirror']],
  },
  {
    code: fewRacks,
    what: 'for the default before 2025',
    text: inRacks('AAB', '2022', '«disk V» { storage = Pool }'),
    says: ['keep the server as its fault domain'],
  },
  { code: fewRacks, what: 'not for the default of 2025', text: inRacks('AABB', '2025', 'disk V { storage = Pool }') },
  { code: fewRacks, what: 'not for a two-way mirror', text: inRacks('AABB', '2022', mirror('two_way_mirror')) },
  { code: fewRacks, what: 'not in three racks', text: inRacks('ABC', '2025', mirror('three_way_mirror')) },
  { code: fewRacks, what: 'not in one rack', text: inRacks('AAA', '2022', mirror('three_way_mirror')) },

  {
    code: resiliency,
    what: 'for which there are too few servers',
    text: pool('«three_way_mirror»'),
    says: ['Volume cannot be a three_way_mirror in pool Pool: it requires at least 3 servers'],
  },
  { code: resiliency, what: 'without racks', text: pool('«four_copies»', undefined, 4).replace('2022', '2025') },
  { code: resiliency, what: 'on other storage', text: pool('«two_way_mirror»', 'iscsi'), says: ['has no effect'] },
  { code: resiliency, what: 'not if it is possible', text: pool('three_way_mirror', undefined, 3) },
  { code: resiliency, what: 'not without nodes', text: pool('three_way_mirror', undefined, 0) },

  {
    code: 'storage/differencing-missing-parent',
    what: 'with a parent, or not differencing',
    text: machineOf(`${good}\n    vhd "F:\\d.vhd" { kind = differencing  parent = "F:\\p.vhd" }`),
  },
  {
    code: 'storage/differencing-missing-parent',
    what: 'differencing because of defaults, without a parent',
    text: `defaults { vhd { kind = differencing } }\n${machineOf(good.replace('vhd "F:\\os.vhd"', '«vhd "F:\\os.vhd"»'))}`,
  },
  {
    code: 'storage/differencing-missing-parent',
    what: 'a parent that is not a file',
    text: machineOf(`${good}
    vhd "F:\\a.vhd" { kind = differencing  parent = «"F:\\Base\\"» }
    vhd "F:\\b.vhd" { kind = differencing  parent = «"F:"» }`),
    says: ["'F:\\Base\\' is not a file"],
  },
  {
    code: 'storage/differencing-missing-parent',
    what: 'not if the attribute is missing, which has a rule of its own',
    text: machineOf(`${good}\n    vhd "F:\\d.vhd" { kind = differencing }`),
    besides: 'language/missing-attribute',
  },

  {
    code: 'storage/differencing-cycle',
    what: 'a chain with an end',
    text: machineOf(`${good}
    vhd "F:\\a.vhd" { kind = differencing  parent = "F:\\b.vhd" }
    vhd "F:\\b.vhd" { kind = differencing  parent = "F:\\c.vhd" }`),
  },
  {
    code: 'storage/differencing-cycle',
    what: 'a circle of three, a disk that leads to it, and a disk that is its own parent',
    text: machineOf(`${good}
    vhd "F:\\x.vhd" { kind = differencing  parent = "F:\\a.vhd" }
    vhd "F:\\a.vhd" { kind = differencing  parent = «"F:\\b.vhd"» }
    vhd "F:\\b.vhd" { kind = differencing  parent = "F:\\C.vhd" }
    vhd "F:\\c.vhd" { kind = differencing  parent = "F:\\A.vhd" }
    vhd "F:\\y.vhd" { kind = differencing  parent = «"F:\\Y.vhd"» }`),
    says: ['F:\\a.vhd → F:\\b.vhd → F:\\c.vhd → F:\\a.vhd'],
  },
  {
    code: 'storage/differencing-cycle',
    what: 'a circle through two virtual machines, reported once',
    text: `${machineOf(`${good}\n    vhd "F:\\a.vhd" { parent = «"F:\\b.vhd"» }`)}virtual_machine X { memory = 1GB  vhd "F:\\b.vhd" { parent = "F:\\a.vhd" } }\n`,
  },

  { code: 'storage/passthrough-not-clustered', what: 'a resource of the group', text: handedRight },
  {
    code: 'storage/passthrough-not-clustered',
    what: 'in Available Storage, with and without a dependency',
    text: `${handed.replace('  physical_disk LUN4\n', '')}${vm2.replace('vhd "G:\\VM2\\os.vhd" { size = 40GB }', 'vhd "G:\\VM2\\os.vhd"\n    passthrough_disk «LUN3»')}`,
    says: ['Pass-through disk LUN4 does not move with VM1: it is in Available Storage, not in role VM1.', 'LUN3'],
  },
  {
    code: 'storage/passthrough-not-clustered',
    what: 'in another group',
    text: `${handed.replace('  physical_disk LUN4\n', '').replace(' and LUN4', '')}group Other { physical_disk LUN4 }\n`,
    says: ['in role Other, not in VM1'],
  },
  {
    code: 'storage/passthrough-not-clustered',
    what: 'not clustered, and the witness',
    text: handed
      .replace('  physical_disk LUN4\n', '')
      .replace(' and LUN4', '')
      .replace('disk LUN4 { storage = SAN1', 'disk LUN4 { storage = SAN1  clustered = false')
      .replace('passthrough_disk', 'passthrough_disk «LUN2»\n    passthrough_disk')
      .replace('tolerates = 0', 'tolerates = 0  quorum { model = node_and_disk_majority  witness = LUN2 }'),
    says: [
      'Pass-through disk LUN2 does not move with VM1: it is the witness.',
      'LUN4 does not move with VM1: it is not clustered',
    ],
    besides: 'quorum/witness-unsuitable',
  },
  {
    code: 'storage/passthrough-not-clustered',
    what: 'not outside any group, and not if the resource has a syntax error',
    text: `${handedRight.replace('physical_disk LUN4', 'fysical_disk LUN4')}virtual_machine X { memory = 1GB  passthrough_disk LUN3 }\n`,
    besides: 'language/unknown-block',
  },

  { code: 'storage/passthrough-shared', what: 'one virtual machine for each disk', text: handedRight },
  {
    code: 'storage/passthrough-shared',
    what: 'three virtual machines, one of them not clustered, reported once',
    text: `${handedRight}${vm2.replace('vhd "G:\\VM2\\os.vhd" { size = 40GB }', 'vhd "G:\\VM2\\os.vhd"\n    passthrough_disk «LUN4»')}virtual_machine X { memory = 1GB  passthrough_disk LUN4 }\n`,
    says: ['VM1, VM2 and X'],
  },

  {
    code: 'storage/passthrough-has-volume',
    what: 'a volume without files',
    text: handedRight.replace('disk LUN4 { storage = SAN1 }', 'disk LUN4 { storage = SAN1  volume "L:" }'),
  },
  {
    code: 'storage/passthrough-has-volume',
    what: 'a file of another group on it, reported once',
    text: `${handed.replace('disk LUN4 { storage = SAN1 }', 'disk LUN4 { storage = SAN1  volume "L:" }')}${vm2.replace('vhd "G:', 'vhd "L:')}`,
    says: ['L:\\VM2\\os.vhd cannot be opened: its disk LUN4 is a pass-through disk of VM1.'],
  },

  { code: 'storage/volume-overfull', what: 'enough space, or no declared size', text: sized('', '120GB') + vm2 },
  {
    code: 'storage/volume-overfull',
    what: 'fixed disks that exceed the size of the disk',
    text: sized('', '«100GB»'),
    says: ['need 110 GB, but it has only 100 GB'],
  },
  {
    code: 'storage/volume-overfull',
    what: 'dynamic disks that can exceed the size of the disk',
    text: sized('kind = dynamic', '«100GB»'),
    says: ['can grow to 110 GB'],
  },
  {
    code: 'storage/volume-overfull',
    what: 'a dynamic disk that already holds more than is left',
    text: sized('kind = dynamic  used_size = 45GB', '«100GB»'),
    says: ['need 105 GB, but it has only 100 GB'],
  },
  {
    code: 'storage/volume-overfull',
    what: 'the parent of a checkpoint takes space, too',
    text: `${sized('', '«120GB»')}virtual_machine X { memory = 1GB  vhd "F:\\x.avhd" { kind = differencing  parent = "F:\\x.vhd"  size = 10GB } }\n`,
    says: ['can grow to 130 GB'],
  },
  {
    code: 'storage/volume-overfull',
    what: 'a parent that is declared itself counts once',
    text: `${sized('', '120GB')}virtual_machine X { memory = 1GB  vhd "F:\\x.avhd" { kind = differencing  parent = "F:\\vm1\\os.vhd"  size = 10GB } }\n`,
  },
  {
    code: 'storage/volume-overfull',
    what: 'a file that two virtual machines use counts once',
    besides: 'storage/file-attached-twice',
    text: `${sized('', '120GB')}virtual_machine X { memory = 1GB  vhd "F:\\vm1\\OS.vhd" { size = 60GB } }\n`,
  },

  {
    code: 'storage/shared-volume-dependency',
    what: 'alone and next to other dependencies',
    text: `${csv}group V {
  virtual_machine_configuration C { path = "C:\\ClusterStorage\\Volume1\\V.vmcx"  depends_on = «CSV» }
  virtual_machine V { memory = 1GB  configuration = C  vhd "C:\\ClusterStorage\\Volume2\\os.vhdx"  depends_on = C and «CSV2» and «CSV» }
}
`,
    says: ['C needs no dependency on CSV: a Cluster Shared Volume is open on every node.'],
  },
  {
    code: 'storage/shared-volume-dependency',
    what: 'not for a disk of the group',
    text: base + vm1,
  },

  {
    code: 'storage/third-party-unsupported',
    what: 'a declared release, written in any way, or a built-in resource',
    text: `${fabric.replace('SAN1 {', 'SAN1 { kind = third_party ').replace('2008', '2008R2')}disk A { storage = SAN1 }\ndisk B { storage = SAN1 }
group G { storage_class A { supports = ["2008", "Windows Server 2008 R2"] }  physical_disk B }
`,
  },
  {
    code: 'storage/third-party-unsupported',
    what: 'another release, or none',
    text: `${fabric.replace('SAN1 {', 'SAN1 { kind = third_party ')}disk A { storage = SAN1 }\ndisk B { storage = SAN1 }
group G { storage_class A { supports = «["2008R2"]» }  «storage_class B» }
`,
    says: ['The third-party disk resource A is not declared to support Windows Server 2008.'],
  },

  {
    code: 'storage/shared-disk-groups',
    what: 'not if a clustered disk is the storage of a file share',
    text: `${fabric.replace('2008', '2022')}storage FS { kind = smb }\ndisk Share { storage = FS  volume "\\\\FS1\\VMs" }\n${goodGroup('V', 'Share', '\\\\FS1\\VMs').replace('  physical_disk Share\n', '').replace(' and Share', '').replace('  depends_on = Share }', ' }')}`,
  },
];

testPlaces(rows);
