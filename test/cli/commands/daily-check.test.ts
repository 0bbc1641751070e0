// @module-tag slow

import { describe, expect, it } from 'vitest';
import { machine, type Json } from '../../interchange/import/collected';
import { expectAnswer, healthy } from '../expected-answer';
import { put, run, temporaryFolder } from '../run';
import { changedFile, clusters } from './real-cluster';

const folder = temporaryFolder();

/** The role DB, with the states of the resources that are not online. */
function database(states: Json, role: Json = { State: 'PartialOnline' }): Json {
  const resources = [
    ['IP', 'IP Address', ''],
    ['IP2', 'IP Address', ''],
    ['Listener', 'Network Name', '[IP] or [IP2]'],
    ['Engine', 'SQL Server Availability Group', '[Listener]'],
    ['Agent', 'Generic Service', '[Engine]'],
    ['Telemetry', 'Generic Service', ''],
  ] as const;
  const records = resources.map(([Name, ResourceType, DependencyExpression], index): [string, Json] => [
    `Resources.${5 + index}`,
    {
      Name,
      ResourceType,
      DependencyExpression,
      OwnerGroup: 'DB',
      State: states[Name] ?? 'Online',
      RestartAction: Name === 'Telemetry' ? 1 : 2,
    },
  ]);
  const group = { Name: 'DB', OwnerNode: 'HV01', ResiliencyPeriod: 0, ...role };
  return { 'Groups.2': group, ...Object.fromEntries(records) };
}

function access(StateInfo: string, BlockRedirectedIOReason = 'NotBlockRedirected'): Json {
  const direct = { Node: 'HV01', StateInfo: 'Direct' };
  return { 'SharedVolumes.0.Access': [direct, { Node: 'HV02', StateInfo, BlockRedirectedIOReason }] };
}

function uplinks(...states: readonly string[]): Json {
  return {
    'Nodes.0.Adapters': states.map((Status, index) => ({ Adapter: `P${index + 1}`, SwitchName: 'VMs', Status })),
  };
}

function besideIscsi(first: string, second: string): Json {
  return {
    'Disks.0.BusType': 'iSCSI',
    'Networks.2': { Name: 'Other', Role: 'None', State: 'Partitioned' },
    'NetworkInterfaces.4': { Node: 'HV01', Network: 'Other', State: first },
    'NetworkInterfaces.5': { Node: 'HV02', Network: 'Other', State: second },
  };
}

const off = { 'Groups.0.State': 'Offline', 'VMs.0.State': 'Off' };
const noPath = access('BlockRedirected', 'NoDiskConnectivity');
const secondVolume = {
  'SharedVolumes.1': { Name: 'More', FriendlyVolumeName: 'C:\\ClusterStorage\\Volume2', State: 'Online' },
  'Disks.1': { Resource: 'More', BusType: 'SAS' },
};
const lostPathBesideLun = (OwnerNode: string): Json => ({
  ...access('Direct'),
  ...secondVolume,
  'SharedVolumes.1': { ...secondVolume['SharedVolumes.1'], Access: noPath['SharedVolumes.0.Access'] },
  'Groups.2': { Name: 'Files', State: 'Online', OwnerNode },
  'Resources.5': { Name: 'Lun', ResourceType: 'Physical Disk', State: 'Online', OwnerGroup: 'Files', OwnerNode },
  'Disks.0.BusType': 'SAS',
  'Disks.2': { Resource: 'Lun', BusType: 'SAS' },
});
const withoutUplinks: Json = Object.fromEntries(
  [0, 1].flatMap((index): [string, unknown][] => [
    [`Nodes.${index}.Switches.0.SwitchType`, 'External'],
    [`Nodes.${index}.Adapters`, [{ Adapter: 'P1', SwitchName: 'Other', Status: 'Up' }]],
  ]),
);
const leftover = (State: string): Json => ({ 'VMs.2': machine('Old', { State, IsClustered: false }) });
const failedHistory = {
  'Groups.2': { Name: 'SDDC Group', GroupType: 'CoreSddc', State: 'Failed' },
  'Resources.5': {
    Name: 'ClusterPerformanceHistory',
    ResourceType: 'Physical Disk',
    OwnerGroup: 'SDDC Group',
    State: 'Failed',
  },
};
const sharedDisk = {
  'VMs.0.HardDrives.1': { Path: 'C:\\ClusterStorage\\Volume1\\a.vhds' },
  Warnings: [{ Node: 'HV01', What: 'Get-VHD C:\\ClusterStorage\\Volume1\\a.vhds' }],
};

