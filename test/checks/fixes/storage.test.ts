import { testFixes, type Row } from './rows';
import { disks, fabric, goodGroup } from '../support';

const base = fabric + disks;
const vm1 = goodGroup('VM1', 'LUN1', 'F:');

/** Two disks. The second is mounted in a folder of the first. */
const mounted = `${fabric}disk LUN1 { storage = SAN1  volume "F:" }\ndisk LUN2 { storage = SAN1  volume "F:\\M" }\n`;
const onMount = goodGroup('VM2', 'LUN2', 'F:\\M');

/** Returns the configuration and virtual machine blocks of a group. */
const inner = (name: string, disk: string, drive: string): string =>
  goodGroup(name, disk, drive).split('\n').slice(3, -2).join('\n');

const csv = `${fabric.replace('2008', '2022')}disk CSV { storage = SAN1  shared_volume = true  volume "C:\\ClusterStorage\\Volume1" }\n`;
const onShared = (configuration: string, machine: string): string => `group V {
  virtual_machine_configuration C { path = "C:\\ClusterStorage\\Volume1\\V.vmcx"${configuration} }
  virtual_machine V {
    memory = 1GB
    configuration = C
    vhd "C:\\ClusterStorage\\Volume1\\os.vhdx"
    depends_on = ${machine} # first
  }
}
`;

const pool = (kind: string, disk: string): string =>
  `cluster C { version = "2022" }\nnode A { memory = 8GB }\nnode B { memory = 8GB }\nstorage S { kind = ${kind} }\ndisk V { storage = S${disk} }\n`;

