import { describe, expect, it } from 'vitest';
import { downtimeRows } from '../../src/presentation/downtime/rows';
import { downtimeView } from '../../src/presentation/downtime/view';
import { describeResult } from '../../src/presentation/result/headline';
import { resultReport } from '../../src/presentation/result/result';
import { runOf } from '../support/result';

const hosts = `cluster C { version = "2022"  quorum { witness = "account" } }
  defaults { node { memory = 64GB  boot_time = 3m } }  node N1  node N2  node N3  node N4
  storage SAN  disk CSV1 { storage = SAN  shared_volume = true  volume "C:\\ClusterStorage\\Volume1" }\n`;
const machine = (name: string, more = '', owner = 'N1', memory = '4GB'): string =>
  `group ${name} { owner = ${owner}  virtual_machine ${name} {
    memory = ${memory}  vhd "C:\\ClusterStorage\\Volume1\\${name}.vhdx"  ${more} } }\n`;
const sql = (more = ''): string => `disk Data { storage = SAN }  group SQL { owner = N1  physical_disk Data
  resource Engine { type = "SQL Server"  depends_on = Data }  ${more} }\n`;
const guests = (owner: string): string => `${machine('A')}${machine('B', '', owner)}
  guest_cluster G { members = [A, B]  quorum { witness = "other" }
    group DB { owner = A  resource Instance { type = "SQL Server"  online_time = 30s } } }
  application Shop { needs = DB }`;
const farm = `${machine('A')}${machine('B')}nlb_cluster Web { members = [A, B] }`;
const failure = 'at 0s fail node N1';

const detection = '20 s | Detection | same_subnet_threshold (default)';
const resiliency = '4 min | Resiliency period | resiliency_default_period (default)';
const failover = [detection, resiliency, '1 min 21 s | A starts | boot_time (guessed)'];

function viewOf(design: string, actions: string) {
  return downtimeView(...runOf(design, actions), () => undefined);
}

function rowsOf(design: string, actions: string): readonly string[] {
  const { parts = [] } = viewOf(design, actions) ?? {};
  return parts.map(({ time, title, settings }) => [time, title, ...settings.map(({ text }) => text)].join(' | '));
}

describe('where the time goes', () => {
  it.each<[string, string, string, readonly string[]]>([
    ['a virtual machine', machine('A'), failure, failover],
    [
      'a workload',
      machine('A', 'workload Web { online_time = 9s }'),
      failure,
      [...failover, '9 s | Web starts | online_time'],
    ],
    [
      'the first of two alternatives',
      `${machine('B', 'boot_time = 5m')}${machine('A')}application Shop { needs = B or A }`,
      failure,
      failover,
    ],
    [
      'the last of two needs',
      `${machine('B', 'boot_time = 5s')}${machine('A')}application Shop { needs = B and A }`,
      failure,
      failover,
    ],
    [
      'a resource',
      `${sql()}application Shop { needs = Engine }`,
      failure,
      [detection, '16 s | SQL starts | online_time of Engine (guessed)'],
    ],
    [
      'a start that goes on when another role fails',
      `group SQL { owner = N1  resource Name { type = "Generic Service"  online_time = 2s }
        resource Engine { type = "SQL Server"  depends_on = Name  online_time = 45s } }
      group Files { owner = N4  resource Share { type = "Generic Service"  online_time = 7s } }
      application Shop { needs = Engine and Share }`,
      `${failure}; at 1m fail node N4`,
      [
        '40 s | Detection | same_subnet_threshold (default)',
        '40 s | SQL starts | online_time of Engine',
        '7 s | Files starts | online_time of Share',
      ],
    ],
    [
      'a guess beside a longer start',
      sql('resource Agent { type = "Generic Service"  online_time = 29s }'),
      failure,
      [detection, '29 s | SQL starts | online_time of Agent | online_time of Engine (guessed)'],
    ],
    [
      'a move',
      machine('A'),
      'at 0s move group A quick',
      ['52.7 s | A is saved | memory', '52.7 s | A is restored | memory'],
    ],
    [
      'a role of a guest cluster',
      guests('N2'),
      failure,
      [
        '26 s | Detection and witness arbitration | same_subnet_threshold of G (default)',
        '30 s | DB starts | online_time of Instance',
      ],
    ],
    ['a guest cluster on one node', guests('N1'), failure, [...failover, '30 s | DB starts | online_time of Instance']],
    ['an NLB cluster', farm, failure, [...failover, '5 s | Web converges']],
    [
      'a repair',
      machine('A'),
      'at 0s fail storage SAN; at 10m repair storage SAN',
      [
        '20 s | Detection | path_timeout of SAN (default)',
        '9 min 40 s | A waits for disk CSV1 until “repair storage SAN”',
      ],
    ],
    [
      'two actions in one instant',
      machine('A') + machine('B'),
      'at 0s offline group A; at 1m offline group B; at 10m online group A; at 10m online group B',
      ['10 min | A is stopped until “online group A”', '52.7 s | A is restored | memory'],
    ],
    [
      'a server',
      'server DB { boot_time = 2m }  application Shop { needs = DB }',
      'at 0s restart server DB',
      ['2 min | DB is down | boot_time'],
    ],
    [
      'lost quorum',
      sql(),
      'at 0s fail witness; at 1m restart node N2; at 1m restart node N3; at 1m restart node N4',
      [
        '3 min | The cluster has no quorum without the witness and N4 | witness | boot_time of N4',
        '16 s | SQL starts | online_time of Engine (guessed)',
      ],
    ],
    [
      'a retry',
      sql(),
      'at 1s fail disk Data; at 10m repair disk Data',
      [
        '4 s | Detection | looks_alive_poll_interval of Data (default)',
        '9 min 55 s | SQL waits for disk Data until “repair disk Data”',
        '7 s | SQL waits for the retry period of Data | retry_period_on_failure of Data (default)',
        '16 s | SQL starts | online_time of Engine (guessed)',
      ],
    ],
    [
      'an unmonitored workload',
      machine('A', 'workload Web'),
      'at 0s fail workload Web; at 1h repair workload Web',
      ['1 h | Web has failed unnoticed until “repair workload Web” | monitored (default)'],
    ],
    [
      'a monitored workload',
      machine('A', 'workload Web { monitored = true }'),
      'at 1s fail workload Web',
      [
        '4 s | Web has failed | looks_alive_poll_interval of A (default)',
        '1 min 21 s | A starts | boot_time (guessed)',
      ],
    ],
    [
      'more than five parts',
      machine('A', 'workload Web { online_time = 9s }'),
      `${failure}; at 10m move group A quick; at 20m fail storage SAN; at 30m repair storage SAN`,
      [
        '4 min | Resiliency period | resiliency_default_period (default)',
        '2 min 13 s | A starts | boot_time (guessed)',
        '52.7 s | A is saved | memory',
        '9 min 40 s | A waits for disk CSV1 until “repair storage SAN”',
        '49 s | 2 shorter parts',
      ],
    ],
    ['what stays down', sql(), 'at 0s fail resource Engine permanently', []],
  ])('%s', (_, design, actions, rows) => {
    expect(rowsOf(hosts + design, actions)).toEqual(rows);
  });

  it.each([
    [guests('N1'), 'G had no quorum, and waited for A.'],
    [guests('N2'), ''],
    [farm, 'Web had too few members, and waited for A.'],
  ])('%#: says why the rows are about a member', (design, lead) => {
    expect(viewOf(hosts + design, failure)?.lead).toBe(lead);
  });

  it.each([
    ['5m', { text: 'RTO 5 min', at: 300 / 340.5 }],
    ['10m', { text: 'RTO 10 min', at: 1 }],
    ['4h', undefined],
  ])('draws an RTO of %s', (rto, line) => {
    const design = `${hosts}${machine('A', 'tier = Gold')}tier Gold { rto = ${rto}  rpo = 1h }`;
    expect(viewOf(design, failure)?.rto).toEqual(line);
  });

  it('is not known in a saved run without reasons', () => {
    const [cluster, run] = runOf(hosts + machine('A'), failure);
    const outages = run.outages.map((outage) => ({ ...outage, waits: [] }));
    expect(downtimeRows(cluster, { ...run, events: run.events, outages }).rows).toEqual([]);
  });

  it.each([
    ['html', '<span>&lt;b&gt; starts</span>'],
    ['markdown', '| Resiliency period | 4 min |'],
  ] as const)('is in a report in %s', (format, text) => {
    const simulated = runOf(hosts + machine('A', 'workload "<b>" { online_time = 9s }'), failure);
    expect(resultReport(...simulated, [], { format, origin: '' })).toContain(text);
  });
});

