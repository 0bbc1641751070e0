/** A preferred fix never chooses between meanings. */
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Finding } from '../../../src/language/declaration';
import { blocks } from '../../../src/language/schema/schema';
import type { BlockSchema } from '../../../src/language/schema/types';
import { propertyRuns } from '../../support/property-runs';
import { findingsOf, fixed, fixText } from '../support';

const around = 'node A { memory = 64GB }\nnode B { memory = 64GB }\nstorage SAN\nserver NAS\n';
const vm = (text: string): string => `group G { virtual_machine V { ${text} } }`;
const backup = (text: string): string => `backup K { destination = NAS  ${text} }`;
const node = (text: string): string => `node N { memory = 64GB  ${text} }`;
const quorum = (text: string): string => `cluster C { quorum { ${text} } }`;

const isAboutText = ({ code, severity }: Finding): boolean => code.startsWith('language/') && severity !== 'hint';

describe('text with two meanings', () => {
  it.each([
    [vm('memory = 49.152 MB'), 'begins the decimals', '49152MB', '49.152MB'],
    [vm('memory = 49.152M'), 'begins the decimals', '49152MB', '49.152MB'],
    [vm('memory = 8,5 MB'), 'unusually low', '8.5GB', '8.5MB'],
    ['network L { speed = 10.000 Mbit/s }', 'begins the decimals', '10000Mbps', '10.000Mbps'],
    ['storage S { mtbf = 50.000 hours }', 'begins the decimals', '50000h', '50.000h'],
    ['storage S { mttr = 1 M }', 'months', '= 1m', '= 30d'],
    ['storage S { mttr = "2 M" }', 'months', '= 2m', '= 60d'],
    ['tier T { disaster_rpo = 1M }', 'months', '= 1m', '= 30d'],
    [backup('restore_speed = 200MBPS'), 'can mean', '1600Mbps', '200Mbps'],
    [backup('restore_speed = 200 mb/s'), 'can mean', '1600Mbps', '200Mbps'],
    [backup('restore_speed = 1.200 MB/s'), 'can mean', '9600Mbps', '9.6Mbps'],
    ['network L { virtual_switches = "LAN, DMZ" }', 'one item or 2', '["LAN", "DMZ"]', '["LAN, DMZ"]'],
    ['network L { virtual_switches = "LAN; DMZ" }', 'one item or 2', '["LAN", "DMZ"]', '["LAN; DMZ"]'],
    ['network L { virtual_switches = "R and D" }', 'one item or 2', '["R", "D"]', '["R and D"]'],
    ['network L { virtual_switches = LAN DMZ }', 'one item or 2', '["LAN", "DMZ"]', '["LAN DMZ"]'],
    ['group G { preferred_owners = "X; Y" }', 'one item or 2', '[X, Y]', '["X; Y"]'],
    [node('site = East NodeWeight 0'), 'another attribute', 'East  node_weight = 0', '"East NodeWeight 0"'],
    [node('site = East DrainOnShutdown 0'), 'another attribute', 'DrainOnShutdown = 0', '"East DrainOnShutdown 0"'],
    ['group G { owner = A Priority High }', 'another attribute', 'A  priority = High', '"A Priority High"'],
    [`site East\n${node('site = East Primary')}`, 'also mean East', 'East /* Primary */', '"East Primary"'],
    ['group G { owner = "A\\B" }', 'No node is named', '= A }', '= B }'],
    ['group G { preferred_owners = ["A/B"] }', 'No node is named', '[A]', '[B]'],
    ['group G { owner = "A.example.com / B.example.com" }', 'No node is named', '= A }', '= B }'],
    [vm('configuration_path = E:\\V owner B'), 'another attribute', '"E:\\V"  owner = B', '"E:\\V owner B"'],
    [vm('configuration_path = E:\\V priority high'), 'another attribute', 'priority = high', '"E:\\V priority high"'],
    [vm('virtual_switches = Prod LAN, DMZ'), 'one item or 2', '["Prod LAN", "DMZ"]', '["Prod LAN, DMZ"]'],
    [vm('virtual_switches = [Prod LAN, "DMZ"]'), 'one item or several', '["Prod LAN", "DMZ"]', '"Prod LAN"'],
    [vm('description = lab system, state off'), 'begins a setting', '"lab system, state off"', '"lab'],
    [vm('iso = E:\\Windows 2019, German.iso'), 'contains spaces', '"E:\\Windows 2019, German.iso"', '"E:'],
    [vm('description = never leave in state off'), 'begins a setting', '"never leave in state off"', '"never'],
    [vm('description = do not set state = off'), 'belong to the description', '"do not set state = off"', '"do'],
    [vm('comment = do not set state = off'), 'belong to the comment', '"do not set state = off"', '"do'],
    [vm('Contact = Ask Ops state = off'), 'belong to the Contact', '"Ask Ops state = off"', '"Ask'],
    ['site East\nstorage S { preferred_site = East }', 'no attribute', 'cluster C {', 'storage S {'],
    ['storage S { witness = "account" }', 'no attribute', 'quorum { witness', 'storage S {'],
    [
      vm('description = before the change, state = off'),
      'belong to the description',
      '"before the change, state = off"',
      '"be',
    ],
    [vm('guest_os = Windows 2019 with memory = 4GB'), 'belong to the guest_os', '"Windows 2019 with memory', '"Win'],
    [vm('note = it once had memory = 16GB'), 'belong to the note', '"it once had memory = 16GB"', '"it'],
    ['site DR Site South', 'another block', 'site DR\nsite South', 'site "DR Site South"'],
  ])('%j is told %j, and offered %j and %j', (typed, cause, ...meanings) => {
    const text = `cluster C\n${around}${typed}`;
    const { document, findings } = findingsOf(text);
    const own = findings.filter(isAboutText);
    const fixes = own.flatMap((finding) => finding.fixes);
    expect(own.map(({ message }) => message).join()).toContain(cause);
    expect(fixes.filter(({ preferred }) => preferred)).toEqual([]);
    const results = fixes.map((fix) => fixed(document, fix)).join();
    for (const meaning of meanings) expect(results).toContain(meaning);
    expect(fixText(text).text).toContain(typed);
  });

  it.each([
    vm('virtual_switches = LAN; clustered'),
    'network L { virtual_switches = LAN; clustered }',
    'group G { preferred_owners = A; failback }',
    'group G { preferred_owners = A; B; X }',
  ])('%j is not made a list', (typed) => {
    const text = `cluster C\n${around}${typed}`;
    const messages = findingsOf(text).findings.map(({ message }) => message);
    expect(messages.join()).toContain("';' can also end the attribute.");
    expect(fixText(text).text).toContain(typed);
  });

  it.each([
    'scenario S { at 3.600 s fail node A }',
    'node N 1.024 GB',
    'node N NodeWeight 0 { }',
    'group G { preferred_owners = [-A] }',
  ])('%j stays', (typed) => {
    expect(fixText(around + typed).text).toBe(around + typed);
  });

  it('does not make two disks of a path with a comma', () => {
    const text = 'group G {\n  virtual_machine V {\n    vhd \\\\NAS\\VMs\\Sales, old\\a.vhdx\n  }\n}';
    expect(fixText(text).text.match(/vhd /g)).toHaveLength(1);
  });

  it.each(['tbd', 'TODO', 'unknown'])('the witness %j has no vote', (word) => {
    const { findings } = findingsOf(`${quorum(`witness = "${word}"`)}\n${around}`);
    expect(findings.find(({ code }) => code === 'quorum/witness-unsuitable')?.message).toContain('has no vote');
  });

  it('offers to remove a time that Windows shows as not set', () => {
    const { findings } = findingsOf('group G { generic_service S { IsAlivePollInterval = 4294967295 } }');
    const fixes = findings.find(({ code }) => code === 'language/wrong-type')?.fixes ?? [];
    expect(fixes.map(({ title }) => title)).toEqual(['Remove is_alive_poll_interval']);
  });
});