const rows: readonly Row[] = [
  {
    code: 'storage/resiliency-unsupported',
    what: 'uses the default of the pool',
    title: 'Use',
    before: pool('storage_spaces_direct', '  resiliency = dual_parity'),
    after: pool('storage_spaces_direct', '  resiliency = two_way_mirror'),
  },
  {
    code: 'storage/resiliency-unsupported',
    what: 'removes the setting from other storage',
    title: 'Remove resiliency',
    before: pool('sas', '  resiliency = dual_parity'),
    after: pool('sas', ''),
  },
  {
    code: 'storage/path-not-clustered',
    what: 'uses the same folder on a volume of the group',
    title: 'Use F:',
    before: base + vm1.replace('F:\\VM1\\os.vhd', 'C:\\VMs\\os.vhd'),
    after: base + vm1.replace('F:\\VM1\\os.vhd', 'F:\\VMs\\os.vhd'),
  },
  {
    code: 'storage/path-not-clustered',
    what: 'uses a Cluster Shared Volume, and the managed GUID of a volume without a letter',
    title: 'Use \\\\?\\Volume{ab}',
    before: `${fabric}disk D { storage = SAN1  volume { guid = "{ab}" } }\n${goodGroup('VM1', 'D', '\\\\?\\Volume{ab}').replace('\\\\?\\Volume{ab}\\VM1\\os', 'C:\\os')}`,
    after: `${fabric}disk D { storage = SAN1  volume { guid = "{ab}" } }\n${goodGroup('VM1', 'D', '\\\\?\\Volume{ab}').replace('{ab}\\VM1\\os', '{ab}\\os')}`,
  },
  {
    code: 'storage/path-not-clustered',
    what: 'adds the disk to the cluster',
    title: 'Add disk LUN1 to the cluster',
    before: `${base.replace('disk LUN1 { storage = SAN1', 'disk LUN1 { storage = SAN1  clustered = false /* yet */')}${vm1}`,
    after: `${base.replace('disk LUN1 { storage = SAN1', 'disk LUN1 { storage = SAN1  clustered = true /* yet */')}${vm1}`,
  },
  {
    code: 'storage/unknown-volume',
    what: 'declares the volume on a disk of the group without volumes',
    title: 'Declare F: on disk LUN1',
    before: `${base.replace('{ storage = SAN1  volume "F:" }', '{ storage = SAN1 } # big')}${vm1}`,
    after: `${base.replace('{ storage = SAN1  volume "F:" }', '{ storage = SAN1  volume "F:" } # big')}${vm1}`,
  },
  {
    code: 'storage/unknown-volume',
    what: 'uses the existing disk of the group, for every path',
    title: 'Change to F: on disk LUN1',
    before: `${base}${vm1.replaceAll('F:', 'X:')}`,
    after: `${base}${vm1}`,
  },
  {
    code: 'storage/unknown-volume',
    what: 'declares a new disk above the group',
    title: 'Declare a disk with X:',
    before: `${base}# loose\nvirtual_machine X { memory = 1GB  vhd "X:\\x.vhd" }\n`,
    after: `${base}# loose\ndisk Disk1 {\n  storage = SAN1\n  volume "X:"\n}\nvirtual_machine X { memory = 1GB  vhd "X:\\x.vhd" }\n`,
  },
  {
    code: 'storage/unknown-volume',
    what: 'uses the GUID of a disk of the group',
    title: 'Change to GUID',
    before: `${fabric}disk D { storage = SAN1  volume { guid = "{abc1}" } }\n${goodGroup('VM1', 'D', '\\\\?\\Volume{abc1}').replace('{abc1}\\VM1\\os', '{abd1}\\VM1\\os')}`,
    after: `${fabric}disk D { storage = SAN1  volume { guid = "{abc1}" } }\n${goodGroup('VM1', 'D', '\\\\?\\Volume{abc1}')}`,
  },
  {
    code: 'storage/mount-point-group',
    what: 'merges the groups, keeps comments, and adds the dependency that becomes possible',
    title: 'Merge',
    before: `${mounted}${vm1}# data\n${onMount.replace('physical_disk LUN2', 'physical_disk LUN2 # mounted')}`,
    after: `${mounted}${vm1.replace(/}\n$/, '')}  # data
  physical_disk LUN2 { depends_on = LUN1 } # mounted
${onMount.split('\n').slice(3, -2).join('\n')}
}
`,
  },
  {
    code: 'storage/mount-point-group',
    what: 'adds a host disk from Available Storage',
    before: mounted + onMount,
    after: mounted + onMount.replace('physical_disk LUN2\n', 'physical_disk LUN2\n  physical_disk LUN1\n'),
  },
  {
    code: 'storage/mount-point-unclustered',
    what: 'adds the host disk to the cluster',
    title: 'Add disk LUN1 to the cluster',
    before: `${mounted.replace('SAN1  volume "F:"', 'SAN1  clustered = false  volume "F:"')}group G { physical_disk LUN2 }\n`,
    after: `${mounted.replace('SAN1  volume "F:"', 'SAN1  clustered = true  volume "F:"')}group G { physical_disk LUN2 }\n`,
    brings: 'storage/mount-point-group',
  },
  {
    code: 'storage/moves-together',
    what: 'moves an independent virtual machine with its disk and comments into a group',
    title: 'Move VM2 into a role of its own',
    before: `${base}group Both {
  owner = HV-01 # home
  physical_disk LUN1
  physical_disk LUN2 # for VM2
${inner('VM1', 'LUN1', 'F:')}
  # second
${inner('VM2', 'LUN2', 'G:')}
} // end
`,
    after: `${base}group Both {
  owner = HV-01 # home
  physical_disk LUN1
${inner('VM1', 'LUN1', 'F:')}
} // end

group VM2 {
  owner = HV-01
  physical_disk LUN2 # for VM2
  # second
${inner('VM2', 'LUN2', 'G:')}
}
`,
  },
  {
    code: 'storage/mount-point-dependency',
    what: 'adds a block to a resource without one',
    before: `${mounted}group G {\n  physical_disk LUN1\n  physical_disk LUN2 # mounted\n}\n`,
    after: `${mounted}group G {\n  physical_disk LUN1\n  physical_disk LUN2 { depends_on = LUN1 } # mounted\n}\n`,
  },
  {
    code: 'storage/shared-disk-groups',
    what: 'removes one of two resources of the disk and keeps its comment',
    title: 'Merge',
    before: `${base}${vm1}${goodGroup('VM2', 'LUN1', 'F:').replace('physical_disk LUN1', 'physical_disk LUN1 { /* as well */ }')}`,
    after: `${base}${vm1.replace(/}\n$/, '')}  /* as well */
${goodGroup('VM2', 'LUN1', 'F:').split('\n').slice(3, -2).join('\n')}
}
`,
  },
  {
    code: 'storage/passthrough-not-clustered',
    what: 'adds the resource and the dependency on it',
    before: base + vm1.replace('{ size = 40GB }', '\n    passthrough_disk LUN4 # raw'),
    after:
      base +
      vm1
        .replace('{ size = 40GB }', '\n    passthrough_disk LUN4 # raw')
        .replace('physical_disk LUN1', 'physical_disk LUN1\n  physical_disk LUN4')
        .replace('and LUN1\n', 'and LUN1 and LUN4\n'),
  },
  {
    code: 'storage/passthrough-not-clustered',
    what: 'adds only the resource if the dependency exists',
    before:
      base + vm1.replace('{ size = 40GB }', '\n    passthrough_disk LUN4').replace('and LUN1\n', 'and LUN1 and LUN4\n'),
    after:
      base +
      vm1
        .replace('{ size = 40GB }', '\n    passthrough_disk LUN4')
        .replace('physical_disk LUN1', 'physical_disk LUN1\n  physical_disk LUN4')
        .replace('and LUN1\n', 'and LUN1 and LUN4\n'),
  },
  {
    code: 'storage/passthrough-not-clustered',
    what: 'adds the disk to the cluster first',
    title: 'Add disk LUN4 to the cluster and',
    before: `${base.replace('disk LUN4 { storage = SAN1', 'disk LUN4 { storage = SAN1  clustered = false')}${vm1.replace('{ size = 40GB }', '\n    passthrough_disk LUN4')}`,
    after: `${base.replace('disk LUN4 { storage = SAN1', 'disk LUN4 { storage = SAN1  clustered = true')}${vm1
      .replace('{ size = 40GB }', '\n    passthrough_disk LUN4')
      .replace('physical_disk LUN1', 'physical_disk LUN1\n  physical_disk LUN4')
      .replace('and LUN1\n', 'and LUN1 and LUN4\n')}`,
  },
  {
    code: 'storage/shared-volume-dependency',
    what: 'removes the whole attribute if it contains nothing else',
    before: csv + onShared('  depends_on = CSV', 'C'),
    after: csv + onShared('', 'C'),
  },
  {
    code: 'storage/shared-volume-dependency',
    what: 'removes the dependency with its operator',
    before: csv + onShared('', 'CSV and C'),
    after: csv + onShared('', 'C'),
  },
  {
    code: 'storage/shared-volume-dependency',
    what: 'writes a path in place of the only dependency',
    before: `${csv}group G { resource R { depends_on = CSV } }`,
    after: `${csv}group G { resource R { path = "C:\\ClusterStorage\\Volume1" } }`,
  },
  {
    code: 'storage/shared-volume-dependency',
    what: 'writes a path beside other dependencies',
    before: `${csv}group G { generic_service S  resource R { depends_on = S and CSV } }`,
    after: `${csv}group G { generic_service S  resource R { depends_on = S  path = "C:\\ClusterStorage\\Volume1" } }`,
  },
  {
    code: 'storage/shared-volume-dependency',
    what: 'is not preferred if nothing else says that the role needs the volume',
    title: 'Remove CSV',
    before: `${csv}group G { generic_service S { service_name = "s"  depends_on = CSV } }`,
    after: `${csv}group G { generic_service S { service_name = "s" } }`,
  },
];

testFixes(rows);
