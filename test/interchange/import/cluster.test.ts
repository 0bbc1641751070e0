import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { checkDesign } from '../../../src/checks/check';
import type { InputFile } from '../../../src/interchange/import';
import { createDocument } from '../../../src/language/document';
import { format } from '../../../src/language/format/format';
import { readDesign } from '../../../src/model/design';
import {
  collected,
  fileOf,
  group,
  importCollected,
  imported,
  machine,
  machineResources,
  node,
  reportOf,
  type Json,
} from './collected';

function codesOf(text: string): readonly string[] {
  return checkDesign(readDesign([createDocument('a.hacluster', text)])).map(({ code }) => code);
}

const physicalDisk = (name: string, owner: string): Json => ({
  Name: name,
  ResourceType: 'Physical Disk',
  OwnerGroup: owner,
  OwnerGroupId: `group-${owner}`,
});
const diskF = { Resource: 'Disk F', Size: 2 ** 30, BusType: 'SAS', Lun: 3, Number: 7, Volumes: [{ Path: 'F:' }] };
const drive = (path: string, more: Json = {}): Json => ({
  Path: path,
  Vhd: { VhdType: 'Fixed', Size: 2 ** 30 },
  ...more,
});
const onDiskF = {
  Disks: [diskF],
  SharedVolumes: [],
  Groups: [group('SQL')],
  VMs: [machine('SQL', { HardDrives: [drive('F:\\SQL\\os.vhdx')], ConfigurationLocation: 'F:\\SQL' })],
};
const resourcesOnF = (expression: string): readonly Json[] => {
  const [configuration, resource] = machineResources('SQL', { DependencyExpression: expression });
  const onF = { Parameters: { VmId: 'id-SQL', VmStoreRootPath: 'F:\\SQL' }, DependencyExpression: '([Disk F])' };
  return [physicalDisk('Disk F', 'SQL'), { ...configuration, ...onF }, resource ?? {}];
};

const healthy = String.raw`# Imported from cluster.json.

cluster "HVCL" {
  version = "2022"
  quorum { model = node_and_disk_majority  witness = "Cluster Disk 1" }
}

network "LAN"       { subnet = "10.0.0.0/24" }
network "Heartbeat" { subnet = "10.0.1.0/24"  role = cluster }

node "HV01" { memory = 64GB  processors = 16 }
node "HV02" { memory = 64GB  processors = 16 }

storage "iSCSI" { kind = iscsi }

disk "Cluster Disk 1" { storage = iSCSI  lun = 1  size = 1GB  volume "Q:" { } }
disk "Cluster Disk 2" {
  storage       = iSCSI
  lun           = 2
  size          = 1TB
  shared_volume = true
  volume "C:\ClusterStorage\Volume1" { }
}

group "SQL" {
  owner = HV01
  virtual_machine "SQL" {
    memory     = 4GB
    processors = 2
    vhd "C:\ClusterStorage\Volume1\SQL\os.vhdx" { size = 40GB }
  }
}
`;

