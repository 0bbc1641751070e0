// @module-tag slow

import { describe, expect, it } from 'vitest';
import { FailureSimulator } from '../../../src/analysis/failures/simulator';
import { withoutMemory } from '../../../src/analysis/changes/node-outcomes';
import { verifyTolerance } from '../../../src/analysis/tolerance/verify';
import type { FaultKind } from '../../../src/model/kinds';
import { runToEnd } from '../../../src/util/slices';
import { importedFrom } from '../../interchange/compare/support';
import type { Json } from '../../interchange/import/collected';
import { expectAnswer, healthy, survivesAny } from '../expected-answer';
import { put, run, runInTerminal, temporaryFolder } from '../run';
import { changedFile, clusters, gigabyte } from './real-cluster';

const folder = temporaryFolder();

type Name = keyof typeof clusters;

function filesOf(name: Name, changes: Json, edit = (text: string) => text): { design: string; file: string } {
  return {
    design: put(folder, 'design.hacluster', edit(clusters[name].design)),
    file: put(folder, 'collected.json', changedFile(clusters[name].file, changes)),
  };
}

const failedWitness = { 'Resources.0.State': 'Failed' };
const oneOwner = { 'Resources.5': { Name: 'Data', ResourceType: 'Physical Disk', PossibleOwners: ['HV01'] } };
const degraded = { 'Disks.0.HealthStatus': 'Warning' };
const copies = 'Disks.0.Layouts.0.NumberOfDataCopies';
const unreached = (index: number, State: string): Json => ({
  [`Nodes.${index}`]: { Name: `HV0${index + 1}`, Id: index + 1, State, Reached: false },
});
const apart = { AffinityRules: [{ Name: 'Apart', RuleType: 'DifferentNode', Groups: ['SQL', 'Web'] }] };
const iscsi = {
  'Disks.0.BusType': 'iSCSI',
  'Networks.2': { Name: 'SAN', Role: 'None', State: 'Up' },
  'NetworkInterfaces.4': { Node: 'HV01', Network: 'SAN', State: 'Up' },
  'NetworkInterfaces.5': { Node: 'HV02', Network: 'SAN', State: 'Up' },
};
const lostIscsi = { ...iscsi, 'NetworkInterfaces.5': { Node: 'HV02', Network: 'SAN', State: 'Failed' } };
const uplinks = Object.fromEntries(
  [0, 1, 2, 3].flatMap((index): [string, unknown][] => [
    [`Nodes.${index}.Adapters`, [{ Adapter: 'NIC', SwitchName: 'VMs', Address: [`10.0.0.1${index}`] }]],
    [`NetworkInterfaces.${2 * index}.Address`, `10.0.0.1${index}`],
  ]),
);
const privateSwitch = { 'Nodes.0.Switches.0.SwitchType': 'External', 'Nodes.1.Switches.0.SwitchType': 'Private' };
const privateOnAll = { ...privateSwitch, 'Nodes.0.Switches.0.SwitchType': 'Private' };
/** The switch of each node is on the adapter of one of its two networks. */
const switchOn = (...networks: readonly number[]): Json =>
  Object.fromEntries(
    networks.flatMap((chosen, node): [string, unknown][] => {
      const adapters = [0, 1].map((network) => ({
        Adapter: `NIC${network}`,
        SwitchName: network === chosen ? 'VMs' : null,
        Address: [`10.0.${network}.1${node}`],
      }));
      return [
        [`Nodes.${node}.Adapters`, adapters],
        ...adapters.map(({ Address }, at): [string, unknown] => [
          `NetworkInterfaces.${2 * node + at}.Address`,
          Address[0],
        ]),
      ];
    }),
  );
const diskWitness = (...SeenBy: readonly string[]): Json => ({
  'Quorum.ResourceType': 'Physical Disk',
  'Resources.0.ResourceType': 'Physical Disk',
  'Disks.1': { Resource: 'Witness', BusType: 'SAS', SeenBy },
  'Disks.0.BusType': 'SAS',
  'SharedVolumes.0.Access': ['HV01', 'HV02'].map((Node) => ({ Node, StateInfo: 'Direct' })),
});
const stopped = (index: number): Json => ({ [`Groups.${index}.State`]: 'Offline', [`VMs.${index}.State`]: 'Off' });

