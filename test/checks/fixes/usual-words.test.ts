import { describe, expect, it } from 'vitest';
import { blockSchema } from '../../../src/language/schema/schema';
import { normalizeWord, notSimulated, unusedFacts, writtenOtherwise } from '../../../src/model/bind/usual-words';
import { errorsOf, findingsOf, fixText } from '../support';
import { design, expectMeant, parts, share } from './typed-design';

const lines = (...texts: readonly string[]): string => texts.join('\n');

const disks = 'disk Data { storage = SAN  volume "E:" }\ndisk Log { storage = SAN  volume "L:" }\n';

const secondStorage = 'storage SAN2\n';

const pool = (text: string): string => `storage P { kind = storage_spaces_direct  ${text} }`;

const machine = (text: string): string => `group G { virtual_machine V { memory = 1GB${text} } }`;

describe('the fixes give what was meant', () => {
  // prettier-ignore
  it.each([
    ['network N { vlan = 10  role = none }', 'network N { /* vlan = 10 */  role = none }'],
    ['network N {\n  role = none\n  mtu = 9000 # jumbo\n}', 'network N {\n  role = none\n  # mtu = 9000 # jumbo\n}'],
    ['network N { role = none  serial = "*/" }', 'network N { role = none  # serial = "*/"\n }'],
    ['link WAN {\n  latency = 2ms\n}', '# link WAN {\n#   latency = 2ms\n# }'],
    ['storage S { mpio = true }', 'storage S { /* mpio = true */ }'],
    ['storage S { kind = iscsi  chap_secret = "x" }', 'storage S { kind = iscsi }'],
    ['server A, B { memory = 4GB }', 'server A { memory = 4GB }\nserver B { memory = 4GB }'],
    ['server A, "B 2", and C {\n  ram = 4GB\n}', 'server A {\n  memory = 4GB\n}\nserver "B 2" {\n  memory = 4GB\n}\nserver C {\n  memory = 4GB\n}'],
    ['server S08..S10', 'server S08\nserver S09\nserver S10'],
    ['server "S1..S2"', 'server "S1..S2"'],
    ['server A, B:\n  memory = 4GB', 'server A {\n  memory = 4GB\n}\nserver B {\n  memory = 4GB\n}'],
    ['node N { memory = 8GB  nic A, B { networks = [LAN, Heartbeat] } }', 'node N { memory = 8GB  adapter A { networks = [LAN, Heartbeat] }\nadapter B { networks = [LAN, Heartbeat] } }'],
    ['server S1 S2 { }', 'server S1 { }\nserver S2 { }'],
    ['server Backup 1 { }', 'server "Backup 1" { }'],
    ['server A, B, C, D, E, F, G, H', lines(...'ABCDEFGH'.split('').map((name) => `server ${name}`))],
    ['network N { cluster_only = true }', 'network N { role = cluster }'],
    ['network N { use = none }', 'network N { role = none }'],
    ['network N { cluster_use = none }', 'network N { role = none }'],
    ['network N { subnet = "10.1.0.0"  mask = "255.255.254.0" }', 'network N { subnet = "10.1.0.0/23" }'],
    ['network N { subnet = "10.1.0.0/24"  prefix = 24 }', 'network N { subnet = "10.1.0.0/24" }'],
    [pool('media = nvme'), pool('drive_type = nvme')],
    [pool('media_type = nvme'), pool('drive_type = nvme')],
    [pool('drives = 6 x 4TB NVMe'), pool('drives = 6  drive_size = 3725GB  drive_type = nvme')],
    [pool('drives = 6x1.5TB'), pool('drives = 6  drive_size = 1.5TB')],
    [pool('drives = 6 × 4 TB SAS HDDs'), pool('drives = 6  drive_size = 3725GB  drive_type = hdd')],
    ['volume V { storage = SAN  size = 1TB }', 'disk V { storage = SAN  size = 1TB  shared_volume = true }'],
    [machine('  dynamic_memory = false'), machine('')],
    [machine('  maximum_memory = 2GB  dynamic_memory = true'), machine('  maximum_memory = 2GB')],
    ['server { name = S }', 'server S { }'],
    ['node N { memory = 8GB  sockets = 2  cores_per_socket = 8 }', 'node N { memory = 8GB  /* sockets = 2 */  cores = 16 }'],
    [`${disks}group G { disks = [Data, Log] }`, `${disks}group G { physical_disk Data  physical_disk Log }`],
    ['group G { sofs F }', 'group G { file_server F { scale_out = true } }'],
    [`${secondStorage}disk D { storage = SAN  replica { log_size = 8GB  storage = SAN2 } }`, `${secondStorage}disk D { storage = SAN  replica SAN2 { /* log_size = 8GB */ } }`],
    [
      String.raw`group G { file_server F { scale_out = true  share A { path = "C:\ClusterStorage\Volume1\A" }  share B { path = "C:\ClusterStorage\Volume1\B" } } }`,
      String.raw`group G { file_server F { scale_out = true }  file_share A { path = "C:\ClusterStorage\Volume1\A" }  file_share B { path = "C:\ClusterStorage\Volume1\B" } }`,
    ],
  ])('%j', (typed, meant) => {
    expectMeant(design({ more: typed }), design({ more: meant }));
  });

  it.each([
    ['"23H2"', '"2022"'],
    ['"Azure Local 23H2"', '"2022"'],
    ['"Azure Local"', '"2025"'],
  ])('version = %s', (typed, meant) => {
    const withVersion = (version: string): string => design({ cluster: parts.cluster.replace('"2022"', version) });
    expectMeant(withVersion(typed), withVersion(meant));
  });

  it('the same drives in every node', () => {
    const nodes = parts.nodes.replaceAll(' }', '  drives = 6 x 4TB NVMe }');
    expectMeant(
      design({ nodes, more: pool('cache_size = 1TB') }),
      design({ more: pool('cache_size = 1TB  drives = 6  drive_size = 3725GB  drive_type = nvme') }),
    );
  });

  it('a witness with a kind and a place', () => {
    expectMeant(
      design({ cluster: parts.cluster.replace(`witness = ${share}`, `share = ${share}  type = file_share`) }),
      design({}),
    );
  });

  it('declarations inside the cluster', () => {
    const typed = design({ cluster: lines('cluster C {', '  server A, B', '}') });
    expect(fixText(fixText(typed, 'language/syntax').text, 'language/unknown-block').text).toBe(
      design({ cluster: lines('cluster C {', '}', 'server A', 'server B') }),
    );
  });

  it('an availability group as SQL Server describes it', () => {
    const networks = 'network LAN { subnet = "10.0.0.0/24" }\nnetwork DR { subnet = "10.1.0.0/24" }';
    const typed = lines(
      'ag Sales {',
      '  primary = HV2',
      '  replica HV1',
      '  secondary HV2',
      '  listener L { ips = ["10.0.0.9", "10.1.0.9"]  port = 1433 }',
      '}',
    );
    const meant = lines(
      'group Sales {',
      '  owner = HV2',
      '  availability_group Sales {',
      '    depends_on = L',
      '    replica HV1',
      '    replica HV2',
      '  }',
      '  network_name L { depends_on = "IP Address 10.0.0.9" or "IP Address 10.1.0.9"  /* port = 1433 */ }',
      '  ip_address "IP Address 10.0.0.9" { address = "10.0.0.9" }',
      '  ip_address "IP Address 10.1.0.9" { address = "10.1.0.9" }',
      '}',
    );
    expect(fixText(design({ networks, more: typed })).text).toBe(design({ networks, more: meant }));
    expect(errorsOf(design({ networks, more: meant }))).toEqual([]);
  });
});

