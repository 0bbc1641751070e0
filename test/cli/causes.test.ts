/** Every red answer names the element and the setting that cause it. A design marks the line to blame with `# cause`. */
import { describe, expect, it, vi } from 'vitest';
import { CommandRemedies } from '../../src/cli/commands/remedies';
import { sampleOf } from '../support/sample';
import { put, run, runInTerminal, temporaryFolder } from './run';

const folder = temporaryFolder();

function cluster(more = '', version = '2022'): string {
  return `cluster HV { version = "${version}"  quorum { witness = "\\\\FS\\W"  local_account = true }  ${more} }`;
}

function node(name: string, more = '', memory = '64GB'): string {
  return `node ${name} { memory = ${memory}  ${more} }`;
}

function volume(more = ''): string {
  return `disk Data { storage = Array  size = 4TB  shared_volume = true  volume "C:\\ClusterStorage\\Data"  ${more} }`;
}

function machine(name: string, owner: string, more = '', ofGroup = ''): string {
  const file = `vhd "C:\\ClusterStorage\\Data\\${name}.vhdx" { size = 1TB }`;
  return `group ${name} { owner = ${owner}  ${ofGroup}  virtual_machine ${name} { memory = 24GB  ${file}  ${more} } }`;
}

function blamed(line: string): string {
  return `${line} # cause`;
}

const array = ['storage Array { mttr = 1h }', volume()];
const twoNodes = [node('N1'), node('N2')];
const small = node('N3', '', '16GB');
const mail = machine('Mail', 'N1');
const pair = [
  mail,
  machine('Web', 'N2'),
  blamed('affinity_rule Split { kind = different_node  groups = [Mail, Web] }'),
];
const sites = ['site East { mttr = 3d }', 'site West { mttr = 3d }'];
const stretched = [...sites, node('N1', 'site = East'), node('N2', 'site = West')];
const pool = 'storage Array { kind = storage_spaces_direct }';
const copied = machine('Mail', 'N1', 'protected_by = [Copy]', 'tier = Gold');
const backup = ['server Vault', 'backup Copy { destination = Vault  restore_speed = 10Gbps }'];

function tier(rto: string, ofDisaster: string): string {
  return `tier Gold { rto = ${rto}  disaster_rto = ${ofDisaster}  disaster_rpo = 2d }`;
}

