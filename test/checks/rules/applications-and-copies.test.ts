import { describe, expect, it } from 'vitest';
import { allProtected, shop } from '../shop';
import { errorsOf, findingOf, findingsOf, fixed, fixText, offsetsOf, unmark } from '../support';

const replication = `${allProtected}«replication Copy» { destination = NAS }`;
const toStandby = `${allProtected}replication Copy { destination = Standby }\nserver Standby`;
const apart = 'affinity_rule R { kind = different_node  groups = [WEB1, WEB2] }';
const backedUp = (destination: string, disk: string, vhd: string): string =>
  shop(
    `backup Copy { destination = ${destination} }\nstorage Vault\ndisk Backups { storage = Vault  ${disk} }`,
    'protected_by = [Copy]',
    String.raw`vhd "C:\ClusterStorage\Volume1\4.vhdx" { ${vhd} }`,
  );
const inScenario = (line: string): string =>
  shop(`application A { needs = DB }\nscenario S {\n  ${line}\n}`, '', 'workload Orders');

/** Designs with « » around the places of a finding, and a part of the first message. */
// prettier-ignore
const rows: Readonly<Record<string, readonly (readonly [design: string, words?: string])[]>> = {
  'application/cycle': [
    [shop('application A { needs = B }\napplication B { needs = D }\napplication D { needs = (DB) and («A») }'), 'A, B and D need each other'],
    [shop('application A { needs = DB or «A» }\napplication B { needs = A }'), 'A needs itself'],
    [shop('application DB { needs = DB }')],
    [shop('application A { needs = B and D }\napplication B { needs = D }\napplication D { needs = DB }')],
  ],
  'application/alternatives-together': [
    [shop('application A { needs = «(WEB1 or WEB2)» and DB }'), 'WEB1 and WEB2'],
    [shop('application A { needs = «WEB1 or Orders» }', '', 'workload Orders'), 'WEB1 and Orders'],
    [shop('application A { needs = «DB or Orders» }', '', 'workload Orders')],
    [shop(`application A { needs = WEB1 or WEB2 or DB }\n${apart}`)],
    [shop('application A { needs = WEB1 or NAS }')],
    [shop('application A { needs = WEB1 and WEB2 }')],
  ],
  'copy/same-storage': [
    [shop(`${allProtected}backup Copy { destination = «SAN» }`), 'on SAN, with the data of WEB1, WEB2 and DB'],
    [shop('backup Copy { destination = «WEB1» }', 'protected_by = [Copy]'), 'in WEB1 on SAN, with the data of DB'],
    [shop(`${allProtected}backup Copy { destination = «NAS» }`, '', String.raw`vhd "\\NAS\vms\4.vhdx"`), 'data of DB'],
    [shop(`${allProtected}backup Copy { destination = Other }\nstorage Other`)],
    [shop('backup Copy { destination = SAN }', 'protected_by = [Copy]', 'protected_by = []')],
  ],
  'copy/incomplete': [
    [shop(`${replication}\ndisk Raw { storage = SAN }`, '', 'passthrough_disk Raw'), 'DB: it cannot copy a pass-through disk'],
    [shop(replication, '', String.raw`vhd "C:\ClusterStorage\Volume1\4.vhds"`), 'DB: it cannot copy a shared'],
    [shop(`${replication}\nguest_cluster G { members = [WEB1, WEB2] }`), 'WEB1 and WEB2'],
    [shop(`${replication}\ngroup Jobs { generic_service Job }`), 'Jobs'],
    [shop(`${allProtected}backup Copy { destination = NAS }\ngroup Jobs { generic_service Job }`)],
  ],
  'copy/destination-too-small': [
    [backedUp('«Vault»', 'size = 100GB', 'size = 101GB'), 'copies 101 GB, but the disks of Vault have only 100 GB'],
    [backedUp('Vault', 'size = 100GB', 'size = 100GB')],
    [backedUp('Vault', 'size = 100GB', 'size = 500GB  used_size = 90GB')],
    [backedUp('Vault', '', 'size = 500GB')],
    [backedUp('NAS', 'size = 100GB', 'size = 500GB')],
  ],
  'copy/too-little-memory': [
    [shop(`${toStandby} { memory = «47GB» }`), 'need 48 GB of memory, but Standby has 47 GB'],
    [shop(`${toStandby} { memory = 48GB }`)],
    [shop(`${toStandby} { memory = 16GB }`, '', 'state = off')],
    [shop(toStandby)],
  ],
  'copy/interval': [
    [shop('replication Copy { destination = NAS  interval = «1h» }'), '30s, 5m and 15m'],
    [shop('replication Copy { destination = NAS  interval = «30s» }').replace('"2022"  quorum { witness = "account" }', '"2012"'), 'only has 5m'],
    [shop('replication Copy { destination = NAS  interval = 900s }')],
  ],
  'replica/lag-without-effect': [
    [shop('storage DR\ndisk D { storage = SAN  replica DR { «lag = 1m» } }'), 'on DR'],
    [shop('storage DR\ndisk D { storage = SAN  replica DR }\ndefaults { replica { lag = 1m } }')],
  ],
'copy/second-replication': [
[shop('replication A { destination = NAS }\n«replication B» { destination = NAS }', 'protected_by = [A, B]')],
[shop('replication A { destination = NAS }\nbackup B { destination = NAS }', 'protected_by = [A, B]')],
],
  'language/unused': [
    [shop('«tier Gold» { rto = 1h }\n«backup Copy» { destination = NAS }')],
    [shop(`${allProtected}tier Gold { rto = 1h }\nstorage Vault\nbackup Copy { destination = Vault }`, 'tier = Gold')],
  ],
  'language/duplicate-name': [[shop('replication Copy { destination = NAS }\nbackup «Copy» { destination = NAS }')]],
  'language/unknown-attribute': [[shop('', '«rto» = 1h'), 'tier NAME { rto = … }']],
  'dependency/ambiguous': [[shop('application A { needs = «WEB1 or WEB2 and DB» }')]],
  'scenario/impossible-state': [
    [inScenario('expect A «paused»'), 'did you mean down'],
    [inScenario('expect A owned by «H1»'), 'on no node'],
    [inScenario('expect A serving')],
  ],
};

