/** Dependencies, and restarts after a crash. No failure of hardware shows that one of them is gone. */
// @module-tag slow

import { describe, expect, it } from 'vitest';
import { designsVerdict } from '../../../src/presentation/compare-designs';
import { beforeAndAfter, compare, effectsBetween, effectsOf } from '../../support/effects';

const cluster = `cluster C { version = "2022"  domain_controllers = []  quorum { witness = "cloud" } }
network LAN { subnet = "10.0.0.0/24" }
node N1 { memory = 64GB }
node N2 { memory = 64GB }
`;

const disks = `storage SAN
disk Data { storage = SAN  volume "E:" }
disk Log { storage = SAN  volume "F:" }
`;

const access = `ip_address Address { address = "10.0.0.9" }  network_name Name { depends_on = Address }`;

const sql = `${cluster}${disks}group DB { owner = N1  physical_disk Data  physical_disk Log  ${access}
  resource SQL { type = "SQL Server"  depends_on = Name and Data and Log }
  resource Agent { type = "SQL Server Agent"  depends_on = SQL } }
application Shop { needs = SQL }`;

const files = `${cluster}${disks}group Files { owner = N1  physical_disk Data  physical_disk Log  ${access}
  file_server Server { depends_on = Name and Data }
  file_share Home { path = "E:/Home"  depends_on = Server } }
application Office { needs = Home }`;

const service = `${cluster}${disks}group Queue { owner = N1  physical_disk Data  ${access}
  generic_service Store { depends_on = Data }
  generic_service Mail { depends_on = Store and Data and Name } }
application Post { needs = Mail }`;

const database = `${cluster}group Sales { owner = N1  ${access}
  availability_group AG { depends_on = Name  replica N1  replica N2 } }`;

const machines = `${cluster}group V1 { owner = N1  virtual_machine V1 { memory = 4GB  workload Web { monitored = true } } }
group V2 { owner = N2  virtual_machine V2 { memory = 4GB } }
`;

const longForm = `${cluster}${disks}group V { owner = N1  physical_disk Data  physical_disk Log
  virtual_machine_configuration Config { path = "E:/V"  depends_on = Data }
  virtual_machine V { memory = 4GB  configuration = Config  depends_on = Config and Data and Log  vhd "E:/v.vhdx" } }`;

const guests = `${machines}storage SAN
disk Data { storage = SAN  clustered = false }
guest_cluster Guest { members = [V1, V2]  quorum { witness = "cloud" }
  group Print { physical_disk Data  generic_service Spooler { depends_on = Data } } }`;

const designs = { sql, files, service, database, machines, longForm, guests };

type Change = readonly [design: keyof typeof designs, text: string | RegExp, replacement: string];

const textsOf = (...[design, text, replacement]: Change) => beforeAndAfter(designs[design], text, replacement);

const lacks = (resource: string, ...providers: readonly string[]) => ({
  type: 'dependency',
  lacking: providers.map((name) => ({ resource: { name: resource }, provider: { name } })),
});

const crashes = (name: string, kind = 'once') => ({ type: 'crash', kind, own: { element: { name } } });

// prettier-ignore
it.each<readonly [...Change, worse: object]>([
  ['sql', ' and Log', '', lacks('SQL', 'Log')],
  ['sql', 'Name and ', '', lacks('SQL', 'Name')],
  ['sql', 'Data and Log', '(Data or Log)', lacks('SQL', 'Data', 'Log')],
  ['sql', 'depends_on = SQL', '', lacks('Agent', 'Name', 'Data', 'Log')],
  ['files', ' and Data', '', lacks('Server', 'Data')],
  ['service', /depends_on = Data| and Data/g, '', lacks('Store', 'Data')],
  ['service', 'Store and Data and ', '', lacks('Mail', 'Data')],
  ['database', 'depends_on = Name', '', lacks('AG', 'Name')],
  ['guests', 'depends_on = Data', '', lacks('Spooler', 'Data')],
  ['sql', 'SQL {', '$& restart_action = none ', crashes('SQL')],
  ['sql', 'SQL {', '$& restart_action = restart ', crashes('SQL', 'on_node')],
  ['sql', 'SQL {', '$& restart_action = restart  restart_threshold = 0 ', crashes('SQL')],
  ['sql', 'SQL {', '$& restart_threshold = 100000 ', crashes('SQL', 'on_node')],
  ['sql', 'SQL {', '$& restart_period = 0s ', crashes('SQL', 'on_node')],
  ['sql', 'SQL {', '$& restart_delay = 5m ', crashes('SQL')],
  ['sql', 'physical_disk Log', '$& { restart_action = none }', crashes('Log')],
  ['files', 'Server {', '$& restart_action = none ', crashes('Server')],
  ['database', 'AG {', '$& restart_action = restart ', crashes('AG', 'on_node')],
  ['machines', 'machine V2 {', '$& restart_action = none ', crashes('V2')],
  ['machines', 'machine V2 {', '$& restart_action = restart ', crashes('V2', 'on_node')],
  ['machines', /$/, 'defaults { virtual_machine { restart_action = none } }', { ...crashes('V1'), alike: [{ own: { name: 'V2' } }] }],
  ['machines', 'monitored = true', '', crashes('Web')],
  ['guests', 'Spooler {', '$& restart_action = none ', crashes('Spooler')],
  ['guests', 'Spooler {', '$& restart_action = restart ', crashes('Spooler', 'on_node')],
])('in %s, changing %s to "%s" removes a protection', (design, text, replacement, worse) => {
  const [before, after] = textsOf(design, text, replacement);
  expect(effectsBetween(before, after)).toMatchObject({ worse: [worse], better: [] });
  expect(compare(before, after).safer).toBe('a');
  expect(effectsOf(after, before, { skipsQuestions: true }).worse).toEqual([]);
  expect(compare(after, before).safer).toBe('b');
});

