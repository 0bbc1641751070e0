import { describe, expect, it } from 'vitest';
import { blocksDesign, blocksScenario } from '../../../src/checks/codes';
import type { Fix } from '../../../src/language/declaration';
import { sampleOf } from '../../support/sample';
import { errorsOf, findingsOf, fixed, wordsOf } from '../support';
import { accept, design, expectMeant, file, parts, preferred, share, volume } from './typed-design';

function withScenario(lines: string): string {
  return design({ more: `scenario Test {\n  ${lines.replaceAll(' / ', '\n  ')}\n}` });
}

describe('lines of a scenario', () => {
  it.each(
    sampleOf<[string, string]>([
      ['fail HV2', 'at 0s fail node HV2'],
      ['fail node HV2', 'at 0s fail node HV2'],
      ['at 0s fail SAN', 'at 0s fail storage SAN'],
      ['at 1m fail LAN', 'at 1m fail network LAN'],
      ['Kill the host HV2', 'at 0s fail node HV2'],
      ['at 0s fail server HV2', 'at 0s fail node HV2'],
      ['crash HV2', 'at 0s fail node HV2'],
      ['kill SQL', 'at 0s crash virtual_machine SQL'],
      ['at 0s crash vm SQL', 'at 0s crash virtual_machine SQL'],
      ['HV2 dies', 'at 0s fail node HV2'],
      ['30s fial CSV1', 'at 30s fail disk CSV1'],
      ['power off HV2 at 5 minutes', 'at 5m fail node HV2'],
      ['at 5 min: shut down HV2', 'at 5m shutdown node HV2'],
      ['kill HV2 / at 30m reboot HV2', 'at 0s fail node HV2 / at 30m repair node HV2'],
      ['at 2hrs reboot HV1', 'at 2h restart node HV1'],
      ['migrate SQL to HV1 live', 'at 0s move group SQL to HV1 live'],
      ['take SQL offline', 'at 0s offline group SQL'],
      ['disconnect HV1 from SAN', 'at 0s disconnect node HV1 from storage SAN'],
      ['at 5m undrain HV1', 'at 5m resume node HV1'],
      ['at 5m undrain node HV1', 'at 5m resume node HV1'],
      ['unfail HV1', 'at 0s repair node HV1'],
      ['unisolate HV1', 'at 0s rejoin node HV1'],
      ['expect HV1 unpaused', 'expect HV1 up'],
      ['expect SQL offine', 'expect SQL offline'],
      ['kill witness', 'at 0s fail witness'],
      ['force quorum on HV1', 'at 0s force quorum on node HV1'],
      ['partition [HV1] from [HV2]', 'at 0s partition [HV1] from [HV2]'],
      ['kill HV2  # the old one', 'at 0s fail node HV2  # the old one'],
      ['fail HV1 / fail HV2', 'at 0s fail node HV1 / at 0s fail node HV2'],
      ['at 1m kill HV2 / after 5 min power on HV2', 'at 1m fail node HV2 / at 6m repair node HV2'],
      ['shutdown HV2 / at 1h restore HV2', 'at 0s shutdown node HV2 / at 1h start node HV2'],
      [
        'fail HV2 / expect SQL up in 20 min / restore HV2',
        'at 0s fail node HV2 / expect SQL serving within 20m / at 21m repair node HV2',
      ],
      ['expect SQL up in 5 min', 'expect SQL serving within 5m'],
      ['expect SQL up within 5m', 'expect SQL serving within 5m'],
      ['expect SQL is running on HV1 in 5 minutes', 'expect SQL serving on HV1 within 5m'],
      ['expect role SQL on HV1', 'expect group SQL serving on HV1'],
      ['SQL should be back within 90 seconds', 'expect SQL serving within 90s'],
      ['at 5m expect SQL running', 'expect SQL serving at 5m'],
      ['expcet HV1 running always', 'expect HV1 up always'],
      ['expect HV2 offline', 'expect HV2 down'],
      ['expect cluster up', 'expect cluster running'],
      ['expect cluster running in 1 minute', 'expect cluster running within 1m'],
      ['expect downtime of SQL less than 10 min', 'expect outage of SQL below 10m'],
      ['expect outage of SQL < 10m', 'expect outage of SQL below 10m'],
      ['expect no downtime for SQL', 'expect no outage of SQL'],
    ]),
  )('%s', (typed, meant) => {
    expectMeant(withScenario(typed), withScenario(meant));
  });

  it('expect of a network name that it serves, because it can be online without its role', () => {
    const role = 'group FS { ip_address IP { address = "10.0.0.5" }  network_name Files { depends_on = IP } }';
    const more = (state: string): string => `${role}\nscenario T { at 0s fail node HV2; expect Files ${state} }`;
    for (const typed of ['is running', 'up'])
      expectMeant(design({ more: more(typed) }), design({ more: more('serving') }));
  });

  it('are fixed in a scenario on one line', () => {
    const meant = 'scenario T { at 0s fail node HV2; expect SQL serving }';
    expectMeant(design({ more: 'scenario T { fail HV2; expect SQL running }' }), design({ more: meant }));
  });

  it.each(
    sampleOf([
      'fail HV9',
      'at 30 fail HV2',
      'fail HV2 for 5m',
      'do not fail HV2',
      'move SQL from HV2',
      'expect SQL not running',
      'expect !SQL online',
      'expect SQL !online',
      'expect SQL!=online',
      'expect SQL != online',
      'expect !(SQL online)',
      'at 1:30 fail node HV2',
      'expect SQL running for 5m',
      'expect outage of SQL above 5m',
      'wait 5m',
      'expect SQL offline after 5m',
      'expect SQL outlined',
      'exclude SQL online',
      'expect SQL ofline',
      'at 0s ofline group SQL',
      'expect HV1 unquarantined',
      'at 0s unconnect node HV1 to storage SAN',
    ]),
  )('are not guessed: %s', (typed) => {
    expectMeant(withScenario(typed), withScenario(typed));
  });

  it.each(['back within 5m', 'recovers within 5m', 'up in 5 min'])(
    'offer both starts of "%s" below a repair',
    (typed) => {
      const { findings } = findingsOf(
        withScenario(`at 0s fail node HV2 / at 30m repair node HV2 / expect SQL ${typed}`),
      );
      const fixes = findings.filter(({ severity }) => severity === 'error').flatMap((finding) => finding.fixes);
      expect(fixes).toMatchObject([
        { title: 'Change to expect outage of SQL below 5m', preferred: false },
        { title: 'Change to expect SQL serving within 5m', preferred: false },
      ]);
    },
  );

  it('offer each kind of element that has the name', () => {
    const { findings } = findingsOf(design({ more: 'network SAN { role = none }\nscenario T { fail SAN }' }));
    const fixes = findings.filter(({ code }) => code === 'language/syntax').flatMap((finding) => finding.fixes);
    expect(fixes).toMatchObject([
      { title: 'Change to at 0s fail storage SAN', preferred: false },
      { title: 'Change to at 0s fail network SAN', preferred: false },
    ]);
  });
});

