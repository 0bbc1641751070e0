/** A role that states fewer disks, names, addresses or times is not better for that. */
// @module-tag slow

import { expect, it } from 'vitest';
import { designsVerdict } from '../../../src/presentation/compare-designs';
import { beforeAndAfter, compare, effectsBetween, effectsOf } from '../../support/effects';

const cluster = `cluster C { version = "2022"  domain_controllers = []  quorum { witness = "cloud" } }\n`;

const twoSites = `${cluster}site East
site West
network E { subnet = "10.1.0.0/24"  site = East }
network W { subnet = "10.2.0.0/24"  site = West }
node N1 { memory = 64GB  site = East }
node N2 { memory = 64GB  site = West }
tier Gold { rto = 5m }
group Role { owner = N1  tier = Gold
  ip_address IpE { address = "10.1.0.9" }
  ip_address IpW { address = "10.2.0.9" }
  network_name Name { depends_on = IpE or IpW  reconnect_time = 20m }
`;

const oneSite = `${cluster}network LAN { subnet = "10.0.0.0/24" }
node N1 { memory = 64GB }
node N2 { memory = 64GB }
storage SAN
storage Old
disk Data { storage = SAN  volume "E:" }
disk Log { storage = SAN  volume "F:" }
group Role { owner = N1  physical_disk Data  physical_disk Log
  ip_address Address { address = "10.0.0.9" }  network_name Name { depends_on = Address }
`;

const sql = `${oneSite}resource SQL { type = "SQL Server"  depends_on = Name and Data and Log } }`;
const files = `${oneSite}file_server Server { depends_on = Name and Data and Log } }`;

const guests = `${cluster}node N1 { memory = 64GB }
node N2 { memory = 64GB }
storage SAN
disk One { storage = SAN  shared_volume = true  volume "C:/ClusterStorage/One" }
storage Array { kind = iscsi }
group G1 { owner = N1  virtual_machine G1 { memory = 4GB  vhd "C:/ClusterStorage/One/1.vhdx" } }
group G2 { owner = N2  virtual_machine G2 { memory = 4GB  vhd "C:/ClusterStorage/One/2.vhdx" } }
guest_cluster G { members = [G1, G2]  storage = [Array]  quorum { witness = "cloud" }  group Role { generic_service Mail } }`;

const pool = `${cluster.replace('quorum', 'tolerates = 2  quorum')}${[1, 2, 3, 4].map((n) => `node N${n} { memory = 64GB }`).join('\n')}
storage Pool { kind = storage_spaces_direct }
disk One { storage = Pool  shared_volume = true  resiliency = two_way_mirror }
group Role { virtual_machine V { memory = 4GB } }`;

const designs = {
  guests,
  withoutRoles: guests.replace(/group Role.*?}/, ''),
  pool,
  database: `${twoSites}availability_group AG { depends_on = Name  replica N1  replica N2 } }`,
  service: `${twoSites}generic_service Mail { depends_on = IpE or IpW } }`,
  oneAddress: `${twoSites.replace(/ip_address IpW.*|network_name.*/g, '')}generic_service Mail { depends_on = IpE } }`,
  sql,
  twoStorages: sql.replace('Log { storage = SAN', 'Log { storage = Old'),
  files,
  shares: files.replace(/}$/, 'file_share Home { path = "F:/Home"  depends_on = Server } }'),
};

type Change = readonly [design: keyof typeof designs, text: string | RegExp, replacement: string];

const logOfRole = /physical_disk Log| and Log/g;

const textsOf = (...[design, text, replacement]: Change) => beforeAndAfter(designs[design], text, replacement);