it.each([
  [
    machine('A', 'workload Web'),
    'at 0s fail workload Web',
    'The workload is not monitored, so the cluster cannot see that it has failed.',
  ],
  [
    'group A { owner = N1  virtual_machine A { memory = 4GB  vhd "C:\\VMs\\A.vhdx" } }',
    failure,
    'Resource A Configuration does not come online: C:\\VMs\\A.vmcx is not on',
  ],
  [
    ['N1', 'N2', 'N3', 'N4'].map((node) => machine(`On${node}`, '', node, '40GB')).join(''),
    failure,
    'No node has enough free memory (OnN1 needs 40.1 GB, and at most 21.9 GB is free).',
  ],
])('%#: what stays down has its cause instead', (design, actions, cause) => {
  expect(describeResult(...runOf(hosts + design, actions)).sentence).toContain(cause);
});

describe('a guessed reconnect time', () => {
  const placed = `network NetA { subnet = "10.1.0.0/24"  site = A }  network NetB { subnet = "10.2.0.0/24"  site = B }
    network Heartbeat { role = cluster }`;
  const design = (networks: string, stated = '') => `cluster C { version = "2022"  quorum { witness = "account" } }
    defaults { node { memory = 16GB } }  site A  site B  ${networks}
    node A1 { site = A }  node A2 { site = A }  node B1 { site = B }  node B2 { site = B }
    group Print { owner = A1  ip_address InA { address = "10.1.0.9" }  ip_address InB { address = "10.2.0.9" }
      network_name PRINT1 { depends_on = InA or InB  ${stated} } }`;
  const toB = 'at 0s move group Print to B1';
  const row = '0 s | Clients find PRINT1 in another subnet | reconnect_time (guessed)';

  it.each([
    [toB, true],
    ['at 0s fail site A', true],
    [`${toB}; at 1h move group Print to A1`, true],
    ['at 0s move group Print to A2', false],
    ['at 0s fail resource PRINT1', false],
    ['at 0s fail resource PRINT1 permanently', false],
  ])('is named after “%s” if a stated one would count: %s', (actions, isNamed) => {
    for (const networks of [placed, 'network LAN']) {
      const [, { outages }] = runOf(design(networks, 'reconnect_time = 5m'), actions);
      expect(outages.some(({ waits }) => waits.some(({ why }) => why === 'reconnect'))).toBe(isNamed);
      expect(rowsOf(design(networks), actions).includes(row)).toBe(isNamed);
      expect(rowsOf(design(networks, 'reconnect_time = 0s'), actions)).not.toContain(row);
    }
  });
});