describe('an error blocks', () => {
  it.each([
    ['scenario T { fail HV2 }', 'its scenario'],
    ['scenario T { at 0s fail node HV9 }', 'its scenario'],
    ['scenario T {\n  at 0s fail node HV2\n', 'its scenario'],
    ['scenario T { at 0s fail node HV2 }\n}', 'its scenario'],
    ['scenario T {\n  node HV3 { memory = 1GB }\n}', 'the design'],
    ['scenario T { /* \n}\nnode HV3 { memory = 1GB }', 'the design'],
    ['scenario T { fail HV9 }\ngroup G { owner = HV9 }', 'the design'],
  ])('%j: %s', (more, blocked) => {
    const { findings } = findingsOf(design({ more }));
    const blocks = (name: string): boolean => findings.some((finding) => blocksScenario(finding, name));
    const isDesign = blocked === 'the design';
    expect([findings.some(blocksDesign), blocks('Other'), blocks('t')]).toEqual([isDesign, isDesign, true]);
  });
});

describe('what is in the wrong block', () => {
  const cluster = (inside: string): string => `cluster Office { version = "2022"${inside} }`;
  const withoutWitness = cluster('');
  const spare = 'disk Spare { storage = SAN  size = 1GB }';

  it.each(
    sampleOf<[string, Partial<typeof parts>, Partial<typeof parts>]>([
      ['witness in cluster', { cluster: cluster(`  witness = ${share}`), more: spare }, { more: spare }],
      ['witness without =', { cluster: cluster(`  witness ${share}`), more: spare }, { more: spare }],
      ['quorum as an attribute', { cluster: cluster(`  quorum = ${share}`), more: spare }, { more: spare }],
      ['quorum with a name', { cluster: cluster(`  quorum ${share}`), more: spare }, { more: spare }],
      ['another word for witness', { cluster: cluster(`  FileShareWitness = ${share}`) }, {}],
      ['witness at the top', { cluster: withoutWitness, more: `witness ${share}\n${spare}` }, { more: spare }],
      [
        'quorum at the top',
        { cluster: withoutWitness, more: `quorum { witness = ${share} }\n${spare}` },
        { more: spare },
      ],
      [
        'witness beside its quorum block',
        {
          cluster: `cluster Office {\n  witness = ${share}\n  quorum {\n    model = node_and_file_share_majority\n  }\n}`,
        },
        {
          cluster: `cluster Office {\n  quorum {\n    model = node_and_file_share_majority\n    witness = ${share}\n  }\n}`,
        },
      ],
      [
        'quorum with a comment, into a cluster on one line',
        { cluster: withoutWitness, more: `quorum {\n  witness = ${share} # agreed\n}\n${spare}` },
        { cluster: cluster(`  quorum {\n  witness = ${share} # agreed\n}`), more: spare },
      ],
      [
        'a list with a comment, into a storage on one line',
        { disk: parts.disk.replace(/ }$/, '\n  nodes = [HV1, # old\n  HV2]\n}') },
        {
          storage: 'storage SAN { kind = iscsi  nodes = [HV1, # old\n  HV2] }',
          disk: parts.disk.replace(/ }$/, '\n}'),
        },
      ],
      ['version in quorum', { cluster: `cluster Office { quorum { witness = ${share}  version = "2022" } }` }, {}],
      ['ram in a role', { role: `group SQL { owner = HV2  ram = 32 GB  virtual_machine SQL { ${file} } }` }, {}],
      ['owner in a virtual machine', { role: `role SQL { vm SQL { memory = 32GB  owner = HV2  ${file} } }` }, {}],
      [
        'size of a disk in its volume',
        { disk: `disk CSV1 { storage = SAN  ${volume} { size = 2TB } }` },
        { disk: `disk CSV1 { storage = SAN  size = 2TB  ${volume} { } }` },
      ],
      [
        'kind of a storage in its disk',
        { storage: 'storage SAN', disk: parts.disk.replace('size', 'kind = iscsi  size') },
        {},
      ],
      ['csv as a block', { disk: `csv CSV1 { storage = SAN  size = 2TB  ${volume} }` }, {}],
      ['csv as a block and an attribute', { disk: `csv CSV1 { san = SAN  size = 2TB  csv = yes  ${volume} }` }, {}],
    ]),
  )('%s', (_, typed, meant) => {
    expectMeant(design(typed), design(meant));
  });

  it('keeps CR LF', () => {
    const typed = 'group SQL {\n  memory = 32GB\n  virtual_machine SQL {\n    FILE\n  }\n}';
    const meant = 'group SQL {\n  virtual_machine SQL {\n    memory = 32GB\n    FILE\n  }\n}';
    const textOf = (role: string): string => design({ role: role.replace('FILE', file) }).replaceAll('\n', '\r\n');
    expectMeant(textOf(typed), textOf(meant));
  });

  it.each([
    ['a second witness', { cluster: cluster(`  witness = Other  quorum { witness = ${share} }`) }],
    ['witness = true', { cluster: withoutWitness, disk: parts.disk.replace('size', 'witness = true  size') }],
    ['quorum = true', { cluster: withoutWitness, disk: parts.disk.replace('size', 'quorum = true  size') }],
    [
      'the version of a virtual machine',
      { cluster: 'cluster Office', role: parts.role.replace('memory', 'version = "9.0"  memory') },
    ],
    [
      'memory beside two virtual machines',
      { role: parts.role.replace(/ }$/, '  memory = 1GB  virtual_machine B { } }').replace('memory = 32GB', '') },
    ],
  ])('is not moved if that is a guess: %s', (_, typed) => {
    const { findings } = findingsOf(design(typed));
    const unknown = findings.filter(({ code }) => code === 'language/unknown-attribute');
    expect(unknown.map(({ fixes }) => preferred(fixes))).toEqual([undefined]);
  });
});

