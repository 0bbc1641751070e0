import { describe, expect, it } from 'vitest';
import { estimateAvailability, type Availability } from '../../../src/analysis/availability/availability';
import { FailureSimulator } from '../../../src/analysis/failures/simulator';
import { faultKinds, type FaultKind } from '../../../src/model/kinds';
import { availabilityView } from '../../../src/presentation/availability';
import { runToEnd } from '../../../src/util/slices';
import { soundDesign } from '../../cli/run';
import { clusterOf } from '../../support/design';

const hours = 3_600_000;

/** Returns the design with additional attributes in some blocks, by header, such as `node "HostA"`. */
function designWith(added: Readonly<Record<string, string>>): string {
  return Object.entries(added).reduce(
    (text, [header, attributes]) => text.replace(`${header} {`, `${header} { ${attributes} `),
    soundDesign,
  );
}

function estimate(text: string, kinds: readonly FaultKind[]): Availability {
  return runToEnd(estimateAvailability(new FailureSimulator(clusterOf(text)), kinds));
}

function expected(added: Readonly<Record<string, string>>, kinds: readonly FaultKind[] = faultKinds): Availability {
  return estimate(designWith(added), kinds);
}

/** Returns what causes outages of VM1, with the minutes per year. */
function causes({ subjects }: Availability): readonly (readonly [string, number])[] {
  const machine = subjects.find(({ subject }) => subject.name === 'VM1');
  return (machine?.contributions ?? []).map(({ faults, downtime_ms }) => [
    faults.map(({ name }) => name).join(' '),
    Math.round(downtime_ms / 6000) / 10,
  ]);
}

describe('expected availability', () => {
  // In 2008, recovery from a crash takes 5 s for detection, 1 s for the disk, 0.5 s for the configuration, 20 s to
  // start and 60 s to boot.
  it.each<readonly [string, Readonly<Record<string, string>>, readonly (readonly [string, number])[]]>([
    ['nothing that may fail', {}, []],
    ['a host that fails once a year: one failover', { 'node "HostA"': 'mtbf = 8760h  mttr = 8h' }, [['HostA', 1.4]]],
    ['ten times a year: ten of them', { 'node "HostA"': 'mtbf = 876h  mttr = 8h' }, [['HostA', 14.4]]],
    ['a host it never runs on', { 'node "HostB"': 'mtbf = 876h  mttr = 8h' }, []],
    [
      'both hosts: also the share of the year in which both are down',
      { 'node "HostA"': 'mtbf = 876h  mttr = 87.6h', 'node "HostB"': 'mtbf = 876h  mttr = 87.6h' },
      [
        ['HostA HostB', 5256],
        ['HostA', 14.4],
      ],
    ],
    [
      'a disk: down until it is repaired and the guest has booted',
      { 'disk "LUN1"   ': 'mtbf = 8760h  mttr = 2h' },
      [['LUN1', 121.5]],
    ],
    ['a disk without mttr: four hours', { 'disk "LUN1"   ': 'mtbf = 8760h' }, [['LUN1', 241.5]]],
  ])('%s', (_, added, contributions) => {
    expect(causes(expected(added))).toEqual(contributions);
  });

  it('lets the second host fail when the cluster has adapted to the loss of the first', () => {
    const nodes = ['HV1', 'HV2', 'HV3'].map((name) => `node ${name} { memory = 64GB  mtbf = 365d  mttr = 1d }`);
    const machine = 'group VM1 { owner = HV1  virtual_machine VM1 { memory = 4GB } }';
    const text = ['cluster C { version = "2022"  quorum { witness = "\\\\FS\\W" } }', ...nodes, machine].join('\n');
    // Both at the same time take the quorum, one after the other do not.
    expect(causes(estimate(text, ['node']))).toEqual([['HV1', 5.7]]);
  });

  it('counts a server as failed until its data in a storage pool is repaired', () => {
    const nodes = ['N1', 'N2', 'N3'].map(
      (name) => `node ${name} { memory = 64GB  boot_time = 5m  mtbf = 100d  mttr = 1h }`,
    );
    const pool = 'storage POOL { kind = storage_spaces_direct  repair_time = 6h }';
    const disk =
      'disk V { storage = POOL  resiliency = two_way_mirror  shared_volume = true  volume "C:\\ClusterStorage\\V" }';
    const machine =
      'group VM1 { owner = N3  virtual_machine VM1 { memory = 4GB  vhd "C:\\ClusterStorage\\V\\1.vhdx" } }';
    const text = [
      'cluster C { version = "2022"  quorum { witness = "\\\\FS\\W" } }',
      ...nodes,
      pool,
      disk,
      machine,
    ].join('\n');
    const pairs = causes(estimate(text, ['node'])).filter(([names]) => names.includes(' '));
    // In either order 3.65 times a year, and 7 h 5 min of 100 days: 0.0215 times, for an hour and the start of host and guest.
    expect(pairs.find(([names]) => names === 'N1 N2')).toEqual(['N1 N2', 1.4]);
    expect(pairs).toHaveLength(3);
  });

  it('leaves out kinds that are not requested, and lists the elements without mtbf', () => {
    const found = expected({ 'node "HostA"': 'mtbf = 8760h' }, ['node']);
    expect(found.unrated.map(({ name }) => name)).toEqual(['HostB']);
    expect(causes(found)).toHaveLength(1);
  });

  it.each<readonly [string, string, string, readonly (readonly [string, number])[]]>([
    ['a role', 'group VM1 { owner = A  generic_service Share { } }', '', [['A', 0.4]]],
    [
      'an assumed hour, and the start, for what only an administrator starts',
      'group VM1 { owner = A  priority = no_auto_start  state = online  virtual_machine VM1 { memory = 4GB } }',
      '',
      [['A', 61.3]],
    ],
    [
      'the worse of the placement as written and the balanced one',
      'group VM1 { owner = C  virtual_machine VM1 { memory = 24GB } }',
      'group VM2 { owner = C  virtual_machine VM2 { memory = 32GB } }',
      [['A', 5.7]],
    ],
  ])('counts %s', (_, group, other, contributions) => {
    const text = `cluster X { version = "2022"  quorum { witness = "\\\\FS\\W" } }
node A { memory = 64GB  mtbf = 365d  mttr = 4h }
node B { memory = 64GB }
node C { memory = 64GB }
${group}
${other}`;
    expect(causes(estimate(text, ['node']))).toEqual(contributions);
  });

  it('counts a service that never starts as down all year', () => {
    const text = soundDesign.replaceAll('memory        = 2GB', 'memory        = 20GB');
    const { subjects } = estimate(text, ['node']);
    expect(subjects.map(({ downtime_ms }) => downtime_ms / hours)).toEqual([8760, 8760]);
  });
});

