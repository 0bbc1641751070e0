// @module-tag slow

import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { group, machine, type Json } from '../../interchange/import/collected';
import { propertyRuns } from '../../support/property-runs';
import { expectAnswer, survivesAny } from '../expected-answer';
import { put, run, runInTerminal, temporaryFolder } from '../run';
import { changedFile, clusters, gigabyte } from './real-cluster';

const folder = temporaryFolder();

type Name = keyof typeof clusters;

const volume = 'C:\\ClusterStorage\\Volume1';
const checkpoint = (digit: number): string => `${volume}\\SQL\\os_${digit}C88CE40-FA3A-47CC-8319-462E299396C7.avhdx`;

/** The disk of a virtual machine: the attached file, and then its ancestors. The last one holds 500 GB, and the others 5 GB. */
function chain(index: number, ...paths: readonly string[]): Json {
  const Chain = paths.map((Path, position) => {
    const ParentPath = paths[position + 1];
    const FileSize = (ParentPath ? 5 : 500) * gigabyte;
    return { Path, ParentPath, VhdType: ParentPath ? 'Differencing' : 'Dynamic', Size: 600 * gigabyte, FileSize };
  });
  return { [`VMs.${index}.HardDrives`]: [{ Path: paths[0], Vhd: Chain[0], Chain }] };
}

const mounted = (...paths: readonly string[]): Json => ({ 'VMs.0.DvdDrives': paths.map((Path) => ({ Path })) });
const localIso = mounted('C:\\setup.iso');
const localBase = chain(0, checkpoint(1), checkpoint(2), 'C:\\VMs\\os.vhdx');
const checkpoints = chain(0, checkpoint(1), checkpoint(2), `${volume}\\SQL\\os.vhdx`);
const commonParent = {
  ...chain(0, `${volume}\\SQL\\os.vhdx`, `${volume}\\gold.vhdx`),
  ...chain(1, `${volume}\\Web\\os.vhdx`, `${volume}\\gold.vhdx`),
};
const owners = (...PossibleOwners: readonly string[]): Json => ({
  'Resources.5': { Name: 'Data', ResourceType: 'Physical Disk', State: 'Online', PossibleOwners },
});
const layout = (ResiliencySettingName: string, NumberOfDataCopies: number, PhysicalDiskRedundancy: number): Json => ({
  'Disks.0.Layouts': [{ ResiliencySettingName, NumberOfDataCopies, PhysicalDiskRedundancy }],
});

const failed = (What: string): Json => ({ Warnings: [{ Node: 'HV01', What, Text: 'Access is denied.' }] });
const unreached = { 'Nodes.1.Reached': false };
const freeMemory = (...gigabytes: readonly number[]): Json =>
  Object.fromEntries(gigabytes.map((free, index) => [`Nodes.${index}.FreePhysicalMemory`, (free * gigabyte) / 1024]));

const recent = { Collected: { At: new Date().toISOString() } };

async function importOf(name: Name, changes: Json): Promise<{ file: string; design: string; report: string }> {
  const file = put(folder, 'collected.json', changedFile(clusters[name].file, { ...recent, ...changes }));
  const { stdout, stderr } = await run(['import', file, '--verbose']);
  return { file, design: put(folder, 'imported.hacluster', stdout), report: stderr };
}

/** The mark that a terminal shows before the answer. */
async function markOf(args: readonly string[]): Promise<string> {
  return (await runInTerminal(args)).stdout.charAt(0);
}

