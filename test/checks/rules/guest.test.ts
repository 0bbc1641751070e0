import { machineGroup as group, sharedVolume } from '../../support/shared-volume';
import { base, testPlaces, type Row } from './places';

const apart = ['anti_affinity_class_names = ["SQL"]'];
const pair = (a: readonly string[], b: readonly string[] = a, owner = 'HostB'): string =>
  group('SQL-1', { owner: 'HostA', group: a }) + group('SQL-2', { owner, group: b });
const apartPair = pair(apart);
const inOneGroup = `group SQL {
  owner = HV-01
  physical_disk LUN1
  virtual_machine_configuration C1 { path = "F:\\1.xml"  depends_on = LUN1 }
  virtual_machine_configuration C2 { path = "F:\\2.xml"  depends_on = LUN1 }
  virtual_machine SQL-1 { memory = 1GB  configuration = C1  vhd "F:\\1.vhd"  depends_on = C1 and LUN1 }
  virtual_machine SQL-2 { memory = 1GB  configuration = C2  vhd "F:\\2.vhd"  depends_on = C2 and LUN1 }
}
`;
const witness = (text: string): string => `quorum { model = node_and_file_share_majority  witness = ${text} }`;

const together: readonly Row[] = [
  {
    code: 'guest/members-together',
    what: 'in one group',
    text: `${base}${inOneGroup}guest_cluster S { members = «[SQL-1, SQL-2]»  ${witness('"\\\\DC\\S"')} }\n`,
    says: ['SQL-1 and SQL-2, nodes of S, fail together with their node, because they share role SQL.'],
  },
  {
    code: 'guest/members-together',
    what: 'on one node from the start',
    text: `${sharedVolume()}${pair([], [], 'HostA')}nlb_cluster W { members = «[SQL-1, SQL-2]» }\n`,
    says: ['SQL-1 and SQL-2, members of W, start on HostA: if it fails, W loses them at once.'],
  },
  {
    code: 'guest/members-together',
    what: 'on different nodes, without an anti-affinity class',
    text: `${sharedVolume()}${pair([])}nlb_cluster W { members = «[SQL-1, SQL-2]» }\n`,
    says: ['SQL-1 and SQL-2, members of W, can end up on the same node and fail together.'],
  },
  {
    code: 'guest/members-together',
    what: 'a common class, with different capitals',
    text: `${sharedVolume()}${pair(apart, ['anti_affinity_class_names = ["x", "sql"]'])}nlb_cluster W { members = [SQL-1, SQL-2] }\n`,
  },
  {
    code: 'guest/members-together',
    what: 'kept apart by their possible owners',
    text: `${sharedVolume()}${['A', 'B']
      .map((one) => group(`SQL-${one}`, { owner: `Host${one}`, machine: [`possible_owners = [Host${one}]`] }))
      .join('')}nlb_cluster W { members = [SQL-A, SQL-B] }\n`,
  },
  {
    code: 'guest/members-together',
    what: 'outside any group, on one host',
    text: `${sharedVolume()}${['A', 'B']
      .map((one) => `virtual_machine S${one} { memory = 1GB  host = HostA  vhd "C:\\VMs\\${one}.vhd" { } }\n`)
      .join('')}nlb_cluster W { members = «[SA, SB]» }\n`,
    says: ['start on HostA'],
  },
  {
    code: 'guest/members-together',
    what: 'a member that is not declared',
    text: `${sharedVolume()}${group('SQL-1', { owner: 'HostA' })}nlb_cluster W { members = [SQL-1, SQL-9] }\n`,
    besides: 'language/unresolved-reference',
  },
];

const farm = (count: number): string => {
  const names = Array.from({ length: count }, (_, index) => `W${String(index)}`);
  const groups = names.map((name) => group(name, { owner: 'HostA', memory: '64MB', group: apart }));
  return `${sharedVolume()}${groups.join('')}nlb_cluster F { members = ${count > 32 ? '«' : ''}[${names.join(', ')}]${count > 32 ? '»' : ''} }\n`;
};

const sizes: readonly Row[] = [
  {
    code: 'guest/too-few',
    what: 'one member',
    text: `${sharedVolume()}${apartPair}guest_cluster S { members = «[SQL-1, sql-1]» }\nnlb_cluster W { members = [SQL-1, SQL-2] }\n`,
    says: ['S has 1 node: if its virtual machine fails, nothing takes over'],
  },
  {
    code: 'guest/too-few',
    what: 'fewer than the minimum',
    text: `${sharedVolume()}${apartPair}nlb_cluster W { members = «[SQL-1, SQL-2]»  minimum = 3 }\n`,
    says: ['W has 2 members but needs 3, so it is never available'],
  },
  {
    code: 'guest/too-few',
    what: 'without a list of members',
    text: `${sharedVolume()}nlb_cluster W { }\n`,
    besides: 'language/missing-attribute',
  },
  { code: 'guest/nlb-size', what: '33 hosts', text: farm(33), says: ['33 members'] },
  { code: 'guest/nlb-size', what: '32 hosts', text: farm(32) },
];