/** Orders has a replica in another site, which only an administrator can put into service. */
function twoSites(main: string, spare = '', network = ''): string {
  return `cluster C { version = "2022"  quorum { witness = "account" } }
site Main { ${main} }
site DR
network LAN
network Spare { role = cluster  ${network} }
network Heartbeat { role = cluster }
node SQL1 { memory = 64GB  site = Main }
node SQL2 { memory = 64GB  site = Main }
node SQL3 { memory = 64GB  site = DR  node_weight = 0  ${spare} }
group VM1 { owner = SQL1  availability_group VM1 { replica SQL1  replica SQL2  replica SQL3 { mode = asynchronous } } }`;
}

describe('a failure that an administrator can end', () => {
  it.each<readonly [string, string, readonly (readonly [string, number])[]]>([
    ['counts for an hour and the steps', twoSites('mtbf = 365d  mttr = 14d'), [['Main', 60.2]]],
    ['counts until the repair if that is sooner', twoSites('mtbf = 365d  mttr = 10m'), [['Main', 10.2]]],
    [
      // The site first: 14 / 365 times a year for a day, 55.3 min. The node first: 1 / 365 times for 22.4 h, 3.7 min.
      'counts until the repair together with the node that takes over',
      twoSites('mtbf = 365d  mttr = 14d', 'mtbf = 365d  mttr = 1d'),
      [
        ['Main', 60.2],
        ['SQL3 Main', 59],
      ],
    ],
    [
      'makes no pair with a failure that the recovery survives',
      twoSites('mtbf = 365d  mttr = 14d', '', 'mtbf = 365d  mttr = 1d'),
      [['Main', 60.2]],
    ],
  ])('%s', (_, text, contributions) => {
    expect(causes(estimate(text, faultKinds))).toEqual(contributions);
  });
});

describe('single points of failure without a rate', () => {
  const rate = 'mtbf = 3650d';
  it.each<readonly [string, string, readonly FaultKind[], readonly string[]]>([
    ['a storage stands for its disks', soundDesign, faultKinds, ['SAN']],
    ['so does its rate', designWith({ 'storage "SAN"': rate }), faultKinds, []],
    ['the rate of a disk is not that of its storage', designWith({ 'disk "LUN1"   ': rate }), faultKinds, ['SAN']],
    ['disks, if storages are left out', soundDesign, ['disk'], ['LUN1', 'LUN2']],
    ['a site that needs an administrator', twoSites(''), ['node', 'site'], ['Main']],
  ])('%s', (_, text, kinds, names) => {
    expect(estimate(text, kinds).notCounted.map(({ fault }) => fault.name)).toEqual(names);
  });
});

describe('two failures that only the resumption of a paused node makes up for', () => {
  const design = `cluster C { quorum { witness = "account" } }
node A { memory = 64GB  mtbf = 876h  mttr = 8h }
node B { memory = 16GB  mtbf = 876h  mttr = 8h }
node Spare { memory = 64GB  state = paused }
group Large { owner = A  virtual_machine Large { memory = 32GB } }
group VM1 { owner = A  virtual_machine VM1 { memory = 1GB } }`;

  // Spare is resumed an hour after A fails. B can fail in that hour, or A in the 8 hours without B: 90 / 876 times a year.
  it('count for the reaction time', () => {
    expect(causes(estimate(design, ['node']))).toContainEqual(['A B', 6.2]);
  });
});

it('names a single point of failure that only an application has', () => {
  const text = `cluster C { version = "2022"  quorum { witness = "account" } }
node A { mtbf = 200d }  node B { mtbf = 200d }  server Licenses
group G { generic_service S { } }
application Shop { needs = G and Licenses }`;
  const cluster = clusterOf(text);
  const { verdict } = availabilityView(
    cluster,
    runToEnd(estimateAvailability(new FailureSimulator(cluster), faultKinds)),
  );
  expect(verdict.detail).toContain('Licenses has no failure rate, and Shop stays down without it.');
});