it.each<readonly [design: keyof typeof designs, removed: RegExp, omission: string]>([
  ['database', /ip_address.*|network_name.*|depends_on = Name/g, 'Role has no network name Name there'],
  ['service', /network_name.*/g, 'Role has no network name Name there'],
  ['oneAddress', /ip_address.*|depends_on = IpE/g, 'Role has no IP address IpE there'],
  ['sql', logOfRole, 'Role has no disk Log there'],
  ['twoStorages', logOfRole, 'Role has no disk Log there'],
  ['files', logOfRole, 'Role has no disk Log there'],
  ['database', /reconnect_time = 20m/, 'it leaves out reconnect_time'],
  ['pool', /disk One.*/, 'Role has no disk One there'],
])('%s without %s is neither better nor safer', (design, removed, omission) => {
  const [before, after] = textsOf(design, removed, '');
  expect(effectsBetween(before, after)).toMatchObject({ worse: [], better: [], gaps: [] });
  for (const [comparison, names] of [
    [compare(before, after), { a: 'Old', b: 'New' }],
    [compare(after, before), { a: 'New', b: 'Old' }],
  ] as const) {
    expect(comparison.safer).toBeUndefined();
    expect(designsVerdict(comparison, names)).toMatchObject({
      mark: 'amber',
      headline: 'It is not known which design is safer',
      sentence: `New may only look better because ${omission}.`,
    });
  }
});

it.each<readonly [design: keyof typeof designs, removed: RegExp]>([
  ['guests', /storage = \[Array\]/],
  ['withoutRoles', /storage = \[Array\]/],
])('%s without %s is not better', (design, removed) => {
  const [before, after] = textsOf(design, removed, '');
  expect(effectsBetween(before, after).better).toEqual([]);
  expect(compare(before, after).unstated).toMatchObject({ side: 'b', role: { name: 'G' }, name: 'Array' });
});

// prettier-ignore
it.each<Change>([
  ['database', '20m', '1m'],
  ['database', /ip_address.*Name(?= {2}replica)/gs, 'resource Dnn { type = "Distributed Network Name" }  availability_group AG {'],
  ['twoStorages', /physical_disk Log| and Log|disk Log.*/g, ''],
  ['shares', /physical_disk Log(.*) and Log(.*)F:/s, '$1$2E:'],
])('in %s, changing %s to "%s" is really better', (...change) => {
  const [before, after] = textsOf(...change);
  const { worse, better } = effectsBetween(before, after);
  expect(worse).toEqual([]);
  expect(better).not.toEqual([]);
  expect(compare(before, after).unstated).toBeUndefined();
});

it('a design that states less can still be less safe', () => {
  const [before, after] = textsOf('database', /network_name.*|depends_on = Name/g, 'restart_action = none');
  expect(compare(before, after.replace('restart_action = none', '')).safer).toBe('a');
});

it('a value that is left out hides no advantage that has another cause', () => {
  const before = designs.database.replace('site = East }\nnode', 'site = East  mttr = 4h }\nnode');
  const [, after] = beforeAndAfter(before.replace('20m', '1m'), 'mttr = 4h', '');
  expect(designsVerdict(compare(before, after), { a: 'Old', b: 'New' }).headline).toBe('Only New meets its targets');
});

const webFarm = `${cluster}network LAN
node N1 { memory = 64GB }
node N2 { memory = 64GB }
node N3 { memory = 64GB }
storage SAN
disk One { storage = SAN  shared_volume = true  volume "C:/ClusterStorage/One" }
tier Gold { rto = 15s  disaster_rto = 5d }
application Shop { needs = W1 or W2  tier = Gold }
group W1 { owner = N1  virtual_machine W1 { memory = 4GB  vhd "C:/ClusterStorage/One/1.vhdx" } }
group W2 { owner = N2  virtual_machine W2 { memory = 4GB  vhd "C:/ClusterStorage/One/2.vhdx" } }`;

it.each([
  ['a failure that is no longer tested', 'network LAN', 'network LAN\nnetwork HB { role = cluster }', 'recovery'],
  ['a target of a design with errors', /C:\/ClusterStorage\/One\//g, 'C:/', 'target'],
])('%s is not better', (_, text, replacement, type) => {
  const { better } = effectsBetween(...beforeAndAfter(webFarm, text, replacement));
  expect(better).not.toEqual([]);
  expect(better.map((effect) => effect.type)).not.toContain(type);
});

it('a failure that was not tested is not said to have been survived', () => {
  const { notes } = effectsOf(webFarm.replace('network LAN', 'network LAN\nnetwork HB { role = cluster }'), webFarm);
  expect(JSON.stringify(notes)).toContain('Before, they were not tested.');
});