describe.each(Object.entries(rows))('%s', (code, designs) => {
  it.each(designs)('is at the marked places of design %#, and each fix removes it', (design = '', words = '') => {
    const { text, spans } = unmark(design);
    const { document, findings } = findingsOf(text);
    const own = findings.filter((finding) => finding.code === code);
    expect(own.map(({ place }) => offsetsOf(document, place))).toEqual(spans);
    expect(own[0]?.message ?? '').toContain(words);
    for (const after of own.flatMap(({ fixes }) => fixes.map((fix) => fixed(document, fix)))) {
      expect(findingsOf(after).findings.map((finding) => finding.code)).not.toContain(code);
      expect(errorsOf(after)).toEqual([]);
    }
  });
});

it.each([
  ['needs = DB and WEB1', shop('application A { depends_on = DB and WEB1 }')],
  ['destination = NAS  interval = 5m', shop('replication R { target = NAS  frequency = 5m }')],
  ['restore_speed = 1600Mbps }', shop('backup B { destination = NAS  restore_speed = 200MB/s }')],
  ['restore_speed = 12Gbps }', shop('backup B { destination = NAS  restore_speed = 1.5 GB/s }')],
  ['restore_speed = 800Mbps }', shop('backup B { destination = NAS  restore_speed = 100MBps }')],
  ['restore_speed = 8Gbps }', shop('backup B { destination = NAS  restore_speed = 1 GBps }')],
  ['interval = 1d }', shop('backup B { destination = NAS  schedule = Nightly }')],
  ['needs = DB and (WEB1 or WEB2)', shop('application A { needs = DB && (WEB1 || WEB2) }')],
  ['protected_by = [B]', shop('backup B { destination = NAS }', 'backup = B')],
  ['workload Orders', shop('', '', 'application Orders { }')],
  ['generic_application Orders', shop('', 'application Orders { }')],
  ['at 0s fail workload Orders', inScenario('at 0s fail application Orders')],
  ['expect workload Orders serving', inScenario('expect application Orders serving')],
  ['expect application A serving', inScenario('expect application A is running')],
])('other words are corrected to %s', (expected, design) => {
  const { text } = fixText(design);
  expect(text).toContain(expected);
  expect(errorsOf(text)).toEqual([]);
});

it.each([
  ['minutes or months', 'language/wrong-type', shop('backup B { destination = NAS  interval = 1M }')],
  ['A and (B or C)', 'language/syntax', shop('application A { needs = DB, WEB1 or WEB2 }')],
  ['A and (B or C)', 'language/syntax', shop('application A { needs = WEB1 || WEB2, DB }')],
  ['A and (B or C)', 'language/syntax', shop('application A { needs = [DB, (WEB1 or WEB2)] }')],
  ['without parentheses', 'dependency/ambiguous', shop('application A { needs = WEB1 or WEB2 and DB }')],
  ['write replication', 'language/unknown-block', shop('replica R { destination = NAS }')],
  [
    'all its copies',
    'language/unknown-attribute',
    shop('backup B { destination = NAS }', 'backup = B  replication = R'),
  ],
])('what is not corrected automatically gets the advice "%s"', (words, code, design) => {
  expect(findingOf(fixText(design).text, code).finding.message).toContain(words);
});

it('offers to declare an unknown copy as either kind', () => {
  const { finding } = findingOf(shop(allProtected), 'language/unresolved-reference');
  expect(finding.fixes.map(({ title }) => title)).toEqual(['Declare replication Copy', 'Declare backup Copy']);
});

it.each([
  ['a role named backup at the start of a line', shop('group backup', 'starts_after = [\nbackup\n]')],
  [
    'a single host with local disks and a replica',
    String.raw`cluster Office { version = "2022" }
node Host { memory = 64GB  local_volumes = ["C:", "D:"] }
server Standby { memory = 32GB }
replication Copy { destination = Standby }
virtual_machine ERP { host = Host  memory = 8GB  protected_by = [Copy]  vhd "D:\ERP.vhdx" }`,
  ],
])('%s is no error', (_, design) => {
  expect(errorsOf(design)).toEqual([]);
});