describe('text with one meaning', () => {
  it.each([
    [vm('memory = 1,5 GB'), vm('memory = 1.5GB')],
    [vm('description = old box, to be replaced'), vm('description = "old box, to be replaced"')],
    [vm('description = old box  memory = 4GB'), vm('description = "old box"  memory = 4GB')],
    [vm('memroy = 49.152 MB'), vm('memory = 49.152 MB')],
    [node('boot_time = 5 M'), node('boot_time = 5M')],
    ['network L { speed = 2,5Gbit/s }', 'network L { speed = 2.5Gbps }'],
    ['network L { speed = 2,5 Gbit/s }', 'network L { speed = 2.5Gbps }'],
    ['network L { speed = 0,125 GB/s }', 'network L { speed = 1Gbps }'],
    ['network L { speed = 10 G }', 'network L { speed = 10Gbps }'],
    ['group G { preferred_owners = A; B }', 'group G { preferred_owners = [A, B] }'],
    ['group G { preferred_owners = [A; B] }', 'group G { preferred_owners = [A, B] }'],
    ['cluster C\ngroup G { preferred_owners = "A and B" }', 'cluster C\ngroup G { preferred_owners = [A, B] }'],
    ['group G { preferred_owners = A; priority = low }', 'group G { preferred_owners = [A]; priority = low }'],
    [vm('possible_owners = A; B vhd "E:\\a.vhdx"'), vm('possible_owners = [A, B] vhd "E:\\a.vhdx"')],
    ['cluster C\ngroup G { owner = "EXAMPLE\\B" }', 'cluster C\ngroup G { owner = B }'],
    [
      `network L { virtual_switches = [X, Y] }\n${vm('virtual_switches = X; Y')}`,
      `network L { virtual_switches = [X, Y] }\n${vm('virtual_switches = [X, Y]')}`,
    ],
    [
      vm('configuration_path = E:\\V memory_demand 4GB workload api.prod'),
      vm('configuration_path = "E:\\V" memory_demand = 4GB workload "api.prod"'),
    ],
    [
      vm('configuration_path = E:\\V memory 1.5GB vhd E:\\data.vhdx'),
      vm('configuration_path = "E:\\V" memory = 1.5GB vhd "E:\\data.vhdx"'),
    ],
    [
      vm('configuration_path = E:\\V memory 1.5GB vhd data.vhdx'),
      vm('configuration_path = "E:\\V" memory = 1.5GB vhd "data.vhdx"'),
    ],
    ['cluster C { must_survive = "node, site" }', 'cluster C { must_survive = [node, site] }'],
    [vm('guest_os = Ubuntu 22.04 (64-bit)'), vm('guest_os = "Ubuntu 22.04 (64-bit)"')],
  ])('%j becomes %j', (typed, meant) => {
    expect(fixText(around + typed).text).toBe(around + meant);
  });

  it.each([
    vm('vhd «E:\\VM\\Virtual Hard Disks\\os.vhdx»'),
    vm('vhd «E:\\VM\\Virtual Hard Disks\\os.vhdx» { size = 100GB }'),
    vm('vhd «E:\\My Big VM (old)\\os disk 1.vhdx» processors = 2'),
    vm('vhd «E:\\a b c.vhdx» vhd «E:\\d e f.vhdx» # two\n'),
    vm('vhd «E:\\old cluster files\\os.vhdx»'),
    vm('vhd «E:\\VM\\second disk of V.vhdx» { size = 100GB }'),
    vm('iso = «E:\\ISO\\SQL Server 2022.iso»'),
    quorum('witness = «\\\\FILES\\Cluster Witness$»'),
    quorum('witness = «\\\\FILES\\Cluster Witness» local_account = true'),
    quorum('witness = «\\\\FILES\\cluster witness share» # on FILES\n'),
    'disk D { storage = SAN  volume «C:\\ClusterStorage\\Volume 2» }',
    'disk D { storage = SAN  volume «C:\\SQL Data» volume «C:\\SQL Logs» { } }',
  ])('the paths in %j are quoted as a whole', (marked) => {
    expect(fixText(around + marked.replaceAll(/[«»]/g, '')).text).toBe(around + marked.replaceAll(/[«»]/g, '"'));
  });
});