it.each([
  ['storage S { mpio = false }', 'is already a path'],
  ['node N { memory = 8GB  sockets = 2  cores = 8 }', 'cores of all sockets'],
  ['group G { disks = [CSV1] }', 'Write physical_disk NAME'],
  ['group G { availability_group A { replicas = [HV1, HV2] } }', 'Write replica NODE'],
  ['group G { ip = "10.0.0.5"  virtual_machine V { memory = 1GB } }', 'Write ip_address NAME'],
  ['vswitch SET', 'virtual_switches'],
  ['network N { cluster_only = false }', 'role = cluster_and_client'],
  ['network N { cluster_only = true  role = none }', 'Write role = cluster'],
  ['disk D { storage = SAN  growth = 20% }', 'in a cluster block'],
  ['disk D { storage = SAN  mirrored = true }', 'in a storage block'],
  ['site S { colour = red }', 'Use mtbf, mttr or assumed, or keep it as a comment.'],
  ['nic N', 'Did you mean an adapter inside a node?'],
])('%j gets advice, and is left to the user', (typed, advice) => {
  const text = design({ more: typed });
  expect(errorsOf(text)[0]).toContain(advice);
  expect(fixText(text).text).toBe(text);
});

// prettier-ignore
it.each([
  [{ more: 'group G { availability_group A { rto = 2m } }' }, 'tier NAME { rto = … }', []],
  [{ more: 'group G { availability_group A { rpo = 0 } }' }, 'tier NAME { rto = …  rpo = … }', []],
  [{ more: 'group G { availability_group A { replica HV1 { RPO = 0 } } }' }, 'tier NAME { rto = …  rpo = … }', []],
  [{ more: 'site S { max_downtime = 1h }' }, 'tier NAME { rto = … }', []],
  [{ more: 'site S { drive_size = 1TB }' }, 'Put it in a storage block.', []],
  [{ more: 'site S { media = ssd }' }, 'Did you mean drive_type in a storage block?', []],
  [{ more: `node N { memory = 8GB  drives = 6 x 4TB }\n${pool('')}` }, 'drives, drive_size and drive_type', []],
  [{ more: pool('drives = 6 x 4TB  drive_size = 2TB') }, 'Write drive_size and drive_type', []],
  [{ more: 'network N { subnet = "10.1.0.0/16"  mask = "255.255.255.0" }' }, 'length of the prefix', []],
  [{ more: 'network N { subnet = "10.1.0.0"  mask = "255.0.255.0" }' }, 'length of the prefix', []],
  [{ more: machine('  dynamic_memory = true') }, 'written as minimum_memory', ['Write minimum_memory = 512MB, maximum_memory = 1GB (the range is a guess)']],
  [{ more: 'volume "E:"' }, 'Put it inside a disk.', []],
  [{ more: 'nic N' }, 'an adapter inside a node', []],
  [{ more: 'group G { name = SQL01 }' }, 'clients use is a network_name', ['Change to a network_name']],
  [{ more: 'backup B { interval = 1d  destination = NAS01 }' }, 'write server NAS01', ['Declare server NAS01']],
  [{ cluster: 'cluster C { witness = cloud }' }, 'Put it in a quorum block.', ['Move witness to a quorum block']],
  [{ role: parts.role.replace('memory', 'host = HV1  memory') }, 'Write owner = HV1 in group SQL.', ['Write owner = HV1 in group SQL instead', 'Remove host']],
  [{ role: parts.role.replace('memory', 'host = HV2  memory') }, 'its role. Remove it.', ['Remove host']],
  [{ disk: parts.disk.replace('shared_volume = true', '') }, 'write shared_volume = true', ['Set shared_volume to true for CSV1']],
])('%j is modelled, so it is told %j and offered no comment', (changed, advice, titles) => {
  const finding = findingsOf(design(changed)).findings.find(({ message }) => message.includes(advice));
  expect(finding?.fixes.map(({ title }) => title)).toEqual(titles);
});