const lun = (SeenBy?: readonly string[], BusType = 'iSCSI'): Json => ({
  'Groups.2': { Name: 'Files', State: 'Online', OwnerNode: 'HV01' },
  'Resources.5': {
    Name: 'Lun',
    ResourceType: 'Physical Disk',
    State: 'Online',
    OwnerGroup: 'Files',
    OwnerNode: 'HV01',
  },
  'Resources.6': {
    Name: 'Sync',
    ResourceType: 'Generic Service',
    State: 'Online',
    OwnerGroup: 'Files',
    DependencyExpression: '[Lun]',
  },
  'Disks.1': { Resource: 'Lun', BusType, SeenBy },
});
const iscsiOnOwner = {
  'Networks.2': { Name: 'SAN', Role: 'None', State: 'Up' },
  'NetworkInterfaces.4': { Node: 'HV01', Network: 'SAN', State: 'Up' },
};
const onVolume = (file: string): string => `C:\\ClusterStorage\\Volume1\\${file}`;
const basedOn = (ParentPath: string): Json => ({
  'VMs.0.HardDrives.0.Chain': [{ ParentPath: onVolume('middle.vhdx') }, { ParentPath }],
});
const failed = (What: string): Json => ({ Warnings: [{ Node: 'HV01', What }] });
const external = (...names: readonly string[]) => names.map((Name) => ({ Name, SwitchType: 'External' }));
const onNewSwitch = (switches: readonly Json[]): Json => ({
  'Nodes.0.Switches': switches,
  'Nodes.1.Switches': switches,
  'VMs.0.NetworkAdapters.0.SwitchName': 'New',
  'VMs.1.NetworkAdapters.0.SwitchName': 'New',
});
const notOnLastNode: Json = Object.fromEntries(
  [1, 2, 3, 4].map((index) => [`Resources.${index}.PossibleOwners`, ['HV01', 'HV02', 'HV03']]),
);
const full = { 'SharedVolumes.0.FreeSpace': 200 * 1024 ** 2, 'VMs.0.HardDrives.0.Vhd': { VhdType: 'Dynamic' } };

const pair = clusters.pair.design;
const designs = {
  pair,
  pool: clusters.pool.design,
  tier: `${pair.replace('group SQL {', '$& tier = Gold ')}tier Gold { rto = 1h  rpo = 1h }`,
  both: `${pair}application Shop { needs = SQL and Web }`,
  either: `${pair}application Shop { needs = SQL or Web }`,
  role: `${pair}group DB { generic_service Agent }`,
  agent: `${pair}group DB { generic_service Agent }\napplication Jobs { needs = Agent }`,
  sql: `${pair}group DB { resource Instance { type = "SQL Server" } }`,
  named: `${pair}group DB { network_name Access  resource Listener { type = "SQL Server" } }`,
  script: `${pair}group DB { generic_service Agent  generic_script Export }\napplication Jobs { needs = Export }`,
  old: `${pair}virtual_machine Old { host = HV01  memory = 4GB }`,
  appliance: `${pair}virtual_machine a1-control-plane-0-7a21 { host = HV01  memory = 4GB }`,
  onePath: pair.replace('storage Store', '$& { nodes = [HV01] }'),
  cabled: `${pair}switch S1\nswitch S2`
    .replace('quorum', 'must_survive = [switch]  quorum')
    .replace(
      '64GB',
      '$&  adapter P1 { networks = [LAN, Heartbeat]  switch = S1 }  adapter P2 { networks = [LAN, Heartbeat]  switch = S2 }',
    ),
};

