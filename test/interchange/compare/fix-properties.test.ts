import { describe, expect, it } from 'vitest';
import { compareSettings, designSide } from '../../../src/interchange/compare';
import type { Difference } from '../../../src/interchange/compare';
import { blocks } from '../../../src/language/schema/schema';
import type { BlockName } from '../../../src/language/schema/schema';
import type { AttributeSchema } from '../../../src/language/schema/types';
import { clusterOf } from '../../support/design';

type Attributes = Readonly<Record<string, string | undefined>>;

/** Two elements of each kind that attributes can refer to. */
const named: Readonly<Record<string, readonly [string, string]>> = {
  node: ['A', 'B'],
  network: ['LAN', 'DMZ'],
  storage: ['SAN', 'SAN2'],
  group: ['G1', 'G2'],
  resource: ['Settings', 'Settings 2'],
  site: ['S1', 'S2'],
  rack: ['R1', 'R2'],
  virtual_machine: ['VM', 'VM2'],
};

const guid = (digit: number): string => `"{0000000${digit}-0000-4000-8000-000000000000}"`;

/** Two values for attributes whose type does not say enough. */
const special: Readonly<Record<string, readonly [string, string]>> = {
  version: ['"2022"', '"2025"'],
  subnet: ['"10.0.0.0/24"', '"10.0.9.0/24"'],
  address: ['"10.0.0.7"', '"10.0.0.8"'],
  witness: ['W', 'W2'],
  model: ['node_and_disk_majority', 'disk_only'],
  guid: [guid(1), guid(2)],
  failover_period: ['1h', '2h'],
  automatic_critical_error_action_timeout: ['1m', '2m'],
  'disk resiliency': ['dual_parity', 'nested_two_way_mirror'],
  'storage_class depends_on': ['IP', 'Name'],
  'vhd parent': ['"C:\\ClusterStorage\\D\\a.vhdx"', '"C:\\ClusterStorage\\D\\b.vhdx"'],
};

function valuesOf(kind: string, name: string, schema: AttributeSchema): readonly [string, string] {
  const known = special[`${kind} ${name}`] ?? special[name];
  if (known) return known;
  switch (schema.type) {
    case 'boolean':
      return schema.default === true ? ['false', 'true'] : ['true', 'false'];
    case 'integer':
      return [String((schema.min ?? 0) + 1), String(schema.min ?? 0)];
    case 'size':
      return ['3GB', '4GB'];
    case 'duration':
      return ['1500ms', '2s'];
    case 'speed':
      return ['25Gbps', '10Gbps'];
    case 'keyword': {
      const [one = '', other = ''] = schema.words.filter((word) => word !== schema.default);
      return [one, other === '' && typeof schema.default === 'string' ? schema.default : other];
    }
    case 'reference':
    case 'references': {
      const [one, other] = named[schema.to] ?? ['', ''];
      const write = (text: string): string => (schema.type === 'reference' ? `"${text}"` : `["${text}"]`);
      return [write(one), write(other)];
    }
    case 'strings':
      return ['["one"]', '["two"]'];
    case 'dependency':
      return ['IP', '"IP 2"'];
    default:
      return ['"C:\\one"', '"C:\\two"'];
  }
}

/** A design with every kind of block. `<kind>` stands for the attributes of one of them. */
const template = String.raw`cluster "C" { <cluster>  quorum { <quorum> } }
site "S1" { <site> }
site "S2" { }
rack "R1" { <rack> }
rack "R2" { }
network "LAN" { <network> }
network "DMZ" { }
node "A" { <node> }
node "B" { memory = 64GB }
storage "SAN" { <storage> }
storage "SAN2" { }
storage "Third" { kind = third_party }
disk "W" { storage = SAN }
disk "W2" { storage = SAN }
disk "P" { storage = SAN }
disk "P2" { storage = SAN }
disk "T" { storage = Third }
disk "D" { <disk>  volume "C:\ClusterStorage\D" { <volume> } }
group "G1" {
  <group>
  virtual_machine_configuration "Settings" { <virtual_machine_configuration> }
  virtual_machine "VM" {
    <virtual_machine>
    vhd "C:\ClusterStorage\D\vm.vhdx" { <vhd> }
    passthrough_disk "P2"
    workload "App" { <workload> }
  }
}
group "G2" { virtual_machine "VM2" { memory = 1GB } }
group "Roles" {
  physical_disk "P" { <physical_disk> }
  storage_class "T" { <storage_class> }
  ip_address "IP" { <ip_address> }
  ip_address "IP 2" { }
  network_name "Name" { <network_name> }
  file_server "Files" { <file_server> }
  file_share "Share" { <file_share> }
  generic_service "Service" { <generic_service> }
  generic_application "Application" { <generic_application> }
  generic_script "Script" { <generic_script> }
  resource "Other" { <resource> }
}
affinity_rule "Rule" { <affinity_rule> }
guest_cluster "Guest" { <guest_cluster> }
nlb_cluster "Web" { <nlb_cluster> }
`;