it.each([
  [{ more: `${disks}group G { disks = [Data, Log] }` }, 'language/unused'],
  [{ more: 'storage P\ncsv V { storage = P }' }, 'language/unused'],
  [
    {
      more: `${secondStorage}disk Log2 { storage = SAN2 }\ndisk D { storage = SAN  replica SAN2 }\ngroup G { physical_disk D }`,
    },
    'language/unused',
  ],
  [{ cluster: 'cluster C { quorum { cloud_witness = "account" } }' }, 'quorum/model-unsuitable'],
])('%j causes no false %s', (changed, code) => {
  expect(findingsOf(design(changed)).findings.map((finding) => finding.code)).not.toContain(code);
});

it.each([
  ['[HV1, HV2]', true],
  ['[HV1]', false],
  ['[HV1, HV2, HV3]', false],
])('nodes = %s in the cluster only becomes a comment if it lists all nodes', (list, isComment) => {
  const text = design({ cluster: parts.cluster.replace('quorum', `nodes = ${list}  quorum`) });
  expect(fixText(text).text.includes('/* nodes')).toBe(isComment);
});

it('has no word with an open ending that would also cover a misspelt attribute', () => {
  const covered = [...writtenOtherwise, ...unusedFacts, ...notSimulated].flatMap(({ parents = [], words }) => {
    const beginnings = words.match(/\w+(?=\*)/g) ?? [];
    const attributes = parents.flatMap((parent) => Object.keys(blockSchema(parent)?.attributes ?? {}));
    return attributes.filter((name) => beginnings.some((beginning) => normalizeWord(name).startsWith(beginning)));
  });
  expect(covered).toEqual([]);
});