describe('the daily check', () => {
  // The statuses are those without the design, with it, and with --strict too. The headline is that with the design.
  // prettier-ignore
  it.each<readonly [string, keyof typeof designs, Json, string, string | object]>([
    ['a healthy cluster', 'pair', {}, '000', healthy],
    ['a healthy database', 'pair', database({ IP2: 'Offline' }, { State: 'Online' }), '000', 'synchronization'],
    ['a shared virtual disk', 'pair', sharedDisk, '000', 'survives'],
    ['an offline database', 'pair', database({ Engine: 'Offline', Agent: 'Offline' }), '111', 'online and resource Engine is offline.'],
    ['an offline name', 'pair', database({ Listener: 'Offline' }), '111', 'resource Listener is offline'],
    ['a role that moves or hangs', 'pair', database({ Engine: 'Offline' }, { State: 'Pending' }), '001', 'is pending'],
    ['a database that hangs beside failed telemetry', 'pair', database({ Engine: 'OnlinePending', Telemetry: 'Failed' }, { State: 'Failed' }), '001', 'resource Engine is pending'],
    ['an agent that starts', 'role', database({ Agent: 'OnlinePending' }, { State: 'Pending' }), '000', 'resource Agent is pending'],
    ['a needed agent that starts', 'agent', database({ Agent: 'OnlinePending' }, { State: 'Pending' }), '001', 'resource Agent is pending'],
    ['a deleted database', 'sql', database({}, { State: 'Online' }), '011', 'resource Instance is missing'],
    ['a deleted database in a pending role', 'sql', database({ Agent: 'OnlinePending' }, { State: 'Pending' }), '011', 'resource Instance is missing'],
    ['a deleted database whose name remains', 'named', database({}, { State: 'Online' }), '011', 'resource Listener is missing'],
    ['a database that is designed under its network name', 'named', { ...database({}, { State: 'Online' }), 'Resources.8.ResourceType': 'SQL Server' }, '000', 'survives'],
    ['a renamed database', 'sql', { ...database({}, { State: 'Online' }), 'Resources.8.ResourceType': 'SQL Server' }, '000', 'survives'],
    ['a deleted resource of an application', 'script', database({}, { State: 'Online' }), '011', 'outage: resource Export is missing'],
    ['failed telemetry', 'role', database({ Telemetry: 'Failed' }, { State: 'Failed' }), '000', 'resource Telemetry has failed'],
    ['a failure that affects its role', 'pair', database({ Agent: 'Failed' }), '001', 'resource Agent has failed'],
    ['a resource of an application', 'agent', database({ Agent: 'Offline' }), '011', 'outage: resource Agent is offline'],
    ['a stopped role', 'role', database({}, { State: 'Offline' }), '001', 'role DB does not run'],
    ['a persistent role', 'pair', database({}, { State: 'Offline', PersistentState: 1 }), '111', 'role DB is offline'],
    ['a VM that is off', 'pair', off, '001', 'but virtual machine SQL does not run'],
    ['a saved VM', 'pair', { 'VMs.0.State': 'FastSaved' }, '001', 'SQL does not run'],
    ['a paused VM', 'pair', { 'VMs.0.State': 'Paused' }, '001', 'SQL is paused'],
    ['a live migration', 'tier', { 'Groups.0.State': 'Pending' }, '000', 'is pending'],
    ['a quick migration', 'tier', { 'VMs.0.State': 'Saved', 'Groups.0.State': 'Pending' }, '001', 'is pending'],
    ['a VM that hangs', 'both', { 'VMs.0.State': 'Stopping', 'Groups.0.State': 'Pending' }, '001', 'is pending'],
    ['a persistent VM', 'pair', { ...off, 'Groups.0.PersistentState': 1 }, '011', 'has an outage'],
    ['a VM with a tier', 'tier', off, '011', 'has an outage'],
    ['a needed VM', 'both', { 'VMs.0.State': 'Paused' }, '011', 'has an outage'],
    ['a redundant VM', 'either', off, '001', 'SQL does not run'],
    ['an unplugged VM', 'pair', { 'VMs.0.NetworkAdapters.0.SwitchName': null }, '011', 'its designed virtual switch'],
    ['a leftover VM', 'pair', leftover('OffCritical'), '000', 'but virtual machine Old has lost its storage'],
    ['a designed VM without a role', 'old', leftover('SavedCritical'), '011', 'has an outage'],
    ['a running VM without a role', 'pair', leftover('RunningCritical'), '111', 'has an outage'],
    ['failed performance history', 'pair', failedHistory, '000', 'survives any one node.'],
    ['a lost path', 'pair', noPath, '111', 'the loss of HV01: HV02 has no storage path to disk Data'],
    ['a lost path to one of two volumes', 'pair', { ...noPath, ...secondVolume }, '111', 'the loss of HV01: HV02 has no'],
    ['a lost path beside a LUN of another node', 'pair', lostPathBesideLun('HV01'), '111', 'the path from HV02 to Lun is unknown'],
    ['a lost path beside a disk that all nodes see', 'pair', { ...lostPathBesideLun('HV01'), 'Resources.5.OwnerGroup': 'Cluster Group', 'Groups.length': 2, 'Disks.2.SeenBy': ['HV01', 'HV02'] }, '111', 'is damaged: HV02 has no storage path to disk More'],
    ['a lost path beside a LUN of that node', 'pair', lostPathBesideLun('HV02'), '111', 'HV02 has no storage path to disk More. It survives any one node'],
    ['a path that the design lacks', 'onePath', noPath, '111', 'has a path to Store.'],
    ['an unavailable volume', 'pair', access('Unavailable'), '111', 'HV02 has no access to disk Data'],
    ['ReFS', 'pair', access('FileSystemRedirected'), '000', 'survives'],
    ['a storage space', 'pair', access('BlockRedirected', 'StorageSpaceNotAttached'), '000', 'survives'],
    ['redirection in a pool', 'pool', noPath, '000', 'survives'],
    ['one dead uplink', 'pair', uplinks('Disconnected', 'Up'), '111', 'is damaged: HV01 has no link on adapter P1'],
    ['no uplink', 'pair', uplinks('Disconnected', 'Disabled'), '111', 'SQL is on a virtual switch without a network'],
    ['no uplink on an idle node', 'pair', { ...off, ...uplinks('Disconnected') }, '111', 'loss of HV02: HV01 has no link'],
    ['no link to a network', 'pair', { 'Nodes.0.Adapters': [{ Adapter: 'P1', SwitchName: 'VMs' }, { Adapter: 'P2', Status: 'Disconnected', Address: ['10.9.0.1'] }], 'Networks.2': { Name: 'Other', Role: 'Cluster', State: 'Up' }, 'NetworkInterfaces.4': { Node: 'HV01', Network: 'Other', State: 'Up', Address: '10.9.0.1' } }, '111', 'HV01 has lost network Other'],
    ['an unplugged switch without VMs', 'cabled', { ...uplinks('Up', 'Up'), 'Nodes.0.Adapters.2': { Adapter: 'P9', SwitchName: 'Lab', Status: 'Disconnected' } }, '000', 'survives'],
    ['a stopped file server beside a task', 'pair', { ...database({ Engine: 'Offline' }), 'Resources.8.ResourceType': 'File Server' }, '111', 'has an outage'],
    ['a role whose service is deleted', 'role', Object.fromEntries(Object.entries(database({}, { State: 'Online' })).slice(0, 4)), '011', 'resource Agent'],
    ['a switch without adapters on all nodes', 'pair', withoutUplinks, '000', 'but the uplink of virtual switch VMs is unknown'],
    ['working cables', 'cabled', uplinks('Up', 'Up'), '000', 'survives'],
    ['a dead uplink of another name', 'cabled', uplinks('Up', 'Up', 'Disconnected'), '111', 'the switch of P3 on HV01 is unknown'],
    ['dead uplinks to one switch', 'cabled', { ...uplinks('Disconnected', 'Up'), 'Nodes.1.Adapters': uplinks('Disconnected', 'Up')['Nodes.0.Adapters'] }, '111', 'S2: HV01 and HV02 have no link on adapter P1'],
    ['a network that no node reaches', 'pair', besideIscsi('Unreachable', 'Unreachable'), '111', 'HV01 and HV02 have lost network Other. It survives'],
    ['a network that one node has lost', 'pair', besideIscsi('Unreachable', 'Failed'), '111', 'cannot be verified'],
    ['the same with known paths', 'pair', { ...besideIscsi('Unreachable', 'Failed'), ...access('Direct') }, '111', 'survives'],
    ['a LUN that all nodes see', 'pair', lun(['HV01', 'HV02']), '000', healthy],
    ['a LUN in an older file', 'pair', lun(), '000', 'but whether every node sees Lun is unknown'],
    ['a LUN that only its owner sees', 'pair', lun(['HV01']), '111', 'the loss of HV01: HV02 has no storage path to disk Lun'],
    ['the same beside a working volume', 'pair', { ...lun(['HV01'], 'SAS'), ...access('Direct') }, '111', 'the loss of HV01: HV02 has no storage path to disk Lun'],
    ['a storage space in a role', 'pair', lun(['HV01'], 'Spaces'), '000', healthy],
    ['no interface for iSCSI', 'pair', { ...lun(), ...iscsiOnOwner }, '111', 'HV02 has lost network SAN'],
    ['no such interface, but a path', 'pair', { ...lun(['HV01', 'HV02']), ...iscsiOnOwner }, '000', 'survives'],
    ['a local base disk', 'pair', basedOn('C:\\base.vhdx'), '111', 'the loss of HV01'],
    ['a shared base disk', 'pair', basedOn(onVolume('base.vhdx')), '000', healthy],
    ['an unread disk of a running VM', 'pair', failed(`Get-VHD ${onVolume('SQL\\os.vhdx')}`), '001', 'the result of'],
    ['an unread disk of a leftover VM', 'pair', { ...leftover('Off'), ...failed(`Get-VHD ${onVolume('Old\\os.vhdx')}`) }, '000', healthy],
    ['an unread TPM of a leftover VM', 'pair', { ...leftover('Off'), ...failed('TPM of Old') }, '000', healthy],
    ['an unread disk on a share', 'pair', { 'VMs.0.HardDrives.1': { Path: '\\\\NAS\\VMs\\a.vhdx' }, ...failed('Get-VHD \\\\NAS\\VMs\\a.vhdx') }, '000', 'the result of'],
    ['a possible owner without Hyper-V', 'pool', { 'Nodes.3.Features': ['Failover-Clustering'] }, '111', 'Node HV04 has an error'],
    ['unread switches', 'pair', failed('Get-VMSwitch'), '001', 'the result of'],
    ['the same on a node without Hyper-V', 'pool', { 'Nodes.3.Features': ['Failover-Clustering'], ...notOnLastNode, Warnings: [{ Node: 'HV04', What: 'Get-VMSwitch' }] }, '000', 'survives'],
    ['a replaced switch', 'pair', onNewSwitch(external('New')), '000', 'survives'],
    ['another switch beside the designed one', 'pair', onNewSwitch(external('New', 'VMs')), '011', 'its designed virtual switch'],
    ['a private switch instead', 'pair', onNewSwitch([{ Name: 'New', SwitchType: 'Private' }]), '011', 'its designed virtual switch'],
    ['a replaced appliance', 'appliance', { 'VMs.2': machine('a1-control-plane-0-c9d4', { IsClustered: false }) }, '000', 'survives'],
    ['another VM instead', 'appliance', leftover('Running'), '011', 'is missing'],
    ['a full volume', 'pair', full, '111', 'is damaged: disk Data is almost full'],
    ['a volume full of fixed disks', 'pair', { ...full, 'VMs.0.HardDrives.0.Vhd': { VhdType: 'Fixed' }, 'VMs.1.HardDrives.0.Vhd': { VhdType: 'Fixed' } }, '111', 'almost full'],
  ])('with %s', async (_, name, changes, statuses, expected) => {
    const file = put(folder, 'today.json', changedFile(clusters[name === 'pool' ? name : 'pair'].file, changes));
    const command = ['verify', file, '--design', put(folder, 'design.hacluster', designs[name])];
    const designed = await run(command);
    const results = [await run(['verify', file]), designed, await run([...command, '--strict'])];
    const [first = ''] = (designed.stdout || designed.stderr).split('\n');
    await expectAnswer(expected, first, command);
    expect(first).not.toMatch(/ but .* but |ignored/);
    expect(results.map(({ status }) => status).join(''), results.at(-1)?.stderr).toBe(statuses);
  });

  it.each([
    ['Running', 0],
    ['Starting', 1],
  ])('of a pending role whose virtual machine is %s exits with %i without a design', async (state, expected) => {
    const file = changedFile(clusters.pair.file, { 'VMs.0.State': state, 'Groups.0.State': 'Pending' });
    expect((await run(['verify', '-', '--strict'], file)).status).toBe(expected);
  });

  it('takes all disks of a storage from a node that is only recorded as the owner of a volume', async () => {
    const disk = { ResourceType: 'Physical Disk', State: 'Online' };
    const changes = {
      ...noPath,
      'Groups.2': { Name: 'Files', State: 'Online', OwnerNode: 'HV01' },
      'Resources.5': { ...disk, Name: 'Lun', OwnerGroup: 'Files', OwnerNode: 'HV01' },
      'Resources.6': { ...disk, Name: 'Data', OwnerGroup: 'Volume', OwnerNode: 'HV02' },
      'Resources.7': {
        Name: 'Sync',
        ResourceType: 'Generic Service',
        State: 'Online',
        OwnerGroup: 'Files',
        DependencyExpression: '[Lun]',
      },
      'SharedVolumes.1': { ...secondVolume['SharedVolumes.1'], State: 'Offline' },
      'Disks.2': secondVolume['Disks.1'],
      'Disks.0.BusType': 'SAS',
      'Disks.1': { Resource: 'Lun', BusType: 'SAS' },
    };
    const { stdout } = await run(['verify', '-', '--format', 'json'], changedFile(clusters.pair.file, changes));
    expect(stdout).toMatch(/"lost":[^\]]*"Files"/);
  });

  it.each<readonly [RegExp, Json]>([
    [/The file is [\d,]+ days old/, { 'Collected.At': new Date().toISOString() }],
    [/The access of each node to the Cluster Shared Volumes is unknown/, access('Direct')],
    [
      /The link state of the adapters is unknown/,
      { ...uplinks('Up'), 'Nodes.1.Adapters': [{ SwitchName: 'VMs', Status: 'Up' }] },
    ],
  ])('says %s only of an older file', async (sentence, changes) => {
    const old = { 'Collected.At': '2020-01-01T05:00:00Z' };
    expect((await run(['verify', '-'], changedFile(clusters.pair.file, old))).stdout).toMatch(sentence);
    expect((await run(['verify', '-', '--verbose'], changedFile(clusters.pair.file, changes))).stdout).not.toMatch(
      sentence,
    );
  });

  it.each([
    ['resource Engine { type = "SQL Server" }', 1],
    ['physical_disk Spare  resource Engine { type = "SQL Server"  depends_on = Spare }', 0],
  ])('of a role with %s and the disk Spare exits with %i', async (resources, expected) => {
    const design = `cluster C { version = "2025" }\nnode A\nnode B\nnode D\nstorage SAN\ndisk Spare { storage = SAN }\ngroup DB { ${resources} }`;
    const { status, stdout } = await run(
      ['verify', '-', '--strict', '--moves'],
      `defaults { node { memory = 64GB } }\n${design}`,
    );
    expect([status, stdout.includes('a disk that nothing else uses (Spare)')]).toEqual([expected, expected === 1]);
    expect(stdout.includes('2 moves tested, 0 failed')).toBe(expected === 0);
  });
});