const designs = {
  memory: [cluster(), node('N1'), small, ...array, mail],
  rule: [cluster(), ...twoNodes, ...array, ...pair],
  ruleAndMemory: [
    cluster(),
    ...twoNodes,
    small,
    ...array,
    ...pair.map((line) => line.replace(/^group Web \{/, '$& priority = high ')),
  ],
  enforcedClass: [
    blamed(cluster('cluster_enforced_anti_affinity = true')),
    ...twoNodes,
    ...array,
    'defaults { group { anti_affinity_class_names = ["Front"] } }',
    mail,
    machine('Web', 'N2'),
  ],
  ownersAndMemory: [
    cluster(),
    ...twoNodes,
    small,
    ...array,
    blamed(machine('Mail', 'N1', 'possible_owners = [N1, N3]')),
  ],
  ownersAndMemoryOn2008: [
    cluster('', '2008R2'),
    ...twoNodes,
    small,
    ...array,
    blamed(machine('Mail', 'N1', 'possible_owners = [N1, N3]')),
  ],
  ownersWithoutMemory: [
    cluster(),
    node('N1'),
    node('N2', '', '16GB'),
    small,
    ...array,
    machine('Mail', 'N1', 'possible_owners = [N1, N3]'),
  ],
  pausedAndMemory: [cluster(), node('N1'), blamed(node('N2', 'state = paused')), small, ...array, mail],
  virtualSwitch: [
    cluster(),
    blamed('defaults { node { virtual_switches = ["Office"] } }'),
    node('N1', 'virtual_switches = ["Office", "Edge"]'),
    node('N2'),
    ...array,
    machine('Mail', 'N1', 'virtual_switches = ["Edge"]'),
  ],
  controller: [
    blamed('cluster HV { version = "2022"  domain_controllers = [Mail]  quorum { witness = "account" } }'),
    ...twoNodes,
    ...array,
    mail,
  ],
  noWitness: [blamed('cluster HV { version = "2022" }'), ...twoNodes, ...array, mail],
  witnessSite: [blamed(cluster('must_survive = [site]')), 'server FS { site = East }', ...stretched, ...array, mail],
  storageSite: [
    cluster('must_survive = [site]'),
    ...stretched,
    blamed('storage Array { site = East }'),
    volume(),
    mail,
  ],
  mirror: [
    cluster('tolerates = 2'),
    ...twoNodes,
    node('N3'),
    node('N4'),
    pool,
    blamed(volume('resiliency = two_way_mirror')),
    mail,
  ],
  asynchronous: [
    cluster(),
    ...stretched,
    'storage Array { site = East  nodes = [N1] }',
    'storage Second { site = West  nodes = [N2] }',
    volume(`\n${blamed('replica Second { mode = asynchronous }')}\n`),
    mail,
  ],
  generations: [
    cluster(),
    node('N1', 'processor_generation = "New"'),
    blamed(node('N2', 'processor_generation = "Old"')),
    ...array,
    mail,
  ],
  generationsAndMemory: [
    cluster(),
    node('N1', 'processor_generation = "New"'),
    blamed(node('N2', 'processor_generation = "Old"')),
    small,
    ...array,
    machine('Mail', 'N1', 'offline_action = shut_down'),
  ],
  tpm: [cluster(), ...twoNodes, ...array, blamed(machine('Mail', 'N1', 'generation = 2  virtual_tpm = local'))],
  resiliencyPeriod: [blamed(cluster()), ...twoNodes, ...array, tier('3m', '2d'), ...backup, copied],
  slowRestore: [
    cluster(),
    ...twoNodes,
    ...array,
    tier('1h', '4h'),
    'server Vault',
    blamed('backup Copy { destination = Vault  restore_speed = 100Mbps }'),
    copied,
  ],
  smallServer: [
    cluster(),
    ...twoNodes,
    ...array,
    tier('1h', '4h'),
    blamed('server Standby { memory = 8GB }'),
    'replication Copy { destination = Standby }',
    copied,
  ],
  backupOnArray: [
    cluster(),
    ...twoNodes,
    ...array,
    tier('1h', '2d'),
    blamed('backup Copy { destination = Array  restore_speed = 10Gbps }'),
    copied,
  ],
  guestWitness: [
    cluster(),
    ...twoNodes,
    ...array,
    tier('2m', '2d'),
    ...backup,
    'defaults { virtual_machine { protected_by = [Copy] } }',
    machine('G1', 'N1'),
    machine('G2', 'N2'),
    blamed('guest_cluster Guests { members = [G1, G2]'),
    'group Sales { owner = G1  availability_group Sales { replica G1  replica G2 } } }',
    'application Orders { needs = Sales  tier = Gold }',
  ],
};

type DesignName = keyof typeof designs;

function fileOf(lines: readonly string[]): string {
  return put(folder, 'design.hacluster', lines.join('\n'));
}

/** The search for remedies takes longer than the answer, and a terminal gets it unasked. */
async function printedWithoutRemedies(args: readonly string[]): Promise<string> {
  const remedies = vi.spyOn(CommandRemedies.prototype, 'text').mockReturnValue([]);
  try {
    return (await runInTerminal(args, 400)).stdout;
  } finally {
    remedies.mockRestore();
  }
}

/** Returns the text in a wide terminal, with `(cause)` for the number of the marked line. */
async function answerOf(command: string, lines: readonly string[], ...options: readonly string[]): Promise<string> {
  const stdout = await printedWithoutRemedies([command, fileOf(lines), ...options]);
  const index = lines
    .join('\n')
    .split('\n')
    .findIndex((line) => line.endsWith('# cause'));
  return stdout.replaceAll(`(line ${index + 1})`, '(cause)');
}

const fullNode = ', and N3 does not have enough free memory';

describe('the cause of a red answer', () => {
  it.each<[command: string, design: DesignName, ...texts: string[]]>([
    ['verify', 'memory', 'because no node has enough free memory (Mail needs 24.1 GB, and at most 14 GB is free).'],
    ['verify', 'controller', 'because no domain controller is available (cause).'],
    ['verify', 'enforcedClass', 'because the enforced anti-affinity class Front (cause) keeps it off N2.'],
    [
      'verify',
      'pausedAndMemory',
      `because N2 is paused (cause)${fullNode} (Mail needs 24.1 GB, and at most 14 GB is free).`,
    ],
    ['verify', 'noWitness', 'lost quorum: it has no witness (cause).'],
    ['verify', 'witnessSite', 'lost quorum: its witness (cause) is in the lost site East.'],
    ['verify', 'storageSite', 'disk Data is unavailable: Array is in the lost site East (cause).'],
    ['verify', 'mirror', 'disk Data is unavailable: more has failed than its two-way mirror (cause) can cover.'],
    ['maintenance', 'memory', 'While N1 is off, the other nodes lack'],
    [
      'maintenance',
      'generations',
      'N2 has another processor generation (cause) than N1, and processor_compatibility is off.',
    ],
    ['maintenance', 'generationsAndMemory', `processor_compatibility is off${fullNode}.`],
    ['targets', 'resiliencyPeriod', 'resiliency period: 4 min', 'See resiliency_default_period of HV (cause).'],
    ['targets', 'slowRestore', '1 TB restored', 'See restore_speed of Copy (cause).'],
    ['targets', 'smallServer', 'too little memory', 'See memory of Standby (cause).'],
    ['targets', 'backupOnArray', 'The backup on Array is lost', 'See destination of Copy (cause).'],
    [
      'targets',
      'guestWitness',
      'lost quorum: it has no witness.',
      'resiliency period: 4 min + G1 starts: ',
      'See witness of Guests (cause).',
    ],
  ])('%s, %s', async (command, name, ...texts) => {
    const answer = await answerOf(command, designs[name]);
    expect(answer).toMatch(/^× /);
    for (const text of texts) expect(answer).toContain(text);
  });

  it.each(
    sampleOf<readonly [DesignName, string]>([
      ['rule', 'affinity rule Split (cause) keeps it off N2'],
      ['ruleAndMemory', `affinity rule Split (cause) keeps it off N2${fullNode}`],
      ['ownersAndMemory', `N2 is not a possible owner of Mail (cause)${fullNode}`],
      ['virtualSwitch', 'N2 has no virtual switch Edge (cause)'],
      ['tpm', 'the certificates of its virtual TPM are only on its first owner (cause)'],
      ['asynchronous', 'no replica can take over by itself: the replica on Second is asynchronous (cause)'],
    ]),
  )('is the same in all commands: %s', async (name, cause) => {
    const lines = [...designs[name], tier('10m', '9d'), 'application Post { needs = Mail  tier = Gold }'];
    for (const command of ['verify', 'maintenance']) {
      const [belowVerdict] = (await answerOf(command, lines)).split('\n\n');
      expect(belowVerdict).toContain(`because ${cause}.`);
    }
    for (const answer of [
      await answerOf('targets', lines),
      await answerOf('simulate', lines, '--at', 'fail node N1'),
    ]) {
      expect(answer.toLowerCase()).toContain(cause.replace(' (cause)', '').toLowerCase());
      expect(answer).toMatch(/See .* \(cause\)/);
    }
  });

  it.each<readonly [DesignName, string]>([
    ['memory', 'memory'],
    ['ownersWithoutMemory', 'memory'],
    ['ruleAndMemory', 'affinity'],
    ['ownersAndMemory', 'not_possible_owner'],
    ['ownersAndMemoryOn2008', 'not_possible_owner'],
    ['pausedAndMemory', 'paused'],
  ])('is memory in JSON only if no remaining node has enough: %s', async (name, why) => {
    const { stdout } = await run(['verify', fileOf(designs[name]), '--format', 'json']);
    expect(JSON.parse(stdout)).toHaveProperty('counterexamples.0.lost.0.why', why);
  });

  it('is named in a run that loses quorum', async () => {
    expect(await answerOf('simulate', designs.witnessSite, '--at', 'fail site East')).toContain(
      'Its witness is in the lost site East.',
    );
  });

  it('names an included file', async () => {
    put(folder, 'roles.hacluster', pair.join('\n'));
    const answer = await answerOf('verify', [cluster(), ...twoNodes, ...array, 'include "roles.hacluster"']);
    expect(answer).toMatch(/Split \(line 3 of .*roles\.hacluster\)/);
  });

  it('is given once for failures that end alike', async () => {
    expect((await answerOf('verify', designs.mirror)).match(/After the loss.*/g)).toEqual([
      'After the loss of N1 + N2, N1 + N3, N1 + N4, N2 + N3, N2 + N4 or N3 + N4:',
    ]);
  });
});

it('a target that waits for an administrator to free memory blames the memory', async () => {
  const large = machine('Mail', 'N1', '', 'tier = Gold').replace('24GB', '48GB');
  const others = [machine('Web', 'N2'), machine('App', 'N3')];
  const lines = [cluster(), ...twoNodes, node('N3'), ...array, tier('15m', '1d'), large, ...others];
  expect(await answerOf('targets', lines)).toMatch(
    /Mail is down because no node has enough free memory\.\s+See memory of Mail/,
  );
});

describe('the mark of a possible maintenance plan', () => {
  const head = [cluster('domain_controllers = [DC]'), 'server DC', ...twoNodes];
  const service = 'group Print { owner = N1  generic_service Spooler { online_time = 20s } }';
  const repaired = 'storage Array { kind = storage_spaces_direct  repair_time = 10m }';

  it.each<readonly [string, string, readonly string[]]>([
    ['two nodes', '√', [...head, ...array, mail]],
    ['a role that cannot move live', '√', [...head, service]],
    ['nested resiliency', '√', [...head, repaired, volume('resiliency = nested_two_way_mirror'), mail]],
    ['a single copy of the data', '!', [...head, repaired, volume('resiliency = two_way_mirror'), mail]],
    ['a saved virtual machine', '!', [...head, ...array, machine('Mail', 'N1', '', 'priority = low')]],
    ['a missed RTO', '!', [...head, service, tier('5s', '1d'), 'defaults { group { tier = Gold } }']],
    [
      'two failures to tolerate',
      '!',
      [cluster('domain_controllers = [DC]  tolerates = 2'), ...head.slice(1), ...array, mail],
    ],
  ])('%s: %s', async (_, mark, lines) => {
    const answer = await answerOf('maintenance', lines);
    expect(answer).toMatch(new RegExp(`^${mark} Both nodes are updated.*\n.*\n.*no second node`));
    expect(answer.match(/second node/g)).toHaveLength(1);
  });
});