it('after the preferred fixes of a quantity, its statement has no finding about the value', () => {
  const units: Readonly<Partial<Record<string, readonly string[]>>> = {
    size: ['MB', 'GB', 'TB', 'M', 'G', 'GiB', 'megabytes'],
    duration: ['ms', 's', 'm', 'M', 'min', 'Mins', 'hours', 'd', 'weeks'],
    speed: ['Mbps', 'MBPS', 'MBps', 'MB/s', 'Gbit/s', 'G', 'GB', 'mb/s'],
  };
  const attributes = Object.entries<BlockSchema>(blocks)
    .filter(([, { top, label }]) => top === true && label === 'name')
    .flatMap(([kind, schema]) => Object.entries(schema.attributes).map(([name, { type }]) => ({ kind, name, type })))
    .filter(({ type }) => type in units);
  const anyBlock = fc.constantFrom(...attributes).chain(({ kind, name, type }) =>
    fc
      .record({
        figure: fc.constantFrom('1', '8', '200', '1,5', '1.5', '1.024', '49.152', '2,048'),
        space: fc.constantFrom('', ' '),
        unit: fc.constantFrom(...(units[type] ?? [])),
        quote: fc.constantFrom('', '"', "'"),
      })
      .map(({ figure, space, unit, quote }) => `${kind} X { ${name} = ${quote}${figure}${space}${unit}${quote} }`),
  );
  const aboutValue = ({ code }: Finding): boolean =>
    /^(?:language\/(?:syntax|wrong-type|out-of-range|ambiguous-size)|value\/implausible)$/.test(code);
  const property = fc.property(anyBlock, (text) => {
    const { document, findings } = findingsOf(text);
    const preferred = findings.filter(aboutValue).flatMap(({ fixes }) => fixes.filter((fix) => fix.preferred));
    for (const fix of preferred) {
      const after = fixText(fixed(document, fix)).text;
      const remaining = findingsOf(after).findings.filter(aboutValue);
      expect(remaining.map(({ message }) => message)).toEqual([]);
    }
  });
  fc.assert(property, { numRuns: propertyRuns(300) });
});
