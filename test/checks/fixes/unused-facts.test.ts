/** A fact that changes no answer is a hint. One that can change an answer is an error that no fix hides unasked. */
// @module-tag slow

import { expect, it } from 'vitest';
import { notSimulated, unusedFacts } from '../../../src/model/bind/usual-words';
import { errorsOf, findingsOf, fixText } from '../support';
import { design, parts } from './typed-design';

/** A design with a setting that has no effect, whose warning a hint must not hide. `@KEYWORD` is the place of a fact. */
const template = design({
  cluster: parts.cluster.replace('quorum {', '@cluster  quorum { @quorum'),
  nodes: 'node HV1 { memory = 128GB  @node }\nnode HV2 { memory = 128GB  adapter A { networks = [LAN]  @adapter } }',
  networks: 'network LAN { @network }',
  storage: 'storage SAN { kind = iscsi  @storage }',
  disk: parts.disk.replace(' }', ' { @volume }  @disk }'),
  role: parts.role
    .replace('owner', 'failback_window_start = 1  failback_window_end = 2  @group  owner')
    .replace('" }', '" { @vhd }  @virtual_machine }'),
  more: [
    '@top',
    'site S { @site }',
    'rack R { @rack }',
    'switch W { @switch }',
    'server NAS { @server }',
    'tier T { rto = 1h  @tier }',
    'backup B { destination = NAS  interval = 1d  @backup }',
    'group AG { availability_group AG { @availability_group  replica HV1 { @replica } } }',
    'group F {',
    '  ip_address I { @ip_address }',
    '  network_name N { depends_on = I  @network_name }',
    '  file_server FS { depends_on = N  @file_server }',
    '  resource X { @resource }',
    '}',
  ].join('\n'),
});

function withFact(parent: string, fact: string): string {
  return template.replaceAll(/@(\w+)/g, (_, place) => (place === parent ? fact : ''));
}

const codesOf = (text: string): readonly string[] => findingsOf(text).findings.map(({ code }) => code);

const code = 'language/unused-fact';

it.each([
  ['node', 'ip = "10.0.0.1"'],
  ['node', 'vendor = Dell'],
  ['node', 'bmc { ip = "10.0.0.2" }'],
  ['network', 'vlan = 10'],
  ['network', 'dns = ["10.0.0.1", "10.0.0.2"]'],
  ['disk', 'filesystem = ReFS'],
  ['disk', 'raid = 10'],
  ['cluster', 'domain = "corp.example.com"'],
  ['cluster', 'DrainOnShutdown = 1'],
  ['storage', 'mpio = true'],
  ['availability_group', 'required_synchronized_secondaries_to_commit = 0'],
  ['virtual_machine', 'dvd = none'],
  ['top', 'link WAN { from = S  to = S  latency = 2ms  bandwidth = 1Gbps }'],
])('in %s, %s is faded, and becomes a comment', (parent, fact) => {
  const text = withFact(parent, fact);
  const hints = findingsOf(text).findings.filter((finding) => finding.code === code);
  expect(hints).toMatchObject([{ severity: 'hint', faded: true }]);
  expect(errorsOf(text)).toEqual(errorsOf(withFact('', '')));
  expect([withFact(parent, `/* ${fact} */`), withFact(parent, `# ${fact}`)]).toContain(fixText(text, code).text);
});

it.each([
  ['cluster', 'DrainOnShutdown = 0'],
  ['cluster', 'domain = workgroup'],
  ['cluster', 'BlockCacheSize = 8192'],
  ['availability_group', 'required_synchronized_secondaries_to_commit = 1'],
  ['resource', 'databases = "E:\\Data"'],
  ['virtual_machine', 'dvd = "D:\\setup.iso"'],
  ['virtual_machine', 'nested_virtualization = true'],
  ['storage', 'mpio { timeout = 10s }'],
  ['storage', 'mpio off'],
  ['storage', 'mpio_retry_count = 3'],
  ['node', 'model = "AMD EPYC 7302"'],
  ['node', 'team T { members = [A, B] }'],
  ['node', 'pdu = A'],
  ['network', 'gateway = SQL'],
  ['switch', 'trunk = [W]'],
  ['disk', 'log = Log1'],
  ['disk', 'filesystem = CSVFS_ReFS'],
  ['disk', 'raid = 0'],
  ['network', 'direct = true'],
  ['top', 'wan Down'],
  ['tier', 'availability = 99.99%'],
  ['top', 'link WAN { mtbf = 100d }'],
  ['top', 'note HV3'],
])('in %s, %s stays an error', (parent, fact) => {
  const { findings } = findingsOf(withFact(parent, fact));
  const errors = findings.filter((finding) => finding.code.startsWith('language/unknown'));
  expect(errors).toHaveLength(1);
  expect(errors.flatMap(({ fixes }) => fixes.filter(({ preferred }) => preferred))).toEqual([]);
});

/** Returns each word of some rows with a block of the design in which it can be written. */
function placedWords(rows: typeof unusedFacts): readonly (readonly [string, string])[] {
  return rows.flatMap(({ parents = ['storage'], words }) => {
    const parent = parents.find((keyword) => template.includes(`@${keyword} `));
    return parent === undefined ? [] : words.split(/\s+/).map((word) => [parent, word.replace('*', '')] as const);
  });
}

it('no unused fact changes another finding', () => {
  const sound = codesOf(withFact('', ''));
  expect(sound).toContain('value/without-effect');
  const changing = placedWords(unusedFacts).filter(([parent, word]) => {
    const codes = codesOf(withFact(parent, `${word} = 5`));
    return !codes.includes(code) || codes.filter((other) => other !== code).join() !== sound.join();
  });
  // These stand for an attribute of the block.
  expect(changing.map(([, word]) => word)).toEqual(['notes', 'description']);
});

it('no setting that is not simulated is taken for an unused fact', () => {
  const hidden = placedWords(notSimulated).filter(([parent, word]) =>
    codesOf(withFact(parent, `${word} = 5`)).includes(code),
  );
  expect(hidden).toEqual([]);
});