/** Attributes that the blocks have in any case. */
const usual: Readonly<Record<string, Attributes>> = {
  cluster: { version: '"2025"' },
  quorum: { witness: 'W' },
  node: { memory: '64GB' },
  disk: { storage: 'SAN' },
  virtual_machine: { memory: '1GB' },
  virtual_machine_configuration: { path: '"C:\\ClusterStorage\\D"' },
  affinity_rule: { kind: 'same_node', groups: '[G1, G2]' },
  guest_cluster: { members: '[VM, VM2]' },
  nlb_cluster: { members: '[VM, VM2]' },
};

function designWith(kind: string, attributes: Attributes): string {
  return template.replace(/<(\w+)>/g, (_, block: string) =>
    Object.entries({ ...usual[block], ...(block === kind && attributes) })
      .flatMap(([name, value]) => (value === undefined ? [] : `${name}${name === 'guid_on' ? ' A' : ''} = ${value}`))
      .join('  '),
  );
}

function differencesOf(design: string, real: string): readonly Difference[] {
  const { differences, state } = compareSettings(designSide(clusterOf(design)), designSide(clusterOf(real)));
  return [...differences, ...state];
}

const kinds = (Object.keys(blocks) as BlockName[]).filter(
  (kind) => !['rules', 'scenario', 'defaults', 'include'].includes(kind),
);

/** Whether a fix has a command, which can be a comment because it removes something. */
function hasCommand(fix: string): boolean {
  return !fix.startsWith('# ') || fix.includes('\n');
}

/** The attributes that have no fix, and those without a command, by kind. Attributes that are only for planning are left out. */
function fixesFor(values: (own: readonly [string, string]) => readonly [string | undefined, string]) {
  const fixes = kinds.flatMap((kind) =>
    Object.entries<AttributeSchema>(blocks[kind].attributes).map(([name, schema]) => {
      const [designed, real] = values(valuesOf(kind, name, schema));
      const found = differencesOf(designWith(kind, { [name]: designed }), designWith(kind, { [name]: real })).find(
        (one) => one.setting === name && (one.part ?? one.subject).kind === kind,
      );
      return { kind, name, isFound: found !== undefined, fix: found?.fix };
    }),
  );
  const byHand = new Map<string, string[]>();
  for (const { kind, name, fix = '' } of fixes)
    if (fix !== '' && !hasCommand(fix) && !fix.includes('for planning'))
      byHand.set(kind, [...(byHand.get(kind) ?? []), name]);
  const namesOf = (isFound: boolean): readonly string[] =>
    fixes.filter((one) => one.isFound === isFound && one.fix === undefined).map(({ kind, name }) => `${kind} ${name}`);
  return { same: namesOf(false), open: namesOf(true), byHand: [...byHand].map((one) => one.flat().join(' ')) };
}

const guestSettings = 'same_subnet_delay same_subnet_threshold cross_subnet_delay cross_subnet_threshold';

