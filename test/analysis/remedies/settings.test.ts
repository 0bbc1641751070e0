import { describe, expect, it } from 'vitest';
import { remediesOfScenario } from '../../support/remedies';
import { sampleOf } from '../../support/sample';

interface Parts {
  readonly version?: string;
  readonly cluster?: string;
  readonly role?: string;
  readonly nodes?: string;
  readonly more?: string;
  readonly steps: string;
}

const oneSubnet = 'network LAN { subnet = "10.0.0.0/24" }\nnode A\nnode B';
const twoSites = `site One\nsite Two
network First { subnet = "10.0.0.0/24"  site = One }
network Second { subnet = "10.0.1.0/24"  site = Two }
node A { site = One }\nnode B { site = Two }`;

function design({ version = '2019', cluster = '', role = '', nodes = oneSubnet, more = '', steps }: Parts): string {
  return `cluster C { version = "${version}"  ${cluster}  quorum { witness = "\\\\FS\\Witness" } }
defaults { node { memory = 64GB } }
${nodes}
group Mail { owner = A  ${role}  generic_service Store { online_time = 2m } }
${more}
scenario S { ${steps} }`;
}

const titlesOf = (parts: Parts): readonly string[] => remediesOfScenario(design(parts)).map(({ title }) => title);

const nodeGap = (end: string): string => `at 0s isolate node A; at ${end} rejoin node A`;
const linkGap = (end: string): string =>
  `at 0s disconnect site Two from site One; at ${end} connect site Two to site One; expect no outage of Mail`;

const guests = (role = ''): string => `storage SAN
disk CSV { storage = SAN  shared_volume = true  volume "C:/ClusterStorage/V" }
group G1 { owner = A  virtual_machine G1 { memory = 1GB  vhd "C:/ClusterStorage/V/1.vhdx" } }
group G2 { owner = B  virtual_machine G2 { memory = 1GB  vhd "C:/ClusterStorage/V/2.vhdx" } }
guest_cluster SQL {
  members = [G1, G2]
  quorum { witness = "\\\\FS\\SQL" }
  group DB { owner = G1  ${role}  generic_service Engine { online_time = 2m } }
}
application Shop { needs = DB }`;

describe('higher heartbeat thresholds', () => {
  // prettier-ignore
  it.each(sampleOf<readonly [string, Parts, readonly string[]]>([
    ['one subnet', { steps: nodeGap('30s') }, ['Raise same_subnet_threshold to 40']],
    ['a gap that needs more than 40', { steps: nodeGap('50s') }, []],
    ['a release with a maximum of 10', { version: '2008R2', steps: nodeGap('15s') }, ['Raise same_subnet_threshold to 10 and same_subnet_delay to 2 s']],
    ['a gap beyond that release', { version: '2008R2', steps: nodeGap('30s') }, []],
    ['a release with a maximum of 20', { version: '2008R2', nodes: twoSites, steps: linkGap('30s') }, ['Raise cross_subnet_threshold to 20 and cross_subnet_delay to 2 s']],
    ['a guest cluster of an old release', { more: guests().replace('members', 'version = "2008R2"  members'), steps: 'at 0s isolate node A; at 15s rejoin node A' }, ['Raise same_subnet_threshold of SQL to 10 and same_subnet_delay of SQL to 2 s']],
    ['a crash', { steps: 'at 0s fail node A' }, []],
    ['a threshold below the default', { cluster: 'same_subnet_threshold = 5', steps: nodeGap('7s') }, ['Raise same_subnet_threshold to 20']],
    ['a delay below the default', { cluster: 'same_subnet_delay = 250ms', steps: nodeGap('7s') }, ['Raise same_subnet_delay to 1 s']],
    ['a stated threshold for other subnets', { cluster: 'cross_subnet_threshold = 20', steps: nodeGap('30s') }, ['Raise same_subnet_threshold and cross_subnet_threshold to 40']],
    ['a cluster that stops', { steps: 'at 0s fail network LAN; at 30s repair network LAN' }, ['Raise same_subnet_threshold to 40']],
    ['two subnets', { version: '2012', nodes: twoSites, steps: linkGap('15s') }, ['Raise cross_subnet_threshold to 20']],
    ['two sites', { nodes: twoSites, steps: linkGap('30s') }, ['Raise cross_site_threshold to 40']],
    ['a saved member of a guest cluster', { more: guests(), steps: 'at 0s save virtual_machine G1; at 15s start virtual_machine G1' }, ['Raise same_subnet_threshold of SQL to 40']],
  ]))('%s', (_, parts, titles) => {
    expect(titlesOf(parts).filter((title) => title.startsWith('Raise'))).toEqual(titles);
  });

  it('names the later failover as their price', () => {
    expect(remediesOfScenario(design({ steps: nodeGap('30s') }))).toMatchObject([
      { mark: 'green', remark: 'A failover after a crash then begins up to 20 s later.' },
    ]);
  });
});

const failsBack = 'preferred_owners = [A]  auto_failback = true';
const repaired = 'at 0s fail node A; at 1h repair node A';
const drill = (resource: string, first: string, second: string): string =>
  `at 0s fail resource ${resource} on node ${first}; at 30m repair resource ${resource}; at 1h fail resource ${resource} on node ${second}`;
const flapping = [0, 10, 20].map((at) => `at ${at}m isolate node B; at ${at + 5}m rejoin node B`).join('; ');

