import { describe, expect, it } from 'vitest';
import { quotePath } from '../../../src/presentation/shell-arguments';
import { parseArguments } from '../../../src/cli/parse';
import { runCall } from '../../../src/cli/commands';
import { put, run, soundDesign, temporaryFolder } from '../run';

const folder = temporaryFolder();
const sound = put(folder, 'sound.hacluster', soundDesign);
const tight = put(folder, 'tight.hacluster', soundDesign.replaceAll('memory        = 2GB', 'memory        = 4GB'));
const invalidDesign = put(folder, 'unclear.hacluster', soundDesign.replace('owner = HostA', 'owner = HostC'));

describe('hacluster verify', () => {
  it('says that the design has errors', async () => {
    const file = put(
      folder,
      'overfull.hacluster',
      soundDesign.replaceAll('memory        = 2GB', 'memory        = 2TB'),
    );
    expect((await run(['verify', file, '--verbose'])).stdout).toMatch(
      /\nVirtual machine VM1 has an error\.[^]*\nOther doubts:\n {2}- Virtual machine VM2 has an error\./,
    );
    expect((await run(['verify', sound, '--verbose'])).stdout).not.toContain('error');
  });

  it.each<readonly [string, readonly string[], number, object]>([
    [
      'as many faults as the design claims to tolerate, of nodes',
      [sound],
      0,
      { failures: 1, kinds: ['node'], checked: 2, survived: 2, tolerates: 1, counterexamples: [] },
    ],
    [
      'what is lost and why',
      [tight, '--failures', '1'],
      1,
      {
        survived: 0,
        tolerates: 0,
        counterexamples: [
          {
            faults: [{ kind: 'node', name: 'HostA' }],
            lost: [{ kind: 'virtual_machine', name: 'VM1', why: 'memory' }],
            placement_exists: false,
          },
          {
            faults: [{ kind: 'node', name: 'HostB' }],
            lost: [{ kind: 'virtual_machine', name: 'VM2', why: 'memory' }],
            placement_exists: false,
          },
        ],
      },
    ],
    ['kinds in the order asked for', [sound, '--kinds', 'disk,node'], 1, { kinds: ['disk', 'node'], checked: 5 }],
    ['sequences', [sound, '--failures', '2', '--ordered'], 1, { failures: 2, checked: 4 }],
    [
      'moves',
      [sound, '--moves'],
      0,
      {
        moves: [
          { group: 'VM1', to: 'HostB', starts: true, why: null },
          { group: 'VM2', to: 'HostA', starts: true, why: null },
        ],
      },
    ],
    ['a move that leads to nothing', [tight, '--failures', '0', '--moves'], 1, { checked: 0, counterexamples: [] }],
  ])('%s', async (_, args, status, expected) => {
    const outcome = await run(['verify', ...args, '--format', 'json']);
    expect(outcome.stderr).toBe('');
    expect(JSON.parse(outcome.stdout)).toMatchObject({ version: 2, ...expected });
    expect(outcome.status).toBe(status);
  });

  it('prints text', async () => {
    expect((await run(['verify', sound, '--moves'])).stdout).toBe(
      '√ C survives any one node.\nChecked 2 single failures of nodes: 2 survived.\nOther failures are not tested: use --kinds node,disk,storage,witness.\n2 moves tested, 0 failed.\n',
    );
    expect((await run(['verify', sound, '--failures', '0'])).stdout).toBe(
      'No failures were simulated.\nUse --failures 1 to simulate each single failure.\n',
    );
    expect((await run(['verify', tight, '--moves'])).stdout).toBe(
      [
        '× C does not survive the loss of HostA or HostB.',
        '  After the loss of node HostA:',
        '    VM1 stays down because no node has enough free memory (VM1 needs 4.1 GB, and at most 1.9 GB is free).',
        `    To see it: hacluster simulate ${quotePath(tight)} --at "0s fail node HostA"`,
        '  After the loss of node HostB:',
        '    VM2 stays down because no node has enough free memory (VM2 needs 4.1 GB, and at most 1.9 GB is free).',
        '',
        'Checked 2 single failures of nodes: 0 survived.',
        'Other failures are not tested: use --kinds node,disk,storage,witness.',
        '',
        'Moves that fail:',
        '  VM1 on HostB: the node does not have enough free memory',
        '  VM2 on HostA: the node does not have enough free memory',
        '2 moves tested, 2 failed.',
        '',
        'Add --remedies to try changes that could improve this result.',
        '',
      ].join('\n'),
    );
  });

  it('names virtual machines that the result does not cover, and kinds that the design does not have', async () => {
    const bound = soundDesign.replace(
      'virtual_machine "VM1" {',
      'virtual_machine "VM1" {\n    possible_owners = [HostA]',
    );
    expect((await run(['verify', put(folder, 'bound.hacluster', bound)])).stdout).toBe(
      '! C survives any one node, except 1 VM that is not protected: VM1.\nChecked 2 single failures of nodes: 2 survived.\nWhat is not protected can stay down without failing this check.\nOther failures are not tested: use --kinds node,disk,storage,witness.\n',
    );
    expect((await run(['verify', sound, '--kinds', 'site,rack'])).stdout).toBe(
      '! C must survive any one site or rack, but declares none.\n',
    );
  });

  it.each<readonly [readonly string[], string]>([
    [[sound, '--kinds', 'node,storage'], '× C does not survive the loss of SAN.\n'],
    [[sound, '--failures', '2', '--ordered'], '× C does not survive the loss of HostA, then HostB.\n'],
    [[tight, '--failures', '0', '--moves'], '× 2 of 2 moves in C fail.\n'],
  ])('begins with what fails if the exit status is 1 (%#)', async (args, opening) => {
    const { stdout, status } = await run(['verify', ...args]);
    expect([status, stdout.slice(0, opening.length)]).toEqual([1, opening]);
  });

  it('names dynamic memory that it has no reason to ask about', async () => {
    const text = `cluster C { version = "2022"  domain_controllers = []  quorum { witness = "account" } }
      node A { memory = 128GB }
      node B { memory = 128GB }
      group RDS { virtual_machine RDS { memory = 8GB  maximum_memory = 200GB } }`;
    expect((await run(['verify', '-', '--verbose'], text)).stdout).toMatch(
      /^√ [^]*counts with its startup memory; up to 192 GB more can be in use/,
    );
  });

  it('asks about dynamic memory that would not fit', async () => {
    const growing = soundDesign.replace('memory        = 2GB', 'memory = 2GB  maximum_memory = 6GB');
    expect((await run(['verify', put(folder, 'growing.hacluster', growing)])).stdout).toMatch(
      /\nOpen questions:\n {2}- How much dynamic memory does VM1 really use\?\n/,
    );
  });

  it('counts a role without virtual machines', async () => {
    const files = `cluster "C" { version = "2022" }
node A { memory = 32GB }
node B { memory = 32GB }
storage S { }
disk D { storage = S  volume "D:" }
group FS { owner = A  physical_disk D  ip_address IP  network_name FILES { depends_on = IP }  file_server Server { depends_on = FILES and D } }
`;
    const { stdout, status } = await run(['verify', put(folder, 'files.hacluster', files), '--failures', '2']);
    expect(stdout).toContain(
      'After the loss of node A:\n    FS stays down because the cluster has lost quorum: it has no witness',
    );
    expect(status).toBe(1);
  });

  const balanced = String.raw`cluster C { version = "2022"  quorum { witness = "\\FS\W" } }
network LAN { }
network Heartbeat { role = cluster }
node A { memory = 64GB }
node B { memory = 64GB }
node C { memory = 64GB }
group V1 { owner = B  virtual_machine V1 { memory = 40GB } }
group V2 { owner = C  virtual_machine V2 { memory = 32GB } }
group V3 { owner = C  virtual_machine V3 { memory = 24GB } }
virtual_machine Local { host = B  memory = 1GB }`;

  it.each<readonly [string, string, number, object]>([
    [
      'the start and the actions of a counterexample',
      'node',
      1,
      { counterexamples: [{ from: 'settled', actions: ['1h fail node B'] }] },
    ],
    [
      'unprotected services',
      'node',
      1,
      { unprotected: [{ kind: 'virtual_machine', name: 'Local', why: 'not_clustered' }] },
    ],
    [
      'faults that were not tested, which fail the check',
      'network',
      1,
      {
        checked: 2,
        survived: 1,
        counterexamples: [],
        not_tested: [{ faults: [{ name: 'LAN' }], missing: 'virtual_switches' }],
      },
    ],
  ])('lists %s', async (_, kinds, status, expected) => {
    const outcome = await run(['verify', '-', '--kinds', kinds, '--format', 'json'], balanced);
    expect([outcome.status, JSON.parse(outcome.stdout)]).toMatchObject([status, expected]);
  });

  it('does not count a failure that is not tested as checked', async () => {
    const { stdout } = await run(['verify', '-', '--kinds', 'network'], balanced);
    expect(stdout).toContain('Checked 1 of 2 single failures of networks: 1 survived.');
  });

  it.each([[[]], [['--ordered']]])(
    'says from which placement an example is, and names a worse one %j',
    async (args) => {
      const machines = Object.entries({ P: ['A', 14], Q: ['A', 41], R: ['B', 20], S: ['B', 3], T: ['B', 3] }).map(
        ([name, [owner, gb]]) => `group ${name} { owner = ${owner}  virtual_machine ${name} { memory = ${gb}GB } }`,
      );
      const head = balanced.slice(0, balanced.indexOf('node C'));
      const { stdout } = await run(['verify', '-', ...args], head + machines.join('\n'));
      expect(stdout).toContain('After the loss of node B, from the placement as written:\n');
      expect(stdout).toMatch(/It is worse after .*: \w+, \w+ and \w+ stay down\.\n.* --at "1h fail node B"\n/);
      expect(stdout.match(/It is worse/g)).toHaveLength(1);
    },
  );

  it('says that a design without services has nothing to lose', async () => {
    const { stdout, status } = await run(
      ['verify', '-'],
      'cluster C { }\nnode A { memory = 8GB }\nnode B { memory = 8GB }',
    );
    expect([status, stdout.split('\n')[0]]).toEqual([
      0,
      'C runs no virtual machine or role, so it has nothing to lose.',
    ]);
  });

  it.each<readonly [readonly string[], number, RegExp, RegExp]>([
    [[invalidDesign], 1, /Not simulated: fix these errors first\./, /^$/],
    [
      [sound, '--kinds', 'node,moon'],
      2,
      /^$/,
      /Expected kinds separated by commas: node, disk, storage, array, network, witness, site, rack/,
    ],
    [[sound, '--failures', 'many'], 2, /^$/, /whole number/],
    [['missing.hacluster'], 2, /^$/, /missing\.hacluster/],
  ])('%j', async (args, status, stdout, stderr) => {
    const outcome = await run(['verify', ...args]);
    expect(outcome.stdout).toMatch(stdout);
    expect(outcome.stderr).toMatch(stderr);
    expect(outcome.status).toBe(status);
  });

  it('reports its progress', async () => {
    const parsed = parseArguments(['verify', sound, '--kinds', 'disk']);
    if (!('call' in parsed)) throw new Error('The call was not understood.');
    const progressMessages: string[] = [];
    await runCall(parsed.call, new Uint8Array(), (progress) => progressMessages.push(progress));
    expect(progressMessages).toEqual([0, 1, 2, 3].map((done) => `Combinations of failures: ${done} of 3`));
  });
});