describe('a cluster some time after it was built', () => {
  // The statuses are those of verify, verify with the design, and compare.
  // prettier-ignore
  it.each<readonly [Name, Json, string, string | object]>([
    ['pair', {}, '000', survivesAny('node')],
    ['pair', failedWitness, '110', 'HVCL would not survive the loss of HV01 or HV02: its witness has failed.'],
    ['pair', { 'Quorum.QuorumResource': null, 'Nodes.1.DynamicWeight': 0 }, '111', 'the loss of HV01: '],
    ['pair', { 'Quorum.QuorumResource': null, 'Nodes.0.DynamicWeight': 0 }, '111', 'the loss of HV02: '],
    ['pair', { 'Resources.0.State': 3 }, '110', 'its witness is offline'],
    ['pair', { 'Resources.0.State': 'Odd' }, '110', 'its witness is in the unknown state "odd"'],
    ['pair', { 'Resources.0.State': undefined }, '110', 'the state of the witness is unknown'],
    ['pair', { 'Nodes.1.State': 'Paused' }, '110', 'the loss of HV01: node HV02 is paused'],
    ['pair', { 'Nodes.1.State': 'Joining' }, '110', 'node HV02 is joining'],
    ['pair', { 'Nodes.1.State': -1 }, '110', 'node HV02 is in the unknown state'],
    ['pair', { 'Nodes.1.StatusInformation': 'Quarantined' }, '110', 'node HV02 is quarantined'],
    ['pair', unreached(1, 'Down'), '110', 'node HV02 is down'],
    ['pair', unreached(1, 'Up'), '110', 'cannot be verified: the memory of HV02 is unknown'],
    ['pair', { 'Networks.0.State': 'Down' }, '110', 'has an outage: network LAN is down'],
    ['pair', { 'Networks.1.State': 'Down' }, '110', 'is damaged: network Heartbeat is down'],
    ['pair', { 'NetworkInterfaces.2.State': 'Failed' }, '110', 'HV02 has lost network LAN'],
    ['pair', { 'NetworkInterfaces.3.State': 'Failed' }, '110', 'is damaged: HV02 has lost network Heartbeat'],
    ['pair', { 'SharedVolumes.0.State': 'Failed' }, '110', 'is not fully online: disk Data has failed'],
    ['pair', { 'Groups.0.State': 'Failed' }, '110', 'has an outage: role SQL has failed'],
    ['pair', { 'Resources.2.State': 'Failed' }, '110', 'has an outage: role SQL has failed'],
    ['pair', { 'VMs.0.State': 'PausedCritical' }, '110', 'virtual machine SQL has lost its storage'],
    ['pair', { 'Groups.0.State': 'Offline', 'VMs.0.State': 'Off' }, '000', 'survives'],
    ['pair', { 'Groups.0.State': 'Pending', 'Groups.0.OwnerNode': 'HV02' }, '000', 'survives'],
    ['pair', { 'Nodes.0.Updates': ['KB1'], 'Nodes.0.Switches.1': { Name: 'Test' } }, '000', 'survives'],
    ['pair', { 'VMs.0.MemoryAssigned': 8 * gigabyte }, '000', 'survives'],
    ['pair', { 'VMs.0.MemoryAssigned': 60 * gigabyte }, '111', 'enough free memory'],
    ['pair', { 'VMs.0.MemoryStartup': 60 * gigabyte, 'Networks.1.State': 'Down' }, '111', 'memory. Also, network'],
    ['pair', { 'Nodes.0.Switches': [], ...stopped(0) }, '111', 'the loss of HV02'],
    ['pair', { 'VMs.0.DvdDrives': [{ Path: 'C:\\setup.iso' }] }, '111', 'the loss of HV01'],
    ['pair', { 'VMs.0.DvdDrives': [{ Path: 'C:\\ClusterStorage\\Volume1\\setup.iso' }] }, '000', 'survives'],
    ['pair', { 'SharedVolumes.0.PossibleOwners': ['HV01'] }, '000', 'whether every node may own Data is unknown'],
    ['pair', oneOwner, '111', 'the loss of HV01'],
    ['pair', { 'Resources.2.PossibleOwners': ['HV01'] }, '011', 'except 1 VM that is not protected'],
    ['pair', { ...unreached(1, 'Down'), 'Groups.1.State': 'Failed', 'VMs.1': null }, '110', 'role Web has failed'],
    ['pair', apart, '111', 'would not survive'],
    ['pair', { ...lostIscsi, 'Disks.0.BusType': 'Fibre Channel' }, '111', 'is damaged: HV02 has lost network SAN'],
    ['pair', { ...lostIscsi, 'Disks.0.BusType': null }, '111', 'cannot be verified'],
    ['pair', lostIscsi, '111', 'cannot be verified: HV02 has lost network SAN, and the network of storage iSCSI is'],
    ['pair', { ...iscsi, 'NetworkInterfaces.3.State': 'Failed' }, '111', 'is damaged: HV02 has lost network Heartbeat'],
    ['pair', { ...stopped(0), 'Groups.0.PersistentState': 1 }, '010', 'survives'],
    ['pair', { ...stopped(0), 'Groups.0.PersistentState': 0 }, '000', 'survives'],
    ['pair', { ...stopped(0), 'VMs.0.State': 'OffCritical' }, '110', 'SQL has lost its storage'],
    ['pair', { ...stopped(0), ...stopped(1) }, '110', 'runs none of its roles'],
    ['pair', { VMs: undefined }, '110', 'cannot be verified'],
    ['pair', { Resources: [] }, '110', 'cannot be verified'],
    ['pair', { ...failedWitness, Quorum: null }, '110', 'Witness has failed'],
    ['pair', privateSwitch, '111', 'Web is on a virtual switch without a network'],
    ['pair', { 'Nodes.1.Switches': [] }, '111', 'Web uses a virtual switch that its node does not have'],
    ['pool', { 'Nodes.1.Switches.0.Name': 'Other' }, '111', 'Web uses a virtual switch that its node does not have'],
    ['pair', switchOn(0, 1), '000', 'but the network of virtual switch VMs is unknown'],
    ['pair', diskWitness('HV01', 'HV02'), '001', healthy],
    ['pair', diskWitness('HV01'), '111', 'the loss of HV01: HV02 has no storage path to disk Witness'],
    ['pair', { 'Nodes.1.Switches': null }, '000', 'survives'],
    ['pair', { 'Nodes.1.Switches': [{ Name: null }] }, '000', 'survives'],
    ['pool', { 'Resources.2.PossibleOwners': ['HV02', 'HV03'] }, '111', 'cannot be verified: how SQL can run on HV01 is unknown'],
    ['pair', { ...privateSwitch, ...stopped(1) }, '111', 'would not survive the loss of HV01'],
    ['pair', privateOnAll, '010', 'survives'],
    ['pair', { ...failedWitness, 'VMs.0.MemoryStartup': 60 * gigabyte }, '111', 'memory. Also, its witness'],
    ['pool', { 'NetworkInterfaces.2.State': 'Failed' }, '110', 'cannot be verified: HV02 has lost network LAN'],
    ['pool', { ...uplinks, 'NetworkInterfaces.2.State': 'Failed' }, '110', 'is not fully online: HV02 has lost network LAN'],
    ['pool', { ...uplinks, 'NetworkInterfaces.3.State': 'Failed' }, '110', 'survives'],
    ['pool', { ...uplinks, 'Nodes.1.Adapters': [{ Adapter: 'NIC' }] }, '111', 'Web is on a virtual switch without'],
    ['pool', { Disks: undefined }, '110', 'cannot be verified: the health of the pool'],
    ['pool', { ...degraded, 'Nodes.3.State': 'Paused', 'PoolDrives.0.HealthStatus': 2 }, '110', 'would not survive'],
    ['pool', { ...degraded, 'Nodes.3.State': 'Paused', 'PoolDrives.3.HealthStatus': 1 }, '110', 'survives'],
    ['pool', {}, '000', healthy],
    ['pool', { 'Disks.0.HealthStatus': undefined }, '000', 'but the health of the pool is unknown'],
    ['pool', degraded, '110', 'is damaged: disk Data is degraded'],
    ['pool', { ...degraded, 'PoolDrives.0.HealthStatus': 1, 'PoolDrives.1.HealthStatus': 2 }, '110', '2 drives'],
    ['pool', { ...degraded, ...unreached(3, 'Down'), 'PoolDrives.3.HealthStatus': 1 }, '110', 'node HV04 is down'],
    ['pool', { ...degraded, [copies]: 2 }, '111', 'any of the 4 nodes: disk Data is degraded'],
    ['pool', { 'Disks.0.HealthStatus': 'Unhealthy' }, '110', 'disk Data is unhealthy'],
    ['pool', { [copies]: 2 }, '011', 'survives'],
    ['pool', { [copies]: 1 }, '111', 'would not survive'],
    ['racks', {}, '000', 'survives'],
    ['racks', { 'Cluster.FaultDomainAwarenessDefault': 'StorageScaleUnit', [copies]: 2 }, '011', 'survives'],
  ])('%s with %j exits with %s', async (name, changes, statuses, expected) => {
    const { design, file } = filesOf(name, changes);
    const alone = await run(['verify', file]);
    const others = [await run(['verify', file, '--design', design]), await run(['compare', design, file])];
    await expectAnswer(expected, alone.stdout.split('\n')[0] ?? '', ['verify', file]);
    expect([alone, ...others].map(({ status }) => status).join('')).toBe(statuses);
  });

  it('says that it takes a private switch for intended, if no design gives it a network', async () => {
    const { stdout } = await run(['verify', filesOf('pair', privateOnAll).file]);
    expect(stdout).toContain('Virtual switch VMs is private or internal on all nodes.');
  });

  // prettier-ignore
  it.each<readonly [string, Name, Json, string, string]>([
    ['verify', 'pair', lostIscsi, 'Checked 0 of 2 ', '2 survived'],
    ['verify', 'pair', switchOn(0, 0), 'survives any one node.', 'virtual switch'],
    ['verify', 'pair', switchOn(1, 1), 'but whether virtual switch VMs leads to LAN is unknown', 'outage'],
    ['verify', 'pair', privateOnAll, 'is on a virtual switch without a network', 'intended'],
    ['verify', 'pair', stopped(0), 'but virtual machine SQL does not run', 'missing'],
    ['verify', 'pair', { 'Groups.length': 1, 'VMs.length': 1, 'Resources.length': 3 }, 'is damaged: virtual machine Web is missing', 'does not run'],
    ['verify', 'pair', { ...unreached(1, 'Down'), ...stopped(1) }, 'Checked 1 ', '1 survived'],
    ['verify', 'pair', { 'VMs.0.DvdDrives': [{ Path: 'C:\\setup.iso' }] }, 'has mounted', 'virtual hard disk file'],
    ['compare', 'pool', { [copies]: 1 }, 'resiliency of Data: three_way_mirror → simple', 'At the moment'],
    ['compare', 'pair', oneOwner, 'possible_owners of Data: HV01, HV02 → HV01', 'At the moment'],
    ['compare', 'pair', { 'Nodes.1.State': 'Paused' }, 'state of HV02: up → paused', 'is paused'],
    ['compare', 'pair', {}, 'speed of Heartbeat: 25Gbps', '25000'],
  ])('%s of %s with %j says "%s"', async (command, name, changes, said, unsaid) => {
    const { design, file } = filesOf(name, changes, (text) => text.replace('role = cluster', '$&  speed = 25Gbps'));
    const files = command === 'verify' ? [file, '--design', design] : [design, file];
    const { stdout } = await run([command, ...files, '--verbose']);
    expect(stdout).toContain(said);
    expect(stdout).not.toContain(unsaid);
  });

  it('gets the owners of a Cluster Shared Volume back from the script', async () => {
    const { design, file } = filesOf('pair', oneOwner);
    expect((await run(['compare', design, file, '--format', 'powershell'])).stdout).toMatch(
      /Get-ClusterSharedVolume -Name 'Data' \| Set-ClusterOwnerNode -Owners .*'HV01', 'HV02'/,
    );
  });

  it.each([
    ['2022', 'quick', 'live'],
    ['2025', 'live', 'quick'],
  ])('without a domain, is changed on %s by %s migration', async (version, used, unused) => {
    const { design, file } = filesOf('pair', { 'Groups.0.OwnerNode': 'HV02' }, (text) =>
      text
        .replace('"2025"', `"${version}"  domain_controllers = []`)
        .replace('processors = 2', '$&  possible_owners = [HV01]'),
    );
    for (const args of [
      ['compare', design, file, '--format'],
      ['export', design, '--to'],
    ]) {
      const { stdout } = await run([...args, 'powershell']);
      expect(stdout).toContain(`${used} migration`);
      expect(stdout).not.toContain(`${unused} migration`);
      expect(stdout.includes('-MigrationType Quick')).toBe(used === 'quick');
    }
  });

  it('has the same failed elements in each command', async () => {
    const { design, file } = filesOf('pair', failedWitness);
    const json = async (...args: readonly string[]): Promise<unknown> =>
      JSON.parse((await run([...args, '--format', 'json'])).stdout);
    const problems = [{ kind: 'witness', name: 'Witness', state: 'failed', outage: false }];
    expect(await json('verify', file)).toMatchObject({ collected: { problems } });
    expect(await json('compare', design, file)).toMatchObject({ problems, not_survived: [] });
    expect((await run(['compare', design, file])).stdout).toMatch(/At the moment.*\n {2}The witness has failed\./);
    expect((await run(['import', file])).stderr).toContain(
      'In the cluster, the witness has failed. The new design describes the repaired cluster.',
    );
  });

  it('leads with the worse outcome and its cause, in either order and any format', async () => {
    const { design, file } = filesOf(
      'pair',
      { 'Nodes.1.LogicalProcessorCount': 1, 'VMs.1.ProcessorCount': 1 },
      (text) => text.replace('Web { memory = 4GB  processors = 2', 'Web { memory = 4GB'),
    );
    expect((await run(['compare', design, file])).stdout).toMatch(
      /^[√!×] As built, the failure of HV01 stops SQL; as designed, it does not\.\n {2}SQL stays down because .* processors\./,
    );
    expect((await run(['compare', file, design, '--format', 'powershell'])).status).toBe(1);
  });

  it.each([
    [2, 1],
    [3, 0],
  ])(
    'with %i copies of an unstated mirror exits with %i, even if one node is all that must be survived',
    async (count, status) => {
      const { design, file } = filesOf('pool', { [copies]: count }, (text) => text.replace('tolerates = 2', ''));
      expect((await run(['compare', design, file])).status).toBe(status);
    },
  );

  it('takes the cabling and the domain controllers from the design', async () => {
    const cabled = (text: string): string =>
      `${text}switch S1\nswitch S2\ndisk Spare { storage = Store  clustered = false }`
        .replace('quorum', 'must_survive = [switch]  quorum')
        .replace(
          '64GB',
          '64GB  adapter P1 { networks = [LAN]  switch = S1 }  adapter P2 { networks = [Heartbeat]  switch = S2 }',
        );
    const withDomain = (text: string): string =>
      text.replace('quorum', 'domain_controllers = [SQL]  quorum').replace('local_account = true', '');
    for (const [edit, loss] of [
      [cabled, 'S1'],
      [withDomain, 'HV01'],
    ] as const) {
      const { design, file } = filesOf('pair', {}, edit);
      expect((await run(['verify', file, '--design', design])).stdout).toContain(
        `would not survive the loss of ${loss}`,
      );
      expect((await run(['compare', design, file])).status).toBe(0);
    }
    expect((await run(['verify', filesOf('pair', {}).file])).stdout).toContain('add --design FILE');
  });

  it('lets the design decide whether a rule is soft', async () => {
    const rule = 'affinity_rule Apart { kind = different_node  groups = [SQL, Web]  soft = true }';
    const { design, file } = filesOf('pair', apart, (text) => text + rule);
    expect((await run(['verify', file])).stdout).toContain('Affinity rule Apart counts as strict');
    for (const args of [
      ['verify', file, '--design', design],
      ['compare', design, file],
    ]) {
      const { status, stdout } = await run(args);
      expect([status, stdout]).toEqual([0, expect.stringContaining('Apart counts as soft, as designed')]);
    }
  });

  it.each([
    [['HV01', 'HV02'], 0],
    [['HV01'], 1],
  ])('with an availability group that %j may own exits with %i', async (PossibleOwners, status) => {
    const changes = {
      'Groups.2': { Name: 'Sales', OwnerNode: 'HV01', State: 'Online' },
      'Resources.5': { Name: 'AG', ResourceType: 'SQL Server Availability Group', OwnerGroup: 'Sales', PossibleOwners },
    };
    const role = 'group Sales { owner = HV01  availability_group AG { replica HV01 { }  replica HV02 { } } }';
    const { design, file } = filesOf('pair', changes, (text) => text + role);
    const verified = await run(['verify', file, '--design', design]);
    expect([verified.status, (await run(['compare', design, file])).status]).toEqual([status, status]);
    expect(verified.stdout).toContain('The synchronization of AG is unknown');
  });

  it('is imported with a running virtual machine in a failed role', async () => {
    const { file } = filesOf('pair', { 'Groups.0.State': 'Failed', 'VMs.0.State': 'Off' });
    expect((await run(['import', file])).stdout).not.toMatch(/state +=/);
  });

  it.each([
    ['Healthy', '√ No setting differs.'],
    [undefined, '! No setting differs, but the health of the pool is unknown.'],
  ])('is compared with its own import, with the health %s', async (health, headline) => {
    const { file } = filesOf('pool', { 'Disks.0.HealthStatus': health });
    const design = put(folder, 'imported.hacluster', (await run(['import', file])).stdout);
    expect((await runInTerminal(['compare', design, file])).stdout).toContain(headline);
  });

  it('fails with --strict if something is unknown', async () => {
    const { file } = filesOf('pool', { 'Disks.0.HealthStatus': undefined });
    expect((await run(['verify', file, '--strict'])).stderr).toContain('the health of the pool is unknown');
  });

  it.each<Json>([
    { Nodes: [] },
    { Groups: undefined },
    { VMs: 'none' },
    { 'Resources.0': 7 },
    { 'Nodes.0.Name': null },
  ])('is refused with %j', async (changes) => {
    const { design, file } = filesOf('pair', changes);
    for (const { status, stderr } of [await run(['verify', file]), await run(['compare', design, file])])
      expect([status, stderr]).toEqual([2, expect.stringContaining('The collected file is damaged')]);
  });

  it('is refused if it is cut off, or with the design of another cluster', async () => {
    const { design, file } = filesOf('pair', {}, (text) => text.replaceAll('HV0', 'N'));
    expect((await run(['verify', file, '--design', design])).status).toBe(2);
    expect((await run(['verify', '-'], changedFile(clusters.pair.file, {}).slice(0, 900))).status).toBe(2);
  });
});