// prettier-ignore
it.each<Change>([
  ['service', 'Store and Data', 'Store'],
  ['sql', /physical_disk Log(.*) and Data/s, 'physical_disk Log { depends_on = Data }$1'],
  ['sql', /physical_disk Log| and Log|disk Log.*/g, ''],
  ['sql', /\bLog\b/g, 'Journal'],
  ['sql', /\bName\b/g, 'Listener'],
  ['sql', 'SQL {', '$& restart_threshold = 3 '],
  ['sql', 'SQL {', '$& restart_threshold = 0 '],
  ['sql', 'SQL {', '$& restart_delay = 5s '],
  ['sql', '2022', '2019'],
  ['machines', 'N2  virtual_machine V2 {', 'N2  state = offline  virtual_machine V2 { restart_action = none '],
  ['files', /and Data(.*)E:/s, 'and Log$1F:'],
  ['machines', 'machine V2 {', '$& restart_period = 5m  retry_period_on_failure = 5m '],
])('in %s, changing %s to "%s" removes none', (...change) => {
  const [before, after] = textsOf(...change);
  expect(effectsBetween(before, after).worse).toEqual([]);
  expect(compare(before, after).safer).not.toBe('a');
});

it('a virtual machine that no longer waits for a disk is not safer, although it survives its loss', () => {
  const [before, after] = textsOf('longForm', ' and Log', '');
  expect(effectsBetween(before, after)).toMatchObject({ worse: [lacks('V', 'Log')], better: [] });
  expect([compare(before, after).safer, compare(after, before).safer]).toEqual([undefined, undefined]);
});

it.each([
  ['a backup', 'protected_by = [Daily]', ''],
  ['a time to repair', '', '{ mttr = 4h }'],
])('a new dependency on a disk with %s is not worse for its application', (_, role, storage) => {
  const backup = 'server NAS\nbackup Daily { destination = NAS  interval = 1d }\n';
  const after = backup + service.replace('Queue {', `$& ${role} `).replace('storage SAN', `$& ${storage}`);
  expect(effectsBetween(after.replace('Store and Data and ', ''), after).worse).toEqual([]);
});

it('a new dependency does not excuse another application that now needs the storage', () => {
  const withWiki = (text: string, needs: string): string => `${text}
storage Other
disk Pages { storage = Other  volume "G:" }
group Web { owner = N2  physical_disk Pages  generic_service Cache { depends_on = Pages } }
application Wiki { needs = ${needs} }`;
  const before = withWiki(service.replace('Store and Data and ', ''), 'Cache');
  const { worse } = effectsBetween(before, withWiki(service, 'Cache and Data'));
  expect(worse.map(({ type }) => type)).toContain('single_point');
});

it('nothing is better in a change that removes a protection', () => {
  const withoutRestart = sql.replace('SQL {', '$& restart_action = none ');
  expect(effectsBetween(withoutRestart, sql).better).not.toEqual([]);
  expect(effectsBetween(withoutRestart, sql.replace(' and Log', '')).better).toEqual([]);
});

describe('in words', () => {
  // prettier-ignore
  it.each<readonly [...Change, worse: string, better: string, verdict: string]>([
    ['sql', ' and Log', '',
      'The resource SQL no longer depends on disk Log. It can start without it.',
      'The resource SQL now depends on disk Log.',
      'In it, SQL can start without disk Log; in A, it cannot.'],
    ['sql', 'SQL {', '$& restart_action = none ',
      'If SQL crashes, it stays down. Before, it was back after 15.5 s.',
      'If SQL crashes, it is back after 15.5 s. Before, it stayed down.',
      'In it, SQL stays down if it crashes; in A, it is back after 15.5 s.'],
  ])('%s with %s changed to "%s"', (design, text, replacement, worse, better, verdict) => {
    const [before, after] = textsOf(design, text, replacement);
    expect(effectsOf(before, after, { skipsQuestions: true }).worse[0]?.text).toBe(worse);
    expect(effectsOf(after, before, { skipsQuestions: true }).better[0]?.text).toBe(better);
    expect(designsVerdict(compare(before, after), { a: 'A', b: 'B' }).sentence).toBe(verdict);
  });

  it('a crash has the action that shows it', () => {
    const [before, after] = textsOf('machines', 'machine V2 {', '$& restart_action = restart ');
    const [line] = effectsOf(before, after, { skipsQuestions: true }).worse;
    expect(line?.actions).toEqual(['0s fail resource V2 on node N2']);
  });
});
