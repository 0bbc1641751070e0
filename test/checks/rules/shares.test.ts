import { base, good, machineOf, testPlaces, vm1, vm2, type Row } from './places';
import { fabric } from '../support';

const modern = fabric.replace('2008', '2022').replace(/^storage.*\n/m, '');

/** Returns a virtual machine with files in a folder of a declared file share. */
const onShare = (storage: string, root: string): string => `${modern}storage FS { kind = smb${storage} }
disk Share { storage = FS  volume "\\\\FS1\\VMs" }
group V {
  virtual_machine_configuration "V Configuration" { path = "${root}\\V\\V.xml" }
  virtual_machine V {
    memory        = 2GB
    configuration = "V Configuration"
    vhd "${root}\\V\\os.vhdx"
    depends_on    = "V Configuration"
  }
}
`;

const shares: readonly Row[] = [
  {
    code: 'storage/not-shared',
    what: 'a declared file share that a node cannot access, with different capitals',
    text: onShare('  nodes = «[HV-01]»', '\\\\fs1\\vms'),
    says: ['HV-02 has no path to storage FS, but can own V'],
  },
  { code: 'storage/not-shared', what: 'a file share that every node can access', text: onShare('', '\\\\FS1\\VMs') },
  {
    code: 'storage/not-shared',
    what: 'another share of the same server',
    text: onShare('  nodes = [HV-01]', '\\\\FS1\\VMs2'),
  },
  { code: 'language/unused', what: 'a file share with files is used', text: onShare('', '\\\\FS1\\VMs') },
  {
    code: 'language/unused',
    what: 'a file share without files is not used',
    text: onShare('', '\\\\FS1\\VMs2').replace('disk Share', '«disk Share»'),
  },
];

const folders: readonly Row[] = ['', ' ', 'X:\\', 'X:', 'C:\\Base\\'].map((parent) => ({
  code: 'storage/differencing-missing-parent',
  what: `a parent that is no file is one fault: '${parent}'`,
  text: machineOf(`${good}\n    vhd "F:\\child.vhd" { kind = differencing  parent = «"${parent}"» }`),
}));

const guestDisk = (kind: string, storage: string): string => `${base}${vm1}${vm2}storage SQL { kind = ${kind} }
disk Data { storage = SQL }
guest_cluster G {
  members = [VM1, VM2]
${storage}
  group Role { physical_disk Data }
}
`;

const guests: readonly Row[] = [
  {
    code: 'guest/storage-kind',
    what: 'the disk of one of its groups',
    text: guestDisk('fibre_channel', '').replace('physical_disk Data', 'physical_disk «Data»'),
    says: ['The nodes of G cannot share SQL'],
  },
  {
    code: 'guest/storage-kind',
    what: 'listed and used by a disk, reported once',
    text: guestDisk('fibre_channel', '  storage = [«SQL»]'),
  },
  { code: 'guest/storage-kind', what: 'a disk on iSCSI storage', text: guestDisk('iscsi', '') },
];

const dependencies: readonly Row[] = [
  {
    code: 'dependency/redundant',
    what: 'not the disk of a file share, although its file server depends on it',
    besides: 'storage/folder-unavailable',
    text: `${base}group FS {
  physical_disk LUN1
  ip_address IP
  network_name FS1 { depends_on = IP }
  file_server Files { depends_on = FS1 and LUN1 }
  file_share Data { path = "F:\\Data"  depends_on = Files and LUN1 }
  file_share Elsewhere { path = "C:\\Data"  depends_on = Files and «LUN1» }
}
`,
  },
];

testPlaces([...shares, ...folders, ...guests, ...dependencies]);