describe('usual words', () => {
  const role = (inside: string): Partial<typeof parts> => ({ role: parts.role.replace('owner', `${inside}  owner`) });
  const rule = (header: string, rest = ''): Partial<typeof parts> => ({
    more: `group B { owner = HV1 }\n${header} R { groups = [SQL, B]${rest} }`,
  });
  const apart = rule('affinity_rule', '  kind = different_node');
  const speed = (value: string): Partial<typeof parts> => ({ more: `network Live { speed = ${value} }` });

  it.each(
    sampleOf<[string, Partial<typeof parts>, Partial<typeof parts>]>([
      ['Windows Server 2022', { cluster: parts.cluster.replace('2022', 'Windows Server 2022') }, {}],
      [
        'Windows Server 2022 without quotes',
        { cluster: parts.cluster.replace('version = "2022"', 'os = Windows Server 2022') },
        {},
      ],
      [
        'a guest system without quotes',
        { role: parts.role.replace('memory', 'os = Windows Server 2022  memory') },
        { role: parts.role.replace('memory', 'guest_os = "Windows Server 2022"  memory') },
      ],
      ['2022 without quotes', { cluster: parts.cluster.replace('"2022"', '2022') }, {}],
      [
        'two roles of a network',
        { more: 'network N { role = cluster, client }' },
        { more: 'network N { role = cluster, client }' },
      ],
      ['10Gb', speed('10Gb'), speed('10Gbps')],
      ['10GB can be bytes', speed('10GB'), speed('10GB')],
      ['priority 3000', role('priority = 3000'), role('priority = high')],
      ['anti_affinity, whose value can be a role', role('anti_affinity = ["B"]'), role('anti_affinity = ["B"]')],
      ...['node', 'node failure'].map((word): [string, Partial<typeof parts>, Partial<typeof parts>] => [
        `tolerates = 1 ${word}`,
        { cluster: parts.cluster.replace('quorum', `tolerates = 1 ${word}\n  quorum`) },
        { cluster: parts.cluster.replace('quorum', 'tolerates = 1\n  quorum') },
      ]),
      ['!true', role('auto_failback = !true'), role('auto_failback = !true')],
      ['anti_affinity', rule('affinity_rule', '  kind = anti_affinity'), apart],
      ['antiaffinity', rule('antiaffinity'), apart],
      ['vhdx =', { role: parts.role.replace('vhd ', 'vhdx = ') }, {}],
      ['cpus that can be sockets', { more: 'node HV3 { cpus = 2 }' }, { more: 'node HV3 { cpus = 2 }' }],
      ['cpus that can be cores', { more: 'node HV3 { cpus = 48 }' }, { more: 'node HV3 { cpus = 48 }' }],
      [
        'a witness with type and path',
        {
          cluster: 'cluster Office { version = "2022" }',
          nodes: `witness { path = ${share}  type = fileshare }\n${parts.nodes}`,
        },
        {},
      ],
      [
        'a block with a mistake that has no fix',
        { role: parts.role.replace('virtual_machine SQL {', 'vm SQL { colour = red ') },
        { role: parts.role.replace('SQL { memory', 'SQL { colour = red  memory') },
      ],
      ['a size without a unit', { more: 'node HV3 { Memory: 256 }' }, { more: 'node HV3 { memory = 256 }' }],
    ]),
  )('%s', (_, typed, meant) => {
    expectMeant(design(typed), design(meant));
  });
});