// prettier-ignore
it.each(sampleOf<readonly [string, Parts, readonly string[]]>([
  ['a failback', { role: failsBack, steps: repaired }, ['Turn off failback for Mail']],
  ['a failback in a window', { role: `${failsBack}  failback_window_start = 1  failback_window_end = 5`, steps: repaired }, ['Turn off failback for Mail']],
  ['a failback that is expected', { role: failsBack, steps: `${repaired}; expect Mail online on A` }, []],
  ['a failback that is missing', { role: 'preferred_owners = [A]', steps: `${repaired}; expect Mail online on A` }, ['Turn on failback for Mail']],
  ['a failback that takes less than a quarter', { role: failsBack, steps: `${repaired}; at 2h offline group Mail; at 3h online group Mail` }, []],
  ['a failback in a guest cluster', { more: guests('preferred_owners = [G1]  auto_failback = true'), steps: 'at 0s crash virtual_machine G1' }, ['Turn off failback for DB']],
  ['a used failover threshold', { steps: drill('Store', 'A', 'B') }, ['Allow Mail to fail over 5 times per failover period']],
  ['the same in a guest cluster', { more: guests(), steps: drill('Engine', 'G1', 'G2') }, ['Allow DB to fail over 5 times per failover period']],
  ['a quarantine', { steps: `${flapping}; at 40m fail node A; at 5h repair node A` }, ['Quarantine a node after 6 failures instead of 3', 'Shorten the quarantine from 2 h to 10 min']],
  ['an outage that only hardware shortens', { steps: `at 0s stop node B; at 1m fail node A; at 1h repair node A` }, []],
]))('the settings for %s', (_, parts, titles) => {
  expect(titlesOf(parts)).toEqual(titles);
});

describe('the best remedy of an amber run', () => {
  const machine = (values = ''): string => `group V { owner = A  ${values}  virtual_machine V { memory = 1GB } }`;
  const withRto = (rto: string): string => `tier Gold { rto = ${rto} }\n${machine('tier = Gold')}`;
  const onlyOnA = 'group Web { owner = A  generic_service Site { possible_owners = [A] } }';
  const unlike = 'node A { processor_generation = "New" }\nnode B { processor_generation = "Old" }';
  const shorten = 'Shorten the resiliency period from 4 min to 10 s';
  const crash = 'at 0s fail node A';

  // prettier-ignore
  it.each([
    ['an exceeded RTO', design({ more: withRto('3m'), steps: crash }), shorten, 'green'],
    ['an RTO that a small saving meets', design({ cluster: 'resiliency_default_period = 30s', more: withRto('2m'), steps: crash }), shorten.replace('4 min', '30 s'), 'green'],
    ['an RTO that stays exceeded', design({ more: withRto('10s'), steps: `${crash}; at 1h repair node A; at 2h fail node B` }), shorten, 'amber'],
    ['an ignored value', design({ more: machine('failback_window_start = 1  failback_window_end = 2'), steps: crash }), shorten, 'amber'],
    ['a refused move', design({ more: onlyOnA, steps: 'at 0s move group Web to B' }), 'Allow B to own Web', 'green'],
    ['a failed move', design({ nodes: unlike, more: machine(), steps: 'at 0s move group V to B quick' }), 'Set processor_compatibility for V', 'green'],
    ['a lucky vote', design({ nodes: 'node A\nnode B', steps: 'at 0s fail node B' }).replace(/quorum {.*?}/, ''), 'Use a file share witness on another server', 'green'],
  ])('%s', (_, text, title, mark) => {
    expect(remediesOfScenario(text)[0]).toMatchObject({ title, mark });
  });
});

it.each([
  ['V', undefined],
  ['V or W', 'The longest outage falls from 5 min 41 s to 2 min 26 s.'],
])(
  'says what improves only if the headline stays the same: an application that needs %s',
  { tags: 'slow' },
  (needs, gain) => {
    const more = `group V { owner = A  virtual_machine V { memory = 1GB } }
group W { owner = B  virtual_machine W { memory = 1GB } }
application Shop { needs = ${needs} }`;
    expect(remediesOfScenario(design({ more, steps: 'at 0s fail node A' }))).toMatchObject([{ gain }]);
  },
);

it('says how to end a quarantine by hand', () => {
  const [first] = remediesOfScenario(design({ steps: `${flapping}; at 40m fail node A; at 5h repair node A` }));
  expect(first?.remark).toContain('end the quarantine of B with Start-ClusterNode -ClearQuarantine');
});

it('says that an outage is gone, although the run is not tested', () => {
  const more = 'group V { owner = B  virtual_machine V { memory = 1GB } }';
  expect(
    remediesOfScenario(design({ more, steps: 'at 0s fail network LAN; at 30s repair network LAN' })),
  ).toMatchObject([{ mark: 'amber', gain: 'No outage is known, but not all is tested.' }]);
});

it('lets clients follow a role to another subnet sooner', () => {
  const role = `ip_address Near { address = "10.0.0.9" }  ip_address Far { address = "10.0.1.9" }
network_name Post { depends_on = Near or Far  reconnect_time = 20m }`;
  expect(titlesOf({ nodes: twoSites, role, steps: 'at 0s fail node A' })).toEqual([
    'Shorten the HostRecordTTL of Post to 5 min',
  ]);
});