function otherValues(value: unknown): readonly unknown[] {
  if (typeof value === 'boolean') return [!value];
  if (typeof value === 'number') return [0, value - 1, Math.ceil(value / 9), value * 15];
  if (Array.isArray(value)) return [[], value.slice(0, 1), value.slice(1)];
  if (typeof value !== 'string') return [];
  return value.includes('ClusterStorage') ? [value.replace('ClusterStorage', 'Local')] : [null, 'None'];
}

/** Returns each change of one value. States, owners and types of resources are not settings. */
function changesIn(value: unknown, path: readonly string[] = []): readonly Json[] {
  if (/State|Health|OwnerNode|ResourceType|Schema|Collected/.test(path.at(-1) ?? '')) return [];
  const own = path.length > 1 ? otherValues(value).map((other) => ({ [path.join('.')]: other })) : [];
  const inner = typeof value === 'object' && value !== null ? Object.entries(value) : [];
  return [...own, ...inner.flatMap(([key, part]) => changesIn(part, [...path, key]))];
}

describe('any setting with which a required failure is not survived', () => {
  it.each<readonly [Name, number, readonly FaultKind[]]>([
    ['pair', 1, ['node']],
    ['pool', 2, ['node']],
    ['racks', 1, ['node', 'rack']],
  ])('fails the comparison of %s', async (name, failures, kinds) => {
    const missed: Json[] = [];
    let harmful = 0;
    for (const changes of changesIn(clusters[name].file)) {
      // The verdict on a plain import owes nothing to the comparison.
      const { cluster } = importedFrom(JSON.parse(changedFile(clusters[name].file, changes)) as Json);
      if (withoutMemory(cluster).length > 0) continue;
      const work = verifyTolerance(new FailureSimulator(cluster), { failures, kinds, ordered: false }, true);
      if (runToEnd(work).counterexamples.length === 0) continue;
      const { design, file } = filesOf(name, changes);
      harmful += 1;
      if ((await run(['compare', design, file])).status === 0) missed.push(changes);
    }
    expect(missed).toEqual([]);
    expect(harmful).toBeGreaterThan(10);
  });
});