const sharing = (version: string, kind: string, ref: string): string =>
  `${sharedVolume(undefined, [], version)}storage S2 { kind = ${kind} }\ndisk D { storage = S2  clustered = false }\n${apartPair}guest_cluster S { members = [SQL-1, SQL-2]  storage = [${ref}] }\n`;

const storage: readonly Row[] = [
  {
    code: 'guest/storage-kind',
    what: 'Fibre Channel on 2008 R2',
    text: sharing('2008R2', 'fibre_channel', 'SAN1, «S2»'),
    says: [
      'The nodes of S cannot share S2: shared Fibre Channel storage requires Windows Server 2012 or later. Such a release shares its disks with virtual Fibre Channel adapters; iSCSI works in every release.',
    ],
  },
  { code: 'guest/storage-kind', what: 'Fibre Channel on 2012', text: sharing('2012', 'fibre_channel', 'S2') },
  { code: 'guest/storage-kind', what: 'iSCSI on 2008 R2', text: sharing('2008R2', 'iscsi', 'S2') },
  {
    code: 'guest/storage-kind',
    what: 'SAS on 2012',
    text: sharing('2012', 'sas', '«S2»'),
    says: ['shared VHDX files'],
  },
  { code: 'guest/storage-kind', what: 'SAS on 2012 R2', text: sharing('2012R2', 'sas', 'S2') },
  {
    code: 'guest/storage-kind',
    what: 'a VHD of two virtual machines',
    text: `${sharedVolume()}${group('SQL-1', { owner: 'HostA', group: apart, machine: ['vhd "C:\\ClusterStorage\\Volume1\\data.vhd" { }'] })}${group('SQL-2', { owner: 'HostB', group: apart, machine: ['vhd «"C:\\ClusterStorage\\Volume1\\data.vhd"» { }'] })}guest_cluster S { members = [SQL-1, SQL-2] }\n`,
    says: ['SQL-2 cannot start while SQL-1 is running'],
  },
  {
    code: 'guest/storage-kind',
    what: 'a VHDX of two virtual machines',
    text: `${sharedVolume()}${['1', '2'].map((one) => group(`SQL-${one}`, { owner: 'HostA', group: apart, machine: ['vhd "C:\\ClusterStorage\\Volume1\\data.vhdx" { }'] })).join('')}guest_cluster S { members = [SQL-1, SQL-2] }\n`,
  },
];

const running = (machine: readonly string[], team = 'guest_cluster'): string =>
  `${sharedVolume()}${group('SQL-1', { owner: 'HostA', group: apart, machine })}${group('SQL-2', { owner: 'HostB', group: apart })}${team} S { members = [SQL-1, SQL-2] }\n`;

const systems: readonly Row[] = [
  {
    code: 'guest/os-unsupported',
    what: 'too old for a failover cluster',
    text: running(['guest_os = «"Windows Server 2003 R2"»']),
    says: ['SQL-1 with Windows Server 2003 R2 cannot be a node of S'],
  },
  {
    code: 'guest/os-unsupported',
    what: 'not Windows Server',
    text: running(['guest_os = «"Ubuntu Server 22.04"»'], 'nlb_cluster'),
    says: ['cannot be a member of S'],
  },
  {
    code: 'guest/os-unsupported',
    what: 'old enough for an NLB cluster',
    text: running(['guest_os = "Windows Server 2003"'], 'nlb_cluster'),
  },
  { code: 'guest/os-unsupported', what: 'new enough', text: running(['guest_os = "Windows Server 2008 R2 SP1"']) },
  { code: 'guest/os-unsupported', what: 'an unknown operating system', text: running(['guest_os = "our image 7"']) },
  {
    code: 'guest/os-unsupported',
    what: 'no integration services for the heartbeat',
    text:
      sharedVolume() +
      group('OLD', { owner: 'HostA', machine: ['guest_os = «"Windows 2000"»', 'check_heartbeat = true'] }),
    says: ['sends no heartbeat'],
  },
  {
    code: 'guest/os-unsupported',
    what: 'nothing requires them',
    text: sharedVolume() + group('OLD', { owner: 'HostA', machine: ['guest_os = "Windows NT 4.0"'] }),
  },
];

const guarded = (text: string, rest = ''): string =>
  `${sharedVolume()}${apartPair}${group('FILE', { owner: 'HostA' })}guest_cluster S {\n  members = [SQL-1, SQL-2]\n  ${witness(text)}\n${rest}}\n`;