describe('a mistake', () => {
  const alone = (inside: string): string => `virtual_machine DC { memory = 4GB  host = HV1  ${inside} }`;
  const dcFile = file.replace('sql', 'dc');
  const tied = parts.role.replace('vhd ', 'possible_owners = [HV2]  vhd ');
  const sockets = 'node HV3 { memory = 128GB  processors = 2  cores = 32 }';

  it.each<[string, Partial<typeof parts>]>([
    ['It is a setting of a role', { more: alone('priority = high') }],
    ['It lists classes, not roles', { more: 'group B { anti_affinity = SQL }' }],
    ['does not keep B apart from SQL', { more: 'group B { anti_affinity_class_names = [SQL] }' }],
    ['the only one in class Web', { more: 'group B { anti_affinity_class_names = [Web] }' }],
    [
      'in site South, but witness_site is North',
      {
        cluster: parts.cluster.replace('quorum', 'witness_site = North  quorum'),
        more: 'site North\nsite South\nserver FS { site = South }',
      },
    ],
    ['write domain_controllers', { cluster: parts.cluster.replace('quorum', 'domain = workgroup  quorum') }],
    ['unless the group has priority = no_auto_start', { more: alone('autostart = true') }],
    ['clustered if it is inside a group block', { more: alone('clustered = true') }],
    ['Write quorum { witness', { more: `witness { path = ${share} }` }],
    ['expect no outage of NAME', { more: 'scenario T { at 0s fail node HV1; expect SQL is not down }' }],
    ['Write vhd "PATH"', { more: alone('disk = CSV1') }],
    ['The path says which volume', { more: alone('volume = CSV1') }],
    ['DC is not clustered', { more: `${alone('')}\naffinity_rule R { kind = same_node  groups = [SQL, DC] }` }],
    ['with witness =', { cluster: 'cluster Office { quorum { type = fileshare } }' }],
    ['only a placeholder', { cluster: parts.cluster.replace(share, String.raw`"\\server\share"`) }],
    ['fewer logical processors (2) than cores (32)', { more: sockets }],
    ['Correct the processors of HV3', { more: sockets, role: parts.role.replace('memory', 'processors = 8  memory') }],
    ['no memory beyond its reserve', { nodes: parts.nodes.replaceAll('128GB', '1GB') }],
  ])('is explained: %s', (words, typed) => {
    expect(findingsOf(design(typed)).findings.filter((one) => wordsOf(one).includes(words))).toHaveLength(1);
  });

  it('in a number is not computed with', () => {
    const { findings } = findingsOf(design({ nodes: parts.nodes.replaceAll('128GB', '1,024GB') }));
    expect(findings.map(({ code }) => code)).toEqual(['language/syntax', 'language/syntax']);
  });

  it.each<[string, Partial<typeof parts>, string]>([
    [
      String.raw`Declare C:\ClusterStorage\Volume1 on disk CSV1`,
      { disk: parts.disk.replace(`  ${volume}`, '') },
      parts.disk,
    ],
    [
      'Declare node HV3 like HV2',
      { role: parts.role.replace('HV2', 'HV3') },
      `${parts.nodes}\nnode HV3 { memory = 128GB }\n`,
    ],
    [
      'Write a vhd on CSV1',
      { more: 'group DC { virtual_machine DC { memory = 4GB  volume = CSV1 } }' },
      String.raw`memory = 4GB  vhd "C:\ClusterStorage\Volume1\DC\disk1.vhdx" }`,
    ],
    ['Put it on storage SAN', { more: 'disk D {\n  size = 1GB\n}' }, 'disk D {\n  storage = SAN\n  size = 1GB\n}'],
    [
      'Put it on a new storage SAN1',
      { storage: '', disk: parts.disk.replace('storage = SAN  ', '') },
      `storage SAN1\n${parts.disk.replace('SAN', 'SAN1')}`,
    ],
    [
      'Make DC highly available',
      { more: alone(`priority = high  failback = false  ${dcFile}`) },
      'group DC {\n  owner = HV1\n  priority = high\n  auto_failback = false\n',
    ],
    ['Let every node own SQL', { role: tied }, parts.role],
    [
      'Remove HV1 from the preferred owners',
      { role: tied.replace('virtual', 'preferred_owners = [HV1]  virtual') },
      tied,
    ],
    [
      'Enlarge disk CSV1 to 3880 GB',
      { role: parts.role.replace(file, `${file} { size = 3TB }`) },
      'SAN  size = 3880GB',
    ],
  ])('has the fix %s, which leaves no error', (title, typed, meant) => {
    const { document, findings } = findingsOf(design(typed));
    const fix = findings.flatMap(({ fixes }) => fixes).find((one) => one.title === title);
    const text = fix ? fixed(document, fix) : '';
    expect(text).toContain(meant);
    expect(errorsOf(text)).toEqual([]);
  });
});

describe('the witness', () => {
  const cluster = 'cluster Office { version = "2022" }';
  const first = (fixes: readonly Fix[]): Fix | undefined => fixes.find(({ snippet }) => !snippet);

  it.each([
    'disk Data { storage = SAN  size = 2TB }',
    'disk Data { storage = SAN }',
    'csv Data { storage = SAN  size = 1GB }',
  ])('never becomes %s', (more) => {
    expect(accept(design({ cluster, more }), first)).not.toContain('witness');
  });

  it.each([
    [
      'although it is of no use',
      { cluster: parts.cluster.replace('2022', '2012'), more: 'node HV3 { memory = 128GB }' },
    ],
    [
      'although it cannot work',
      {
        cluster: 'cluster Office { quorum { model = node_majority  witness = CSV1 } }',
        more: 'disk Spare { storage = SAN  size = 1GB }',
      },
    ],
  ])('stays as it is written, %s', (_, typed) => {
    expectMeant(design(typed), design(typed));
  });
});

it('keeps the colon of a drive letter without quotes', () => {
  const more = (path: string): string => `disk Files { storage = SAN  volume ${path} }`;
  expectMeant(design({ more: more('F:') }), design({ more: more('"F:"') }));
});
