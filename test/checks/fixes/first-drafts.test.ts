import { describe, expect, it } from 'vitest';
import { errorsOf, findingOf, findingsOf, fixed, fixText } from '../support';

const machines = ['M1', 'M2', 'M3', 'M4'].map((name) => `group ${name} { virtual_machine ${name} { memory = 1GB } }\n`);
const base = `cluster C { quorum { witness = "account" } }
network LAN
network Private { role = cluster }
node N1 { memory = 64GB }
node N2 { memory = 64GB }
${machines.join('')}`;

describe('fixing all', () => {
  // prettier-ignore
  it.each([
    ['scenario S { at 0s fail node N1  expect M1 online within 9m  expect M2 online }', 'scenario S { at 0s fail node N1;  expect M1 online within 9m;  expect M2 online }'],
    ['scenario S { at 0s fail node N1, expect M1 online at 9m }', 'scenario S { at 0s fail node N1; expect M1 online at 9m }'],
    ['scenario S { expect M1 online  at 5m fail node N1 }', 'scenario S { expect M1 online;  at 5m fail node N1 }'],
    ['group G { ip_address I { network = LAN  address = DHCP } }', 'group G { ip_address I { network = LAN } }'],
    ['storage P { kind = storage_spaces_direct  drive_type = NVMe }', 'storage P { kind = storage_spaces_direct  drive_type = nvme }'],
    ['defaults { disk { resiliency = nested_mirror_accelerated_parity } }', 'defaults { disk { resiliency = mirror_accelerated_parity } }'],
    ['network X { subnet = ["10.0.0.0/24"] }', 'network X { subnet = "10.0.0.0/24" }'],
    ['role G { ip I { network = LAN } }', 'group G { ip_address I { network = LAN } }'],
    ['network X { used_for = none }', 'network X { role = none }'],
    ['application A {\n  needs = M1,\n  description = "d"\n}', 'application A {\n  needs = M1\n  description = "d"\n}'],
  ])('makes %j %j', (draft, meant) => {
    expect(fixText(base + draft).text).toBe(base + meant);
    expect(errorsOf(base + meant)).toEqual([]);
  });

  it('changes a keyword although an inner block stays unknown', () => {
    expect(fixText(`${base}role G { name N }`).text).toBe(`${base}group G { name N }`);
  });

  it.each([
    'guest G { role R }',
    'sql S { owner = N1 }',
    'scenario S { at 0s fail node N1; expect M1 down }',
    'server DR\nbackup B { destination = DR2 }',
    'server Backup-1\nbackup B { destination = Backup }',
    'server StoreA\nbackup B { destination = StoreB }',
    'application A { needs = M1,\n M2 or M3 }',
  ])('does not guess in %j', (draft) => {
    expect(fixText(base + draft).text).toBe(base + draft);
  });
});

it.each([
  [
    'group G { sql_server S }',
    'language/unknown-block',
    'a resource with type = "SQL Server"',
    ['Change to resource with type = "SQL Server"'],
  ],
  [
    'scenario S { expect M1 down }',
    'scenario/impossible-state',
    'offline or failed?',
    ['Change to offline', 'Change to failed'],
  ],
])('says how to write %j', (draft, code, message, titles) => {
  const { finding } = findingOf(base + draft, code);
  expect(finding.message).toContain(message);
  expect(finding.fixes.map(({ title }) => title)).toEqual(titles);
});