const witnesses: readonly Row[] = [
  {
    code: 'guest/witness-inside',
    what: 'on another virtual machine of the cluster, with its full name',
    text: guarded('«"\\\\file.contoso.com\\S"»'),
    says: ['\\\\file.contoso.com\\S is on FILE, which is on the host cluster of S: one failure can cost two votes.'],
  },
  {
    code: 'guest/witness-inside',
    what: 'on a node of the guest cluster',
    text: guarded('«"\\\\SQL-1\\S"»'),
    says: ['a node of S'],
  },
  {
    code: 'guest/witness-inside',
    what: 'on a network name of the guest cluster',
    text: guarded('«"\\\\Shares\\S"»', '  group G { ip_address A { }  network_name Shares { depends_on = A } }\n'),
    says: [
      'The witness \\\\Shares\\S cannot help S to start: it is on its own resource Shares. Use a file share outside this cluster.',
    ],
  },
  { code: 'guest/witness-inside', what: 'on a server outside the cluster', text: guarded('"\\\\DC-01\\FILE"') },
];

/** Returns `count` members that are distributed over the first `hosts` of HostA, HostB, HostC and HostD. */
const members = (
  count: number,
  hosts: number,
  version: string,
  cluster: string,
  settings: readonly string[] = [],
): string => {
  const names = Array.from({ length: count }, (_, index) => `SQL-${String(index + 1)}`);
  const groups = names.map((name, index) =>
    group(name, { owner: `Host${'ABCD'.charAt(index % hosts)}`, memory: '1GB', group: apart }),
  );
  const nodes = Object.fromEntries(['A', 'B', 'C', 'D'].map((name) => [`Host${name}`, 'memory = 32GB']));
  return `${sharedVolume(nodes, settings, version)}${groups.join('')}${cluster.replace('MEMBERS', `members = [${names.join(', ')}]`)}\n`;
};
const silent = 'guest_cluster S { MEMBERS }';
const found = '«guest_cluster S» { MEMBERS }';
const missing = 'guest/witness-missing';

const withoutWitness: readonly Row[] = [
  {
    code: missing,
    what: 'two nodes, static votes',
    text: members(2, 2, '2008R2', found),
    says: ['S has 2 nodes and no witness: it stops if the host of one node fails.'],
  },
  ...['2012', '2012R2', '2016', '2019', '2022', '2025'].map((version) => ({
    code: missing,
    what: `two nodes, dynamic quorum, ${version}`,
    text: members(2, 2, version, found),
    says: ['S has 2 nodes and no witness: it stops if the host of the node with the vote fails.'],
  })),
  {
    code: missing,
    what: 'a guest cluster does not take dynamic_quorum from its host cluster',
    text: members(2, 2, '2022', found, ['dynamic_quorum = false']),
    says: ['S has 2 nodes and no witness: it stops if the host of the node with the vote fails.'],
  },
  {
    code: missing,
    what: 'a model without a witness',
    text: members(2, 2, '2022', 'guest_cluster S { MEMBERS  quorum { model = «node_majority» } }'),
  },
  { code: missing, what: 'three nodes', text: members(3, 3, '2022', silent) },
  ...['2008R2', '2012', '2022'].flatMap((version) => [
    { code: missing, what: `four nodes on four hosts, ${version}`, text: members(4, 4, version, silent) },
    {
      code: missing,
      what: `four nodes on two hosts, ${version}`,
      text: members(4, 2, version, found),
      says: ['if HostA fails, where half of them start'],
    },
  ]),
  {
    code: 'quorum/model-unsuitable',
    what: 'four nodes on four hosts survive one host failure, but not every two',
    text: members(4, 4, '2022', 'guest_cluster S { MEMBERS  quorum { model = «node_majority» } }'),
  },
  { code: missing, what: 'six nodes, two on each host', text: members(6, 3, '2022', silent) },
  {
    code: missing,
    what: 'a witness without a model',
    text: members(2, 2, '2022', 'guest_cluster S { MEMBERS  quorum { witness = "\\\\DC\\S" } }'),
  },
  {
    code: missing,
    what: 'a missing witness that the model requires has a rule of its own',
    text: members(2, 2, '2022', 'guest_cluster S { MEMBERS  quorum { model = node_and_file_share_majority } }'),
    besides: 'quorum/witness-missing',
  },
  { code: missing, what: 'an NLB cluster has no quorum', text: members(2, 2, '2022', 'nlb_cluster S { MEMBERS }') },
];

testPlaces([...together, ...sizes, ...storage, ...systems, ...witnesses, ...withoutWitness]);