describe('every difference has a fix', () => {
  it('for another value of any attribute', () => {
    expect(fixesFor((own) => own)).toEqual({
      same: ['virtual_machine configuration'],
      open: [],
      byHand: [
        'cluster version',
        'network subnet speed virtual_switches',
        'node memory processors processor_vendor processor_generation networks updates local_volumes',
        'storage kind nodes site',
        'disk storage lun size resiliency',
        'volume guid guid_on',
        'storage_class supports',
        'resource type',
        'virtual_machine generation guest_os',
        'vhd kind size',
        `guest_cluster members version storage ${guestSettings} dynamic_quorum`,
        'nlb_cluster members minimum',
      ],
    });
  });

  it('for a value that only the cluster has, unless it is momentary', () => {
    const { open, byHand } = fixesFor(([value]) => [undefined, value]);
    expect(open).toEqual(['group owner', 'virtual_machine host']);
    expect(byHand).toEqual([
      'cluster version',
      'network subnet speed virtual_switches',
      'node memory processors processor_vendor processor_generation networks features updates local_volumes',
      'storage kind nodes site',
      'disk storage lun size resiliency',
      'volume guid guid_on',
      'affinity_rule kind groups',
      'storage_class supports',
      'ip_address address network',
      'file_share path',
      'generic_service service_name',
      'generic_application command_line',
      'generic_script script_file_path',
      'resource type',
      'virtual_machine memory generation guest_os configuration_path',
      'virtual_machine_configuration path',
      'vhd kind parent size',
      `guest_cluster members version storage ${guestSettings}`,
      'nlb_cluster members minimum',
    ]);
  });

  it.each<readonly [element: string, onlyDesigned: string, onlyReal: string]>([
    ['site "S2" { }', 'New-ClusterFaultDomain', '# Remove-ClusterFaultDomain'],
    ['rack "R2" { }', 'New-ClusterFaultDomain', '# Remove-ClusterFaultDomain'],
    ['network "DMZ" { }', '# Connect the nodes', '# The cluster finds networks itself.'],
    ['node "B" { memory = 64GB }', 'Add-ClusterNode', ' | Remove-ClusterNode'],
    ['storage "SAN2" { }', '# Connect the nodes', '# No command disconnects'],
    ['disk "W2" { storage = SAN }', 'Add-ClusterDisk', "# Get-ClusterResource -Name 'W2' | Remove-ClusterResource"],
    ['volume "C:\\ClusterStorage\\D" {  }', '# Format the disk', ' | Remove-PartitionAccessPath'],
    [
      'group "G2" { virtual_machine "VM2" { memory = 1GB } }',
      'Add-ClusterVirtualMachineRole',
      ' | Remove-ClusterGroup',
    ],
    ['virtual_machine "VM2" { memory = 1GB }', "Move-ClusterResource -Group 'G2'", '# Get-ClusterResource -VMId'],
    ['vhd "C:\\ClusterStorage\\D\\vm.vhdx" {  }', 'Add-VMHardDiskDrive -Path', ' | Remove-VMHardDiskDrive'],
    ['passthrough_disk "P2"', 'Add-VMHardDiskDrive -DiskNumber', ' | Remove-VMHardDiskDrive'],
    ['workload "App" {  }', '# This is inside', '# This is inside'],
    ['physical_disk "P" {  }', "$disk | Move-ClusterResource -Group 'Roles'", ' | Move-ClusterResource'],
    ['storage_class "T" {  }', "$disk | Move-ClusterResource -Group 'Roles'", ' | Remove-ClusterResource'],
    ['ip_address "IP 2" { }', "-ResourceType 'IP Address' -Group 'Roles'", ' | Remove-ClusterResource'],
    ['resource "Other" {  }', "-Name 'Other' -ResourceType (Read-Host", ' | Remove-ClusterResource'],
    [
      'affinity_rule "Rule" { kind = same_node  groups = [G1, G2] }',
      "New-ClusterAffinityRule -Name 'Rule' -RuleType SameNode",
      ' | Remove-ClusterAffinityRule',
    ],
    [
      'virtual_machine "Outside" { host = A  memory = 1GB }',
      'New-VM',
      " | Where-Object Name -eq 'Outside' | Remove-VM",
    ],
    ['virtual_machine "Nowhere" { memory = 1GB }', '# The design does not say', ' | Remove-VM'],
    ['guest_cluster "Guest" { members = [VM, VM2] }', '# This is inside', '# This is inside'],
    ['nlb_cluster "Web" { members = [VM, VM2] }', '# This is inside', '# This is inside'],
  ])('for an element: %s', (element, onlyDesigned, onlyReal) => {
    const all = designWith('', {});
    const [design, without] = all.includes(element) ? [all, all.replace(element, '')] : [`${all}${element}\n`, all];
    const fixOf = (a: string, b: string): string | undefined =>
      differencesOf(a, b).find(({ setting }) => setting === undefined)?.fix;
    const fixes = [fixOf(design, without), fixOf(without, design)] as const;
    expect(fixes).toEqual([expect.stringContaining(onlyDesigned), expect.stringContaining(onlyReal)]);
    // The script removes nothing.
    expect(fixes[1]?.split('\n').filter((line) => !line.startsWith('# '))).toEqual([]);
  });
});