describe('the imported design of a cluster in which nothing has failed', () => {
  const green = survivesAny('node', { mark: 'green' });

  // prettier-ignore
  it.each<readonly [Name, Json, number, string | object]>([
    ['pair', localIso, 1, 'file C:\\setup.iso is unavailable'],
    ['pair', mounted(`${volume}\\tools.iso`, 'C:\\setup.iso'), 1, 'file C:\\setup.iso is unavailable'],
    ['pool', mounted(`${volume}\\setup.iso`), 0, green],
    ['pool', mounted('\\\\NAS\\ISO\\setup.iso'), 0, survivesAny('node')],
    ['pool', mounted('C:\\Windows\\System32\\vmguest.iso'), 0, green],
    ['pair', localBase, 1, 'file C:\\VMs\\os.vhdx is unavailable'],
    ['pool', checkpoints, 0, green],
    ['pool', commonParent, 0, green],
    ['pair', owners('HV01'), 1, 'lacks a restriction of the real cluster.\nOnly HV01 may own Cluster Shared Volume Data'],
    ['pair', { 'SharedVolumes.0.PossibleOwners': ['HV01'] }, 1, 'Cluster Shared Volume Data lacks a node'],
    ['pool', layout('Simple', 1, 0), 1, 'Disk Data tolerates no failed drive or node'],
    ['pool', layout('Parity', 1, 1), 0, green],
    ['pair', freeMemory(40, 2), 1, 'no node has enough free memory'],
    ['pool', failed('DVD drives of SQL'), 1, 'the result of "DVD drives of SQL" is unknown'],
    ['pool', failed('Get-HotFix'), 0, green],
    ['pool', unreached, 1, 'the configuration of HV02 is unknown'],
  ])('%s with %j exits from verify --strict with %d', async (name, changes, status, expected) => {
    const command = ['verify', (await importOf(name, changes)).design, '--strict'];
    const outcome = await run(command);
    await expectAnswer(expected, outcome.stdout, command);
    expect(outcome.status).toBe(status);
  });

  const anyChanges = fc.tuple(
    fc.constantFrom(
      {},
      localIso,
      mounted(`${volume}\\setup.iso`),
      mounted('\\\\NAS\\ISO\\setup.iso', `${volume}\\tools.iso`),
      mounted('\\\\HV01\\ISO\\setup.iso'),
      mounted('E:\\setup.iso'),
    ),
    fc.constantFrom({}, {}, checkpoints, localBase, commonParent, chain(0, checkpoint(1), '\\\\NAS\\VMs\\os.vhdx')),
    fc.constantFrom({}, {}, {}, owners('HV01'), owners('HV01', 'HV02'), { 'SharedVolumes.0.PossibleOwners': ['HV02'] }),
    fc.constantFrom({}, {}, { 'Resources.4.PossibleOwners': ['HV02'] }, { 'VMs.1.TpmEnabled': true }),
    fc.constantFrom(
      {},
      {},
      { 'VMs.1.MemoryAssigned': 60 * gigabyte },
      { 'Groups.0.State': 'Offline', 'VMs.0.State': 'Off' },
    ),
    fc.constantFrom({}, freeMemory(40, 40), freeMemory(40, 2), freeMemory(0)),
    fc.constantFrom({}, {}, {}, {}, {}, failed('Get-HotFix'), failed('Get-ClusterAffinityRule'), unreached),
  );
  const anyCluster = fc.oneof(
    fc.constant<readonly [Name, Json]>(['pair', {}]),
    fc.tuple(
      fc.constantFrom<Name>('pool', 'racks'),
      fc.constantFrom({}, layout('Simple', 1, 0), layout('Parity', 1, 1), layout('Mirror', 2, 1)),
    ),
  );
  const anyQuestion = fc.constantFrom([], ['--failures', '2'], ['--kinds', 'node,disk,storage,witness']);

  it('gets the verdict of the collected file, or says what it lacks and is not green', async () => {
    const lossesIn = async (file: string, options: readonly string[]): Promise<unknown> => {
      const { status, stdout } = await run(['verify', file, ...options, '--format', 'json']);
      const { counterexamples } = JSON.parse(stdout) as { counterexamples: readonly Json[] };
      return { status, losses: counterexamples.map(({ faults, lost }) => ({ faults, lost })) };
    };
    await fc.assert(
      fc.asyncProperty(anyCluster, anyChanges, anyQuestion, async ([name, ofPool], changes, options) => {
        const { file, design } = await importOf(name, Object.assign({}, ofPool, ...changes) as Json);
        const mark = await markOf(['verify', design, ...options]);
        if ((await run(['check', design])).stdout.includes('design/restriction-left-out')) {
          expect(mark).not.toBe('√');
          return;
        }
        expect(await lossesIn(design, options)).toEqual(await lossesIn(file, options));
        expect(mark).toBe(await markOf(['verify', file, ...options]));
      }),
      { numRuns: propertyRuns(40) },
    );
  });

  it.each([
    [checkpoints, '640 GB of storage (550 GB in use)'],
    [commonParent, '1,200 GB of storage (510 GB in use)'],
  ])('counts each file of %j once', async (changes, total) => {
    const { file, design, report } = await importOf('pair', { ...changes, 'Disks.0.Size': 2048 * gigabyte });
    expect(report).toContain(total);
    expect(report).not.toContain('guest cluster');
    expect((await run(['check', design])).stdout).not.toMatch(/volume-overfull|file-attached-twice/);
    expect((await run(['compare', design, file])).stdout).toContain(' 0 different.');
  });

  it.each([localIso, localBase, chain(0, `${volume}\\SQL\\os.vhdx`, 'C:\\VMs\\os.vhdx'), chain(0, 'C:\\VMs\\os.vhdx')])(
    'makes no script bring back %j',
    async (changes) => {
      const { design } = await importOf('pair', changes);
      const repaired = put(folder, 'repaired.json', changedFile(clusters.pair.file, commonParent));
      const scripts = [
        await run(['compare', design, repaired, '--format', 'powershell']),
        await run(['export', design, '--to', 'powershell']),
      ];
      for (const { stdout } of scripts.filter((script) => !script.stdout.includes('No script is written')))
        expect(stdout.replace(/^\s*#.*/gm, '')).not.toMatch(/setup\.iso|Path ?=? '?C:\\VMs/);
    },
  );

  it('is repaired by a comment that ejects the file', async () => {
    const { file } = await importOf('pair', localIso);
    const design = put(folder, 'design.hacluster', clusters.pair.design);
    expect((await run(['compare', design, file, '--format', 'powershell'])).stdout).toMatch(
      /^# .*'SQL'.*Set-VMDvdDrive/m,
    );
  });
});

describe('import', () => {
  it.each([{}, localIso, { 'Resources.0.State': 'Failed' }, { 'Groups.0.State': 'Failed' }])(
    'begins with the verdict of verify for %j',
    async (changes) => {
      const { file, report } = await importOf('pair', changes);
      const [verdict = ''] = (await run(['verify', file])).stdout.split('\n');
      expect(report.split('\n')[0]).toBe(verdict);
      const { status, stderr } = await runInTerminal(['import', file, '-o', `${file}.hacluster`], 200);
      expect([status, stderr.split('\n')[0]]).toEqual([0, expect.stringContaining(verdict)]);
    },
  );

  it.each<readonly [number | string, string]>([
    ['ClusterAwareUpdating', 'ClusterAwareUpdatingResource'],
    [115, 'Virtual Machine Replication Broker'],
    ['Unknown', 'Virtual Machine Replication Broker'],
    [124, 'User Manager'],
  ])('finds no service and no difference in a failed role of type %s with a %s', async (GroupType, ResourceType) => {
    const { file, report } = await importOf('pair', {
      'Groups.2': group('Dienst', { GroupType, State: 'Failed' }),
      'Resources.5': { Name: 'Teil', ResourceType, OwnerGroup: 'Dienst', State: 'Failed' },
    });
    expect(report).toMatch(/^[√!×] HVCL survives any one node.* but resource Teil has failed/);
    for (const role of ['', `group Dienst { resource Teil { type = "${ResourceType}" } }`]) {
      const design = put(folder, 'design.hacluster', clusters.pair.design + role);
      expect(await run(['compare', design, file])).toMatchObject({
        status: 0,
        stdout: expect.not.stringContaining('Dienst') as string,
      });
      expect((await run(['verify', file, '--design', design])).status).toBe(0);
    }
  });

  it('says nothing about a stopped leftover, a harmless ISO file and the only site', async () => {
    const { design, report } = await importOf('pair', {
      ...mounted(`${volume}\\setup.iso`),
      'VMs.2': machine('Restored', {
        State: 'Off',
        IsClustered: false,
        HardDrives: [{ Path: 'C:\\Restore\\os.vhdx' }],
      }),
      FaultDomains: [
        { Name: 'Office', Type: 'Site' },
        ...['HV01', 'HV02'].map((Name) => ({ Name, Type: 'Node', ParentName: 'Office' })),
      ],
    });
    expect(report + (await run(['check', design])).stdout).not.toMatch(/Restored|\bISO\b|\.iso|Office/);
  });
});

it.each(['text', 'json'])('verify --remedies of a collected file says in %s how to get them', async (format) => {
  const { file } = await importOf('pair', localIso);
  const { stdout, stderr } = await run(['verify', file, '--remedies', '--format', format]);
  expect(format === 'text' ? stdout : stderr).toContain('hacluster verify cluster.hacluster --remedies');
});