describe('an import of what the collector script wrote', () => {
  it('is short, formatted, and has no findings for a healthy cluster', () => {
    const { text } = importCollected(collected());
    expect(text).toBe(healthy);
    expect(format(createDocument('a.hacluster', text))).toBe(text);
    expect(codesOf(text).filter((code) => code !== 'capacity/idle-reserve')).toEqual([]);
  });

  // Records that differ from the healthy cluster | what the design has | what it does not have.
  it.each<readonly [string, Json, readonly string[], readonly string[]]>([
    [
      'a disk witness without its resource',
      {
        Disks: undefined,
        Resources: undefined,
        Quorum: { QuorumType: 'Majority', QuorumResource: { Name: 'Witness', ResourceType: 'Physical Disk' } },
      },
      ['model = node_and_disk_majority  witness = Witness', 'disk "Witness" {'],
      [],
    ],
    [
      'the release of the oldest node',
      { Nodes: [node('HV01', 1, { OsBuild: '17763' }), node('HV02', 2)] },
      ['version = "2019"'],
      [],
    ],
    [
      'nodes in the order of their ids',
      { Nodes: [node('A', 16), node('B', 9)] },
      ['node "B" { memory = 64GB  processors = 16 }\nnode "A"'],
      [],
    ],
    [
      'affinity rules that are enabled, without their shared volumes',
      {
        Groups: [group('SQL'), group('WEB')],
        VMs: [machine('SQL'), machine('WEB')],
        AffinityRules: [
          { Name: 'R', RuleType: 2, Enabled: true, Groups: ['SQL', 'WEB', '0f3b7c1a-2b7e-4b58-9c39-0d8b7d7b6d11'] },
          { Name: 'S', RuleType: 'DifferentNode', Enabled: false, Groups: ['SQL', 'WEB'] },
        ],
      },
      ['affinity_rule "R" { kind = same_node  groups = [SQL, WEB] }'],
      ['affinity_rule "S"'],
    ],
    ['a node that is paused', { Nodes: [node('HV01', 1), node('HV02', 2, { State: 2 })] }, ['state = paused'], []],
    [
      'different manufacturers',
      {
        Nodes: [
          node('HV01', 1, { ProcessorManufacturer: 'GenuineIntel' }),
          node('HV02', 2, { ProcessorManufacturer: 'AuthenticAMD' }),
        ],
      },
      ['processor_vendor = intel', 'processor_vendor = amd'],
      [],
    ],
    [
      'a missing role',
      { Nodes: [node('HV01', 1), node('HV02', 2, { Features: ['Failover-Clustering'] })] },
      ['features = ["failover_clustering"]'],
      [],
    ],
    [
      'the local drives without those of clustered disks',
      {
        Nodes: [
          node('HV01', 1, { LocalVolumes: [{ Path: 'C:\\' }, { Path: 'D:\\' }, { Path: 'Q:\\' }] }),
          node('HV02', 2),
        ],
      },
      ['local_volumes = ["C:", "D:"]'],
      [],
    ],
    ['no witness', { Quorum: { QuorumType: 1, QuorumResource: null } }, ['model = node_majority'], ['witness =']],
    [
      'a disk that decides alone',
      { Quorum: { QuorumType: 'DiskOnly', QuorumResource: 'Cluster Disk 1', ResourceType: 'Physical Disk' } },
      ['model = disk_only'],
      [],
    ],
    [
      'priority, thresholds and windows',
      {
        Groups: [
          group('SQL', {
            Priority: 3000,
            FailoverThreshold: 4_294_967_295,
            FailoverPeriod: 12,
            FailbackWindowStart: 4_294_967_295,
            AutoFailbackType: 1,
          }),
        ],
      },
      ['priority        = high', 'failover_period = 12h', 'auto_failback   = true'],
      ['4294967295', 'failback_window'],
    ],
    ['a group that is offline', { Groups: [group('SQL', { State: 1 })] }, ['state = offline'], []],
    [
      'dynamic memory',
      { VMs: [machine('SQL', { DynamicMemoryEnabled: true, MemoryMinimum: 2 ** 30, MemoryMaximum: 2 ** 33 })] },
      ['minimum_memory = 1GB', 'maximum_memory = 8GB'],
      [],
    ],
    [
      'a group of another name',
      { Groups: [group('Renamed', { Id: 'group-SQL' })], VMs: [machine('SQL', { Id: '{ID-SQL}' })] },
      ['group "Renamed"', 'virtual_machine "SQL"'],
      [],
    ],
    [
      'a virtual machine outside the cluster',
      { Groups: [], Resources: [], VMs: [machine('SQL', { IsClustered: false })] },
      ['\nvirtual_machine "SQL" {', 'host       = HV01'],
      ['group'],
    ],
    [
      'disk dependencies as the wizard writes them',
      { ...onDiskF, Resources: resourcesOnF('([Virtual Machine Configuration SQL]) and ([Disk F])') },
      ['physical_disk "Disk F"'],
      ['configuration = '],
    ],
    [
      'a missing disk dependency',
      { ...onDiskF, Resources: resourcesOnF('([Virtual Machine Configuration SQL])') },
      ['depends_on    = "Virtual Machine Configuration SQL"\n'],
      [],
    ],
    [
      'a pass-through disk',
      {
        ...onDiskF,
        Resources: resourcesOnF('([Virtual Machine Configuration SQL]) and ([Disk F])'),
        VMs: [machine('SQL', { HardDrives: [{ Path: 'Disk 7 1.00 GB Bus 0 Lun 3', DiskNumber: 7 }] })],
      },
      ['passthrough_disk "Disk F"'],
      ['Bus 0'],
    ],
    [
      'a resource type of its own',
      {
        Resources: [
          ...machineResources('SQL'),
          { Name: 'DHCP', ResourceType: 'DHCP Service', OwnerGroup: 'SQL', OwnerGroupId: 'group-SQL' },
        ],
      },
      ['resource "DHCP" { type = "DHCP Service" }'],
      [],
    ],
    [
      'one file share with and without its domain',
      {
        VMs: [
          machine('SQL', { HardDrives: [drive('\\\\NAS\\VMs\\os.vhdx'), drive('\\\\nas.a.example\\VMs\\data.vhdx')] }),
        ],
      },
      ['volume "\\\\nas.a.example\\VMs" { }'],
      ['volume "\\\\NAS\\VMs"', 'storage "NAS"'],
    ],
    [
      'a file share with disks',
      { VMs: [machine('SQL', { HardDrives: [drive('\\\\NAS\\VMs\\os.vhdx')] })] },
      ['storage "NAS"   { kind = smb }', 'volume "\\\\NAS\\VMs" { }'],
      [],
    ],
  ])('has %s', (_, records, present, absent) => {
    const { text } = importCollected(collected(records));
    for (const part of present) expect(text).toContain(part);
    for (const part of absent) expect(text).not.toContain(part);
    expect(codesOf(text).filter((code) => code.startsWith('language/') && code !== 'language/unused')).toEqual([]);
  });

  // Records that lack something | comment in the design | line of the report.
  it.each<readonly [string, Json, string, string]>([
    [
      'a node that did not answer',
      {
        Nodes: [node('HV01', 1), node('HV02', 2, { MemoryCapacity: null, State: 'Down' })],
        Warnings: [{ Node: 'HV02', Text: 'No answer.' }],
      },
      '# memory, processors: not in the input\n  processors = 16\n  state      = down',
      'missing: Memory and processors of HV02 are not in the input (No answer)',
    ],
    [
      'a virtual machine that is only a group',
      { VMs: [] },
      '# memory, processors, disks: not in the input',
      'missing: Memory, processors and disks of SQL are not in the input.',
    ],
    [
      'disks below the depth limit',
      { VMs: [machine('SQL', { HardDrives: ['Microsoft.HyperV.PowerShell.HardDiskDrive'] })] },
      '# disks: not in the input',
      'missing: The virtual disks of SQL are not in the input.',
    ],
    ['the quorum settings', { Quorum: null }, '# quorum: not in the input', 'Get-ClusterQuorum returns them.'],
    [
      'the size of a disk',
      { Disks: [], SharedVolumes: [{ Name: 'V', FriendlyVolumeName: 'C:\\ClusterStorage\\Volume1' }] },
      '# size: not in the input',
      'missing: How the nodes reach the storage is not in the input',
    ],
  ])('leaves a comment and a remark for %s', (_, records, comment, remark) => {
    const result = importCollected(collected(records));
    expect(result.text).toContain(comment);
    expect(reportOf(result)).toContain(remark);
  });

  it('takes the newest of several files about one cluster', () => {
    const fileAt = (At: string, gigabytes: number): InputFile => {
      const tables = collected({
        Collected: { At },
        VMs: [machine('SQL', { MemoryStartup: gigabytes * 2 ** 30 })],
      });
      return fileOf(`${At}.json`, JSON.stringify(tables));
    };
    const result = imported([fileAt('2026-12-01T08:00:00Z', 12), fileAt('2026-11-01T08:00:00Z', 11)]);
    expect(result.text).toMatch(/memory += 12GB/);
    expect(result.text).not.toMatch(/11GB/);
    expect(reportOf(result)).toMatch(
      /left_out: Files with a newer one about the same cluster: 2026-11-01T08:00:00Z.json\./,
    );
  });

  it('forgets the owners of groups with the old hosts, whatever these were called', () => {
    const tables = collected({ Resources: machineResources('SQL', { PossibleOwners: ['HV01'] }) });
    const { text } = importCollected(tables, { hosts: { count: 3, memory: 2 ** 38, processors: undefined } });
    expect(text).toMatch(/node "?HV01/);
    expect(text).not.toMatch(/owner/);
  });

  it('keeps every name as text', { tags: 'slow' }, () => {
    const names = fc
      .string({ unit: 'grapheme', minLength: 1, maxLength: 30 })
      .filter((name) => /[\p{L}\p{N}]/u.test(name));
    fc.assert(
      fc.property(
        names,
        fc.constantFrom('', '" } node X {', '\n# hacluster-disable', "'; $(x)", '""'),
        (name, tail) => {
          const hostile = `${name}${tail}`;
          const records = { Groups: [group(hostile)], Resources: machineResources(hostile), VMs: [machine(hostile)] };
          const design = readDesign([createDocument('a.hacluster', importCollected(collected(records)).text)]);
          expect(design.cluster.groups.all).toHaveLength(1);
          expect(design.cluster.nodes.all).toHaveLength(2);
          // The name is also that of a folder.
          const errors = checkDesign(design).filter(({ severity }) => severity === 'error');
          expect(errors.map(({ code }) => code)).toEqual(/[<>:"|?*]/.test(hostile) ? ['value/malformed'] : []);
        },
      ),
    );
  });

  it('never reads log-in data', () => {
    const witness = { Name: 'Cloud Witness', ResourceType: 'Cloud Witness', OwnerGroup: 'Cluster Group' };
    const secrets = { AccountName: 'account', PrimaryToken: 'made-up-1', StorageAccountKey: 'made-up-2' };
    const quorum = { QuorumType: 1, QuorumResource: 'Cloud Witness', ResourceType: 'Cloud Witness' };
    const result = importCollected(
      collected({ Quorum: quorum, Resources: [...machineResources('SQL'), { ...witness, Parameters: secrets }] }),
    );
    expect(result.text).toContain('witness = "account"');
    expect(reportOf(result)).toContain(
      'left_out: cluster.json contains what looks like log-in data (Resources[2].Parameters.PrimaryToken and ',
    );
    expect(JSON.stringify(result)).not.toContain('made-up');
  });

  it.each<readonly [command: string, isRead: boolean]>([
    ['C:\\App\\app.exe /port:80 --keyboard us', true],
    ['C:\\App\\app.exe /user:sa /password:made-up', false],
    ['"C:\\Program Files\\app.exe" --api-key made-up', false],
    ['app.exe "Server=SQL;Uid=sa;Pwd=made-up"', false],
    ['app.exe -AccessToken = made-up', false],
  ])('reads a command line without log-in data: %s', (command, isRead) => {
    const app = { Name: 'App', ResourceType: 'Generic Application', OwnerGroup: 'SQL', OwnerGroupId: 'group-SQL' };
    const parameters = { Parameters: { CommandLine: command } };
    const result = importCollected(collected({ Resources: [...machineResources('SQL'), { ...app, ...parameters }] }));
    expect(result.text.includes('command_line')).toBe(isRead);
    expect(reportOf(result).includes('The command line of App contains what looks like log-in data')).toBe(!isRead);
    expect(JSON.stringify(result)).not.toContain('made-up');
  });

  const role = (ResourceType: string, Parameters: Json): Json => ({
    Groups: [group('AG', { GroupType: 'Unknown' })],
    Resources: [{ Name: 'R', ResourceType, OwnerGroup: 'AG', Parameters }],
  });

  it.each<readonly [what: string, tables: Json, expected: string]>([
    [
      'an enumeration as its word',
      { Cluster: { Name: 'C', ResiliencyLevel: 'IsolateOnSpecialHeartbeat' } },
      'resiliency_level = isolate_on_special_heartbeat',
    ],
    [
      'the name on the network',
      role('Network Name', { Name: 'SQLLSN' }),
      'network_name "R" { computer_name = "SQLLSN" }',
    ],
    [
      'a mask',
      role('IP Address', { Address: '10.0.0.9', SubnetMask: '255.255.255.255' }),
      '{ address = "10.0.0.9"  prefix_length = 32 }',
    ],
    [
      'an IPv6 address',
      role('IPv6 Address', { Address: 'fd00::9', PrefixLength: 64 }),
      '{ address = "fd00::9"  prefix_length = 64 }',
    ],
    [
      'no address from DHCP',
      role('IP Address', { Address: '10.0.0.9', EnableDhcp: 1, Network: 'LAN' }),
      'ip_address "R" { network = LAN }',
    ],
    [
      'an IPv6 network',
      { Networks: [{ Name: 'Six', Address: '', Ipv6Addresses: ['fd00::'], Ipv6PrefixLengths: ['64'] }] },
      '{ subnet = "fd00::/64" }',
    ],
    ['a mark on a group whose name it lacks', { Groups: undefined }, 'assumed = ["name"]'],
    [
      'no quorum if the witness is not in the input',
      { Quorum: { QuorumType: 'Majority' } },
      '# quorum: not in the input',
    ],
  ])('has %s', (_, tables, expected) => {
    expect(importCollected(collected(tables)).text.replace(/ +=/g, ' =')).toContain(expected);
  });
});

describe('a pool of Storage Spaces Direct', () => {
  const mirror = (copies: number): Json => ({
    ResiliencySettingName: 'Mirror',
    NumberOfDataCopies: copies,
    PhysicalDiskRedundancy: copies - 1,
  });
  const parity = (redundancy: number): Json => ({
    ResiliencySettingName: 'Parity',
    PhysicalDiskRedundancy: redundancy,
  });
  const importPool = (nodes: number, volume: Json, faultDomain?: string) =>
    importCollected(
      collected({
        Cluster: { Name: 'HVCL', S2DEnabled: 1, FaultDomainAwarenessDefault: faultDomain },
        Nodes: Array.from({ length: nodes }, (_, index) => node(`HV0${index + 1}`, index + 1)),
        Disks: [{ Resource: 'Cluster Disk 2', Size: 2 ** 40, BusType: 'Spaces', ...volume }],
      }),
    );

  it.each<readonly [resiliency: string | undefined, nodes: number, layouts: readonly Json[]]>([
    ['two_way_mirror', 4, [mirror(2)]],
    ['three_way_mirror', 4, [mirror(3)]],
    ['four_copies', 4, [mirror(4)]],
    ['nested_two_way_mirror', 2, [mirror(4)]],
    ['dual_parity', 4, [parity(2)]],
    ['mirror_accelerated_parity', 4, [parity(2), mirror(3)]],
    ['mirror_accelerated_parity', 2, [mirror(4), parity(1)]],
    [undefined, 4, [mirror(5)]],
  ])('has a volume with the resiliency %s on %i nodes', (resiliency, nodes, layouts) => {
    const result = importPool(nodes, { Layouts: layouts }, 'StorageRack');
    expect(/\bresiliency += (\w+)/.exec(result.text)?.[1]).toBe(resiliency);
    expect(reportOf(result).includes('cannot state the resiliency of Cluster Disk 2')).toBe(resiliency === undefined);
  });

  it('assumes a two-way mirror for single parity', () => {
    expect(importPool(3, { Layouts: [parity(1)] }).text).toMatch(/two_way_mirror\s+assumed += \["resiliency"\]/);
  });

  it.each<readonly [faultDomain: string | undefined, volume: Json, stated: readonly string[]]>([
    ['StorageRack', { ProvisioningType: 'Thin' }, ['rack_aware = true', 'thin = true']],
    ['StorageScaleUnit', { ProvisioningType: 'Fixed' }, ['rack_aware = false']],
    [undefined, {}, []],
  ])('with the fault domain %s and %o states %o', (faultDomain, volume, stated) => {
    const text = importPool(2, volume, faultDomain).text.replaceAll(/ +/g, ' ');
    expect(text.match(/\b(?:rack_aware|thin|resiliency) = \w+/g) ?? []).toEqual(stated);
  });
});
