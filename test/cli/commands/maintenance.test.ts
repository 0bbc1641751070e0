import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { smallDesign, splitMemory } from '../../analysis/small-design';
import { edited, replicatedDesign } from '../../support/infrastructure';
import { sampleOf } from '../../support/sample';
import { put, run, temporaryFolder } from '../run';

const folder = temporaryFolder();
const design = `cluster "C" { version = "2022" }
node "A 1" { memory = 32GB }
node "B" { memory = 32GB }
group "VM" { owner = "A 1"  virtual_machine "VM" { memory = 4GB } }
`;
const file = put(folder, 'c.hacluster', design);

describe('hacluster maintenance', () => {
  const settings = 'maintenance_start = "20:00"  update_time = 45m  maintenance_order = [B]';
  const planned = put(folder, 'planned.hacluster', design.replace('"2022"', `$&  ${settings}`));

  it.each([
    [[], /^Node B, 20:00 to 20:45:[^]*^Node A 1, /m],
    [['--update-time', '10m', '--order', 'A 1,B'], /^Node A 1, 20:00 to 20:11:[^]*^Node B, /m],
  ])('follows the design, unless %j override it', async (options, expected) => {
    expect((await run(['maintenance', planned, ...options])).stdout).toMatch(expected);
  });

  it('has the same plan as the report', { tags: 'slow' }, async () => {
    const { stdout } = await run(['export', planned, '--to', 'markdown']);
    expect(stdout).toMatch(/\| B +\| 20:00 to 20:4\d [^]*a start at 20:00, and 45 min/);
  });

  it('prints JSON', async () => {
    const { stdout, status } = await run(['maintenance', file, '--update-time', '10m', '--format', 'json']);
    expect(JSON.parse(stdout)).toMatchObject({
      version: 2,
      steps: [
        { host: 'A 1', from_ms: 0, moves: [{ kind: 'virtual_machine', vm: 'VM', to: 'B', mode: 'live' }], stuck: [] },
        { host: 'B', moves: [] },
      ],
      interrupted: [],
      possible: true,
    });
    expect(status).toBe(0);
  });

  const withGuests = String.raw`cluster C { version = "2019"  quorum { witness = "//NAS/W" } }
defaults { node { memory = 64GB }  virtual_machine { memory = 4GB } }
node A  node B
virtual_machine FS { host = A }
group S1 { owner = A  priority = low  virtual_machine S1 }
group S2 { owner = B  priority = low  virtual_machine S2 }
guest_cluster G { members = [S1, S2]  quorum { witness = "\\FS\G" }  group R { generic_service Orders } }
`;

  it.each([
    [withGuests, { guest_steps: { before_failback: [{ action: 'wait_for_witness', guest_cluster: 'G' }] } }],
    [
      `${withGuests}group P { owner = A  virtual_machine P { possible_owners = [A] } }`,
      { no_failback: 'guest_witness' },
    ],
    [
      withGuests
        .replaceAll('priority = low', '')
        .replace('node A  node B', 'node A { processor_vendor = intel }  node B { processor_vendor = amd }'),
      { offline_moves: [{ group: 'S1', to: 'A' }] },
    ],
  ])('says in JSON how a node comes back (%#)', async (text, step) => {
    const guests = put(folder, 'guests.hacluster', text);
    const { stdout } = await run(['maintenance', guests, '--order', 'A', '--format', 'json']);
    expect(JSON.parse(stdout)).toMatchObject({ steps: [step] });
  });

  it('writes a scenario that runs as a test of the design', async () => {
    const low = 'group "Low" { owner = B  priority = low  virtual_machine "Low" { memory = 4GB } }\n';
    const both = put(folder, 'both.hacluster', design + low);
    const { stdout } = await run(['maintenance', both, '--format', 'scenario']);
    expect(stdout).toMatch(
      /^ {2}at 0s drain node [^]*^ {2}expect outage of Low below [^]*^ {2}expect no outage of VM$/m,
    );
    const planned = put(folder, 'planned.hacluster', design + low + stdout);
    expect(await run(['test', planned])).toMatchObject({ status: 0 });
  });

  it.each<readonly [string, string, string]>([
    ['what a drain moves', design, 'Drain A 1. 1 VM, 4 GB: VM to B.\n'],
    ['the speed of live migrations', design, 'a network of 1 Gbit/s and take 12.3 s for each GB.'],
    [
      'an interruption',
      design.replace('owner', 'priority = low  owner'),
      'Saving and restoring take 25.6 s for each GB, unless',
    ],
    [
      'many moves by their number',
      smallDesign(2, Array<string>(7).fill('1@H1')),
      '7 VMs, 7 GB: V1, V2, V3, V4 and 3 more to H2.',
    ],
  ])('explains %s', async (_, text, expected) => {
    const { stdout } = await run(['maintenance', put(folder, 'explained.hacluster', text), '--verbose']);
    expect(stdout).toContain(expected);
  });

  it('says what a second failure would do, and why', async () => {
    const witness = 'quorum { witness = "\\\\\\\\FILES\\\\Witness" } }';
    const full = design.replace('}', witness).replace('4GB', '20GB').replaceAll('"VM"', '"VM 1"');
    const other = 'group "VM 2" { owner = B  virtual_machine "VM 2" { memory = 20GB } }\n';
    const third = 'node "C" { memory = 32GB }\n';
    const { stdout } = await run(['maintenance', put(folder, 'full.hacluster', full + other + third)]);
    expect(stdout).toMatch(
      /^For 1 h 8 min, no second node may fail\. If B does, 1 VM stays down: no node has enough free memory\.$/m,
    );
  });

  it.each([
    ['two nodes', '', true],
    ['three nodes', 'node C { memory = 32GB }', false],
    ['three nodes, one without a vote', 'node C { memory = 32GB  node_weight = 0 }', true],
  ])('says whether %s need their witness meanwhile', async (_, more, isNeeded) => {
    const text = design.replace('}', 'quorum { witness = "cloud" } }') + more;
    const { stdout } = await run(['maintenance', put(folder, 'witness.hacluster', text)]);
    expect(stdout.includes('no second node or witness may fail.')).toBe(isNeeded);
  });

  it('waits until the storage is repaired', async () => {
    const pool =
      'storage S { kind = storage_spaces_direct }\ndisk D { storage = S  shared_volume = true  volume "C:\\ClusterStorage\\D" }\n';
    const onPool = design.replace('4GB', '4GB  vhd "C:\\ClusterStorage\\D\\vm.vhdx"') + pool;
    const { stdout } = await run(['maintenance', put(folder, 'pool.hacluster', onPool)]);
    expect(stdout).toMatch(/no storage job runs\. All copies of the data are up to date after 29 min[^]*^Node B/m);
  });

  it('stops other virtual machines before a drain that needs their memory', async () => {
    const full = design.replace('{ owner = "A 1"', '{ owner = "A 1"  priority = high').replace('4GB', '20GB');
    const other = 'group "VM 2" { owner = B  virtual_machine "VM 2" { memory = 20GB } }\n';
    const preempting = put(folder, 'preempt.hacluster', full + other);
    const { stdout, status } = await run(['maintenance', preempting]);
    expect(stdout).toContain('Shut down VM 2. Other roles need the memory of VM 2.');
    expect(stdout).toContain('× During the updates, VM 2 is off for ');
    expect(status).toBe(1);
    const scenario = (await run(['maintenance', preempting, '--format', 'scenario'])).stdout;
    const planned = put(folder, 'preempt-planned.hacluster', full + other + scenario);
    // The drain of B is refused, so the expectations hold but count as not tested.
    const tested = await run(['test', planned]);
    expect([tested.status, tested.stdout]).toEqual([1, expect.stringContaining('0 failed, 1 not tested')]);
  });

  const high = (text: string): string => text.replace('owner = H1', 'owner = H1  priority = high');
  const savedRate = 'Saving and restoring take 25.6 s for each GB';

  it.each(
    sampleOf<readonly [string, string, number, readonly string[], readonly string[]]>([
      [
        'the live moves that avoid an outage',
        high(smallDesign(3, splitMemory)),
        0,
        ['No role is interrupted', 'Move V2 to H3, then V1 to H2. ', 'Move V1 to H1, then V2 to H2.\n'],
        ['What to do', savedRate],
      ],
      [
        'how much memory is missing',
        smallDesign(2, ['40@H1', '40@H2']),
        1,
        ['While H1 is off, the other nodes lack 18.1 GB of memory.'],
        ['Announce'],
      ],
      [
        'that the free memory is on no one node',
        smallDesign(3, ['40@H1', '36@H2', '36@H3']),
        1,
        ['enough free memory together, but no node that can take V1 has enough'],
        ['lack'],
      ],
      [
        'no saving for what is stopped first',
        high(smallDesign(2, ['40@H1', '40@H2'])),
        1,
        ['While H1 is updated, V2 is off for '],
        [savedRate],
      ],
      [
        'the time to save and restore a low priority',
        smallDesign(2, ['8@H1']).replace('owner', 'priority = low  owner'),
        0,
        [savedRate],
        [],
      ],
      [
        'the same for one that is not clustered',
        smallDesign(2, [], 'virtual_machine P { host = H1  memory = 8GB }'),
        1,
        ['P is down because it is not clustered', savedRate],
        ['While H1 is off'],
      ],
      [
        'no saving for one that is shut down',
        smallDesign(2, ['40@H1', '40@H2']).replaceAll('40GB', '40GB  offline_action = shut_down'),
        1,
        ['V1 is off for'],
        ['Saving'],
      ],
      [
        'the saving in a drain, whatever the offline action is',
        smallDesign(
          2,
          [],
          'group V { owner = H1  priority = low  virtual_machine V { memory = 4GB  offline_action = shut_down } }',
        ),
        0,
        ['V (saved) to H2', savedRate],
        ['(restarted)'],
      ],
      [
        'no outage for those that move live at the shutdown',
        smallDesign(2, ['4@H1', '4@H1', '4@H1', '4@H1'])
          .replace('owner = H1', '$&  priority = low')
          .replace('quorum', 'domain_controllers = [V1]  $&'),
        1,
        ['V4 to H2 at the shutdown.'],
        ['Announce'],
      ],
      [
        'the role that it stops, so that another need not move at the shutdown',
        high(smallDesign(2, ['56@H1', '30@H2'], 'node H3 { memory = 40GB  processor_generation = "New" }'))
          .replaceAll('64GB', '64GB  processor_generation = "Old"')
          .replace('30GB', '30GB  offline_action = shut_down'),
        1,
        ['Shut down V2.', 'V1 to H2.'],
        ['at the shutdown'],
      ],
    ]),
  )('names %s', async (_, text, status, present, absent) => {
    const result = await run([
      'maintenance',
      put(folder, 'named.hacluster', text),
      '--order',
      'H1',
      '--update-time',
      '5m',
      '--move-first',
      '--verbose',
    ]);
    for (const words of present) expect(result.stdout).toContain(words);
    for (const words of absent) expect(result.stdout).not.toContain(words);
    expect(result.status).toBe(status);
  });

  it.each([
    [splitMemory, ['Free memory with live moves']],
    [['40@H1', '36@H2', '36@H3'], null],
  ])('judges plain drains, and offers live moves once if they help: %j', { tags: 'slow' }, async (machines, offers) => {
    const { status, stdout } = await run(['maintenance', '-', '--remedies'], smallDesign(3, machines));
    expect([status, stdout.match(/(?<=- )\w.*live moves|Live moves/g)]).toEqual([1, offers]);
  });

  it('moves virtual machines live before a host stops that cannot be drained', async () => {
    const witness = '"2008R2"  quorum { witness = "\\\\\\\\FILES\\\\Witness" }';
    const old = put(folder, 'r2.hacluster', design.replace('"2022"', witness));
    const { stdout } = await run(['maintenance', old]);
    expect(stdout).toContain('Move VM to B.');
    expect(stdout).toMatch(/^[√!×] Both nodes are updated by .*\.\nNo role is interrupted\./);
    expect(stdout).not.toContain('Afterwards');
  });

  it('says what has to be moved back', async () => {
    const old = put(folder, 'old.hacluster', design.replace('2022', '2008'));
    const { stdout } = await run(['maintenance', old, '--order', 'A 1']);
    expect(stdout).toContain('\nAfterwards VM is on B: moving it back was not simulated, and can cause an outage.\n');
  });

  it('names file servers, which every move interrupts', async () => {
    const files = `storage S { }
disk D { storage = S  volume "D:" }
group FS { owner = B  physical_disk D  ip_address IP  network_name FILES { depends_on = IP }  file_server Server { depends_on = FILES and D } }
`;
    const { stdout, status } = await run(['maintenance', put(folder, 'files.hacluster', design + files)]);
    expect(stdout).toMatch(
      /^ +FS +22:21 to 22:22 and .* twice \d+ s\n\nFS: Roles without virtual machines cannot move live/m,
    );
    expect(stdout).toContain('If B does, 1 VM and 1 other role stay down: ');
    expect(status).toBe(0);
    const json = await run(['maintenance', '-', '--format', 'json'], design + files);
    const role = { kind: 'group', group: 'FS' };
    expect(JSON.parse(json.stdout)).toMatchObject({
      steps: [{ moves: [{ kind: 'virtual_machine', vm: 'VM' }] }, { moves: [{ ...role, to: 'A 1' }] }],
      interrupted: [role],
    });
  });

  it('says first that a plan is not possible, in the script too', async () => {
    const fixed = put(folder, 'fixed.hacluster', design.replace('}', 'dynamic_quorum = false }'));
    const why = 'The cluster loses quorum during the maintenance of A 1 and B.';
    const [text, script] = [
      await run(['maintenance', fixed]),
      await run(['maintenance', fixed, '--format', 'powershell']),
    ];
    expect(text.stdout.split('\n', 2)).toEqual([
      expect.stringMatching(/^× During the updates, VM is off for /),
      expect.stringContaining(why),
    ]);
    expect(text.stdout).not.toContain('priority = low');
    expect(script.stdout).toContain(why);
    expect([text.status, script.status]).toEqual([1, 1]);
  });

  it('writes a file, but not over the design', async () => {
    const output = path.join(folder, 'checklist.ps1');
    const odd = put(folder, 'odd.hacluster', design.replaceAll('A 1', 'Büro-01'));
    expect(await run(['maintenance', odd, '--format', 'powershell', '-o', output])).toMatchObject({
      status: 0,
      stdout: '',
    });
    expect(readFileSync(output, 'utf8')).toMatch(/^\uFEFF# Maintenance[^]*Invoke-Drain 'Büro-01'\r\n/);
    expect(await run(['maintenance', file, '-o', file])).toMatchObject({ status: 2 });
    expect(readFileSync(file, 'utf8')).toBe(design);
  });

  it('says that a plan in a file is not possible', async () => {
    const fixed = put(folder, 'fixed.hacluster', design.replace('}', 'dynamic_quorum = false }'));
    const { status, stderr } = await run(['maintenance', fixed, '-o', path.join(folder, 'plan.txt')]);
    expect([status, stderr.split('.')[0]]).toEqual([1, expect.stringMatching(/^× During the updates, VM is off for /)]);
  });

  it('updates asynchronous replicas, then synchronous ones, then the primary', async () => {
    const { stdout } = await run(['maintenance', 'examples/availability-group.hacluster', '--verbose']);
    expect(stdout.match(/(?<=^Node )\w+/gm)).toEqual(['DR', 'DB2', 'DB1']);
    expect(stdout).toContain(
      'Sales is interrupted for 16 s.\nFor 1 h 40 min, while DB2 or DB1 is updated, no second node',
    );
    expect(stdout).toContain('Fail Sales over to DB2 in SQL Server.');
    expect(stdout).toContain('Move availability groups only in SQL Server.');
    expect(stdout).not.toMatch(/0 virtual machines|live migration/);
  });

  it.each([
    [
      'an ordinary disk',
      'volume "F:"',
      'physical_disk D  generic_service Service { depends_on = D }',
      /^G: Roles without virtual/m,
    ],
    [
      'a Cluster Shared Volume',
      'shared_volume = true  volume "C:\\ClusterStorage\\D"',
      'virtual_machine G { memory = 4GB  vhd "C:\\ClusterStorage\\D\\g.vhdx" }',
      /^G: .* until its replica has taken over/m,
    ],
  ])('waits for the synchronous replica of %s', async (_, disk, resource, interrupted) => {
    const stretched = `cluster C { version = "2022"  quorum { witness = "account" } }
node A { memory = 32GB }
node B { memory = 32GB }
storage SA { nodes = [A] }
storage SB { nodes = [B] }
disk D { storage = SA  ${disk}  replica SB }
group G { owner = A  ${resource} }
`;
    const { stdout, status } = await run(['maintenance', put(folder, 'stretched.hacluster', stretched)]);
    expect(stdout).toMatch(interrupted);
    expect(stdout).toMatch(/(up to date after 30 min[^]*){2}/);
    expect(status).toBe(0);
  });

  it('refuses a plan that needs an asynchronous replica of a Cluster Shared Volume', async () => {
    const text = edited(replicatedDesign, ['replica SouthSAN', 'replica SouthSAN { mode = asynchronous }']);
    const { stdout, status } = await run(['maintenance', put(folder, 'asynchronous.hacluster', text)]);
    expect(stdout).toContain('Shared storage goes offline during the maintenance of N1');
    expect(status).toBe(1);
  });

  const hosts = `cluster K { version = "2022"  quorum { witness = "account" } }
node A { memory = 64GB }
node B { memory = 64GB }
node C { memory = 64GB }
`;
  const guest = (more: string): string =>
    `guest_cluster GC { members = [G1, G2]  quorum { witness = "account" }  ${more} }`;

  it.each([
    [
      'the catch-up of an availability group in guests',
      `virtual_machine G1 { host = A  memory = 8GB }
virtual_machine G2 { host = B  memory = 8GB }
${guest('group I { owner = G1  availability_group AG { replica G1  replica G2 } }')}`,
      /All copies of the data are up to date after \d+ min/,
      /storage repair/i,
    ],
    [
      'guests that move to a node without their storage',
      `network LAN
storage S { kind = iscsi  networks = [LAN]  nodes = [A, B] }
group G1 { owner = A  virtual_machine G1 { memory = 8GB } }
group G2 { owner = B  virtual_machine G2 { memory = 8GB } }
${guest('storage = [S]  group I { resource R { type = "SQL Server" } }')}`,
      /GC: .* the path to its storage/,
      /stops with its virtual machine/,
    ],
    [
      'a virtual machine that is interrupted, and later stays down',
      `storage S { }
disk D { storage = S  volume "S:" }
disk CSV { storage = S  shared_volume = true  volume "C:\\ClusterStorage\\V" }
group R { owner = A  physical_disk D }
group V { owner = A  virtual_machine V { memory = 8GB  depends_on = VC  configuration = VC  vhd "S:\\v.vhdx" }  virtual_machine_configuration VC { path = "C:\\ClusterStorage\\V\\v" } }`,
      /^× V does not come back after the updates\.[^]* and from 22:\d\d +stays down/,
      /twice/,
    ],
  ])('describes %s', { tags: 'slow' }, async (_, text, right, wrong) => {
    const { stdout } = await run(['maintenance', put(folder, 'wording.hacluster', hosts + text), '--verbose']);
    expect(stdout).toMatch(right);
    expect(stdout).not.toMatch(wrong);
  });

  it('refuses an unknown host', async () => {
    const { stderr, status } = await run(['maintenance', file, '--order', 'B,A2']);
    expect(stderr).toContain('there is no node "A2" in the design');
    expect(status).toBe(2);
  });
});