describe('the first fix', () => {
  const owners = 'group G { preferred_owners = [N2]  resource R { type = "T"  possible_owners = [N1] } }';
  const rule = 'affinity_rule R { kind = same_node  groups = [M1, M2] }\n';
  const inClass = (name: string): string => `group ${name} { anti_affinity_class_names = ["K"]  resource ${name} }\n`;

  // prettier-ignore
  it.each([
    ['language/syntax', 'application A { needs = M1, M2 }', 'M1, M2', 'M1 and M2'],
    ['language/syntax', 'group G { resource A  resource B  resource R { depends_on = A, B } }', 'A, B', 'A and B'],
    ['language/syntax', 'application A {\n  needs = M1, # first\n    M2\n}', 'M1, # first\n    M2', 'M1 and M2 # first'],
    ['language/wrong-type', 'application A {\n  needs = [\n    M1, # first\n    M2\n  ]\n}', '[\n    M1, # first\n    M2\n  ]', 'M1 and M2 # first'],
    ['language/unknown-block', 'vm V { host = N1  clustered = false }', 'vm V { host = N1  clustered = false }', 'virtual_machine V { host = N1  clustered = false }'],
    ['language/unknown-block', 'vm V { ram = 1GB }', 'vm V { ram = 1GB }', 'group V { virtual_machine V { ram = 1GB } }'],
    ['language/unknown-block', 'group G { script S }', 'script', 'generic_script'],
    ['language/unknown-block', 'fileserver F { owner = N1 }', 'fileserver F { owner = N1', 'group F { owner = N1  file_server "F File Server"'],
    ['language/unknown-block', 'sql S', 'sql S', 'group S { resource "S SQL Server" { type = "SQL Server" } }'],
    ['language/wrong-type', 'defaults { disk { resiliency = ThreeWay } }', 'ThreeWay', 'three_way_mirror'],
    ['language/wrong-type', 'network X { subnet = ["10.0.0.0/24", "fd00::/64"] }', '["10.0.0.0/24", "fd00::/64"]', '"10.0.0.0/24"'],
    ['language/wrong-type', 'group G { owner = N1  priority = default }', '  priority = default', ''],
    ['value/implausible', 'tier T { rto = 15ms }', '15ms', '15m'],
    ['value/implausible', 'tier T { rto = 300ms }', '300ms', '300s'],
    ['value/listed-twice', 'group G { preferred_owners = [N1, N1] }', 'N1]', 'N2]'],
    ['group/preferred-not-possible', owners, '[N1]', '[N1, N2]'],
    ['replica/lag-without-effect', 'group G { availability_group G { replica N1  replica N2 { lag = 5s } } }', 'lag', 'mode = asynchronous  lag'],
    ['application/alternatives-together', `${rule}application A { needs = M1 or M2 }`, 'same_node', 'different_node'],
    ['affinity/rule-without-effect', inClass('G1') + inClass('G2') + rule.replaceAll('M', 'G'), 'same_node', 'different_node'],
  ])('of %s in %j changes %j to %j', (code, draft, wrong, right) => {
    const { document, finding } = findingOf(base + draft, code);
    expect(finding.fixes[0] && fixed(document, finding.fixes[0])).toBe(base + draft.replace(wrong, right));
  });

  it.each([
    ['cloud', 'Write the name of a storage account'],
    ['FileShareWitness', 'Replace the witness FileShareWitness with a file share'],
  ])('of witness = %s is %j', (kind, title) => {
    const { finding } = findingOf(`${base.replace('"account"', kind)}storage SAN`, 'language/unresolved-reference');
    expect(finding.fixes).toMatchObject([{ title, preferred: false, snippet: true }]);
  });

  it('connects two direct cables to different switches', () => {
    const adapters = 'adapter A { networks = [LAN] }  adapter B { networks = [Private] }';
    const { findings } = findingsOf(
      `${base}node N3 { memory = 64GB }\nswitch S1\nswitch S2\ndefaults { node { ${adapters} } }`,
    );
    const titles = findings.filter(({ code }) => code === 'network/direct-link').map(({ fixes }) => fixes[0]?.title);
    expect(titles).toEqual(['Connect A to S1', 'Connect B to S2']);
  });

  it.each([
    ['P or Q', 'Nothing keeps M1 and M2 on different nodes', 'Put M1 and M2 into'],
    ['(M1 and M2) or (M3 and M4)', 'Nothing keeps M1 and M2 apart from M3 and M4', 'Keep M1 and M2 apart from'],
    ['(M1 and M4) or (M2 and M4)', 'Nothing keeps M1 and M2 on different nodes', 'Put M1 and M2 into'],
    ['(M1 and M2) or (M2 and M3) or (M1 and M3)', 'Nothing keeps M1, M2 and M3 on', 'Put M1, M2 and M3 into'],
  ])('separates the alternatives %s', (needs, message, title) => {
    const code = 'application/alternatives-together';
    const text = `${base}application P { needs = M1 }\napplication Q { needs = M2 }\napplication A { needs = ${needs} }`;
    const { document, finding } = findingOf(text, code);
    const [fix] = finding.fixes;
    expect(finding.message).toContain(message);
    expect(fix?.title).toContain(title);
    expect(findingsOf(fix ? fixed(document, fix) : text).findings.map((one) => one.code)).not.toContain(code);
  });
});

describe('sound but unusual designs', () => {
  const withControllers = base.replace('{ quorum', '{ domain_controllers = [DC]  quorum');
  const shared = 'storage SAN\ndisk V { storage = SAN  shared_volume = true  volume "C:\\ClusterStorage\\V" }\n';
  const controller = (folder: string): string =>
    `virtual_machine DC { host = N1  memory = 1GB  vhd "${folder}\\d.vhdx" }`;
  const oneNetwork = base.replace('network Private { role = cluster }', '');
  const instance = (more: string): string => String.raw`${base}storage SAN
disk Root { storage = SAN  volume "S:" }
disk Data { storage = SAN  volume "S:\Data" }
disk Dump { storage = SAN  volume "X:" }
group SQL {
  physical_disk Root
  physical_disk Data { depends_on = Root }
  resource Engine { type = "SQL Server"  path = "S:\Data\DB"  depends_on = Data }
  ${more}
}`;

  // prettier-ignore
  it.each([
    ['a local domain controller', withControllers + controller('C:\\VMs'), 'vm/not-highly-available', undefined],
    ['a domain controller on shared storage', withControllers + shared + controller('C:\\ClusterStorage\\V'), 'vm/not-highly-available', 'warning'],
    ['the performance history', `${base}storage P\ndisk ClusterPerformanceHistory { storage = P }`, 'language/unused', undefined],
    ['one network and a cloud witness', oneNetwork.replace(machines.join(''), ''), 'network/single-path', 'warning'],
    ['databases on the drives of each replica', `${base}group G { availability_group AG { replica N1  replica N2 }  resource Data { path = "C:\\DB" } }`, 'storage/folder-unavailable', undefined],
    ['the root of a mount point', instance(''), 'dependency/incomplete', undefined],
    ['a disk that may be forgotten', instance('physical_disk Dump'), 'dependency/incomplete', 'info'],
    ['a disk for backups', instance('physical_disk Dump { restart_action = restart }'), 'dependency/incomplete', undefined],
    ['a service beside SQL Server', instance('generic_service T { depends_on = Engine  restart_action = restart }'), 'resource/failover-disabled', undefined],
    ['a disk of SQL Server', instance('').replace('= Root', '= Root  restart_action = restart'), 'resource/failover-disabled', 'info'],
  ])('%s', (_, text, code, severity) => {
    expect(findingsOf(text).findings.find((one) => one.code === code)?.severity).toBe(severity);
  });
});
